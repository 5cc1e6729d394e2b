//! A second, independent implementation of the store's commands, which answers are checked against.
//!
//! The model has no clock. A key with a deadline may expire at any moment, or never, and `TTL` is only checked for
//! whether there is a deadline.

mod hashes;
mod keys;
mod plain;
mod sets;
mod strings;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::changes::written_keys;
use super::linearize::Model;
use super::recorded::Lookahead;
use crate::store::{Bytes, Code, Command, Contents, Response};
pub use plain::{KeyValue, Keys, StoredKey, StoredValue};

/// The contents of the store. A clone shares the values. They are behind a pointer, because most states have one key, and
/// a `BTreeMap` has room for eleven.
pub(super) type State = BTreeMap<Bytes, Arc<ModelKey>>;

/// The model of the key-value store, as the judge uses it.
#[derive(Clone, Copy, Debug)]
pub(super) struct StoreModel;

/// An existing key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ModelKey {
    held: Contents,
    /// Whether it has a deadline.
    mortal: bool,
}

/// The answer that a client must get.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ExpectedAnswer {
    /// `OK`
    Done,
    /// A value, or nil.
    Found(Option<Bytes>),
    /// A count.
    Many(i64),
    /// Yes or no.
    Is(bool),
    /// Whether the key has a deadline.
    Ends(bool),
    /// A list of values.
    All(Vec<Bytes>),
    /// The answers to several commands.
    Each(Vec<ExpectedAnswer>),
    /// It was refused, for this reason.
    Refused(Code),
}

/// Whether a command is read-only.
pub fn reads_only(command: &Command) -> bool {
    use Command::*;
    match command {
        Multi { commands, .. } => commands.iter().all(reads_only),
        Get { .. } | StrLen { .. } | Exists { .. } | Type { .. } | Keys { .. } | Ttl { .. } => true,
        HGet { .. } | HGetAll { .. } | HKeys { .. } | HLen { .. } => true,
        SHas { .. } | SMembers { .. } | SCard { .. } => true,
        History { .. } | Watch { .. } | Unwatch => true,
        Set { .. } | SetIf { .. } | SetIfValue { .. } | Cas { .. } | Incr { .. } | Append { .. } => false,
        Del { .. } | DelEx { .. } | GetDel { .. } | Expire { .. } | Persist { .. } => false,
        HSet { .. } | HDel { .. } | SSet { .. } | SDel { .. } => false,
    }
}

impl Model for StoreModel {
    type State = State;
    type Call = Command;
    type Answer = ExpectedAnswer;

    fn step(keys: &mut State, command: &Command) -> ExpectedAnswer {
        let answer = strings::step(keys, command).or_else(|| hashes::step(keys, command));
        let answer = answer.or_else(|| sets::step(keys, command)).or_else(|| keys::step(keys, command));
        // Commands about revisions are checked elsewhere, so this answer is never compared.
        answer.unwrap_or(ExpectedAnswer::Each(Vec::new()))
    }

    fn reads_only(command: &Command) -> bool {
        reads_only(command)
    }

    fn by_itself(keys: &State) -> impl Iterator<Item = State> {
        expire_one(keys, |kept| kept.mortal)
    }
}

/// Returns the states that can follow without a command: one for each key that may expire.
fn expire_one<K: Clone>(
    keys: &BTreeMap<Bytes, K>,
    is_mortal: impl Fn(&K) -> bool,
) -> impl Iterator<Item = BTreeMap<Bytes, K>> {
    keys.iter().filter(move |(_, kept)| is_mortal(kept)).map(|(gone, _)| {
        let mut keys = keys.clone();
        keys.remove(gone);
        keys
    })
}

/// No lookahead: one answer says too little about a state of several keys.
impl Lookahead for StoreModel {
    type Sight = ();

    fn sight<'a>(_: &Command, _: &'a ExpectedAnswer) -> Option<&'a ()> {
        None
    }

    fn is_in_sight(_: &State, (): &(), _: bool) -> bool {
        true
    }

    fn leads_to(_: &Command, (): &(), _: bool) -> bool {
        true
    }

    fn grows(_: &Command) -> bool {
        true
    }

    fn changed_nothing(command: &Command, answer: &ExpectedAnswer) -> bool {
        written_keys(command, answer).is_empty()
    }
}

fn value_of<'a>(keys: &'a State, key: &Bytes) -> Option<&'a Contents> {
    keys.get(key).map(|kept| &kept.held)
}

/// Stores a key's value and keeps its deadline. Removes the key if the value is empty.
fn store_value(keys: &mut State, key: &Bytes, empty: bool, held: Contents) {
    if empty {
        keys.remove(key);
    } else if let Some(kept) = keys.get_mut(key) {
        *kept = Arc::new(ModelKey { held, mortal: kept.mortal });
    } else {
        keys.insert(key.clone(), Arc::new(ModelKey { held, mortal: false }));
    }
}

impl ExpectedAnswer {
    /// Converts a response of the real store. Returns `None` if it leaves the outcome unknown.
    pub fn from_response(response: &Response) -> Option<ExpectedAnswer> {
        Some(match response {
            Response::Ok => ExpectedAnswer::Done,
            Response::Value(value) => ExpectedAnswer::Found(Some(value.clone())),
            Response::Nil => ExpectedAnswer::Found(None),
            Response::Count(count) => ExpectedAnswer::Many(*count),
            Response::Yes => ExpectedAnswer::Is(true),
            Response::No => ExpectedAnswer::Is(false),
            Response::Lasts(end) => ExpectedAnswer::Ends(end.is_some()),
            // A replay may take the refusal of another command with the same number for this call's answer.
            Response::Error(error) if matches!(error.code, Code::SessionExpired | Code::NumberReused) => {
                return None;
            }
            Response::Error(error) => ExpectedAnswer::Refused(error.code),
            Response::List(values) => ExpectedAnswer::All(values.clone()),
            Response::Each(answers) => ExpectedAnswer::Each(
                answers.iter().map(ExpectedAnswer::from_response).collect::<Option<_>>()?,
            ),
        })
    }
}
