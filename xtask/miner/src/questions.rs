//! Says which questions a message in flight is good for.

use raftarium_analysis::decide::{Decision, Label, Topic};
use raftarium_raft::raft::message::{AppendEntries, AppendEntriesReply, RequestVote};
use raftarium_raft::raft::server::Role;
use raftarium_raft::raft::{Index, Message, Server};

use crate::walk::Walk;

/// The largest index and term that fit a phone's screen.
const MAX_INDEX: u64 = 6;
const MAX_TERM: u64 = 9;

/// A question, with the answer that the core must give for it to be about its topic.
#[derive(Clone, Copy)]
pub struct Question {
    pub topic: Topic,
    pub answer: bool,
    pub entry: Index,
}

/// A topic, its answer, its entry or zero, and whether the message is of that kind.
type Row = (Topic, bool, u64, bool);

/// Returns the questions about the topics of numbered rounds, or those about the other topics.
pub fn list(walk: &Walk, label: Label, message: &Message, is_numbered: bool) -> Vec<Question> {
    let own = walk.server(label.to);
    let fits = (2..=MAX_INDEX).contains(&own.log.last_index().0);
    let rows = match message {
        _ if !fits || own.current_term.max(message.term()).0 > MAX_TERM => Vec::new(),
        _ if !is_numbered => for_other_topics(own, label, message),
        Message::RequestVote(it) if (1..=MAX_INDEX).contains(&it.last_log_index.0) => {
            for_vote_request(own, it)
        }
        Message::RequestVoteReply(it) if it.vote_granted && own.votes().is_some() => {
            let has_five = own.configuration().voters.len() == 5;
            vec![
                (Topic::VoteTerm, false, 0, it.term < own.current_term),
                (Topic::VoteTerm, true, 0, true),
                (Topic::RepeatedVote, false, 0, has_five),
                (Topic::RepeatedVote, true, 0, has_five),
                (Topic::VoteMajority, false, 0, has_five && !has_vote(own, label)),
                (Topic::VoteMajority, true, 0, has_five),
            ]
        }
        Message::AppendEntries(it) if it.prev_log_index.0 > 0 && find_end(it) <= MAX_INDEX => {
            for_entries(own, walk.server(label.from), it)
        }
        Message::AppendEntriesReply(it) if own.is_leader() => for_receipt(walk, own, it),
        _ => Vec::new(),
    };
    let fitting = rows.into_iter().filter(|(.., fits)| *fits);
    fitting.map(|(topic, answer, entry, _)| Question { topic, answer, entry: Index(entry) }).collect()
}

fn has_vote(own: &Server, label: Label) -> bool {
    matches!(&own.role, Role::Candidate { votes } if votes.contains(&label.from))
}

fn find_end(request: &AppendEntries) -> u64 {
    request.prev_log_index.0 + request.entries.len() as u64
}

fn for_vote_request(own: &Server, request: &RequestVote) -> Vec<Row> {
    let is_same_term = request.term == own.current_term;
    let is_tie = request.last_log_term == own.log.last_term();
    let (theirs, last) = (request.last_log_index, own.log.last_index());
    vec![
        (Topic::CandidateTerm, false, 0, request.term < own.current_term),
        (Topic::CandidateTerm, true, 0, is_same_term && own.voted_for.is_none()),
        (Topic::FreeVote, false, 0, is_same_term && own.voted_for != Some(own.id)),
        // Either the candidate asks again, or a new term has freed a vote that another candidate had.
        (Topic::FreeVote, true, 0, own.voted_for.is_some_and(|it| it != own.id)),
        (Topic::LastTerm, false, 0, theirs > last),
        (Topic::LastTerm, true, 0, theirs < last),
        (Topic::LogLength, false, 0, is_tie),
        (Topic::LogLength, true, 0, is_tie),
    ]
}

fn for_entries(own: &Server, sender: &Server, request: &AppendEntries) -> Vec<Row> {
    if !matches!(own.role, Role::Follower { .. }) {
        return Vec::new();
    }
    let term_at = |index| own.log.term(Index(index));
    let (prev, end, last) = (request.prev_log_index.0, find_end(request), own.log.last_index().0);
    let mut overlap = (prev + 1..=last).zip(&request.entries);
    let conflict = overlap.find(|(index, new)| term_at(*index) != Some(new.term)).map(|(index, _)| index);
    let told = request.leader_commit.0.min(last);
    let is_news = told > own.commit_index.0;
    // Accepting a stale leader's entries, or committing too far, does harm only where the logs conflict.
    let overwrites_newer = request.entries.first().is_some_and(|new| term_at(prev + 1) > Some(new.term));
    let differs_at_told = sender.log.term(Index(told)) != term_at(told);
    vec![
        (Topic::LeaderTerm, false, 0, request.term < own.current_term && overwrites_newer),
        (Topic::LeaderTerm, true, 0, conflict.is_some()),
        (Topic::PreviousTerm, false, 0, end > prev && prev <= last),
        (Topic::PreviousTerm, true, 0, conflict.is_some()),
        (Topic::PreviousMissing, false, 0, end > prev && prev > last),
        (Topic::PreviousMissing, true, 0, end > prev && prev == last),
        (Topic::Conflict, false, conflict.unwrap_or(0), conflict.is_some()),
        (Topic::Conflict, true, end + 1, end == prev && end < last && request.term >= own.current_term),
        (Topic::Tail, false, end + 1, conflict.is_some() && end < last),
        (Topic::Tail, true, end + 1, end > prev && end < last && request.term >= own.current_term),
        (Topic::CheckedPrefix, false, told, is_news && differs_at_told),
        (Topic::CheckedPrefix, true, told, is_news && conflict.is_none()),
    ]
}

fn for_receipt(walk: &Walk, own: &Server, reply: &AppendEntriesReply) -> Vec<Row> {
    let term_at = |index| own.log.term(Index(index));
    let (matched, last, commit) = (reply.match_index.0, own.log.last_index().0, own.commit_index.0);
    let is_current = reply.term == own.current_term;
    let is_last = matched == last && last > commit && term_at(last) == Some(own.current_term);
    let old = (commit + 1..=matched).rev().find(|index| term_at(*index) != Some(own.current_term));
    // Figure 8 needs a server that can still be elected without the entry.
    let mut logs = walk.run.checked.cluster.machines.values().map(|machine| machine.log());
    let has_rival = logs
        .any(|log| Some(log.last_term()) > term_at(matched) && log.term(Index(matched)) != term_at(matched));
    vec![
        (Topic::NewerTerm, false, 0, reply.term > own.current_term),
        (Topic::NewerTerm, true, 0, !reply.success),
        (Topic::CopyMajority, false, last, is_current && is_last),
        (Topic::CopyMajority, true, last, is_last),
        (Topic::OwnTerm, false, matched, matched > commit && has_rival),
        (Topic::OwnTerm, true, old.unwrap_or(0), old.is_some()),
    ]
}

/// Returns the rows about timers, the disk and replies. What the paper leaves open has no row: the timer of a server
/// that steps down, a vote request to a server that knows a leader, and a reply from an earlier term.
fn for_other_topics(own: &Server, label: Label, message: &Message) -> Vec<Row> {
    let decide = || Decision::of(own, label.from, message, None);
    match (message, &own.role) {
        (Message::RequestVote(it), Role::Follower { leader: None })
            if (1..=MAX_INDEX).contains(&it.last_log_index.0) =>
        {
            for_duties_of_voter(&decide())
        }
        (Message::AppendEntries(it), Role::Follower { .. })
            if it.prev_log_index.0 > 0 && find_end(it) <= MAX_INDEX =>
        {
            for_duties_of_follower(&decide())
        }
        (Message::AppendEntriesReply(it), Role::Leader(_)) if it.term == own.current_term => {
            for_match_index(decide().before.match_index(label.from).0, own.log.last_index().0, it)
        }
        _ => Vec::new(),
    }
}

fn for_duties_of_voter(decision: &Decision) -> Vec<Row> {
    let Decision { before, after, message, is_granted, .. } = decision;
    let is_same_term = message.term() == before.term;
    vec![
        // Many implementations restart the timer with every new term, even if they refuse the vote.
        (Topic::TimerVote, false, 0, is_same_term),
        (Topic::TimerVote, true, 0, after != before),
        (Topic::DiskTerm, false, 0, is_same_term && !is_granted),
        (Topic::DiskTerm, true, 0, !is_granted),
        (Topic::DiskVote, false, 0, is_same_term),
        (Topic::DiskVote, true, 0, is_same_term),
    ]
}

fn for_duties_of_follower(decision: &Decision) -> Vec<Row> {
    let Decision { before, after, message, is_granted, .. } = decision;
    let is_same_term = message.term() == before.term;
    vec![
        (Topic::TimerLeader, false, 0, true),
        // Half of the twins have the same term, so at least half are refused.
        (Topic::TimerLeader, true, 0, !is_granted || !is_same_term && after.log == before.log),
        (Topic::DiskTerm, false, 0, is_same_term && !is_granted),
        (Topic::DiskTerm, true, 0, !is_granted),
        (Topic::DiskEntries, false, 0, after.commit_index > before.commit_index),
        (Topic::DiskEntries, true, 0, is_same_term),
    ]
}

/// Returns the rows for a leader whose log ends at `last`, and whose matchIndex for the sender is `known`.
fn for_match_index(known: u64, last: u64, reply: &AppendEntriesReply) -> Vec<Row> {
    let prev = reply.prev_log_index.0;
    if !reply.success {
        return vec![(Topic::ReplyRefused, false, prev, prev > known)];
    }
    let end = reply.match_index.0;
    let sent = end - prev;
    // Some implementations learn nothing from the reply to a heartbeat.
    if sent == 0 {
        return Vec::new();
    }
    vec![
        (Topic::ReplyRefused, true, end, true),
        (Topic::ReplyRepeated, false, known + sent, end == known && known + sent <= last),
        (Topic::ReplyRepeated, true, end, prev == known),
        (Topic::ReplyReach, false, last, end > known),
        (Topic::ReplyReach, true, end, end < last),
        (Topic::ReplyLate, false, end, end < known),
        (Topic::ReplyLate, true, end, end < last),
    ]
}
