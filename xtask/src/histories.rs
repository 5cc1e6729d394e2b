//! Judging recorded histories, `cargo xtask histories FOLDER`.
//!
//! The folder's `verdicts.json` has one line per file, `"name": true` if it is linearizable. Each file is judged
//! separately, within a second.

use std::fs;
use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};

use crate::Outcome;
use crate::cases::binary_path;
use crate::command::{cargo, command, run};

const TIMEOUT: Duration = Duration::from_secs(1);

pub fn check_folder(folder: &Path) -> Outcome {
    run(&mut cargo(&["build", "--locked", "--bin", "raftarium"]))?;
    let file = folder.join("verdicts.json");
    let text = fs::read_to_string(&file).map_err(|error| format!("{}: {error}", file.display()))?;
    let verdicts: Vec<(&str, bool)> = text.lines().filter_map(parse_verdict).collect();
    let wrong: Vec<String> =
        verdicts.iter().filter_map(|(name, is)| check_history(folder, name, *is).err()).collect();
    println!(
        "{} of {} histories get the expected verdict in time",
        verdicts.len() - wrong.len(),
        verdicts.len()
    );
    wrong.iter().for_each(|wrong| println!("  {wrong}"));
    match wrong.is_empty() && !verdicts.is_empty() {
        true => Ok(()),
        false => Err(format!("{}: some verdicts are wrong or late", file.display())),
    }
}

/// Parses a line such as `"register/etcd_000.log": false,`.
fn parse_verdict(line: &str) -> Option<(&str, bool)> {
    let (name, is) = line.trim().strip_prefix('"')?.split_once('"')?;
    Some((name, is.trim_start_matches([':', ' ']).starts_with("true")))
}

fn check_history(folder: &Path, name: &str, linearizable: bool) -> Outcome {
    let start = Instant::now();
    let mut raftarium = command(&binary_path().to_string_lossy());
    let raftarium = raftarium.arg("linearize").arg(folder.join(name)).stdout(Stdio::null());
    let status = raftarium.status().map_err(|error| format!("{name}: {error}"))?;
    match status.code() == Some(i32::from(!linearizable)) {
        true if start.elapsed() < TIMEOUT => Ok(()),
        true => Err(format!("{name}: it took {:?}", start.elapsed())),
        false => Err(format!("{name}: {status}")),
    }
}
