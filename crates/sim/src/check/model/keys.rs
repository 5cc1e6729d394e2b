//! The model's commands for keys of any type, and `MULTI`.

use std::sync::Arc;

use super::{ExpectedAnswer, State, StoreModel, value_of};
use crate::check::linearize::Model;
use crate::store::{Code, Command, Contents};

/// Runs one of these commands, or returns `None` for any other.
pub(super) fn step(keys: &mut State, command: &Command) -> Option<ExpectedAnswer> {
    Some(match command {
        Command::Del { keys: gone } => {
            let before = keys.len();
            keys.retain(|key, _| !gone.contains(key));
            ExpectedAnswer::Many((before - keys.len()) as i64)
        }
        Command::Expire { key, .. } => match keys.get_mut(key) {
            None => ExpectedAnswer::Many(0),
            Some(kept) => {
                Arc::make_mut(kept).mortal = true;
                ExpectedAnswer::Many(1)
            }
        },
        Command::Persist { key } => match keys.get_mut(key) {
            Some(kept) if kept.mortal => {
                Arc::make_mut(kept).mortal = false;
                ExpectedAnswer::Many(1)
            }
            _ => ExpectedAnswer::Many(0),
        },
        Command::Ttl { key } => match keys.get(key) {
            None => ExpectedAnswer::Found(None),
            Some(kept) => ExpectedAnswer::Ends(kept.mortal),
        },
        Command::Exists { keys: named } => {
            ExpectedAnswer::Many(named.iter().filter(|key| keys.contains_key(*key)).count() as i64)
        }
        Command::Type { key } => match value_of(keys, key) {
            None => ExpectedAnswer::All(Vec::new()),
            Some(Contents::String(_)) => ExpectedAnswer::Found(Some(b"string".to_vec())),
            Some(Contents::Hash(_)) => ExpectedAnswer::Found(Some(b"hash".to_vec())),
            Some(Contents::Set(_)) => ExpectedAnswer::Found(Some(b"set".to_vec())),
        },
        Command::Keys { prefix } => {
            ExpectedAnswer::All(keys.keys().filter(|key| key.starts_with(prefix)).cloned().collect())
        }
        Command::Multi { commands, is_guarded } => run_atomically(keys, commands, *is_guarded),
        _ => return None,
    })
}

fn run_atomically(keys: &mut State, commands: &[Command], is_guarded: bool) -> ExpectedAnswer {
    let mut after = keys.clone();
    let mut all = Vec::new();
    for command in commands {
        match StoreModel::step(&mut after, command) {
            ExpectedAnswer::Refused(code) => return ExpectedAnswer::Refused(code),
            ExpectedAnswer::Is(false) if is_guarded && matches!(command, Command::Cas { .. }) => {
                return ExpectedAnswer::Refused(Code::CasFailed);
            }
            answer => all.push(answer),
        }
    }
    *keys = after;
    ExpectedAnswer::Each(all)
}
