//! The format of a saved run: a script, preceded by comments with the playhead, origin and branches.

pub(crate) mod branches;

use crate::raft::Time;
use crate::recording::{Moment, Origin, ReadError, Recording};
use crate::store::duration;
use crate::ui::state::model::Model;
use crate::ui::state::model::demo::MARK_COMMENT;
use crate::ui::state::model::runs::{TextHash, hash_text};
use crate::ui::state::model::time::playback::SPEEDS;
use crate::ui::state::run::branches::Branches;
use crate::words;

/// What the first line begins with.
const HEADER_PREFIX: &str = "# A run of Raftarium, left at ";

/// A parsed run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedRun {
    pub recording: Recording,
    /// The latest moment reached.
    pub end: Time,
    /// The saved playhead.
    pub now: Moment,
    pub branches: Branches,
    /// Index of the saved playback speed, if there is one.
    pub stop: Option<usize>,
}

/// The reason why a text cannot be opened as a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LoadError {
    /// The file is binary.
    NoText,
    /// It has our header but does not parse, so a newer version probably wrote it. Holds the parse error.
    Newer(String),
    /// The file is truncated.
    CutShort,
    /// The text is not a recording.
    Unread(ReadError),
}

/// Serializes the model's run.
pub fn write(model: &Model) -> String {
    let (recording, branches) = (model.player.recording(), &model.branches);
    let text = serialize_with_origin(
        &model.player.origin(),
        recording,
        branches,
        model.latest,
        model.moment(),
        model.playback.stop,
    );
    // The header stays the first line.
    text.replacen('\n', &format!("\n{}", model.demo.write()), 1)
}

/// Serializes a recording up to `end`, with its branches, playhead and speed.
pub fn serialize(recording: &Recording, branches: &Branches, end: Time, now: Moment, speed: usize) -> String {
    serialize_with_origin(&Origin::current(), recording, branches, end, now, speed)
}

/// Like [`serialize`], for a recording made by the version in `origin`.
fn serialize_with_origin(
    origin: &Origin,
    recording: &Recording,
    branches: &Branches,
    end: Time,
    now: Moment,
    speed: usize,
) -> String {
    let script = recording.to_script(end);
    let branches = branches::write(branches);
    let count = recording.acts.len();
    let modified =
        words::modified(recording.ever_broken()).map_or_else(String::new, |mark| format!("# {mark}\n"));
    let origin = origin.comment();
    format!("{HEADER_PREFIX}{now}, speed {speed}, {count} statements\n{origin}{modified}{branches}{script}")
}

/// Returns whether a saved run's header says that a rule was switched off.
pub fn is_modified(text: &str) -> bool {
    text.lines().take_while(|line| line.starts_with('#')).any(|line| line.starts_with("# Modified Raft"))
}

/// Returns whether a text's first line says that the page has saved it.
pub(crate) fn has_header(text: &str) -> bool {
    text.starts_with(HEADER_PREFIX)
}

/// Hashes what a visitor has made of a saved run: its set-up, statements and branches. Playing and seeking don't count.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn hash_content(text: &str) -> TextHash {
    let is_derived = |line: &str| {
        let is_comment = [HEADER_PREFIX, "# Core ", MARK_COMMENT].iter().any(|start| line.starts_with(start));
        is_comment || has_header(text) && read_end(line).is_some()
    };
    hash_text(&text.split_inclusive('\n').filter(|line| !is_derived(line)).collect::<String>())
}

/// Returns the end time in a saved run's last line; `None` if that line is something else.
pub(crate) fn read_end(text: &str) -> Option<u64> {
    duration::parse(text.lines().next_back()?.strip_prefix("at ")?)
}

/// Parses a saved run.
///
/// # Errors
///
/// If the text is not a script, is a script but not a recording, or is truncated.
pub fn read(text: &str) -> Result<SavedRun, LoadError> {
    let mark = text.lines().next().and_then(|line| line.strip_prefix(HEADER_PREFIX));
    let is_cut = if mark.is_some() { !text.ends_with('\n') } else { Recording::is_cut_short(text) };
    if is_cut {
        return Err(LoadError::CutShort);
    }
    let (recording, end) = Recording::from_script(text).map_err(|unread| match unread {
        ReadError::NoScript(why) if mark.is_some() => LoadError::Newer(why),
        // A binary file contains NUL bytes or was decoded with replacement characters.
        ReadError::NoScript(_) if text.contains(['\0', '\u{fffd}']) => LoadError::NoText,
        unread => LoadError::Unread(unread),
    })?;
    let Some((now, stop, count)) = mark.and_then(parse_header) else {
        let now = Moment::end_of(end);
        let branches = branches::read(text, &recording, now, end);
        return Ok(SavedRun { recording, end, now, branches, stop: None });
    };
    // A complete file ends with the run's end time, not with a statement.
    let complete =
        recording.acts.len() == count && text.lines().last().is_some_and(|line| !line.contains('/'));
    match complete {
        true => {
            let now = now.within(end);
            let branches = branches::read(text, &recording, now, end);
            Ok(SavedRun { recording, end, now, branches, stop: Some(stop) })
        }
        false => Err(LoadError::CutShort),
    }
}

/// Parses a header such as `1862007 us after 3 events, speed 2, 12 statements`.
fn parse_header(header: &str) -> Option<(Moment, usize, usize)> {
    let (now, rest) = header.split_once(", speed ")?;
    let (stop, count) = rest.strip_suffix(" statements")?.split_once(", ")?;
    let stop = stop.parse().ok().filter(|stop| *stop < SPEEDS.len())?;
    Some((Moment::read(now)?, stop, count.parse().ok()?))
}
