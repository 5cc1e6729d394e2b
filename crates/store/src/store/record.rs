//! What the store keeps for a key. A record is cheap to copy and to compare, however large its hash or set is.
//!
//! A method that is called on the wrong type returns `None` and changes nothing. The store reports that as
//! WRONGTYPE.

use super::{Bytes, Items, Kind, Value};

/// A key's value and metadata.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    pub value: Contents,
    /// The revision that last changed the key.
    pub revision: u64,
    /// The log time at which the key expires, in microseconds; `None` if it never does.
    pub deadline: Option<u64>,
}

/// The store's form of a [`Value`], whose clones share their items.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Contents {
    String(Bytes),
    Hash(Items),
    Set(Items),
}

impl Contents {
    pub fn empty(kind: Kind) -> Contents {
        match kind {
            Kind::String => Contents::String(Bytes::new()),
            Kind::Hash => Contents::Hash(Items::default()),
            Kind::Set => Contents::Set(Items::default()),
        }
    }

    pub fn of(value: &Value) -> Contents {
        match value {
            Value::String(bytes) => Contents::String(bytes.clone()),
            Value::Hash(fields) => {
                Contents::Hash(fields.iter().map(|(name, it)| (name.clone(), it.clone())).collect())
            }
            Value::Set(members) => {
                Contents::Set(members.iter().map(|name| (name.clone(), Bytes::new())).collect())
            }
        }
    }

    pub fn to_value(&self) -> Value {
        match self {
            Contents::String(bytes) => Value::String(bytes.clone()),
            Contents::Hash(fields) => {
                Value::Hash(fields.iter().map(|(name, it)| (name.clone(), it.clone())).collect())
            }
            Contents::Set(members) => Value::Set(members.names().cloned().collect()),
        }
    }

    pub fn kind(&self) -> Kind {
        match self {
            Contents::String(_) => Kind::String,
            Contents::Hash(_) => Kind::Hash,
            Contents::Set(_) => Kind::Set,
        }
    }

    /// Whether this is an empty hash or set, whose key must be deleted.
    pub(crate) fn is_empty_collection(&self) -> bool {
        matches!(self, Contents::Hash(items) | Contents::Set(items) if items.is_empty())
    }

    pub fn string(&self) -> Option<&Bytes> {
        if let Contents::String(bytes) = self { Some(bytes) } else { None }
    }

    pub fn fields(&self) -> Option<&Items> {
        if let Contents::Hash(fields) = self { Some(fields) } else { None }
    }

    pub fn members(&self) -> Option<&Items> {
        if let Contents::Set(members) = self { Some(members) } else { None }
    }

    pub(super) fn replace(&mut self, new: &Bytes) -> Option<()> {
        let Contents::String(bytes) = self else { return None };
        bytes.clone_from(new);
        Some(())
    }

    /// Appends to a STRING and returns its new length.
    pub(super) fn append(&mut self, more: &[u8]) -> Option<usize> {
        let Contents::String(bytes) = self else { return None };
        bytes.extend_from_slice(more);
        Some(bytes.len())
    }

    /// Sets fields of a HASH and returns how many are new.
    pub(super) fn put_fields(&mut self, new: &[(Bytes, Bytes)]) -> Option<usize> {
        let Contents::Hash(fields) = self else { return None };
        Some(new.iter().filter(|(field, value)| fields.insert(field, value)).count())
    }

    /// Removes fields of a HASH and returns how many existed.
    pub(super) fn remove_fields(&mut self, old: &[Bytes]) -> Option<usize> {
        let Contents::Hash(fields) = self else { return None };
        Some(old.iter().filter(|field| fields.remove(field)).count())
    }

    /// Adds members to a SET and returns how many are new.
    pub(super) fn put_members(&mut self, new: &[Bytes]) -> Option<usize> {
        let Contents::Set(members) = self else { return None };
        Some(new.iter().filter(|member| members.insert(member, &[])).count())
    }

    /// Removes members of a SET and returns how many existed.
    pub(super) fn remove_members(&mut self, old: &[Bytes]) -> Option<usize> {
        let Contents::Set(members) = self else { return None };
        Some(old.iter().filter(|member| members.remove(member)).count())
    }
}
