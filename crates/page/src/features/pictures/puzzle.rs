//! Draws a puzzle's table for export, with the marks that the screen shows.

use crate::diagram::Area;
use crate::diagram::svg::{EntryBox, Paint};
use crate::features::pictures::Drawing;
use crate::features::pictures::palette::Palette;
use crate::features::pictures::text::{BOLD, measure, write};
use crate::features::puzzles::marks::{MarkedTable, find_remark, list_fates, name_fate};
use crate::puzzle::Fate;
use crate::raft::Term;
use crate::story::log::{Face, Label, name_term};
use crate::words::language::phrase;

const FONT: i32 = 18;
const MARGIN: i32 = 16;
/// The width of a column, the height of a row, and the gap between two boxes.
const COLUMN: i32 = 58;
const ROW: i32 = 46;
const GAP: i32 = 6;

/// Draws the indexes, a row for each server, and the key if entries are judged. The drawing is wide enough for the heading.
pub fn draw(marked: &MarkedTable, palette: &Palette) -> Drawing {
    let MarkedTable { heading, table, answer, safety } = marked;
    let paint = Paint { surface: palette.raised, ink: palette.ink, ..Paint::print() };
    let index = phrase!("log.index").text();
    let names = (0..table.logs.len()).map(|server| measure(&table.name(server), FONT));
    let left = 2 * MARGIN + names.fold(measure(index, FONT), i32::max);
    let end = left + table.width() as i32 * COLUMN;
    let mut right = end.max(MARGIN + measure(heading, FONT));
    let mut marks = write(left - MARGIN, FONT, FONT, palette.ink_3, r#"text-anchor="end""#, index);
    for at in 0..table.width() as i32 {
        let x = left + at * COLUMN + (COLUMN - GAP) / 2;
        marks += &write(x, FONT, FONT, palette.ink_3, r#"text-anchor="middle""#, &(at + 1).to_string());
    }
    let mut top = 2 * FONT;
    for (server, log) in table.logs.iter().enumerate() {
        let middle = top + (ROW - GAP) / 2;
        let look = format!(r#"text-anchor="end" {BOLD}"#);
        marks += &write(left - MARGIN, middle, FONT, palette.ink, &look, &table.name(server));
        // Term 0 is a gap.
        for (at, term) in log.iter().enumerate().filter(|(_, term)| **term > 0) {
            let entry = &log[..=at];
            let area = Area { left: left + at as i32 * COLUMN, top, width: COLUMN - GAP, height: ROW - GAP };
            let term = Term(*term as u64);
            marks += &draw_box(term, name_term(term), safety.map(|it| it.fate_of(entry)), area, &paint);
            if answer.as_ref().and_then(|it| it.marked.as_deref()) == Some(entry) {
                marks += &outline(area, &format!(r#"stroke="{}" stroke-width="3""#, palette.ink));
            }
        }
        if let Some((words, is_stressed)) = find_remark(table, answer.as_ref(), server) {
            let (ink, look) = if is_stressed { (palette.ink, BOLD) } else { (palette.ink_2, "") };
            marks += &write(end + GAP, middle, FONT, ink, look, &words);
            right = right.max(end + GAP + measure(&words, FONT));
        }
        top += ROW;
    }
    if let Some(safety) = safety {
        let mut x = left;
        for fate in list_fates(safety) {
            let area = Area { left: x, top: top + GAP, width: 2 * FONT, height: FONT };
            marks += &draw_box(Term(0), String::new(), Some(fate), area, &paint);
            x += area.width + GAP;
            marks += &write(x, area.top + FONT / 2, FONT, palette.ink_2, "", name_fate(fate));
            x += measure(name_fate(fate), FONT) + MARGIN;
        }
        right = right.max(x);
        top += ROW - GAP;
    }
    Drawing { marks, width: (right + MARGIN).into(), height: top.into() }
}

/// Draws an entry's box. It is filled if the entry is safe, and dashed if that is undecided.
fn draw_box(term: Term, words: String, fate: Option<Fate>, area: Area, paint: &Paint) -> String {
    let entry = EntryBox {
        term,
        face: &Face { term: words, label: Label::Blank },
        is_saved: fate == Some(Fate::Safe),
        is_dim: false,
        is_repeat: false,
        changes_members: false,
    };
    let mut drawn = entry.draw(area, FONT, paint);
    if fate == Some(Fate::Undecided) {
        drawn +=
            &outline(area, &format!(r#"stroke="{}" stroke-width="3" stroke-dasharray="4 6""#, paint.surface));
    }
    drawn
}

fn outline(Area { left, top, width, height }: Area, look: &str) -> String {
    let radius = height / 7;
    format!(
        r#"<rect x="{left}" y="{top}" width="{width}" height="{height}" rx="{radius}" fill="none" {look}/>"#
    )
}
