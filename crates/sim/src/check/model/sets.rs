//! The model's set commands. An empty set doesn't exist.

use super::{ExpectedAnswer, State, store_value};
use crate::store::{Bytes, Code, Command, Contents, Items};

/// Runs a set command, or returns `None` for any other.
pub(super) fn step(keys: &mut State, command: &Command) -> Option<ExpectedAnswer> {
    Some(match command {
        Command::SHas { key, member } => match keys.value(key) {
            None => ExpectedAnswer::Is(false),
            Some(Contents::Set(members)) => ExpectedAnswer::Is(members.get(member).is_some()),
            Some(_) => ExpectedAnswer::Refused(Code::WrongType),
        },
        Command::SSet { key, members } => modify_set(keys, key, |held| {
            for member in members {
                held.insert(member, &[]);
            }
        }),
        Command::SDel { key, members } => modify_set(keys, key, |held| {
            for member in members {
                held.remove(member);
            }
        }),
        Command::SMembers { key } => {
            read_set(keys, key, |members| ExpectedAnswer::All(members.names().cloned().collect()))
        }
        Command::SCard { key } => read_set(keys, key, |members| ExpectedAnswer::Many(members.len() as i64)),
        _ => return None,
    })
}

/// Reads a set. A missing key counts as empty.
fn read_set(keys: &State, key: &Bytes, look: impl FnOnce(&Items) -> ExpectedAnswer) -> ExpectedAnswer {
    match keys.value(key) {
        None => look(&Items::default()),
        Some(Contents::Set(members)) => look(members),
        Some(_) => ExpectedAnswer::Refused(Code::WrongType),
    }
}

/// Modifies a set and returns the number of members added or removed.
fn modify_set(keys: &mut State, key: &Bytes, work: impl FnOnce(&mut Items)) -> ExpectedAnswer {
    let mut members = match keys.value(key) {
        None => Items::default(),
        Some(Contents::Set(members)) => members.clone(),
        Some(_) => return ExpectedAnswer::Refused(Code::WrongType),
    };
    let before = members.len();
    work(&mut members);
    let many = before.abs_diff(members.len());
    store_value(keys, key, members.is_empty(), Contents::Set(members));
    ExpectedAnswer::Many(many as i64)
}
