//! Integration tests of the library.
//!
//! The most important ones are the commented scripts under `tests/scripts/`, which run just as they do with
//! `raftarium run`.

#![cfg(not(target_arch = "wasm32"))]

mod agreement;
mod bad_input;
mod challenges;
mod client_counts;
mod concurrent_clients;
mod embedding;
#[path = "../common/fixture.rs"]
mod fixture;
mod goals;
mod growth;
#[path = "../common/invocation.rs"]
mod invocation;
mod layering;
#[path = "../common/listing.rs"]
mod listing;
mod literal_words;
#[path = "../common/long_runs.rs"]
mod long_runs;
#[path = "../common/memory.rs"]
mod memory;
mod modes;
mod observation;
mod old_meanings;
mod outages;
mod palette;
mod pasted_commands;
mod phrases;
mod portability;
mod profiles;
#[path = "../common/program.rs"]
mod program;
mod recording;
mod reference;
mod replica;
mod rules;
mod search;
mod sources;
mod specimens;
mod starting_states;
mod stories;
mod styles;
mod translated_errors;
mod watchers;
