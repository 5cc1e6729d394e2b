//! The model for other programs, whose state holds plain collections. Each step converts the keys that it uses.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{ExpectedAnswer, ModelKey, State, StoreModel, expire_one, reads_only};
use crate::check::linearize::Model;
use crate::check::recorded::Lookahead;
use crate::store::{Bytes, Command, Contents, Value};

/// The contents of the store.
pub type Keys = BTreeMap<Bytes, StoredKey>;

/// The model of the key-value store.
#[derive(Clone, Copy, Debug)]
pub struct KeyValue;

/// An existing key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StoredKey {
    /// Its value.
    pub held: StoredValue,
    /// Whether it has a deadline.
    pub mortal: bool,
}

/// What one key holds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StoredValue {
    /// A STRING.
    Text(Bytes),
    /// A HASH. Cloned states share it until one of them changes it.
    Fields(Arc<BTreeMap<Bytes, Bytes>>),
    /// A SET. Cloned states share it until one of them changes it.
    Members(Arc<BTreeSet<Bytes>>),
}

impl StoredValue {
    /// Converts a value of the real store.
    pub fn of(value: &Value) -> StoredValue {
        match value {
            Value::String(text) => StoredValue::Text(text.clone()),
            Value::Hash(fields) => StoredValue::Fields(Arc::new(fields.clone())),
            Value::Set(members) => StoredValue::Members(Arc::new(members.clone())),
        }
    }
}

impl From<&ModelKey> for StoredKey {
    fn from(key: &ModelKey) -> StoredKey {
        let held = match key.held.to_value() {
            Value::String(text) => StoredValue::Text(text),
            Value::Hash(fields) => StoredValue::Fields(Arc::new(fields)),
            Value::Set(members) => StoredValue::Members(Arc::new(members)),
        };
        StoredKey { held, mortal: key.mortal }
    }
}

impl From<StoredKey> for ModelKey {
    fn from(key: StoredKey) -> ModelKey {
        let value = match key.held {
            StoredValue::Text(text) => Value::String(text),
            StoredValue::Fields(fields) => Value::Hash(Arc::unwrap_or_clone(fields)),
            StoredValue::Members(members) => Value::Set(Arc::unwrap_or_clone(members)),
        };
        ModelKey { held: Contents::of(&value), mortal: key.mortal }
    }
}

impl Model for KeyValue {
    type State = Keys;
    type Call = Command;
    type Answer = ExpectedAnswer;

    fn step(keys: &mut Keys, command: &Command) -> ExpectedAnswer {
        let used = match command.reads_all_keys() {
            true => std::mem::take(keys),
            false => command.keys().into_iter().filter_map(|key| keys.remove_entry(key)).collect(),
        };
        let mut state: State = used.into_iter().map(|(key, kept)| (key, Arc::new(kept.into()))).collect();
        let answer = StoreModel::step(&mut state, command);
        keys.extend(state.into_iter().map(|(key, kept)| (key, StoredKey::from(&*kept))));
        answer
    }

    fn reads_only(command: &Command) -> bool {
        reads_only(command)
    }

    fn by_itself(keys: &Keys) -> impl Iterator<Item = Keys> {
        expire_one(keys, |kept| kept.mortal)
    }
}

impl Lookahead for KeyValue {
    type Sight = ();

    fn sight<'a>(command: &Command, answer: &'a ExpectedAnswer) -> Option<&'a ()> {
        StoreModel::sight(command, answer)
    }

    fn is_in_sight(_: &Keys, (): &(), _: bool) -> bool {
        true
    }

    fn leads_to(command: &Command, (): &(), grows: bool) -> bool {
        StoreModel::leads_to(command, &(), grows)
    }

    fn grows(command: &Command) -> bool {
        StoreModel::grows(command)
    }

    fn changed_nothing(command: &Command, answer: &ExpectedAnswer) -> bool {
        StoreModel::changed_nothing(command, answer)
    }
}
