//! Tells apart the entries that share an index: which of them were committed, and which one each server applied.
//!
//! While Raft's guarantees hold, one entry is committed at each index, and every server applies that entry. Without them
//! there can be several, and they can even have the same term, because a term can have two leaders.

use crate::raft::log::Payload;
use crate::raft::{Index, ServerId, Term};
use crate::store::fnv;

/// The number of a command's bytes that identify it. They include its client and its sequence number.
const IDENTIFYING_BYTES: usize = 24;

/// Something that happened to an entry.
#[derive(Clone, Copy, Debug)]
pub(super) struct Posting {
    pub index: Index,
    pub term: Term,
    /// A hash of the payload.
    content: u64,
    /// The server that applied the entry; `None` if the posting says that the entry was committed.
    pub applier: Option<ServerId>,
}

impl Posting {
    pub fn new(index: Index, term: Term, payload: &Payload, applier: Option<ServerId>) -> Posting {
        Posting { index, term, content: hash(payload), applier }
    }

    /// Returns whether the posting is about this entry. Without a payload, only the term is compared.
    pub fn is_about(&self, term: Term, payload: Option<&Payload>) -> bool {
        self.term == term && payload.is_none_or(|payload| self.content == hash(payload))
    }
}

fn hash(payload: &Payload) -> u64 {
    match payload {
        Payload::Noop => 0,
        Payload::Command(bytes) => fnv::hash(&bytes[..bytes.len().min(IDENTIFYING_BYTES)]),
        Payload::Configuration(members) => {
            let mut hash = fnv::hash(&[members.voters.len() as u8, u8::from(members.is_joint())]);
            for id in members.voters.iter().chain(&members.learners) {
                hash = fnv::extend(hash, &id.0.to_le_bytes());
            }
            hash
        }
    }
}

/// Postings, sorted by index. Those of one index are in the order in which they happened.
#[derive(Clone, Debug, Default)]
pub(super) struct Ledger(Vec<Posting>);

impl Ledger {
    /// Returns the postings of an index.
    pub fn at(&self, index: Index) -> &[Posting] {
        &self.0[self.count_before(index)..self.count_before(index.next())]
    }

    pub fn add(&mut self, posting: Posting) {
        self.0.insert(self.count_before(posting.index.next()), posting);
    }

    pub fn retain(&mut self, is_kept: &dyn Fn(&Posting) -> bool) {
        self.0.retain(is_kept);
    }

    fn count_before(&self, index: Index) -> usize {
        self.0.partition_point(|posting| posting.index < index)
    }
}
