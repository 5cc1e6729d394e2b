//! Draws the logs for export, with the marks that they have on the page.

pub mod legend;

use std::fmt::Write;

use crate::diagram::svg::{Paint, Ruler};
use crate::raft::{Index, Term};
use crate::sim::cluster::Cluster;
use crate::story::log::{
    Face, Label, Listing, LogCell, LogGroup, LogLine, LogTable, LostCell, NUMBER_LETTERS, Purpose, Room,
    Shade,
};
use crate::tools::picture::palette::{self, Palette};
use crate::tools::picture::{Drawing, escape_xml};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The greatest width of the table, in characters.
pub(super) const MAX_LETTERS: usize = 120;
/// The size of the type, which is that of the presenter view at 1280 × 720.
pub(super) const FONT_SIZE: f64 = 18.0;
const LETTER_WIDTH: f64 = 11.0;
const HEIGHT: f64 = 34.0;
const GAP: f64 = 10.0;
const ROW_HEIGHT: f64 = 40.0;
/// The height of the outline's label, and the width of one of its characters.
const LABEL_HEIGHT: f64 = 22.0;
const LABEL_LETTER_WIDTH: f64 = 9.6;
const MARGIN: f64 = 16.0;
/// The height of the line of the indexes, and of a line that spells out an entry.
const LINE_HEIGHT: f64 = 26.0;
/// The number of lines under the table.
const MAX_LINES: usize = 8;
/// The width of each of the columns "next" and "match".
const NUMBER_WIDTH: f64 = 60.0;

/// Where a cell is: its upper left corner and its width.
#[derive(Clone, Copy)]
struct Place {
    x: f64,
    y: f64,
    width: f64,
}

/// Draws the logs of all servers with a legend.
pub(crate) fn drawing_in_words(cluster: &Cluster, palette: &Palette, has_paper_words: bool) -> Drawing {
    draw_within(MAX_LETTERS, cluster, palette, has_paper_words)
}

/// Draws the logs, shortened to a width in characters.
pub(super) fn draw_within(
    letters: usize,
    cluster: &Cluster,
    palette: &Palette,
    has_paper_words: bool,
) -> Drawing {
    let purpose = Purpose::Explanation;
    let table = LogTable::of(
        cluster,
        Room { letters, rows: usize::MAX, has_paper_words, purpose, ..Room::default() },
    );
    let mut right = x_after(&table, table.end()) - GAP;
    let mut marks = String::new();
    let mut y = 0.0;
    let headings = y + 16.0;
    marks += &text(MARGIN, headings, FONT_SIZE, "start", palette.ink_2, phrase!("log.index").text());
    marks += &frame_spans(y, 20.0, &make_ruler(&table).draw_band_headings(palette.ink_2));
    for (column, Place { x, width, .. }) in table.columns.iter().zip(places(&table, 0.0)) {
        marks += &text(x + width / 2.0, headings, FONT_SIZE, "middle", palette.ink_2, &table.heading(column));
    }
    y += LINE_HEIGHT;
    right += 3.0 * LETTER_WIDTH;
    let numbers = [right + NUMBER_WIDTH, right + 2.0 * NUMBER_WIDTH];
    if table.rows().any(|row| row.pointers.next.is_some()) {
        for (x, heading) in numbers.into_iter().zip(["next", "match"]) {
            marks += &text(x, headings, FONT_SIZE, "end", palette.ink_2, heading);
            right = x;
        }
    }
    for (nth, group) in table.groups.iter().enumerate() {
        if nth > 0 {
            let (ink, middle) = (palette.ink, y + 4.0);
            let _ = write!(
                marks,
                r#"<path d="M{MARGIN} {middle}H{right}" stroke="{ink}" stroke-width="6" stroke-dasharray="20 2"/>"#
            );
            y += 16.0;
        }
        let outline = draw_outline(&table, group, y, palette);
        marks += &outline;
        for line in &group.rows {
            draw_row(&mut marks, &table, line, y, palette);
            for (x, index) in numbers.into_iter().zip([line.pointers.next, line.pointers.matched]) {
                let baseline = y + HEIGHT / 2.0 + 6.0;
                marks.extend(
                    index.map(|it| text(x, baseline, FONT_SIZE, "end", palette.ink, &it.to_string())),
                );
            }
            y += ROW_HEIGHT;
        }
        if !outline.is_empty() {
            y += LABEL_HEIGHT + 4.0;
        }
    }
    if !table.lost.is_empty() {
        marks += &draw_lost_row(&table, y, palette);
        y += ROW_HEIGHT;
    }
    let Listing { lines, omission, .. } = table.list_entries(MAX_LINES, letters, None);
    let mut texts = Vec::from_iter((!omission.is_empty()).then_some(omission));
    for line in lines {
        let name =
            format!("{} {}", phrase!("log.remark.term", index = line.index, term = line.term), line.remark);
        texts.push(phrase!("log.remark", entry = name.trim_end(), words = line.words).to_string());
    }
    for words in texts {
        marks += &text(MARGIN, y + 18.0, FONT_SIZE, "start", palette.ink, &words);
        right = right.max(MARGIN + count_letters(&words) as f64 * LABEL_LETTER_WIDTH);
        y += LINE_HEIGHT;
    }
    let cells = table.rows().flat_map(|row| &row.cells);
    let term = cells
        .filter_map(|cell| if let LogCell::Entry { term, .. } = cell { Some(*term) } else { None })
        .max();
    let has_conflict = table.rows().any(|row| row.conflict.is_some());
    let term = term.unwrap_or(Term(1));
    let legend_height =
        legend::draw(&mut marks, (MARGIN, y + 12.0), term, palette, has_paper_words, has_conflict);
    Drawing { marks, width: right.max(legend::WIDTH) + MARGIN, height: y + 12.0 + legend_height }
}

fn make_ruler(table: &LogTable) -> Ruler<'_> {
    let left = (MARGIN + table.margins.head_letters as f64 * LETTER_WIDTH) as i32;
    Ruler { table, left, hundred_letters: (100.0 * LETTER_WIDTH) as usize }
}

/// Returns the position of the edge after an index.
fn x_after(table: &LogTable, index: Index) -> f64 {
    f64::from(make_ruler(table).locate(index))
}

/// Returns the place of each column in a row.
fn places(table: &LogTable, y: f64) -> impl Iterator<Item = Place> {
    table.columns.iter().map(move |column| {
        let x = x_after(table, column.first().previous());
        Place { x, y, width: x_after(table, column.index) - x - GAP }
    })
}

/// Gives what a [`Ruler`] has drawn a line of this height.
fn frame_spans(y: f64, height: f64, spans: &str) -> String {
    if spans.is_empty() {
        return String::new();
    }
    format!(
        r#"<svg y="{y}" height="{height}" overflow="visible" font-size="{FONT_SIZE}" font-weight="600">{spans}</svg>"#
    )
}

fn text(x: f64, y: f64, size: f64, anchor: &str, fill: &str, words: &str) -> String {
    let words = escape_xml(words);
    format!(
        r#"<text x="{x}" y="{y}" font-size="{size}" font-weight="600" text-anchor="{anchor}" fill="{fill}">{words}</text>"#
    )
}

fn draw_row(to: &mut String, table: &LogTable, line: &LogLine, y: f64, palette: &Palette) {
    let baseline = y + HEIGHT / 2.0 + 6.0;
    let name = match &line.servers[..] {
        [only] => format!("{only} {}", line.role),
        all => phrase!("count.servers", n = all.len()).to_string(),
    };
    *to += &text(MARGIN, baseline, FONT_SIZE, "start", palette.ink, name.trim_end());
    let marks = line.list_marks(NUMBER_LETTERS.len());
    let paint = Paint { surface: palette.raised, ink: palette.ink, grey: palette.ink_3, ..Paint::print() };
    *to += &frame_spans(y, HEIGHT, &make_ruler(table).draw_spans(line, marks, &paint));
    let mut pointers = String::new();
    for ((column, place), cell) in table.columns.iter().zip(places(table, y)).zip(&line.cells) {
        if column.is_past() {
            continue;
        }
        *to += &draw_entry(
            cell,
            (column.index, line.known_to),
            place,
            table.original_of(column, cell).is_some(),
            palette,
        );
        let is_here = |index: &Index| *index == column.index;
        pointers.extend(marks.next.filter(is_here).map(|_| next_mark(place, palette)));
        pointers.extend(line.conflict.filter(is_here).map(|_| conflict_mark(place, palette)));
    }
    if marks.next == Some(table.end().next()) {
        pointers += &next_mark(Place { x: x_after(table, table.end()), y, width: 0.0 }, palette);
    }
    *to += &pointers;
}

/// Draws the outline of a group's saved entries with its label; empty if no entry is saved.
fn draw_outline(table: &LogTable, group: &LogGroup, top: f64, palette: &Palette) -> String {
    let x = |index: Index| x_after(table, index) - 3.5;
    let y = |rows: usize| top + rows as f64 * ROW_HEIGHT - (ROW_HEIGHT - HEIGHT) / 2.0;
    let index = group.saved_to;
    let end = x(index);
    let measure = |words: &str| (count_letters(words) + 2) as f64 * LABEL_LETTER_WIDTH;
    let labels = group.name_outline();
    let Some(label) = labels.iter().find(|it| measure(it) <= end).or(labels.last()) else {
        return String::new();
    };
    let width = measure(label);
    let left = (end - width).max(0.0);
    let bottom = y(group.rows.len());
    let outline = group.trace_outline(&|index, rows| format!("{} {}", x(index), y(rows)));
    let stem = format!(r#"<path d="M{end} {}V{bottom}" stroke-dasharray="3 3"/>"#, y(group.find_stem()));
    let ink = palette.ink_2;
    format!(
        r#"<g stroke="{ink}" stroke-width="1.5"><path d="{outline}" fill="none" data-committed-to="{index}"/>{stem}<path d="M{left} {bottom}h{width}v{LABEL_HEIGHT}H{left}z" fill="{ink}"/></g>"#
    ) + &text(left + width / 2.0, bottom + 16.0, FONT_SIZE, "middle", palette.raised, label)
}

/// Draws the row with the committed entries that were lost, struck out.
fn draw_lost_row(table: &LogTable, y: f64, palette: &Palette) -> String {
    let mut drawn =
        text(MARGIN, y + HEIGHT / 2.0 + 6.0, FONT_SIZE, "start", palette.alarm(), phrase!("log.lost").text());
    for (place, lost) in places(table, y).zip(&table.lost) {
        let Some(LostCell { term, face, .. }) = lost else { continue };
        drawn += &entry_box(place, *term, Shade::Solid);
        drawn += &hollow(place, palette);
        drawn += &draw_face(face, place, palette.ink);
        let _ = write!(
            drawn,
            r#"<path d="M{} {y}l{} {HEIGHT}" stroke="{}" stroke-width="2"/>"#,
            place.x,
            place.width,
            palette.alarm()
        );
    }
    drawn
}

/// Draws the sign ≠ as a badge on a cell's corner, because beside the term it would read as "not term 2".
fn conflict_mark(Place { x, y, width }: Place, palette: &Palette) -> String {
    format!(r#"<circle cx="{}" cy="{}" r="9" fill="{}"/>"#, x + width, y + 3.0, palette.ink)
        + &text(x + width, y + 8.5, 16.0, "middle", palette.raised, "≠")
}

/// Draws the arrow of nextIndex in the gap before a cell.
fn next_mark(Place { x, y, .. }: Place, palette: &Palette) -> String {
    format!(r#"<path d="M{} {}l-5 7v-14z" fill="{}"/>"#, x - 1.0, y + HEIGHT / 2.0, palette.ink)
}

/// Draws the flag of the entry that begins a term around a point.
fn flag(x: f64, y: f64, ink: &str) -> String {
    format!(
        r#"<path d="M{x} {y}m-5 8v-16l12 4.5l-12 4.5" fill="{ink}" stroke="{ink}" stroke-width="2" stroke-linejoin="round"/>"#
    )
}

/// Draws the box of an entry.
fn entry_box(Place { x, y, width }: Place, term: Term, shade: Shade) -> String {
    let hue = palette::term_colours(term).0;
    let paint = match shade {
        Shade::Dashed => r#" fill-opacity="0.18" stroke-dasharray="5 3""#,
        Shade::Pale => r#" fill-opacity="0.18""#,
        Shade::Solid => "",
    };
    format!(
        r#"<rect x="{x}" y="{y}" width="{width}" height="{HEIGHT}" rx="4" fill="{hue}" stroke="{hue}" stroke-width="2"{paint}/>"#
    )
}

/// Draws the line under an entry that its server has applied.
fn underline(Place { x, y, width }: Place, ink: &str) -> String {
    let (left, foot, length) = (x - 1.0, y + HEIGHT - 2.0, width + 2.0);
    format!(r#"<rect x="{left}" y="{foot}" width="{length}" height="4.5" rx="1" fill="{ink}"/>"#)
}

/// Covers the inside of an entry's box.
fn hollow(Place { x, y, width }: Place, palette: &Palette) -> String {
    format!(
        r#"<rect x="{}" y="{}" width="{}" height="{}" rx="3" fill="{}"/>"#,
        x + 1.0,
        y + 1.0,
        width - 2.0,
        HEIGHT - 3.0,
        palette.raised
    )
}

/// Draws the slanted lines over an entry that isn't on the disk yet.
fn hatching(Place { x, y, width }: Place, term: Term) -> String {
    const SLANT: u32 = 12;
    let lines: String = (SLANT..width as u32)
        .step_by(7)
        .map(|top| format!("M{} {y}l-{SLANT} {HEIGHT}", x + f64::from(top)))
        .collect();
    let hue = palette::term_colours(term).0;
    format!(r#"<path d="{lines}" stroke="{hue}" stroke-opacity="0.35" stroke-width="2"/>"#)
}

/// Draws an entry in its box. A repeat of an earlier request is hollow, because it changes nothing.
fn draw_entry(
    cell: &LogCell,
    (index, known_to): (Index, Option<Index>),
    place: Place,
    is_repeat: bool,
    palette: &Palette,
) -> String {
    let LogCell::Entry { term, face, status, is_applied, is_unsynced, .. } = cell else {
        return String::new();
    };
    let shade = Shade::of(index, *status, known_to);
    let is_pale = shade != Shade::Solid || is_repeat;
    let fill = if is_pale { palette.ink } else { palette::term_colours(*term).1 };
    let mut drawn = entry_box(place, *term, shade);
    if *is_applied {
        drawn += &underline(place, palette.ink);
    }
    if is_repeat {
        drawn += &hollow(place, palette);
    } else if *is_unsynced {
        drawn += &hatching(place, *term);
    }
    drawn + &draw_face(face, place, fill)
}

/// Draws the text and the flag of an entry.
fn draw_face(Face { term, label }: &Face, place: Place, fill: &str) -> String {
    let words = match label {
        Label::Blank | Label::Flag => term.clone(),
        Label::Words(words) => format!("{term}|{words}"),
    };
    let flag_width = if *label == Label::Flag { 2.0 * LETTER_WIDTH } else { 0.0 };
    let middle = place.x + (place.width - flag_width) / 2.0;
    let y = place.y + HEIGHT / 2.0;
    let mut drawn = String::new();
    if *label == Label::Flag {
        drawn += &flag(middle + (count_letters(&words) as f64 / 2.0 + 1.0) * LETTER_WIDTH, y, fill);
    }
    let words = text(middle, y + 6.0, 18.0, "middle", fill, &words);
    drawn + &format!(r#"<g font-family="JetBrains Mono, monospace">{words}</g>"#)
}
