//! The words under a group of logs: the label of its outline, and what one entry waits for.
//!
//! A remark that can't begin under its own entry names that entry, and a text without room is left out.

#[cfg(test)]
mod tests;

use yew::prelude::*;

use crate::diagram::svg::Ruler;
use crate::raft::Index;
use crate::story::log::{LogCell, LogGroup, Subject};
use crate::ui::draw::geometry::Point;
use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::glyph::{RECEIPT, px, svg_translate_and_scale};
use crate::words::language::phrase;

/// The width of a character in the typeface of entries, in em.
const LETTER_WIDTH_EM: f64 = 0.6;
/// The width of a receipt with the space after it, in em.
const RECEIPT_WIDTH: f64 = 1.0;
/// The space before a remark without a receipt, in em.
const TEXT_INDENT: f64 = 0.3;
/// How far to the left of a column the outline runs, in pixels.
const OUTLINE_OFFSET: f64 = 2.0;

/// The horizontal positions in a table, in pixels from its left edge.
pub(super) struct Edges<'a> {
    pub ruler: Ruler<'a>,
    /// The table's right edge.
    pub right: f64,
    /// The width of a character.
    pub letter: f64,
}

impl Edges<'_> {
    /// Returns where the outline runs after an index.
    pub(super) fn locate_outline(&self, index: Index) -> f64 {
        let is_within_past =
            self.ruler.table.columns.iter().any(|it| it.first() <= index && index < it.index);
        f64::from(self.ruler.locate(index)) - if is_within_past { 0.0 } else { OUTLINE_OFFSET }
    }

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

/// Places the longest label of the outline that fits. It ends under the entry that it names. If even the shortest has no
/// room before that place, it begins at the table's edge instead. Returns `None` if there is no outline.
fn place_label(group: &LogGroup, edges: &Edges) -> Option<Caption> {
    let end = edges.locate_outline(group.saved_to);
    let measure = |text: &str| text_width(text, edges.font()) + edges.letter;
    let mut versions = group.name_outline();
    let shortest = versions.pop()?;
    let text = versions.into_iter().find(|text| measure(text) <= end).unwrap_or(shortest);
    let width = measure(&text);
    Some(Caption { text, left: (end - width).max(0.0), width, has_receipt: false })
}

/// Returns the versions of the remark about an entry, from long to short: those that name the entry, and those that don't.
/// `has_rival` says whether another log of the group has another entry at the same index.
fn list_versions(waiting: &str, subject: Subject, has_rival: bool) -> [Vec<String>; 2] {
    let Subject { index, term, has_saved_rival, receipts } = subject;
    let bare = match receipts {
        Some((_, needed)) => vec![waiting.into(), phrase!("tally.needs", needed = needed).to_string()],
        None => vec![waiting.into(), phrase!("log.unsaved").to_string()],
    };
    // "Entry 2: not saved" would contradict an outline that holds another entry 2.
    let entry = match has_rival || has_saved_rival && receipts.is_none() {
        true => phrase!("log.remark.term", index = index, term = term),
        false => phrase!("tally.entry", index = index),
    };
    let name = |words: &String| phrase!("log.remark", entry = entry.clone(), words = words).to_string();
    [
        bare.iter().take(if receipts.is_some() { 1 } else { 2 }).map(name).collect(),
        if has_rival { Vec::new() } else { bare },
    ]
}

/// Places the longest version of a group's remark that fits beside the outline's label: after it if possible.
#[inline(never)] // Keeps it out of the code that a first visit loads first.
fn place_remark(
    group: &LogGroup,
    subject: Subject,
    label: Option<&Caption>,
    edges: &Edges,
) -> Option<Caption> {
    let columns = &edges.ruler.table.columns;
    let own = columns.iter().position(|column| column.contains(subject.index))?;
    let has_rival = group
        .rows
        .iter()
        .any(|row| matches!(row.cells[own], LogCell::Entry { term, .. } if term != subject.term));
    let [named, bare] = list_versions(&group.waiting, subject, has_rival);
    let has_receipt = group.rows.iter().any(|row| row.has_receipt);
    let start = f64::from(edges.ruler.locate(subject.index.previous()));
    let after_label = label.map_or(0.0, |label| label.left + label.width + OUTLINE_OFFSET);
    let place = |text: &String, earliest: f64, latest: f64| {
        let width = text_width(text, edges.font())
            + edges.font() * if has_receipt { RECEIPT_WIDTH } else { TEXT_INDENT };
        let left = start.max(earliest).min(latest - width);
        (left >= earliest).then(|| Caption { text: text.clone(), left, width, has_receipt })
    };
    let before_label = || named.iter().find_map(|text| place(text, 0.0, label?.left - edges.letter));
    let is_in_box = !columns[own].is_past() && start >= after_label - 0.5;
    let under_own_entry =
        || bare.iter().filter(|_| is_in_box).find_map(|text| place(text, start, edges.right));
    named
        .iter()
        .find_map(|text| place(text, after_label, edges.right))
        .or_else(before_label)
        .or_else(under_own_entry)
}

/// Draws the words under a group of logs.
pub(super) fn draw(group: &LogGroup, edges: &Edges) -> Html {
    let font = edges.font();
    let label = place_label(group, edges);
    let remark = group.subject.and_then(|subject| place_remark(group, subject, label.as_ref(), edges));
    let draw_label = |Caption { text, left, width, .. }: Caption| {
        html! {
            <>
                <rect x={px(left - 0.75)} width={px(width + 1.5)} height="1.1em" />
                <text class="saved" x={px(left + width / 2.0)} y="0.85em" text-anchor="middle">{ text }</text>
            </>
        }
    };
    let draw_remark = |Caption { text, left, has_receipt, .. }: &Caption| {
        let middle = Point { x: left + 0.35 * font, y: font / 2.0 };
        let x = left + if *has_receipt { RECEIPT_WIDTH * font } else { TEXT_INDENT * font };
        html! {
            <g>
                if *has_receipt { <path class="receipt" d={RECEIPT} transform={svg_translate_and_scale(middle, font / 19.0)} /> }
                <text class="waits" x={px(x)} y="0.85em">{ text }</text>
            </g>
        }
    };
    html! {
        <>
            <svg><g>{ for label.map(draw_label) }</g>{ for remark.as_ref().map(draw_remark) }</svg>
            if remark.is_none() && group.subject.is_some() { <span class="out-of-sight">{ &group.waiting }</span> }
        </>
    }
}
