//! Reads scripts, recordings and links from arguments and files.

use std::fs;
use std::io::{Read, stdin};
use std::path::Path;

use crate::lesson::parcel;
use crate::raft::Time;
use crate::recording::link::{Link, has_link, is_link};
use crate::recording::{Origin, Player, Recording};
use crate::script::decode::{Decoded, decode_or_guess, decode_table};
use crate::script::error::escaped;

/// Maximum number of events that are replayed to compute or verify a recording's digests.
const MAX_EVENTS: u32 = 2_000_000;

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
/// If [`read_text`] fails, or the end of a recording is missing.
pub fn read_input(path: &Path, max_bytes: usize) -> Result<Input, String> {
    if let Some(link) = path.to_str().filter(|text| has_link(text)) {
        return Ok(Input::Link(link.to_owned()));
    }
    let is_lesson = |text: &str| text.contains(parcel::MARK) && !text.trim().contains(' ');
    if path.to_str().is_some_and(is_lesson) {
        return Err(LESSON_LINK.into());
    }
    let text = read_text(path, max_bytes)?;
    match is_link(&text) {
        false if is_lesson(&text) => Err(LESSON_LINK.into()),
        true => Ok(Input::Link(text)),
        false if Recording::is_cut_short(&text) => {
            Err("is cut short: the end of this recording is missing. To play the rest anyway, delete the lines at the top that begin with #".into())
        }
        false => Ok(Input::Script(text)),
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
    let (link, origin) = Link::decode_with_origin(link).map_err(|why| why.to_string())?;
    if let Some(text) = replay_warning(&link.recording, link.end, &origin) {
        eprintln!("{text}");
    }
    Ok(format!("{}{}", origin.comment(), link.recording.to_script(link.end)))
}

/// Plays a recording up to `end` and returns its digests. The result is empty if its setup is invalid.
pub fn compute_origin(recording: &Recording, end: Time) -> Origin {
    let Ok(mut player) = Player::open(recording.clone()) else { return Origin::current() };
    player.seek_towards(end, MAX_EVENTS);
    player.origin()
}

/// Describes how a recording from another version plays differently here; `None` if no difference is known.
pub fn replay_warning(recording: &Recording, end: Time, origin: &Origin) -> Option<String> {
    if origin.is_current() {
        return None;
    }
    let mut player = Player::open(recording.clone()).ok()?;
    player.set_origin(origin.clone());
    player.seek_towards(end, MAX_EVENTS);
    player.describe_divergence(end)
}

/// Reads a text file; `-` is the standard input. Accepts byte order marks, UTF-16, all kinds of line ending,
/// and lines exported from a spreadsheet. Warns on the standard error if it has to guess the encoding.
///
/// # Errors
/// If the file cannot be read, is larger than `max_bytes` or is not text.
pub fn read_text(path: &Path, max_bytes: usize) -> Result<String, String> {
    Ok(print_notice(path, decode_or_guess(read_bytes(path, max_bytes)?)?))
}

/// Prints the notice about a guessed encoding, if there is one, and returns the text.
fn print_notice(path: &Path, Decoded { text, notice }: Decoded) -> String {
    if let Some(notice) = notice {
        eprintln!("{}: {notice}", escaped(&path.display().to_string()));
    }
    text
}

/// Reads a file like [`read_text`], but accepts any 8-bit encoding, such as that of Excel's CSV. Only its ASCII is reliable.
/// A spreadsheet's quotes and empty cells are kept.
pub fn read_table(path: &Path, max_bytes: usize) -> Result<String, String> {
    let bytes = read_bytes(path, max_bytes)?;
    let decoded = match decode_table(bytes.clone()) {
        Ok(decoded) => decoded,
        Err(why) => {
            let text = decode_table(String::from_utf8_lossy(&bytes).into_owned().into_bytes())?.text;
            Decoded { text, notice: Some(format!("{why}. It was read anyway, so some letters may be wrong")) }
        }
    };
    Ok(print_notice(path, decoded))
}

/// Reads a file; `-` is the standard input.
pub fn read_bytes(path: &Path, max_bytes: usize) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let read_limit = max_bytes as u64 + 1;
    let read = if path == Path::new("-") {
        stdin().take(read_limit).read_to_end(&mut bytes)
    } else {
        fs::File::open(path).and_then(|file| file.take(read_limit).read_to_end(&mut bytes))
    };
    read.map_err(|error| format!("cannot be read: {error}"))?;
    if bytes.len() > max_bytes {
        return Err(format!("has more than {} MiB", max_bytes >> 20));
    }
    Ok(bytes)
}
