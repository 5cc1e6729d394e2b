//! The words under a group of logs: "saved" at its brace, and what one entry waits for.
//!
//! A reader applies a word to the entries above it. So a text about a saved entry is never under an entry that isn't
//! saved, nor the reverse. A text that can't begin under its own entry names that entry, and one without room is left out.

#[cfg(test)]
mod tests;

use yew::prelude::*;

use crate::facts::Status;
use crate::story::log::{Column, LogCell, LogGroup, Subject};
use crate::ui::draw::geometry::Point;
use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::glyph::{RECEIPT, px, svg_translate_and_scale};
use crate::words::language::phrase;

/// The width of a character in the typeface of entries, in em.
const LETTER_WIDTH_EM: f64 = 0.6;
/// The width of a receipt with the space after it, in em.
const RECEIPT_WIDTH: f64 = 1.0;
/// How far the word "saved" may be squeezed to stay under the names and the saved entries.
const MIN_SQUEEZE: f64 = 0.7;

/// The horizontal positions in a table, in pixels from its left edge.
pub(super) struct Edges {
    /// Where each column begins, and where the last one ends.
    pub columns: Vec<f64>,
    /// The table's right edge.
    pub right: f64,
    /// The width of a character.
    pub letter: f64,
}

impl Edges {
    fn font(&self) -> f64 {
        self.letter / LETTER_WIDTH_EM
    }
}

/// A text and its place.
#[derive(Clone, Debug, PartialEq)]
struct Caption {
    text: String,
    left: f64,
    width: f64,
    /// Whether a receipt comes before the text, as the key of the receipts in the rows.
    has_receipt: bool,
}

/// Places the word "saved": inside its brace, or else before it. Returns `None` if there is no brace, or no room.
fn place_saved(group: &LogGroup, edges: &Edges) -> Option<Caption> {
    let (start, end, letter) = (edges.columns[0], edges.columns[group.saved], edges.letter);
    let text = phrase!("log.saved").to_string();
    let whole = text_width(&text, edges.font());
    let (left, width) = if whole + 4.0 * letter <= end - start {
        (start + ((end - start - whole - letter) / 2.0).min(3.0 * letter), whole)
    } else {
        ((start - whole - letter / 2.0).max(0.0), whole.min(end - 2.0 * letter))
    };
    (group.saved > 0 && width >= MIN_SQUEEZE * whole).then_some(Caption {
        text,
        left,
        width,
        has_receipt: false,
    })
}

/// Returns whether a cell is saved; `None` if the log has nothing there.
fn is_saved(cell: &LogCell) -> Option<bool> {
    match cell {
        LogCell::Missing => None,
        LogCell::InSnapshot => Some(true),
        LogCell::Entry { status, .. } => Some(*status != Status::Stored),
    }
}

/// Returns the versions of the remark about an entry, from long to short: those that name the entry, and those that don't.
/// `has_rival` says whether another log of the group has another entry at the same index.
fn list_versions(waiting: &str, subject: Subject, has_rival: bool) -> [Vec<String>; 2] {
    let Subject { index, term, receipts, .. } = subject;
    let bare = match receipts {
        _ if subject.is_saved && !has_rival => return [vec![waiting.into()], Vec::new()],
        _ if subject.is_saved => vec![phrase!("log.saved").to_string()],
        Some((n, needed)) => vec![
            waiting.into(),
            phrase!("log.receipts.short", n = n, needed = needed).to_string(),
            phrase!("tally.needs", needed = needed).to_string(),
        ],
        None => vec![waiting.into(), phrase!("log.unsaved").to_string()],
    };
    let entry = match has_rival {
        true => phrase!("log.remark.term", index = index, term = term),
        false => phrase!("tally.entry", index = index),
    };
    let name = |words: &String| phrase!("log.remark", entry = entry.clone(), words = words).to_string();
    [bare.iter().take(2).map(name).collect(), if has_rival { Vec::new() } else { bare }]
}

/// Places the longest version of a group's remark that fits after all entries of which it would be false.
#[inline(never)] // Keeps it out of the code that a first visit loads first.
fn place_remark(group: &LogGroup, subject: Subject, columns: &[Column], edges: &Edges) -> Option<Caption> {
    let cells = |at: usize| group.rows.iter().map(move |row| &row.cells[at]);
    let contradicts = |at: &usize| cells(*at).any(|cell| is_saved(cell) == Some(!subject.is_saved));
    let first = (0..columns.len()).rfind(contradicts).map_or(0, |at| at + 1).max(group.saved);
    let own = columns.iter().position(|column| column.index == subject.index)?;
    let has_rival =
        cells(own).any(|cell| matches!(cell, LogCell::Entry { term, .. } if *term != subject.term));
    let [named, bare] = list_versions(&group.waiting, subject, has_rival);
    let has_receipt = group.rows.iter().any(|row| row.has_receipt);
    let place = |text: String, earliest: usize| {
        let width =
            text_width(&text, edges.font()) + f64::from(u8::from(has_receipt)) * RECEIPT_WIDTH * edges.font();
        let left = edges.columns[own.max(first)].min(edges.right - width);
        (left >= edges.columns[earliest]).then_some(Caption { text, left, width, has_receipt })
    };
    let under_own_entry = || bare.into_iter().filter(|_| own >= first).find_map(|text| place(text, own));
    named.into_iter().find_map(|text| place(text, first)).or_else(under_own_entry)
}

/// Returns the path of the brace under the saved entries, with a gap for its word.
fn trace_brace(word: Option<&Caption>, start: f64, end: f64, depth: f64) -> String {
    let (from, to) = word.map_or((0.0, 0.0), |word| (word.left - 3.0, word.left + word.width + 3.0));
    let end = end - 4.5;
    let opening = format!("M{} 0V{}q0 4 4 4", px(start + 0.5), px(depth - 4.0));
    let closing = format!("H{}q4 0 4-4V0", px(end - 4.0));
    let after_word = format!("M{} {}{closing}", px(to), px(depth));
    if to <= start {
        opening + &closing
    } else if from <= start {
        after_word
    } else {
        format!("{opening}H{}{after_word}", px(from))
    }
}

/// Draws the brace and the words under a group of logs.
pub(super) fn draw(group: &LogGroup, columns: &[Column], edges: &Edges) -> Html {
    let font = edges.font();
    let word = place_saved(group, edges);
    let remark = group.subject.and_then(|subject| place_remark(group, subject, columns, edges));
    let brace = (group.saved > 0)
        .then(|| trace_brace(word.as_ref(), edges.columns[0], edges.columns[group.saved], font / 2.0));
    let draw_word = |Caption { text, left, width, .. }: Caption| {
        let squeezed = (width < text_width(&text, font)).then(|| px(width));
        html! {
            <text class="saved" x={px(left + width / 2.0)} y="0.85em" text-anchor="middle" textLength={squeezed} lengthAdjust="spacingAndGlyphs">{ text }</text>
        }
    };
    let draw_remark = |Caption { text, left, has_receipt, .. }: &Caption| {
        let middle = Point { x: left + 0.35 * font, y: font / 2.0 };
        let x = left + if *has_receipt { RECEIPT_WIDTH * font } else { 0.0 };
        html! {
            <g>
                if *has_receipt { <path class="receipt" d={RECEIPT} transform={svg_translate_and_scale(middle, font / 19.0)} /> }
                <text class="waits" x={px(x)} y="0.85em">{ text }</text>
            </g>
        }
    };
    html! {
        <>
            <svg><path class="brace" d={brace} /><g>{ for word.map(draw_word) }</g>{ for remark.as_ref().map(draw_remark) }</svg>
            if remark.is_none() && group.subject.is_some() { <span class="out-of-sight">{ &group.waiting }</span> }
        </>
    }
}
