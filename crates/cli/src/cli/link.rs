//! `raftarium link FILE`: encodes the run of a recording or script, or a lesson, as a link.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, ValueEnum};
use raftarium_renderer::folder::list_missing_challenges;

use super::file;
use super::lesson::Extras;
use super::output::Output;
use crate::lesson::course::{Course, Files};
use crate::lesson::{hand_out, parcel};
use crate::raft::Time;
use crate::recording::link::locks::{Lock, Locks};
use crate::recording::link::{MAX_LINK_LENGTH, Options};
use crate::recording::{Moment, link};
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;

/// The arguments of `raftarium link`.
#[derive(Debug, Args)]
pub struct Link {
    /// The recording or script, or a lesson or its folder; `-` is the standard input.
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// The case to link to, if the script has several.
    #[arg(long, value_name = "NAME")]
    case: Option<String>,
    /// The address of the page.
    #[arg(long, value_name = "URL", default_value = "")]
    page: String,
    /// The time in the run at which the link opens. Default: the first note, or else the end.
    #[arg(long, value_name = "MICROSECONDS")]
    at: Option<u64>,
    /// Start playing when the link opens.
    #[arg(long)]
    playing: bool,
    /// Use the compact view for embedding in another page.
    #[arg(long)]
    embedded: bool,
    /// Use the presenter view, for a projector.
    #[arg(long)]
    presenting: bool,
    /// Hide the console.
    #[arg(long)]
    without_console: bool,
    /// Make the link an assignment by locking these controls (comma-separated).
    #[arg(long, value_name = "LOCK", value_delimiter = ',', value_parser = Lock::ALL.map(Lock::name))]
    lock: Vec<String>,
    /// Which branches of a saved run the link holds. Default: all, but with --lock only the open one.
    #[arg(long, value_name = "WHICH")]
    branches: Option<Branches>,
    #[command(flatten)]
    extras: Extras,
}

/// The values of `--branches`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Branches {
    All,
    Open,
}

/// Prints the link, or an error.
pub fn link(arguments: &Link) -> ExitCode {
    let name = escaped(&arguments.file.display().to_string());
    let locks = Locks::read(&arguments.lock.join(","));
    if let Some(files) = super::lesson::read_lessons(&arguments.file) {
        let locks = if locks.is_empty() { String::new() } else { format!("&locks={}", locks.print()) };
        return match files.map(|files| encode_lessons(&name, &files, arguments.extras)) {
            Ok(Ok(fragment)) => print(&name, &arguments.page, &(fragment + &locks)),
            Ok(Err(why)) => fail(&name, why),
            Err(why) => {
                eprintln!("{why}");
                ExitCode::from(2)
            }
        };
    }
    let text = match file::read_script(&arguments.file, MAX_SCRIPT_BYTES) {
        Ok(text) => text,
        Err(why) => return fail(&name, &why),
    };
    let mut run = match file::record_run(&text, arguments.case.as_deref()) {
        Ok(run) => run,
        Err(why) => return fail(&name, &why),
    };
    // Another branch of an assignment may well be its solution.
    if arguments.branches.is_none() && !locks.is_empty() && run.count_other_branches() > 0 {
        eprintln!("{name}: an assignment has only the open branch; `--branches all` adds the others");
        run.branches.clear();
    } else if arguments.branches == Some(Branches::Open) {
        run.branches.clear();
    }
    let Link { playing, embedded, presenting, without_console, .. } = *arguments;
    let options = Options { playing, embedded, presenting, without_console, locks };
    let open = &mut run.open;
    let chosen = arguments.at.map(|at| Moment::end_of(Time(at))).or_else(|| open.recording.first_note());
    open.now = chosen.unwrap_or(Moment::end_of(open.end)).within(open.end);
    if open.origin.is_current() {
        open.origin = file::compute_origin(&open.recording, open.end);
    }
    let fragment = link::Link { run, options, ..link::Link::default() }.encode();
    if let Err(why) = link::check_size(&fragment) {
        return fail(&name, why);
    }
    print(&name, &arguments.page, &fragment)
}

/// Returns the fragment that students get, and reports what it lacks.
fn encode_lessons(name: &str, files: &Files, extras: Extras) -> Result<String, &'static str> {
    let prepared = hand_out::prepare(files, extras.included());
    let fragment = parcel::encode(&prepared)?;
    for sentence in extras.describe_omissions(&Course::read(files, &Files::new()).0) {
        eprintln!("{sentence}");
    }
    for path in list_missing_challenges(&prepared) {
        eprintln!("{name}: there is no {}, so it opens only if the page has that challenge", escaped(&path));
    }
    Ok(fragment)
}

fn print(name: &str, page: &str, fragment: &str) -> ExitCode {
    if fragment.len() > MAX_LINK_LENGTH {
        let length = fragment.len();
        eprintln!(
            "{name}: the link has {length} characters; beyond {MAX_LINK_LENGTH}, send the file instead"
        );
    }
    Output::new().line(format!("{page}{fragment}"));
    ExitCode::SUCCESS
}

fn fail(name: &str, why: &str) -> ExitCode {
    eprintln!("{name}: {why}");
    ExitCode::from(2)
}
