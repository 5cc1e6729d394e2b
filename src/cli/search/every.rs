//! `raftarium search --every`: every run of a small world.

mod bar;
mod scope;
mod table;

use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use rayon::prelude::*;

use super::{Arguments, seconds};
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
        Ok(Explored { found: Some(found), effort }) => {
            let mut output = Output::new();
            output.line(found.script.trim_end());
            output.flush();
            eprintln!("found after {} steps: {effort}", found.steps);
            ExitCode::SUCCESS
        }
        Ok(Explored { found: None, effort }) => {
            eprintln!("no run breaks an invariant: {effort}");
            ExitCode::from(1)
        }
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

/// The result of an exploration.
struct Explored {
    found: Option<Counterexample>,
    effort: Effort,
}

/// Its size and duration.
struct Effort {
    states: usize,
    took: Duration,
    /// Whether it was interrupted.
    stopped: bool,
}

fn explore(scope: Scope, stop: &AtomicBool) -> Result<Explored, String> {
    let began = Instant::now();
    let bar = Bar::new();
    let mut exploration = Exploration::new(scope)?;
    loop {
        let jobs = exploration.jobs();
        let work = |job: &Job| (!stop.load(Ordering::Relaxed)).then(|| job.work());
        let outcomes: Option<Vec<Outcome>> = jobs.par_iter().map(work).collect();
        let stopped = outcomes.is_none();
        outcomes.into_iter().for_each(|outcomes| exploration.learn(outcomes));
        if stopped || jobs.is_empty() {
            bar.end();
            let effort = Effort { states: exploration.progress().states, took: began.elapsed(), stopped };
            return Ok(Explored { found: exploration.counterexample(), effort });
        }
        bar.show(exploration.progress());
    }
}

impl std::fmt::Display for Effort {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let stopped = if self.stopped { ", stopped before the end" } else { "" };
        write!(f, "{} states, {}{stopped}", self.states, seconds(self.took))
    }
}
