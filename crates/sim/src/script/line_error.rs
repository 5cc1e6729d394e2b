//! The parser's own error. Unlike the public [`Error`], it says what kind of mistake was made, so that nobody has to read
//! that from its message.

use super::error::{Error, Kind, Span};

/// A mistake in a line.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LineError {
    pub cause: Cause,
    pub(super) kind: Kind,
    /// The first character at fault, from 1.
    pub column: usize,
    /// The number of characters at fault.
    pub length: usize,
    /// The description in English.
    pub message: String,
}

/// What kind of mistake was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The word at fault isn't in the vocabulary of its place. `meant` is `None` if no known word is close.
    Unknown { what: Vocabulary, meant: Option<&'static str> },
    /// The first word is another name for a statement, whose arguments don't fit.
    Synonym,
    /// The word at fault is an option of Redis that the store lacks. `usage` is the form that the store takes.
    MissingOption { usage: &'static str },
    /// The word at fault is no value of this setting.
    WrongValue { setting: &'static str },
    /// The word at fault names something that the line has given already.
    Repeated,
    /// The word at fault is a rule that can't be switched off.
    FixedRule,
    /// A `#` has begun a comment where the line needs more.
    CutByComment,
    /// A script has a line that works only at a prompt.
    OnlyForPrompt,
    /// A script sets its cluster up after something has happened.
    LateSetUp,
    /// Anything else, which only the message describes.
    Other,
}

/// The words that are allowed at a place in a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vocabulary {
    Statement,
    Setting,
    Rule,
    Invariant,
    Condition,
    ServerField,
    Message,
    /// A short list without a topic in `help`.
    Other,
}

impl LineError {
    /// Creates a syntax error whose cause is [`Cause::Other`].
    pub(super) fn new(span: Span, message: impl Into<String>) -> LineError {
        Error::new(span, message).into()
    }

    pub(super) fn caused_by(self, cause: Cause) -> LineError {
        LineError { cause, ..self }
    }

    /// Marks the error as one of content instead of syntax.
    pub(super) fn of_content(self) -> LineError {
        LineError { kind: Kind::Content, ..self }
    }
}

impl From<Error> for LineError {
    fn from(Error { kind, column, length, message, .. }: Error) -> LineError {
        LineError { cause: Cause::Other, kind, column, length, message }
    }
}

impl From<LineError> for Error {
    fn from(LineError { kind, column, length, message, .. }: LineError) -> Error {
        Error { kind, line: 1, column, length, message }
    }
}
