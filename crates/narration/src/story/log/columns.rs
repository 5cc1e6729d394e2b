//! Shares out the table's width among the indexes. As a log grows, it passes through three stages:
//!
//! 1. Every entry shows its whole command.
//! 2. Every entry has a box with its term. The newest boxes have their commands, as far as the width allows. A list has the
//!    other commands.
//! 3. The oldest entries share a column of fixed width, the *past*. The recent entries keep their boxes.
//!
//! The widths depend only on the entries, and not on how far they have come or on what a caption names. So an entry stays in
//! its place from its first copy until the next write. In the third stage, a column's width depends only on its age, so a
//! write just moves the entries by one place. There are two exceptions. An entry at which two logs begin to differ keeps a
//! box of its own, and the visitor can look into the past.

use super::past::Band;
use super::{Builder, Margins, Purpose, log, name_repeat};
use crate::facts::lost_entries;
use crate::raft::Index;
use crate::words::count_letters;

/// The width of a box with a term of one digit, and of the boxes beside a past, in characters. The second width has room
/// for two digits, so that the table doesn't change in term 10.
const MIN_BOX_LETTERS: usize = 3;
const RECENT_BOX_LETTERS: usize = 4;
/// The least width of a past in everyday words, and of a past that is divided by boxes, in characters.
const MIN_PALE_PAST_LETTERS: usize = 13;
const MIN_PAST_LETTERS: usize = 7;
/// The number of boxes that a past leaves to the recent entries, if there is room.
const MIN_RECENT_BOXES: usize = 3;
/// The width of a snapshot that has no boxes, in characters.
const SNAPSHOT_LETTERS: usize = 16;
/// The number of entries that all get a box in front of an audience, even if the roles must go.
const MAX_SHORT_LOG: u64 = 12;
/// The width that such entries leave after the longest log if they need the room of the notes, in characters.
const TIGHT_NOTE_LETTERS: usize = 2;
/// The table's widths from which a long log has roles, nextIndex, and matchIndex beside it, in characters.
const MIN_LETTERS_FOR_ROLES: usize = 56;
const MIN_LETTERS_FOR_NUMBERS: [usize; 2] = [46, 70];

/// One index, or a past of several.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Column {
    /// The last index.
    pub index: Index,
    /// The number of indexes.
    pub count: u64,
    /// Its width, in characters.
    pub letters: usize,
    /// Whether its entries show their commands.
    pub has_label: bool,
    /// The parts of a past, oldest first; empty for a single index.
    pub bands: Vec<Band>,
}

impl Column {
    /// Returns the column of one index, without room for commands.
    pub fn of_box(index: Index, letters: usize) -> Column {
        Column { index, count: 1, letters, ..Column::default() }
    }

    /// Returns its first index.
    pub fn first(&self) -> Index {
        Index(self.index.0 + 1 - self.count)
    }

    pub fn is_past(&self) -> bool {
        self.count > 1
    }

    pub fn contains(&self, index: Index) -> bool {
        self.first() <= index && index <= self.index
    }

    /// Names its indexes: `7` or `1–6`.
    pub fn heading(&self) -> String {
        name_range(self.first().0, self.index.0)
    }
}

/// Names a range of indexes or terms: `7` or `1–6`.
pub fn name_range(first: u64, last: u64) -> String {
    if first == last { last.to_string() } else { format!("{first}–{last}") }
}

pub(super) fn total_letters(columns: &[Column]) -> usize {
    columns.iter().map(|column| column.letters).sum()
}

pub(super) fn count_digits(number: u64) -> usize {
    number.max(1).ilog10() as usize + 1
}

/// The columns of a table, and what is beside them.
pub(super) struct Layout {
    pub columns: Vec<Column>,
    pub margins: Margins,
    /// Whether some commands are left to the list.
    pub has_lines: bool,
}

impl Builder<'_> {
    /// Returns the columns that fit, oldest first. Together they hold every index.
    pub(super) fn lay_out(&self) -> Layout {
        // An explanation may be about matchIndex, so the roles go before that column does.
        for margins in [self.margins(true, 2), self.margins(false, 2)] {
            let letters = self.letters_beside(margins);
            let Some(mut columns) = self.list_boxes(self.box_letters(), letters) else { continue };
            if self.spell_out(&mut columns, letters) {
                self.widen_snapshots(&mut columns, letters);
                return Layout { columns, margins, has_lines: false };
            }
        }
        self.lay_out_short_log().unwrap_or_else(|| self.lay_out_long_log())
    }

    fn letters_beside(&self, margins: Margins) -> usize {
        self.room.letters.saturating_sub(margins.letters())
    }

    /// Returns the width of a box that has room for the highest term.
    fn box_letters(&self) -> usize {
        count_digits(self.machines().map(|it| log(it).last_term().0).max().unwrap_or(0)) + 2
    }

    /// Widens boxes for their whole commands, from the newest back, until a command doesn't fit into `letters` any more.
    /// Returns whether all boxes have their commands.
    fn spell_out(&self, columns: &mut [Column], letters: usize) -> bool {
        let mut used = total_letters(columns);
        for column in columns.iter_mut().rev().filter(|column| !column.is_past()) {
            let mut wanted = self.measure_labels(column.index);
            if let Some(repeat) = self.repeats.iter().find(|it| it.index == column.index && wanted > 0) {
                wanted = wanted.max(count_letters(&name_repeat(repeat)));
            }
            used += wanted.saturating_sub(column.letters);
            if used > letters {
                return false;
            }
            column.letters = column.letters.max(wanted);
            column.has_label = wanted > 0;
        }
        true
    }

    /// Lays out the second stage from a box for each index.
    fn lay_out_boxes(&self, mut columns: Vec<Column>, margins: Margins) -> Layout {
        // A bare table has no list, so the commands of only some boxes would seem to be all.
        let is_whole = !self.room.is_bare && self.spell_out(&mut columns, self.letters_beside(margins));
        Layout { columns, margins, has_lines: !is_whole }
    }

    /// Returns a box for each index; `None` if they don't fit. In free play, many indexes that every server has in its snapshot
    /// share one narrow column.
    fn list_boxes(&self, box_letters: usize, letters: usize) -> Option<Vec<Column>> {
        if self.end.0 > (letters / box_letters) as u64 {
            return None;
        }
        let mut columns =
            Vec::from_iter((1..=self.end.0).map(|index| Column::of_box(Index(index), box_letters)));
        let covered = self.machines().map(|it| log(it).prefix.index).min().unwrap_or_default();
        if covered.0 as usize * box_letters > SNAPSHOT_LETTERS && self.room.purpose == Purpose::Play {
            let mut snapshot = Column { count: covered.0, ..Column::of_box(covered, SNAPSHOT_LETTERS) };
            snapshot.bands = self.list_bands(&snapshot);
            columns.splice(..covered.0 as usize, [snapshot]);
        }
        Some(columns)
    }

    /// Shares out the width that is left of `letters` among the columns of each snapshot, until its data fits.
    fn widen_snapshots(&self, columns: &mut [Column], letters: usize) {
        for machine in self.machines().filter(|machine| log(machine).prefix.index.0 > 0) {
            let count = columns.partition_point(|column| column.index <= log(machine).prefix.index);
            let missing = self.measure_snapshot(machine).saturating_sub(total_letters(&columns[..count]));
            for nth in (0..count).cycle().take(missing.min(letters.saturating_sub(total_letters(columns)))) {
                columns[nth].letters += 1;
            }
        }
        for column in columns.iter_mut().filter(|column| column.is_past()) {
            column.bands = self.list_bands(column);
        }
    }

    /// Gives each entry of a short log a box in front of an audience; `None` in any other case, or without room.
    fn lay_out_short_log(&self) -> Option<Layout> {
        if self.room.purpose == Purpose::Play || self.end.0 > MAX_SHORT_LOG {
            return None;
        }
        let usual = self.box_letters();
        let tight = |numbers| {
            let margins = self.margins(false, numbers);
            Margins { note_letters: margins.note_letters.min(TIGHT_NOTE_LETTERS), ..margins }
        };
        let choices = [
            (self.margins(true, 2), usual),
            (self.margins(false, 2), usual),
            (tight(2), usual),
            (tight(1), usual),
            (tight(0), usual),
            (tight(0), MIN_BOX_LETTERS),
        ];
        choices.into_iter().find_map(|(margins, box_letters)| {
            let columns = self.list_boxes(box_letters, self.letters_beside(margins))?;
            Some(self.lay_out_boxes(columns, margins))
        })
    }

    fn lay_out_long_log(&self) -> Layout {
        let numbers = MIN_LETTERS_FOR_NUMBERS.iter().filter(|least| self.room.letters >= **least).count();
        let margins = self.margins(self.room.letters >= MIN_LETTERS_FOR_ROLES, numbers);
        let letters = self.letters_beside(margins);
        match self.list_boxes(self.box_letters(), letters) {
            Some(columns) => self.lay_out_boxes(columns, margins),
            None => Layout { columns: self.divide_with_past(letters), margins, has_lines: true },
        }
    }

    fn recent_box_letters(&self) -> usize {
        self.box_letters().max(RECENT_BOX_LETTERS)
    }

    /// Returns the number of recent entries that keep their boxes. A past that names its terms needs more of the width.
    fn count_recent(&self, letters: usize) -> usize {
        let each = self.recent_box_letters();
        let past = MIN_PALE_PAST_LETTERS.max(letters * if self.room.shows_terms() { 45 } else { 28 } / 100);
        let most = letters.saturating_sub(MIN_PAST_LETTERS) / each;
        (letters.saturating_sub(past) / each).max(MIN_RECENT_BOXES).min(most).max(1)
    }

    /// Returns the columns of a log that is too long for a box at each index.
    fn divide_with_past(&self, letters: usize) -> Vec<Column> {
        let each = self.recent_box_letters();
        let count = self.count_recent(letters);
        let is_recent = |index: &Index, count: usize| index.0 + count as u64 > self.end.0;
        let differences = self.list_differences();
        let mut columns = self.arrange(&[], count, letters);
        if differences.iter().any(|index| !is_recent(index, count)) {
            // As many differences as possible get a box. The recent boxes give up their places.
            let most = count.min(letters / 3 / each).max(2);
            let mut choices = (1..=differences.len())
                .rev()
                .flat_map(|kept| (1..=most).rev().map(move |count| (kept, count)));
            let with_differences = choices.find_map(|(kept, count)| {
                let columns = self.arrange(&differences[..kept], count, letters);
                let has_room = columns.iter().all(|it| !it.is_past() || it.letters >= MIN_PAST_LETTERS);
                (has_room && total_letters(&columns) <= letters).then_some(columns)
            });
            columns = with_differences.unwrap_or(columns);
        }
        let is_in_past = |index: &Index| columns.iter().any(|it| it.is_past() && it.contains(*index));
        if let Some(focus) = self.room.focus.filter(is_in_past) {
            // The boxes are one of a fixed series of pages, so they stay in place while the focus moves among them.
            let page = (letters.saturating_sub(2 * MIN_PAST_LETTERS.max(letters / 5)) / each).max(1) as u64;
            let first = (focus.0 - 1) / page * page + 1;
            let boxes: Vec<Index> = (first..=self.end.0.min(first + page - 1)).map(Index).collect();
            columns = self.arrange(&boxes, 0, letters);
        }
        for column in columns.iter_mut().filter(|column| column.is_past()) {
            column.bands = self.list_bands(column);
        }
        columns
    }

    /// Gives a box to each of the `chosen` indexes and to the `recent` newest ones. The indexes between them become pasts,
    /// which share the rest of `letters`.
    fn arrange(&self, chosen: &[Index], recent: usize, letters: usize) -> Vec<Column> {
        let each = self.recent_box_letters();
        let first_recent = (self.end.0 + 1).saturating_sub(recent as u64);
        let mut columns = Vec::new();
        let mut first = 1;
        while first <= self.end.0 {
            let next_box =
                chosen.iter().map(|it| it.0).filter(|it| *it >= first).fold(first_recent, u64::min);
            let count = next_box.saturating_sub(first).max(1);
            let letters = if count == 1 { each } else { 0 };
            columns.push(Column { count, ..Column::of_box(Index(first + count - 1), letters) });
            first += count;
        }
        let mut spare = letters.saturating_sub(total_letters(&columns));
        let mut pasts = columns.iter().filter(|column| column.is_past()).count();
        for past in columns.iter_mut().rev().filter(|column| column.is_past()) {
            past.letters = spare / pasts;
            spare -= past.letters;
            pasts -= 1;
        }
        columns
    }

    /// Returns the indexes that need a box wherever they are, the most important first: those of the first and the last lost
    /// entry, and those at which a log begins to differ from the leader's, or without a leader from the newest log.
    pub(super) fn list_differences(&self) -> Vec<Index> {
        let lost = lost_entries(self.cluster);
        let mut indexes = Vec::from_iter(lost.first().into_iter().chain(lost.last()).map(|lost| lost.index));
        indexes.dedup();
        let reference = self.leader.map(|id| log(&self.cluster.machines[&id])).or(self.saved.newest);
        for own in self.machines().map(log) {
            let index = reference.and_then(|other| self.find_difference(own, other));
            indexes.extend(index.filter(|index| !indexes.contains(index)));
        }
        indexes
    }
}
