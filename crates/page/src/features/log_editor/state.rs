//! The state of the tool *Edit the logs*.

use std::collections::BTreeMap;

use crate::puzzle::Table;
use crate::store::Command;

/// The logs from which a new run may start.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StartingLogs {
    /// The terms of all entries, and the servers that are down. Unlike a puzzle's table, it can have any size.
    pub table: Table,
    /// The commands of the entries, keyed by index and term. An entry that isn't listed here has no command.
    pub commands: BTreeMap<(usize, usize), Command>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogEditor {
    pub(super) logs: StartingLogs,
    /// The table of `logs` written as text, or whatever the user has typed in its place.
    pub(super) text: String,
    /// The text with which the editor opened.
    pub(super) first_text: String,
    /// Why the text can't be read, or the run can't start; `None` if nothing is wrong.
    pub(super) error: Option<String>,
}

impl LogEditor {
    pub fn table(&self) -> &Table {
        &self.logs.table
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn error(&self) -> &Option<String> {
        &self.error
    }
}

/// An action in the log editor. Servers are counted from 0, and indexes from 1.
#[derive(Clone, Debug, PartialEq)]
pub enum LogEditorAction {
    /// Sets the term of the entry at `index`. If the log is too short, it is extended with entries of this term.
    SetTerm { server: usize, index: usize, term: usize },
    /// Removes an entry and all after it.
    Truncate { server: usize, index: usize },
    /// Toggles whether this server is crashed when the run starts.
    ToggleDown(usize),
    /// Replaces the table by a typed one.
    Type(String),
    /// Starts a run from the table.
    Start,
}
