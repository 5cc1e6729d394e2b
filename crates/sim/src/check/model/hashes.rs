//! The model's hash commands. An empty hash doesn't exist.

use super::{ExpectedAnswer, State, store_value};
use crate::store::{Bytes, Code, Command, Contents, Items};

/// Runs a hash command, or returns `None` for any other.
pub(super) fn step(keys: &mut State, command: &Command) -> Option<ExpectedAnswer> {
    Some(match command {
        Command::HGet { key, field } => match keys.value(key) {
            None => ExpectedAnswer::Found(None),
            Some(Contents::Hash(fields)) => ExpectedAnswer::Found(fields.get(field).cloned()),
            Some(_) => ExpectedAnswer::Refused(Code::WrongType),
        },
        Command::HSet { key, fields } => modify_hash(keys, key, |held| {
            for (field, value) in fields {
                held.insert(field, value);
            }
        }),
        Command::HDel { key, fields } => modify_hash(keys, key, |held| {
            for field in fields {
                held.remove(field);
            }
        }),
        Command::HGetAll { key } => {
            read_hash(keys, key, |fields| ExpectedAnswer::All(fields.names_and_values().cloned().collect()))
        }
        Command::HKeys { key } => {
            read_hash(keys, key, |fields| ExpectedAnswer::All(fields.names().cloned().collect()))
        }
        Command::HLen { key } => read_hash(keys, key, |fields| ExpectedAnswer::Many(fields.len() as i64)),
        _ => return None,
    })
}

/// Reads a hash. A missing key counts as empty.
fn read_hash(keys: &State, key: &Bytes, look: impl FnOnce(&Items) -> ExpectedAnswer) -> ExpectedAnswer {
    match keys.value(key) {
        None => look(&Items::default()),
        Some(Contents::Hash(fields)) => look(fields),
        Some(_) => ExpectedAnswer::Refused(Code::WrongType),
    }
}

/// Modifies a hash and returns the number of fields added or removed.
fn modify_hash(keys: &mut State, key: &Bytes, work: impl FnOnce(&mut Items)) -> ExpectedAnswer {
    let mut fields = match keys.value(key) {
        None => Items::default(),
        Some(Contents::Hash(fields)) => fields.clone(),
        Some(_) => return ExpectedAnswer::Refused(Code::WrongType),
    };
    let before = fields.len();
    work(&mut fields);
    let many = before.abs_diff(fields.len());
    store_value(keys, key, fields.is_empty(), Contents::Hash(fields));
    ExpectedAnswer::Many(many as i64)
}
