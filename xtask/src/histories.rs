//! Judges a folder of recorded histories, `cargo xtask histories FOLDER`, or times that.
//!
//! The folder's `verdicts.json` has one line per file, `"name": true` if it is linearizable. Each file must be decided
//! within the default budget of `raftarium linearize`, which counts steps.

use std::fs;
use std::path::Path;
use std::process::Stdio;
use std::time::Instant;

use crate::Outcome;
use crate::command::{build_command_line, built_program, cargo, command, executable_name, root, run};

/// The number of histories that the benchmark lists.
const MAX_LISTED_HISTORIES: usize = 5;

pub fn check_folder(folder: &Path) -> Outcome {
    build_command_line()?;
    let (verdicts, program) = (read_verdicts(folder)?, built_program("raftarium"));
    let check = |(name, is): &(String, bool)| check_history(&program, &folder.join(name), *is).err();
    let wrong: Vec<String> = verdicts.iter().filter_map(check).collect();
    println!("{} of {} histories get the expected verdict", verdicts.len() - wrong.len(), verdicts.len());
    if wrong.is_empty() { Ok(()) } else { Err(wrong.join("\n       ")) }
}

/// Times each history, and prints the slowest beside the median.
pub fn measure_folder(folder: &Path) -> Outcome {
    run(&mut cargo(&["build", "--locked", "--release", "--target-dir", "target"]))?;
    let program = root().join("target/release").join(executable_name("raftarium"));
    let mut times = Vec::new();
    for (name, is_linearizable) in read_verdicts(folder)? {
        let start = Instant::now();
        check_history(&program, &folder.join(&name), is_linearizable)?;
        times.push((start.elapsed(), name));
    }
    times.sort();
    let median = times[times.len() / 2].0;
    println!("{:6} ms        the median of {}", median.as_millis(), times.len());
    for (time, name) in times.iter().rev().take(MAX_LISTED_HISTORIES) {
        println!("{:6} ms {:5.1}x {name}", time.as_millis(), time.div_duration_f64(median));
    }
    Ok(())
}

/// Returns the name of each history, and whether it is linearizable. There is at least one.
fn read_verdicts(folder: &Path) -> Outcome<Vec<(String, bool)>> {
    let file = folder.join("verdicts.json");
    let text = fs::read_to_string(&file).map_err(|error| format!("{}: {error}", file.display()))?;
    let verdicts: Vec<_> = text.lines().filter_map(parse_verdict).collect();
    if verdicts.is_empty() { Err(format!("{}: no verdicts", file.display())) } else { Ok(verdicts) }
}

/// Parses a line such as `"register/etcd_000.log": false,`.
fn parse_verdict(line: &str) -> Option<(String, bool)> {
    let (name, is) = line.trim().strip_prefix('"')?.split_once('"')?;
    Some((name.to_owned(), is.trim_start_matches([':', ' ']).starts_with("true")))
}

fn check_history(program: &Path, file: &Path, is_linearizable: bool) -> Outcome {
    let output = command(program).arg("linearize").arg(file).stderr(Stdio::inherit()).output();
    let output = output.map_err(|error| format!("{}: {error}", program.display()))?;
    let text = String::from_utf8_lossy(&output.stdout);
    let verdict = text.lines().next().and_then(|line| line.rsplit(": ").next()).unwrap_or("no verdict");
    let (expected, status) = if is_linearizable { ("linearizable", 0) } else { ("not linearizable", 1) };
    match verdict == expected && output.status.code() == Some(status) {
        true => Ok(()),
        false => Err(format!("{}: expected {expected}, got {verdict} ({})", file.display(), output.status)),
    }
}
