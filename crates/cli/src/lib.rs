//! The `raftarium` command line: see [`cli`], which has one module for each command.
//!
//! The program that people install is in the top crate, which gives it the page.

// A plain `cargo build` selects all our crates, also when it compiles the page. So this crate is empty in WebAssembly.
#![cfg(not(target_arch = "wasm32"))]
#![forbid(unsafe_code)]

use raftarium_analysis::{compare, export, log_file, puzzle, search, written_rule};
use raftarium_course::lesson;
use raftarium_judge::{foreign, fuzz, histories};
use raftarium_narration::{chart, diagram, why};
use raftarium_raft::raft;
use raftarium_server as service;
use raftarium_sim::{check, figures, recording, script, sim, slices, store, words, world};
use raftarium_version as version;

// Messages repeat what users, files and servers have said. These two macros hide those of the standard library in the whole
// crate, so that no message can carry a command to the terminal. `cli::output::Output` does the same.
macro_rules! println {
    ($($message:tt)+) => { std::println!("{}", $crate::script::error::for_terminal(&format!($($message)+))) };
}
macro_rules! eprintln {
    ($($message:tt)+) => { std::eprintln!("{}", $crate::script::error::for_terminal(&format!($($message)+))) };
}

pub mod cli;

#[path = "../../../tests/common/listing.rs"]
#[cfg(test)]
#[allow(dead_code)] // The tests here need only one of its functions.
mod listing;
