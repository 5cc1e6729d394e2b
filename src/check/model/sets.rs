//! The model's set commands. An empty set doesn't exist.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::{ExpectedAnswer, Keys, StoredValue, store_value, value_of};
use crate::store::{Bytes, Code, Command};

/// Runs a set command, or returns `None` for any other.
pub(super) fn step(keys: &mut Keys, command: &Command) -> Option<ExpectedAnswer> {
    Some(match command {
        Command::SHas { key, member } => match value_of(keys, key) {
            None => ExpectedAnswer::Is(false),
            Some(StoredValue::Members(members)) => ExpectedAnswer::Is(members.contains(member)),
            Some(_) => ExpectedAnswer::Refused(Code::WrongType),
        },
        Command::SSet { key, members } => modify_set(keys, key, |held| held.extend(members.iter().cloned())),
        Command::SDel { key, members } => modify_set(keys, key, |held| {
            held.retain(|member| !members.contains(member));
        }),
        Command::SMembers { key } => {
            read_set(keys, key, |members| ExpectedAnswer::All(members.iter().cloned().collect()))
        }
        Command::SCard { key } => read_set(keys, key, |members| ExpectedAnswer::Many(members.len() as i64)),
        _ => return None,
    })
}

/// Reads a set. A missing key counts as empty.
fn read_set(
    keys: &Keys,
    key: &Bytes,
    look: impl FnOnce(&BTreeSet<Bytes>) -> ExpectedAnswer,
) -> ExpectedAnswer {
    match value_of(keys, key) {
        None => look(&BTreeSet::new()),
        Some(StoredValue::Members(members)) => look(members),
        Some(_) => ExpectedAnswer::Refused(Code::WrongType),
    }
}

/// Modifies a set and returns the number of members added or removed.
fn modify_set(keys: &mut Keys, key: &Bytes, work: impl FnOnce(&mut BTreeSet<Bytes>)) -> ExpectedAnswer {
    let mut members = match value_of(keys, key) {
        None => Arc::default(),
        Some(StoredValue::Members(members)) => members.clone(),
        Some(_) => return ExpectedAnswer::Refused(Code::WrongType),
    };
    let before = members.len();
    work(Arc::make_mut(&mut members));
    let many = before.abs_diff(members.len());
    store_value(keys, key, members.is_empty(), StoredValue::Members(members));
    ExpectedAnswer::Many(many as i64)
}
