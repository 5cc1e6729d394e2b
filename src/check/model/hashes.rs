//! The model's hash commands. An empty hash doesn't exist.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{ExpectedAnswer, Keys, StoredValue, store_value, value_of};
use crate::store::{Bytes, Code, Command};

/// Runs a hash command, or returns `None` for any other.
pub(super) fn step(keys: &mut Keys, command: &Command) -> Option<ExpectedAnswer> {
    Some(match command {
        Command::HGet { key, field } => match value_of(keys, key) {
            None => ExpectedAnswer::Found(None),
            Some(StoredValue::Fields(fields)) => ExpectedAnswer::Found(fields.get(field).cloned()),
            Some(_) => ExpectedAnswer::Refused(Code::WrongType),
        },
        Command::HSet { key, fields } => modify_hash(keys, key, |held| {
            held.extend(fields.iter().cloned());
        }),
        Command::HDel { key, fields } => modify_hash(keys, key, |held| {
            held.retain(|field, _| !fields.contains(field));
        }),
        Command::HGetAll { key } => read_hash(keys, key, |fields| {
            ExpectedAnswer::All(
                fields.iter().flat_map(|(field, value)| [field.clone(), value.clone()]).collect(),
            )
        }),
        Command::HKeys { key } => {
            read_hash(keys, key, |fields| ExpectedAnswer::All(fields.keys().cloned().collect()))
        }
        Command::HLen { key } => read_hash(keys, key, |fields| ExpectedAnswer::Many(fields.len() as i64)),
        _ => return None,
    })
}

/// Reads a hash. A missing key counts as empty.
fn read_hash(
    keys: &Keys,
    key: &Bytes,
    look: impl FnOnce(&BTreeMap<Bytes, Bytes>) -> ExpectedAnswer,
) -> ExpectedAnswer {
    match value_of(keys, key) {
        None => look(&BTreeMap::new()),
        Some(StoredValue::Fields(fields)) => look(fields),
        Some(_) => ExpectedAnswer::Refused(Code::WrongType),
    }
}

/// Modifies a hash and returns the number of fields added or removed.
fn modify_hash(
    keys: &mut Keys,
    key: &Bytes,
    work: impl FnOnce(&mut BTreeMap<Bytes, Bytes>),
) -> ExpectedAnswer {
    let mut fields = match value_of(keys, key) {
        None => Arc::default(),
        Some(StoredValue::Fields(fields)) => fields.clone(),
        Some(_) => return ExpectedAnswer::Refused(Code::WrongType),
    };
    let before = fields.len();
    work(Arc::make_mut(&mut fields));
    let many = before.abs_diff(fields.len());
    store_value(keys, key, fields.is_empty(), StoredValue::Fields(fields));
    ExpectedAnswer::Many(many as i64)
}
