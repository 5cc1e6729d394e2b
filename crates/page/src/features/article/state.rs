//! What an embedded page and the article around it say to each other.

use crate::raft::{ServerId, Term};
use crate::sim::event::EventId;

/// A request from the article.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ArticleMsg {
    /// Runs a line of the script language. The reply repeats the number.
    Run(u32, String),
    Play,
    Pause,
    /// Switches to `light` or `dark`, without changing the reader's preference.
    Theme(String),
}

/// What the article has been told.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Article {
    /// The messages that wait to be posted, as JSON.
    pub(super) outbox: Vec<String>,
    /// The leader and its term; `None` if nobody leads.
    pub(super) leader: Option<(ServerId, Term)>,
    /// The latest event before the playhead.
    pub(super) event: EventId,
    /// The text of the notice; empty if there is none.
    pub(super) notice: String,
}

impl Article {
    /// Returns the messages that wait to be posted, and forgets them.
    pub(crate) fn take_messages(&mut self) -> Vec<String> {
        std::mem::take(&mut self.outbox)
    }
}
