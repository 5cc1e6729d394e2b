//! Tests of real processes. They use only 127.0.0.1, and end with the test that started them.

#![cfg(unix)]

mod access;
mod cluster;
mod failures;
mod founding;
mod harness;
mod kill;
#[path = "../../../../tests/common/listing.rs"]
mod listing;
#[path = "../../../../tests/common/long_runs.rs"]
mod long_runs;
mod machine;
mod names;
mod operations;
mod outages;
mod pipelines;
#[path = "../../../../tests/common/program.rs"]
mod program;
mod protocols;
mod refusals;
mod stopping;
mod stored_data;
mod timing;
mod upgrade;
