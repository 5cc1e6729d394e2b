//! Gives the reasons for the steps of a found run. With a rule off, the usual reason may be false, so each is checked
//! against the run.

use super::network::Played;
use crate::decide::{Knowledge, Standing};
use crate::facts::running_server;
use crate::raft::log::Payload;
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::{Index, Server, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::Trigger;
use crate::sim::statement::{Party, Statement};
use crate::words;
use crate::words::language::{Phrase, Slot, phrase};

/// Describes a note of the last played step together with its reason; `None` if no reason is known to hold.
pub(super) fn explain(s: ServerId, note: &Note, played: &Played) -> Option<Phrase> {
    let ((event, after), earlier) = played.split_last()?;
    let is_timeout = matches!(&event.trigger, Trigger::Act(it) if matches!(**it, Statement::Timeout(_)));
    if let Note::ElectionStarted { term, .. } = *note {
        return is_timeout.then(|| phrase!("found.why.campaigns", s = s, term = term));
    }
    let before = running_server(&earlier.last()?.1.cluster, s)?;
    let server = running_server(&after.cluster, s)?;
    let packet = event.handled.as_ref()?;
    match (note, packet.from, packet.message()) {
        (&Note::VoteGranted { to, term, pre: false }, _, Some(Message::RequestVote(request))) => {
            let is_fresh = (request.last_log_term, request.last_log_index)
                >= (before.log.last_term(), before.log.last_index());
            match find_other_vote(s, to, term, earlier) {
                Some(first) => explain_second_vote(before, first, to, term),
                None => is_fresh.then(|| phrase!("found.why.votes", s = s, to = to, term = term)),
            }
        }
        (&Note::Elected { term }, Party::Server(last), Some(Message::RequestVoteReply(_))) => {
            let Standing::Candidate(mut voters) = Knowledge::of(before).standing else { return None };
            voters.push(last);
            voters.sort();
            voters.dedup();
            Some(phrase!("found.why.elected", s = s, term = term, voters = Slot::list(voters)))
        }
        (&Note::Appended { index, .. }, client @ Party::Client(_), _) => {
            let payload = &server.log.get(index)?.payload;
            matches!(payload, Payload::Command(_)).then(|| {
                phrase!("found.why.appends", c = client, what = words::payload(payload), s = s, index = index)
            })
        }
        (&Note::Accepted { leader, last, stored: 0, .. }, _, Some(Message::AppendEntries(request))) => {
            let own = server.log.get(last)?;
            let sent =
                request.entries.last().filter(|it| it.term == own.term && it.payload != own.payload)?;
            let what = words::payload(&sent.payload);
            Some(phrase!("found.why.confuses", s = s, what = what, leader = leader, index = last))
        }
        (
            &Note::Accepted { leader, last, end, stored: 1.., .. },
            _,
            Some(Message::AppendEntries(request)),
        ) => {
            let fits = before.log.term(request.prev_log_index).unwrap_or_default() == request.prev_log_term;
            (fits && end >= last).then(|| phrase!("found.why.copies", s = s, index = last, leader = leader))
        }
        (&Note::Deleted { from, .. }, Party::Server(leader), _) => {
            let is_conflict = server.log.term(from)? != before.log.term(from)?;
            is_conflict.then(|| phrase!("found.why.deletes", s = s, index = from, leader = leader))
        }
        (&Note::Committed { index, by: CommittedBy::Majority }, ..) => {
            explain_commit(server, index, &after.cluster)
        }
        _ => None,
    }
}

/// Returns the other candidate for which a server has voted in the same term.
pub(super) fn find_other_vote(
    voter: ServerId,
    candidate: ServerId,
    term: Term,
    earlier: &Played,
) -> Option<ServerId> {
    let mut states = earlier.iter().filter_map(|(_, after)| running_server(&after.cluster, voter));
    states.find_map(|it| it.voted_for.filter(|other| it.current_term == term && *other != candidate))
}

fn explain_second_vote(voter: &Server, first: ServerId, to: ServerId, term: Term) -> Option<Phrase> {
    let s = voter.id;
    if voter.voted_for != Some(first) {
        return Some(phrase!("found.why.votes.forgot", s = s, to = to, term = term, first = first));
    }
    (voter.current_term < term)
        .then(|| phrase!("found.why.votes.cleared", s = s, to = to, term = term, first = first))
}

/// Names the copies that a leader has counted, and those of them that don't exist.
fn explain_commit(leader: &Server, index: Index, cluster: &Cluster) -> Option<Phrase> {
    let Standing::Leader(matched) = Knowledge::of(leader).standing else { return None };
    let mut counted: Vec<ServerId> =
        matched.iter().filter(|(_, it)| *it >= index).map(|(id, _)| *id).collect();
    counted.push(leader.id);
    counted.sort();
    let lacks = |id: &ServerId| {
        let log = cluster.machines.get(id).map(|machine| machine.log());
        log.is_some_and(|log| index > log.prefix.index && log.get(index) != leader.log.get(index))
    };
    let lacking: Vec<ServerId> = counted.iter().copied().filter(lacks).collect();
    let commit = phrase!("found.why.commits", s = leader.id, index = index, servers = Slot::list(counted));
    if lacking.is_empty() {
        return Some(commit);
    }
    Some(phrase!("found.why.commits.wrongly", commit = commit, servers = Slot::list(lacking)))
}

/// Says what a server has lost in a crash, because it wasn't on its disk; `None` if it has lost nothing.
pub(super) fn describe_loss_in_crash(crashed: &Server, restarted: &Server) -> Option<Phrase> {
    let term = restarted.current_term;
    if term < crashed.current_term {
        return Some(match restarted.voted_for.filter(|_| restarted.voted_for == crashed.voted_for) {
            Some(to) => phrase!("found.disk.old_term.vote", to = to, term = term),
            None => phrase!("found.disk.old_term", term = term),
        });
    }
    if let Some(to) = crashed.voted_for.filter(|_| restarted.voted_for.is_none()) {
        return Some(phrase!("found.disk.no_vote", term = term, to = to));
    }
    let last = crashed.log.last_index();
    (restarted.log.last_index() < last).then(|| phrase!("found.disk.no_entry", index = last))
}
