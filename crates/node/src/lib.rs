//! One real server as a value, its journal, and the merging of journals into a recording: see [`live`].
//!
//! What always holds:
//!
//! - There is no clock and no I/O. The crate `raftarium-server` brings the sockets, the disk and the time.
//! - A node runs the same host as the simulator, so its journal replays there, event for event.
//! - Journals and frames of an earlier release can be read.

#![forbid(unsafe_code)]

use raftarium_raft::raft;
use raftarium_sim::{host, recording, script, sim, store, words};

pub mod live;
