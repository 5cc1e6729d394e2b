//! Numbers all prefixes of a table's logs, so that the searches can keep a set of logs in one integer.

use super::table::{Log, may_vote};

/// A set of prefixes, with a bit for each number.
pub(super) type Set = u128;

/// The prefixes, shortest first. The empty log has the number 0.
pub(super) struct Prefixes(pub Vec<Prefix>);

pub(super) struct Prefix {
    pub log: Log,
    /// The logs that would vote for this one.
    pub voters: Set,
    /// The logs that lack its last entry.
    pub lacking: Set,
    /// Its own prefixes, including itself.
    pub path: Set,
}

impl Prefixes {
    pub fn of(logs: &[Log]) -> Prefixes {
        let mut all: Vec<&[usize]> = Vec::new();
        for prefix in logs.iter().flat_map(|log| (0..=log.len()).map(|length| &log[..length])) {
            if !all.contains(&prefix) {
                all.push(prefix);
            }
        }
        all.sort_by_key(|log| log.len());
        let set = |test: &dyn Fn(&[usize]) -> bool| {
            (0..all.len()).filter(|at| test(all[*at])).map(bit).sum::<Set>()
        };
        let prefix = |log: &&[usize]| Prefix {
            log: log.to_vec(),
            voters: set(&|voter| may_vote(voter, log)),
            lacking: set(&|other| !other.starts_with(log)),
            path: set(&|other| log.starts_with(other)),
        };
        Prefixes(all.iter().map(prefix).collect())
    }

    pub(crate) fn set_where(&self, test: impl Fn(&Log) -> bool) -> Set {
        (0..self.0.len()).filter(|at| test(&self.0[*at].log)).map(bit).sum()
    }

    pub(crate) fn number_of(&self, log: &[usize]) -> usize {
        self.0.iter().position(|prefix| prefix.log == log).expect("it is a prefix of a log in the table")
    }

    pub fn logs(&self, numbers: &[usize]) -> Vec<Log> {
        numbers.iter().map(|number| self.0[*number].log.clone()).collect()
    }
}

pub(super) fn bit(number: usize) -> Set {
    1 << number
}

/// Iterates over the numbers in a set, shortest log first.
pub(super) fn members(mut set: Set) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let first = (set != 0).then(|| set.trailing_zeros() as usize)?;
        set ^= bit(first);
        Some(first)
    })
}
