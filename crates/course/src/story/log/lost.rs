//! The committed entries that were lost. No log has them any more, so they get a row of their own.

use super::{Builder, Column, Label, labels};
use crate::facts::{CommittedEntry, lost_entries};
use crate::raft::log::Payload;
use crate::raft::{Index, Term};

/// A lost entry in sight. A folded column shows only the last of its lost entries.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct LostCell {
    pub index: Index,
    pub term: Term,
    pub label: Label,
}

impl Builder<'_> {
    /// Returns a cell for each column, which is `None` unless an entry was lost there; empty if none is in sight.
    pub(super) fn list_lost(&self, columns: &[Column]) -> Vec<Option<LostCell>> {
        let cells: Vec<Option<LostCell>> = columns.iter().map(|column| self.find_lost(*column)).collect();
        if cells.iter().any(Option::is_some) { cells } else { Vec::new() }
    }

    pub(super) fn find_lost(&self, column: Column) -> Option<LostCell> {
        let mut lost = lost_entries(self.cluster).iter();
        lost.rfind(|entry| (column.first()..=column.index).contains(&entry.index)).map(describe)
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn describe(CommittedEntry { index, term, payload }: &CommittedEntry) -> LostCell {
    let label = match payload {
        Payload::Noop => Label::Crown,
        Payload::Command(_) => labels::name_command(payload).map_or(Label::Blank, Label::Words),
        Payload::Configuration(members) => Label::Words(labels::name_members(members)),
    };
    LostCell { index: *index, term: *term, label }
}
