//! `raftarium judge PATH…`: names the first broken rule in each message log of another Raft, and gives hints.

pub(super) mod processes;
mod report;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use indicatif::{ProgressBar, ProgressStyle};
use rayon::prelude::*;

use super::file;
use super::output::Output;
use crate::foreign::{Corrections, Rule, Run, Symptom, Verdict};
use crate::script::error::escaped;
use processes::Files;

const MAX_LOG_BYTES: usize = 200 << 20;
/// The number of logs that are judged at once. It bounds the memory, and lets results appear in order.
const MAX_PARALLEL_LOGS: usize = 32;
/// The number of files that the summary names for each rule.
const MAX_LISTED_FILES: usize = 3;

/// The arguments of `raftarium judge`.
#[derive(Debug, Args)]
pub struct Judge {
    /// Logs, plain or gzip, or folders with *.jsonl and *.jsonl.gz; `-` is the standard input. The files of
    /// one run's processes are judged together.
    #[arg(required = true, value_name = "PATH")]
    paths: Vec<PathBuf>,
    /// Print one JSON object for each log.
    #[arg(long)]
    json: bool,
    /// Say what your code calls an RPC or a field, as in `AppendEntries=SyncLog` or
    /// `AppendEntries.prevLogIndex=Before`.
    #[arg(long = "name", value_name = "PAPER=YOURS")]
    names: Vec<String>,
}

/// What is kept of a judged log.
struct Outcome {
    name: String,
    verdict: Verdict,
    rule: Option<Rule>,
    symptoms: Vec<Symptom>,
    is_silent: bool,
    text: String,
}

/// Judges all logs, and prints each verdict and a summary.
pub fn judge(arguments: &Judge) -> ExitCode {
    let mut corrections = Corrections::default();
    for name in &arguments.names {
        let pair =
            name.split_once('=').ok_or_else(|| "write it as AppendEntries.entries=YourField".to_owned());
        if let Err(why) = pair.and_then(|(ours, theirs)| corrections.add(ours, theirs)) {
            eprintln!("--name {}: {why}", escaped(name));
            return ExitCode::from(2);
        }
    }
    let logs = processes::group(arguments.paths.iter().flat_map(|path| find_logs(path)));
    let style = ProgressStyle::with_template("{bar:30} {pos} of {len} logs, {eta} left");
    let bar = ProgressBar::new(logs.len() as u64)
        .with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
    let (mut output, mut outcomes) = (Output::new(), Vec::new());
    bar.tick();
    for logs in logs.chunks(MAX_PARALLEL_LOGS) {
        let judged = logs.par_iter().map(|files| judge_file(files, &corrections, arguments.json));
        let judged: Vec<Outcome> = judged.inspect(|_| bar.inc(1)).collect();
        bar.suspend(|| {
            judged.iter().for_each(|outcome| output.line(&outcome.text));
            output.flush();
        });
        outcomes.extend(judged);
    }
    bar.finish_and_clear();
    if !arguments.json {
        output.line(summarize(&outcomes));
    }
    let has = |verdict| outcomes.iter().any(|outcome| outcome.verdict == verdict);
    ExitCode::from(match has(Verdict::Broken) {
        true => 1,
        false if has(Verdict::PartlyRead) || has(Verdict::Unread) => 2,
        false => 0,
    })
}

/// Returns a file, or the logs in a folder and below it in the order of their names. A folder that can't be read or has
/// no logs is returned with the reason.
fn find_logs(path: &Path) -> Vec<(PathBuf, Option<String>)> {
    if !path.is_dir() {
        return vec![(path.into(), None)];
    }
    let (mut folders, mut logs) = (vec![path.to_owned()], Vec::new());
    while let Some(folder) = folders.pop() {
        match fs::read_dir(&folder).and_then(Iterator::collect::<Result<Vec<_>, _>>) {
            Err(error) => logs.push((folder, Some(format!("cannot be read: {error}")))),
            Ok(entries) => {
                for entry in entries {
                    let name = entry.file_name().to_string_lossy().to_lowercase();
                    // A link to a folder isn't followed, because it may lead back here.
                    if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                        folders.push(entry.path());
                    } else if name.ends_with(".jsonl") || name.ends_with(".jsonl.gz") {
                        logs.push((entry.path(), None));
                    }
                }
            }
        }
    }
    logs.sort();
    if logs.is_empty() {
        logs.push((path.into(), Some("has no files that end in .jsonl or .jsonl.gz".into())));
    }
    logs
}

fn judge_file(files: &Files, corrections: &Corrections, is_json: bool) -> Outcome {
    let (path, bytes) = (&files.first, files.read(MAX_LOG_BYTES));
    let run = bytes
        .and_then(|bytes| Run::judge(bytes, MAX_LOG_BYTES, file::decode, corrections).map_err(String::from));
    let name = escaped(&path.display().to_string());
    Outcome {
        verdict: run.as_ref().map_or(Verdict::Unread, Run::verdict),
        rule: run.as_ref().ok().and_then(|run| Some(run.fault.as_ref()?.rule)),
        symptoms: run.iter().flat_map(|run| &run.hints).map(|hint| hint.symptom).collect(),
        is_silent: run.as_ref().is_ok_and(Run::is_silent),
        text: match (&run, is_json) {
            (_, true) => report::to_json(&path.display().to_string(), &run).to_string(),
            (Ok(run), false) => report::describe(&escaped(&files.name()), run),
            (Err(why), false) => format!("{}: {why}", escaped(&files.name())),
        },
        name,
    }
}

/// Groups the runs by their first broken rule and by their hints, the most frequent first.
fn summarize(outcomes: &[Outcome]) -> String {
    let mut groups: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for outcome in outcomes {
        groups.entry((outcome.verdict, outcome.rule, outcome.is_silent)).or_default().push(&outcome.name);
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.sort_by_key(|((verdict, ..), names)| (*verdict, std::cmp::Reverse(names.len())));
    let mut lines = Vec::new();
    if outcomes.len() > 1 {
        lines.push(format!("\n{} runs:", outcomes.len()));
        for ((verdict, rule, is_silent), names) in &groups {
            let title = if *is_silent { report::SILENT } else { report::title(*verdict) };
            lines.push(summarize_group(
                rule.map_or(title, |rule| rule.info().id),
                names,
                *verdict != Verdict::Clean,
            ));
        }
        lines.extend(summarize_hints(outcomes));
    }
    if outcomes.iter().any(|outcome| outcome.verdict == Verdict::Clean) {
        lines.push("\nMessages don't show every mistake, and another run may take another path.".into());
    }
    if let Some(outcome) = outcomes.iter().find(|outcome| outcome.rule.is_some() && outcome.name != "-") {
        lines.push(format!("\nTo watch a fault happen: raftarium open {}", outcome.name));
    } else if let Some(outcome) =
        outcomes.iter().find(|outcome| !outcome.symptoms.is_empty() && outcome.name != "-")
    {
        lines.push(format!("\nTo see a hint's messages: raftarium open {}", outcome.name));
    }
    lines.join("\n")
}

fn summarize_group(title: &str, names: &[&str], is_listed: bool) -> String {
    let more = if names.len() > MAX_LISTED_FILES { ", …" } else { "" };
    let listed = format!("{}{more}", names[..names.len().min(MAX_LISTED_FILES)].join(", "));
    format!("{:6}  {title:24} {}", names.len(), if is_listed { &listed } else { "" }).trim_end().to_owned()
}

/// Returns a heading and a line for each symptom; empty if no run has a hint.
fn summarize_hints(outcomes: &[Outcome]) -> Vec<String> {
    let mut groups: BTreeMap<Symptom, Vec<&str>> = BTreeMap::new();
    for outcome in outcomes {
        outcome.symptoms.iter().for_each(|symptom| groups.entry(*symptom).or_default().push(&outcome.name));
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.sort_by_key(|(_, names)| std::cmp::Reverse(names.len()));
    let hinted = outcomes.iter().filter(|outcome| !outcome.symptoms.is_empty()).count();
    let heading = (hinted > 0).then(|| format!("\nHints, in {hinted} of them:"));
    heading
        .into_iter()
        .chain(groups.iter().map(|(symptom, names)| summarize_group(symptom.info().id, names, true)))
        .collect()
}
