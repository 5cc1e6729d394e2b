//! The checker's copy of a log, used to find what an event changed.
//!
//! Comparing whole logs after every event would be too slow, so the comparison starts at the end and stops at the
//! first equal entry. [`CompareScope::WholeLog`] compares everything. The copy shares the commands' bytes with the
//! log, so comparing two entries usually only compares pointers.

use std::ops::Range;
use std::sync::Arc;

use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::log::{Entry, Log, Payload};
use crate::raft::{Index, Term};

/// The length from which a copy shares memory with its log after a full comparison, so that the next one can skip that part.
const MIN_SHARED_ENTRIES: usize = 128;

#[derive(Clone, Debug)]
pub(super) struct LogCopy {
    /// The last index and term covered by the snapshot.
    pub prefix: (Index, Term),
    /// The index of the last entry, or of the prefix.
    pub last_index: Index,
    entries: ChunkedVec<Entry>,
}

/// How much of a log may have changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CompareScope {
    /// Only a suffix.
    End,
    /// Any entry.
    WholeLog,
}

/// The difference between a log and the checker's copy of it.
#[derive(Clone, Debug)]
pub(super) struct Change {
    /// The first new or changed entry; one past the end if there is none.
    pub from: Index,
    /// The index and term of each entry that was deleted or replaced, not counting compaction.
    pub deleted_entries: Vec<(Index, Term)>,
    /// The indexes that the old snapshot covered and that are now missing altogether.
    pub uncovered: Range<u64>,
    /// Whether the snapshot's last index or term changed.
    pub prefix_moved: bool,
}

impl LogCopy {
    /// Copies a log.
    pub fn of(log: &Log) -> LogCopy {
        let prefix = (log.prefix.index, log.prefix.term);
        let mut mirror = LogCopy { prefix, last_index: prefix.0, entries: ChunkedVec::default() };
        mirror.copy(log, log.first_index());
        mirror
    }

    fn get(&self, index: Index) -> Option<&Entry> {
        self.entries.get(usize::try_from(index.0.checked_sub(self.prefix.0.next().0)?).ok()?)
    }

    pub fn term(&self, index: Index) -> Option<Term> {
        if index == self.prefix.0 { Some(self.prefix.1) } else { self.get(index).map(|entry| entry.term) }
    }

    /// Whether the log or its snapshot contains this entry. A term of `None` matches any.
    pub fn holds(&self, index: Index, term: Option<Term>) -> bool {
        index < self.prefix.0 || self.term(index).is_some_and(|own| term.is_none_or(|term| own == term))
    }

    /// Whether the log and this copy have the same prefix and the same last entry.
    #[inline]
    pub(crate) fn has_same_ends(&self, log: &Log) -> bool {
        let same_prefix = self.prefix == (log.prefix.index, log.prefix.term);
        same_prefix
            && self.last_index == log.last_index()
            && is_same_entry(self.entries.last(), log.get(self.last_index))
    }

    /// Updates the copy and returns what changed.
    pub fn update(&mut self, log: &Log, extent: CompareScope) -> Change {
        let prefix = (log.prefix.index, log.prefix.term);
        // Usually the log has only grown, if it has changed at all.
        if extent == CompareScope::End
            && prefix == self.prefix
            && is_same_entry(self.entries.last(), log.get(self.last_index))
        {
            let from = self.last_index.next();
            if from <= log.last_index() {
                self.copy(log, from);
            }
            return Change { from, deleted_entries: Vec::new(), uncovered: 0..0, prefix_moved: false };
        }
        self.rewrite(log, extent)
    }

    #[cold]
    fn rewrite(&mut self, log: &Log, extent: CompareScope) -> Change {
        let prefix = (log.prefix.index, log.prefix.term);
        let from = self.first_changed(log, extent);
        let lost = self.lost_entries(log, from);
        let uncovered = log.last_index().next().0..self.prefix.0.next().0;
        let prefix_moved = prefix != self.prefix;
        self.entries.forget(prefix.0.min(self.last_index).0.saturating_sub(self.prefix.0.0) as usize);
        self.entries.truncate((from.0 - log.first_index().0) as usize);
        self.prefix = prefix;
        self.copy(log, from);
        if extent == CompareScope::WholeLog && self.entries.len() >= MIN_SHARED_ENTRIES {
            self.share_memory_with_log(log);
        }
        Change { from, deleted_entries: lost, uncovered, prefix_moved }
    }

    /// Makes what equals the log share memory with it. A later change of the log doesn't reach this copy.
    pub(crate) fn share_memory_with_log(&mut self, log: &Log) {
        log.share_memory_with_copy(&mut self.entries);
    }

    fn first_changed(&self, log: &Log, extent: CompareScope) -> Index {
        if log.prefix.index < self.prefix.0 {
            return log.first_index();
        }
        let first = log.first_index();
        let end = self.last_index.min(log.last_index()).max(log.prefix.index).next();
        if extent == CompareScope::WholeLog {
            let has_same_start = log.prefix.index == self.prefix.0;
            let equal = if has_same_start { log.count_shared_with_copy(&self.entries) } else { 0 };
            return (first.0 + equal as u64..end.0)
                .map(Index)
                .find(|index| !self.has_same_entry_at(log, *index))
                .unwrap_or(end);
        }
        let mut from = end;
        while from > first && !self.has_same_entry_at(log, from.previous()) {
            from = from.previous();
        }
        from
    }

    fn has_same_entry_at(&self, log: &Log, index: Index) -> bool {
        is_same_entry(self.get(index), log.get(index))
    }

    fn lost_entries(&self, log: &Log, from: Index) -> Vec<(Index, Term)> {
        let old = (from.0..=self.last_index.0).map(Index);
        let gone = old.filter(|index| *index > log.prefix.index && !self.has_same_entry_at(log, *index));
        gone.filter_map(|index| Some((index, self.get(index)?.term))).collect()
    }

    fn copy(&mut self, log: &Log, from: Index) {
        self.entries.extend((from.0..).map_while(|index| log.get(Index(index))).cloned());
        self.last_index = log.last_index();
    }
}

/// Compares two optional entries.
#[inline]
fn is_same_entry(one: Option<&Entry>, other: Option<&Entry>) -> bool {
    match (one, other) {
        (Some(one), Some(other)) => {
            (one.term, one.stamp) == (other.term, other.stamp) && same_payload(&one.payload, &other.payload)
        }
        (one, other) => one.is_none() && other.is_none(),
    }
}

/// Compares two payloads, skipping the bytes if they are shared.
#[inline]
pub(super) fn same_payload(one: &Payload, other: &Payload) -> bool {
    match (one, other) {
        (Payload::Command(one), Payload::Command(other)) => Arc::ptr_eq(one, other) || one == other,
        (one, other) => one == other,
    }
}
