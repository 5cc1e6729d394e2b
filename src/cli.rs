//! The command line of [`raftarium_cli`], with the page that `build.rs` has chosen for it.

use std::process::ExitCode;

use raftarium_cli::cli::{Page, run_with_page};

/// Parses the arguments and runs the subcommand.
pub fn main() -> ExitCode {
    run_with_page(include!(concat!(env!("OUT_DIR"), "/page.rs")))
}
