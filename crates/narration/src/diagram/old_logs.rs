//! Remembers the logs as they were before an event, so that an entry that the event overwrites can still be named.

use std::collections::BTreeMap;

use super::style::Style;
use crate::facts::log_of;
use crate::raft::log::Log;
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::store::Command;
use crate::story::commands::{fit_command, keep_words, name_lost_briefly};
use crate::story::log::{Label, entry_command, entry_label};
use crate::words::language::phrase;

/// The number of characters of an entry's name.
const MAX_NAME_LETTERS: usize = 24;

#[derive(Clone, Debug, Default)]
pub(super) struct OldLogs {
    logs: BTreeMap<ServerId, Log>,
    /// The name of each log's last entry, if that entry changes the members. A name such as `S5 leaves` is worked out
    /// from the servers that hold the entry, so it can't be found once the last of them has lost the entry.
    last_changes: BTreeMap<ServerId, String>,
}

impl OldLogs {
    pub fn of(cluster: &Cluster, style: Style) -> OldLogs {
        let mut old = OldLogs::default();
        for (id, machine) in &cluster.machines {
            let log = log_of(machine);
            let last = log.last_index();
            if log.configuration_at(last).0 == last
                && let Some(name) = name_entry(cluster, log, last, style)
            {
                old.last_changes.insert(*id, name);
            }
            old.logs.insert(*id, log.clone());
        }
        old
    }

    /// Returns the name of an entry that a server had; `None` if the entry has no name, or isn't known.
    pub fn name_entry(&self, cluster: &Cluster, id: ServerId, index: Index, style: Style) -> Option<String> {
        let log = self.logs.get(&id)?;
        if let Some(command) = log.get(index).and_then(|entry| entry_command(&entry.payload)) {
            return Some(name_lost_briefly(&command));
        }
        match self.last_changes.get(&id) {
            Some(name) if index == log.last_index() => Some(name.clone()),
            _ => name_entry(cluster, log, index, style),
        }
    }
}

/// Returns what is written on an entry, or its index if that doesn't fit; `None` if it has no words, like a leader's empty entry.
pub(super) fn name_entry(cluster: &Cluster, log: &Log, index: Index, style: Style) -> Option<String> {
    // Two writes to one key differ only in their values.
    if let Some(write @ Command::Set { .. }) = log.get(index).and_then(|entry| entry_command(&entry.payload))
    {
        return Some(fit_command(&write, MAX_NAME_LETTERS, &[]));
    }
    match entry_label(cluster, log, index, style.has_paper_words) {
        Label::Words(words) => keep_words(&words, MAX_NAME_LETTERS)
            .or_else(|| Some(phrase!("tally.entry", index = index).to_string())),
        Label::Blank | Label::Flag => None,
    }
}
