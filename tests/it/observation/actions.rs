//! Reads the close-ups of random runs as a student would, and works out each server's new state from their words alone.

use std::collections::{BTreeMap, BTreeSet};

use raftarium::raft::ServerId;
use raftarium::raft::rules::Rule;
use raftarium::raft::server::{Role, Server};
use raftarium_narration::story::inside::decisions::find_actor;
use raftarium_narration::story::inside::memory::Memory;
use raftarium_narration::story::inside::{CloseUp, actions, questions};
use raftarium_sim::sim::event::EventId;
use raftarium_sim::sim::machine::Machine;

use super::play;
use crate::long_runs::sized;

/// The rules without which a server changes its state in further ways. Every second run lacks one.
const BROKEN_RULES: [Rule; 10] = [
    Rule::KeepVote,
    Rule::DeleteTheWholeTail,
    Rule::KeepMatching,
    Rule::StepDown,
    Rule::LeaderAppendOnly,
    Rule::ResetTimerWhenDue,
    Rule::CommitUpToNew,
    Rule::MajorityElects,
    Rule::KeepLogBehindSnapshot,
    Rule::OneVoteATerm,
];

#[derive(Debug, PartialEq)]
struct State {
    role: &'static str,
    term: u64,
    /// The candidate, and the term in which it got the vote.
    vote: Option<(u64, u64)>,
    snapshot: u64,
    /// The term of each entry after the snapshot; `None` for a new entry, whose term is drawn and not named.
    log: BTreeMap<u64, Option<u64>>,
    commit: u64,
}

impl State {
    fn of(server: &Server) -> State {
        State {
            role: match server.role {
                Role::Follower { .. } => "follower",
                Role::PreCandidate { .. } => "pre-candidate",
                Role::Candidate { .. } => "candidate",
                Role::Leader(_) => "leader",
            },
            term: server.current_term.0,
            vote: server.voted_for.map(|id| (id.0.into(), server.current_term.0)),
            snapshot: server.log.prefix.index.0,
            log: server.log.iter().map(|(index, entry)| (index.0, Some(entry.term.0))).collect(),
            commit: server.commit_index.0,
        }
    }

    fn last_index(&self) -> u64 {
        self.log.keys().last().copied().unwrap_or(self.snapshot)
    }

    /// Makes the change that a clause names. Returns whether that was a change; `None` if the clause names none.
    fn apply(&mut self, words: &str, numbers: &[u64], own: ServerId) -> Option<bool> {
        let last = self.last_index();
        Some(match (words, numbers) {
            ("adopt the newer term #", &[term]) => std::mem::replace(&mut self.term, term) < term,
            ("step down", []) => std::mem::replace(&mut self.role, "follower") != "follower",
            ("ask for trial votes", []) => std::mem::replace(&mut self.role, "pre-candidate") != "leader",
            ("start an election in term #", &[term]) => self.stand(term),
            ("start the real election in term #", &[term]) => {
                self.role == "pre-candidate" && self.stand(term)
            }
            ("I win", []) => std::mem::replace(&mut self.role, "leader") == "candidate",
            ("vote for S#", &[id]) => self.vote(id),
            ("vote for myself", []) => self.vote(own.0.into()),
            ("clear my vote", []) => self.vote.take().is_some(),
            ("delete entry #", &[from @ to]) | ("delete # to #", &[from, to]) => {
                self.log.split_off(&from).into_keys().eq(from..=to)
            }
            ("append entry #", &[from @ to]) | ("append # to #", &[from, to]) => {
                self.log.extend((from..=to).map(|index| (index, None)));
                from == last + 1
            }
            ("replace only entry #", &[index]) => self.log.insert(index, None).is_some(),
            ("keep a snapshot in place of entries up to #", &[index]) => {
                self.log.retain(|kept, _| *kept > index);
                std::mem::replace(&mut self.snapshot, index) < index
            }
            ("drop my log for the snapshot up to #", &[index]) => {
                self.log.clear();
                std::mem::replace(&mut self.snapshot, index) != index
            }
            ("commit up to #", &[index]) => std::mem::replace(&mut self.commit, index) < index,
            _ => return None,
        })
    }

    fn stand(&mut self, term: u64) -> bool {
        self.role = "candidate";
        std::mem::replace(&mut self.term, term) + 1 == term
    }

    fn vote(&mut self, id: u64) -> bool {
        self.vote.replace((id, self.term)) != self.vote
    }
}

/// Returns the clauses that follow the answers, each with a `#` in place of every number, and with those numbers.
fn read_clauses(close_up: &CloseUp) -> Vec<(String, Vec<u64>)> {
    let answers = close_up.rows.iter().map(|row| questions::answer(row).to_string());
    let mut lists: Vec<String> = answers.filter_map(|it| Some(it.split_once(": ")?.1.to_string())).collect();
    lists.extend(
        actions::join(close_up.later_actions.iter().map(|it| it.describe())).map(|it| it.to_string()),
    );
    let read = |clause: &str| {
        let mut words: Vec<char> =
            clause.chars().map(|it| if it.is_ascii_digit() { '#' } else { it }).collect();
        words.dedup_by(|one, other| (*one, *other) == ('#', '#'));
        let numbers = clause.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok());
        (String::from_iter(words), numbers.collect())
    };
    lists.iter().flat_map(|list| list.split(", ")).map(read).collect()
}

/// Checks that the words lead from the state before to the state after, and returns the clauses.
fn check_words(close_up: &CloseUp, before: &Server, after: &Server, place: &str) -> Vec<(String, Vec<u64>)> {
    let clauses = read_clauses(close_up);
    let mut state = State::of(before);
    for (words, numbers) in &clauses {
        assert_ne!(state.apply(words, numbers, before.id), Some(false), "{place}: {words} in {clauses:?}");
    }
    let expected = State::of(after);
    for (index, term) in state.log.iter_mut().filter(|(_, term)| term.is_none()) {
        *term = expected.log.get(index).copied().flatten();
    }
    assert_eq!(state, expected, "{place}: {clauses:?}");
    clauses
}

fn check_timer(close_up: &CloseUp, clauses: &[(String, Vec<u64>)], has_timers: bool, place: &str) {
    let restart = clauses.iter().rfind(|(words, _)| words.starts_with("timer restarted"));
    let keeps_running = clauses.iter().any(|(words, _)| words == "timer keeps running");
    let Some(due @ (_, length)) = close_up.after.election_due().filter(|_| has_timers) else {
        return assert!(restart.is_none() && !keeps_running, "{place}: {clauses:?}");
    };
    let deadline = |machine: &Machine| machine.host.as_ref().map(|it| it.server.election_deadline);
    let is_restarted = deadline(&close_up.before) != deadline(&close_up.after);
    assert!(restart.is_some() || !is_restarted, "{place}: {clauses:?}");
    assert!(!keeps_running || close_up.before.election_due() == Some(due), "{place}: {clauses:?}");
    if let Some((words, numbers)) = restart.filter(|(words, _)| words == "timer restarted: # ms") {
        assert_eq!(numbers[..], [(length.0 + 500) / 1_000], "{place}: {words}");
    }
}

/// Checks that *Guess first* ends with the memory that the server really has.
fn check_uncovered_memory(close_up: &CloseUp, place: &str) {
    let summarize = |memory: Memory| {
        let terms: Vec<_> = memory.log.iter().map(|(index, entry)| (index, entry.term)).collect();
        (memory.term, memory.vote, memory.commit_index, memory.log.prefix.index, terms)
    };
    let uncovered = close_up.memory_after(close_up.count_answers());
    assert_eq!(uncovered.map(summarize), Memory::of(&close_up.after).map(summarize), "{place}");
}

#[test]
fn every_change_of_a_server_is_named_and_nothing_else_is() {
    let mut seen = BTreeSet::new();
    for seed in 0..sized(20, 600) {
        let broken = (seed % 2 == 1).then(|| BROKEN_RULES[seed as usize / 2 % BROKEN_RULES.len()]);
        let Some(player) = play(seed, broken) else { continue };
        let mut replay = player.replay_up_to(EventId(0));
        for event in player.events() {
            let place = format!("seed {seed}, event {}", event.id.0);
            let Some(server) = find_actor(event) else {
                replay.run(&player, event.id, &mut |_, _| true);
                continue;
            };
            let observation = replay.observe_next(&player, server).expect(&place);
            // A crash or a start is no input. The close-up names it under *In*.
            if observation.steps.is_empty() {
                continue;
            }
            let has_timers = replay.checked().cluster.settings.timers;
            let close_up = CloseUp::from(observation);
            let Some((before, after)) = close_up.before.host.as_ref().zip(close_up.after.host.as_ref())
            else {
                continue;
            };
            let clauses = check_words(&close_up, &before.server, &after.server, &place);
            if close_up.rows.iter().all(|row| row.next_input.is_none()) {
                check_timer(&close_up, &clauses, has_timers, &place);
                check_uncovered_memory(&close_up, &place);
            }
            seen.extend(clauses.into_iter().map(|(words, _)| words));
        }
    }
    for words in [
        "step down",
        "I win",
        "clear my vote",
        "append # to #",
        "commit up to #",
        "timer restarted: # ms",
        "timer keeps running",
    ] {
        assert!(seen.contains(words), "{words} is not among {seen:?}");
    }
}
