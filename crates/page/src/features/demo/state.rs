//! The state and messages of editing a demo, which is a run of the visitor's own that has captions.

use std::collections::BTreeMap;

use crate::features::runs::state::{TextHash, hash_text};
use crate::raft::{ServerId, Term};
use crate::recording::Recording;
use crate::recording::saved::{MARK_COMMENT, NO_ENDING_COMMENT};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Demo {
    /// The line that is being written; `None` if there is none.
    pub(super) draft: Option<Draft>,
    /// Whether *Edit* was pressed, and the list has yet to open.
    pub(super) is_list_requested: bool,
    /// What each caption stood over before the demo was edited. A caption that was written since then has no item.
    pub(super) backdrops: BTreeMap<CaptionId, Backdrop>,
    /// What is wrong with a line, by the line's position in the recording.
    pub(super) marks: BTreeMap<usize, Mark>,
    /// The player's edition to which `marks` belongs; `None` if they must be found again.
    pub(super) marks_revision: Option<u32>,
    /// A hash of the last line, if the author wants no stop that shows how the run ends. That stop comes back when the
    /// demo is extended, because the clicker would otherwise never play the new lines.
    pub(super) no_ending_after: Option<TextHash>,
}

/// Returns the hash of a run's last line; `None` if it has no lines.
pub(crate) fn hash_last_line(run: &Recording) -> Option<TextHash> {
    run.acts.last().map(|act| hash_text(&act.statement.to_string()))
}

/// A hash of a caption's text, and the number of earlier captions with the same text. It stays the same when other lines
/// are edited.
pub type CaptionId = (u64, usize);

/// What a caption stands over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backdrop {
    pub leader: Option<ServerId>,
    /// The leader's term, or without a leader the highest term; `None` in a mark that an earlier release saved.
    pub term: Option<Term>,
    /// A hash of the terms and commands in all logs.
    pub logs: u64,
}

impl Backdrop {
    /// Returns this term and the term of `now`; `None` unless they are known to differ.
    pub(crate) fn find_changed_term(&self, now: &Backdrop) -> Option<(Term, Term)> {
        self.term.zip(now.term).filter(|(before, now)| before != now)
    }

    pub fn differs_from(&self, now: &Backdrop) -> bool {
        self.leader != now.leader || self.logs != now.logs || self.find_changed_term(now).is_some()
    }
}

/// The reason why a line needs its author's attention.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mark {
    /// The cluster refuses the action, for this reason.
    Impossible(String),
    /// The caption was written over `before`, and now stands over `now`.
    Changed { caption: CaptionId, before: Backdrop, now: Backdrop },
}

/// A line that is being reworded or inserted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The position that the line will have in the recording.
    pub position: usize,
    pub is_caption: bool,
    /// Whether the author has pressed *Action* or *Caption*. Until then, a caption that is a command is offered as an action.
    pub is_kind_chosen: bool,
    /// Whether it takes the place of the line at `position`.
    pub replaces: bool,
    /// Why the text that was last submitted was refused; empty before that.
    pub mistake: String,
}

/// An action in the list of a demo's lines. A number is a line's position in the recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DemoAction {
    /// Opens the field for a line, or with `None` closes it.
    Write(Option<Draft>),
    /// Puts the field's text into the demo.
    Submit(String),
    Delete(usize),
    /// Deletes the stop that shows how the run ends.
    DeleteEnding,
    /// Takes a caption's mark away, because the caption still fits.
    Confirm(usize),
    /// Goes to the moment after a line.
    Show(usize),
    /// Saves a demo that came from a link among the visitor's runs.
    Keep,
    /// Asks the top bar to open the list.
    Open,
    /// The list has opened.
    Opened,
    /// Lets the server lead again that led at a caption before the demo was edited.
    KeepWinner(usize),
}

impl Demo {
    pub fn draft(&self) -> Option<&Draft> {
        self.draft.as_ref()
    }

    pub fn is_list_requested(&self) -> bool {
        self.is_list_requested
    }

    pub(crate) fn marks(&self) -> &BTreeMap<usize, Mark> {
        &self.marks
    }

    pub(crate) fn no_ending_after(&self) -> Option<TextHash> {
        self.no_ending_after
    }

    /// Shows the ending of another undo step or run.
    pub(crate) fn restore_ending(&mut self, no_ending_after: Option<TextHash>) {
        self.no_ending_after = no_ending_after;
    }

    /// Returns comments for a saved run, from which [`Demo::read`] restores the captions' marks and a deleted ending.
    pub fn write(&self) -> String {
        let mut comments = String::new();
        for mark in self.marks.values() {
            if let Mark::Changed { caption: (text, nth), before, .. } = mark {
                let leader = before.leader.map_or(0, |id| id.0);
                let term = before.term.map(|term| format!(" {}", term.0)).unwrap_or_default();
                comments += &format!("{MARK_COMMENT}{text} {nth} {leader} {}{term}\n", before.logs);
            }
        }
        if let Some(line) = self.no_ending_after {
            comments += &format!("{NO_ENDING_COMMENT}{line}\n");
        }
        comments
    }

    /// Reads those comments. Ignores damaged ones.
    pub fn read(comments: &str) -> Demo {
        let marks = comments.lines().filter_map(|line| line.strip_prefix(MARK_COMMENT));
        let no_ending_after =
            comments.lines().find_map(|line| line.strip_prefix(NO_ENDING_COMMENT)?.parse().ok());
        Demo { backdrops: marks.filter_map(read_backdrop).collect(), no_ending_after, ..Demo::default() }
    }
}

fn read_backdrop(comment: &str) -> Option<(CaptionId, Backdrop)> {
    let mut words = comment.split(' ');
    let caption = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
    let leader = Some(ServerId(words.next()?.parse().ok()?)).filter(|id| id.0 != 0);
    let logs = words.next()?.parse().ok()?;
    let term = words.next().and_then(|word| word.parse().ok()).map(Term);
    Some((caption, Backdrop { leader, term, logs }))
}
