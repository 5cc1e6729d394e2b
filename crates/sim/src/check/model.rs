//! A second, independent implementation of the store's commands, which answers are checked against.
//!
//! The model has no clock. A key with a deadline may expire at any moment, or never, and `TTL` is only checked for
//! whether there is a deadline.

mod hashes;
mod keys;
mod sets;
mod state;
mod strings;

use super::changes::written_keys;
use super::linearize::Model;
use super::recorded::Lookahead;
use crate::store::{Bytes, Code, Command, Contents, Response};
pub use state::{State, StoredKey};

/// The model of the key-value store.
#[derive(Clone, Copy, Debug)]
pub struct StoreModel;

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
        keys.expire_one()
    }
}

/// No sights: one answer says too little about a state of several keys.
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

    fn ignores(command: &Command, answer: Option<&ExpectedAnswer>, earlier: &Command) -> bool {
        let Command::Set { key: written, value, ttl: None } = earlier else { return false };
        match (command, answer) {
            (Command::Set { key, .. }, _) => key == written,
            (Command::Get { key }, Some(ExpectedAnswer::Found(found))) => {
                key == written && found.as_ref() != Some(value)
            }
            _ => false,
        }
    }
}

/// Stores a key's value and keeps its deadline. Removes the key if the value is empty.
fn store_value(keys: &mut State, key: &Bytes, empty: bool, held: Contents) {
    let mortal = keys.is_mortal(key);
    keys.set(key, (!empty).then_some(StoredKey { held, mortal }));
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
