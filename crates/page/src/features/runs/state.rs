//! The state and messages of saved runs.

use crate::export::Form;
use crate::store::fnv;
use crate::words::language::phrase;

/// The names that the page gives to new runs, before their number, and to a run's first branch. They are stored as they are
/// in every language, and [`show_name`] translates them.
const RUN: &str = "Run";
pub(crate) const MAIN_BRANCH: &str = "Main";

/// Returns the name of a run or a branch as it is shown. Only a name that the page has given is translated.
pub fn show_name(name: &str) -> String {
    match name.split_once(' ') {
        None if name == MAIN_BRANCH => phrase!("message.main").to_string(),
        Some((RUN, number)) if number.parse::<u64>().is_ok() => {
            phrase!("message.run", n = number).to_string()
        }
        _ => name.into(),
    }
}

pub use crate::stored::TextHash;

/// A run that is no longer open, on its way to the storage.
#[derive(Clone, Debug)]
pub struct ClosedRun {
    pub name: String,
    pub text: String,
    /// The version that it replaces; `None` if it was never saved.
    pub seen: Option<TextHash>,
}

/// The runs in the browser's storage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedRuns {
    pub all: Vec<SavedRunInfo>,
}

/// Hashes a text with FNV-1a.
pub(crate) fn hash_text(text: &str) -> TextHash {
    fnv::hash(text.as_bytes())
}

/// A summary of a saved run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SavedRunInfo {
    pub name: String,
    /// Its size in bytes.
    pub size: usize,
    /// Whether a rule is switched off at any point in the run.
    pub modified: bool,
}

/// A user action on runs, or a result from storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunsAction {
    /// Renames the open run.
    Name(String),
    /// Deletes a saved run.
    Delete(String),
    /// Brings back the run that was deleted last.
    UndoDeletion,
    /// Asks the user for a file to open.
    Import,
    /// Saves the open run to a file that the user chooses.
    SaveAs,
    /// Downloads the open run.
    Export,
    /// Downloads the open run in another program's format.
    ExportTrace(Form),
    /// Downloads the clients' history.
    ExportHistory,
    /// Adds what a backup or a file of progress holds. Unlike other files, it opens no run.
    MergeBackup {
        name: String,
        text: String,
    },
    /// Replaces the text of a script with wrong lines, or with `None` closes it.
    EditDraft(Option<String>),
    /// Brings back the text of a script that was closed.
    RestoreDraft {
        name: String,
        text: String,
    },
    /// Gives up the open run's changes, which the storage has refused.
    Discard,
    SaveBackup,
}

/// Returns the first name that is not taken among `first`, `stem 2`, `stem 3` and so on. Unless the stem ends in a
/// letter, the number gets brackets, because "Run 1 2" would read as two numbers.
pub(crate) fn free_name(first: &str, stem: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let (open, close) = if stem.ends_with(char::is_alphabetic) { ("", "") } else { ("(", ")") };
    let mut names =
        [first.to_owned()].into_iter().chain((2..).map(|number| format!("{stem} {open}{number}{close}")));
    names.find(|name| !is_taken(name)).expect("there are more numbers than names in use")
}

/// Returns whether a name is `stem` with a number, as [`free_name`] makes it.
pub(crate) fn is_numbered(name: &str, stem: &str) -> bool {
    name.rsplit_once(' ').is_some_and(|(start, number)| {
        start == stem && number.trim_matches(['(', ')']).parse::<u32>().is_ok()
    })
}

impl SavedRuns {
    /// Returns `wanted`, with a number appended if a saved run already has that name.
    pub(crate) fn unique_name(&self, wanted: &str) -> String {
        // The stored lecture gives line ends and tabs a meaning.
        let wanted = wanted.replace(char::is_control, " ");
        free_name(&wanted, &wanted, |name| self.has(name))
    }

    pub fn has(&self, name: &str) -> bool {
        self.all.iter().any(|kept| kept.name == name)
    }

    /// Returns an unused name for a new run. `open` is the name of the open run, which may not be saved yet.
    pub(crate) fn new_name(&self, open: Option<&str>) -> String {
        name_new_run(|name| Some(name) == open || self.has(name))
    }
}

pub(crate) fn name_new_run(is_taken: impl Fn(&str) -> bool) -> String {
    free_name(&format!("{RUN} 1"), RUN, is_taken)
}
