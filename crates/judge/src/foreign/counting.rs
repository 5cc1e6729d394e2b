//! Works out how an author counts, and converts their indexes to the paper's, where the first entry is 1.
//!
//! The first requests come from empty logs, so they show the index and the term of "no entry". They don't show where
//! the first entry is: -1 may be "before entry 0" or just "none". So there are several readings to try.

use std::collections::BTreeMap;

use super::entries::{Entries, Entry, Piece, Slot};
use super::log::{Call, Index, Log, Position, Rpc, Term};
use super::spans::Span;

/// How one field counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Scale {
    /// What it says for an empty log.
    empty: Position,
    /// What it says for the first entry, minus 1.
    offset: Index,
}

/// Where the entries of a request begin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Beginning {
    AfterPrevious,
    /// The previous entry is sent too.
    AtPrevious,
    /// The whole log is sent.
    AtStart,
}

/// One reading of an author's numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Counting {
    /// This term and lower ones belong to no entry.
    pub(super) no_term: Term,
    last: Scale,
    previous: Scale,
    /// The commit index while nothing is committed.
    no_commit: Index,
    beginning: Beginning,
    /// The number of impossible positions that this reading must explain before it is believed.
    pub(super) handicap: usize,
    /// Whether the first candidate already has entries.
    pub(super) begins_late: bool,
}

/// An AppendEntries in the paper's numbers.
#[derive(Debug)]
pub(super) struct Append<'a> {
    pub previous: Position,
    /// The entries, each with its slot minus its index.
    pub pieces: Vec<Span<Slot>>,
    entries: &'a Entries,
}

impl Append<'_> {
    /// Returns the index up to which a success promises the leader's log.
    pub(super) fn tip(&self) -> Index {
        self.pieces.last().map_or(self.previous.index, |span| span.last)
    }

    /// Splits a piece, or a part of one, into spans of one term each.
    pub(super) fn split(&self, piece: Span<Slot>) -> impl Iterator<Item = Span<Term>> {
        let slots = Piece { slot: piece.first + piece.value, count: piece.last - piece.first + 1 };
        self.entries.by_term(slots).map(move |(slots, value)| {
            let first = slots.slot - piece.value;
            Span { first, last: first + slots.count - 1, value }
        })
    }

    /// Returns the terms of the new entries.
    pub(super) fn new_terms(&self) -> impl Iterator<Item = Span<Term>> {
        let mut spans = self.pieces.iter().flat_map(|piece| self.split(*piece)).peekable();
        std::iter::from_fn(move || {
            let mut span = spans.next()?;
            while let Some(next) = spans.next_if(|next| next.value == span.value) {
                span.last = next.last;
            }
            Some(span)
        })
    }

    /// Returns the terms of the previous entry and the new ones.
    pub(super) fn terms(&self) -> impl Iterator<Item = Span<Term>> {
        let Position { term, index } = self.previous;
        [Span { first: index, last: index, value: term }].into_iter().chain(self.new_terms())
    }

    /// Returns the term of one of the new entries.
    pub(super) fn term_at(&self, index: Index) -> Option<Term> {
        self.entry_at(index).map(|entry| entry.term)
    }

    pub(super) fn entry_at(&self, index: Index) -> Option<Entry> {
        let piece = self.pieces.get(self.pieces.partition_point(|piece| piece.last < index))?;
        (piece.first <= index).then(|| self.entries.get(index + piece.value))
    }
}

impl Scale {
    fn convert(self, position: Position, no_term: Term) -> Position {
        let index = position.index - self.offset;
        if index <= 0 && position.term <= no_term
            || position.index <= self.empty.index && position.term <= self.empty.term
        {
            Position { term: no_term, index: 0 }
        } else {
            Position { term: position.term.max(no_term), index: index.max(0) }
        }
    }

    /// Returns itself, and then the reading in which "empty" is just a mark.
    fn readings(self) -> impl Iterator<Item = Scale> {
        let other = Scale { offset: -1 - self.offset, ..self };
        [self].into_iter().chain((self.offset < 1).then_some(other))
    }
}

impl Counting {
    /// Returns the readings that fit the first requests, the most usual one first.
    pub(super) fn readings(log: &Log) -> Vec<Counting> {
        let usual = Counting::usual(log);
        let mut readings = Vec::new();
        for beginning in usual.beginnings(log) {
            let mut counting = Counting { beginning, ..usual };
            counting.previous = counting.scale_of_appends(log);
            for previous in counting.previous.readings() {
                readings.extend(usual.last.readings().map(|last| Counting { previous, last, ..counting }));
            }
        }
        // The length of a log with a dummy entry, but 0 while it is empty. That looks like a real mistake by one.
        readings.push(Counting { last: Scale { offset: 1, ..usual.last }, handicap: 4, ..readings[0] });
        readings
    }

    fn usual(log: &Log) -> Counting {
        let is_read = |call: &&Call| matches!(call.rpc, Rpc::Vote | Rpc::Append | Rpc::Snapshot);
        let first_term = log.calls.iter().filter(is_read).map(|call| call.term).min().unwrap_or(1);
        let first_vote = log.calls.iter().filter(|call| call.rpc == Rpc::Vote).find_map(|call| call.position);
        let empty =
            first_vote.filter(|last| (-1..=1).contains(&last.index) && last.term <= first_term.min(1));
        let no_term = empty.map_or(0, |empty| empty.term.max(0)).min(first_term - 1);
        let scale = |empty: Position| Scale {
            empty: Position { term: empty.term.max(no_term), ..empty },
            offset: empty.index,
        };
        let last = scale(empty.unwrap_or(Position { term: no_term, index: 0 }));
        Counting {
            no_term,
            last,
            previous: last,
            no_commit: log.calls.iter().find_map(|call| call.commit).map_or(0, |commit| commit.clamp(-1, 1)),
            beginning: Beginning::AfterPrevious,
            handicap: 0,
            begins_late: first_vote.is_some() && empty.is_none(),
        }
    }

    /// Returns the scale of `prevLogIndex`. A request with entries is better evidence, because a heartbeat may be blank.
    fn scale_of_appends(&self, log: &Log) -> Scale {
        let from_empty = |call: &Call| {
            let (previous, _) = self.skip_dummies(log, call).filter(|_| call.rpc == Rpc::Append)?;
            let is_dummy = previous.term <= self.no_term || previous == self.last.empty;
            (is_dummy && (-1..=1).contains(&previous.index)).then_some(previous.index)
        };
        let with_entries = log.calls.iter().filter(|call| log.entry_count(call) > 0).find_map(from_empty);
        let index = with_entries.or_else(|| log.calls.iter().find_map(from_empty)).unwrap_or(0);
        Scale { empty: Position { index, ..self.last.empty }, offset: index }
    }

    /// Returns where the author's lists of entries may begin.
    fn beginnings(&self, log: &Log) -> Vec<Beginning> {
        let (mut all_repeat_previous, mut has_dummy) = (true, false);
        let (mut all_begin_alike, mut has_moved, mut firsts) = (true, false, BTreeMap::new());
        for call in &log.calls {
            let first = call.entries.clone().and_then(|pieces| log.entries.first(pieces));
            let Some(((piece, term), previous)) = first.zip(call.position) else { continue };
            all_repeat_previous &= term.max(self.no_term) == previous.term.max(self.no_term);
            has_dummy |= term <= self.no_term;
            let entry = (term, log.entries.get(piece.slot).command);
            let (earlier, index) = *firsts.entry(call.term).or_insert((entry, previous.index));
            all_begin_alike &= earlier == entry && (entry.1 != 0 || term <= self.no_term);
            has_moved |= index != previous.index && log.entry_count(call) > previous.index.max(1);
        }
        let others = [
            (all_repeat_previous && has_dummy, Beginning::AtPrevious),
            (all_begin_alike && has_moved, Beginning::AtStart),
        ];
        let others = others.into_iter().filter_map(|(fits, beginning)| fits.then_some(beginning));
        [Beginning::AfterPrevious].into_iter().chain(others).collect()
    }

    /// Returns the position before a request's first real entry, in the author's numbers, and how many items of its list
    /// to skip.
    fn skip_dummies(&self, log: &Log, call: &Call) -> Option<(Position, i64)> {
        let previous = call.position?;
        let first = log.entries.first(call.entries.clone()?);
        let dummies = first.filter(|(_, term)| *term <= self.no_term).map_or(0, |(piece, _)| piece.count);
        Some(match self.beginning {
            _ if first.is_none() => (previous, 0),
            Beginning::AtPrevious => (previous, 1),
            Beginning::AtStart => (self.last.empty, dummies),
            Beginning::AfterPrevious if previous.term > self.no_term => (previous, 0),
            Beginning::AfterPrevious => (Position { index: previous.index + dummies, ..previous }, dummies),
        })
    }

    /// Returns a call's AppendEntries; `None` if it is another request, compares no logs or wasn't understood.
    pub(super) fn append<'a>(&self, log: &'a Log, call: &Call) -> Option<Append<'a>> {
        let (previous, mut skipped) = self.skip_dummies(log, call).filter(|_| !call.is_heartbeat)?;
        let previous = self.previous(previous);
        let (mut pieces, mut first) = (Vec::new(), previous.index + 1);
        for piece in log.entries.pieces(call.entries.clone()?) {
            let skip = skipped.min(piece.count);
            skipped -= skip;
            if skip < piece.count {
                pieces.push(Span {
                    first,
                    last: first + piece.count - skip - 1,
                    value: piece.slot + skip - first,
                });
                first += piece.count - skip;
            }
        }
        Some(Append { previous, pieces, entries: &log.entries })
    }

    /// Returns the position after which a call's entries begin.
    pub(super) fn start_of(&self, log: &Log, call: &Call) -> Option<Position> {
        self.skip_dummies(log, call).map(|(previous, _)| self.previous(previous))
    }

    /// Returns the index of a call's last entry, or else of the one that it follows.
    pub(super) fn tip_of(&self, log: &Log, call: &Call) -> Option<Index> {
        let (previous, skipped) =
            self.skip_dummies(log, call).or(call.position.map(|previous| (previous, 0)))?;
        Some(self.previous(previous).index + log.entry_count(call) - skipped)
    }

    /// Converts the position of an AppendEntries or a snapshot.
    pub(super) fn previous(&self, position: Position) -> Position {
        self.previous.convert(position, self.no_term)
    }

    /// Converts the position of a RequestVote.
    pub(super) fn last(&self, position: Position) -> Position {
        self.last.convert(position, self.no_term)
    }

    /// Returns the lowest and the highest index that a commit index may mean.
    pub(super) fn commit(&self, commit: Index) -> (Index, Index) {
        let (one, other) = (commit - self.no_commit, commit - self.previous.offset);
        (one.min(other), one.max(other))
    }

    /// Converts an index of the paper back to the author's `prevLogIndex`.
    pub(crate) fn own_index(&self, index: Index) -> Index {
        index + self.previous.offset
    }

    /// Converts an index in the author's `prevLogIndex` to the paper's.
    pub(super) fn index(&self, own_index: Index) -> Index {
        own_index - self.previous.offset
    }
}
