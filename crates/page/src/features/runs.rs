//! The visitor's saved runs: their files, their storage, and when they are saved.

pub mod autosave;
pub mod draft;
pub mod file_kind;
pub mod loading;
pub mod origins;
pub mod pending;
pub mod plan;
pub mod saved_run;
pub mod saving;
pub mod state;
pub mod storage;
pub mod warnings;

/// How a new cluster begins to play.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewPace {
    /// It plays at the usual speed, as on a first visit.
    Usual,
    /// It keeps the speed of the visitor's own run, and a pause that they have chosen there.
    AsBefore,
}
