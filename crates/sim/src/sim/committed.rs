//! Remembers which entries have been committed. The servers' commit indexes aren't enough for that, because a server
//! loses its commit index in a crash.
//!
//! An entry is committed once a leader's commit index has reached it, even if the leader was wrong. What a follower
//! believes commits nothing.

mod ledger;

use std::collections::VecDeque;
use std::sync::Arc;

use super::cluster::Cluster;
use super::machine::Machine;
use crate::host::Action;
use crate::raft::log::{Entry, Payload};
use crate::raft::note::{CommittedBy, Note};
use crate::raft::server::Server;
use crate::raft::{Index, ServerId, Term, Time};
use crate::store::wire::client_and_sequence;
use ledger::{Ledger, Posting};

/// The number of earlier terms that `has_lost_committed_entry` checks, besides the term of the last committed entry.
/// The limit bounds the cost in long runs.
const MAX_SEARCHED_TERMS: usize = 8;
/// The number of the latest committed entries that are kept, so that they can be shown if they get lost.
const MAX_KEPT_ENTRIES: usize = 16;
/// The number of the latest committed indexes at which entries are told apart by their payload too, and not only by
/// their term. The limit bounds the memory of long runs.
const MIN_DETAILED_INDEXES: u64 = 128;

/// A record of the entries that have ever been committed. It only observes the run, and never affects what
/// happens.
#[derive(Clone, Debug, Default)]
pub struct Committed {
    /// The index and the term of the last committed entry. Term zero means that the term is unknown, because a snapshot
    /// had already replaced the entry.
    last: (Index, Term),
    /// The index and the term of the last committed entry of each earlier term, oldest first.
    earlier: Arc<Vec<(Index, Term)>>,
    /// Up to this index, `last` and `earlier` stand for the entry that was committed first at each index.
    summarized: Index,
    /// All other commits, and each time that a server applied another entry than the one that was committed first.
    ledger: Arc<Ledger>,
    /// Whether Raft's guarantees may have stopped holding. `lost.rs` decides that, and it never changes back.
    pub(super) is_suspect: bool,
    /// The latest committed entries, oldest first.
    pub(super) latest: Arc<VecDeque<CommittedEntry>>,
    /// The committed entries that are lost, by index. `lost.rs` finds them.
    pub(super) lost: Arc<Vec<CommittedEntry>>,
    /// When an entry last joined `lost`; zero if none has.
    pub(super) lost_at: Time,
}

/// An entry that was committed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommittedEntry {
    pub index: Index,
    pub term: Term,
    pub payload: Payload,
}

impl CommittedEntry {
    /// Returns whether an entry at the same index is this one.
    pub(super) fn matches(&self, entry: &Entry) -> bool {
        self.term == entry.term && self.payload == entry.payload
    }

    /// Returns the client and the sequence number of its command; `None` if it holds no request.
    pub fn request(&self) -> Option<(u32, u64)> {
        if let Payload::Command(bytes) = &self.payload { client_and_sequence(bytes) } else { None }
    }
}

/// Whether an entry is committed, or still can be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Commitment {
    Committed,
    Open,
    /// Another entry is committed at its index, or an entry of a later term is committed before it.
    Overruled,
}

impl Committed {
    /// Returns whether an entry has been committed; `None` if the run began with a snapshot that hides the answer. Without
    /// a payload, any entry of this index and term counts.
    pub fn contains(&self, index: Index, term: Term, payload: Option<&Payload>) -> Option<bool> {
        let is_posted =
            self.ledger.at(index).iter().any(|it| it.applier.is_none() && it.is_about(term, payload));
        if is_posted || index > self.summarized { Some(is_posted) } else { Some(self.term(index)? == term) }
    }

    /// Returns whether this is the entry that a server applied, given that the server has applied one at this index.
    pub fn is_applied_entry(&self, id: ServerId, index: Index, term: Term, payload: &Payload) -> bool {
        let postings = self.ledger.at(index);
        match postings.iter().rfind(|it| it.applier == Some(id)) {
            Some(own) => own.is_about(term, Some(payload)),
            None if index <= self.summarized => self.term(index).is_none_or(|first| first == term),
            None => postings
                .iter()
                .find(|it| it.applier.is_none())
                .is_some_and(|it| it.is_about(term, Some(payload))),
        }
    }

    /// Returns whether Raft's guarantees may have stopped holding in this run, so that nothing may be concluded from them.
    pub fn is_suspect(&self) -> bool {
        self.is_suspect
    }

    /// Returns whether the entry with this index and term is committed, or still can be, if Raft's guarantees hold.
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

    /// Returns the term of the entry that was committed first at an index; `None` if there is none, or its term is unknown.
    pub fn term(&self, index: Index) -> Option<Term> {
        let run =
            self.earlier.get(self.earlier.partition_point(|(last, _)| *last < index)).unwrap_or(&self.last);
        Some(run.1).filter(|term| index <= run.0 && term.0 > 0)
    }

    /// Returns the committed entries that are lost, by index. Of many that are lost at once, only the latest are known.
    pub fn lost(&self) -> &[CommittedEntry] {
        &self.lost
    }

    /// Returns when the latest loss of a committed entry happened; zero if there was none.
    pub fn lost_at(&self) -> Time {
        self.lost_at
    }

    /// Records what a server has just committed and applied. `led_up_to` is its commit index before that; `None` if it
    /// didn't lead then.
    pub(super) fn update(&mut self, server: &Server, actions: &[Action], led_up_to: Option<Index>) {
        // A leader that commits its own removal has stepped down by now.
        let mut reached = if server.is_leader() { server.commit_index } else { Index(0) };
        for action in actions {
            if let Action::Note(Note::Committed { index, by: CommittedBy::Majority }) = action {
                reached = reached.max(*index);
            }
        }
        // A new leader may bring a wrong commit index along, and without some rules a leader's log changes below it.
        let known = match led_up_to {
            Some(index) if self.is_suspect => index.min(self.summarized),
            Some(index) => index,
            None => self.summarized,
        };
        self.record(server, actions, known.min(self.last.0), reached);
        if self.last.0.0 >= self.summarized.0 + 2 * MIN_DETAILED_INDEXES {
            self.summarize(Index(self.last.0.0 - MIN_DETAILED_INDEXES));
        }
    }

    /// Takes a server's word for what is committed, because the leader that committed it may not be part of the run.
    /// That is so for a `given` start, and for the journals of real servers.
    pub(super) fn adopt(&mut self, server: &Server, actions: &[Action]) {
        if server.commit_index > self.last.0 {
            self.record(server, actions, self.last.0, server.commit_index);
            self.summarize(self.last.0);
        }
    }

    /// Records a server's entries after `known` and up to `reached` as committed. If a snapshot has just replaced some of
    /// them in its log, they are taken from the `Action::Applied` items in `actions`.
    fn record(&mut self, server: &Server, actions: &[Action], known: Index, reached: Index) {
        for action in actions {
            let Action::Applied { index, term, payload, .. } = action else { continue };
            if known < *index && *index <= reached {
                self.commit(*index, *term, payload);
            }
            if !self.is_applied_entry(server.id, *index, *term, payload) {
                Arc::make_mut(&mut self.ledger).add(Posting::new(*index, *term, payload, Some(server.id)));
            }
        }
        for index in (known.max(server.log.prefix.index).0 + 1..=reached.0).map(Index) {
            let Some(entry) = server.log.get(index) else { break };
            self.commit(index, entry.term, &entry.payload);
        }
        self.extend_terms(server, actions);
    }

    fn commit(&mut self, index: Index, term: Term, payload: &Payload) {
        if self.contains(index, term, Some(payload)) == Some(false) {
            self.is_suspect |= index <= self.last.0;
            Arc::make_mut(&mut self.ledger).add(Posting::new(index, term, payload, None));
            self.keep(index, term, payload);
        }
    }

    /// Drops the postings up to an index, except at indexes where several terms were committed or applied.
    fn summarize(&mut self, last: Index) {
        let has_rival = |index| self.ledger.at(index).iter().any(|it| self.term(index) != Some(it.term));
        let mut ledger = Ledger::clone(&self.ledger);
        ledger.retain(&|posting| posting.index > last || has_rival(posting.index));
        self.ledger = Arc::new(ledger);
        self.summarized = last;
    }

    /// Extends `last` and `earlier` up to a server's commit index.
    fn extend_terms(&mut self, server: &Server, actions: &[Action]) {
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
    pub fn committed(&self) -> &Committed {
        &self.committed
    }

    /// Like [`Committed::commitment`], but also right if Raft's guarantees don't hold. An entry can then be committed in the
    /// place of another, as long as some log has it.
    pub(super) fn judge_entry(&self, index: Index, term: Term) -> Commitment {
        if !self.committed.is_suspect {
            self.committed.commitment(index, term)
        } else if self.committed.contains(index, term, None) == Some(true) {
            Commitment::Committed
        } else if self.machines.values().any(|machine| machine.log().term(index) == Some(term))
            || self.committed.commitment(index, term) == Commitment::Open
        {
            Commitment::Open
        } else {
            Commitment::Overruled
        }
    }

    /// Returns whether a committed entry has disappeared from all logs, or a later leader has committed another in its
    /// place and no leader holds it any more. That can happen only if a rule is switched off, or if disks lose data.
    pub fn has_lost_committed_entry(&self) -> bool {
        let is_kept = |&(index, term): &(Index, Term)| {
            let mut logs = self.machines.values().map(Machine::log);
            term.0 == 0
                || logs.any(|log| index < log.prefix.index || log.term(index) == Some(term))
                || self.committed.contains(index, term, None) == Some(false)
        };
        let Committed { last, earlier, lost, .. } = &self.committed;
        // A replay of real servers never reports a loss, because their journals may not show what is on every server's
        // disk.
        let mut ends = earlier.iter().rev().take(MAX_SEARCHED_TERMS).chain([last]);
        !self.is_replay() && (!lost.is_empty() || !ends.all(is_kept))
    }
}
