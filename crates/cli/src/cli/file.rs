//! Reads scripts, recordings and links from arguments and files.

use std::path::Path;

pub(super) use raftarium_renderer::text_file::{decode, read_beyond, read_bytes, read_text};

use crate::lesson::parcel;
use crate::raft::Time;
use crate::recording::link::{Link, has_link, is_link};
use crate::recording::saved::{LoadError, SavedBranch, SavedRun, find_newer_format};
use crate::recording::{Origin, Player, Recording};
use crate::script::Script;
use crate::script::error::escaped;
use crate::store::text::{cut, quoted};

/// Maximum number of events that are replayed to compute or verify a recording's digests.
const MAX_EVENTS: u32 = 2_000_000;

/// Maximum number of cases that a message names.
const MAX_LISTED_CASES: usize = 10;

const LESSON_LINK: &str =
    "is a link to a lesson, not a script or a run. Open it in a browser, after the page's address";

/// The content of an argument, or of the file that it names.
pub enum Input {
    Link(String),
    Script(String),
}

/// Reads an argument that is a link, or that names a file with a link or a script.
///
/// # Errors
/// If [`read_text`] or [`check_format`] fails, or the end of a recording is missing.
pub fn read_input(path: &Path, max_bytes: usize) -> Result<Input, String> {
    if let Some(link) = path.to_str().filter(|text| has_link(text)) {
        return Ok(Input::Link(link.to_owned()));
    }
    let is_lesson = |text: &str| text.contains(parcel::MARK) && !text.trim().contains(' ');
    if path.to_str().is_some_and(is_lesson) {
        return Err(LESSON_LINK.into());
    }
    let text = read_text(path, max_bytes)?;
    check_format(&text)?;
    match is_link(&text) {
        false if is_lesson(&text) => Err(LESSON_LINK.into()),
        true => Ok(Input::Link(text)),
        false if Recording::is_cut_short(&text) => {
            Err("is cut short: the end of this recording is missing. To play the rest anyway, delete the lines at the top that begin with #".into())
        }
        false => Ok(Input::Script(text)),
    }
}

/// Refuses a saved run of a later format, whose lines may mean something else. Any other text passes.
pub fn check_format(text: &str) -> Result<(), String> {
    match find_newer_format(text) {
        Some(number) => Err(format!("was probably saved by a newer version: format {}", cut(number, 20))),
        None => Ok(()),
    }
}

/// Reads a file or a link as a script. Prints a warning if another version recorded the run and it replays differently
/// in this one.
///
/// # Errors
/// If [`read_input`] fails, or the link is invalid.
pub fn read_script(path: &Path, max_bytes: usize) -> Result<String, String> {
    let script = match read_input(path, max_bytes)? {
        Input::Link(link) => return script_of_link(&link),
        Input::Script(script) => script,
    };
    if let Some(origin) = Origin::of_script(&script).filter(|origin| !origin.is_current())
        && let Ok((recording, end)) = Recording::from_script(&script)
        && let Some(text) = replay_warning(&recording, end, &origin)
    {
        eprintln!("{}: {text}", escaped(&path.display().to_string()));
    }
    Ok(script)
}

fn script_of_link(link: &str) -> Result<String, String> {
    let run = Link::decode(link).map_err(|why| why.to_string())?.run;
    if let Some(text) = replay_warning(&run.open.recording, run.open.end, &run.open.origin) {
        eprintln!("{text}");
    }
    Ok(run.to_file())
}

/// Keeps only the case of a script that `--case` names.
///
/// # Errors
/// If no case has that name, or if the script has several and none is named.
pub fn choose_case(mut script: Script, case: Option<&str>) -> Result<Script, String> {
    let names = script.cases.iter().filter_map(|known| known.name.as_ref());
    let mut names: Vec<String> = names.take(MAX_LISTED_CASES).map(|name| quoted(name.as_bytes())).collect();
    names.extend((script.cases.len() > MAX_LISTED_CASES).then(|| "…".into()));
    let known =
        if names.is_empty() { String::new() } else { format!(". The cases are {}", names.join(", ")) };
    script.cases.retain(|known| case.is_none() || known.name.as_deref() == case);
    match (script.cases.len(), case.map(|name| quoted(name.as_bytes()))) {
        (1, _) => Ok(script),
        (0, Some(name)) => Err(format!("there is no case {name}{known}")),
        (several, Some(name)) => Err(format!("{several} cases are called {name}: rename one")),
        (several, None) => Err(format!("there are {several} cases: say which with --case{known}")),
    }
}

/// Reads a recording, or records the chosen case of a script. Also returns the time at which the run ends.
///
/// # Errors
/// If the text is neither, or [`choose_case`] fails.
pub(crate) fn record_case(text: &str, case: Option<&str>) -> Result<(Recording, Time), String> {
    match Script::parse(text) {
        Ok(script) if case.is_some() || script.cases.len() > 1 => {
            Recording::of_script(&choose_case(script, case)?)
        }
        Ok(_) | Err(_) => Recording::of_text(text),
    }
}

/// Works like [`record_case`], and keeps the branches, lines and waiting commands of a saved run.
///
/// # Errors
/// If [`record_case`] fails, or the run has a part that this version can't read.
pub(crate) fn record_run(text: &str, case: Option<&str>) -> Result<SavedRun, String> {
    let (recording, end) = record_case(text, case)?;
    match SavedRun::parse(text) {
        Ok(run) => Ok(run),
        Err(LoadError::Newer(part)) => {
            Err(format!("was probably saved by a newer version: {}", escaped(&part)))
        }
        Err(LoadError::NoText | LoadError::CutShort | LoadError::Unread(_)) => {
            let origin = Origin::of_script(text).unwrap_or_else(Origin::current);
            Ok(SavedBranch::new(recording, end, origin).into())
        }
    }
}

/// Plays a recording up to `end` and returns its digests. The result is empty if its setup is invalid.
pub(crate) fn compute_origin(recording: &Recording, end: Time) -> Origin {
    let Ok(mut player) = Player::open(recording.clone()) else { return Origin::current() };
    player.seek_towards(end, MAX_EVENTS);
    player.origin()
}

/// Describes how a recording from another version plays differently here; `None` if no difference is known.
pub(crate) fn replay_warning(recording: &Recording, end: Time, origin: &Origin) -> Option<String> {
    if origin.is_current() {
        return None;
    }
    let mut player = Player::open(recording.clone()).ok()?;
    player.set_origin(origin.clone());
    player.seek_towards(end, MAX_EVENTS);
    player.describe_divergence(end)
}
