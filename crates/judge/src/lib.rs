//! Judges other people's systems by what they have recorded, and our own Raft by random runs.
//!
//! The command line uses this crate, and so does the viewer of message logs. `crates/page` doesn't, so it is compiled
//! without waiting for this crate.
//!
//! | module | what it does |
//! |---|---|
//! | [`foreign`] | Reads the message log of somebody else's Raft, and finds the first broken rule |
//! | [`histories`] | Reads the calls that Jepsen and other tools have recorded, and checks them for linearizability |
//! | [`fuzz`] | Injects faults into a random cluster, and then checks that the cluster makes progress |
//!
//! What always holds:
//!
//! - The same seed or input gives the same result. Threads, clocks and files are the caller's.
//! - These modules don't use each other.
//! - `foreign` uses nothing of our own Raft or simulator, so they can test it.

#![forbid(unsafe_code)]

use raftarium_analysis::{export, log_file};
use raftarium_raft::raft;
use raftarium_sim::{check, recording, script, sim, store, world};

pub mod foreign;
pub mod fuzz;
pub mod histories;

#[path = "../../../tests/common/long_runs.rs"]
#[cfg(test)]
mod long_runs;
