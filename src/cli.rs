//! The command line of [`raftarium_cli`], with the page that `build.rs` has chosen for it.

use std::process::ExitCode;

pub use raftarium_cli::cli::*;

/// Parses the arguments and runs the subcommand.
pub fn main() -> ExitCode {
    run_with_page(include!(concat!(env!("OUT_DIR"), "/page.rs")))
}
