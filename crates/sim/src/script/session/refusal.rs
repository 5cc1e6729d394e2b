//! The reasons why a session refuses a line.

use std::fmt;

use crate::raft::Time;
use crate::script::problem::Problem;
use crate::sim::statement::Refused;
use crate::words::format_time;
use crate::words::language::{Phrase, phrase};

/// Why a line was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LineRefusal {
    /// The cluster has refused its statement.
    Statement(Refused),
    /// It has a value out of range, or an unknown name.
    Mistake(Box<Problem>),
    /// It sets the cluster up after something has happened.
    LateSetUp,
    /// It is a `step`, and no event is left.
    NothingDue,
    /// It names a time before `now`.
    Past { now: Time },
    /// It names the event number `asked` at a time that has `happened` events.
    EventCount { time: Time, happened: u32, asked: u32 },
}

impl LineRefusal {
    /// Returns the reason as a clause.
    pub fn phrase(&self) -> Phrase {
        match self {
            Self::Statement(refused) => refused.phrase(),
            Self::Mistake(problem) => problem.phrase(),
            Self::LateSetUp => phrase!("message.too_late"),
            Self::NothingDue => phrase!("message.nothing_due"),
            Self::Past { now } => phrase!("message.is_past", time = format_time(*now)),
            Self::EventCount { time, happened, asked } => {
                phrase!("refusal.event_count", n = *happened, time = format_time(*time), m = *asked)
            }
        }
    }
}

impl From<Refused> for LineRefusal {
    fn from(refused: Refused) -> LineRefusal {
        LineRefusal::Statement(refused)
    }
}

/// Prints the reason in the current language.
impl fmt::Display for LineRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.phrase().fmt(f)
    }
}
