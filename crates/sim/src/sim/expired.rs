//! The record of keys that have expired. It only observes the run.

use crate::raft::{Index, Time};
use crate::store::Bytes;

/// The number of keys that one expiry names.
pub const MAX_NAMED_KEYS: usize = 3;

/// The keys that expired at one entry, when a store first applied that entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expiry {
    pub index: Index,
    pub at: Time,
    /// The number of the event.
    pub event: u64,
    /// The first few keys.
    pub keys: Vec<Bytes>,
    /// The number of all keys.
    pub count: usize,
}
