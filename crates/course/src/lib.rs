//! Explains runs, and teaches with them.
//!
//! In reading order; no module uses a later one:
//!
//! 1. [`mod@why`]: answers *Why?* with a problem's cause and remedy, the events that led to the problem, and the rule
//!    that decided it.
//! 2. [`story`]: the logic of the page's first screen: what its three buttons do, the cluster's state in plain words,
//!    the data, and what to try next. `story/log.rs` lays out the table of logs.
//! 3. `diagram`: lays out a run as a space-time diagram, and draws it as SVG. The page's History, the printable lessons
//!    and `raftarium export --as svg` all use this layout. Internal.
//! 4. [`lesson`]: reads, plays and grades lessons and challenges, and makes their result codes. The feature `texts`
//!    parses their Markdown.
//!
//! What always holds:
//!
//! - Explanations and grades come from running the real core, and are the same in a browser and on the command line.
//! - A run is changed only by statements, so whatever a learner does can be replayed.
//! - There is no clock and no I/O: the caller reads the files, and draws.

#![forbid(unsafe_code)]

use raftarium_raft::raft;
use raftarium_sim::{check, examples, facts, host, recording, script, sim, store, words};

#[doc(hidden)] // internal
pub mod diagram;
pub mod lesson;
pub mod story;
pub mod why;

mod old_names;

#[path = "../../../tests/common/long_runs.rs"]
#[cfg(test)]
mod long_runs;
