//! The conditions `IFEQ value` and `IFNE value` of `SET` and `DELEX`, with the meaning that they have in Redis 8.4.

use super::Bytes;

/// A condition on the string that a key holds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Comparison {
    /// `IFEQ`: the key holds this value.
    Equal(Bytes),
    /// `IFNE`: the key holds another value, or doesn't exist.
    NotEqual(Bytes),
}

impl Comparison {
    /// Returns whether the condition holds. `held` is `None` if the key doesn't exist.
    pub(super) fn holds(&self, held: Option<&Bytes>) -> bool {
        match self {
            Comparison::Equal(value) => held == Some(value),
            Comparison::NotEqual(value) => held != Some(value),
        }
    }

    pub(super) fn words(&self) -> [Bytes; 2] {
        match self {
            Comparison::Equal(value) => ["IFEQ".into(), value.clone()],
            Comparison::NotEqual(value) => ["IFNE".into(), value.clone()],
        }
    }
}
