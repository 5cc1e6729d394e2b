//! `raftarium search --every --table`: runs an exhaustive search with each rule switched off in turn.
//!
//! Within the default limits, it finds no run for these:
//!
//! | rules | why |
//! |---|---|
//! | `persist-term`, `persist-vote`, `persist-entries` | a write takes no time, so a crash loses nothing |
//! | `new-disk-new-server` | no disk is lost |
//! | `lease-within-timeout`, `transfer-ends-lease`, `log-time` | time stands still |
//! | `session-once`, `unknown-is-not-failed` | no client retries |
//! | the other rules | the shortest run that is known is longer, or needs a second change, a second write or another late message |

use std::process::ExitCode;
use std::sync::atomic::AtomicBool;

use super::super::{Arguments, format_seconds, protected_invariant};
use super::explore;
use crate::cli::search::table::print_rows;
use crate::raft::rules::{RULES, RuleInfo};

/// Switches off every rule that guards an invariant, and prints a line about each.
pub fn print(arguments: &Arguments, stop: &AtomicBool) -> ExitCode {
    let head = format_row(["rule", "steps", "states", "time", "breaks"]);
    let rules = RULES.iter().filter(|info| protected_invariant(info).is_some());
    print_rows(head, rules, stop, |info| row(arguments, info, stop))
}

fn row(arguments: &Arguments, info: &RuleInfo, stop: &AtomicBool) -> Result<(String, bool), String> {
    let explored = explore(arguments.scope(Some(info.rule))?, stop)?;
    let steps = explored.counterexample.as_ref().map_or("-".into(), |found| found.steps.to_string());
    let broken = explored.counterexample.iter().flat_map(|found| &found.violated);
    let broken: Vec<&str> = broken.map(|invariant| invariant.id()).collect();
    let (states, took) = (explored.stats.states.to_string(), format_seconds(explored.stats.elapsed));
    let row = format_row([info.id, &steps, &states, &took, &broken.join(", ")]);
    Ok((row, explored.counterexample.is_some()))
}

fn format_row([rule, steps, states, time, breaks]: [&str; 5]) -> String {
    format!("{rule:<30} {steps:>5} {states:>8} {time:>7}  {breaks}").trim_end().to_owned()
}
