//! Tracks each change of members and each handover from its request to its outcome.
//!
//! The servers' state can't tell that afterwards: a later change may have undone an earlier one, and a change that was
//! given up leaves no trace. This record only observes the run, and never affects what happens.

use std::sync::Arc;

use super::cluster::Cluster;
use super::committed::Commitment;
use super::event::{Event, EventId};
use super::packet::Packet;
use super::statement::Party;
use crate::raft::configuration::Configuration;
use crate::raft::membership::Change;
use crate::raft::message::Message;
use crate::raft::note::{GivenUp, Note};
use crate::raft::progress::Leader;
use crate::raft::quorum::majority;
use crate::raft::server::{Effect, Role};
use crate::raft::{Index, ServerId, Term, Time};

/// The number of requests that are remembered.
const MAX_REQUESTS: usize = 64;

/// A change that a leader has accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeRequest {
    pub goal: ChangeGoal,
    /// The event in which the leader accepted it.
    pub event: EventId,
    /// When it was entered. It may then have waited in the page until `asked_at`.
    pub entered_at: Time,
    pub asked_at: Time,
    pub leader: ServerId,
    term: Term,
    entries: ChangeEntries,
    /// Why the leader has given a handover up; `None` if it hasn't. The handover stays open while the leader's order
    /// can still take effect.
    pub given_up: Option<ChangeFailure>,
    /// What was wrong with a needed server when the leader ran out of time, or when a learner's entry was committed.
    /// Later faults and repairs don't change it.
    pub obstacle: Option<ChangeObstacle>,
    admission: Admission,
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

/// Why a server can't do its part in a change: catch up in order to join, complete the majority of the voters
/// that stay, or take over as the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeObstacle {
    Off(ServerId),
    Paused(ServerId),
    /// Its link with the leader is cut, in at least one direction.
    Cut(ServerId),
}

/// What became of the entry that makes an added server a learner. A later leader may commit it after the change has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Admission {
    /// There is no such entry, or it was overruled.
    None,
    Open(Index, Term),
    Committed,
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

impl ChangeGoal {
    /// Returns whether it removes or demotes a server, so that it depends on the voters that stay.
    pub fn takes_vote(&self) -> bool {
        matches!(self, ChangeGoal::Members(Change::Remove(_) | Change::Demote(_)))
    }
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
        let entered_at = self.entered_at();
        let requests = Arc::make_mut(&mut self.changes);
        if requests.len() == MAX_REQUESTS {
            requests.remove(0);
        }
        requests.push(ChangeRequest {
            goal,
            event: self.current.id,
            entered_at,
            asked_at: self.now,
            leader,
            term,
            entries: ChangeEntries::default(),
            given_up: None,
            obstacle: None,
            admission: Admission::None,
            state: ChangeState::Preparing,
            updated_at: self.now,
        });
    }

    /// Brings the open changes up to date after an event.
    pub(super) fn update_changes(&mut self, event: &Event) {
        for position in 0..self.changes.len() {
            let admission = self.changes[position].judge_admission(self, event);
            if admission != self.changes[position].admission {
                Arc::make_mut(&mut self.changes)[position].admission = admission;
            }
            let request = &self.changes[position];
            if !request.state.is_open() {
                continue;
            }
            let mut entries = request.entries;
            let mut given_up = request.given_up;
            let state = match &request.goal {
                ChangeGoal::Members(change) => {
                    entries = request.find_entries(change, event);
                    request.judge_members(self, change, entries, event)
                }
                ChangeGoal::Handover(to) => {
                    given_up = given_up.or_else(|| request.find_handover_failure(self, *to, event));
                    request.judge_handover(self, *to, given_up)
                }
            };
            if state != request.state || entries != request.entries || given_up != request.given_up {
                let too_slow = ChangeFailure::TooSlow;
                let adds_learner =
                    matches!(request.goal, ChangeGoal::Members(Change::Add { learner: true, .. }));
                let is_decided = given_up == Some(too_slow)
                    || state == ChangeState::NotDone(too_slow)
                    || state == ChangeState::Done && adds_learner;
                let obstacle = match is_decided && request.given_up.is_none() {
                    true => self.find_obstacle(&request.goal, request.leader),
                    false => request.obstacle,
                };
                let request = &mut Arc::make_mut(&mut self.changes)[position];
                request.entries = entries;
                request.given_up = given_up;
                request.obstacle = obstacle;
                request.state = state;
                request.updated_at = event.at;
            }
        }
    }

    /// Returns what keeps a server from doing its part in a change under this leader now; `None` if nothing does.
    pub(crate) fn find_obstacle(&self, goal: &ChangeGoal, leader: ServerId) -> Option<ChangeObstacle> {
        let members =
            self.machines.get(&leader).filter(|it| it.is_running())?.host.as_ref()?.server.configuration();
        let needed: Vec<ServerId> = match goal {
            ChangeGoal::Members(Change::Add { server, .. } | Change::Promote(server)) => vec![*server],
            ChangeGoal::Members(Change::Reconfigure(voters)) => {
                voters.difference(&members.voters).copied().collect()
            }
            ChangeGoal::Members(Change::Demote(leaving) | Change::Remove(leaving)) => {
                let staying = Vec::from_iter(members.voters.iter().copied().filter(|id| id != leaving));
                let reached = staying.iter().filter(|id| self.can_talk(leader, **id)).count();
                if reached < majority(staying.len()) { staying } else { Vec::new() }
            }
            ChangeGoal::Handover(to) => vec![*to],
        };
        needed.into_iter().filter(|id| members.contains(*id)).find_map(|id| match self.machines.get(&id)? {
            machine if machine.host.is_none() => Some(ChangeObstacle::Off(id)),
            machine if machine.paused => Some(ChangeObstacle::Paused(id)),
            _ => (!self.can_talk(leader, id)).then_some(ChangeObstacle::Cut(id)),
        })
    }
}

impl ChangeRequest {
    /// Returns whether the change adds a server that has become a learner; `None` while that isn't decided.
    pub fn has_admitted_learner(&self) -> Option<bool> {
        match self.admission {
            Admission::None => Some(false),
            Admission::Open(..) => None,
            Admission::Committed => Some(true),
        }
    }

    fn judge_admission(&self, cluster: &Cluster, event: &Event) -> Admission {
        let found = (event.id == self.event).then(|| self.find_admission(cluster)).flatten();
        let admission = found.unwrap_or(self.admission);
        let Admission::Open(index, term) = admission else { return admission };
        match cluster.judge_entry(index, term) {
            Commitment::Committed => Admission::Committed,
            Commitment::Open => admission,
            Commitment::Overruled => Admission::None,
        }
    }

    /// Returns the state of the leader's latest configuration; `None` unless the added server is a learner in it.
    fn find_admission(&self, cluster: &Cluster) -> Option<Admission> {
        let ChangeGoal::Members(Change::Add { server, .. }) = &self.goal else { return None };
        let leader = &cluster.machines.get(&self.leader)?.host.as_ref()?.server;
        leader.configuration().learners.get(server)?;
        let index = leader.configuration_index();
        Some(match index <= leader.commit_index {
            true => Admission::Committed,
            false => Admission::Open(index, leader.log.term(index)?),
        })
    }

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
        let commitment = |index| cluster.judge_entry(index, self.term);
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

    /// Returns why the leader gives the handover up in this event; `None` if it doesn't.
    fn find_handover_failure(&self, cluster: &Cluster, to: ServerId, event: &Event) -> Option<ChangeFailure> {
        if self.leaders_notes(event).any(|note| *note == Note::TransferGivenUp { to }) {
            return Some(ChangeFailure::TooSlow);
        }
        let is_abandoned = self.leadership(cluster)?.transfer.is_none_or(|transfer| transfer.to != to);
        is_abandoned.then_some(ChangeFailure::Replaced)
    }

    fn judge_handover(
        &self,
        cluster: &Cluster,
        to: ServerId,
        given_up: Option<ChangeFailure>,
    ) -> ChangeState {
        match (cluster.leaders.iter().find(|leader| leader.term > self.term), given_up) {
            (Some(successor), _) if successor.server == to => ChangeState::Done,
            (Some(_), _) => ChangeState::NotDone(given_up.unwrap_or(ChangeFailure::LeaderChanged)),
            (None, Some(why)) if !self.may_order_succeed(cluster, to) => ChangeState::NotDone(why),
            (None, _) => ChangeState::Preparing,
        }
    }

    /// Returns whether the leader's TimeoutNow can still reach `to` in time, or `to` is in the election that it started.
    fn may_order_succeed(&self, cluster: &Cluster, to: ServerId) -> bool {
        let Some(target) = cluster.machines.get(&to) else { return false };
        let server = target.host.as_ref().map(|host| &host.server);
        let term = server.map_or(target.disk.durable.current_term, |server| server.current_term);
        let is_candidate = server.is_some_and(|server| matches!(server.role, Role::Candidate { .. }));
        let matters = |receiver: Party, message: &Message| match message {
            Message::TimeoutNow(order) => {
                receiver == to.into() && order.term == self.term && term <= self.term
            }
            Message::RequestVote(request) => {
                is_candidate && request.candidate_id == to && request.term == term
            }
            Message::RequestVoteReply(reply) => is_candidate && receiver == to.into() && reply.term == term,
            _ => false,
        };
        let is_sent = |packet: &Packet| packet.message().is_some_and(|message| matters(packet.to, message));
        let is_unsent = |effect: &Effect| matches!(effect, Effect::Send { to, message, .. } if matters((*to).into(), message));
        let mut hosts = cluster.machines.values().flat_map(|machine| &machine.host);
        term.0 <= self.term.0 + 1
            && (cluster.packets_under_way().any(is_sent) || hosts.any(|host| host.held_back().any(is_unsent)))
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
