//! `raftarium search --table`: runs a search with each rule switched off in turn.

use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};

use super::{Arguments, format_seconds, protected_invariant, run};
use crate::cli::output::Output;
use crate::raft::rules::{RULES, RuleInfo};

/// Runs one search per rule that can be switched off, and prints a row for each.
pub fn print(arguments: &Arguments, stop: &AtomicBool) -> ExitCode {
    let mut output = Output::new();
    output.line(format_row(["rule", "breaks", "events", "messages", "servers", "runs", "time"]));
    let (mut found, mut all) = (0, 0);
    for info in RULES.iter().filter(|info| info.breaks.is_some()) {
        let row = row(arguments, info, stop);
        if stop.load(Ordering::Relaxed) {
            output.line("stopped before the end");
            break;
        }
        all += usize::from(protected_invariant(info).is_some());
        found += usize::from(row[2] != "-");
        output.line(format_row(row.each_ref().map(String::as_str)));
        output.flush();
    }
    output.line(format!("{found} of {all} rules that guard an invariant"));
    ExitCode::from(u8::from(found < all))
}

fn row(arguments: &Arguments, info: &RuleInfo, stop: &AtomicBool) -> [String; 7] {
    let nothing = || "-".to_string();
    let breaks = info.breaks.unwrap_or_default().to_string();
    if protected_invariant(info).is_none() {
        return [info.id.into(), breaks, nothing(), nothing(), nothing(), nothing(), nothing()];
    }
    let done = run(arguments.task(Some(info.rule)), stop);
    let [events, messages, servers] = done.search.found().map_or_else(
        || [nothing(), nothing(), nothing()],
        |found| {
            let length = found.length;
            [length.events.to_string(), length.messages.to_string(), found.setup.servers.to_string()]
        },
    );
    [
        info.id.into(),
        breaks,
        events,
        messages,
        servers,
        done.search.runs().to_string(),
        format_seconds(done.elapsed),
    ]
}

fn format_row([rule, breaks, events, messages, servers, runs, time]: [&str; 7]) -> String {
    format!("{rule:<30} {breaks:<28} {events:>6} {messages:>8} {servers:>7} {runs:>7} {time:>7}")
}
