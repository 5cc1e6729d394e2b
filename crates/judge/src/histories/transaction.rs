//! Reads a transaction: a list of parts such as `[:r key value]`.

use super::edn::Edn;
use super::steps::{Access, value_of};
use crate::check::recorded::cell::{CellAnswer, CellOperation};

/// One operation of a transaction.
pub struct Part<'a> {
    pub verb: Verb,
    pub register: &'a Edn,
    pub value: &'a Edn,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Verb {
    Read,
    Write,
    Append,
}

/// Returns the parts of a transaction, or `None` if the value is no list of them.
pub fn parts(value: &Edn) -> Option<Vec<Part<'_>>> {
    value.items()?.iter().map(Part::parse).collect()
}

/// Returns whether a value can only be a transaction, or a key with a transaction.
pub fn is_transaction(value: &Edn) -> bool {
    let has_parts = |value| parts(value).is_some_and(|parts| !parts.is_empty());
    has_parts(value)
        || matches!(value.items(), Some([key, inner]) if key.items().is_none() && has_parts(inner))
}

impl Part<'_> {
    fn parse(part: &Edn) -> Option<Part<'_>> {
        let [name, register, value] = part.items()? else { return None };
        let verb = match name.name() {
            "r" | "read" => Verb::Read,
            "w" | "write" => Verb::Write,
            "append" => Verb::Append,
            _ => return None,
        };
        Some(Part { verb, register, value })
    }

    /// Returns what it does to its register. Lists are stored as space-separated text, so that appending is
    /// concatenation.
    pub fn access(&self) -> Access {
        let held = match self.value.items() {
            Some([]) => None,
            Some(all) => {
                Some(all.iter().fold(String::new(), |text, item| text + " " + &item.to_string()).into())
            }
            None => value_of(self.value),
        };
        let (operation, answer) = match self.verb {
            Verb::Read => (CellOperation::Read, CellAnswer::Found(held)),
            Verb::Write => (CellOperation::Write(held), CellAnswer::Done),
            Verb::Append => (CellOperation::Append(format!(" {}", self.value).into()), CellAnswer::Done),
        };
        Access { register: value_of(self.register), operation, answer }
    }
}
