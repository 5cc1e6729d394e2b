//! Keeps what was typed for a statement until the statement is run, because the page may let it wait, and rewrites it.

use std::collections::VecDeque;

use crate::sim::statement::Statement;

/// The typed statements that haven't run yet, each with its text, oldest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Spellings(VecDeque<(Statement, String)>);

impl Spellings {
    pub fn add(&mut self, statement: Statement, text: &str) {
        self.0.push_back((statement, text.into()));
    }

    /// Returns the oldest text for a statement; `None` if the statement wasn't typed.
    pub fn get(&self, statement: &Statement) -> Option<&str> {
        self.0.iter().find(|(typed, _)| typed == statement).map(|(_, text)| text.as_str())
    }

    /// Like [`Spellings::get`], and forgets the text.
    pub fn take(&mut self, statement: &Statement) -> Option<String> {
        let position = self.0.iter().position(|(typed, _)| typed == statement)?;
        self.0.remove(position).map(|(_, text)| text)
    }
}
