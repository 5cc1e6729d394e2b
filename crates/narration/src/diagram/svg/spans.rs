//! Draws the parts of a log that have no box of their own: its snapshot, its past, and the words after its end. The page,
//! its saved pictures and the History all use this.
//!
//! The shapes fill the height of the `<svg>` element that the caller puts around them, and inherit its type.

use super::shapes::{Paint, escape};
use crate::facts::Status;
use crate::raft::Index;
use crate::story::log::{Band, Fill, LogLine, LogTable, Pointers, Span, name_range};
use crate::words::count_letters;

/// The least width of an entry that gets a notch in its span, in pixels.
const MIN_NOTCHED_WIDTH: i32 = 4;
/// The space between a log's end and the words after it, in hundredths of a character.
const NOTE_INDENT: usize = 50;

/// Turns the positions of a table into pixels.
#[derive(Clone, Copy)]
pub struct Ruler<'a> {
    pub table: &'a LogTable,
    /// The left edge of the first column, in pixels.
    pub left: i32,
    /// The width of a hundred characters, in pixels.
    pub hundred_letters: usize,
    /// The table's right edge, in pixels.
    pub right: i32,
    /// The size of the type of the words around the entries, in pixels.
    pub font: i32,
}

impl Ruler<'_> {
    /// Returns the position of the edge after an index, in pixels.
    pub fn locate(&self, index: Index) -> i32 {
        self.to_pixels(self.table.locate(index))
    }

    pub(super) fn to_pixels(self, position: usize) -> i32 {
        self.left + (position * self.hundred_letters / 10_000) as i32
    }

    /// Draws a row's spans, the words after its end, and those of the `marks` that point into a past. With
    /// `shows_applied`, the spans that the server has applied are underlined.
    pub fn draw_spans(&self, line: &LogLine, marks: Pointers, shows_applied: bool, paint: &Paint) -> String {
        let mut drawn = String::new();
        for span in &line.spans {
            drawn += &self.draw_span(span, shows_applied, paint);
        }
        if !line.end_note.is_empty() {
            let x = self.to_pixels(self.table.locate(line.end) + NOTE_INDENT);
            drawn += &write(x, "start", paint.ink, &line.end_note);
        }
        let is_in_past =
            |index: &Index| self.table.columns.iter().any(|it| it.is_past() && it.contains(*index));
        let ink = paint.ink;
        let arrow = marks.next.filter(is_in_past).map(|index| (index.previous(), "M0-5l5 5l-5 5z"));
        let dot = marks.matched.filter(is_in_past).map(|index| (index, "M-5-8h4v4h-4z"));
        for (index, shape) in arrow.into_iter().chain(dot) {
            let x = self.locate(index);
            drawn +=
                &format!(r#"<svg x="{x}" y="50%" overflow="visible"><path d="{shape}" fill="{ink}"/></svg>"#);
        }
        drawn
    }

    fn draw_span(&self, span: &Span, shows_applied: bool, paint: &Paint) -> String {
        let Paint { ink, grey, surface, .. } = *paint;
        let left = self.to_pixels(span.left);
        let width = (self.to_pixels(span.right) - left - 1).max(1);
        let block = |look: &str| format!(r#"<rect x="{left}" width="{width}" height="100%" {look}/>"#);
        let is_saved = span.status != Status::Stored;
        let mut text_colour = ink;
        let mut drawn = match &span.fill {
            Fill::Snapshot => {
                let opacity = if is_saved { 0.2 } else { 0.0 };
                block(&format!(
                    r#"rx="4" fill="{grey}" fill-opacity="{opacity}" stroke="{grey}" stroke-width="1.5""#
                ))
            }
            Fill::Term(term) if is_saved => {
                let (colour, on_colour) = paint.term(*term);
                text_colour = on_colour;
                block(&format!(r#"fill="{colour}""#)) + &self.draw_notches(span, surface)
            }
            Fill::Term(term) => {
                let colour = paint.term(*term).0;
                block(&format!(r#"fill="{surface}" stroke="{colour}" stroke-width="1.5""#))
                    + &self.draw_notches(span, colour)
            }
            Fill::Pale(stripes) => {
                let look = match is_saved {
                    true => format!(r#"fill="{ink}" fill-opacity="0.11""#),
                    false => format!(r#"fill="{surface}" stroke="{grey}""#),
                };
                let mut drawn = block(&look);
                let mut x = left;
                for (right, term) in stripes {
                    let end = self.to_pixels(*right).min(left + width).max(x);
                    let colour = paint.term(*term).0;
                    drawn += &format!(r#"<rect x="{x}" width="{}" height="15%" fill="{colour}"/>"#, end - x);
                    x = end;
                }
                drawn
            }
        };
        if span.is_applied && shows_applied {
            // A pale past has a pale line, so that the recent entries stand out.
            let colour = if matches!(span.fill, Fill::Pale(_)) { grey } else { ink };
            drawn += &format!(r#"<rect x="{left}" y="91%" width="{width}" height="9%" fill="{colour}"/>"#);
        }
        drawn + &write(left + width / 2, "middle", text_colour, &span.text)
    }

    /// Draws a notch between each two entries of a span, if they are wide enough.
    fn draw_notches(&self, span: &Span, colour: &str) -> String {
        let width = self.to_pixels(span.right) - self.to_pixels(span.left);
        if span.last.0 - span.first.0 >= (width / MIN_NOTCHED_WIDTH) as u64 {
            return String::new();
        }
        let mut notches = String::new();
        for index in span.first.0..span.last.0 {
            notches += &format!("M{}.5 0v3", self.locate(Index(index)) - 1);
        }
        format!(r#"<path d="{notches}" stroke="{colour}"/>"#)
    }

    /// Draws the indexes above the pasts. In everyday words each band has its range, if all have room for that. Otherwise
    /// each band has a tick with its first index.
    pub fn draw_band_headings(&self, colour: &str) -> String {
        let bands = || self.table.columns.iter().flat_map(|column| &column.bands);
        let name = |band: &Band| name_range(band.first.0, band.last.0);
        let has_ranges =
            !self.table.has_terms && bands().all(|band| 100 * count_letters(&name(band)) <= band.width);
        let mut drawn = String::new();
        for band in bands() {
            let left = self.locate(band.first.previous());
            if has_ranges {
                drawn += &write((left + self.locate(band.last)) / 2 - 1, "middle", colour, &name(band));
            } else {
                drawn += &format!(r#"<rect x="{left}" y="15%" width="1" height="85%" fill="{colour}"/>"#);
                drawn += &write(left + 3, "start", colour, &band.first.to_string());
            }
        }
        drawn
    }
}

/// Gives what a [`Ruler`] has drawn a row of its own in a larger picture. `look` are further attributes, such as the type.
pub fn frame_row(top: i32, height: i32, look: &str, drawn: &str) -> String {
    if drawn.is_empty() {
        return String::new();
    }
    format!(r#"<svg y="{top}" height="{height}" overflow="visible" {look}>{drawn}</svg>"#)
}

/// Writes words at half of the height.
pub(super) fn write(x: i32, anchor: &str, colour: &str, words: &str) -> String {
    format!(
        r#"<text x="{x}" y="50%" dy="0.36em" text-anchor="{anchor}" fill="{colour}">{}</text>"#,
        escape(words)
    )
}
