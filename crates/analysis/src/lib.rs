//! Searches runs for faults, and hands runs to other programs.
//!
//! | module | what it does |
//! |---|---|
//! | [`search`] | Looks for a run that breaks an invariant, and shortens that run |
//! | [`compare`] | Finds the first difference between two runs, and measures both runs |
//! | [`export`] | Writes a run for other programs: as events, as a history of calls, for ShiViz, or for TLA+ |
//! | `log_file` | Recognises the message log of somebody else's Raft, which `crates/judge` reads. Internal |
//! | `puzzle` | Reads a table of logs, searches for the runs that can lead to it and follow from it, and writes scripts that confirm the answers. Internal |
//! | `decide` | The cases of *Be a server*: reads their bank, lets the core answer them, and draws rounds. Internal |
//! | `written_rule` | Checks a condition of Figure 2 that a learner has written, and looks for a run in which it does harm. Internal |
//!
//! What always holds:
//!
//! - The same seed or input gives the same result. Threads, clocks and files are the caller's.
//! - A run that is found is a recording, so it can be replayed without this crate.
//! - These modules don't use each other, except that `written_rule` takes its dice and the list of harms from `decide`.

#![forbid(unsafe_code)]

use raftarium_raft::raft;
use raftarium_sim::{check, figures, recording, script, sim, slices, store, words, world};

pub mod compare;
pub mod export;
pub mod search;

pub mod decide;
pub mod log_file;
pub mod puzzle;
pub mod written_rule;

#[path = "../../../tests/common/fixture.rs"]
#[cfg(test)]
mod fixture;

#[path = "../../../tests/common/long_runs.rs"]
#[cfg(test)]
mod long_runs;
