//! A whole run in the one form in which it is stored: in the browser, in a file and in a [link](super::link).
//!
//! The text is the open branch's script. Everything else is in comments, so `raftarium run` plays the file as it is:
//!
//! ```text
//! # A run of Raftarium, left at 1500000 us, speed 2, 1 statements
//! # Core 5 8:3fa27b 30:9abcdef0
//! # Format 2
//! # Waiting in branch 1: at 900ms SET y 2 # typed
//! # Branch 0, left at 900000 us of 2000000 us: Main
//! #| cluster 5
//! #| …
//! # Branch 1 from 0 at 862000 us, open: kill S1
//! cluster 5
//! at 862ms/0 kill S1 # typed text="crash s1"
//! at 1500ms
//! ```
//!
//! | line | contents |
//! |---|---|
//! | first | The moment that the page showed, with `after 3 events` if only three events of that microsecond were played. Then the speed, from 0 (slowest) to 5 (real time), and the number of statements, by which a truncated file is recognised |
//! | `# Core` | The [`Origin`] |
//! | `# Format` | Missing in format 1. A format above the current one is refused |
//! | `# Waiting in branch` | See `saved/waiting.rs` |
//! | `# Branch`, `#\|`, `# What if` | See `saved/branches.rs` |
//! | `# No stop after` | A hash of the last statement. While the run ends with that statement, it gets no stop that shows how it ends |
//! | `# Modified Raft` | The rules that were switched off |
//! | after a statement | How it was entered; see `saved/lines.rs` |
//!
//! A run with an unreadable branch or waiting command is refused, because saving the run again would drop that part.
//!
//! A link has its own first line and version in place of the first and the third line. It also leaves out `# Modified Raft`
//! and unknown comments.

mod branches;
pub(super) mod lines;
#[cfg(test)]
mod tests;
mod waiting;

use super::truncation::{END_MARKER, END_MARKER_NOTICE};
use super::{CommandLine, Moment, Origin, ReadError, Recording, Timed};
use crate::raft::Time;
use crate::script::meanings::CORE_PREFIX;
use crate::sim::statement::Statement;
use crate::store::duration;

pub use branches::find_open_branch;

const HEADER_PREFIX: &str = "# A run of Raftarium, left at ";
const FORMAT_PREFIX: &str = "# Format ";
/// Format 1 has no number, and neither lines nor waiting commands. A run that has neither is still written in it.
const FORMAT: u32 = 2;
/// What the comment about switched-off rules begins with. It is English in every language, because it is read again.
const MODIFIED_PREFIX: &str = "# Modified Raft";

/// What the comment about a caption that may no longer fit begins with.
pub const MARK_COMMENT: &str = "# Caption to check: ";
/// What the comment about a story's deleted last stop begins with.
pub const NO_ENDING_COMMENT: &str = "# No stop after: ";
/// What the comment that chooses a story's picture begins with.
pub const SUBJECT_COMMENT: &str = "# Subject";

/// A run with all its branches.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedRun {
    /// The branch that was shown.
    pub open: SavedBranch,
    /// All branches, parents before their children. It is empty if the run has never forked, and otherwise has
    /// exactly one entry without content.
    pub branches: Vec<BranchEntry>,
    /// The index of the playback speed; `None` unless the page has saved the run.
    pub speed: Option<usize>,
    /// Whole lines of further comments: those about the story, and in a file of the page all unknown ones.
    pub comments: String,
}

/// What one branch holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedBranch {
    pub recording: Recording,
    /// The latest moment reached.
    pub end: Time,
    /// The playhead, at most `end`.
    pub now: Moment,
    pub origin: Origin,
    /// The commands that wait for their turn at `end`, oldest first. Only the page sends them.
    pub waiting: Vec<WaitingCommand>,
}

/// A branch with its place in the tree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchEntry {
    pub id: u32,
    pub name: String,
    /// The parent's id, and the time at which the branch left it; `None` for the root.
    pub parent: Option<(u32, Time)>,
    pub is_what_if: bool,
    /// `None` for the open branch, whose content is [`SavedRun::open`].
    pub content: Option<SavedBranch>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingCommand {
    pub statement: Statement,
    pub line: CommandLine,
    pub entered_at: Time,
}

/// The reason why a text cannot be opened as a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LoadError {
    /// The file is binary.
    NoText,
    /// A program has written it, probably a newer version. Holds the part that can't be read.
    Newer(String),
    /// The file is truncated.
    CutShort,
    /// The text is not a recording.
    Unread(ReadError),
}

impl SavedBranch {
    /// Creates a branch whose playhead is at its end, and in which nothing waits.
    pub fn new(recording: Recording, end: Time, origin: Origin) -> SavedBranch {
        SavedBranch { recording, end, now: Moment::end_of(end), origin, waiting: Vec::new() }
    }

    /// Returns the script, with a comment after each statement whose line is known.
    pub(super) fn write_script(&self) -> String {
        self.recording.write_script(self.end, lines::write_after)
    }

    fn needs_format_2(&self) -> bool {
        !self.waiting.is_empty() || self.recording.acts.iter().any(lines::is_stored)
    }
}

impl Default for SavedBranch {
    fn default() -> SavedBranch {
        SavedBranch::new(Recording::default(), Time(0), Origin::current())
    }
}

impl From<SavedBranch> for SavedRun {
    fn from(open: SavedBranch) -> SavedRun {
        SavedRun { open, ..SavedRun::default() }
    }
}

impl SavedRun {
    pub fn open_id(&self) -> u32 {
        self.branches.iter().find(|entry| entry.content.is_none()).map_or(0, |entry| entry.id)
    }

    /// Returns each branch with its id, in the same order whichever branch is open.
    pub fn list_branches(&self) -> impl Iterator<Item = (u32, &SavedBranch)> {
        let listed =
            self.branches.iter().map(|entry| (entry.id, entry.content.as_ref().unwrap_or(&self.open)));
        listed.chain(self.branches.is_empty().then_some((0, &self.open)))
    }

    pub fn count_other_branches(&self) -> usize {
        self.branches.len().saturating_sub(1)
    }

    /// Counts the waiting commands of all branches.
    pub fn count_waiting(&self) -> usize {
        self.list_branches().map(|(_, branch)| branch.waiting.len()).sum()
    }

    /// Replaces the open branch by a longer one. The statements that both share keep their lines.
    pub fn continue_with(&mut self, mut longer: SavedBranch) {
        let earlier = self.open.recording.acts.iter().zip(longer.recording.acts.iter());
        let mut acts: Vec<Timed> =
            earlier.take_while(|(old, new)| old == new).map(|(old, _)| old.clone()).collect();
        acts.extend(longer.recording.acts.iter().skip(acts.len()).cloned());
        longer.recording.acts = acts.into_iter().collect();
        longer.waiting = std::mem::take(&mut self.open.waiting);
        self.open = longer;
    }

    /// Returns the text of the run's file. A truncated copy is detected by the page's header, or else by the last line.
    pub fn to_file(&self) -> String {
        let mut core = self.open.origin.comment();
        if self.list_branches().any(|(_, branch)| branch.needs_format_2()) {
            core += &format!("{FORMAT_PREFIX}{FORMAT}\n");
        }
        let body = format!("{}{}{}", self.comments, self.write_branches(), self.open.write_script());
        let Some(speed) = self.speed else {
            return format!("{core}{END_MARKER_NOTICE}\n{body}{END_MARKER}\n");
        };
        let SavedBranch { recording, now, .. } = &self.open;
        let count = recording.acts.len();
        let modified = write_broken_rules(recording);
        format!("{HEADER_PREFIX}{now}, speed {speed}, {count} statements\n{core}{modified}{body}")
    }

    /// Returns the comments with the waiting commands and the branches.
    pub(super) fn write_branches(&self) -> String {
        waiting::write(self) + &branches::write(&self.branches)
    }

    /// Parses a file, which must be complete.
    ///
    /// # Errors
    /// If the text is truncated, or [`SavedRun::parse`] fails.
    pub fn from_file(text: &str) -> Result<SavedRun, LoadError> {
        let is_cut = if has_header(text) { !text.ends_with('\n') } else { Recording::is_cut_short(text) };
        if is_cut {
            return Err(LoadError::CutShort);
        }
        let run = SavedRun::parse(text)?;
        // A complete file ends with the run's end time, not with a statement.
        let is_complete = parse_header(text).is_none_or(|(_, _, count)| {
            run.open.recording.acts.len() == count
                && text.lines().last().is_some_and(|line| !line.contains('/'))
        });
        if is_complete { Ok(run) } else { Err(LoadError::CutShort) }
    }

    /// Parses a file in which somebody may have added or deleted statements.
    ///
    /// # Errors
    /// If the text is not a recording, or a program has written it and one of its parts can't be read.
    pub fn parse(text: &str) -> Result<SavedRun, LoadError> {
        if let Some(newer) = find_newer_format(text) {
            return Err(LoadError::Newer(format!("format {newer}")));
        }
        let format = find_format(text);
        let (recording, end) = Recording::from_script(text).map_err(|unread| match unread {
            ReadError::NoScript(why) if has_header(text) => LoadError::Newer(why),
            // A binary file contains NUL bytes or was decoded with replacement characters.
            ReadError::NoScript(_) if text.contains(['\0', '\u{fffd}']) => LoadError::NoText,
            unread => LoadError::Unread(unread),
        })?;
        let origin = Origin::of_script(text).unwrap_or_else(Origin::current);
        let mut run = SavedRun::from(SavedBranch::new(recording, end, origin));
        if let Some((now, speed, _)) = parse_header(text) {
            run.open.now = now.within(end);
            run.speed = Some(speed);
        }
        // The next save would drop what can't be read. In a handwritten file, that is only somebody's comment.
        if let Some(unread) = run.read_branches(text).filter(|_| has_header(text) || format.is_some()) {
            return Err(LoadError::Newer(unread));
        }
        run.comments = if has_header(text) { list_other_comments(text) } else { list_story_comments(text) };
        Ok(run)
    }

    /// Adds the branches and the waiting commands in a text. Returns the first of those comments that can't be read.
    pub(super) fn read_branches(&mut self, text: &str) -> Option<String> {
        let unread_branch = branches::read(text, &mut self.branches);
        let unread_command = waiting::read(text, self);
        unread_branch.or(unread_command).map(|comment| comment.trim_start_matches("# ").into())
    }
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

/// Returns the playhead, the speed and the number of statements in a first line that ends like
/// `1862007 us after 3 events, speed 2, 12 statements`.
fn parse_header(text: &str) -> Option<(Moment, usize, usize)> {
    let (now, rest) = text.lines().next()?.strip_prefix(HEADER_PREFIX)?.split_once(", speed ")?;
    let (speed, count) = rest.strip_suffix(" statements")?.split_once(", ")?;
    Some((Moment::read(now)?, speed.parse().ok()?, count.parse().ok()?))
}

/// Returns the number of a file's format; `None` for format 1, and for a handwritten file.
fn find_format(text: &str) -> Option<&str> {
    Origin::of_script(text)?;
    // Editors and HTML add a byte order mark, empty lines or indentation.
    let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim).filter(|line| !line.is_empty());
    let mut formats =
        lines.take_while(|line| line.starts_with('#')).filter_map(|line| line.strip_prefix(FORMAT_PREFIX));
    formats.find(|number| number.bytes().all(|byte| byte.is_ascii_digit()))
}

/// Returns the number of a file's format if this version can't read that format.
pub fn find_newer_format(text: &str) -> Option<&str> {
    find_format(text).filter(|number| !number.parse().is_ok_and(|number: u32| number <= FORMAT))
}

fn list_leading_comments(text: &str) -> impl Iterator<Item = &str> {
    text.lines().take_while(|line| line.starts_with('#'))
}

/// Returns the comments that have no field in a [`SavedRun`].
fn list_other_comments(text: &str) -> String {
    let known = [HEADER_PREFIX, CORE_PREFIX, FORMAT_PREFIX, MODIFIED_PREFIX, waiting::PREFIX];
    let mut comments = String::new();
    for line in text.lines().filter(|line| line.starts_with('#')) {
        if !branches::is_about_branch(line) && !known.iter().any(|start| line.starts_with(start)) {
            comments.extend([line, "\n"]);
        }
    }
    comments
}

/// Returns the comments that change how the page shows a story. A link has no others, because the page doesn't show
/// them to its sender.
pub(super) fn list_story_comments(text: &str) -> String {
    let mut comments = String::new();
    for line in text.lines().map(str::trim) {
        if line.starts_with(MARK_COMMENT)
            || line.starts_with(NO_ENDING_COMMENT)
            || read_subject(line).is_some()
        {
            comments.extend([line, "\n"]);
        }
    }
    comments
}

/// Returns the first stop that a comment such as `# Subject 3: logs` is about, and its words; `None` for any other line.
pub fn read_subject(line: &str) -> Option<(usize, &str)> {
    let (first, names) = line.trim().strip_prefix(SUBJECT_COMMENT)?.split_once(':')?;
    Some((if first.is_empty() { 0 } else { first.trim().parse().ok()? }, names))
}

/// Returns whether a text's first line says that the page has saved it.
pub fn has_header(text: &str) -> bool {
    text.starts_with(HEADER_PREFIX)
}

/// Returns whether a saved run's header says that a rule was switched off.
pub fn is_modified(text: &str) -> bool {
    list_leading_comments(text).any(|line| line.starts_with(MODIFIED_PREFIX))
}

/// Returns the end time in a saved run's last line; `None` if that line is something else.
pub fn read_end(text: &str) -> Option<u64> {
    duration::parse(text.lines().next_back()?.strip_prefix("at ")?)
}

/// Lists what a visitor has made of a saved run: its set-up, statements, branches, waiting commands and deleted ending.
/// Playing, seeking and opening another branch don't change the list. Nor do other comments, one of which earlier
/// releases wrote in the page's language.
///
/// Tabs store a hash of this list, so it must stay the same for the texts of earlier releases.
pub fn list_content(text: &str) -> String {
    let is_derived = |line: &str| line.starts_with('#') || has_header(text) && read_end(line).is_some();
    let mut content = branches::list_content(text, |line| !is_derived(line));
    // Earlier releases repeated this comment, and only the first one is read.
    content.extend(text.lines().find(|line| line.starts_with(NO_ENDING_COMMENT)));
    content.extend(text.lines().filter(|line| line.starts_with(waiting::PREFIX)));
    content
}
