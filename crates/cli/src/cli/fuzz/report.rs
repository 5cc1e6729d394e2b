//! Prints the report of `raftarium fuzz`.

use std::time::Duration;

use super::FailedSeed;
use crate::cli::output::Output;
use crate::fuzz::counts::{Counts, Tally};
use crate::raft::rules::{RULES, Rules};
use crate::words::modified;

/// The maximum number of faults listed after the first, which is printed as a script.
const MAX_LISTED_FAULTS: usize = 20;

/// Prints the faults found.
pub(crate) fn print_faults(output: &mut Output, found: &[FailedSeed], rules: Rules) {
    let mark = disabled_rules_suffix(rules);
    let Some(first) = found.first() else { return };
    output.line(format!("# seed {}: {}{mark}\n{}", first.seed, first.text, first.script));
    for other in found.iter().skip(1).take(MAX_LISTED_FAULTS) {
        output.line(format!("# seed {} too: {}{mark}", other.seed, other.text));
    }
}

/// Returns a suffix that names the rules that are off, if any.
fn disabled_rules_suffix(rules: Rules) -> String {
    modified(rules).map_or_else(String::new, |mark| format!(" ({mark})"))
}

/// Prints the statistics.
pub(crate) fn print_counts(output: &mut Output, counts: &Counts, rules: Rules, took: Duration, all: bool) {
    let rate = u128::from(counts.events) * 1_000 / took.as_millis().max(1);
    let (worlds, events, not_decided) = (counts.worlds, counts.events, counts.not_decided);
    let (seconds, tenths) = (took.as_secs(), took.subsec_millis() / 100);
    let (stopped, mark) = (if all { "" } else { ", stopped before the end" }, disabled_rules_suffix(rules));
    output.line(format!(
        "{worlds} seeds, {events} events in {seconds}.{tenths} s: {rate} events/s{stopped}{mark}"
    ));
    output.line(format!("linearizability not decided: {not_decided}"));
    print_tally(output, "worlds with", &counts.features);
    print_tally(output, "done", &counts.statements);
    print_tally(output, "came about", &counts.outcomes);
    print_tally(output, "progress", &counts.progress);
    let rules: Tally = RULES.iter().zip(&counts.rules).map(|(info, count)| (info.id, *count)).collect();
    print_tally(output, "rules that decided", &rules);
}

fn print_tally(output: &mut Output, title: &str, tally: &Tally) {
    output.line(format!("\n{title}"));
    let width = tally.keys().map(|name| name.chars().count()).max().unwrap_or(0);
    for (name, count) in tally {
        output.line(format!("  {name:width$}  {count}"));
    }
}
