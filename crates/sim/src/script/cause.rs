//! The causes of mistakes in a line, so that no caller has to read an error's message.

/// What kind of mistake was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The word at fault isn't in the vocabulary of its place. `meant` is `None` if no known word is close.
    Unknown { what: Vocabulary, meant: Option<&'static str> },
    /// The first word is another name for a statement, whose arguments don't fit.
    Synonym,
    /// The word at fault is an option of Redis that the store lacks. `usage` is the form that the store takes.
    MissingOption { usage: &'static str },
    /// The word at fault is `nil` as the new value of `CAS`.
    UnquotedNil,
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
    /// The line has two plausible readings.
    TwoReadings,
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
