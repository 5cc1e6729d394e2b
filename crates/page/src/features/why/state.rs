//! "Why?" questions and their answers.

use crate::raft::rules::Rule;
use crate::sim::event::EventId;
use crate::timeline::Timeline;
use crate::why::{self, Subject, Why};
use crate::words;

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
    request: String,
    why: Why,
    /// A sentence for each effect of the explained event.
    news: Vec<String>,
}

impl OpenExplanation {
    /// Explains `subject` at the playhead; `None` if it doesn't exist there.
    pub(super) fn of(timeline: &Timeline, subject: Subject, request: String) -> Option<OpenExplanation> {
        let events = match subject {
            Subject::Event(_) => timeline.player().kept_events(),
            _ => timeline.player().events(),
        };
        let why = why::why_among(&timeline.frame().cluster, &timeline.frame().violations, events, subject)?;
        let event = why.event.and_then(|id| why::find(events, id));
        let news =
            event.iter().flat_map(|event| &event.news).map(|news| words::sentence(news).text).collect();
        Some(OpenExplanation { request, why, news })
    }

    pub fn request(&self) -> &str {
        &self.request
    }

    pub fn why(&self) -> &Why {
        &self.why
    }

    pub fn news(&self) -> &[String] {
        &self.news
    }
}
