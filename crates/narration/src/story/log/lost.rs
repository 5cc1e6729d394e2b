//! The committed entries that were lost. No log has them any more, so they get a row of their own.

use super::{Builder, Column, Face, Label, labels};
use crate::facts::{CommittedEntry, lost_entries};
use crate::raft::log::Payload;
use crate::raft::{Index, Term};

/// A lost entry. A past shows only the last of its lost entries.
#[derive(Clone, Debug, PartialEq)]
pub struct LostCell {
    pub index: Index,
    pub term: Term,
    pub label: Label,
    pub face: Face,
}

impl Builder<'_> {
    /// Returns a cell for each column, which is `None` unless an entry was lost there; empty if none was lost.
    pub(super) fn list_lost(&self, columns: &[Column]) -> Vec<Option<LostCell>> {
        let lost = lost_entries(self.cluster);
        let find = |column: &Column| {
            let entry = lost.iter().rfind(|entry| column.contains(entry.index))?;
            Some(self.describe_lost(entry, if column.has_label { column.letters } else { 0 }))
        };
        if lost.is_empty() { Vec::new() } else { columns.iter().map(find).collect() }
    }

    /// Returns a lost entry in a column of this width.
    pub(super) fn describe_lost(&self, lost: &CommittedEntry, letters: usize) -> LostCell {
        let label = match &lost.payload {
            Payload::Noop => Label::Flag,
            Payload::Command(_) => labels::name_command(&lost.payload).map_or(Label::Blank, Label::Words),
            Payload::Configuration(members) => Label::Words(labels::name_members(members)),
        };
        let face = Face::fit(lost.term, &label, letters);
        LostCell { index: lost.index, term: lost.term, label, face }
    }
}
