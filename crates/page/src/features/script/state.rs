//! A script that is run line by line.

use std::rc::Rc;

use crate::recording::Moment;
use crate::script::{Line, Session};
use crate::sim::statement::Setup;

/// An open script and its progress.
#[derive(Clone, Debug, PartialEq)]
pub struct ScriptRunner {
    /// The cluster that the script starts with.
    pub setup: Setup,
    /// The statements to run, each with its line number in the file.
    pub lines: Rc<[(usize, String)]>,
    /// Number of lines run so far. Only a new run lowers it, so no run has a line twice.
    pub lines_run: usize,
    /// The number and error message of the first line that failed.
    pub failed: Option<(usize, String)>,
    /// If the file has several runs, all of them and the index of this one.
    pub cases: Option<(Rc<Cases>, usize)>,
}

/// What the lines of the open script have done so far.
#[derive(Clone, Debug, Default)]
pub struct ScriptProgress {
    /// The lines that this is about. If the open script has others, as after a reload, the other fields are out of date.
    pub(super) lines: Option<Rc<[(usize, String)]>>,
    pub(super) session: Session,
    /// Where the latest line has ended; `None` if the next line runs at the playhead.
    pub(super) position: Option<ScriptPosition>,
    /// The rest of the latest line, if that takes several frames.
    pub(super) unfinished: Option<Box<Line>>,
    /// Whether the script runs only until that line has ended.
    pub(super) stops_after_line: bool,
    /// The number of each line that has failed, and why.
    pub(super) failures: Vec<(usize, String)>,
    /// Whether the run opens as a story after the last line, if it has captions.
    pub(super) opens_story: bool,
}

#[cfg(test)]
impl ScriptProgress {
    pub(crate) fn failures(&self) -> &[(usize, String)] {
        &self.failures
    }
}

/// A script with wrong lines.
#[derive(Clone, Debug)]
pub struct ScriptDraft {
    pub name: String,
    pub text: String,
}

/// A position in the recording, which holds until the visitor changes the recording.
#[derive(Clone, Copy, Debug)]
pub struct ScriptPosition {
    /// The player's edition.
    pub revision: u32,
    pub moment: Moment,
}

/// The runs of a file that holds several.
#[derive(Clone, Debug, PartialEq)]
pub struct Cases {
    pub names: Vec<String>,
    /// The file's contents.
    pub text: String,
}

/// A user action on the open script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptAction {
    /// Runs the next line.
    Next,
    /// Runs all remaining lines.
    Rest,
    /// Opens the file's run with this index.
    Case(usize),
    /// Stops running but keeps the script open.
    Stop,
    Close,
}

impl ScriptRunner {
    /// Creates a script positioned before its first line.
    pub fn of(setup: Setup, lines: Vec<(usize, String)>) -> ScriptRunner {
        ScriptRunner { setup, lines_run: 0, failed: None, cases: None, lines: lines.into() }
    }

    /// Returns the next line and its number.
    pub fn next(&self) -> Option<&(usize, String)> {
        self.lines.get(self.lines_run)
    }
}
