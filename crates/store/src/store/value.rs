//! The three types of value: STRING, HASH and SET.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::Bytes;

/// A value of one of the three types.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Value {
    String(Bytes),
    Hash(BTreeMap<Bytes, Bytes>),
    Set(BTreeSet<Bytes>),
}

/// The type of a [`Value`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    String,
    Hash,
    Set,
}

impl Value {
    pub fn kind(&self) -> Kind {
        match self {
            Value::String(_) => Kind::String,
            Value::Hash(_) => Kind::Hash,
            Value::Set(_) => Kind::Set,
        }
    }

    /// The bytes of a STRING.
    pub fn string(&self) -> Option<&Bytes> {
        if let Value::String(bytes) = self { Some(bytes) } else { None }
    }

    /// The fields of a HASH.
    pub fn hash(&self) -> Option<&BTreeMap<Bytes, Bytes>> {
        if let Value::Hash(fields) = self { Some(fields) } else { None }
    }

    /// The members of a SET.
    pub fn set(&self) -> Option<&BTreeSet<Bytes>> {
        if let Value::Set(members) = self { Some(members) } else { None }
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Kind::String => "STRING",
            Kind::Hash => "HASH",
            Kind::Set => "SET",
        })
    }
}
