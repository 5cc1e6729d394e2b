//! The store's responses and errors.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::phrase::{Phrase, phrase};
use super::{Bytes, Command, Kind, MAX_LENGTH, duration, text};

/// How the error about a committed transaction begins. Servers of different releases send it to each other, and its code
/// is also that of a refused write, so these words must never change.
const TRANSACTION_DONE: &str = "the transaction was done";
/// How a printed [`Response::Error`] begins.
const ERROR_PREFIX: &str = "error ";

/// The answer to a command. The console and `expect reply …` use its printed form.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Response {
    /// Done: `OK`.
    Ok,
    /// A value: `"1"`.
    Value(Bytes),
    /// No such key or field: `nil`.
    Nil,
    /// A number: `3`.
    Count(i64),
    /// `yes`.
    Yes,
    /// `no`.
    No,
    /// Several values: `"a" "b"`, or `none` if empty.
    List(Vec<Bytes>),
    /// Several responses: `3; "a"; 5; nil`, or `none` if empty. Never nested.
    Each(Vec<Response>),
    /// A remaining time to live, in microseconds: `500ms`, or `none` if the key does not expire.
    Lasts(Option<u64>),
    /// The command failed and changed nothing: `error WRONGTYPE …`.
    Error(Error),
}

/// The reason why a command failed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Error {
    pub code: Code,
    /// A human-readable message. Sessions store it, so its wording affects snapshots and their digests.
    pub sentence: String,
}

/// A machine-readable error code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Code {
    /// The command needs a value of another type.
    WrongType,
    /// The value is not a 64-bit integer.
    NotANumber,
    /// The result does not fit in 64 bits.
    Overflow,
    /// The value would be longer than [`MAX_LENGTH`].
    TooLong,
    /// The revision is not kept any more.
    Compacted,
    /// There is no such revision yet.
    Future,
    /// The request is not new, and its answer is no longer stored.
    SessionExpired,
    /// A `CAS` didn't hold, so its `MULTI` was undone.
    CasFailed,
    /// The request's number belongs to another command.
    NumberReused,
}

impl Code {
    /// Every code, each at the position of the byte that stands for it in encodings and digests.
    pub const ALL: [Code; 9] = [
        Code::WrongType,
        Code::SessionExpired,
        Code::NotANumber,
        Code::Overflow,
        Code::TooLong,
        Code::Compacted,
        Code::Future,
        Code::CasFailed,
        Code::NumberReused,
    ];

    /// Returns the code's position in [`Code::ALL`].
    pub fn byte(self) -> u8 {
        Code::ALL.iter().position(|code| *code == self).expect("every code is listed") as u8
    }
}

impl Response {
    /// Returns whether a text is a printed [`Response::Error`].
    pub fn is_printed_error(text: &str) -> bool {
        text.starts_with(ERROR_PREFIX)
    }

    /// Returns an upper bound of its encoded size, in bytes.
    pub fn size(&self) -> usize {
        const MAX_HEAD_BYTES: usize = 12;
        const MAX_LENGTH_BYTES: usize = 3;
        MAX_HEAD_BYTES
            + match self {
                Response::Value(value) => value.len(),
                Response::List(values) => values.iter().map(|value| MAX_LENGTH_BYTES + value.len()).sum(),
                Response::Each(answers) => answers.iter().map(Response::size).sum(),
                Response::Error(error) => error.sentence.len(),
                Response::Ok
                | Response::Nil
                | Response::Count(_)
                | Response::Yes
                | Response::No
                | Response::Lasts(_) => 0,
            }
    }
}

impl Error {
    /// Creates the error that replaces an answer of `size` bytes, which the leader can't forward.
    pub fn unforwarded(is_read: bool, size: usize, leader: impl fmt::Display) -> Error {
        let done = if is_read { "the read was done" } else { TRANSACTION_DONE };
        let sentence = format!(
            "{done}, but its answer of {} MiB is too large to pass between servers; ask the leader, {leader}, for \
             such answers",
            size >> 20,
        );
        Error { code: Code::TooLong, sentence }
    }

    /// Returns whether the error only replaces the answer of a transaction that was committed.
    pub fn is_committed(&self) -> bool {
        self.code == Code::TooLong && self.sentence.starts_with(TRANSACTION_DONE)
    }

    /// Returns the phrase from which the sentence was made, given the command that failed; `None` if there is no such phrase.
    ///
    /// Only the sentence is stored and sent, so this words each error that the command can have, and compares.
    pub fn find_phrase(&self, command: &Command) -> Option<Phrase> {
        const KINDS: [Kind; 3] = [Kind::String, Kind::Hash, Kind::Set];
        let mut candidates = vec![describe_not_a_number(command.key())];
        for holds in KINDS {
            candidates
                .extend(KINDS.map(|needs| describe_wrong_type(command.key(), holds, command.name(), needs)));
        }
        candidates.into_iter().find(|phrase| phrase.to_string() == self.sentence)
    }

    pub(super) fn wrong_type(key: &[u8], holds: Kind, command: &str, needs: Kind) -> Error {
        let sentence = describe_wrong_type(key, holds, command, needs).to_string();
        Error { code: Code::WrongType, sentence }
    }

    /// Puts the name that a client sent, such as `SADD`, in the place of the store's in the sentence above.
    pub fn rename_command(&mut self, command: &str, sent: &str) {
        let [old, new] = [command, sent].map(|name| format!(", {name} needs a "));
        if self.code == Code::WrongType
            && let Some((before, after)) = self.sentence.rsplit_once(&old)
        {
            self.sentence = [before, new.as_str(), after].concat();
        }
    }

    pub(super) fn not_a_number(key: &[u8]) -> Error {
        let sentence = describe_not_a_number(key).to_string();
        Error { code: Code::NotANumber, sentence }
    }

    pub(super) fn overflow(key: &[u8], holds: i64) -> Error {
        let sentence = format!("{} holds {holds}, and the sum is beyond 64 bits", text::name(key));
        Error { code: Code::Overflow, sentence }
    }

    pub(super) fn too_long(key: &[u8], length: usize) -> Error {
        let name = text::name(key);
        let sentence = format!("{name} would have {length} bytes, at most {MAX_LENGTH} (4 KiB) are allowed");
        Error { code: Code::TooLong, sentence }
    }

    pub(super) fn compacted(revision: u64, oldest: u64) -> Error {
        let sentence = format!("revision {revision} is compacted, the oldest kept is {oldest}");
        Error { code: Code::Compacted, sentence }
    }

    pub(super) fn future_revision(revision: u64, latest: u64) -> Error {
        let sentence = format!("revision {revision} is not there yet, the latest is {latest}");
        Error { code: Code::Future, sentence }
    }

    pub(super) fn cas_failed(key: &[u8]) -> Error {
        let sentence = format!("{} doesn't hold the expected value", text::name(key));
        Error { code: Code::CasFailed, sentence }
    }

    /// Creates the error for a request whose number came before with another command.
    pub fn number_reused(sequence: u64) -> Error {
        let sentence = format!(
            "request {sequence} came before with another command, so this one was not done; give each new write a \
             higher number"
        );
        Error { code: Code::NumberReused, sentence }
    }

    pub(super) fn session_expired(sequence: u64) -> Error {
        let sentence = format!("request {sequence} came before and its answer is forgotten");
        Error { code: Code::SessionExpired, sentence }
    }
}

fn describe_wrong_type(key: &[u8], holds: Kind, command: &str, needs: Kind) -> Phrase {
    phrase!(
        "message.holds_needs",
        key = text::name(key),
        a = holds.to_string(),
        c = command,
        b = needs.to_string()
    )
}

fn describe_not_a_number(key: &[u8]) -> Phrase {
    phrase!("message.holds_no", key = text::name(key))
}

impl fmt::Display for Response {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Response::Ok => f.write_str("OK"),
            Response::Value(value) => f.write_str(&text::quoted(value)),
            Response::Nil => f.write_str("nil"),
            Response::Count(count) => count.fmt(f),
            Response::Yes => f.write_str("yes"),
            Response::No => f.write_str("no"),
            Response::List(values) if values.is_empty() => f.write_str("none"),
            Response::List(values) => {
                let values: Vec<String> = values.iter().map(|value| text::quoted(value)).collect();
                f.write_str(&values.join(" "))
            }
            Response::Each(answers) if answers.is_empty() => f.write_str("none"),
            Response::Each(answers) => {
                let answers: Vec<String> = answers.iter().map(Response::to_string).collect();
                f.write_str(&answers.join("; "))
            }
            Response::Lasts(Some(micros)) => f.write_str(&duration::print(*micros)),
            Response::Lasts(None) => f.write_str("none"),
            Response::Error(error) => write!(f, "{ERROR_PREFIX}{error}"),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.code, self.sentence)
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Code::WrongType => "WRONGTYPE",
            Code::NotANumber => "NOTANUMBER",
            Code::Overflow => "OVERFLOW",
            Code::TooLong => "TOOLONG",
            Code::Compacted => "COMPACTED",
            Code::Future => "FUTURE",
            Code::SessionExpired => "SESSIONEXPIRED",
            Code::CasFailed => "CASFAILED",
            Code::NumberReused => "NUMBERREUSED",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn responses_print_as_the_console_shows_them() {
        let check = |response: Response, printed: &str| {
            assert_eq!(response.to_string(), printed);
            assert_eq!(Response::is_printed_error(printed), matches!(response, Response::Error(_)));
        };
        check(Response::Ok, "OK");
        check(Response::Value(b"1".into()), "\"1\"");
        check(Response::Value(b"a\n\"".into()), "\"a\\n\\\"\"");
        check(Response::Value(b"".into()), "\"\"");
        check(Response::Nil, "nil");
        check(Response::Count(3), "3");
        check(Response::Count(-3), "-3");
        check(Response::Yes, "yes");
        check(Response::No, "no");
        check(Response::List(vec![b"a".into(), b"b".into()]), "\"a\" \"b\"");
        check(Response::List(vec![]), "none");
        check(Response::Each(vec![Response::Ok, Response::Count(3), Response::Nil]), "OK; 3; nil");
        check(Response::Each(vec![]), "none");
        check(Response::Lasts(Some(500_000)), "500ms");
        check(Response::Lasts(None), "none");
        let error = Error::wrong_type(b"my x", Kind::String, "HGET", Kind::Hash);
        check(Response::Error(error), "error WRONGTYPE \"my x\" holds a STRING, HGET needs a HASH");
    }
}
