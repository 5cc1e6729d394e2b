//! The state and messages of a page that watches a real cluster.

use std::collections::VecDeque;

use crate::model::msg::Effect;
use crate::raft::Time;
use crate::recording::Feed;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::timeline::Timeline;

/// A report from the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LiveReport {
    /// A whole recording, which replaces the earlier one.
    Run(String),
    /// The recording's next lines.
    More(String),
    /// The cluster has no recording to send at the moment, for this reason.
    Waiting(String),
    /// Where the replay differs from the servers.
    Differs(String),
    /// The connection broke or couldn't be made. `is_busy` if the server has too many viewers.
    Disconnected {
        is_busy: bool,
    },
    Answered(Statement, OrderReply),
}

/// A press on the bar that describes the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LiveAction {
    /// Shows the real cluster as it is now.
    Return,
    /// Plays the highlight again, slowly.
    ReplayHighlight,
    ExplainHighlight,
}

/// What became of a statement that was sent to the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OrderReply {
    Done(String),
    Failed(String),
    /// These servers can't do it, but the simulator can.
    OnlySimulated(String),
}

/// Everything about the real cluster. It stays while other runs are open.
#[derive(Clone, Default)]
pub struct Live {
    pub(super) connection: Connection,
    /// The number of connections that were asked for so far.
    pub(super) connections: u32,
    /// Microseconds of watching since the cluster last sent something.
    pub(super) silence: f64,
    /// `None` until the first recording arrives.
    pub(super) feed: Option<Feed>,
    /// The player that is catching up with a new recording; `None` once it has replaced the model's player.
    pub(super) loading: Option<Loading>,
    pub(super) outbox: Outbox,
    /// The latest statement's answer; empty if nothing was sent since the page went live.
    pub(super) answer: String,
    pub(super) highlight: Option<Highlight>,
    /// Whether time stops at the end of `highlight`.
    pub(super) replays_highlight: bool,
    /// A warning that the replay differs from the servers, which waits until the run is loaded.
    pub(super) early_warning: Option<String>,
}

impl Live {
    pub fn connection(&self) -> &Connection {
        &self.connection
    }

    pub(crate) fn connections(&self) -> u32 {
        self.connections
    }

    /// Returns whether a recording is being replayed off screen.
    pub(crate) fn is_loading(&self) -> bool {
        self.loading.is_some()
    }

    /// Returns whether a statement has gone to the servers since the page went live.
    pub(crate) fn has_orders(&self) -> bool {
        !self.answer.is_empty()
    }

    #[cfg(test)]
    pub(crate) fn outbox(&self) -> &Outbox {
        &self.outbox
    }

    /// Holds a shortcut's statement back for longer, because another key was pressed.
    pub(crate) fn hold_orders(&mut self) {
        self.outbox.waited = 0.0;
    }

    /// Returns the effect that replaces the connection. What the earlier one still reports is dropped.
    pub fn connect(&mut self, after_millis: u32) -> Effect {
        self.connections += 1;
        Effect::Connect { after_millis }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Connection {
    /// No cluster has answered yet.
    #[default]
    Opening,
    Open,
    /// The page has asked for a shorter recording.
    Reopening,
    Waiting(String),
    /// The recording can't be parsed, for this reason.
    Unreadable(String),
    Lost,
}

/// A player that replays a new recording off screen, so that the picture doesn't race through it.
#[derive(Clone)]
pub struct Loading {
    pub timeline: Timeline,
    pub until: Time,
}

/// The statements on their way to the cluster.
#[derive(Clone, Debug, Default)]
pub struct Outbox {
    pub queue: VecDeque<Statement>,
    /// The statement that was sent last, until it is answered.
    pub sent: Option<Statement>,
    /// Microseconds since something was sent or a key was pressed.
    pub waited: f64,
}

/// Something that real servers did too fast to be seen, and that the bar offers to replay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Highlight {
    pub kind: HighlightKind,
    /// When its first cause happened, such as the winner's timer.
    pub began: Time,
    pub ended: Time,
    /// The event in which it ended.
    pub event: EventId,
    /// What took the time, such as `SET x 1`.
    pub subject: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HighlightKind {
    Election,
    Write,
    /// A follower got entries that it had missed.
    CatchUp,
    /// A membership change.
    Change,
}
