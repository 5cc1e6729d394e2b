//! A whole cluster in virtual time, and the language that drives it.
//!
//! In reading order; no module uses a later one:
//!
//! 1. [`store`]: a key-value store with sessions and revisions. It knows nothing of Raft.
//! 2. [`host`]: connects a server to its store, and encodes their messages.
//! 3. [`sim`]: machines, disks, clocks, links and clients, one event at a time.
//! 4. [`check`]: checks the invariants after every event.
//! 5. [`words`], [`figures`]: describe and measure what happens.
//! 6. [`script`], [`examples`], [`recording`]: the language, the built-in scripts, and replaying runs.
//! 7. [`world`]: generates random clusters and statements.
//!
//! What always holds:
//!
//! - A setup and its timed statements determine every event, on every platform. There is no clock and no I/O.
//! - The simulator makes no protocol decisions, and the judge never changes the cluster.
//! - Whatever can be done to a cluster is a statement, which can be printed and parsed back.

#![forbid(unsafe_code)]

use raftarium_raft::raft;

pub mod check;
pub mod examples;
pub mod figures;
pub mod host;
pub mod recording;
pub mod script;
pub mod sim;
pub mod store;
pub mod words;
pub mod world;

mod old_names;
