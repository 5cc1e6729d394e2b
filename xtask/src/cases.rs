//! Running a folder of scripts, `cargo xtask cases FOLDER`.
//!
//! `tests/cases.txt` lists the scripts that must exist and pass. The others are run too, and those that pass are named
//! so that they can be added. The list never shrinks.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

use crate::Outcome;
use crate::command::{build_command_line, built_program, command, root};

/// Ends a script that hangs. Normally a script takes less than a second.
const TIMEOUT: Duration = Duration::from_secs(600);

pub fn run_folder(folder: &Path) -> Outcome {
    build_command_line()?;
    let listed = required_cases()?;
    let found = find_scripts(folder)?;
    let (ours, others): (Vec<_>, Vec<_>) = found.iter().partition(|name| listed.contains(*name));
    let fails = |name: &&&String| !passes(&folder.join(name.as_str()), Stdio::inherit);
    let failed: Vec<_> = ours.iter().filter(fails).collect();
    let holding: Vec<_> =
        others.iter().filter(|name| passes(&folder.join(name.as_str()), Stdio::null)).collect();

    println!("{} of {} listed cases hold", ours.len() - failed.len(), listed.len());
    println!("{} of {} other cases hold", holding.len(), others.len());
    holding.iter().for_each(|name| println!("  holds, not listed in tests/cases.txt: {name}"));
    let missing: Vec<_> = listed.iter().filter(|name| !found.contains(*name)).collect();
    failed.iter().for_each(|name| println!("  fails: {name}"));
    missing.iter().for_each(|name| println!("  is not there: {name}"));
    match failed.is_empty() && missing.is_empty() {
        true => Ok(()),
        false => Err("a case that tests/cases.txt lists does not hold".into()),
    }
}

fn required_cases() -> Outcome<BTreeSet<String>> {
    let text = fs::read_to_string(root().join("tests/cases.txt"))
        .map_err(|error| format!("tests/cases.txt: {error}"))?;
    let names = text.lines().map(|line| line.split('#').next().unwrap_or("").trim());
    Ok(names.filter(|name| !name.is_empty()).map(str::to_owned).collect())
}

/// Returns the names of all `.raft` files below a folder, with `/` between their parts.
fn find_scripts(folder: &Path) -> Outcome<BTreeSet<String>> {
    let mut found = BTreeSet::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(current) = folders.pop() {
        let entries = fs::read_dir(&current).map_err(|error| format!("{}: {error}", current.display()))?;
        for path in entries.flatten().map(|entry| entry.path()) {
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|end| end == "raft") {
                found.insert(relative_name(folder, &path));
            }
        }
    }
    Ok(found)
}

fn relative_name(folder: &Path, path: &Path) -> String {
    let rest = path.strip_prefix(folder).unwrap_or(path);
    let parts = rest.components().map(|part| part.as_os_str().to_string_lossy());
    parts.collect::<Vec<_>>().join("/")
}

/// Runs a script and returns whether it passes. Its output goes to `print`.
fn passes(script: &Path, print: fn() -> Stdio) -> bool {
    let script = script.canonicalize().unwrap_or_else(|_| script.to_owned());
    let mut raftarium = command(built_program("raftarium"));
    raftarium.arg("run").arg(script).stdin(Stdio::null()).stdout(print()).stderr(print());
    raftarium.spawn().is_ok_and(succeeds_in_time)
}

fn succeeds_in_time(mut child: Child) -> bool {
    let start = Instant::now();
    loop {
        match child.try_wait() {
            Ok(Some(status)) => return status.success(),
            Ok(None) if start.elapsed() < TIMEOUT => std::thread::sleep(Duration::from_millis(5)),
            _ => {
                let _ = child.kill();
                let _ = child.wait();
                return false;
            }
        }
    }
}
