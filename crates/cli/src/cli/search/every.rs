//! `raftarium search --every`: exhaustive search of a small cluster.

mod bar;
mod scope;
mod table;

use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use rayon::prelude::*;

use super::{Arguments, format_seconds};
use crate::cli::output::Output;
use crate::search::every::scope::Scope;
use crate::search::every::{Counterexample, Exploration, Job, Outcome};
use bar::Bar;

pub use scope::ScopeArguments;

/// Tries every run, and prints the shortest that breaks an invariant.
pub fn search(arguments: &Arguments, stop: &AtomicBool) -> ExitCode {
    if arguments.table {
        return table::print(arguments, stop);
    }
    match arguments.scope(arguments.broken).and_then(|scope| explore(scope, stop)) {
        Ok(ExplorationResult { counterexample: Some(found), stats }) => {
            let mut output = Output::new();
            output.line(found.script.trim_end());
            output.flush();
            eprintln!("found after {} steps: {stats}", found.steps);
            ExitCode::SUCCESS
        }
        Ok(ExplorationResult { counterexample: None, stats }) => {
            eprintln!("no run breaks an invariant: {stats}");
            ExitCode::from(1)
        }
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

/// The result of an exploration.
struct ExplorationResult {
    counterexample: Option<Counterexample>,
    stats: ExplorationStats,
}

/// The size and duration of an exploration.
struct ExplorationStats {
    states: usize,
    elapsed: Duration,
    /// Whether it was interrupted.
    interrupted: bool,
}

fn explore(scope: Scope, stop: &AtomicBool) -> Result<ExplorationResult, String> {
    let began = Instant::now();
    let bar = Bar::new();
    let mut exploration = Exploration::new(scope)?;
    loop {
        let jobs = exploration.jobs();
        let work = |job: &Job| (!stop.load(Ordering::Relaxed)).then(|| job.run());
        let outcomes: Option<Vec<Outcome>> = jobs.par_iter().map(work).collect();
        let stopped = outcomes.is_none();
        outcomes.into_iter().for_each(|outcomes| exploration.record_outcomes(outcomes));
        if stopped || jobs.is_empty() {
            bar.finish();
            let stats = ExplorationStats {
                states: exploration.progress().states,
                elapsed: began.elapsed(),
                interrupted: stopped,
            };
            return Ok(ExplorationResult { counterexample: exploration.counterexample(), stats });
        }
        bar.update(exploration.progress());
    }
}

impl std::fmt::Display for ExplorationStats {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let stopped = if self.interrupted { ", stopped before the end" } else { "" };
        write!(f, "{} states, {}{stopped}", self.states, format_seconds(self.elapsed))
    }
}
