//! Records as the store keeps them: cheap to copy and to compare, however large a hash or set is.
//!
//! The public [`Record`] holds plain collections, so making one copies every item. That happens only when a caller
//! from outside asks for it.
//!
//! A method that is called on the wrong type returns `None` and changes nothing. The store reports that as
//! WRONGTYPE.

use std::hash::{Hash, Hasher};
use std::sync::{Arc, OnceLock};

use super::{Bytes, Items, Kind, Record, Value};

/// The store's form of a [`Value`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Contents {
    String(Bytes),
    Hash(Items),
    Set(Items),
}

/// The store's form of a [`Record`].
#[derive(Debug)]
pub struct StoredRecord {
    pub value: Contents,
    pub revision: u64,
    pub deadline: Option<u64>,
    plain: OnceLock<Box<Record>>,
}

impl StoredRecord {
    pub(super) fn new(value: Contents, revision: u64, deadline: Option<u64>) -> StoredRecord {
        StoredRecord { value, revision, deadline, plain: OnceLock::new() }
    }

    /// Returns the record for writing. Clones of the handle aren't affected.
    pub(super) fn edit(record: &mut Arc<StoredRecord>) -> &mut StoredRecord {
        let record = Arc::make_mut(record);
        record.plain.take();
        record
    }

    /// Returns the public form, which is kept until the record changes.
    pub(super) fn plain(&self) -> &Record {
        let (revision, deadline) = (self.revision, self.deadline);
        self.plain.get_or_init(|| Box::new(Record { value: self.value.to_value(), revision, deadline }))
    }

    fn fields(&self) -> (u64, Option<u64>, &Contents) {
        (self.revision, self.deadline, &self.value)
    }
}

impl Clone for StoredRecord {
    fn clone(&self) -> StoredRecord {
        StoredRecord::new(self.value.clone(), self.revision, self.deadline)
    }
}

impl PartialEq for StoredRecord {
    fn eq(&self, other: &StoredRecord) -> bool {
        self.fields() == other.fields()
    }
}

impl Eq for StoredRecord {}

impl Hash for StoredRecord {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.fields().hash(state);
    }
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
                Contents::Hash(fields.iter().map(|(name, it)| (&name[..], &it[..])).collect())
            }
            Value::Set(members) => Contents::Set(members.iter().map(|name| (&name[..], &[][..])).collect()),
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
    pub fn is_empty_collection(&self) -> bool {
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
