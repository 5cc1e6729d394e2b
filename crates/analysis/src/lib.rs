//! Finds faults in runs, and hands runs to other programs.
//!
//! | module | what it does |
//! |---|---|
//! | [`fuzz`] | Injects faults into a random cluster, and then checks that the cluster makes progress |
//! | [`search`] | Looks for a run that breaks an invariant, and shortens that run |
//! | [`compare`] | Finds the first difference between two runs, and measures both runs |
//! | [`export`] | Writes a run for other programs: as events, as a history of calls, for ShiViz, or for TLA+ |
//! | `histories` | Reads the calls that Jepsen and other tools have recorded, and checks them for linearizability. Internal |
//! | `foreign` | Reads the message log of somebody else's Raft, and finds the first broken rule. The page draws such a log in `ui/view/message_log`, without using its own model. Internal |
//! | `puzzle` | Reads a table of logs, searches for the runs that can lead to it and follow from it, and writes scripts that confirm the answers. Internal |
//! | `decide` | The cases of *Be a server*: reads their bank, lets the core answer them, and draws rounds. Internal |
//!
//! What always holds:
//!
//! - The same seed or input gives the same result. Threads, clocks and files are the caller's.
//! - A run that is found is a recording, so it can be replayed without this crate.
//! - These modules don't use each other, except that `histories` uses `export`.
//! - `foreign` uses no other module of Raftarium, so our own Raft can test it.

#![forbid(unsafe_code)]

use raftarium_raft::raft;
use raftarium_sim::{check, figures, recording, script, sim, store, words, world};

pub mod compare;
pub mod export;
pub mod fuzz;
pub mod search;

pub mod decide;
pub mod foreign;
pub mod histories;
pub mod puzzle;

#[path = "../../../tests/common/fixture.rs"]
#[cfg(test)]
mod fixture;

#[path = "../../../tests/common/long_runs.rs"]
#[cfg(test)]
mod long_runs;
