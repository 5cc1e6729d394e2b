//! Tells the kinds of files apart that can be opened as a run.

pub mod file_kind;

/// How a new cluster begins to play.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewPace {
    /// It plays at the usual speed, as on a first visit.
    Usual,
    /// It keeps the speed of the visitor's own run, and a pause that they have chosen there.
    AsBefore,
}
