//! `raftarium fuzz --seeds A..B`: plays random runs on all cores.

mod bar;
mod coverage;
mod report;

use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::process::ExitCode;
use std::sync::atomic::Ordering;
use std::time::Instant;

use clap::Args;
use rayon::prelude::*;

use super::output::Output;
use super::stop::stopped_by_ctrl_c;
use crate::fuzz::counts::Counts;
use crate::fuzz::coverage::Coverage;
use crate::fuzz::{FuzzRun, Plan};
use crate::raft::rules::{Rule, Rules};
use crate::script::{Line, parse_line};
use crate::sim::settings::{Setting, Settings};
use crate::sim::statement::Statement;

use bar::Bar;

/// The arguments of `raftarium fuzz`.
#[derive(Debug, Args)]
pub struct Fuzz {
    /// The seeds, from A up to but not including B.
    #[arg(long, value_name = "A..B", value_parser = parse_seeds)]
    seeds: Range<u64>,
    /// The minimum number of events in the fault phase of each run.
    #[arg(long, value_name = "N", default_value_t = 2_000, value_parser = clap::value_parser!(u64).range(1..=10_000_000))]
    events: u64,
    /// Settings that every run starts with, written as after `set`.
    #[arg(long, value_name = "SETTINGS", value_parser = parse_settings, default_value = "")]
    settings: FixedSettings,
    /// Switch a rule off in every run; may be repeated.
    #[arg(long = "break", value_name = "RULE", value_parser = parse_rule)]
    broken: Vec<Rule>,
    /// Run only every n-th seed, starting with the i-th, to split the work over n machines.
    #[arg(long, value_name = "i/n", value_parser = parse_shard, default_value = "1/1")]
    shard: Shard,
    /// Continue after finding a fault.
    #[arg(long)]
    keep_going: bool,
    /// Use every statement, and change any setting at any moment.
    #[arg(long)]
    anything: bool,
    /// Fail if a statement, setting, message kind, rule, invariant, or pair of statement and setting was never
    /// exercised.
    #[arg(long)]
    coverage: bool,
}

/// The settings from `--settings`, already checked to be valid together.
#[derive(Clone, Debug)]
struct FixedSettings(Vec<Setting>);

/// One part of the seed range: part `number` (counted from 1) of `total`.
#[derive(Clone, Copy, Debug)]
struct Shard {
    number: u64,
    total: u64,
}

/// Seeds per batch. A fixed size makes the findings independent of the number of cores.
const SEEDS_PER_BATCH: usize = 256;

/// The results so far.
#[derive(Debug, Default)]
struct Results {
    counts: Counts,
    coverage: Coverage,
    failures: Vec<FailedSeed>,
}

/// A failing seed.
#[derive(Debug)]
struct FailedSeed {
    seed: u64,
    text: String,
    script: String,
}

/// Plays the seeds and prints the report.
pub fn fuzz(arguments: &Fuzz) -> ExitCode {
    let plan = Plan {
        events: arguments.events,
        settings: arguments.settings.0.clone(),
        broken: arguments.broken.clone(),
    };
    let seeds: Vec<u64> = arguments.seeds_in_shard().collect();
    let stop = stopped_by_ctrl_c();
    let (start, bar) = (Instant::now(), Bar::new(seeds.len() as u64));
    let (mut results, mut done) = (Results::default(), 0);
    for block in seeds.chunks(SEEDS_PER_BATCH) {
        let lives = block.par_iter().filter(|_| !stop.load(Ordering::Relaxed));
        let of_one = |seed: &u64| run_seed(&plan, *seed, arguments.anything, &bar);
        let of_block = lives.map(of_one).reduce(Results::default, Results::merge);
        results = results.merge(of_block);
        let is_over = stop.load(Ordering::Relaxed);
        if is_over || !results.failures.is_empty() && !arguments.keep_going {
            break;
        }
        done += block.len();
    }
    bar.finish();
    let mut output = Output::new();
    results.failures.sort_by_key(|found| found.seed);
    let rules = plan.broken.iter().fold(Rules::default(), |rules, rule| rules.without(*rule));
    report::print_faults(&mut output, &results.failures, rules);
    report::print_counts(
        &mut output,
        &results.counts,
        rules,
        start.elapsed(),
        done as u64 == seeds.len() as u64,
    );
    let is_covered = coverage::print(&mut output, &results, arguments.coverage);
    let has_gaps = arguments.coverage && !is_covered;
    ExitCode::from(u8::from(!results.failures.is_empty() || has_gaps))
}

impl Fuzz {
    fn seeds_in_shard(&self) -> impl Iterator<Item = u64> + use<> {
        let Shard { number, total } = self.shard;
        let first = self.seeds.start.saturating_add(number - 1);
        (first..self.seeds.end).step_by(total as usize)
    }
}

impl Results {
    fn merge(mut self, mut other: Results) -> Results {
        self.counts.add(&other.counts);
        self.coverage.add(&other.coverage);
        self.failures.append(&mut other.failures);
        self
    }
}

/// Plays one seed. A panic counts as a fault.
fn run_seed(plan: &Plan, seed: u64, anything: bool, bar: &Bar) -> Results {
    let mut results = Results::default();
    match if anything { FuzzRun::unrestricted(plan, seed) } else { FuzzRun::new(plan, seed) } {
        Ok(mut life) => {
            let fault = catch_unwind(AssertUnwindSafe(|| life.run(plan)));
            let found = match &fault {
                Ok(None) => None,
                Ok(Some(fault)) => Some((fault.text(), life.to_script(Some(fault)))),
                Err(_) => Some(("the program panicked".into(), life.to_script(None))),
            };
            results.counts.add(life.counts());
            results.coverage.add(life.coverage());
            results.failures.extend(found.map(|(text, script)| FailedSeed { seed, text, script }));
        }
        Err(refused) => {
            results.failures.push(FailedSeed { seed, text: refused.to_string(), script: String::new() })
        }
    }
    bar.record_seed(&results);
    results
}

// Argument parsers.

fn parse_seeds(text: &str) -> Result<Range<u64>, String> {
    let expected = || "expected A..B with A below B, such as 0..1000".to_owned();
    let (from, to) = text.split_once("..").ok_or_else(expected)?;
    let number = |text: &str| text.parse::<u64>().map_err(|_| expected());
    let seeds = number(from)?..number(to)?;
    if seeds.is_empty() { Err(expected()) } else { Ok(seeds) }
}

fn parse_settings(text: &str) -> Result<FixedSettings, String> {
    if text.trim().is_empty() {
        return Ok(FixedSettings(Vec::new()));
    }
    match parse_line(&format!("set {text}")) {
        Ok(Some(Line::Act(Statement::Set(settings)))) => {
            Settings::default().set_all(&settings).map_err(|refused| refused.to_string())?;
            Ok(FixedSettings(settings))
        }
        Ok(_) => Err("expected settings, such as \"prevote=on loss=5%\"".into()),
        Err(error) => Err(error.message()),
    }
}

pub(super) fn parse_rule(text: &str) -> Result<Rule, String> {
    match parse_line(&format!("break {text}")) {
        Ok(Some(Line::Act(Statement::Break(rules)))) if rules.len() == 1 => Ok(rules[0]),
        Ok(_) => Err("expected one rule".into()),
        Err(error) => Err(error.message()),
    }
}

fn parse_shard(text: &str) -> Result<Shard, String> {
    let parts =
        text.split_once('/').and_then(|(number, total)| Some((number.parse().ok()?, total.parse().ok()?)));
    match parts {
        Some((number, total)) if 1 <= number && number <= total => Ok(Shard { number, total }),
        _ => Err("expected i/n with i from 1 to n, such as 1/8".into()),
    }
}
