//! Tracks each change of members and each handover from its request to its outcome.
//!
//! The servers' state can't tell that afterwards: a later change may have undone an earlier one, and a change that was
//! given up leaves no trace. This record only observes the run, and never affects what happens.

use std::sync::Arc;

use super::cluster::Cluster;
use super::committed::Commitment;
use super::event::{Event, EventId};
use crate::raft::configuration::Configuration;
use crate::raft::membership::Change;
use crate::raft::note::{GivenUp, Note};
use crate::raft::progress::Leader;
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term, Time};

/// The number of requests that are remembered.
const MAX_REQUESTS: usize = 64;

/// A change that a leader has accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeRequest {
    pub goal: ChangeGoal,
    /// The event in which the leader accepted it.
    pub event: EventId,
    pub asked_at: Time,
    pub leader: ServerId,
    term: Term,
    entries: ChangeEntries,
    pub state: ChangeState,
    /// When `state` last changed.
    pub updated_at: Time,
}

/// What a leader was asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChangeGoal {
    Members(Change),
    /// This server is to lead.
    Handover(ServerId),
}

/// How far a change has come. `Done` and `NotDone` are final.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeState {
    /// New servers are catching up, the leader waits to hear from the new voters, or a handover is under way.
    Preparing,
    /// The change is in a log, but its last entry isn't committed.
    Saving,
    /// The leader has appended an entry that takes the change back, and that entry isn't committed.
    Undoing,
    Done,
    NotDone(ChangeFailure),
}

/// Why a change wasn't carried out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeFailure {
    /// The servers that it needed didn't answer or catch up in time.
    TooSlow,
    /// The leader lost its role, and no later leader has the change.
    LeaderChanged,
    /// A later request took its place.
    Replaced,
    /// The leader returned to the previous voters.
    TakenBack,
}

/// The entries that the leader has appended for a change of members.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct ChangeEntries {
    /// The first configuration that has the wanted members; `None` until it is appended.
    wanted: Option<Index>,
    is_joint: bool,
    /// The configuration that takes the change back; `None` if there is none.
    undo: Option<Index>,
}

impl ChangeState {
    /// Returns whether the outcome isn't decided yet.
    pub fn is_open(self) -> bool {
        matches!(self, ChangeState::Preparing | ChangeState::Saving | ChangeState::Undoing)
    }
}

impl Cluster {
    /// Returns the latest changes that leaders have accepted, oldest first.
    pub(crate) fn change_requests(&self) -> &[ChangeRequest] {
        &self.changes
    }

    /// Begins to track a change that `leader` has accepted in the current event.
    pub(super) fn track_change(&mut self, leader: ServerId, term: Term, goal: ChangeGoal) {
        let requests = Arc::make_mut(&mut self.changes);
        if requests.len() == MAX_REQUESTS {
            requests.remove(0);
        }
        requests.push(ChangeRequest {
            goal,
            event: self.current.id,
            asked_at: self.now,
            leader,
            term,
            entries: ChangeEntries::default(),
            state: ChangeState::Preparing,
            updated_at: self.now,
        });
    }

    /// Brings the open changes up to date after an event.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub(super) fn update_changes(&mut self, event: &Event) {
        for position in 0..self.changes.len() {
            let request = &self.changes[position];
            if !request.state.is_open() {
                continue;
            }
            let mut entries = request.entries;
            let state = match &request.goal {
                ChangeGoal::Members(change) => {
                    entries = request.find_entries(change, event);
                    request.judge_members(self, change, entries, event)
                }
                ChangeGoal::Handover(to) => request.judge_handover(self, *to, event),
            };
            if state != request.state || entries != request.entries {
                let request = &mut Arc::make_mut(&mut self.changes)[position];
                request.entries = entries;
                request.state = state;
                request.updated_at = event.at;
            }
        }
    }
}

impl ChangeRequest {
    fn leaders_notes<'a>(&self, event: &'a Event) -> impl Iterator<Item = &'a Note> {
        event.notes().filter(|(id, _)| *id == self.leader).map(|(_, note)| note)
    }

    /// Returns the state of the leader that accepted the change; `None` if it no longer leads that term.
    fn leadership<'a>(&self, cluster: &'a Cluster) -> Option<&'a Leader> {
        let server = &cluster.machines.get(&self.leader)?.host.as_ref()?.server;
        let Role::Leader(leader) = &server.role else { return None };
        (server.current_term == self.term).then_some(leader)
    }

    /// Returns why the leader gave this change up in an event. In the request's own event, such a note is about an
    /// earlier change.
    fn given_up_in(&self, event: &Event) -> Option<GivenUp> {
        let reason = |note: &Note| if let Note::ChangeGivenUp { why, .. } = note { Some(*why) } else { None };
        self.leaders_notes(event).find_map(reason).filter(|_| event.id > self.event)
    }

    /// Returns the change's entries, including those that the leader appended in this event.
    fn find_entries(&self, change: &Change, event: &Event) -> ChangeEntries {
        let mut entries = self.entries;
        for note in self.leaders_notes(event) {
            let Note::Configured { index, configuration } = note else { continue };
            let appended = Note::Appended { index: *index, term: self.term };
            if !self.leaders_notes(event).any(|other| *other == appended) {
                continue;
            }
            if entries.wanted.is_none() && is_fulfilled(change, configuration) {
                entries.wanted = Some(*index);
                entries.is_joint = configuration.is_joint();
            } else if self.given_up_in(event) == Some(GivenUp::TakenBack) {
                entries.undo.get_or_insert(*index);
            }
        }
        entries
    }

    fn judge_members(
        &self,
        cluster: &Cluster,
        change: &Change,
        entries: ChangeEntries,
        event: &Event,
    ) -> ChangeState {
        let Some(index) = entries.wanted else { return self.judge_preparation(cluster, event) };
        let commitment = |index| cluster.committed().commitment(index, self.term);
        match (entries.undo.map(commitment), commitment(index)) {
            (Some(Commitment::Committed), _) => ChangeState::NotDone(ChangeFailure::TakenBack),
            (Some(Commitment::Open), _) => ChangeState::Undoing,
            (_, Commitment::Overruled) => ChangeState::NotDone(ChangeFailure::LeaderChanged),
            (_, Commitment::Open) => ChangeState::Saving,
            (_, Commitment::Committed)
                if entries.is_joint && !commits_configuration_after(cluster, index, change, event) =>
            {
                ChangeState::Saving
            }
            (_, Commitment::Committed) => ChangeState::Done,
        }
    }

    /// Judges a change of members that is only in the leader's memory.
    fn judge_preparation(&self, cluster: &Cluster, event: &Event) -> ChangeState {
        let committed = cluster.committed();
        let is_outdated = committed.term(committed.last_index()) > Some(self.term);
        ChangeState::NotDone(match self.given_up_in(event) {
            Some(GivenUp::TooSlow) => ChangeFailure::TooSlow,
            Some(GivenUp::Replaced | GivenUp::TakenBack) => ChangeFailure::Replaced,
            None if self.leadership(cluster).is_some() && !is_outdated => return ChangeState::Preparing,
            Some(GivenUp::LeadershipLost) | None => ChangeFailure::LeaderChanged,
        })
    }

    fn judge_handover(&self, cluster: &Cluster, to: ServerId, event: &Event) -> ChangeState {
        let successor = cluster.leaders.iter().find(|leader| leader.term > self.term);
        let is_abandoned = |leader: &Leader| leader.transfer.is_none_or(|transfer| transfer.to != to);
        ChangeState::NotDone(match successor {
            Some(successor) if successor.server == to => return ChangeState::Done,
            Some(_) => ChangeFailure::LeaderChanged,
            None if self.leaders_notes(event).any(|note| *note == Note::TransferGivenUp { to }) => {
                ChangeFailure::TooSlow
            }
            None if self.leadership(cluster).is_some_and(is_abandoned) => ChangeFailure::Replaced,
            None => return ChangeState::Preparing,
        })
    }
}

/// Returns whether a server commits, in this event, the configuration that completes the joint one at index `joint`.
fn commits_configuration_after(cluster: &Cluster, joint: Index, change: &Change, event: &Event) -> bool {
    event.notes().any(|(id, note)| {
        let Note::Committed { index, .. } = note else { return false };
        let (at, configuration) = cluster.machines[&id].log().configuration_at(*index);
        at > joint && !configuration.is_joint() && is_fulfilled(change, configuration)
    })
}

/// Returns whether a configuration has the members that a change asks for. The old voters of a joint one don't count.
fn is_fulfilled(change: &Change, Configuration { voters, learners, .. }: &Configuration) -> bool {
    match change {
        Change::Add { server, learner: false } | Change::Promote(server) => voters.contains(server),
        Change::Add { server, learner: true } | Change::Demote(server) => learners.contains(server),
        Change::Remove(server) => !voters.contains(server) && !learners.contains(server),
        Change::Reconfigure(wanted) => voters == wanted,
    }
}
