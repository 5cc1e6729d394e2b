//! `raftarium tap FOLDER`: makes the network of MIT's 6.824 / 6.5840 labs write message logs, or undoes that.

mod tester;

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;

use super::destination::Destination;
use super::file;
use super::output::Output;
use crate::script::error::escaped;
use tester::Tester;

const TAP: &str = include_str!("tap/tap.go");
const TAP_FILE: &str = "raftarium_tap.go";
const MAX_SOURCE_BYTES: usize = 1 << 20;

/// The fields of `reqMsg` and `replyMsg` that the tap uses.
const FIELDS: [[&str; 2]; 6] = [
    ["endname", "interface{}"],
    ["svcMeth", "string"],
    ["args", "[]byte"],
    ["replyCh", "chan"],
    ["ok", "bool"],
    ["reply", "[]byte"],
];

/// The arguments of `raftarium tap`.
#[derive(Debug, Args)]
pub struct Tap {
    /// The folder that has labrpc.go, such as src/labrpc.
    #[arg(value_name = "FOLDER")]
    folder: PathBuf,
    /// Remove the tap again.
    #[arg(long)]
    undo: bool,
    /// Replace a file called raftarium_tap.go even if it isn't the tap.
    #[arg(long, conflicts_with = "undo")]
    force: bool,
}

/// Adds or removes the tap, and says what it did.
pub fn tap(arguments: &Tap) -> ExitCode {
    let is_file = arguments.folder.extension().is_some_and(|extension| extension == "go");
    let network = if is_file { arguments.folder.clone() } else { arguments.folder.join("labrpc.go") };
    let name = escaped(&network.display().to_string());
    match change_files(&network, arguments) {
        Ok(done) => {
            Output::new().line(format_args!("{name}: {done}"));
            ExitCode::SUCCESS
        }
        Err(why) => {
            eprintln!("{name}: {why}");
            ExitCode::from(2)
        }
    }
}

/// Returns the hint that tells a student how to record a test. In the 2026 version of the labs, each server is a
/// separate program that only `make` rebuilds, so plain `go test` would test the student's previous code.
fn describe_next_step(network: &Path) -> &'static str {
    match network.with_file_name("../main/raft1d.go").is_file() {
        true => {
            "In the labs' folder src, record a test with `RAFT_TAP=logs make RUN=\"-run 3A\" raft1`, then run \
             `raftarium judge raft1/logs`. Plain `go test` would test your previous code."
        }
        false => "Record a test with `RAFT_TAP=logs go test`, then run `raftarium judge logs`.",
    }
}

fn change_files(network: &Path, &Tap { undo: is_undo, force, .. }: &Tap) -> Result<String, String> {
    let next = describe_next_step(network);
    let old = String::from_utf8(file::read_bytes(network, MAX_SOURCE_BYTES)?)
        .map_err(|_| "is not UTF-8 text, which Go requires. Save it as UTF-8")?;
    let tap = network.with_file_name(TAP_FILE);
    let old_tap = match fs::read(&tap) {
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        read => Some(read.map_err(|error| format!("{TAP_FILE} cannot be read: {error}"))?),
    };
    let is_tap = |old: &Vec<u8>| old.starts_with(TAP.lines().next().unwrap_or_default().as_bytes());
    if !force && !old_tap.as_ref().is_none_or(is_tap) {
        return Err(format!(
            "{TAP_FILE} beside it isn't the tap. Nothing was changed. Rename that file, or replace it with --force."
        ));
    }
    let bare = remove_calls(&old);
    let tester = Tester::read(network, is_undo)?;
    // The file without the calls compiles, but not the calls without the file.
    if is_undo {
        if bare == old && old_tap.is_none() && !tester.changes() {
            return Ok("has no tap. Nothing was changed.".into());
        }
        tester.write()?;
        write(network, &bare)?;
        old_tap
            .map_or(Ok(()), |_| fs::remove_file(&tap))
            .map_err(|error| format!("{TAP_FILE} cannot be removed: {error}"))?;
        return Ok("the tap is removed.".into());
    }
    let new = add_calls(&bare)
        .map_err(|why| format!("isn't the labs' network as we know it: {why}. Nothing was changed."))?;
    if new == old && old_tap.as_deref() == Some(TAP.as_bytes()) && !tester.changes() {
        return Ok(format!("has the tap already.\n{}\n{next}", tester.describe()));
    }
    write(&tap, TAP)?;
    write(network, &new).inspect_err(|_| _ = old_tap.is_none().then(|| fs::remove_file(&tap)))?;
    tester.write()?;
    Ok(format!("added six lines, and {TAP_FILE} beside it.\n{}\n{next}", tester.describe()))
}

fn write(path: &Path, text: &str) -> Result<(), String> {
    Destination::new(path)?.write(text.as_bytes())
}

/// Returns the source without the lines that [`add_calls`] adds.
fn remove_calls(source: &str) -> String {
    let is_call = |line: &&str| {
        let call = line.trim().split_once("= ").map_or(line.trim(), |(_, call)| call);
        let names = ["tapSend(", "tapHandle(", "tapConnect(", "tapLink(", "tapServer("];
        names.iter().any(|name| call.starts_with(name))
    };
    source.split_inclusive('\n').filter(|line| !is_call(line)).collect()
}

/// A method of `Network`.
struct Method<'a> {
    /// The receiver's name, and then those of the parameters.
    names: Vec<&'a str>,
    /// The numbers of its first line and its closing brace.
    first: usize,
    last: usize,
}

impl<'a> Method<'a> {
    fn find(lines: &[&'a str], name: &str, parameters: usize) -> Result<Method<'a>, String> {
        let parse = |(first, line): (usize, &&'a str)| {
            let (receiver, rest) = line.strip_prefix("func (")?.split_once(" *Network) ")?;
            let (_, rest) = rest.split_once('(').filter(|(found, _)| found.eq_ignore_ascii_case(name))?;
            let (list, _) = rest.split_once(')').filter(|(_, rest)| rest.trim_start().starts_with('{'))?;
            let names =
                [receiver].into_iter().chain(list.split(',').filter_map(|one| one.split_whitespace().next()));
            let last = first + lines[first..].iter().position(|line| line.starts_with('}'))?;
            let is_whole = !lines[first + 1..last].iter().any(|line| line.starts_with("func "));
            Some(Method { names: names.collect(), first, last })
                .filter(|found| is_whole && found.names.len() == parameters + 1)
        };
        lines
            .iter()
            .enumerate()
            .find_map(parse)
            .ok_or_else(|| format!("it has no method {name} of the usual form"))
    }
}

/// Returns the source with the six calls, or what is missing.
fn add_calls(source: &str) -> Result<String, String> {
    let lines: Vec<&str> = source.split_inclusive('\n').collect();
    let has = |words: [&str; 2]| {
        lines.iter().any(|line| line.replace(" any", " interface{}").split_whitespace().take(2).eq(words))
    };
    if let Some([missing, _]) = [["package", "labrpc"]].into_iter().chain(FIELDS).find(|words| !has(*words)) {
        return Err(format!("it has no `{missing}` of the usual form"));
    }
    let process = Method::find(&lines, "processReq", 1)?;
    let (network, request) = (process.names[0], process.names[1]);
    // r := server.dispatch(req)
    // ech <- r
    let dispatch = (process.first..process.last).find_map(|at| {
        let (reply, call) = lines[at].trim().split_once(" := ")?;
        let (server, _) = call.split_once(".dispatch(")?;
        let passes_on = |line: &&str| Some(line.trim().strip_suffix(reply)?.strip_suffix(" <- ")?.to_owned());
        let channel = lines[at + 1..process.last].iter().take(3).find_map(passes_on)?;
        Some((at, format!("{channel} := tapHandle({network}, {request}, {server}, {channel})")))
    });
    let mut calls = vec![
        (process.first + 1, format!("{request} = tapSend({network}, {request})")),
        dispatch.ok_or("its processReq doesn't call dispatch as usual")?,
    ];
    for (name, parameters, call, rest) in [
        ("Connect", 2, "tapConnect", ""),
        ("Enable", 2, "tapLink", ""),
        ("AddServer", 2, "tapServer", ""),
        ("DeleteServer", 1, "tapServer", ", nil"),
    ] {
        let method = Method::find(&lines, name, parameters)?;
        calls.push((method.last, format!("{call}({}{rest})", method.names.join(", "))));
    }
    Ok(insert_lines(&lines, &calls))
}

/// Joins lines, and puts each new one before the line with its number, indented like that line.
fn insert_lines(lines: &[&str], new: &[(usize, String)]) -> String {
    let line_end = if lines.iter().any(|line| line.ends_with("\r\n")) { "\r\n" } else { "\n" };
    let with_new = |(at, line): (usize, &&str)| {
        let indent = Some(&line[..line.len() - line.trim_start_matches([' ', '\t']).len()])
            .filter(|indent| !indent.is_empty());
        let new = new.iter().find(|(before, _)| *before == at);
        new.map_or(String::new(), |(_, new)| format!("{}{new}{line_end}", indent.unwrap_or("\t"))) + line
    };
    lines.iter().enumerate().map(with_new).collect()
}
