//! Explains runs, and teaches with them.
//!
//! In reading order; no module uses a later one:
//!
//! 1. [`mod@why`]: a problem's cause and remedy, and the rule that decided.
//! 2. [`story`]: the first screen's buttons, sentences, log and data.
//! 3. `diagram`: a run as a space-time diagram. Internal.
//! 4. [`lesson`]: reads, plays and grades lessons and challenges. The feature `texts` parses their Markdown.
//!
//! What always holds:
//!
//! - Explanations and grades come from running the real core, and are the same in a browser and on the command line.
//! - A run is changed only by statements, so whatever a learner does can be replayed.
//! - There is no clock and no I/O: the caller reads the files, and draws.

#![forbid(unsafe_code)]

use raftarium_raft::raft;
use raftarium_sim::{check, examples, host, recording, script, sim, store, words};

#[doc(hidden)] // internal
pub mod diagram;
pub mod lesson;
pub mod story;
pub mod why;

mod old_names;
