//! The ways in which an attempt can break the limits of its task or challenge.

use std::fmt;

use crate::raft::Micros;
use crate::script::print_span;
use crate::sim::statement::Statement;
use crate::words::language::{Phrase, phrase};

/// A limit that an attempt breaks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Breach {
    ForbiddenByTask(Box<Statement>),
    ForbiddenByChallenge(Box<Statement>),
    TooManyActions { actions: usize, max: usize },
    TooSlow { took: Micros, max: Micros },
}

impl Breach {
    /// Returns the reason as a clause.
    pub fn phrase(&self) -> Phrase {
        match self {
            Self::ForbiddenByTask(statement) => {
                phrase!("message.task_solved", statement = statement.to_string())
            }
            Self::ForbiddenByChallenge(statement) => {
                phrase!("message.may_not", statement = statement.to_string())
            }
            Self::TooManyActions { actions, max } => phrase!("message.took_actions", n = *actions, m = *max),
            Self::TooSlow { took, max } => {
                phrase!("message.took_are", a = print_span(*took), b = print_span(*max))
            }
        }
    }
}

/// Prints the reason in the current language.
impl fmt::Display for Breach {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.phrase().fmt(f)
    }
}
