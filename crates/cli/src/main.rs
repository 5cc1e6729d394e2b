//! The command line for this package's tests, because cargo gives a test only the programs of its own package.

#![forbid(unsafe_code)]

use std::process::ExitCode;

use raftarium_cli::cli::{Page, run_with_page};

fn main() -> ExitCode {
    run_with_page(Page::Folder(concat!(env!("CARGO_MANIFEST_DIR"), "/../../dist")))
}
