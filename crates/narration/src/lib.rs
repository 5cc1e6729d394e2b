//! Narrates a run in plain words, and draws it.
//!
//! In reading order; no module uses a later one:
//!
//! 1. [`mod@why`]: answers *Why?* with a problem's cause and remedy, the events that led to the problem, and the rule
//!    that decided it.
//! 2. [`story`]: the logic of the page's first screen: what its three buttons do, the cluster's state in plain words,
//!    the data, and what to try next. `story/log.rs` lays out the table of logs.
//! 3. `diagram`: lays out a run as a space-time diagram, and draws it as SVG. The page's History, the printable lessons
//!    and `raftarium export --as svg` all use this layout. Internal.
//! 4. `chart`: draws what the clients saw, for the page, comparisons and `raftarium export --as chart`. Internal.
//!
//! What always holds:
//!
//! - Explanations come from running the real core, and are the same in a browser and on the command line.
//! - There is no clock and no I/O: the caller shows the texts and the pictures.

#![forbid(unsafe_code)]

use raftarium_raft::raft;
use raftarium_sim::{check, examples, facts, figures, host, recording, script, sim, store, words};

pub mod chart;
pub mod diagram;
pub mod story;
pub mod why;

#[path = "../../../tests/common/fixture.rs"]
#[cfg(test)]
mod fixture;

#[path = "../../../tests/common/long_runs.rs"]
#[cfg(test)]
mod long_runs;
