//! The list beside or under a table whose boxes have no room for commands. Each spells out one entry, however many logs have it.
//!
//! ```text
//! 5 more entries not listed
//! entry 6  [t1]  checkout = rollback        only on S1, S2
//! entry 6  [t2]  new leader's empty entry   on S3, S4, S5
//! entry 7  [t2]  checkout = enabled
//! name     face  words                      remark
//! ```

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use super::{Builder, Face, Label, LogGroup, LogTable, Purpose, labels, log, past};
use crate::facts::lost_entries;
use crate::raft::log::Payload;
use crate::raft::{Index, ServerId, Term};
use crate::store::{Bytes, Command, shown};
use crate::story::commands::fit_command;
use crate::story::effects::label_expiry;
use crate::words::count_letters;
use crate::words::language::phrase;

/// The number of the newest indexes that get lines, and of the conflicting indexes of one log.
const MAX_LISTED_INDEXES: usize = 16;
/// The number of holders that are named one by one. More are named as ranges.
const MAX_NAMED_HOLDERS: usize = 3;
/// The width of the spaces in a line, and the least width of its words, in characters.
const SPACING_LETTERS: usize = 2;
const MIN_WORDS_LETTERS: usize = 10;
/// A narrower line with a remark has room only for the number of the entries that are left out.
const MIN_LETTERS_FOR_BOTH: usize = 50;

/// One entry in words.
#[derive(Clone, Debug, PartialEq)]
pub struct EntryLine {
    pub index: Index,
    pub term: Term,
    pub face: Face,
    pub is_saved: bool,
    /// Its command, or what it is instead; empty for a placeholder.
    pub words: String,
    /// `None` unless the entry is a client's command.
    pub command: Option<Command>,
    pub changes_members: bool,
    /// The servers that have it; empty if it is lost.
    pub holders: Vec<ServerId>,
    /// Says who has it where logs differ, that it is lost, or what it repeats; otherwise empty.
    pub remark: String,
}

/// The lines that fit under a table.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Listing {
    /// The lines, oldest first.
    pub lines: Vec<EntryLine>,
    /// Says how many entries have no line; empty if all have one.
    pub omission: String,
    /// Whether `omission` has a row of its own. Otherwise it ends the first line.
    pub has_omission_row: bool,
}

impl EntryLine {
    /// Names it: `entry 9`.
    pub fn name(&self) -> String {
        phrase!("tally.entry", index = self.index).to_string()
    }

    /// Returns whether it is the entry that a server has at an index.
    pub fn is_at(&self, (server, index): (ServerId, Index)) -> bool {
        self.index == index && self.holders.contains(&server)
    }

    /// Returns the number of characters that its words may have in `rows` rows of `letters`, which also have the text
    /// `beside`. Its remark follows its last word.
    fn measure_room(&self, rows: usize, letters: usize, beside: &str) -> usize {
        let measure = |text: &str| if text.is_empty() { 0 } else { past::measure(text) + 100 };
        let margins = past::measure(&self.name())
            + measure(beside)
            + 100 * (count_letters(&self.face.term) + SPACING_LETTERS);
        let width = (100 * letters).saturating_sub(margins) / 100;
        (rows * width).saturating_sub(measure(&self.remark).div_ceil(100)).max(MIN_WORDS_LETTERS)
    }

    /// Returns its words with a line break at the end of each row of `letters`, which also has the text `beside`. Where
    /// whole words would take a further row, there is no break, and the words fill their rows.
    pub fn break_at_spaces(&self, letters: usize, beside: &str) -> String {
        let width = self.measure_room(1, letters, beside);
        let rows = shown::wrap(&self.words, &|row| count_letters(row) <= width);
        let fits_in_fewer = count_letters(&self.words) <= self.measure_room(rows.len() - 1, letters, beside);
        if fits_in_fewer { self.words.clone() } else { rows.join("\n") }
    }

    /// Returns the number of rows of `letters` that it takes whole, but at most `most`. Only a command takes several.
    fn count_rows(&self, letters: usize, most: usize) -> usize {
        let length = if self.command.is_some() { count_letters(&self.words) } else { 0 };
        (1..most).find(|rows| length <= self.measure_room(*rows, letters, "")).unwrap_or(most.max(1))
    }
}

impl LogTable {
    /// Fits the most important lines into a number of rows that are `letters` wide. The `chosen` entry comes first. Every line
    /// gets one row before a long command gets a second, except for that entry and for those with a remark.
    pub fn list_entries(&self, rows: usize, letters: usize, chosen: Option<(ServerId, Index)>) -> Listing {
        /// From this number of rows on, one is spared for saying what is left out.
        const MIN_ROWS_FOR_OMISSION: usize = 6;
        let has_omission_row = !self.omits_commands
            && rows >= MIN_ROWS_FOR_OMISSION
            && self.count_omitted(&self.choose(rows, letters, chosen)) > 0;
        let lines = self.choose(rows - usize::from(has_omission_row), letters, chosen);
        let omission = match self.count_omitted(&lines) {
            n if n == 0 || lines.is_empty() || self.omits_commands => String::new(),
            n if has_omission_row => phrase!("log.lines.omitted", n = n).to_string(),
            n if !lines[0].0.remark.is_empty() && letters < MIN_LETTERS_FOR_BOTH => format!("+{n}"),
            n => phrase!("log.lines.omitted.short", n = n).to_string(),
        };
        let keys: Vec<Bytes> =
            lines.iter().filter_map(|(line, _)| Some(line.command.as_ref()?.key().into())).collect();
        let mut fitted = Vec::new();
        for (line, rows) in lines {
            let beside = if fitted.is_empty() && !has_omission_row { omission.as_str() } else { "" };
            let room = line.measure_room(rows, letters, beside);
            let words = match &line.command {
                Some(command) => fit_command(command, room, &keys),
                None => shown::fit(2 * room, &|it| shown::cut(&line.words, it), &|it| {
                    past::measure(it) <= 100 * room
                }),
            };
            fitted.push(EntryLine { words, ..line.clone() });
        }
        Listing { lines: fitted, omission, has_omission_row }
    }

    /// Returns the lines that get some of the `rows`, oldest first, each with its number of rows.
    fn choose(
        &self,
        mut rows: usize,
        letters: usize,
        chosen: Option<(ServerId, Index)>,
    ) -> Vec<(&EntryLine, usize)> {
        let is_chosen = |line: &&EntryLine| chosen.is_some_and(|place| line.is_at(place));
        let others = self.lines.iter().filter(|line| !is_chosen(line) && !line.words.is_empty());
        let others = others.filter(|line| !self.is_spelled_out(line.index));
        let mut remarks =
            others.clone().filter(|line| !line.remark.is_empty() && line.command.is_some()).count();
        let mut lines: Vec<(&EntryLine, usize)> = Vec::new();
        for line in self.lines.iter().filter(is_chosen).chain(others) {
            if rows == 0 {
                break;
            }
            let most = if is_chosen(&line) {
                rows
            } else if line.remark.is_empty() || line.command.is_none() {
                1
            } else {
                remarks -= 1;
                rows / (remarks + 1)
            };
            let taken = line.count_rows(letters, most);
            let at = lines.partition_point(|(it, _)| (it.index, it.term) <= (line.index, line.term));
            lines.insert(at, (line, taken));
            rows -= taken;
        }
        for (line, taken) in lines.iter_mut().rev() {
            let further = line.count_rows(letters, *taken + rows) - *taken;
            *taken += further;
            rows -= further;
        }
        lines
    }

    /// Returns whether the list has an entry whose words are in no box.
    pub fn has_lines(&self) -> bool {
        self.lines.iter().any(|line| !line.words.is_empty() && !self.is_spelled_out(line.index))
    }

    /// Returns whether the boxes at an index have their commands.
    fn is_spelled_out(&self, index: Index) -> bool {
        self.columns.iter().any(|column| column.index == index && column.has_label)
    }

    /// Returns the number of entries that some log holds, and whose words are neither among these lines nor in their boxes.
    fn count_omitted(&self, listed: &[(&EntryLine, usize)]) -> u64 {
        let is_bare = |line: &EntryLine| !self.is_spelled_out(line.index);
        let rivals = self.lines.windows(2).filter(|pair| pair[0].index == pair[1].index && is_bare(&pair[0]));
        let is_held = |index: Index| !self.compacted.iter().any(|range| range.contains(&index.0));
        let compacted: u64 = self.compacted.iter().map(|range| range.end() - range.start() + 1).sum();
        let held = self.end().0.saturating_sub(compacted);
        let in_boxes = self.columns.iter().filter(|column| column.has_label && is_held(column.index)).count();
        let in_lines = listed.iter().filter(|(line, _)| is_bare(line) && is_held(line.index)).count();
        held.saturating_add(rivals.count() as u64).saturating_sub((in_boxes + in_lines) as u64)
    }
}

impl Builder<'_> {
    /// Returns the ranges of indexes that a snapshot covers and no log holds.
    pub(super) fn list_compacted(&self) -> Vec<RangeInclusive<u64>> {
        let mut logs = BTreeMap::new();
        for own in self.machines().map(log) {
            let last = logs.entry(own.prefix.index.0).or_insert(0);
            *last = own.last_index().0.max(*last);
        }
        let mut compacted = Vec::new();
        let mut seen_to = 0;
        for (snapshot, last) in logs {
            if snapshot > seen_to {
                compacted.push(seen_to + 1..=snapshot);
            }
            seen_to = seen_to.max(last);
        }
        compacted
    }

    /// Returns the lines of the focus, then of conflicting and lost entries, and then of the newest. Lines of one index are
    /// neighbours.
    pub(super) fn list_lines(&self, groups: &[LogGroup]) -> Vec<EntryLine> {
        let mut indexes = Vec::from_iter(self.room.focus);
        indexes.extend(self.list_differences());
        indexes.extend(lost_entries(self.cluster).iter().map(|lost| lost.index));
        let mut conflicts = Vec::new();
        for row in groups.iter().flat_map(|group| &group.rows) {
            let Some(first) = row.conflict else { continue };
            indexes.extend((first.0..=row.end.0).take(MAX_LISTED_INDEXES).map(Index));
            conflicts.push((row.servers[0], first));
        }
        // A text about a short log with a repeated request is about those two entries.
        if self.room.purpose != Purpose::Play && self.end.0 <= MAX_LISTED_INDEXES as u64 {
            indexes.extend(self.repeats.iter().rev().flat_map(|repeat| [repeat.index, repeat.original]));
        }
        indexes.extend((1..=self.end.0).rev().take(MAX_LISTED_INDEXES).map(Index));
        let mut lines: Vec<EntryLine> = Vec::new();
        for index in indexes {
            if lines.iter().all(|line| line.index != index) {
                lines.extend(self.describe_index(index, &conflicts));
            }
        }
        if self.room.omits_commands {
            lines.retain(|line| {
                !line.remark.is_empty() || line.changes_members || self.room.focus == Some(line.index)
            });
        }
        lines
    }

    /// Returns a line for each different entry at an index, those that lose first. `conflicts` says from which index on a
    /// server's log differs from the leader's.
    fn describe_index(&self, index: Index, conflicts: &[(ServerId, Index)]) -> Vec<EntryLine> {
        let mut lines = Vec::new();
        for lost in lost_entries(self.cluster).iter().filter(|lost| lost.index == index) {
            let cell = self.describe_lost(lost, 0);
            let line = describe_entry(index, lost.term, &lost.payload, &cell.label, &cell.face);
            lines.push(EntryLine { remark: phrase!("log.lost").to_string(), ..line });
        }
        let variants = self.list_variants(index, 0);
        let has_rivals = lines.len() + variants.len() > 1;
        for variant in &variants {
            let entry = variant.entry;
            let mut line = describe_entry(index, entry.term, &entry.payload, &variant.label, &variant.face);
            if entry.payload == Payload::Noop
                && let Some(expiry) = label_expiry(self.cluster, index, entry)
            {
                line.words = phrase!("log.line.noop.expiry", expiry = expiry).to_string();
            }
            for (id, machine) in self.servers.iter().zip(self.machines()) {
                if log(machine).get(index).is_some_and(|it| variant.is(it)) {
                    line.holders.push(*id);
                    line.is_saved |= self.saved.is_saved_in(log(machine), index);
                }
            }
            if conflicts.iter().any(|(id, first)| *first <= index && line.holders.contains(id)) {
                let remark = phrase!("log.line.only", servers = name_holders(&line.holders)).to_string();
                lines.insert(0, EntryLine { remark, ..line });
            } else if has_rivals {
                let remark = phrase!("log.line.holders", servers = name_holders(&line.holders)).to_string();
                lines.push(EntryLine { remark, ..line });
            } else {
                let repeat = self.repeats.iter().find(|it| (it.index, it.term) == (index, entry.term));
                let remark = repeat.map(|it| phrase!("log.line.repeats", original = it.original).to_string());
                lines.push(EntryLine { remark: remark.unwrap_or_default(), ..line });
            }
        }
        lines
    }
}

/// Returns an entry's line, without its holders.
fn describe_entry(index: Index, term: Term, payload: &Payload, label: &Label, face: &Face) -> EntryLine {
    let changes_members = matches!(payload, Payload::Configuration(_));
    let words = match label {
        Label::Words(words) if changes_members => phrase!("log.line.members", change = words).to_string(),
        Label::Words(words) => words.clone(),
        Label::Flag => phrase!("log.line.noop").to_string(),
        Label::Blank => String::new(),
    };
    EntryLine {
        index,
        term,
        face: face.clone(),
        is_saved: false,
        words,
        command: labels::command(payload),
        changes_members,
        holders: Vec::new(),
        remark: String::new(),
    }
}

fn name_holders(holders: &[ServerId]) -> String {
    match holders.len() {
        ..=MAX_NAMED_HOLDERS => Vec::from_iter(holders.iter().map(ServerId::to_string)).join(", "),
        _ => labels::name_servers(&holders.iter().copied().collect()),
    }
}
