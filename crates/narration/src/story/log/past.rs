//! What the table shows of the entries that have no box of their own: those in a past, and those in a snapshot.
//!
//! A past is a scale. It is divided into *bands*, one for each of its latest terms and one for all earlier terms. The
//! bands follow the committed entries, so they are the same in every row, whichever servers lag. A row draws its own
//! entries on that scale as *spans*.
//!
//! Positions count hundredths of a character from the left edge of the first column.

use super::columns::{count_digits, name_range};
use super::search::find_lowest;
use super::{Builder, Column, LogTable, Run, log, mark_as_term};
use crate::facts::Status;
use crate::raft::log::Log;
use crate::raft::{Index, Term};
use crate::sim::machine::Machine;
use crate::story::data::describe_snapshot;
use crate::story::typeface::text_width;
use crate::words::language::phrase;

/// The width of a character of the table, in hundredths of an em. It is really 60, but the widths of texts are estimated
/// for a bolder type than that of spans.
const LETTER_WIDTH: usize = 63;
/// The space between two columns, and the space that a text needs around it.
pub const GAP: usize = 60;
const TEXT_PADDING: usize = 30;
/// The width of the band of all earlier terms, at least, in characters.
const MIN_MERGED_LETTERS: usize = 6;
/// The number of bands in everyday words.
const MAX_PALE_BANDS: usize = 2;
/// The number of places at which a span of several terms shows the colour of the term there.
const MAX_STRIPES: u64 = 12;

/// A part of a past, in which all indexes are equally wide.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Band {
    pub first: Index,
    pub last: Index,
    pub width: usize,
}

/// Entries of one log that are drawn as one shape.
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    pub first: Index,
    pub last: Index,
    pub left: usize,
    pub right: usize,
    pub fill: Fill,
    pub status: Status,
    pub is_applied: bool,
    /// The words on it; empty if none fit.
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Fill {
    Snapshot,
    /// Entries of one term, in its colour.
    Term(Term),
    /// A pale block under a strip of its terms' colours. Each stripe has its right edge, and they run from left to right.
    Pale(Vec<(usize, Term)>),
}

/// Returns the position of the edge after an index.
pub(super) fn locate(columns: &[Column], index: Index) -> usize {
    let mut position = 0;
    for column in columns.iter().take_while(|column| column.first() <= index) {
        if column.index <= index {
            position += 100 * column.letters;
            continue;
        }
        for band in column.bands.iter().take_while(|band| band.first <= index) {
            let share = u128::from(index.min(band.last).0 + 1 - band.first.0) * band.width as u128;
            position += (share / u128::from(band.last.0 + 1 - band.first.0)) as usize;
        }
    }
    position
}

/// Returns the width of a text with the space around it.
pub(super) fn measure(text: &str) -> usize {
    text_width(text) as usize * 100 / LETTER_WIDTH + TEXT_PADDING
}

/// Returns the first of the versions of a text that fits a width; empty if none does.
fn choose_fitting(versions: Vec<String>, width: usize) -> String {
    versions.into_iter().find(|text| measure(text) <= width).unwrap_or_default()
}

impl LogTable {
    /// Returns the position of the edge after an index.
    pub fn locate(&self, index: Index) -> usize {
        locate(&self.columns, index)
    }

    /// Returns the index that is drawn at a position, or the nearest one.
    pub fn find_index(&self, position: usize) -> Index {
        Index(find_lowest(1, self.end().0, &|index| self.locate(Index(index)) > position))
    }
}

impl Builder<'_> {
    /// Divides a past into bands, oldest first. Each band has room for its heading, and the rest of the width is shared
    /// out by the numbers of entries.
    pub(super) fn list_bands(&self, past: &Column) -> Vec<Band> {
        let term_at = |index| self.cluster.committed().term(index).or_else(|| self.saved.newest?.term(index));
        let digits = count_digits(past.index.0);
        let (least, most) = match self.room.shows_terms() {
            true => ((digits + 1).max(3), usize::MAX),
            false => (2 * digits + 1, MAX_PALE_BANDS),
        };
        let mut bands = Vec::new();
        let mut spare = past.letters;
        let mut last = past.index;
        loop {
            let term = term_at(last);
            let start = Index(find_lowest(past.first().0, last.0, &|index| term_at(Index(index)) == term));
            let is_rest_one_term = term_at(past.first()) == term_at(start.previous());
            let needed = least + if is_rest_one_term { least } else { least.max(MIN_MERGED_LETTERS) };
            if start == past.first() || spare < needed || bands.len() + 1 == most {
                let letters = spare.min(if start == past.first() { least } else { MIN_MERGED_LETTERS + 2 });
                bands.insert(0, Band { first: past.first(), last, width: 100 * letters });
                spare -= letters;
                break;
            }
            bands.insert(0, Band { first: start, last, width: 100 * least });
            spare -= least;
            last = start.previous();
        }
        for band in &mut bands {
            let share = u128::from(band.last.0 + 1 - band.first.0) * 100 * spare as u128;
            band.width += (share / u128::from(past.count)) as usize;
        }
        bands
    }

    /// Returns a server's snapshot, and its entries in the pasts. `runs` are the states of its entries.
    pub(super) fn list_spans(&self, machine: &Machine, runs: &[Run], columns: &[Column]) -> Vec<Span> {
        let own = log(machine);
        let place = |run: Run| {
            let Run { first, last, status, is_applied } = run;
            let left = locate(columns, first.previous());
            let gap = if columns.iter().any(|column| column.index == last) { GAP } else { 0 };
            let right = locate(columns, last).saturating_sub(gap).max(left);
            Span { first, last, left, right, fill: Fill::Snapshot, status, is_applied, text: String::new() }
        };
        let mut spans = Vec::new();
        if own.prefix.index.0 > 0 {
            let status = if self.is_snapshot_saved(own) { Status::Committed } else { Status::Stored };
            let span = place(Run { first: Index(1), last: own.prefix.index, status, is_applied: false });
            spans.push(Span { text: choose_fitting(name_snapshot(machine), span.right - span.left), ..span });
        }
        for band in columns.iter().flat_map(|column| &column.bands) {
            for run in runs.iter().filter(|run| run.first <= band.last && band.first <= run.last) {
                let span =
                    place(Run { first: run.first.max(band.first), last: run.last.min(band.last), ..*run });
                spans.push(self.fill_span(own, span));
            }
        }
        spans
    }

    /// Gives a span of entries its colours and its words.
    fn fill_span(&self, own: &Log, span: Span) -> Span {
        let term_at = |index| own.term(index).unwrap_or_default();
        let term = term_at(span.last);
        let has_one_term =
            self.find_run_start(span.first, span.last, &|it| term_at(it) == term) == span.first;
        let count = span.last.0 + 1 - span.first.0;
        let terms = name_range(term_at(span.first).0, term.0);
        let long = match has_one_term {
            true => phrase!("label.term", term = term).to_string(),
            false => phrase!("log.past.terms", terms = &terms).to_string(),
        };
        let entries = phrase!("count.entries", n = count).to_string();
        let mut versions = Vec::new();
        if !self.room.shows_terms() {
            versions.push(phrase!("log.past", entries = &entries, terms = &long).to_string());
        }
        versions.push(long);
        // A bare range would be read as indexes.
        versions.extend(mark_as_term(&terms));
        // Where "t20" has no room, the bare number is better than nothing.
        versions.push(if has_one_term { terms } else { entries });
        let width = span.right - span.left;
        let text = choose_fitting(versions, width);
        if has_one_term && self.room.shows_terms() {
            return Span { fill: Fill::Term(term), text, ..span };
        }
        let parts = if has_one_term { 1 } else { count.min(MAX_STRIPES) };
        let mut stripes: Vec<(usize, Term)> = Vec::new();
        for part in 1..=parts {
            let term = term_at(Index(span.first.0 + part * count / parts - 1));
            stripes.pop_if(|stripe| stripe.1 == term);
            stripes.push((span.left + width * part as usize / parts as usize, term));
        }
        Span { fill: Fill::Pale(stripes), text, ..span }
    }

    /// Returns the width in which a server's snapshot shows its data, in characters.
    pub(super) fn measure_snapshot(&self, machine: &Machine) -> usize {
        (measure(&name_snapshot(machine)[0]) + GAP).div_ceil(100)
    }
}

/// Returns the versions of the words on a server's snapshot, from long to short. If no entry follows the snapshot, they
/// also name its term, because that is the term of the log's last entry.
fn name_snapshot(machine: &Machine) -> Vec<String> {
    let own = log(machine);
    let word = phrase!("log.snapshot.short").text();
    let range = name_range(1, own.prefix.index.0);
    let name = format!("{word} {range}");
    let mut versions = Vec::new();
    let data = describe_snapshot(machine);
    if !data.is_empty() {
        versions.push(phrase!("log.remark", entry = &name, words = &data).to_string());
        versions.push(phrase!("log.remark", entry = word, words = &data).to_string());
    }
    if own.last_index() == own.prefix.index {
        let term = phrase!("label.term.short", term = own.prefix.term);
        versions.push(phrase!("log.past", entries = &name, terms = term).to_string());
    }
    versions.extend([name, range]);
    versions
}

/// Says where a log ends, if its last entry has no box; empty if it has one, or if the words don't fit after the log.
pub(super) fn describe_end(own: &Log, columns: &[Column]) -> String {
    let (index, term) = (own.last_index(), own.last_term());
    let has_box = own.get(index).is_some() && columns.iter().any(|it| it.index == index && !it.is_past());
    if has_box || index.0 == 0 {
        return String::new();
    }
    let short_term = phrase!("label.term.short", term = term);
    let versions = vec![
        phrase!("log.ends", index = index, term = term).to_string(),
        phrase!("log.ends.short", index = index, term = short_term).to_string(),
    ];
    choose_fitting(versions, locate(columns, Index(u64::MAX)) - locate(columns, index))
}
