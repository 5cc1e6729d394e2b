//! The verdict on one log, as text and as JSON.

use serde_json::{Value, json};

use crate::foreign::log::{Log, Outcome, StepId};
use crate::foreign::{Fault, Hint, Matching, Run, Verdict, seconds};

/// The number of lines that show how names were matched.
const MAX_MATCHINGS: usize = 12;

/// The title of a run without any request.
pub(super) const SILENT: &str = "nobody sent anything";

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
        (None, _) if run.is_silent() => vec![format!("{name}: {SILENT}")],
        (None, Verdict::Unread) => {
            vec![format!("{name}: not read: it has no request of Raft that was understood")]
        }
        (None, Verdict::PartlyRead) => {
            vec![format!("{name}: partly read; no broken rule found in that part")]
        }
        (None, _) => vec![format!("{name}: {} in {lines} lines", title(verdict))],
    };
    text.extend(run.limits.iter().map(|limit| format!("  Note: {limit}.")));
    text.extend(run.describe_fields().iter().map(|sentence| format!("  {sentence}")));
    let suggestions = run.suggestions();
    let unread = run.unread();
    if !suggestions.is_empty() || !unread.is_empty() && run.describe_fields().is_empty() {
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
        let options: String = suggestions
            .iter()
            .take(MAX_MATCHINGS)
            .map(|(ours, theirs)| format!(" --name {ours}={theirs}"))
            .collect();
        text.extend(
            (!options.is_empty()).then(|| format!("  To correct a name, add an option such as{options}")),
        );
    }
    if matches!(verdict, Verdict::Clean | Verdict::PartlyRead) {
        text.push(format!("  {}", run.progress().sentences.join(" ")));
    }
    match run.log.outcome {
        Some(Outcome::Failed) => text.push("  The test failed.".into()),
        Some(Outcome::Panic) => text.push("  The program panicked.".into()),
        Some(Outcome::Passed) if run.fault.is_some() || !run.hints.is_empty() => {
            text.push("  The test passed.".into())
        }
        Some(Outcome::Passed) | None => {}
    }
    text.extend(run.hints.iter().flat_map(|hint| describe_hint(&run.log, hint)));
    text.join("\n")
}

fn describe_evidence(log: &Log, step: StepId) -> String {
    format!("    {}: {}", log.place(step), log.describe(step).join("\n      "))
}

fn describe_hint(log: &Log, hint: &Hint) -> Vec<String> {
    let (info, step) = (hint.symptom.info(), log.steps[hint.step]);
    let mut text = vec![format!("  Hint: {} on line {}, at {}", info.id, step.line, seconds(step.at))];
    text.push(format!("    {}", hint.text));
    text.extend(
        hint.evidence.iter().map(|step| format!("  {}", describe_evidence(log, *step).replace('\n', "\n  "))),
    );
    text.push(format!("    The paper: {}", info.paper));
    text.push(format!("    Usual mistakes: {}", info.mistake));
    text
}

fn describe_fault(name: &str, run: &Run, fault: &Fault) -> Vec<String> {
    let (rule, step) = (fault.rule.info(), run.log.steps[fault.step]);
    let time = if run.log.is_merged { String::new() } else { format!(", at {}", seconds(step.at)) };
    let mut text = vec![format!("{name}: {} on {}{time}", rule.id, run.log.place(fault.step))];
    text.push(format!("  {}", fault.text));
    text.extend(fault.evidence.iter().map(|step| describe_evidence(&run.log, *step)));
    text.extend(fault.assumption.map(|assumption| format!("  Assumption: {assumption}")));
    text.push(format!("  The paper: {}", rule.paper));
    text.push(format!("  Usual mistake: {}", rule.mistake));
    text
}

pub(super) fn to_json(file: &str, run: &Result<Run, String>) -> Value {
    let run = match run {
        Ok(run) => run,
        Err(why) => return json!({ "file": file, "verdict": "unread", "error": why, "hints": [] }),
    };
    let (log, verdict) = (&run.log, run.verdict());
    let message = |step: &usize| {
        let mut message = json!({ "line": log.steps[*step].line, "text": log.describe(*step).join("; ") });
        log.file_of(*step).into_iter().for_each(|file| message["file"] = file.into());
        message
    };
    let hint = |hint: &Hint| {
        let (info, step) = (hint.symptom.info(), log.steps[hint.step]);
        json!({
            "id": info.id,
            "line": step.line,
            "at": step.at,
            "server": log.servers[hint.server],
            "text": hint.text,
            "evidence": hint.evidence.iter().map(message).collect::<Vec<_>>(),
            "paper": info.paper,
            "mistake": info.mistake,
        })
    };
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
        "notes": ([run.limits.clone(), run.describe_fields(), Vec::from_iter(run.is_silent().then(|| SILENT.into()))].concat()),
        "matching": log.matchings.iter().map(Matching::describe).collect::<Vec<_>>(),
        "progress": run.progress().sentences,
        "outcome": log.outcome.map(|outcome| match outcome {
            Outcome::Passed => "passed",
            Outcome::Failed => "failed",
            Outcome::Panic => "panic",
        }),
        "hints": run.hints.iter().map(hint).collect::<Vec<_>>(),
    });
    if let Some(fault) = &run.fault {
        let (rule, step) = (fault.rule.info(), log.steps[fault.step]);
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
