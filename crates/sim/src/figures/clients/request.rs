//! One request, as its client experienced it.

use super::WaitCause;
use crate::facts::{self, Freshness};
use crate::raft::{Micros, ServerId, Time};
use crate::sim::client::Call;
use crate::sim::event::Outcome;
use crate::sim::fate::is_unknown;
use crate::sim::statement::ClientId;

/// A request, from the moment when it was entered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    pub entered_at: Time,
    /// The time until it ended, or the time so far.
    pub took: Micros,
    pub ending: Ending,
    /// `None` unless the client was told something untrue.
    pub flaw: Option<Flaw>,
    /// Its client and sequence number; `None` while it waits for its turn.
    pub call: Option<(ClientId, u64)>,
    /// The server that was asked last; `None` while the request waits for its turn.
    pub server: Option<ServerId>,
    /// The number of turns that its client's load has skipped meanwhile.
    pub missed_turns: u32,
    /// Whether it took no longer than is usual in a healthy cluster, so that the load's rate caused those misses.
    pub is_routine: bool,
    /// Whether a server refused it, and its client then did nothing until its timeout.
    pub has_idled_after_refusal: bool,
    /// What it has waited for longest while the cluster could save.
    pub(super) own_cause: WaitCause,
    pub(super) own_time: Micros,
}

/// How a request has ended for its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ending {
    /// The store has answered, perhaps with an error.
    Answered,
    Waiting,
    /// The server turned it away, because it doesn't lead or is busy.
    Refused,
    /// The client doesn't know whether it has taken effect.
    Unknown,
}

/// What is wrong with what a client was told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Flaw {
    /// The read's server lacked entries, and no server that has them is up to compare with.
    MaybeOld,
    /// The read missed a write that was applied before it began. A `local` read counts too.
    Old,
    /// No single store could have answered so, or a refused write has taken effect.
    Wrong,
}

impl Request {
    /// Returns a request that no client has sent yet.
    pub(super) fn unsent(entered_at: Time, now: Time) -> Request {
        Request {
            entered_at,
            took: Micros(now.0.saturating_sub(entered_at.0)),
            ending: Ending::Waiting,
            flaw: None,
            call: None,
            server: None,
            missed_turns: 0,
            is_routine: false,
            has_idled_after_refusal: false,
            own_cause: WaitCause::Turn,
            own_time: Micros(0),
        }
    }

    /// Describes a call at the time `now`, at which it is open or has just ended.
    pub(super) fn of(client: ClientId, call: &Call, now: Time) -> Request {
        let ending = match call.end.as_ref().map(|end| &end.outcome) {
            None => Ending::Waiting,
            Some(Outcome::NotLeader | Outcome::Busy) => Ending::Refused,
            Some(outcome) if is_unknown(outcome) => Ending::Unknown,
            Some(Outcome::Answered(_) | Outcome::Unknown) => Ending::Answered,
        };
        let flaw = match call.observed.freshness {
            _ if ending != Ending::Answered => None,
            Freshness::Old => Some(Flaw::Old),
            Freshness::MaybeOld => Some(Flaw::MaybeOld),
            Freshness::Current => facts::is_counted_twice(call).then_some(Flaw::Wrong),
        };
        Request {
            ending,
            flaw,
            call: Some((client, call.sequence)),
            server: Some(call.asked),
            ..Request::unsent(call.entered_at, now)
        }
    }

    /// Returns the time from entering it until it ended, or until now.
    pub fn time(&self) -> super::TimeRange {
        super::TimeRange { from: self.entered_at, to: self.entered_at + self.took }
    }

    /// Returns whether it got a true answer.
    pub fn is_fine(&self) -> bool {
        self.ending == Ending::Answered && self.flaw.is_none()
    }
}
