//! Figure 2 of the Raft paper, for one server and one message. It calls nothing of the core, so it can check the core.

use crate::decide::{Knowledge, LEARNER, SENDER, Skill, Standing};
use crate::raft::message::{AppendEntries, RequestVote};
use crate::raft::{Index, Message, ServerId, Term};

/// Returns the state after a message from S1, and whether the server grants that request.
pub fn receive(before: &Knowledge, message: &Message) -> (Knowledge, bool) {
    let mut own = before.clone();
    if message.term() < own.term {
        return (own, false);
    }
    if message.term() > own.term {
        (own.term, own.voted_for, own.standing) = (message.term(), None, Standing::Follower);
    }
    let mut is_granted = false;
    match message {
        Message::RequestVote(request) => is_granted = vote(&mut own, request),
        Message::AppendEntries(request) => is_granted = append(&mut own, request),
        Message::RequestVoteReply(reply) if reply.vote_granted => count_vote(&mut own),
        Message::AppendEntriesReply(reply) if reply.success => count_copies(&mut own, reply.match_index),
        _ => {}
    }
    (own, is_granted)
}

pub fn answer(before: &Knowledge, message: &Message, skill: Skill, entry: Index) -> bool {
    let (after, is_granted) = receive(before, message);
    match skill {
        Skill::Vote | Skill::Accept => is_granted,
        Skill::Lead => matches!(after.standing, Standing::Leader(_)),
        Skill::Keep => term_at(&after, entry.0) == term_at(before, entry.0),
        Skill::Commit => after.commit_index >= entry,
        // A follower times out unless it hears from the current leader or grants a vote.
        Skill::Timer => is_granted || matches!(message, Message::AppendEntries(it) if it.term == after.term),
        Skill::Disk => {
            (after.term, after.voted_for, &after.log) != (before.term, before.voted_for, &before.log)
        }
        Skill::Reply => !has_match(before, entry) && has_match(&after, entry),
    }
}

fn has_match(own: &Knowledge, entry: Index) -> bool {
    matches!(&own.standing, Standing::Leader(matched) if matched.contains(&(SENDER, entry)))
}

fn term_at(own: &Knowledge, index: u64) -> Option<Term> {
    if index == 0 { Some(Term(0)) } else { own.log.get(index as usize - 1).copied() }
}

fn vote(own: &mut Knowledge, request: &RequestVote) -> bool {
    let length = own.log.len() as u64;
    let is_up_to_date =
        (Some(request.last_log_term), request.last_log_index.0) >= (term_at(own, length), length);
    let is_granted = is_up_to_date && [None, Some(SENDER)].contains(&own.voted_for);
    if is_granted {
        own.voted_for = Some(SENDER);
    }
    is_granted
}

fn append(own: &mut Knowledge, request: &AppendEntries) -> bool {
    own.standing = Standing::Follower;
    let mut index = request.prev_log_index.0;
    if term_at(own, index) != Some(request.prev_log_term) {
        return false;
    }
    for entry in &request.entries {
        index += 1;
        if term_at(own, index) != Some(entry.term) {
            own.log.truncate(index as usize - 1);
            own.log.push(entry.term);
        }
    }
    // Figure 2 says that commitIndex only increases, which its formula alone doesn't ensure.
    own.commit_index = own.commit_index.max(request.leader_commit.min(Index(index)));
    true
}

fn count_vote(own: &mut Knowledge) {
    let Standing::Candidate(votes) = &mut own.standing else { return };
    if !votes.contains(&SENDER) {
        votes.insert(0, SENDER);
    }
    if votes.len() * 2 > own.servers {
        let others = (1..=own.servers as u16).map(ServerId).filter(|id| *id != LEARNER);
        own.standing = Standing::Leader(others.map(|id| (id, Index(0))).collect());
    }
}

fn count_copies(own: &mut Knowledge, match_index: Index) {
    let Standing::Leader(matched) = &mut own.standing else { return };
    for (_, index) in matched.iter_mut().filter(|(id, _)| *id == SENDER) {
        *index = match_index.max(*index);
    }
    for (n, term) in (1..).map(Index).zip(&own.log) {
        let copies = 1 + matched.iter().filter(|(_, index)| *index >= n).count();
        if n > own.commit_index && *term == own.term && copies * 2 > own.servers {
            own.commit_index = n;
        }
    }
}
