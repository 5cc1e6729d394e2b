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
    pub connection: Connection,
    /// The number of connections that were asked for so far.
    pub connections: u32,
    /// Microseconds of watching since the cluster last sent something.
    pub silence: f64,
    /// `None` until the first recording arrives.
    pub feed: Option<Feed>,
    /// The player that is catching up with a new recording; `None` once it has replaced the model's player.
    pub loading: Option<Loading>,
    pub outbox: Outbox,
    /// The latest statement's answer; empty if nothing was sent since the page went live.
    pub answer: String,
    pub highlight: Option<Highlight>,
    /// Whether time stops at the end of `highlight`.
    pub replays_highlight: bool,
    /// A difference between the replay and the servers that waits to be shown until the run is loaded.
    pub early_difference: Option<String>,
}

impl Live {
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
