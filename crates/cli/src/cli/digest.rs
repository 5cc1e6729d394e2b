//! `raftarium digest FILE…`: prints a fingerprint of each run, which is the same on every platform.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;

use super::file::{self, Input};
use super::output::Output;
use crate::raft::Time;
use crate::recording::link::Link;
use crate::recording::saved::SavedBranch;
use crate::recording::{Moment, Origin, Player};
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;

/// The arguments of `raftarium digest`.
#[derive(Debug, Args)]
pub struct Digest {
    /// Recordings, scripts or links; `-` is the standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The case to take the digest of, if the script has several.
    #[arg(long, value_name = "NAME")]
    case: Option<String>,
    /// The time in the run to take the digest at. Default: where a link opens, or the end of a file.
    #[arg(long, value_name = "MICROSECONDS")]
    at: Option<u64>,
}

/// Prints a digest or an error for each file.
pub fn digest(arguments: &Digest) -> ExitCode {
    let mut output = Output::new();
    let mut files_ok = true;
    for path in &arguments.files {
        let name = escaped(&path.display().to_string());
        match digest_file(path, arguments.case.as_deref(), arguments.at) {
            Ok(line) => output.line(line),
            Err(why) => {
                eprintln!("{name}: {why}");
                files_ok = false;
            }
        }
    }
    ExitCode::from(if files_ok { 0 } else { 2 })
}

fn digest_file(path: &Path, case: Option<&str>, at: Option<u64>) -> Result<String, String> {
    let (recording, end, now, origin) = match file::read_input(path, MAX_SCRIPT_BYTES)? {
        Input::Link(link) => {
            let link = Link::decode(&link).map_err(|why| why.to_string())?;
            let SavedBranch { recording, end, now, origin, .. } = link.run.open;
            (recording, end, now, origin)
        }
        Input::Script(text) => {
            let (recording, end) = file::record_case(&text, case)?;
            let origin = Origin::of_script(&text).unwrap_or_else(Origin::current);
            (recording, end, Moment::end_of(end), origin)
        }
    };
    if let Some(text) = file::replay_warning(&recording, end, &origin) {
        eprintln!("{}: {text}", escaped(&path.display().to_string()));
    }
    let mut player = Player::open(recording).map_err(|refused| refused.to_string())?;
    player.go_to(at.map_or(now, |at| Moment::end_of(Time(at)).within(end)));
    Ok(format!("{}  {}", player.digest(), player.moment()))
}
