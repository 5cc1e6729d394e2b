//! The tap's lines in the labs' tester. They record what the servers apply, and whether the test passed.

use std::fs;
use std::path::{Path, PathBuf};

use super::{MAX_SOURCE_BYTES, insert_lines};
use crate::cli::file;

/// The end of each added line.
const MARK: &str = "// raftarium tap";

/// The files of the testers until 2024 and since 2025, from the folder above the network's. The one that makes a test is
/// written last, because from then on a log promises all applies.
const TESTERS: [&[&str]; 2] = [&["raft/config.go"], &["raft1/server.go", "raft1/test.go"]];

/// The lines to add to a file, each with the number of the line that it goes before.
type Calls = Vec<(usize, String)>;

struct Source {
    name: &'static str,
    path: PathBuf,
    old: String,
    new: String,
}

/// The tester's files as they are, and as they should be.
pub(super) struct Tester(Vec<Source>);

impl Tester {
    /// Reads the testers beside a network. One that isn't recognised is to have no calls.
    pub(super) fn read(network: &Path, is_undo: bool) -> Result<Tester, String> {
        let folder = network.with_file_name(".").canonicalize().unwrap_or_default();
        let Some(root) = folder.parent().filter(|_| folder.ends_with("labrpc")) else {
            return Ok(Tester(Vec::new()));
        };
        let mut all = Vec::new();
        for names in TESTERS {
            let mut sources = Vec::new();
            for name in names {
                sources.extend(Source::read(root, name)?);
            }
            if !is_undo {
                add_calls(&mut sources);
            }
            all.extend(sources);
        }
        Ok(Tester(all))
    }

    pub(super) fn changes(&self) -> bool {
        self.0.iter().any(|source| source.new != source.old)
    }

    pub(super) fn write(&self) -> Result<(), String> {
        self.0
            .iter()
            .filter(|source| source.new != source.old)
            .try_for_each(|source| super::write(&source.path, &source.new))
    }

    /// Says which files have calls.
    pub(super) fn describe(&self) -> String {
        let tapped = self.0.iter().filter(|source| source.new.contains(MARK));
        match tapped.map(|source| source.name).collect::<Vec<_>>().join(" and ").as_str() {
            "" => "No tester in ../raft or ../raft1 was recognised, so the logs won't say what is applied, or whether a test passed.".into(),
            names => format!("Marked lines in {names} record what is applied, and whether a test passed."),
        }
    }
}

impl Source {
    /// Reads a file, and removes its calls. Returns `None` if there is none, or if it has no calls and can't get any.
    fn read(root: &Path, name: &'static str) -> Result<Option<Source>, String> {
        let path = root.join(name);
        if !fs::metadata(&path).is_ok_and(|found| found.is_file()) {
            return Ok(None);
        }
        let bytes = file::read_bytes(&path, MAX_SOURCE_BYTES).map_err(|why| format!("{name} {why}"))?;
        match String::from_utf8(bytes) {
            Ok(old) => {
                let new = old.split_inclusive('\n').filter(|line| !line.trim_end().ends_with(MARK)).collect();
                Ok(Some(Source { name, path, old, new }))
            }
            Err(error) if String::from_utf8_lossy(error.as_bytes()).contains(MARK) => Err(format!(
                "{name} is not UTF-8 text, which Go requires. Save it as UTF-8. Nothing was changed."
            )),
            Err(_) => Ok(None),
        }
    }

    fn lines(&self) -> Vec<&str> {
        self.new.split_inclusive('\n').collect()
    }
}

/// Adds the calls to the files of one tester, unless some have no place.
fn add_calls(sources: &mut [Source]) {
    let files: Vec<Vec<&str>> = sources.iter().map(Source::lines).collect();
    // Since 2026 the appliers run in other processes, and report to the tester.
    let has_reports = files.iter().any(|lines| !find_reports(lines).is_empty());
    let find_applies = if has_reports { find_reports } else { find_appliers };
    let Some(import) = files.iter().flatten().find_map(|line| imported_network(line)) else { return };
    if files.iter().all(|lines| find_applies(lines).is_empty())
        || files.iter().all(|lines| find_test(lines).is_none())
    {
        return;
    }
    let tap = |lines: &Vec<&str>| {
        let mut calls = find_applies(lines);
        calls.extend(find_test(lines));
        if !calls.is_empty() && lines.iter().all(|line| imported_network(line).is_none()) {
            calls.push((lines.iter().position(|line| line.trim_end() == "import (")? + 1, import.into()));
        }
        calls.iter_mut().for_each(|(_, call)| *call = format!("{call} {MARK}"));
        Some(insert_lines(lines, &calls))
    };
    let texts: Option<Vec<String>> = files.iter().map(tap).collect();
    sources.iter_mut().zip(texts.unwrap_or_default()).for_each(|(source, text)| source.new = text);
}

/// Returns a line's code, without indentation and comment.
fn code(line: &str) -> &str {
    line.split_once("//").map_or(line, |(code, _)| code).trim()
}

/// Returns the quoted path if this line imports the network.
fn imported_network(line: &str) -> Option<&str> {
    let path = code(line).trim_start_matches("import ");
    (path.starts_with('"') && (path.ends_with("/labrpc\"") || path == "\"labrpc\"")).then_some(path)
}

/// Returns the call at the beginning of the function that makes a test.
fn find_test(lines: &[&str]) -> Option<(usize, String)> {
    let makers = ["func make_config(t *testing.T", "func makeTest(t *testing.T"];
    let is_maker =
        |line: &&str| makers.iter().any(|maker| line.starts_with(maker)) && code(line).ends_with('{');
    Some((lines.iter().position(is_maker)? + 1, "labrpc.TapTest(t)".into()))
}

/// Returns the calls where the apply channel is made and read; none unless both are found.
fn find_appliers(lines: &[&str]) -> Calls {
    let (mut channels, mut reads) = (Calls::new(), Calls::new());
    for (at, line) in lines.iter().enumerate() {
        if code(line).starts_with("applyCh := make(chan ") && code(line).ends_with(')') {
            channels.push((at + 1, "labrpc.TapChannel(applyCh)".into()));
        } else if code(line) == "for m := range applyCh {" {
            reads.push((at + 1, "labrpc.TapApply(applyCh, m)".into()));
            let depth = |line: &str| line.len() - line.trim_start().len();
            let body = lines[at + 1..]
                .iter()
                .take_while(|inner| code(inner).is_empty() || depth(inner) > depth(line));
            let snapshot = find_snapshot(&body.map(|inner| code(inner)).collect::<Vec<_>>());
            reads.extend(snapshot.map(|inner| (at + inner + 2, "labrpc.TapSnapshot(applyCh, m)".into())));
        }
    }
    if channels.is_empty() || reads.is_empty() { Calls::new() } else { [channels, reads].concat() }
}

/// Returns the line of an applier's loop that opens the block in which a snapshot counts. In 2021 and 2022, Raft may
/// still refuse it.
fn find_snapshot(body: &[&str]) -> Option<usize> {
    let find = |text| body.iter().position(|line| line.starts_with("if ") && line.contains(text));
    let condition = find(".CondInstallSnapshot(").or_else(|| find("if m.SnapshotValid {"))?;
    Some(condition + body[condition..].iter().position(|line| line.ends_with('{'))?)
}

/// Returns the calls in the methods that receive the servers' reports; none unless all are found.
fn find_reports(lines: &[&str]) -> Calls {
    let find = |method: &str| {
        let start = format!("func (ts *Test) {method}(i int, ");
        let (at, rest) =
            lines.iter().enumerate().find_map(|(at, line)| Some((at, line.strip_prefix(&start)?)))?;
        let (report, _) = rest.split_once(' ').filter(|_| code(rest).ends_with('{'))?;
        Some((at + 1, format!("labrpc.TapReport(ts.t, i, {report})")))
    };
    ["CheckLogs", "IngestLog", "ApplyErr"].into_iter().map(find).collect::<Option<_>>().unwrap_or_default()
}
