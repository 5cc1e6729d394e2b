//! `raftarium search`: looks for a run that breaks an invariant.

mod bar;
mod every;
mod table;

use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use clap::Args;
use rayon::prelude::*;

use super::output::Output;
use super::stop::stopped_by_ctrl_c;
use crate::check::Invariant;
use crate::raft::rules::{Rule, RuleInfo};
use crate::search::{Job, Outcome, Search, Task};
use bar::Bar;

/// The arguments of `raftarium search`.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The rule to switch off. With all rules on, nothing should be found.
    #[arg(long = "break", value_name = "RULE", value_parser = parse_breakable_rule)]
    broken: Option<Rule>,
    /// Run the same search as --break, but with the rule on: nothing should be found.
    #[arg(long = "keep", value_name = "RULE", value_parser = parse_breakable_rule, conflicts_with = "broken")]
    kept: Option<Rule>,
    /// Switch off every rule in turn and print a table of what was found.
    #[arg(long, conflicts_with_all = ["broken", "kept"])]
    table: bool,
    /// The number of servers at the start, 1 to 7. By default several sizes are tried.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=7))]
    servers: Option<u16>,
    /// The maximum number of events per run, 1 to 1000 [default: 40; with --every, 4 actions].
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1000))]
    actions: Option<u16>,
    /// The maximum number of runs.
    #[arg(long, value_name = "RUNS", default_value_t = 400_000, value_parser = clap::value_parser!(u64).range(1..))]
    budget: u64,
    /// The random seed. The same seed gives the same result on any number of cores.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Try every possible order of events in a small cluster. The options below limit what may happen; raising one
    /// makes the search several times as long.
    #[arg(long, conflicts_with_all = ["kept", "budget", "seed"])]
    every: bool,
    #[command(flatten)]
    scope: every::ScopeArguments,
}

/// The default for `--actions` in a random search.
const DEFAULT_ACTIONS: u16 = 40;

/// Runs the search and prints the result.
pub fn search(arguments: &Arguments) -> ExitCode {
    let stop = stopped_by_ctrl_c();
    if arguments.every {
        return every::search(arguments, &stop);
    }
    if arguments.table {
        return table::print(arguments, &stop);
    }
    let rule = arguments.broken.or(arguments.kept);
    if let Some(info) = arguments.broken.map(Rule::info)
        && protected_invariant(info).is_none()
    {
        let (id, breaks) = (info.id, info.breaks.unwrap_or_default());
        eprintln!(
            "without {id} a cluster is {breaks}: that breaks progress and no invariant, so there is no such run to find"
        );
        return ExitCode::from(1);
    }
    let done = run(arguments.task(rule), &stop);
    let Some(found) = done.search.found() else {
        eprintln!("nothing found in {}", done.describe_effort());
        return ExitCode::from(1);
    };
    let mut output = Output::new();
    output.line(found.script().trim_end());
    output.flush();
    eprintln!("found in {}", done.describe_effort());
    ExitCode::SUCCESS
}

impl Arguments {
    fn task(&self, rule: Option<Rule>) -> Task {
        Task {
            rule,
            kept: self.kept.is_some(),
            // With the rule on, no invariant may break.
            target: rule.filter(|_| self.kept.is_none()).and_then(|rule| protected_invariant(rule.info())),
            servers: self.servers,
            actions: self.actions.unwrap_or(DEFAULT_ACTIONS).into(),
            budget: self.budget,
            seed: self.seed,
        }
    }
}

/// Returns the invariant that breaks without a rule.
fn protected_invariant(info: &RuleInfo) -> Option<Invariant> {
    info.breaks.and_then(Invariant::named)
}

/// A finished search.
struct FinishedSearch {
    search: Search,
    elapsed: Duration,
    /// Whether it was interrupted.
    interrupted: bool,
}

fn run(task: Task, stop: &AtomicBool) -> FinishedSearch {
    let began = Instant::now();
    let bar = Bar::new(&task);
    let mut search = Search::new(task);
    loop {
        let jobs = search.jobs();
        let work = |job: &Job| (!stop.load(Ordering::Relaxed)).then(|| job.work());
        let outcomes: Option<Vec<Outcome>> = jobs.par_iter().map(work).collect();
        let stopped = outcomes.is_none();
        outcomes.into_iter().for_each(|outcomes| search.record_outcomes(outcomes));
        if stopped || jobs.is_empty() {
            bar.finish();
            return FinishedSearch { search, elapsed: began.elapsed(), interrupted: stopped };
        }
        bar.update(&search);
    }
}

impl FinishedSearch {
    /// Describes the number of runs and the time taken.
    fn describe_effort(&self) -> String {
        let stopped = if self.interrupted { ", stopped before the end" } else { "" };
        format!("{} runs, {}{stopped}", self.search.runs(), format_seconds(self.elapsed))
    }
}

fn format_seconds(span: Duration) -> String {
    format!("{:.1} s", span.as_secs_f64())
}

fn parse_breakable_rule(text: &str) -> Result<Rule, String> {
    let rule = super::fuzz::parse_rule(text)?;
    if rule.info().breaks.is_none() {
        return Err("this rule cannot be switched off".into());
    }
    Ok(rule)
}
