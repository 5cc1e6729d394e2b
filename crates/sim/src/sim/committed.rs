//! Remembers which entries have been committed. The servers can't be asked: a commit index is lost in a crash.

use std::sync::Arc;

use super::cluster::Cluster;
use crate::host::Action;
use crate::raft::server::Server;
use crate::raft::{Index, Term};

/// The number of latest terms whose committed entries are looked for in the logs. It bounds the cost in long runs.
const MAX_SEARCHED_TERMS: usize = 8;

/// The entries that any server has ever committed. No event depends on this record.
#[derive(Clone, Debug, Default)]
#[doc(hidden)] // internal
pub struct Committed {
    /// The index and the term of the last entry. A term of zero is unknown, because a snapshot hid the entry.
    last: (Index, Term),
    /// The same for the last entry of each earlier term.
    earlier: Arc<Vec<(Index, Term)>>,
}

impl Committed {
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

    /// Takes note of what a server has committed. `actions` still have the entries that a snapshot has just replaced.
    pub(super) fn update(&mut self, server: &Server, actions: &[Action]) {
        if server.commit_index <= self.last.0 {
            return;
        }
        for action in actions {
            if let Action::Applied { index, term, .. } = action
                && *index == self.last.0.next()
                && *index <= server.commit_index
            {
                self.extend(*index, *term);
            }
        }
        if self.last.0.next() < server.log.prefix.index {
            self.extend(server.log.prefix.index.previous(), Term(0));
        }
        for index in (self.last.0.0 + 1..=server.commit_index.0).map(Index) {
            self.extend(index, server.log.term(index).unwrap_or_default());
        }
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

    /// Returns whether a committed entry is in no log any more. That takes a rule that is off, or disks that lose data.
    #[doc(hidden)] // internal
    pub fn has_lost_committed_entry(&self) -> bool {
        let is_kept = |&(index, term): &(Index, Term)| {
            let mut logs = self
                .machines
                .values()
                .map(|it| it.host.as_ref().map_or(&it.disk.durable.log, |host| &host.server.log));
            term.0 == 0 || logs.any(|log| index < log.prefix.index || log.term(index) == Some(term))
        };
        let Committed { last, earlier } = &self.committed;
        // The journals of real servers may lack a server's disk.
        !self.is_replay() && !earlier.iter().rev().take(MAX_SEARCHED_TERMS).chain([last]).all(is_kept)
    }
}
