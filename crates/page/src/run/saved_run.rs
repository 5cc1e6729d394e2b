//! The format of a saved run: a script, preceded by comments with the playhead, origin and branches.

pub mod branches;
pub mod unsent;

use crate::model::Model;
use crate::model::branches::Branches;
use crate::model::demo::{MARK_COMMENT, NO_ENDING_COMMENT};
use crate::model::runs::{TextHash, hash_text};
use crate::model::time::playback::SPEEDS;
use crate::raft::Time;
use crate::recording::{Moment, Origin, ReadError, Recording};
use crate::script::meanings::Meanings;
use crate::store::duration;

/// What the first line begins with.
const HEADER_PREFIX: &str = "# A run of Raftarium, left at ";
/// What the comment about switched-off rules begins with. It is English in every language, because it is read again.
const MODIFIED_PREFIX: &str = "# Modified Raft";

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
    let (recording, branches) = (model.run.player.recording(), &model.run.branches);
    let text = serialize_with_origin(
        &model.run.player.origin(),
        recording,
        branches,
        model.run.latest,
        model.run.moment(),
        model.run.playback.stop,
    );
    // The header stays the first line.
    text.replacen('\n', &format!("\n{}{}", model.run.demo.write(), unsent::write(model)), 1)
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
    let unknown = &branches.unknown_comments;
    let branches = branches::write(branches);
    let count = recording.acts.len();
    let modified = write_broken_rules(recording);
    let origin = origin.comment();
    format!(
        "{HEADER_PREFIX}{now}, speed {speed}, {count} statements\n{origin}{modified}{unknown}{branches}{script}"
    )
}

/// Returns the comment that names the rules that were ever switched off; empty if there are none.
fn write_broken_rules(recording: &Recording) -> String {
    let rules = recording.ever_broken();
    if !rules.are_modified() {
        return String::new();
    }
    let ids: Vec<&str> = rules.broken().map(|rule| rule.id()).collect();
    format!("{MODIFIED_PREFIX} without {}\n", ids.join(", "))
}

/// Returns whether a saved run's header says that a rule was switched off.
pub fn is_modified(text: &str) -> bool {
    text.lines().take_while(|line| line.starts_with('#')).any(|line| line.starts_with(MODIFIED_PREFIX))
}

/// Returns whether a text's first line says that the page has saved it.
pub fn has_header(text: &str) -> bool {
    text.starts_with(HEADER_PREFIX)
}

/// Hashes what a visitor has made of a saved run: its set-up, statements, branches and deleted ending. Playing, seeking and
/// opening another branch don't count. Nor do other comments, one of which earlier releases wrote in the page's language.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn hash_content(text: &str) -> TextHash {
    let is_derived = |line: &str| line.starts_with('#') || has_header(text) && read_end(line).is_some();
    // Earlier releases repeated this comment, and only the first one is read.
    let ending = text.lines().find(|line| line.starts_with(NO_ENDING_COMMENT)).unwrap_or_default();
    hash_text(&(branches::list_content(text, |line| !is_derived(line)) + ending))
}

/// Returns whether two saved runs have the same content, also if only one of them has been converted from the old meanings.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn is_copy_of(one: &str, other: &str) -> bool {
    let convert = |text: &str| {
        let run = read(text).ok()?;
        let converted = serialize(&run.recording, &run.branches, run.end, run.now, 0);
        Some((hash_content(&converted), text.contains(NO_ENDING_COMMENT)))
    };
    hash_content(one) == hash_content(other)
        || Meanings::of_script(one) != Meanings::of_script(other)
            && convert(one).is_some_and(|run| Some(run) == convert(other))
}

/// Returns the end time in a saved run's last line; `None` if that line is something else.
pub fn read_end(text: &str) -> Option<u64> {
    duration::parse(text.lines().next_back()?.strip_prefix("at ")?)
}

/// Parses a saved run.
///
/// # Errors
///
/// If the text is not a script, is a script but not a recording, is truncated, or has a branch that can't be read.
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
        let branches = read_comments(text, &recording, now, end)?;
        return Ok(SavedRun { recording, end, now, branches, stop: None });
    };
    // A complete file ends with the run's end time, not with a statement.
    let complete =
        recording.acts.len() == count && text.lines().last().is_some_and(|line| !line.contains('/'));
    match complete {
        true => {
            let now = now.within(end);
            let branches = read_comments(text, &recording, now, end)?;
            Ok(SavedRun { recording, end, now, branches, stop: Some(stop) })
        }
        false => Err(LoadError::CutShort),
    }
}

/// Reads the branches, and keeps the unknown comments of a run that the page has saved. Such a run is refused if one of
/// its branches can't be read, because the next save would drop that branch.
fn read_comments(text: &str, open: &Recording, now: Moment, end: Time) -> Result<Branches, LoadError> {
    let mut branches = branches::read(text, open, now, end);
    if !has_header(text) {
        return Ok(branches);
    }
    if let Some(header) = branches::find_skipped(text, &branches) {
        return Err(LoadError::Newer(header.trim_start_matches("# ").into()));
    }
    let known = [HEADER_PREFIX, "# Core ", MODIFIED_PREFIX, MARK_COMMENT, NO_ENDING_COMMENT, unsent::PREFIX];
    for line in text.lines().filter(|line| line.starts_with('#')) {
        if !branches::is_about_branch(line) && !known.iter().any(|start| line.starts_with(start)) {
            branches.unknown_comments.extend([line, "\n"]);
        }
    }
    Ok(branches)
}

/// Parses a header such as `1862007 us after 3 events, speed 2, 12 statements`.
fn parse_header(header: &str) -> Option<(Moment, usize, usize)> {
    let (now, rest) = header.split_once(", speed ")?;
    let (stop, count) = rest.strip_suffix(" statements")?.split_once(", ")?;
    let stop = stop.parse().ok().filter(|stop| *stop < SPEEDS.len())?;
    Some((Moment::read(now)?, stop, count.parse().ok()?))
}
