//! `raftarium linearize FILE…`: judges recorded histories.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;

use super::file;
use super::output::Output;
use crate::check::linearize::Verdict;
use crate::histories::{Judgement, judge_text};
use crate::script::error::escaped;

const MAX_FILE_BYTES: usize = 64 << 20;

/// The arguments of `raftarium linearize`.
#[derive(Debug, Args)]
pub struct Linearize {
    /// The histories; `-` is the standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// How many steps may be tried to find an order, for each key.
    #[arg(long, value_name = "STEPS", default_value_t = 3_000_000)]
    budget: usize,
    /// The value that the registers or counters of a Jepsen history start with, if not nil or 0.
    #[arg(long, value_name = "VALUE")]
    initial: Option<String>,
}

/// Judges all files, and prints one verdict each.
pub fn linearize(arguments: &Linearize) -> ExitCode {
    let mut output = Output::new();
    let (mut is_read, mut is_fine) = (true, true);
    let judge = |text: String| judge_text(&text, arguments.budget, arguments.initial.as_deref());
    for path in &arguments.files {
        let name = escaped(&path.display().to_string());
        match file::read_text(path, MAX_FILE_BYTES).and_then(judge) {
            Ok(Judgement { verdict, explanation: why }) => {
                is_fine &= verdict == Verdict::Linearizable;
                output.line(format!("{name}: {}", describe_verdict(verdict)));
                why.iter().for_each(|line| output.line(format!("  {line}")));
            }
            Err(why) => {
                is_read = false;
                eprintln!("{name}: {why}");
            }
        }
    }
    ExitCode::from(match (is_read, is_fine) {
        (false, _) => 2,
        (true, false) => 1,
        (true, true) => 0,
    })
}

fn describe_verdict(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Linearizable => "linearizable",
        Verdict::NotDecided => "not decided",
        Verdict::NotLinearizable => "not linearizable",
    }
}
