//! "Why?" questions and their answers.

use crate::raft::rules::Rule;
use crate::sim::event::EventId;
use crate::why::{Subject, Why};

/// A user action in the "Why?" view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExplainAction {
    /// Explains the selection, or the caption if nothing is selected. Asking again closes the answer.
    Selected,
    /// Explains the selected message, or else the event in the caption.
    Told,
    /// Explains the given subject.
    Of(Subject),
    /// Seeks to an event.
    Go(EventId),
    /// Shows what would have happened without this rule.
    WhatIfNot(Rule),
}

/// An answer to "Why?".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenExplanation {
    /// The text about the request or outage that was pressed in the clients' chart; empty for any other question.
    pub request: String,
    pub why: Why,
    /// A sentence for each effect of the explained event.
    pub news: Vec<String>,
}
