//! The model's commands for keys of any type, and `MULTI`.

use super::{ExpectedAnswer, State, StoreModel};
use crate::check::linearize::Model;
use crate::store::{Code, Command, Contents};

/// Runs one of these commands, or returns `None` for any other.
pub(super) fn step(keys: &mut State, command: &Command) -> Option<ExpectedAnswer> {
    Some(match command {
        Command::Del { keys: gone } => {
            ExpectedAnswer::Many(gone.iter().filter(|key| keys.remove(key)).count() as i64)
        }
        Command::Expire { key, .. } if keys.contains(key) => {
            keys.set_mortal(key, true);
            ExpectedAnswer::Many(1)
        }
        Command::Expire { .. } => ExpectedAnswer::Many(0),
        Command::Persist { key } => ExpectedAnswer::Many(keys.set_mortal(key, false).into()),
        Command::Ttl { key } if keys.contains(key) => ExpectedAnswer::Ends(keys.is_mortal(key)),
        Command::Ttl { .. } => ExpectedAnswer::Found(None),
        Command::Exists { keys: named } => {
            ExpectedAnswer::Many(named.iter().filter(|key| keys.contains(key)).count() as i64)
        }
        Command::Type { key } => match keys.value(key) {
            None => ExpectedAnswer::All(Vec::new()),
            Some(Contents::String(_)) => ExpectedAnswer::Found(Some(b"string".to_vec())),
            Some(Contents::Hash(_)) => ExpectedAnswer::Found(Some(b"hash".to_vec())),
            Some(Contents::Set(_)) => ExpectedAnswer::Found(Some(b"set".to_vec())),
        },
        Command::Keys { prefix } => ExpectedAnswer::All(keys.keys(prefix).cloned().collect()),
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
