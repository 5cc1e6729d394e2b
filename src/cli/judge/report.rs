//! The verdict on one log, as text and as JSON.

use serde_json::{Value, json};

use crate::foreign::{Fault, Matching, Run, Verdict, seconds};

/// The number of lines that show how names were matched.
const MAX_MATCHINGS: usize = 12;

pub(super) fn title(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Broken => "broken",
        Verdict::Clean => "no broken rule found",
        Verdict::PartlyRead => "partly read",
        Verdict::Unread => "not read",
    }
}

pub(super) fn describe(name: &str, run: &Run) -> String {
    let (verdict, lines) = (run.verdict(), run.log.lines);
    let mut text = match (&run.fault, verdict) {
        (Some(fault), _) => describe_fault(name, run, fault),
        (None, Verdict::Unread) => {
            vec![format!("{name}: not read: it has no request of Raft that was understood")]
        }
        (None, Verdict::PartlyRead) => {
            vec![format!("{name}: partly read; no broken rule found in that part")]
        }
        (None, _) => vec![format!("{name}: {} in {lines} lines", title(verdict))],
    };
    text.extend(run.limits.iter().map(|limit| format!("  Note: {limit}.")));
    let unread = run.unread();
    if !unread.is_empty() {
        let unread = unread[..unread.len().min(MAX_MATCHINGS)].join(", ");
        text.push(format!(
            "  Not understood: {unread}. The checks that need this are off. The names were matched like this:"
        ));
        text.extend(
            run.log
                .matchings
                .iter()
                .take(MAX_MATCHINGS)
                .map(|matching| format!("    {}", matching.describe())),
        );
        let example = run.log.matchings.iter().find_map(Matching::example);
        text.extend(example.map(|(ours, theirs)| {
            format!("  To correct a name, add an option such as --name {ours}={theirs}")
        }));
    }
    if matches!(verdict, Verdict::Clean | Verdict::PartlyRead) {
        text.push(format!("  {}", run.progress().sentences.join(" ")));
    }
    text.join("\n")
}

fn describe_fault(name: &str, run: &Run, fault: &Fault) -> Vec<String> {
    let (rule, step) = (fault.rule.info(), run.log.steps[fault.step]);
    let time = if run.log.is_merged { String::new() } else { format!(", at {}", seconds(step.at)) };
    let mut text = vec![format!("{name}: {} on {}{time}", rule.id, run.log.place(fault.step))];
    text.push(format!("  {}", fault.text));
    for step in &fault.evidence {
        text.push(format!("    {}: {}", run.log.place(*step), run.log.describe(*step).join("\n      ")));
    }
    text.extend(fault.assumption.map(|assumption| format!("  Assumption: {assumption}")));
    text.push(format!("  The paper: {}", rule.paper));
    text.push(format!("  Usual mistake: {}", rule.mistake));
    text
}

pub(super) fn to_json(file: &str, run: &Result<Run, String>) -> Value {
    let run = match run {
        Ok(run) => run,
        Err(why) => return json!({ "file": file, "verdict": "unread", "error": why }),
    };
    let (log, verdict) = (&run.log, run.verdict());
    let mut object = json!({
        "file": file,
        "verdict": match verdict {
            Verdict::Broken => "broken",
            Verdict::Clean => "clean",
            Verdict::PartlyRead => "partly-read",
            Verdict::Unread => "unread",
        },
        "name": log.name,
        "lines": log.lines,
        "unread": run.unread(),
        "notes": run.limits,
        "matching": log.matchings.iter().map(Matching::describe).collect::<Vec<_>>(),
        "progress": run.progress().sentences,
    });
    if let Some(fault) = &run.fault {
        let (rule, step) = (fault.rule.info(), log.steps[fault.step]);
        let message = |step: &usize| {
            let mut message =
                json!({ "line": log.steps[*step].line, "text": log.describe(*step).join("; ") });
            log.file_of(*step).into_iter().for_each(|file| message["file"] = file.into());
            message
        };
        let fields = [
            ("rule", json!(rule.id)),
            ("line", json!(step.line)),
            ("at", json!((!log.is_merged).then_some(step.at))),
            ("server", json!(log.servers[fault.server])),
            ("text", json!(fault.text)),
            ("evidence", fault.evidence.iter().map(message).collect()),
            ("assumption", json!(fault.assumption)),
            ("paper", json!(rule.paper)),
            ("mistake", json!(rule.mistake)),
        ];
        fields.into_iter().for_each(|(name, value)| object[name] = value);
    }
    object
}
