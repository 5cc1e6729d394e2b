//! A script that is run line by line.

use std::rc::Rc;

use crate::sim::statement::Setup;

/// An open script and its progress.
#[derive(Clone, Debug, PartialEq)]
pub struct ScriptRunner {
    /// The cluster that the script starts with.
    pub setup: Setup,
    /// The lines to run, each with its line number in the file.
    pub lines: Rc<[(usize, String)]>,
    /// Number of lines run so far.
    pub said: usize,
    /// Whether the remaining lines are running.
    pub goes: bool,
    /// The number and error message of the first line that failed.
    pub failed: Option<(usize, String)>,
    /// If the file has several runs, all of them and the index of this one.
    pub cases: Option<(Rc<Cases>, usize)>,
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
pub enum ScriptMsg {
    /// Restarts before the first line.
    Again,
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
        ScriptRunner { setup, said: 0, goes: false, failed: None, cases: None, lines: lines.into() }
    }

    /// Returns the next line and its number.
    pub fn next(&self) -> Option<&(usize, String)> {
        self.lines.get(self.said)
    }
}
