//! `in-one-browser COMMAND…` runs a command whose journeys all share one browser.

use std::process::{Command, ExitCode};

fn main() -> ExitCode {
    let mut words = std::env::args_os().skip(1);
    let program = words.next().expect("a command");
    match journeys::in_one_browser(Command::new(program).args(words)).success() {
        true => ExitCode::SUCCESS,
        false => ExitCode::FAILURE,
    }
}
