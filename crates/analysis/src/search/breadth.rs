//! Breadth-first search from a run, visiting each state once.

use std::collections::{BTreeSet, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};

use super::run::{SearchRun, Target};
use super::scenario::Scenario;
use super::starting_points::visible_state_hash;
use crate::raft::server::Durable;

/// Returns the first continuation of `start` that reaches the target within the limits.
pub(super) fn explore(
    start: SearchRun,
    scenario: &Scenario,
    target: Target,
    max_events: usize,
    max_states: usize,
) -> Option<SearchRun> {
    let mut seen = BTreeSet::from([state_hash(&start)]);
    let mut next = VecDeque::from([start]);
    let mut left = max_states;
    while let Some(play) = next.pop_front() {
        for (step, syncs) in scenario.all_steps(&play) {
            let mut after = play.clone();
            if !after.execute_move(&step, syncs) || after.length.events > max_events {
                continue;
            }
            if after.violation(target).is_some() {
                return Some(after);
            }
            if left > 0 && seen.insert(state_hash(&after)) {
                left -= 1;
                next.push_back(after);
            }
        }
    }
    None
}

/// Hashes the state for deduplication: the visible state, the disks, and past elections, commits and answers.
fn state_hash(play: &SearchRun) -> (u64, u64, u64) {
    let mut hasher = DefaultHasher::new();
    for machine in play.checked.cluster.machines.values() {
        let Durable { current_term, voted_for, log, .. } = &machine.disk.durable;
        (machine.disk.pending.len(), current_term, voted_for, log.last_index()).hash(&mut hasher);
    }
    (visible_state_hash(&play.checked.cluster), hasher.finish(), play.history_hash)
}
