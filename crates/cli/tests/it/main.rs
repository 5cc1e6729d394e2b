//! Integration tests of the command line.

#![cfg(not(target_arch = "wasm32"))]

mod classroom;
mod command_line;
mod encodings;
mod exports;
mod fuzz;
mod hand_outs;
#[path = "../../../../tests/common/invocation.rs"]
mod invocation;
mod lesson_pages;
mod lessons;
mod linearize;
#[path = "../../../../tests/common/listing.rs"]
mod listing;
#[path = "../../../../tests/common/long_runs.rs"]
mod long_runs;
mod outputs;
mod pipes;
#[path = "../../../../tests/common/program.rs"]
mod program;
mod puzzles;
mod terminal;
mod whole_runs;
mod written_rule;
mod your_own_raft;
