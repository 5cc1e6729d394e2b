//! Remembers which entries have been committed. The servers' commit indexes aren't enough for that, because a server
//! loses its commit index in a crash.

use std::collections::VecDeque;
use std::sync::Arc;

use super::cluster::Cluster;
use super::machine::Machine;
use crate::host::Action;
use crate::raft::log::Payload;
use crate::raft::server::Server;
use crate::raft::{Index, Term};
use crate::store::wire::client_and_sequence;

/// The number of earlier terms that `has_lost_committed_entry` checks, besides the term of the last committed entry.
/// The limit bounds the cost in long runs.
const MAX_SEARCHED_TERMS: usize = 8;
/// The number of the latest committed entries that are kept, so that they can be shown if they get lost.
const MAX_KEPT_ENTRIES: usize = 16;

/// A record of the entries that any server has ever committed. It only observes the run, and never affects what
/// happens.
#[derive(Clone, Debug, Default)]
#[doc(hidden)] // internal
pub struct Committed {
    /// The index and the term of the last committed entry. Term zero means that the term is unknown, because a snapshot
    /// had already replaced the entry.
    last: (Index, Term),
    /// The index and the term of the last committed entry of each earlier term, oldest first.
    earlier: Arc<Vec<(Index, Term)>>,
    /// The latest committed entries, oldest first.
    pub(super) latest: Arc<VecDeque<CommittedEntry>>,
    /// Whether a leader has ever counted another entry as committed at the index of a committed one.
    pub(super) has_diverged: bool,
    /// The committed entries that are lost, by index. `lost.rs` finds them.
    pub(super) lost: Arc<Vec<CommittedEntry>>,
}

/// An entry that was committed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)] // internal
pub struct CommittedEntry {
    pub index: Index,
    pub term: Term,
    pub payload: Payload,
}

impl CommittedEntry {
    /// Returns the client and the sequence number of its command; `None` if it holds no request.
    pub fn request(&self) -> Option<(u32, u64)> {
        if let Payload::Command(bytes) = &self.payload { client_and_sequence(bytes) } else { None }
    }
}

/// Whether an entry is committed, or still can be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)] // internal
pub enum Commitment {
    Committed,
    Open,
    /// Another entry is committed at its index, or an entry of a later term is committed before it.
    Overruled,
}

impl Committed {
    /// Returns whether the entry with this index and term is committed, or still can be.
    pub fn commitment(&self, index: Index, term: Term) -> Commitment {
        match self.term(index) {
            Some(committed) if committed == term => Commitment::Committed,
            Some(_) => Commitment::Overruled,
            // Terms never decrease along a log, so an older entry can't follow the last committed entry.
            None if index > self.last.0 && term < self.last.1 => Commitment::Overruled,
            None => Commitment::Open,
        }
    }

    /// Returns the index of the last committed entry; zero if there is none.
    pub fn last_index(&self) -> Index {
        self.last.0
    }

    /// Returns the term of the committed entry at an index; `None` if there is none, or its term is unknown.
    pub fn term(&self, index: Index) -> Option<Term> {
        let run =
            self.earlier.get(self.earlier.partition_point(|(last, _)| *last < index)).unwrap_or(&self.last);
        Some(run.1).filter(|term| index <= run.0 && term.0 > 0)
    }

    /// Returns the committed entries that are lost, by index. Of many that are lost at once, only the latest are known.
    pub fn lost(&self) -> &[CommittedEntry] {
        &self.lost
    }

    /// Records the entries that `server` has newly committed. If a snapshot has just replaced some of them in its log,
    /// their terms are taken from the `Action::Applied` items in `actions`.
    pub(super) fn update(&mut self, server: &Server, actions: &[Action]) {
        if server.is_leader() {
            self.compare_with_leader(server, actions);
        }
        if server.commit_index <= self.last.0 {
            return;
        }
        for action in actions {
            if let Action::Applied { index, term, payload, .. } = action
                && *index == self.last.0.next()
                && *index <= server.commit_index
            {
                self.extend(*index, *term);
                self.keep(*index, *term, payload);
            }
        }
        if self.last.0.next() < server.log.prefix.index {
            self.extend(server.log.prefix.index.previous(), Term(0));
        }
        for index in (self.last.0.0 + 1..=server.commit_index.0).map(Index) {
            self.extend(index, server.log.term(index).unwrap_or_default());
            if let Some(entry) = server.log.get(index) {
                self.keep(index, entry.term, &entry.payload);
            }
        }
    }

    /// Notes whether a leader counts other entries as committed than this record has. Those can get lost too.
    fn compare_with_leader(&mut self, leader: &Server, actions: &[Action]) {
        let shared = leader.commit_index.min(self.last.0);
        let terms = self.term(shared).zip(leader.log.term(shared));
        if terms.is_none_or(|(recorded, own)| recorded == own) {
            return;
        }
        self.has_diverged = true;
        for action in actions {
            if let Action::Applied { index, term, payload, .. } = action
                && *index <= shared
                && self.term(*index) != Some(*term)
            {
                self.keep(*index, *term, payload);
            }
        }
    }

    fn keep(&mut self, index: Index, term: Term, payload: &Payload) {
        let latest = Arc::make_mut(&mut self.latest);
        if latest.len() == MAX_KEPT_ENTRIES {
            latest.pop_front();
        }
        latest.push_back(CommittedEntry { index, term, payload: payload.clone() });
    }

    fn extend(&mut self, index: Index, term: Term) {
        if term != self.last.1 {
            Arc::make_mut(&mut self.earlier).push(self.last);
        }
        self.last = (index, term);
    }
}

impl Cluster {
    /// Returns the entries that have been committed in this run, even if every server that knew it has crashed since.
    #[doc(hidden)] // internal
    pub fn committed(&self) -> &Committed {
        &self.committed
    }

    /// Returns whether a committed entry has disappeared from all logs, or a later leader has committed another in its
    /// place. That can happen only if a rule is switched off, or if disks lose data.
    #[doc(hidden)] // internal
    pub fn has_lost_committed_entry(&self) -> bool {
        let is_kept = |&(index, term): &(Index, Term)| {
            let mut logs = self.machines.values().map(Machine::log);
            term.0 == 0 || logs.any(|log| index < log.prefix.index || log.term(index) == Some(term))
        };
        let Committed { last, earlier, lost, .. } = &self.committed;
        // A replay of real servers never reports a loss, because their journals may not show what is on every server's
        // disk.
        let mut ends = earlier.iter().rev().take(MAX_SEARCHED_TERMS).chain([last]);
        !self.is_replay() && (!lost.is_empty() || !ends.all(is_kept))
    }
}
