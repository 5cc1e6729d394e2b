//! The entries that requests carry. Those of `item` lines are stored once, however often they are sent.

use std::ops::Range;

use super::log::{MAX_NUMBER, Term};

/// Where an entry is stored. Those of `item` lines begin at 0, the others at [`FIRST_INLINE_SLOT`].
pub(super) type Slot = i64;

const FIRST_INLINE_SLOT: Slot = 1 << 40;

/// What an item of a list is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    /// An object with a term.
    Entry,
    /// A number, which is a term if its list is one of terms.
    Number,
    Other,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Entry {
    pub shape: Shape,
    pub term: Term,
    /// The command's hash; zero if it is unknown or empty.
    pub command: u64,
}

#[derive(Debug, Default)]
struct Table {
    entries: Vec<Entry>,
    /// The entries whose term differs from the one before.
    term_changes: Vec<usize>,
    /// The same for the shape.
    shape_changes: Vec<usize>,
}

/// Consecutive slots.
#[derive(Clone, Copy, Debug)]
pub(super) struct Piece {
    pub slot: Slot,
    pub count: i64,
}

#[derive(Debug, Default)]
pub(super) struct Entries {
    items: Table,
    inline: Table,
    pieces: Vec<Piece>,
}

impl Table {
    fn push(&mut self, entry: Entry) {
        if let Some(before) = self.entries.last() {
            self.term_changes.extend((before.term != entry.term).then_some(self.entries.len()));
            self.shape_changes.extend((before.shape != entry.shape).then_some(self.entries.len()));
        }
        self.entries.push(entry);
    }

    /// Returns the number of entries from `start` up to the next of these changes.
    fn count_equal(&self, changes: &[usize], start: usize) -> i64 {
        let next = changes.get(changes.partition_point(|change| *change <= start));
        (next.copied().unwrap_or(self.entries.len()) - start) as i64
    }
}

impl Entries {
    pub(super) fn item_count(&self) -> i64 {
        self.items.entries.len() as i64
    }

    /// Whether no request has carried an entry.
    pub(super) fn is_empty(&self) -> bool {
        self.pieces.is_empty()
    }

    pub(super) fn push_item(&mut self, entry: Entry) {
        self.items.push(entry);
    }

    /// Stores a list that a request spells out, and returns its pieces. Returns `None` if an item has another shape.
    pub(super) fn push_inline(&mut self, list: Vec<Entry>, shape: Shape) -> Option<Range<usize>> {
        let piece =
            Piece { slot: FIRST_INLINE_SLOT + self.inline.entries.len() as i64, count: list.len() as i64 };
        list.into_iter().for_each(|entry| self.inline.push(entry));
        self.push_pieces(Some(piece).filter(|piece| piece.count > 0).as_slice(), shape)
    }

    /// Stores a list of entries that exist, and returns its pieces. Returns `None` if one has another shape.
    pub(super) fn push_pieces(&mut self, pieces: &[Piece], shape: Shape) -> Option<Range<usize>> {
        let fits = |piece: &Piece| {
            let (table, start) = self.locate(piece.slot);
            table.entries[start].shape == shape
                && table.count_equal(&table.shape_changes, start) >= piece.count
        };
        if !pieces.iter().all(fits) || pieces.iter().map(|piece| piece.count).sum::<i64>() > MAX_NUMBER {
            return None;
        }
        self.pieces.extend(pieces);
        Some(self.pieces.len() - pieces.len()..self.pieces.len())
    }

    fn locate(&self, slot: Slot) -> (&Table, usize) {
        match slot {
            ..FIRST_INLINE_SLOT => (&self.items, slot as usize),
            _ => (&self.inline, (slot - FIRST_INLINE_SLOT) as usize),
        }
    }

    pub(super) fn get(&self, slot: Slot) -> Entry {
        let (table, start) = self.locate(slot);
        table.entries[start]
    }

    pub(super) fn count(&self, pieces: Range<usize>) -> i64 {
        self.pieces[pieces].iter().map(|piece| piece.count).sum()
    }

    pub(super) fn pieces(&self, pieces: Range<usize>) -> &[Piece] {
        &self.pieces[pieces]
    }

    /// Splits a piece into pieces of one term each.
    pub(super) fn by_term(&self, mut rest: Piece) -> impl Iterator<Item = (Piece, Term)> {
        std::iter::from_fn(move || {
            let (table, start) = self.locate((rest.count > 0).then_some(rest.slot)?);
            let count = table.count_equal(&table.term_changes, start).min(rest.count);
            let first = Piece { slot: rest.slot, count };
            rest = Piece { slot: rest.slot + count, count: rest.count - count };
            Some((first, table.entries[start].term))
        })
    }

    /// Returns the first entries of a list that have one term.
    pub(super) fn first(&self, pieces: Range<usize>) -> Option<(Piece, Term)> {
        self.by_term(*self.pieces[pieces].first()?).next()
    }
}
