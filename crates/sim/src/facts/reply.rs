//! What a client has heard about its request. [`Trace`](super::Trace) says what really became of a write.

use super::{Freshness, Refusal, Repeat, repeat_of};
use crate::raft::Micros;
use crate::sim::client::Call;
use crate::sim::event::Outcome;
use crate::store::{Command, Response};

/// How a call has ended for its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply<'a> {
    Awaited,
    /// The store's response. Only that of a read can be old.
    Answered(&'a Response, Freshness),
    /// The server refused, because it doesn't lead or is handing over.
    NotLeader,
    /// The server refused, because too many entries are uncommitted.
    Busy,
    /// The client stopped waiting after this time. The server may have answered all the same.
    TimedOut(Micros),
    /// The server answered that it can't tell the result, usually because it lost its leadership.
    ServerUnsure,
}

impl Reply<'_> {
    pub fn of(call: &Call) -> Reply<'_> {
        let Some(end) = &call.end else { return Reply::Awaited };
        match &end.outcome {
            Outcome::Answered(response) => Reply::Answered(response, call.observed.freshness),
            Outcome::NotLeader => Reply::NotLeader,
            Outcome::Busy => Reply::Busy,
            Outcome::Unknown if call.observed.has_timed_out => Reply::TimedOut(end.at - call.invoked_at),
            Outcome::Unknown => Reply::ServerUnsure,
        }
    }
}

impl Refusal {
    /// Returns what the server said when it turned a call away; `None` for any other call, and if a real server's journal
    /// doesn't say.
    pub fn of(call: &Call) -> Option<Refusal> {
        call.observed.refusal.filter(|_| Reply::of(call) == Reply::NotLeader)
    }
}

/// Returns whether a call has raised a counter twice, so that its answer is wrong.
pub fn is_counted_twice(call: &Call) -> bool {
    matches!(call.operation.command, Command::Incr { .. }) && repeat_of(call) == Some(Repeat::CarriedOut)
}
