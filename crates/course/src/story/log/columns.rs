//! Fits the logs into their width. As room gets short, the table gives up one thing after the other:
//!
//! 1. The beginning on which all logs agree is folded into "17 entries". A folded column has one state in each log.
//!    Where entries show their terms, it also has one term. Elsewhere the fold may go on beyond the end of a log that lags.
//! 2. Entries drop their commands, the oldest first, and become squares with their term.
//! 3. The oldest columns are left out, and the reader turns back to them.

use super::{Builder, Label, LogCell, LogLine, labels, log, name_repeat};
use crate::facts::lost_entries;
use crate::raft::log::Payload;
use crate::raft::{Index, ServerId, Term};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The width of a square with a term of two digits, of a crown, and of what surrounds a label, in characters.
const SQUARE_LETTERS: usize = 3;
const CROWN_LETTERS: usize = 2;
const PADDING_LETTERS: usize = 3;
/// The width of the badge ≠ before a label, in characters.
const CONFLICT_LETTERS: usize = 2;
/// The width that a snapshot needs for its word, in characters.
#[doc(hidden)] // internal
pub const SNAPSHOT_LETTERS: usize = 11;
/// The number of characters of a command on an entry if room is short, and if there is room to spare.
const MIN_LABEL_LETTERS: usize = 12;
const MAX_LABEL_LETTERS: usize = 80;
/// The number of characters of a command on a repeat and on its original, if only then both have room.
const MIN_REPEAT_LETTERS: usize = 8;
/// The number of newest entries that are never folded.
const MIN_UNFOLDED: u64 = 2;
/// The minimum number of entries in a column that is labelled with their count. "2 entries" isn't worth the room.
const MIN_FOLDED: u64 = 3;
/// If the logs have more entries than this after their snapshot, room is reserved for the newest entry's command, even
/// if more of the older entries must be folded as a result.
const MAX_SHORT_LOG: u64 = 12;
/// The number of newest entries among which one that was repeated isn't folded.
const MAX_ORIGINAL_AGE: u64 = 8;
/// The number of newest entries among which a repeat and its original get their commands before any other entry.
const MAX_REPEAT_AGE: u64 = 3;
/// The number of a fold's newest entries that are compared one by one if a rule was off.
const MAX_COMPARED_IN_FOLD: u64 = 128;

/// One index, or several that look the same in every log.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[doc(hidden)] // internal
pub struct Column {
    /// The last index.
    pub index: Index,
    /// The number of indexes.
    pub count: u64,
    /// Its width, in characters.
    pub letters: usize,
    /// Whether its entries show their commands.
    pub has_label: bool,
    /// Whether it folds entries of several terms.
    pub spans_terms: bool,
}

impl Column {
    /// Returns its first index.
    pub fn first(self) -> Index {
        Index(self.index.0 + 1 - self.count)
    }

    fn shows_command(self) -> bool {
        self.has_label && self.count == 1
    }

    /// Returns what is written above it: `7` or `1–6`.
    pub fn heading(self) -> String {
        if self.count == 1 { self.index.to_string() } else { format!("{}–{}", self.first(), self.index) }
    }
}

pub(super) fn total_letters(columns: &[Column]) -> usize {
    columns.iter().map(|column| column.letters).sum()
}

/// Shares out the width that is left of `letters` among the columns of a row's snapshot, until its data fits.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn widen_snapshot(columns: &mut [Column], row: &LogLine, letters: usize) {
    let count = row.cells.iter().filter(|cell| **cell == LogCell::InSnapshot).count();
    let wanted = count_letters(&row.snapshot_label(usize::MAX)) + PADDING_LETTERS;
    let missing = wanted.saturating_sub(total_letters(&columns[..count]));
    for nth in (0..count).cycle().take(missing.min(letters.saturating_sub(total_letters(columns)))) {
        columns[nth].letters += 1;
    }
}

fn count_digits(number: u64) -> usize {
    number.max(1).ilog10() as usize + 1
}

/// Returns the highest number up to `max` that passes a test, or zero. The numbers that pass must come first.
fn find_highest(max: u64, passes: &dyn Fn(u64) -> bool) -> u64 {
    let (mut low, mut high) = (0, max);
    while low < high {
        let middle = high - (high - low) / 2;
        (low, high) = if passes(middle) { (middle, high) } else { (low, middle - 1) };
    }
    low
}

impl Builder<'_> {
    /// Returns the columns that fit, oldest first, and whether they show every entry with its command.
    pub(super) fn fit_columns(&self, letters: usize) -> (Vec<Column>, bool) {
        if let Some(until) = self.room.until.filter(|until| *until < self.end) {
            return (self.page_until(until, letters), false);
        }
        let mut columns = self.collect_back(self.end, letters, &|index| self.column(index, Index(0)));
        let is_whole = columns.first().is_none_or(|oldest| oldest.first().0 == 1);
        if is_whole && self.add_labels(&mut columns, letters) {
            return (columns, true);
        }
        if let Some(mut columns) = self.fold_for_labels(letters) {
            self.unfold_into_spare_room(&mut columns, letters);
            return (columns, false);
        }
        if !is_whole {
            columns = self.fold(letters);
            self.add_labels(&mut columns, letters);
        }
        (columns, false)
    }

    /// Returns whether the newest entry has no room for its shortened command, or a repeat or its original for theirs.
    pub(super) fn hides_needed_command(&self, columns: &[Column]) -> bool {
        let newest = columns.last().filter(|column| !column.has_label);
        newest
            .is_some_and(|column| self.machines().any(|it| self.label(log(it), column.index).is_shortened()))
            || columns.iter().any(|column| !column.has_label && self.is_in_recent_repeat(column.index))
    }

    /// Returns whether one of the newest entries repeats the entry at an index, or is that entry and repeats another.
    fn is_in_recent_repeat(&self, index: Index) -> bool {
        let mut recent = self.repeats.iter().filter(|it| it.index.0 + MAX_REPEAT_AGE > self.end.0);
        recent.any(|it| it.index == index || it.original == index)
    }

    /// Shortens the commands further, if that makes room for those that are needed.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub(super) fn tighten_labels(&mut self, columns: &mut Vec<Column>, letters: usize) {
        let has_repeat = columns.iter().any(|column| self.is_in_recent_repeat(column.index));
        let fewest = if has_repeat { MIN_REPEAT_LETTERS } else { MIN_LABEL_LETTERS };
        for label_letters in (fewest..=MIN_LABEL_LETTERS).rev() {
            self.label_letters = label_letters;
            let (tighter, _) = self.fit_columns(letters);
            let has_room = match has_repeat {
                true => {
                    tighter.iter().all(|column| column.has_label || !self.is_in_recent_repeat(column.index))
                }
                false => tighter.last().is_some_and(|column| column.has_label),
            };
            if has_room {
                *columns = tighter;
                return;
            }
        }
        self.label_letters = labels::USUAL_LETTERS;
    }

    pub(super) fn has_shortened_label(&self, columns: &[Column]) -> bool {
        let mut labelled =
            columns.iter().filter(|column| column.shows_command() && column.letters > MIN_LABEL_LETTERS);
        labelled.any(|column| self.machines().any(|it| self.label(log(it), column.index).is_shortened()))
    }

    /// Gives the width that is left of `letters` to the shortened commands, and keeps their keys different.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub(super) fn lengthen_labels(&mut self, columns: &mut [Column], letters: usize) {
        while self.label_letters < MAX_LABEL_LETTERS && self.has_shortened_label(columns) {
            self.label_letters += 1;
            let widen =
                |column: &Column| if column.shows_command() { self.with_label(*column) } else { *column };
            let wider: Vec<Column> = columns.iter().map(widen).collect();
            if total_letters(&wider) > letters {
                self.label_letters -= 1;
                break;
            }
            columns.copy_from_slice(&wider);
        }
        for column in columns.iter().filter(|column| column.count == 1) {
            let keys: Vec<_> =
                self.machines().filter_map(|it| labels::key_at(log(it), column.index)).collect();
            self.keys.extend(keys);
        }
    }

    /// Folds the beginning on which all logs agree, just far enough that all later entries have room for their
    /// commands. Returns `None` if even the largest fold leaves too little room.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn fold_for_labels(&self, letters: usize) -> Option<Vec<Column>> {
        let fold_up_to = |last: u64| {
            let columns = self.collect_back(self.end, letters, &|index| match index.0 > last {
                true => self.with_label(self.column(index, Index(0))),
                false => self.with_count(self.column(index, Index(last))),
            });
            (columns.first()?.first().0 == 1 && total_letters(&columns) <= letters).then_some(columns)
        };
        let fold_within = |most: u64| (MIN_FOLDED..=most).rev().map_while(fold_up_to).last();
        let usual = fold_within(self.find_foldable(self.find_agreed(), MIN_UNFOLDED));
        if usual.is_some() || self.room.shows_terms() {
            return usual;
        }
        // A reader who isn't shown terms would take the digits in squares for values, so more is folded instead.
        let unconflicting = self.find_unconflicting();
        fold_within(self.find_foldable(unconflicting, MIN_UNFOLDED))
            .or_else(|| fold_within(self.find_foldable(unconflicting, 1)))
    }

    /// Shows one more entry in place of the words "17 entries", if a quarter of the width would otherwise stay empty.
    /// The fold's heading still names its indexes.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn unfold_into_spare_room(&self, columns: &mut Vec<Column>, letters: usize) {
        let Column { index, count, letters: before, .. } = columns[0];
        let used = total_letters(columns);
        if count <= MIN_FOLDED || index <= self.compacted() || used * 4 > letters * 3 {
            return;
        }
        let parts = [self.square(index.previous(), count - 1), self.with_label(self.square(index, 1))];
        if used - before + total_letters(&parts) <= letters {
            columns[0] = parts[0];
            columns.insert(1, parts[1]);
        }
    }

    /// Widens a folded column to fit its label, such as "17 entries" or "snapshot".
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn with_count(&self, column: Column) -> Column {
        if column.index <= self.compacted() || column.count == 1 && !self.room.shows_terms() {
            return self.with_label(column);
        }
        let letters =
            count_letters(&phrase!("count.entries", n = column.count).to_string()) + PADDING_LETTERS;
        let letters = letters + if self.room.shows_terms() { column.letters.min(SQUARE_LETTERS) } else { 0 };
        let has_label = column.count >= MIN_FOLDED || !self.room.shows_terms();
        if has_label { Column { letters, has_label, ..column } } else { column }
    }

    /// Returns the columns that end at an index and fit, oldest first. There is at least one, unless the index is zero.
    fn collect_back(&self, last: Index, letters: usize, column_at: &dyn Fn(Index) -> Column) -> Vec<Column> {
        let (mut columns, mut index) = (Vec::new(), last);
        while index.0 > 0 {
            let column = column_at(index);
            if total_letters(&columns) + column.letters > letters && !columns.is_empty() {
                break;
            }
            columns.insert(0, column);
            index = column.first().previous();
        }
        columns
    }

    /// Returns the entries up to an index with their commands, and later ones if room is left at the log's beginning.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn page_until(&self, until: Index, letters: usize) -> Vec<Column> {
        let column_at = |index| self.with_label(self.column(index, Index(0)));
        let mut columns = self.collect_back(until, letters, &column_at);
        for column in (until.0 + 1..=self.end.0).map(Index).map(column_at) {
            if column.count > 1 {
                columns.clear(); // it covers the same snapshot, and more of it
            } else if total_letters(&columns) + column.letters > letters {
                break;
            }
            columns.push(column);
        }
        columns
    }

    /// Folds as little of the agreed beginning as it takes.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn fold(&self, letters: usize) -> Vec<Column> {
        let newest = self.square(self.end, 1);
        let is_long = self.end.0 - self.compacted().0 > MAX_SHORT_LOG;
        let reserved = if is_long { self.with_label(newest).letters - newest.letters } else { 0 };
        let letters = letters.saturating_sub(reserved);
        let agreed = Index(self.find_foldable(self.find_agreed(), MIN_UNFOLDED));
        let mut columns = self.collect_back(self.end, letters, &|index| self.column(index, agreed));
        let is_foldable = |column: &Column| column.count > 1 && column.index > self.compacted();
        while let Some(at) = columns.iter().rposition(is_foldable).filter(|_| columns[0].first().0 == 1) {
            let Column { index, count, letters: before, .. } = columns[at];
            let parts = [self.square(index.previous(), count - 1), self.square(index, 1)];
            if total_letters(&columns) + total_letters(&parts) - before > letters {
                break;
            }
            columns[at] = parts[0];
            columns.insert(at + 1, parts[1]);
        }
        columns
    }

    /// Gives columns their labels while there is room: first a recent repeat and its original, then the last entry, which
    /// is what the user has just done, then the configurations and other repeats, then the other entries from newest to
    /// oldest. Returns whether there was room for every label.
    fn add_labels(&self, columns: &mut [Column], letters: usize) -> bool {
        let is_notable = |index: Index| {
            let mut entries = self.machines().filter_map(|machine| log(machine).get(index));
            entries.any(|entry| matches!(entry.payload, Payload::Configuration(_)))
                || self.repeats.iter().any(|it| it.index == index || it.original == index)
        };
        let add_label = |columns: &mut [Column], at: usize| {
            let labelled = self.with_label(columns[at]);
            let fits = total_letters(columns) + labelled.letters - columns[at].letters <= letters;
            if fits {
                columns[at] = labelled;
            }
            fits
        };
        for at in (0..columns.len()).rev() {
            if self.is_in_recent_repeat(columns[at].index) {
                add_label(columns, at);
            }
        }
        if let Some(last) = columns.len().checked_sub(1) {
            add_label(columns, last);
        }
        let mut has_all = true;
        for wants_notable in [true, false] {
            for at in (0..columns.len()).rev() {
                if is_notable(columns[at].index) == wants_notable && !add_label(columns, at) {
                    has_all = false;
                    break;
                }
            }
        }
        has_all
    }

    /// Returns the last index that every server has compacted.
    fn compacted(&self) -> Index {
        self.machines().map(|machine| log(machine).prefix.index).min().unwrap_or_default()
    }

    /// Returns the last index that may be folded: at most `limit`, and before this number of newest entries. A recent entry
    /// that was repeated or lost stays, so that both can be compared.
    fn find_foldable(&self, limit: u64, unfolded: u64) -> u64 {
        let lost = lost_entries(self.cluster).iter().map(|it| it.index.0);
        let originals = self
            .repeats
            .iter()
            .map(|it| it.original.0)
            .chain(lost)
            .filter(|it| it + MAX_ORIGINAL_AGE > self.end.0);
        originals.map(|it| it - 1).fold(limit.min(self.end.0.saturating_sub(unfolded)), u64::min)
    }

    /// Returns the last index up to which no log conflicts with the longest one. A log may end before that index.
    fn find_unconflicting(&self) -> u64 {
        let Some(longest) = self.machines().map(log).max_by_key(|it| it.last_index()) else { return 0 };
        find_highest(self.end.0, &|index| {
            self.machines().map(log).all(|own| {
                let at = own.last_index().min(Index(index));
                own.term(at).zip(longest.term(at)).is_none_or(|(term, other)| term == other)
            })
        })
    }

    /// Returns the last index up to which all logs agree. Equal entries have equal ones before them (§5.3).
    fn find_agreed(&self) -> u64 {
        let shortest = self.machines().map(|machine| log(machine).last_index().0).min().unwrap_or(0);
        find_highest(shortest, &|index| {
            let mut terms = self.machines().filter_map(|machine| Some(log(machine).get(Index(index))?.term));
            terms.next().is_none_or(|first| terms.all(|term| term == first))
        })
    }

    /// Returns the column that ends at an index. It is folded up to `folded`, and where every server has a snapshot.
    fn column(&self, last: Index, folded: Index) -> Column {
        if last > folded.max(self.compacted()) {
            return self.square(last, 1);
        }
        let look = |id: &ServerId, index: Index| {
            let (machine, pointers) = (&self.cluster.machines[id], self.pointers(*id));
            let term = log(machine).get(index).map(|it| it.term);
            let status = term.map(|_| self.status(machine, index));
            let is_compacted = index <= log(machine).prefix.index;
            let entry = (term.filter(|_| self.room.shows_terms()), status, is_compacted);
            let before_next = pointers.next.map(Index::previous);
            (entry, [pointers.commit, pointers.matched, before_next].map(|pointer| Some(index) <= pointer))
        };
        // Terms and states only ever change in one direction along a log, so equal ends mean that all between is equal.
        let looks_alike =
            |count: u64| self.servers.iter().all(|id| look(id, Index(last.0 + 1 - count)) == look(id, last));
        let mut count = find_highest(last.0, &looks_alike);
        // That takes Raft's guarantees. Without them, an entry in the middle may differ.
        if self.cluster.committed().is_suspect() {
            count = (1..count.min(MAX_COMPARED_IN_FOLD)).find(|it| !looks_alike(it + 1)).unwrap_or(count);
        }
        self.square(last, count)
    }

    /// Returns a column without labels.
    fn square(&self, index: Index, count: u64) -> Column {
        let mut column = Column { index, count, ..Column::default() };
        let first = column.first();
        let term_at = |machine, index| Some(log(machine).get(index)?.term);
        column.spans_terms = count > 1 && self.machines().any(|it| term_at(it, first) != term_at(it, index));
        let terms = self.machines().filter_map(|machine| log(machine).term(index));
        let digits = terms.map(|term| count_digits(term.0)).max().unwrap_or(0);
        // Where terms aren't usually shown, a letter before the number says that it is a term.
        let term = if self.room.shows_terms() { digits * 3 / 2 } else { digits + 2 };
        let letters = SQUARE_LETTERS.max(term).max(count_letters(&column.heading()) + 1);
        Column { letters, ..column }
    }

    /// Returns whether two logs differ at an index, and not just before it. One of them may then get the badge ≠ there.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn begins_difference(&self, index: Index) -> bool {
        let terms_of = |machine| Some((log(machine).term(index.previous()), log(machine).term(index)?));
        let pairs: Vec<_> = self.machines().filter_map(terms_of).collect();
        pairs.iter().any(|one| pairs.iter().any(|other| one.0 == other.0 && one.1 != other.1))
    }

    /// Widens a column for its longest label. It stays a square if it has none.
    fn with_label(&self, column: Column) -> Column {
        if column.index <= self.compacted() {
            return Column { letters: column.letters.max(SNAPSHOT_LETTERS), has_label: true, ..column };
        }
        let (mut entries, mut widest) = (Vec::new(), 0);
        let width = |term: Term, label: Label| match label {
            Label::Blank => 0,
            // A term's first entry always shows the term's number, because the colours of terms repeat.
            Label::Crown => count_digits(term.0) + CROWN_LETTERS + PADDING_LETTERS - 1,
            Label::Words(words) => {
                let term = if self.room.shows_terms() { count_digits(term.0) + 1 } else { 0 };
                term + count_letters(&words) + PADDING_LETTERS
            }
        };
        for log in self.machines().map(log).filter(|_| column.count == 1) {
            let Some(entry) = log.get(column.index).filter(|it| !entries.contains(it)) else { continue };
            entries.push(entry);
            widest = widest.max(width(entry.term, self.label(log, column.index)));
        }
        if let Some(lost) = self.find_lost(column).filter(|_| column.count == 1) {
            widest = widest.max(width(lost.term, lost.label));
        }
        if entries.len() > 1 && widest > 0 && self.room.shows_terms() && self.begins_difference(column.index)
        {
            widest += CONFLICT_LETTERS;
        }
        if let Some(repeat) = self.repeats.iter().find(|it| it.index == column.index && widest > 0) {
            widest = widest.max(count_letters(&name_repeat(repeat)));
        }
        Column { letters: widest.max(column.letters), has_label: widest > 0, ..column }
    }
}
