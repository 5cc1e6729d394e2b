//! Checks that every label in the History view is true, by comparing the label's claim with the state of the cluster
//! before and after the label's event.
//!
//! This is test code. It checks the runs that `story::audit` plays. Like that module, it is part of the library so that
//! tests in other crates can call it.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use super::claim::{Claim, LeadershipClaim, LogClaim, MachineClaim, RunClaim};
use super::figure::{Caption, Cuts};
use super::reader::Reader;
use super::style::Style;
use crate::check::CheckedCluster;
use crate::raft::message::{Message, RequestVote};
use crate::raft::note::{Denial, Refusal, SteppedDown};
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Outcome, Trigger};
use crate::sim::fate::request_in_entry;
use crate::sim::packet::{Answer, Body, Packet};
use crate::story::audit::Played;
use crate::story::sides::is_gone;

/// Replays a run and checks its labels in both directions of time, which label cut links differently.
///
/// # Errors
/// If a label is false, or if it has no claim.
pub fn check_labels(Played { setup, events }: &Played) -> Result<(), String> {
    let mut checked = CheckedCluster::new(setup).map_err(|refused| refused.to_string())?;
    let styles = [Style::default(), Style::default().fit_width(360, checked.cluster.machines.len())];
    let mut readers = styles.map(|style| Reader::new(&checked.cluster, EventId(0), Time(0), style).0);
    for event in events {
        let change = Change::replay(event, &mut checked);
        for caption in readers.iter_mut().flat_map(|reader| reader.read(event, change.checked).captions) {
            let Caption { lines, claim, .. } = caption;
            if !claim.as_ref().is_some_and(|claim| change.is_true(claim)) {
                return Err(format!("seed {}, {}us: {lines:?} is false: {claim:?}", setup.seed, event.at.0));
            }
        }
    }
    Ok(())
}

fn servers(cluster: &Cluster) -> BTreeMap<ServerId, Server> {
    cluster.machines.iter().filter_map(|(id, it)| Some((*id, it.host.as_ref()?.server.clone()))).collect()
}

fn count_waiting(cluster: &Cluster) -> usize {
    cluster.machines.values().map(|machine| machine.inbox.len()).sum()
}

fn leads(server: &Server) -> bool {
    matches!(server.role, Role::Leader(_))
}

/// Returns a server's nextIndex for a follower; `None` if the server doesn't lead that follower.
fn next_index_for(server: &Server, follower: ServerId) -> Option<Index> {
    let Role::Leader(leader) = &server.role else { return None };
    Some(leader.progress.get(&follower)?.next_index)
}

/// Returns whether `why` is a true reason for a voter to refuse a request.
fn is_true_denial(why: Denial, request: &RequestVote, voter: &Server) -> bool {
    let log = &voter.log;
    match why {
        Denial::StaleTerm => request.term <= voter.current_term,
        Denial::AlreadyVoted(other) => voter.voted_for == Some(other) && other != request.candidate_id,
        Denial::OlderLastTerm { .. } => request.last_log_term < log.last_term(),
        Denial::ShorterLog { .. } => {
            request.last_log_term == log.last_term() && request.last_log_index < log.last_index()
        }
        Denial::LeaderNear => !leads(voter),
    }
}

/// One event, with the running servers before it and the cluster after it.
struct Change<'a> {
    event: &'a Event,
    before: BTreeMap<ServerId, Server>,
    checked: &'a CheckedCluster,
    /// Whether a server handled what had waited while it was paused, or blocked by its disk.
    has_read_inbox: bool,
}

impl<'a> Change<'a> {
    /// Repeats an event in a cluster that is in the state just before that event.
    fn replay(event: &'a Event, checked: &'a mut CheckedCluster) -> Change<'a> {
        let before = servers(&checked.cluster);
        let waiting = count_waiting(&checked.cluster);
        match event.user_statement() {
            Some(statement) => drop(checked.act(statement)),
            None => drop(checked.step()),
        }
        let has_read_inbox = count_waiting(&checked.cluster) < waiting;
        Change { event, before, checked, has_read_inbox }
    }

    fn is_true(&self, claim: &Claim) -> bool {
        match claim {
            Claim::Run(claim) => self.is_true_of_run(claim),
            Claim::Machine(id, claim) => self.is_true_of_machine(*id, claim),
            // A server handles all its waiting messages in one event, so the states between them are unknown.
            Claim::Leadership(..) | Claim::Log(..) if self.has_read_inbox => true,
            Claim::Leadership(id, claim) => self.is_true_of_leadership(*id, *claim),
            Claim::Log(id, claim) => self.is_true_of_log(*id, claim),
        }
    }

    /// Returns a server before and after the event; `None` if it was down at either time.
    fn states(&self, id: ServerId) -> Option<(&Server, &Server)> {
        Some((self.before.get(&id)?, &self.checked.cluster.machines[&id].host.as_ref()?.server))
    }

    /// Returns the Raft message that reaches a server in this event; `None` if there is none.
    fn message_to(&self, id: ServerId) -> Option<&Message> {
        let packet: &Packet = match &self.event.trigger {
            Trigger::Arrival(packet) => packet,
            _ => self.event.handled.as_ref()?,
        };
        let Body::Server(message) = &packet.body else { return None };
        (packet.to == id.into()).then_some(message)
    }

    /// Returns this candidate's RequestVote or PreVote; `None` if it isn't what reaches the voter in this event.
    fn vote_request(&self, voter: ServerId, candidate: ServerId) -> Option<&RequestVote> {
        let (Message::RequestVote(request) | Message::PreVote(request)) = self.message_to(voter)? else {
            return None;
        };
        (request.candidate_id == candidate).then_some(request)
    }

    fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        self.checked.cluster.network.is_cut(from.into(), to.into())
    }

    /// Returns whether a server hears no other server outside `side`.
    fn is_cut_off(&self, id: ServerId, side: &[ServerId]) -> bool {
        let cluster = &self.checked.cluster;
        let mut others = cluster.machines.keys().filter(|other| **other != id && !is_gone(cluster, **other));
        others.all(|other| side.contains(other) || self.is_cut(*other, id))
    }

    fn is_true_of_run(&self, claim: &RunClaim) -> bool {
        let mut details = self.event.news.iter();
        match claim {
            RunClaim::Broken(invariant, _) => {
                self.checked.witness.violations().iter().any(|it| it.invariant == *invariant)
            }
            RunClaim::Executed(statement) => {
                matches!(&self.event.trigger, Trigger::Act(it) if it == statement)
            }
            RunClaim::Healed => !self.checked.cluster.network.any_cut(),
            RunClaim::Cut(Cuts { sides, links }) => {
                sides.iter().all(|side| side.iter().all(|id| self.is_cut_off(*id, side)))
                    && links.iter().all(|(from, to)| self.is_cut(*from, *to))
            }
            RunClaim::Invoked { client: id, command: claimed, .. } => details.any(|detail| {
                matches!(detail, EventDetail::Invoked { client, command, .. }
                    if client == id && command == claimed)
            }),
            RunClaim::StopsWaiting(id) => self.event.arrival().is_none() && details.any(|detail| matches!(detail, EventDetail::Closed { client, outcome: Outcome::Unknown, .. } if client == id)),
RunClaim::Closed { client: id, asked: server, outcome: claimed, .. } => details.any(|detail| {
                matches!(detail, EventDetail::Closed { client, asked, outcome, .. }
                    if client == id && asked == server && outcome == claimed)
            }),
        }
    }

    fn is_true_of_machine(&self, id: ServerId, claim: &MachineClaim) -> bool {
        let machine = &self.checked.cluster.machines[&id];
        let was_running = self.before.contains_key(&id);
        match claim {
            MachineClaim::Crashes => was_running && machine.host.is_none(),
            MachineClaim::SwitchedOff => was_running && is_gone(&self.checked.cluster, id),
            MachineClaim::Restarts => !was_running && machine.host.is_some(),
            MachineClaim::Paused => machine.paused,
            MachineClaim::Resumes => !machine.paused,
            MachineClaim::CutOff { with } => self.is_cut_off(id, with),
            MachineClaim::CannotHear(others) => others.iter().all(|other| self.is_cut(*other, id)),
        }
    }

    fn is_true_of_leadership(&self, id: ServerId, claim: LeadershipClaim) -> bool {
        use LeadershipClaim::*;
        let Some((before, after)) = self.states(id) else { return false };
        let has_new_term = after.current_term > before.current_term;
        let has_stepped_down = leads(before) && !leads(after);
        match claim {
            AsksForVotes { is_pre: false } => has_new_term && after.voted_for == Some(id),
            AsksForVotes { is_pre: true } => matches!(after.role, Role::PreCandidate { .. }) || has_new_term,
            // While the vote waited for the disk, the voter may have reached a later term, or with a rule off have voted again.
            GrantsVote { candidate, is_pre: false } => self.event.sent().any(|packet| {
                let Some(Message::RequestVoteReply(reply)) = packet.message() else { return false };
                let may_have_changed =
                    after.current_term > reply.term || self.checked.cluster.rules.are_modified();
                (packet.from, packet.to) == (id.into(), candidate.into())
                    && reply.vote_granted
                    && (after.voted_for == Some(candidate) || may_have_changed)
            }),
            GrantsVote { candidate, is_pre: true } => {
                let own_end = (after.log.last_term(), after.log.last_index());
                self.vote_request(id, candidate)
                    .is_some_and(|it| (it.last_log_term, it.last_log_index) >= own_end)
            }
            DeniesVote { candidate, why, .. } => {
                self.vote_request(id, candidate).is_some_and(|request| is_true_denial(why, request, after))
            }
            DeniesVoteAsLeader { candidate } => leads(after) && self.vote_request(id, candidate).is_some(),
            LacksVotes { votes: count, needed } => {
                count < needed && matches!(&after.role, Role::Candidate { votes } if votes.len() >= count)
            }
            Elected => leads(after) && (!leads(before) || has_new_term),
            StepsDown(SteppedDown::LeaderHeard) => has_stepped_down,
            StepsDown(SteppedDown::HigherTerm) => leads(before) && has_new_term,
            StepsDown(SteppedDown::Removed) => !leads(after) && !after.configuration().is_voter(id),
            StepsDown(SteppedDown::NoQuorum) => {
                has_stepped_down && self.checked.cluster.settings.server.checkquorum
            }
            GivesUpHandover => matches!(&before.role, Role::Leader(leader) if leader.transfer.is_some()),
            HandsOver | SendsHeartbeats | ConfirmsLeadership => leads(before) || leads(after),
            Redirects { leader } => {
                let answer = Answer::NotLeader(leader);
                let is_sent =
                    self.event.sent().any(|it| matches!(&it.body, Body::Reply(it) if it.answer == answer));
                // A leader that is transferring its leadership also refuses requests, but names no other server.
                is_sent && (leader.is_none() || !leads(after))
            }
        }
    }

    fn is_true_of_log(&self, id: ServerId, claim: &LogClaim) -> bool {
        use LogClaim::*;
        let Some((before, after)) = self.states(id) else { return false };
        let log = &after.log;
        let committed = self.checked.cluster.committed().last_index();
        let has_changed = |index: Index| before.log.term(index) != log.term(index);
        let is_replaced = |index: Index| before.log.get(index).is_some() && has_changed(index);
        let is_stored =
            |index: Index| index <= log.prefix.index || log.get(index).is_some() && has_changed(index);
        match *claim {
            Appends { index, term, .. } => {
                (leads(before) || leads(after))
                    && index > before.log.last_index()
                    && log.term(index) == Some(term)
            }
            Commits { index, .. } => {
                before.commit_index < index && index <= after.commit_index.min(committed)
            }
            CommitsRepeat { index, .. } => {
                let request = log.get(index).and_then(request_in_entry);
                let has_original =
                    log.iter().any(|(at, entry)| at < index && request_in_entry(entry) == request);
                index <= committed && (has_original || log.prefix.index.0 > 0)
            }
            CannotCommit { index, term } => {
                self.checked.cluster.committed().contains(index, term, None) == Some(false)
                    && log.term(index) == Some(term)
                    && term < after.current_term
            }
            Stores { from, to } => (from.0..=to.0).map(Index).all(is_stored),
            Overwrites { index, .. } => is_replaced(index),
            Deletes { from, to } => (from.0..=to.0).map(Index).all(is_replaced),
            Refuses { prev, why } => self.is_true_refusal(prev, why, before),
            BacksUp { follower, next_index } => {
                next_index_for(after, follower) == Some(next_index)
                    && next_index_for(before, follower).is_some_and(|old| old > next_index)
            }
            Compacts(index) => before.log.prefix.index <= index && index <= log.prefix.index,
            SendsSnapshot => leads(before) || leads(after),
            InstallsSnapshot(index) => before.log.prefix.index < index && index <= log.prefix.index,
        }
    }

    /// Returns whether an AppendEntries with the prevLogIndex `prev` arrives, and the receiver must refuse it for this reason.
    fn is_true_refusal(&self, prev: Index, why: Refusal, receiver: &Server) -> bool {
        let Some(Message::AppendEntries(request)) = self.message_to(receiver.id) else { return false };
        let is_stale = request.term < receiver.current_term;
        let has_reason = match why {
            Refusal::StaleTerm => is_stale,
            Refusal::Missing { .. } => !is_stale && receiver.log.last_index() < prev,
            Refusal::Conflict { .. } => {
                !is_stale && receiver.log.term(prev).is_some_and(|own| own != request.prev_log_term)
            }
        };
        has_reason && request.prev_log_index == prev
    }
}
