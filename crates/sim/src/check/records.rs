//! The checker's records of every index and every term.

use std::collections::BTreeMap;

use super::mirror::LogCopy;
use super::sparse_table::SparseTable;
use crate::raft::log::Payload;
use crate::raft::{Index, ServerId, Term};

#[derive(Clone, Debug, Default)]
pub(super) struct Records {
    by_index: SparseTable<IndexRecord, 16>,
    /// All entries up to this index are recorded as committed.
    pub committed_up_to: Index,
    /// The leaders of each term, in the order they were seen.
    leaders: SparseTable<Vec<Leader>, 8>,
    /// The highest term that had a leader.
    pub latest_term: Term,
    /// The terms in which a leader still has its `log`.
    terms_with_logs: Vec<Term>,
    /// What disks held when they were wiped.
    pub wiped: BTreeMap<ServerId, LogCopy>,
}

/// What was seen at one index.
#[derive(Clone, Debug, Default)]
pub(super) struct IndexRecord {
    /// Every entry that any log had at this index.
    pub entries: Vec<SeenEntry>,
    pub committed: Option<Committed>,
    pub applied: Option<Applied>,
    /// The first server that applied this index, and the digest of its store.
    pub state: Option<(ServerId, u64)>,
}

/// An entry that was in some log.
#[derive(Clone, Debug)]
pub(super) struct SeenEntry {
    pub term: Term,
    pub payload: Payload,
    /// The term of the preceding entry, or `None` if it is unknown.
    pub prev_term: Option<Term>,
    /// The server in whose log it was seen first.
    pub first_seen_on: ServerId,
}

/// The first commit of an index.
#[derive(Clone, Copy, Debug)]
pub(super) struct Committed {
    /// The entry's term, or `None` if only a later snapshot was seen.
    pub term: Option<Term>,
    /// The server that committed it first.
    pub by: ServerId,
    /// The term of the committing server.
    pub in_term: Term,
}

/// The first application of an index.
#[derive(Clone, Debug)]
pub(super) struct Applied {
    pub term: Term,
    /// `None` if the entry was only seen as the end of a snapshot.
    pub payload: Option<Payload>,
    /// The hash of its result, if that was seen.
    pub outcome_hash: Option<u64>,
    pub by: ServerId,
}

/// A server that led a term.
#[derive(Clone, Debug)]
pub(super) struct Leader {
    pub server: ServerId,
    /// Its log when it was elected. `None` once no earlier leader is running that could still commit.
    pub log: Option<LogCopy>,
}

impl Records {
    pub fn at(&mut self, index: Index) -> &mut IndexRecord {
        self.by_index.slot(index.0).get_or_insert_default()
    }

    /// Returns the leaders of a term, in the order they were seen.
    pub fn leaders_of(&self, term: Term) -> &[Leader] {
        self.leaders.get(term.0).map_or(&[], Vec::as_slice)
    }

    /// Returns the terms after this one that had leaders, with those leaders.
    pub fn leaders_after(&self, term: Term) -> impl Iterator<Item = (Term, &Vec<Leader>)> {
        self.leaders.from(term.next().0).map(|(term, leaders)| (Term(term), leaders))
    }

    pub fn add_leader(&mut self, term: Term, leader: Leader) {
        self.terms_with_logs.extend(leader.log.is_some().then_some(term));
        self.leaders.slot(term.0).get_or_insert_default().push(leader);
        self.latest_term = self.latest_term.max(term);
    }

    /// Drops the logs of the leaders up to this term.
    pub fn drop_leader_logs(&mut self, last: Term) {
        for term in self.terms_with_logs.extract_if(.., |term| *term <= last) {
            self.leaders.slot(term.0).iter_mut().flatten().for_each(|leader| leader.log = None);
        }
    }

    /// Returns the record of an index, if there is one.
    pub fn seen_at(&self, index: Index) -> Option<&IndexRecord> {
        self.by_index.get(index.0)
    }

    /// Returns the committed entries from `index` on, in order.
    pub(crate) fn committed_from(&self, index: Index) -> impl Iterator<Item = (Index, &Committed)> {
        self.by_index
            .from(index.0)
            .filter_map(|(index, record)| Some((Index(index), record.committed.as_ref()?)))
    }

    /// Returns the committed entry at an index.
    pub fn committed_at(&self, index: Index) -> Option<&Committed> {
        self.seen_at(index)?.committed.as_ref()
    }
}
