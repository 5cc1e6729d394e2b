//! Generates initial logs: prefixes of one random log.

use super::Dice;
use crate::raft::{Index, ServerId, Term};
use crate::sim::statement::{Given, GivenEntries};
use crate::store::Command;

/// Generates each server's initial state. Committed entries are stored on a majority.
pub(super) fn random_initial_states(dice: &mut Dice, servers: u16) -> Vec<Given> {
    let log = random_log(dice);
    let lengths: Vec<usize> = (0..servers).map(|_| dice.throw(log.len() as u64 + 1) as usize).collect();
    let mut longest_first = lengths.clone();
    longest_first.sort_unstable_by(|one, other| other.cmp(one));
    let on_majority = longest_first[usize::from(servers) / 2];
    let term = log.last().map(|entries| entries.term);
    let mut all = Vec::new();
    for (number, length) in (1..=servers).zip(lengths) {
        let commit = Index(dice.throw(on_majority.min(length) as u64 + 1));
        let commit = Some(commit).filter(|commit| *commit > Index(0));
        let mut given =
            Given { server: ServerId(number), term, vote: None, snapshot: None, log: Vec::new(), commit };
        log[..length].iter().for_each(|entries| given.push(entries.clone()));
        all.push(given);
    }
    all
}

/// Generates log entries with non-decreasing terms.
fn random_log(dice: &mut Dice) -> Vec<GivenEntries> {
    let mut term = Term(1);
    let mut entry = |_| {
        term = Term(term.0 + dice.pick(&[0, 0, 1, 2]));
        let set = Command::Set { key: b"x".to_vec(), value: term.0.to_string().into_bytes(), ttl: None };
        GivenEntries { term, command: (!dice.one_in(3)).then_some(set), times: 1 }
    };
    (0..12).map(&mut entry).collect()
}
