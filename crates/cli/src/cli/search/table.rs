//! `raftarium search --table`: runs a search with each rule switched off in turn.

use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};

use super::{Arguments, format_seconds, protected_invariant, run};
use crate::cli::output::Output;
use crate::raft::rules::{RULES, RuleInfo};

/// Runs one search per rule that can be switched off, and prints a row for each.
pub fn print(arguments: &Arguments, stop: &AtomicBool) -> ExitCode {
    let head = format_row(["rule", "breaks", "events", "messages", "servers", "runs", "time"]);
    let rules = RULES.iter().filter(|info| info.breaks.is_some());
    print_rows(head, rules, stop, |info| Ok(row(arguments, info, stop)))
}

/// Prints a table as its searches finish. `search` returns a rule's row, and whether it has found a run.
pub(super) fn print_rows(
    head: String,
    rules: impl Iterator<Item = &'static RuleInfo>,
    stop: &AtomicBool,
    search: impl Fn(&RuleInfo) -> Result<(String, bool), String>,
) -> ExitCode {
    let mut output = Output::new();
    output.line(head);
    let (mut found, mut all) = (0, 0);
    for info in rules {
        let Ok((row, is_found)) = search(info).inspect_err(|why| eprintln!("{why}")) else {
            return ExitCode::from(2);
        };
        if stop.load(Ordering::Relaxed) {
            output.line("stopped before the end");
            break;
        }
        all += usize::from(protected_invariant(info).is_some());
        found += usize::from(is_found);
        output.line(row);
        output.flush();
    }
    output.line(format!("{found} of {all} rules that guard an invariant"));
    ExitCode::from(u8::from(found < all))
}

fn row(arguments: &Arguments, info: &RuleInfo, stop: &AtomicBool) -> (String, bool) {
    let breaks = info.breaks.unwrap_or_default();
    if protected_invariant(info).is_none() {
        return (format_row([info.id, breaks, "-", "-", "-", "-", "-"]), false);
    }
    let done = run(arguments.task(Some(info.rule)), stop);
    let found = done.search.found();
    let [events, messages, servers] = found.as_ref().map_or(["-"; 3].map(String::from), |it| {
        [it.length.events.to_string(), it.length.messages.to_string(), it.setup.servers.to_string()]
    });
    let (runs, time) = (done.search.runs().to_string(), format_seconds(done.elapsed));
    (format_row([info.id, breaks, &events, &messages, &servers, &runs, &time]), found.is_some())
}

fn format_row([rule, breaks, events, messages, servers, runs, time]: [&str; 7]) -> String {
    format!("{rule:<30} {breaks:<28} {events:>6} {messages:>8} {servers:>7} {runs:>7} {time:>7}")
}
