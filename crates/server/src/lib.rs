//! Real servers: the sockets, files and processes around a [`Node`](crate::live::node::Node).
//!
//! Read [`server`] first, then `event_loop`. `docs/servers.md` is the manual. The tests of whole servers run
//! `raftarium serve`, so they are in `crates/cli/tests/servers`.

// A plain `cargo build` selects all our crates, also when it compiles the page. So this crate is empty in WebAssembly.
#![cfg(not(target_arch = "wasm32"))]
#![forbid(unsafe_code)]

use raftarium_node::live;
use raftarium_raft::raft;
use raftarium_sim::{host, script, sim, store};
use raftarium_version as version;

pub mod server;

mod calendar;
mod event_loop;
mod journal_files;
mod links;
mod outage;
mod peers;
mod private;
mod rename;
pub mod startup;
mod stopping;
mod storage;
mod write_ahead;

pub mod access;
mod conditions;
mod control;
mod keys;
mod listener;
mod routes;
pub mod status;
mod store_errors;

mod cache;
mod pipeline;
mod redis;

mod audit;
mod collector;
mod viewer;

pub mod backup;
pub mod client;
pub mod founding;
mod processes;
pub mod supervisor;
pub mod terminal;

pub use viewer::PageFiles;

/// Writes a line to the standard error. A closed pipe or a full disk there must not stop a server.
fn log(line: impl std::fmt::Display) {
    use std::io::Write;
    let _ = std::io::stderr().write_all(script::error::for_terminal(&format!("{line}\n")).as_bytes());
}
