//! The language in which a learner writes a rule: the conditions of Go, Python, Java, JavaScript, Rust and C++, mixed
//! freely.
//!
//! A form either means what its writer meant, or is a [`Mistake`] that asks what was meant. The text is only parsed into
//! a small tree, and never runs as code.
//!
//! Read in this order: `name`, `tokens`, `parse` (statements and operators), `operands` (names, calls and members) and
//! `tree` (evaluation).

mod mistake;
mod name;
mod operands;
mod parse;
mod tokens;
mod tree;

use std::fmt;

pub use mistake::{Mistake, Problem};
pub use name::Name;

use crate::words::language::{Phrase, phrase};
use tree::{Evaluation, Node, Operation};

/// The maximum number of characters in a rule.
pub const MAX_LENGTH: usize = 1000;

/// A rule that is well formed, and that gives yes or no.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expression {
    text: String,
    root: Node,
}

/// What a server knows when it decides.
pub trait Facts {
    /// Returns the value of one of the rule's names, but never of [`Name::Log`].
    fn value(&self, name: Name) -> Value;
    fn log_length(&self) -> usize;
    /// Returns the term of an entry. `index` is at least 1, and at most the log's length.
    fn log_term(&self, index: usize) -> i64;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    Bool(bool),
    Number(i64),
    Null,
    /// A server's id, which is 1 for S1.
    Server(u8),
}

/// Why a rule has no answer in some case.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Crash {
    OutsideLog { index: i64, length: usize },
    DivisionByZero,
    Overflow,
    NullAsNumber,
}

/// A comparison or a single name that took part in a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// As the learner wrote it: `lastLogIndex >= len(log)`.
    pub text: String,
    /// The compared values: `3 >= 2`. Empty if the part is no comparison, or has crashed.
    pub with_values: String,
    pub value: Result<bool, Crash>,
}

impl Expression {
    /// Parses a rule that may use these names.
    ///
    /// # Errors
    /// At the first mistake in the text.
    pub fn parse(text: &str, names: &[Name]) -> Result<Expression, Mistake> {
        if let Some((start, _)) = text.char_indices().nth(MAX_LENGTH) {
            return Err(Mistake::new(start..text.len(), Problem::TooLong));
        }
        Ok(Expression { root: parse::parse_rule(text, names)?, text: text.into() })
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns the rule's decision.
    ///
    /// # Errors
    /// If a program with this rule would crash.
    pub fn evaluate(&self, facts: &dyn Facts) -> Result<bool, Crash> {
        Evaluation { text: &self.text, facts, parts: None }.decide(&self.root)
    }

    /// Returns the parts that the decision evaluates, in their order. `&&` and `||` skip what they don't need.
    pub fn explain(&self, facts: &dyn Facts) -> Vec<Part> {
        let mut evaluation = Evaluation { text: &self.text, facts, parts: Some(Vec::new()) };
        // A crash is in the last part.
        let _ = evaluation.decide(&self.root);
        evaluation.parts.unwrap_or_default()
    }

    pub fn uses(&self, name: Name) -> bool {
        self.root.contains(&|node| node.operation == Operation::Name(name))
    }

    /// Returns whether the rule takes `len(log)` for the first index past the log, as in `prevLogIndex < len(log)`.
    /// Right rules may say that too, so it is no mistake, but it is worth a hint if the rule is wrong.
    pub fn may_count_from_zero(&self) -> bool {
        self.root.contains(&Node::excludes_last_index)
    }
}

impl Crash {
    pub fn phrase(self) -> Phrase {
        match self {
            Crash::OutsideLog { index, length } => {
                phrase!("written.crash.outside", index = index.to_string(), n = length)
            }
            Crash::DivisionByZero => phrase!("written.crash.zero"),
            Crash::Overflow => phrase!("written.crash.overflow"),
            Crash::NullAsNumber => phrase!("written.crash.null"),
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Bool(value) => write!(f, "{value}"),
            Value::Number(number) => write!(f, "{number}"),
            Value::Null => f.write_str("null"),
            Value::Server(id) => write!(f, "S{id}"),
        }
    }
}

/// Prints `lastLogIndex >= len(log) → 3 >= 2 → true`.
impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} → ", self.text)?;
        if !self.with_values.is_empty() {
            write!(f, "{} → ", self.with_values)?;
        }
        match self.value {
            Ok(value) => write!(f, "{value}"),
            Err(crash) => write!(f, "{}", crash.phrase()),
        }
    }
}

#[cfg(test)]
mod tests;
