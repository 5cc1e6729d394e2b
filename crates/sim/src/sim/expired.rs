//! The record of keys that have expired. It only observes the run.

pub use crate::host::MAX_NAMED_KEYS;
use crate::raft::{Index, Time};
use crate::store::Bytes;

/// The keys that expired at one entry, when a store first applied that entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expiry {
    pub index: Index,
    pub at: Time,
    /// The number of the event.
    pub event: u64,
    /// The first few keys.
    pub keys: Vec<Bytes>,
    /// The values that those keys had, with `None` for a hash or a set.
    pub values: Vec<Option<Bytes>>,
    /// The number of all keys.
    pub count: usize,
    /// Whether a wrong clock has let the first few keys expire before their time.
    pub is_early: bool,
}
