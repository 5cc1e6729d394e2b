//! Shares out the table's width among the indexes. As a log grows, it passes through three stages:
//!
//! 1. Every entry shows its whole command.
//! 2. Every entry has a box with its term, and the newest entry has the rest of the width for its command.
//! 3. The oldest entries share a column of fixed width, the *past*. The recent entries keep their boxes.
//!
//! From the second stage on, a column's width depends only on its age, so a write just moves the entries by one place.
//! There are three exceptions. An entry at which two logs begin to differ keeps a box of its own, the visitor can look
//! into the past, and a short log that is being explained shows as many commands as it can.

use super::past::Band;
use super::{Builder, Margins, Purpose, log, name_repeat};
use crate::facts::{is_old_leader, lost_entries};
use crate::raft::Index;
use crate::raft::log::Payload;
use crate::words::count_letters;

/// The width of a box with a term of one digit, and of the boxes beside a past, in characters. The second width has room
/// for two digits, so that the table doesn't change in term 10.
const MIN_BOX_LETTERS: usize = 3;
const RECENT_BOX_LETTERS: usize = 4;
/// The width of the newest entry's place: the least, the usual one beside a past, and the greatest, in characters.
const MIN_NEWEST_LETTERS: usize = 8;
const USUAL_NEWEST_LETTERS: usize = 18;
const MAX_NEWEST_LETTERS: usize = 36;
/// The usual and the least width of an older entry whose command is shortened, in characters.
const SHORTENED_LETTERS: usize = 20;
const MIN_SHORTENED_LETTERS: usize = 12;
/// The least width of a past in everyday words, and of a past that is divided by boxes, in characters.
const MIN_PALE_PAST_LETTERS: usize = 13;
const MIN_PAST_LETTERS: usize = 7;
/// The number of boxes that a past leaves to the recent entries, if there is room.
const MIN_RECENT_BOXES: usize = 3;
/// The number of entries that all get a box in front of an audience, even if the roles must go.
const MAX_SHORT_LOG: u64 = 12;
/// The table's widths from which a long log has roles, nextIndex, and matchIndex beside it, in characters.
const MIN_LETTERS_FOR_ROLES: usize = 36;
const MIN_LETTERS_FOR_NUMBERS: [usize; 2] = [56, 70];

/// One index, or a past of several.
#[derive(Clone, Debug, Default, PartialEq)]
#[doc(hidden)] // internal
pub struct Column {
    /// The last index.
    pub index: Index,
    /// The number of indexes.
    pub count: u64,
    /// Its width, in characters.
    pub letters: usize,
    /// Whether its entries show their commands, as far as those fit.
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
#[doc(hidden)] // internal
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
    /// Whether the newest command is also written above the table, where it has more room.
    pub has_detail: bool,
}

impl Builder<'_> {
    /// Returns the columns that fit, oldest first. Together they hold every index.
    pub(super) fn lay_out(&self) -> Layout {
        let roomy = [self.margins(true, 2), self.margins(true, 1), self.margins(false, 1)];
        let may_drop_roles = self.room.purpose != Purpose::Play && !self.needs_roles();
        let choices = &roomy[..if may_drop_roles { 3 } else { 2 }];
        if let Some(mut columns) = self.spell_out(self.letters_beside(choices[choices.len() - 1])) {
            let used = total_letters(&columns);
            let margins =
                choices.iter().copied().find(|it| used <= self.letters_beside(*it)).unwrap_or(roomy[0]);
            self.widen_snapshots(&mut columns, self.letters_beside(margins));
            return Layout { columns, margins, has_detail: false };
        }
        self.lay_out_short_log().unwrap_or_else(|| self.lay_out_long_log())
    }

    fn letters_beside(&self, margins: Margins) -> usize {
        self.room.letters.saturating_sub(margins.letters())
    }

    /// Returns whether there is an old leader. Only the roles say which of two leaders that is.
    fn needs_roles(&self) -> bool {
        !self.room.shows_terms() && self.servers.iter().any(|id| is_old_leader(self.cluster, *id))
    }

    /// Returns the width of a box that has room for the highest term.
    fn box_letters(&self) -> usize {
        count_digits(self.machines().map(|it| log(it).last_term().0).max().unwrap_or(0)) + 2
    }

    /// Returns a column for each index with its whole commands; `None` if they don't fit.
    fn spell_out(&self, letters: usize) -> Option<Vec<Column>> {
        let mut columns = self.list_boxes(self.box_letters(), letters)?;
        for at in 0..columns.len() {
            self.add_label(&mut columns, at, usize::MAX, letters).then_some(())?;
        }
        Some(columns)
    }

    /// Returns a box for each index; `None` if they don't fit.
    fn list_boxes(&self, box_letters: usize, letters: usize) -> Option<Vec<Column>> {
        let fits = self.end.0 <= (letters / box_letters) as u64;
        fits.then(|| (1..=self.end.0).map(|index| Column::of_box(Index(index), box_letters)).collect())
    }

    /// Widens a column for its commands, which are shortened to `max_letters`. Returns false, and changes nothing, if the
    /// columns would then be wider than `letters`.
    fn add_label(&self, columns: &mut [Column], at: usize, max_letters: usize, letters: usize) -> bool {
        let Column { index, letters: before, .. } = columns[at];
        let mut wanted = self.measure_labels(index, max_letters);
        if let Some(repeat) = self.repeats.iter().find(|it| it.index == index && wanted > 0) {
            wanted = wanted.max(count_letters(&name_repeat(repeat)));
        }
        let fits = total_letters(columns) + wanted.saturating_sub(before) <= letters;
        if fits && wanted > 0 {
            columns[at] = Column { has_label: true, ..Column::of_box(index, wanted.max(before)) };
        }
        fits
    }

    /// Shares out the width that is left of `letters` among the columns of each snapshot, until its data fits.
    fn widen_snapshots(&self, columns: &mut [Column], letters: usize) {
        for machine in self.machines().filter(|machine| log(machine).prefix.index.0 > 0) {
            let count = columns.len().min(log(machine).prefix.index.0 as usize);
            let missing = self.measure_snapshot(machine).saturating_sub(total_letters(&columns[..count]));
            for nth in (0..count).cycle().take(missing.min(letters.saturating_sub(total_letters(columns)))) {
                columns[nth].letters += 1;
            }
        }
    }

    /// Gives each entry of a short log a box in front of an audience; `None` in any other case, or without room.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn lay_out_short_log(&self) -> Option<Layout> {
        if self.room.purpose == Purpose::Play || self.end.0 > MAX_SHORT_LOG {
            return None;
        }
        let is_explained = self.room.purpose == Purpose::Explanation;
        let prefers_commands =
            is_explained && self.room.letters < MIN_LETTERS_FOR_NUMBERS[0] && !self.needs_roles();
        let usual = self.box_letters();
        let choices = [
            (self.margins(!prefers_commands, usize::from(!prefers_commands)), usual),
            (self.margins(false, 1), usual),
            (self.margins(false, 0), usual),
            (self.margins(false, 0), MIN_BOX_LETTERS),
        ];
        let (margins, mut columns) = choices.into_iter().find_map(|(margins, box_letters)| {
            Some((margins, self.list_boxes(box_letters, self.letters_beside(margins))?))
        })?;
        let letters = self.letters_beside(margins);
        if !is_explained {
            self.widen_newest(&mut columns, letters);
            return Some(Layout { columns, margins, has_detail: true });
        }
        let has_detail = !self.add_labels_by_importance(&mut columns, letters);
        self.widen_snapshots(&mut columns, letters);
        Some(Layout { columns, margins, has_detail })
    }

    /// Gives boxes their commands while there is room: first repeats and their originals, then the entries that differ and
    /// the newest, then the configurations, then the other commands from newest to oldest, and last the flags.
    /// Returns whether the newest is whole.
    fn add_labels_by_importance(&self, columns: &mut [Column], letters: usize) -> bool {
        let is_configuration = |index: Index| {
            let mut entries = self.machines().filter_map(|machine| log(machine).get(index));
            entries.any(|entry| matches!(entry.payload, Payload::Configuration(_)))
        };
        let mut wanted: Vec<Index> =
            self.repeats.iter().rev().flat_map(|it| [it.index, it.original]).collect();
        wanted.extend(self.list_differences());
        wanted.push(self.end);
        wanted.extend((1..self.end.0).rev().map(Index).filter(|index| is_configuration(*index)));
        for index in wanted {
            self.add_label(columns, index.0 as usize - 1, SHORTENED_LETTERS, letters);
        }
        let newest = columns.len() - 1;
        let is_newest_whole = self.add_label(columns, newest, usize::MAX, letters);
        let is_flag = |at: &usize| {
            let mut entries = self.machines().filter_map(|machine| log(machine).get(Index(*at as u64 + 1)));
            entries.all(|entry| entry.payload == Payload::Noop)
        };
        for wants_flags in [false, true] {
            for at in (0..newest).rev().filter(|at| is_flag(at) == wants_flags) {
                if !self.add_label(columns, at, SHORTENED_LETTERS, letters)
                    && !self.add_label(columns, at, MIN_SHORTENED_LETTERS, letters)
                {
                    break;
                }
            }
        }
        is_newest_whole
    }

    /// Gives the width that is left of `letters` to the newest entry's command. Where logs differ, their commands come
    /// first.
    fn widen_newest(&self, columns: &mut [Column], letters: usize) {
        for index in self.list_differences().into_iter().filter(|index| *index < self.end) {
            self.add_label(columns, index.0 as usize - 1, SHORTENED_LETTERS, letters);
        }
        let spare = letters - total_letters(columns);
        if let Some(newest) = columns.last_mut().filter(|it| it.letters + spare >= MIN_NEWEST_LETTERS) {
            newest.letters = MAX_NEWEST_LETTERS.min(newest.letters + spare);
            newest.has_label = true;
        }
    }

    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn lay_out_long_log(&self) -> Layout {
        let numbers = MIN_LETTERS_FOR_NUMBERS.iter().filter(|least| self.room.letters >= **least).count();
        let margins = self.margins(self.room.letters >= MIN_LETTERS_FOR_ROLES, numbers);
        let letters = self.letters_beside(margins);
        let reserved = if self.room.shows_terms() { 0 } else { MIN_NEWEST_LETTERS - MIN_BOX_LETTERS };
        let columns = match self.list_boxes(self.box_letters(), letters.saturating_sub(reserved)) {
            Some(mut boxes) => {
                self.widen_newest(&mut boxes, letters);
                boxes
            }
            None => self.divide_with_past(letters),
        };
        Layout { columns, margins, has_detail: true }
    }

    fn recent_box_letters(&self) -> usize {
        self.box_letters().max(RECENT_BOX_LETTERS)
    }

    /// Returns the number of recent entries, including the newest, and the width of the newest.
    fn count_recent(&self, letters: usize) -> (usize, usize) {
        let each = self.recent_box_letters();
        let rest = letters.saturating_sub(MIN_PALE_PAST_LETTERS.max(letters * 7 / 25));
        let widest = rest.saturating_sub(MIN_RECENT_BOXES * each).max(MIN_NEWEST_LETTERS);
        let newest = USUAL_NEWEST_LETTERS.max(letters / 3).min(widest);
        if self.room.shows_terms() || rest < newest + each {
            let most = letters.saturating_sub(MIN_PAST_LETTERS) / each;
            return ((letters * 9 / 20 / each).max(MIN_RECENT_BOXES).min(most).max(1), each);
        }
        let boxes = (rest - newest) / each;
        (boxes + 1, rest - boxes * each)
    }

    /// Returns the columns of a log that is too long for a box at each index.
    fn divide_with_past(&self, letters: usize) -> Vec<Column> {
        let each = self.recent_box_letters();
        let (count, newest_letters) = self.count_recent(letters);
        let is_recent = |index: &Index, count: usize| index.0 + count as u64 > self.end.0;
        let differences = self.list_differences();
        let mut columns = self.arrange(&[], count, newest_letters, letters);
        if differences.iter().any(|index| !is_recent(index, count)) {
            // As many differences as possible get a box. The newest command gives up its place, then the recent boxes.
            let most = count.min(letters / 3 / each).max(2);
            let mut choices = (1..=differences.len())
                .rev()
                .flat_map(|kept| (1..=most).rev().map(move |count| (kept, count)));
            let with_differences = choices.find_map(|(kept, count)| {
                let columns = self.arrange(&differences[..kept], count, each, letters);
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
            columns = self.arrange(&boxes, 0, each, letters);
        }
        for column in columns.iter_mut().filter(|column| column.is_past()) {
            column.bands = self.list_bands(column);
        }
        columns
    }

    /// Gives a box to each of the `chosen` indexes and to the `recent` newest ones. The indexes between them become pasts,
    /// which share the rest of `letters`.
    fn arrange(&self, chosen: &[Index], recent: usize, newest_letters: usize, letters: usize) -> Vec<Column> {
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
        if let Some(newest) = columns.last_mut().filter(|_| newest_letters > each) {
            newest.letters = newest_letters;
            newest.has_label = true;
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
    fn list_differences(&self) -> Vec<Index> {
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
