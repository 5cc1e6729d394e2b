//! The log: entries after a prefix that a snapshot stands for (Figure 2, Figure 12).
//!
//! The prefix of an empty log has index 0, term 0 and the cluster's first configuration, so that
//! "the configuration before this entry" always has an answer.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::chunked_vec::ChunkedVec;
use super::configuration::Configuration;
use super::{Index, Term, Time};

/// One entry of the log. Its index is its position and is not stored.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Entry {
    /// The term in which a leader created it.
    pub term: Term,
    /// Log time: the leader's clock when it created the entry, but never less than the previous entry's.
    pub stamp: Time,
    /// What it does when applied.
    pub payload: Payload,
}

/// What an entry carries.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Payload {
    /// Nothing: the entry with which a leader begins its term (§8).
    Noop,
    /// A command for the state machine, in bytes whose meaning Raft does not know.
    Command(#[serde(with = "super::bulk_bytes")] Arc<[u8]>),
    /// The configuration in force from here on (D 4.1).
    Configuration(Arc<Configuration>),
}

/// The compacted part of the log: a snapshot's last index, last term and configuration (Figure 13).
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Prefix {
    /// lastIncludedIndex; zero if nothing is compacted.
    pub index: Index,
    /// lastIncludedTerm.
    pub term: Term,
    /// The latest configuration up to `index`.
    pub configuration: Arc<Configuration>,
}

/// A server's log in memory: a compacted prefix, and the entries after it.
///
/// The type itself ensures these invariants:
///
/// - Indexes are consecutive. The first entry has the index `prefix.index + 1`, which is 1 if nothing is compacted.
/// - The term at `prefix.index` is known, so the consistency check of AppendEntries works right after a snapshot.
/// - A configuration is in force at every index: that of the latest configuration entry, or else that of the prefix.
///
/// A [`Server`](super::Server) with all its rules switched on also ensures these:
///
/// - Terms never decrease from one entry to the next, and never exceed the server's current term.
/// - If two servers' logs have an entry with the same index and term, they are identical up to that entry (§5.3).
/// - A leader only appends. A follower deletes entries only if they conflict with its leader's log (§5.3).
/// - A committed entry is never changed, and leaves the log only when a snapshot replaces it (§5.4).
/// - The prefix covers only committed entries (§7).
///
/// A log writes nothing to the disk. The server reports each change as an [`Effect::Persist`](super::Effect::Persist).
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Log {
    /// What comes before the first entry.
    pub prefix: Prefix,
    entries: ChunkedVec<Entry>,
}

impl Log {
    /// Returns an empty log of a server that begins in this configuration.
    pub fn new(configuration: Configuration) -> Log {
        let configuration = Arc::new(configuration);
        Log::after(Prefix { index: Index(0), term: Term(0), configuration })
    }

    /// Returns an empty log after a prefix.
    pub fn after(prefix: Prefix) -> Log {
        Log { prefix, entries: ChunkedVec::default() }
    }

    /// Returns the first index after the prefix, even if the log is empty.
    pub fn first_index(&self) -> Index {
        self.prefix.index.next()
    }

    /// Returns the index of the last entry, or of the prefix.
    pub fn last_index(&self) -> Index {
        Index(self.prefix.index.0 + self.entries.len() as u64)
    }

    /// Returns the term of the last entry, or of the prefix.
    pub fn last_term(&self) -> Term {
        self.entries.last().map_or(self.prefix.term, |e| e.term)
    }

    /// Returns the term at an index, or `None` if the index is before the snapshot's last entry or past the end.
    #[inline]
    pub fn term(&self, index: Index) -> Option<Term> {
        if index == self.prefix.index {
            return Some(self.prefix.term);
        }
        self.get(index).map(|e| e.term)
    }

    /// Returns the entry at an index, or `None` if it is compacted or past the end.
    #[inline]
    pub fn get(&self, index: Index) -> Option<&Entry> {
        let offset = index.0.checked_sub(self.prefix.index.0 + 1)?;
        self.entries.get(usize::try_from(offset).ok()?)
    }

    /// Returns all entries with their indexes.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (Index, &Entry)> {
        let indexes = (self.first_index().0..=self.last_index().0).map(Index);
        indexes.filter_map(|index| Some((index, self.get(index)?)))
    }

    /// Returns the entries from `index` on, in order.
    pub fn from(&self, index: Index) -> impl Iterator<Item = &Entry> {
        self.entries.from(index.0.saturating_sub(self.first_index().0) as usize)
    }

    /// Copies the entries from `index` on, `max` at most.
    pub fn copy(&self, index: Index, max: usize) -> Vec<Entry> {
        let first = index.0.saturating_sub(self.first_index().0) as usize;
        self.entries.copy(first..first.saturating_add(max))
    }

    /// Puts an entry at the end and returns its index.
    #[inline]
    pub fn append(&mut self, entry: Entry) -> Index {
        self.entries.push(entry);
        self.last_index()
    }

    /// Puts entries at the end.
    pub fn append_all(&mut self, entries: Vec<Entry>) {
        self.entries.extend(entries);
    }

    /// Deletes the entry at `index` and all that follow it.
    pub fn truncate(&mut self, index: Index) {
        let keep = index.0.saturating_sub(self.first_index().0) as usize;
        self.entries.truncate(keep);
    }

    /// Replaces the one entry at `index`, which must be there.
    pub fn replace(&mut self, index: Index, entry: Entry) {
        let offset = (index.0 - self.first_index().0) as usize;
        *self.entries.get_mut(offset).expect("the entry is there") = entry;
    }

    /// Drops the entries that a snapshot covers, and keeps the later ones.
    pub fn compact(&mut self, prefix: Prefix) {
        let gone = prefix.index.0.saturating_sub(self.prefix.index.0) as usize;
        self.entries.forget(gone);
        self.prefix = prefix;
    }

    /// Makes equal parts of both logs share memory.
    pub fn share_memory_with(&mut self, with: &Log) {
        if self.prefix.index == with.prefix.index {
            self.entries.share_memory_with(&with.entries);
        }
    }

    /// Makes a copy of the entries share memory with them.
    pub fn share_memory_with_copy(&self, copy: &mut ChunkedVec<Entry>) {
        copy.share_memory_with(&self.entries);
    }

    /// Returns a number of entries at the start that are equal in a copy, because they share their memory.
    pub fn count_shared_with_copy(&self, copy: &ChunkedVec<Entry>) -> usize {
        copy.count_shared(&self.entries)
    }

    /// Returns the latest configuration up to and including `index`, and its index.
    pub fn configuration_at(&self, index: Index) -> (Index, &Arc<Configuration>) {
        let found = self.iter().rev().filter(|(i, _)| *i <= index).find_map(|(i, e)| match &e.payload {
            Payload::Configuration(c) => Some((i, c)),
            _ => None,
        });
        found.unwrap_or((self.prefix.index, &self.prefix.configuration))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(terms: &[u64]) -> Log {
        let mut log = Log::new(Configuration::of_voters(3));
        for term in terms {
            log.append(Entry { term: Term(*term), stamp: Time(0), payload: Payload::Noop });
        }
        log
    }

    fn terms(log: &Log) -> Vec<(u64, u64)> {
        log.iter().map(|(index, entry)| (index.0, entry.term.0)).collect()
    }

    #[test]
    fn entries_are_numbered_from_one() {
        let log = log(&[1, 1, 2]);
        assert_eq!(terms(&log), [(1, 1), (2, 1), (3, 2)]);
        assert_eq!(log.term(Index(0)), Some(Term(0)));
        assert_eq!(log.term(Index(4)), None);
        assert_eq!((log.last_index(), log.last_term()), (Index(3), Term(2)));
    }

    #[test]
    fn a_compacted_log_knows_the_term_of_its_prefix_and_nothing_before() {
        let mut log = log(&[1, 1, 2, 3]);
        let configuration = log.prefix.configuration.clone();
        log.compact(Prefix { index: Index(3), term: Term(2), configuration });
        assert_eq!(terms(&log), [(4, 3)]);
        assert_eq!(log.term(Index(3)), Some(Term(2)));
        assert_eq!(log.term(Index(2)), None);
        assert_eq!(log.from(Index(1)).count(), 1);
        log.truncate(Index(2));
        assert_eq!(log.last_index(), Index(3));
    }

    #[test]
    fn the_newest_configuration_up_to_an_index_is_found() {
        let mut log = log(&[1, 1]);
        let new = Arc::new(Configuration::of_voters(4));
        let payload = Payload::Configuration(new.clone());
        log.append(Entry { term: Term(1), stamp: Time(0), payload });
        assert_eq!(log.configuration_at(Index(2)).0, Index(0));
        assert_eq!(log.configuration_at(Index(3)), (Index(3), &new));
    }
}
