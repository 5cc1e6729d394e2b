//! Aligns a message with a server's log before and after it, one column for each index.

use std::collections::BTreeSet;

use super::memory::Memory;
use super::{Cause, CloseUp};
use crate::raft::log::Log;
use crate::raft::message::Message;
use crate::raft::{Index, Term};
use crate::words::language::{Phrase, phrase};

/// The longest log that is drawn whole. Those of the paper's Figure 7 fit.
const MAX_WHOLE_LOG: u64 = 12;
/// The number of indexes to which the excerpt of a longer log is filled up.
const MIN_EXCERPT: usize = 5;

#[derive(Clone, Debug, PartialEq)]
pub struct AlignedLogs {
    /// The index of each column; `None` stands for indexes that are left out.
    pub columns: Vec<Option<Index>>,
    pub lines: Vec<Line>,
    /// The index that a question is about, if any.
    pub marked: Option<Index>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    pub kind: LineKind,
    /// One cell for each column.
    pub cells: Vec<Cell>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineKind {
    Before,
    /// What a request for a vote says about the candidate's log.
    Candidate,
    /// The entries of an AppendEntries, after the entry that they must follow.
    Entries,
    After,
    /// What a crash would leave.
    Disk,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    Empty,
    /// The log has entries here, but the message doesn't name them, or the column leaves them out.
    Unknown,
    /// A snapshot covers the entry. Only the term of its last entry is known.
    InSnapshot(Option<Term>),
    /// The message names the entry's term, but doesn't carry the entry.
    Named(Term),
    Entry {
        term: Term,
        is_committed: bool,
        change: Option<Change>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    Deleted,
    Added,
}

/// What a message says about its sender's log: it names one entry, and carries those after it.
struct Excerpt {
    kind: LineKind,
    named: (Index, Term),
    terms: Vec<Term>,
}

impl AlignedLogs {
    /// Returns the server's log and the message, and nothing that gives the decision away.
    pub fn before(close_up: &CloseUp) -> AlignedLogs {
        AlignedLogs::of(close_up, None, None)
    }

    /// Returns the server's log, the message and, if the log or its commit index has changed, the log afterwards.
    pub fn before_and_after(close_up: &CloseUp) -> AlignedLogs {
        AlignedLogs::of(close_up, Memory::of(&close_up.after).as_ref(), None)
    }

    /// Aligns the message with the log before it, with the log in `after` and with the log on the disk. The last two get a
    /// line only if they differ from the log above them.
    pub fn of(close_up: &CloseUp, after: Option<&Memory>, disk: Option<&Log>) -> AlignedLogs {
        let before = Memory::of(&close_up.before);
        let before = before.as_ref().or(after);
        let after = after.or(before);
        let excerpt = Excerpt::of(&close_up.cause);
        let disk = disk.filter(|disk| after.is_none_or(|after| end(&after.log) != end(disk)));
        let mut wanted: Vec<Index> = disk.iter().map(|log| log.last_index()).collect();
        wanted.extend(excerpt.iter().flat_map(|it| [it.named.0, it.last_index()]));
        if let Some((before, after)) = before.zip(after) {
            wanted.extend([before.log.last_index(), after.log.last_index()]);
            wanted.extend(
                close_up
                    .actions()
                    .filter_map(|it| it.first_deleted())
                    .find(|index| is_gone(*index, before, after)),
            );
            wanted.extend((before.commit_index != after.commit_index).then_some(after.commit_index));
        }
        let mut logs = AlignedLogs { columns: choose_columns(&wanted), lines: Vec::new(), marked: None };
        if let Some((before, after)) = before.zip(after) {
            let change = |index| is_gone(index, before, after).then_some(Change::Deleted);
            logs.add_line(LineKind::Before, &|index| {
                cell(&before.log, before.commit_index, index, change(index))
            });
        }
        if let Some(excerpt) = &excerpt {
            logs.add_line(excerpt.kind, &|index| excerpt.cell(index));
        }
        if let Some((before, after)) = before.zip(after).filter(|(before, after)| differ(before, after)) {
            let change = |index| (before.log.term(index) != after.log.term(index)).then_some(Change::Added);
            logs.add_line(LineKind::After, &|index| {
                cell(&after.log, after.commit_index, index, change(index))
            });
        }
        if let Some(disk) = disk {
            // The disk doesn't know what is committed, but one entry must look the same in every line.
            let committed = |index| {
                after
                    .filter(|it| it.log.term(index) == disk.term(index))
                    .map_or(Index(0), |it| it.commit_index)
            };
            logs.add_line(LineKind::Disk, &|index| cell(disk, committed(index), index, None));
        }
        logs
    }

    /// Returns the same columns with only these lines.
    pub fn only(&self, kinds: &[LineKind]) -> AlignedLogs {
        let mut part = self.clone();
        part.lines.retain(|line| kinds.contains(&line.kind));
        part
    }

    /// Returns a line's label.
    pub fn label(&self, kind: LineKind) -> Phrase {
        match kind {
            LineKind::Before if self.lines.iter().any(|it| it.kind == LineKind::After) => {
                phrase!("inside.logs.before")
            }
            LineKind::Before => phrase!("inside.logs.log"),
            LineKind::Candidate => phrase!("inside.logs.candidate"),
            LineKind::Entries => phrase!("inside.logs.message"),
            LineKind::After => phrase!("inside.logs.after"),
            LineKind::Disk => phrase!("inside.logs.disk"),
        }
    }

    fn add_line(&mut self, kind: LineKind, cell_at: &dyn Fn(Index) -> Cell) {
        let mut cells = Vec::new();
        let mut previous = Index(0);
        for column in &self.columns {
            cells.push(match column {
                Some(index) => cell_at(*index),
                None if cell_at(previous.next()) == Cell::Empty => Cell::Empty,
                None => Cell::Unknown,
            });
            previous = column.unwrap_or(previous);
        }
        self.lines.push(Line { kind, cells });
    }
}

impl Excerpt {
    fn of(cause: &Cause) -> Option<Excerpt> {
        let Cause::Message(packet) = cause else { return None };
        if let Message::RequestVote(it) | Message::PreVote(it) = packet.message()? {
            let named = (it.last_log_index, it.last_log_term);
            return Some(Excerpt { kind: LineKind::Candidate, named, terms: Vec::new() });
        }
        let Message::AppendEntries(it) = packet.message()? else { return None };
        let terms = it.entries.iter().map(|entry| entry.term).collect();
        Some(Excerpt { kind: LineKind::Entries, named: (it.prev_log_index, it.prev_log_term), terms })
    }

    fn last_index(&self) -> Index {
        Index(self.named.0.0.saturating_add(self.terms.len() as u64))
    }

    fn cell(&self, index: Index) -> Cell {
        match index.0.checked_sub(self.named.0.0) {
            None => Cell::Unknown,
            Some(0) => Cell::Named(self.named.1),
            Some(_) if index > self.last_index() => Cell::Empty,
            Some(nth) => {
                Cell::Entry { term: self.terms[nth as usize - 1], is_committed: false, change: None }
            }
        }
    }
}

fn end(log: &Log) -> (Index, Index, Term) {
    (log.prefix.index, log.last_index(), log.last_term())
}

/// Returns whether an entry has left the log, other than into a snapshot.
fn is_gone(index: Index, before: &Memory, after: &Memory) -> bool {
    index >= after.log.prefix.index && before.log.term(index) != after.log.term(index)
}

fn differ(before: &Memory, after: &Memory) -> bool {
    // Without the rule `delete-the-whole-tail`, an entry in the middle may be replaced while the end stays the same.
    let mut uncommitted = (before.commit_index.0..=before.log.last_index().0).map(Index);
    before.commit_index != after.commit_index
        || end(&before.log) != end(&after.log)
        || uncommitted.any(|index| is_gone(index, before, after))
}

fn cell(log: &Log, commit_index: Index, index: Index, change: Option<Change>) -> Cell {
    match log.term(index) {
        term if index <= log.prefix.index => Cell::InSnapshot(term),
        Some(term) => Cell::Entry { term, is_committed: index <= commit_index, change },
        None => Cell::Empty,
    }
}

/// Returns the columns for these indexes: all from the first, or the wanted ones and some before them.
fn choose_columns(wanted: &[Index]) -> Vec<Option<Index>> {
    let last = wanted.iter().max().map_or(0, |index| index.0);
    if last <= MAX_WHOLE_LOG {
        return (1..=last).map(|index| Some(Index(index))).collect();
    }
    let mut chosen = BTreeSet::new();
    for distance in 0..MIN_EXCERPT as u64 {
        for index in wanted.iter().filter(|index| index.0 > distance) {
            if distance == 0 || chosen.len() < MIN_EXCERPT {
                chosen.insert(index.0 - distance);
            }
        }
    }
    let mut columns = Vec::new();
    let mut previous = 0;
    for index in chosen {
        match index - previous {
            1 => {}
            2 => columns.push(Some(Index(index - 1))),
            _ => columns.push(None),
        }
        columns.push(Some(Index(index)));
        previous = index;
    }
    columns
}

#[cfg(test)]
mod tests {
    use super::*;

    fn columns(wanted: &[u64]) -> String {
        let wanted: Vec<Index> = wanted.iter().copied().map(Index).collect();
        let print = |column: Option<Index>| column.map_or("…".into(), |index| index.to_string());
        choose_columns(&wanted).into_iter().map(print).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn a_short_log_is_whole_and_a_long_one_keeps_the_wanted_indexes() {
        assert_eq!(columns(&[0, 0]), "");
        assert_eq!(columns(&[2, 4]), "1 2 3 4");
        assert_eq!(columns(&[40]), "… 36 37 38 39 40");
        assert_eq!(columns(&[0, 3, 40, 900]), "1 2 3 … 39 40 … 900");
    }
}
