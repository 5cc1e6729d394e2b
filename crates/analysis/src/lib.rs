//! Finds faults in runs, and hands runs to other programs.
//!
//! [`fuzz`] and [`search`] generate runs that may break an invariant. [`compare`] finds where two runs differ, and
//! [`export`] writes a run in other formats. Two internal modules judge other people's systems: `histories` by what
//! their clients saw, and `foreign` by their messages. A third, `puzzle`, answers questions about a table of logs.
//!
//! What always holds:
//!
//! - The same seed or input gives the same result. Threads, clocks and files are the caller's.
//! - A run that is found is a recording, so it can be replayed without this crate.
//! - `foreign` uses no other module, so our own core can test it.

#![forbid(unsafe_code)]

use raftarium_raft::raft;
use raftarium_sim::{check, recording, script, sim, store, words, world};

pub mod compare;
pub mod export;
pub mod fuzz;
pub mod search;

#[doc(hidden)] // internal
pub mod foreign;
#[doc(hidden)] // internal
pub mod histories;
#[doc(hidden)] // internal
pub mod puzzle;

mod old_names;
