//! Finds the places where a log changes, without reading all of it.
//!
//! Terms and states only ever change in one direction along a log, and equal entries have equal ones before them (§5.3).
//! So a binary search finds each change. That takes Raft's guarantees: without them, the newest entries are also
//! compared one by one.

use super::Builder;
use crate::raft::Index;
use crate::raft::log::Log;

/// The number of entries that are compared one by one if a rule was off.
const MAX_COMPARED_ENTRIES: u64 = 128;

/// Returns the lowest number from `low` to `high` that passes a test. The numbers that pass must come last, and `high`
/// counts as one of them.
pub(super) fn find_lowest(mut low: u64, mut high: u64, passes: &dyn Fn(u64) -> bool) -> u64 {
    if low < high && passes(low) {
        return low;
    }
    while low < high {
        let middle = low + (high - low) / 2;
        (low, high) = if passes(middle) { (low, middle) } else { (middle + 1, high) };
    }
    high
}

impl Builder<'_> {
    /// Returns the lowest index from `first` to `last` that has to be compared by itself; `last` if Raft's guarantees hold.
    fn find_first_compared(&self, first: Index, last: Index) -> u64 {
        let count = if self.cluster.committed().is_suspect() { MAX_COMPARED_ENTRIES } else { 0 };
        last.0.saturating_sub(count).max(first.0)
    }

    /// Returns the lowest index from `first` on, such that all indexes from there to `last` are alike.
    pub(super) fn find_run_start(
        &self,
        first: Index,
        last: Index,
        is_like_last: &dyn Fn(Index) -> bool,
    ) -> Index {
        let compared = self.find_first_compared(first, last);
        match (compared..last.0).map(Index).rfind(|index| !is_like_last(*index)) {
            Some(other) => other.next(),
            None => Index(find_lowest(first.0, compared, &|index| is_like_last(Index(index)))),
        }
    }

    /// Returns the first index at which `own` has an entry and `other` has a different one; `None` if there is none.
    pub(super) fn find_difference(&self, own: &Log, other: &Log) -> Option<Index> {
        let differs = |index: u64| match (own.get(Index(index)), other.get(Index(index))) {
            (Some(own), Some(other)) => own.term != other.term || own.payload != other.payload,
            // The other log has a snapshot here, which holds a committed entry. With a rule off, that need not be the
            // entry that was committed first.
            (Some(own), None) => {
                let record = self.cluster.committed();
                record.term(Index(index)).is_some()
                    && record.contains(Index(index), own.term, None) == Some(false)
            }
            (None, _) => false,
        };
        let last = own.last_index().min(other.last_index());
        let compared = self.find_first_compared(own.first_index(), last);
        let found = (compared..=last.0).find(|index| differs(*index))?;
        Some(Index(if found == compared { find_lowest(own.first_index().0, found, &differs) } else { found }))
    }
}
