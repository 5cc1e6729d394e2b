//! Makes a real server take a decision as the learner's expression would.
//!
//! The expression never enters the core. A copy of the server takes the input first, which shows whether a decision
//! was due, and on which values. If the expression answers otherwise, other copies take the input with some of the
//! core's rules switched off, until one of them ends exactly as the expression demands.

use super::case::Case;
use super::language::Expression;
use super::rule::Rule;
use crate::raft::message::Message;
use crate::raft::note::Note;
use crate::raft::rules::Rule as Switch;
use crate::raft::server::{Effect, Input, Role, Server};
use crate::raft::{Micros, RandomSource, Rules, Time};

/// A server after one input and the disk write that the input caused.
pub struct Reaction {
    pub server: Server,
    pub effects: Vec<Effect>,
    /// The rules that were in force for this input.
    pub rules: Rules,
    /// The case in which the server went against Figure 2, if it did.
    pub wrong: Option<Case>,
}

/// Replaces the random numbers of timers, which never fire by themselves here.
pub struct NoChance;

impl RandomSource for NoChance {
    fn between(&mut self, low: Micros, _: Micros) -> Micros {
        low
    }
}

/// Returns how a server with the learner's rule reacts to an input. Returns `None` if the expression crashes, or if the
/// core can't do what it says. For example, no switch makes a server refuse what Figure 2 allows.
pub fn imitate(rule: Rule, expression: &Expression, server: &Server, input: &Input) -> Option<Reaction> {
    let correct = Reaction::of(server, input, Rules::default());
    let Some(mut case) = read_case(rule, server, input, &correct) else { return Some(correct) };
    if case.find_difference(expression).is_none() {
        return Some(correct);
    }
    let choice = case.clone().choose(expression).ok()?;
    // A follower that deletes entries and appends the same ones again ends like a correct one.
    if correct.carries_out(&case, choice) {
        return Some(correct);
    }
    let mut reactions = switches(rule).iter().map(|switches| {
        Reaction::of(server, input, switches.iter().copied().fold(Rules::default(), Rules::without))
    });
    let reaction = reactions.find(|reaction| reaction.carries_out(&case, choice))?;
    Some(Reaction { wrong: Some(case), ..reaction })
}

/// Lists the sets of the core's rules that can be switched off to change a decision, most specific first.
fn switches(rule: Rule) -> &'static [&'static [Switch]] {
    use Switch::*;
    match rule {
        Rule::Win => &[&[MajorityElects]],
        Rule::Count => &[&[CountOwnTermVotes], &[CountAVoteOnce], &[CountOwnTermVotes, CountAVoteOnce]],
        Rule::Vote => &[
            &[VoteForFreshLog],
            &[OneVoteATerm],
            &[RefuseStaleTerm],
            &[VoteForFreshLog, OneVoteATerm],
            &[VoteForFreshLog, RefuseStaleTerm],
            &[OneVoteATerm, RefuseStaleTerm],
            &[VoteForFreshLog, OneVoteATerm, RefuseStaleTerm],
        ],
        Rule::Accept => &[&[LogMatchingCheck], &[RefuseStaleTerm], &[LogMatchingCheck, RefuseStaleTerm]],
        Rule::Delete => &[&[DeleteConflicts], &[KeepMatching]],
        Rule::Follow => &[&[CommitUpToNew]],
        Rule::Commit => &[&[CommitOwnTerm], &[MajorityCommits], &[CommitOwnTerm, MajorityCommits]],
    }
}

impl Reaction {
    fn of(server: &Server, input: &Input, rules: Rules) -> Reaction {
        let mut server = server.clone();
        let mut effects = Vec::with_capacity(8);
        server.rules = rules;
        server.step(Time(0), &mut NoChance, input.clone(), &mut effects);
        if let Some(Effect::Persist(write, _)) = effects.first() {
            server.step(Time(0), &mut NoChance, Input::Synced(*write), &mut effects);
        }
        Reaction { server, effects, rules, wrong: None }
    }

    fn has_noted(&self, is_wanted: fn(&Note) -> bool) -> bool {
        self.effects.iter().any(|effect| matches!(effect, Effect::Note(note) if is_wanted(note)))
    }

    fn has_counted_vote(&self) -> bool {
        self.has_noted(|note| matches!(note, Note::VoteCounted { .. }))
    }

    fn has_accepted(&self) -> bool {
        self.has_noted(|note| matches!(note, Note::Accepted { .. }))
    }

    /// Whether the server did what follows from a yes at N = `choice`, or from a no if that is `None`.
    fn carries_out(&self, case: &Case, choice: Option<i64>) -> bool {
        match case.rule {
            Rule::Win => self.server.is_leader() == choice.is_some(),
            Rule::Count => self.has_counted_vote() == choice.is_some(),
            Rule::Vote => self.has_noted(|note| matches!(note, Note::VoteGranted { .. })) == choice.is_some(),
            Rule::Accept => self.has_accepted() == choice.is_some(),
            Rule::Delete => {
                let kept = choice.map_or(case.last_index(), |n| n - 1);
                let appended = case.entries.iter().skip((kept - case.named_index) as usize);
                read_log(&self.server).iter().eq(case.log[..kept as usize].iter().chain(appended))
            }
            Rule::Follow | Rule::Commit => {
                self.server.commit_index.0 as i64 == choice.unwrap_or(case.commit_index)
            }
        }
    }
}

/// Returns the case that an input puts to a server, or `None` if the server takes no decision of this kind.
fn read_case(rule: Rule, before: &Server, input: &Input, correct: &Reaction) -> Option<Case> {
    let after = &correct.server;
    let mut case = Case::new(rule);
    let (sender, message) = match input {
        Input::Receive { from, message } => (Some(*from), Some(message)),
        _ => (None, None),
    };
    match (rule, message) {
        (Rule::Win, _) if correct.has_counted_vote() => {
            let earlier_votes = message.and(before.votes()).map_or(0, |(votes, _)| votes);
            case.votes = earlier_votes as i64 + 1;
        }
        (Rule::Count, Some(Message::RequestVoteReply(reply))) if reply.term <= before.current_term => {
            let Role::Candidate { votes } = &before.role else { return None };
            case.is_vote_granted = reply.vote_granted;
            case.is_already_counted = votes.contains(&sender?);
        }
        (Rule::Vote, Some(Message::RequestVote(request))) => {
            let vote = before.voted_for.filter(|_| request.term <= before.current_term);
            case.voted_for = vote.map(|id| id.0 as u8);
            case.candidate = request.candidate_id.0 as u8;
            case.named_index = request.last_log_index.0 as i64;
            case.named_term = request.last_log_term.0 as i64;
        }
        (Rule::Accept | Rule::Delete | Rule::Follow, Some(Message::AppendEntries(request)))
            if rule == Rule::Accept || correct.has_accepted() =>
        {
            case.named_index = request.prev_log_index.0 as i64;
            case.named_term = request.prev_log_term.0 as i64;
            case.entries = request.entries.iter().map(|entry| entry.term.0 as i64).collect();
            case.leader_commit = request.leader_commit.0 as i64;
        }
        (Rule::Commit, _) if gains_copy(input, after) => {
            let Role::Leader(leader) = &after.role else { return None };
            case.match_indexes = leader.progress.values().map(|it| it.match_index.0 as i64).collect();
        }
        _ => return None,
    }
    case.servers = before.configuration().voters.len() as i64;
    case.term = message.map_or(0, |message| message.term().0 as i64);
    case.current_term = after.current_term.0 as i64;
    case.commit_index = before.commit_index.0 as i64;
    case.log = read_log(if matches!(rule, Rule::Follow | Rule::Commit) { after } else { before });
    Some(case)
}

/// Whether an input makes a leader count copies: it writes an entry itself, or a follower acknowledges entries.
fn gains_copy(input: &Input, leader: &Server) -> bool {
    if let Input::Receive { message: Message::AppendEntriesReply(reply), .. } = input {
        return reply.success && reply.term == leader.current_term;
    }
    matches!(input, Input::Propose { .. })
}

fn read_log(server: &Server) -> Vec<i64> {
    server.log.iter().map(|(_, entry)| entry.term.0 as i64).collect()
}
