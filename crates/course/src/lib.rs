//! Reads, plays and grades lessons and challenges, and makes their result codes: see [`lesson`]. The feature `texts`
//! parses their Markdown.
//!
//! What always holds:
//!
//! - Grades come from running the real core, and are the same in a browser and on the command line.
//! - A run is changed only by statements, so whatever a learner does can be replayed.
//! - There is no clock and no I/O: the caller reads the files.

#![forbid(unsafe_code)]

use raftarium_narration::story;
use raftarium_raft::raft;
#[cfg(feature = "texts")]
use raftarium_sim::examples;
use raftarium_sim::{check, facts, recording, script, sim, slices, store, words};

pub mod lesson;
