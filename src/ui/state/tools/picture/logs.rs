//! Draws the logs for export, with the marks that they have on the page.

pub(crate) mod legend;

use std::fmt::Write;

use crate::facts::Status;
use crate::raft::{Index, Term};
use crate::sim::cluster::Cluster;
use crate::story::log::{Column, Label, LogCell, LogGroup, LogLine, LogTable, LostCell, Room};
use crate::ui::state::tools::picture::palette::{self, Palette};
use crate::ui::state::tools::picture::{Drawing, escape_xml};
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
const TOP_MARGIN: f64 = 26.0;
/// The width of each of the columns "next" and "match".
const NUMBER_WIDTH: f64 = 60.0;

/// Where a cell is: its upper left corner and its width.
#[derive(Clone, Copy)]
struct Place {
    x: f64,
    y: f64,
    width: f64,
}

/// Draws the logs of all servers with a legend, in the paper's words.
pub fn drawing(cluster: &Cluster, palette: &Palette) -> Drawing {
    drawing_in_words(cluster, palette, true)
}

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
    let room = Room { letters, rows: usize::MAX, has_paper_words, ..Room::default() };
    let table = LogTable::of(cluster, room);
    let mut marks = text(MARGIN, 16.0, FONT_SIZE, "start", palette.ink_2, phrase!("log.index").text());
    for (column, Place { x, width, .. }) in places(&table, 0.0) {
        marks += &text(x + width / 2.0, 16.0, FONT_SIZE, "middle", palette.ink_2, &table.heading(column));
    }
    let mut y = TOP_MARGIN;
    let mut right =
        places(&table, 0.0).last().map_or(0.0, |(_, place)| place.x + place.width) + 3.0 * LETTER_WIDTH;
    let numbers = [right + NUMBER_WIDTH, right + 2.0 * NUMBER_WIDTH];
    if table.rows().any(|row| row.pointers.next.is_some()) {
        for (x, heading) in numbers.into_iter().zip(["next", "match"]) {
            marks += &text(x, 16.0, FONT_SIZE, "end", palette.ink_2, heading);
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
    let cells = table.rows().flat_map(|row| &row.cells);
    let term = cells
        .filter_map(|cell| if let LogCell::Entry { term, .. } = cell { Some(*term) } else { None })
        .max();
    let legend_height =
        legend::draw(&mut marks, (MARGIN, y + 12.0), term.unwrap_or(Term(1)), palette, has_paper_words);
    Drawing { marks, width: right.max(legend::WIDTH) + MARGIN, height: y + 12.0 + legend_height }
}

fn places(table: &LogTable, y: f64) -> impl Iterator<Item = (Column, Place)> {
    let mut right = MARGIN + table.head_letters() as f64 * LETTER_WIDTH;
    table.columns.iter().map(move |column| {
        let (x, width) = (right, column.letters as f64 * LETTER_WIDTH);
        right += width;
        (*column, Place { x, y, width: width - GAP })
    })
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
    let mut edge = MARGIN + table.head_letters() as f64 * LETTER_WIDTH;
    if line.pointers.commit == Some(Index(0)) {
        *to += &commit_mark(Place { x: edge - GAP, y, width: 0.0 }, palette);
    }
    let mut pointers = String::new();
    let mut point = |first: Index, last: Index, place: Place| {
        let is_here = |index: &Index| (first..=last).contains(index);
        pointers.extend(line.pointers.commit.filter(is_here).map(|_| commit_mark(place, palette)));
        pointers.extend(line.pointers.guessed_next().filter(is_here).map(|_| next_mark(place, palette)));
    };
    let covered = places(table, y).zip(&line.cells).filter(|(_, cell)| **cell == LogCell::InSnapshot);
    let whole = covered
        .map(|((_, place), _)| place)
        .reduce(|first, last| Place { width: last.x + last.width - first.x, ..first });
    to.extend(whole.map(|place| snapshot(place, line)));
    for ((column, place), cell) in places(table, y).zip(&line.cells) {
        let marks = CellMarks {
            has_term: table.has_terms,
            begins_conflict: table.has_terms && line.conflict == Some(column.index),
            is_repeat: table.original_of(column, cell).is_some(),
        };
        *to += &draw_entry(cell, column, place, marks, palette);
        point(column.first(), column.index, place);
        edge = place.x + place.width + GAP;
    }
    let after = table.columns.last().map_or(Index(1), |column| column.index.next());
    point(after, after, Place { x: edge, y, width: 2.0 * LETTER_WIDTH });
    *to += &pointers;
}

/// Draws the outline of a group's saved entries with its label; empty if no saved entry is in sight.
fn draw_outline(table: &LogTable, group: &LogGroup, top: f64, palette: &Palette) -> String {
    let x = |columns: usize| {
        let letters: usize = table.columns[..columns].iter().map(|column| column.letters).sum();
        MARGIN + (table.head_letters() + letters) as f64 * LETTER_WIDTH - 3.5
    };
    let y = |rows: usize| top + rows as f64 * ROW_HEIGHT - (ROW_HEIGHT - HEIGHT) / 2.0;
    let end = x(group.count_label_columns());
    let measure = |words: &str| (count_letters(words) + 2) as f64 * LABEL_LETTER_WIDTH;
    let labels = group.name_outline();
    let Some(label) = labels.iter().find(|it| measure(it) <= end).or(labels.last()) else {
        return String::new();
    };
    let width = measure(label);
    let rightmost = (end - width).max(0.0);
    let left = if group.has_label_at_end() { rightmost } else { x(0).min(rightmost) };
    let bottom = y(group.rows.len());
    let outline = group.trace_outline(&|columns, rows| format!("{} {}", x(columns), y(rows)));
    let stem = group.find_stem().map(|row| format!("M{} {}V{bottom}", x(0), y(row))).unwrap_or_default();
    let ink = palette.ink_2;
    let index = group.saved_to;
    format!(
        r#"<g stroke="{ink}" stroke-width="1.5"><path d="{outline}" fill="none" data-committed-to="{index}"/><path d="{stem}M{left} {bottom}h{width}v{LABEL_HEIGHT}H{left}z" fill="{ink}"/></g>"#
    ) + &text(left + width / 2.0, bottom + 16.0, FONT_SIZE, "middle", palette.raised, label)
}

/// Draws the row with the committed entries that were lost, struck out.
fn draw_lost_row(table: &LogTable, y: f64, palette: &Palette) -> String {
    let mut drawn =
        text(MARGIN, y + HEIGHT / 2.0 + 6.0, FONT_SIZE, "start", palette.alarm(), phrase!("log.lost").text());
    for ((column, place), lost) in places(table, y).zip(&table.lost) {
        let Some(LostCell { term, label, .. }) = lost else { continue };
        let label = if column.has_label && column.count == 1 { label } else { &Label::Blank };
        let marks = CellMarks { has_term: table.has_terms, begins_conflict: false, is_repeat: false };
        drawn += &entry_box(place, *term, Status::Committed, palette);
        drawn += &hollow(place, palette);
        drawn += &draw_label(label, *term, place, marks, palette.ink);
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

/// Draws the line of commitIndex in the gap after a cell.
fn commit_mark(Place { x, y, width }: Place, palette: &Palette) -> String {
    format!(r#"<path d="M{} {y}h2v{HEIGHT}h-2z" fill="{}"/>"#, x + width + 2.0, palette.ink)
}

/// Draws the arrow of nextIndex in the gap before a cell.
fn next_mark(Place { x, y, .. }: Place, palette: &Palette) -> String {
    format!(r#"<path d="M{} {}l-5 7v-14z" fill="{}"/>"#, x - 1.0, y + HEIGHT / 2.0, palette.ink)
}

/// Draws the hollow crown of a leader's first entry around a point.
fn hollow_crown(x: f64, y: f64, ink: &str) -> String {
    format!(
        r#"<path d="M{x} {y}m-9 7v-12l5 5l4-7l4 7l5-5v12z" fill="none" stroke="{ink}" stroke-width="2" stroke-linejoin="round"/>"#
    )
}

/// Draws the box of an entry: pale, solid, or solid and underlined.
fn entry_box(place @ Place { x, y, width }: Place, term: Term, status: Status, palette: &Palette) -> String {
    let hue = palette::term_colours(term).0;
    let paint = if status == Status::Stored { r#" fill-opacity="0.18" stroke-dasharray="5 3""# } else { "" };
    let rect = format!(
        r#"<rect x="{x}" y="{y}" width="{width}" height="{HEIGHT}" rx="4" fill="{hue}" stroke="{hue}" stroke-width="2"{paint}/>"#
    );
    if status == Status::Applied { rect + &underline(place, palette.ink) } else { rect }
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

/// Draws a snapshot as a hexagon, with a short label if there is room and an ellipsis otherwise.
fn snapshot(Place { x, y, width }: Place, line: &LogLine) -> String {
    let ((hue, on), side, half) = (palette::term_colours(line.snapshot_term), width - 18.0, HEIGHT / 2.0);
    let letters = (width / LETTER_WIDTH) as usize;
    let word = if letters >= 8 { line.snapshot_label(letters - 2) } else { "…".into() };
    format!(r#"<path d="M{x} {}l9-{half}h{side}l9 {half}l-9 {half}h-{side}z" fill="{hue}"/>"#, y + half)
        + &text(x + width / 2.0, y + half + 6.0, FONT_SIZE, "middle", on, &word)
}

/// What an entry shows besides its label.
#[derive(Clone, Copy)]
struct CellMarks {
    has_term: bool,
    begins_conflict: bool,
    /// Whether the entry repeats an earlier request. It is hollow then, because it changes nothing.
    is_repeat: bool,
}

fn draw_entry(cell: &LogCell, column: Column, place: Place, marks: CellMarks, palette: &Palette) -> String {
    let LogCell::Entry { term, label, status, is_applied, is_unsynced, .. } = cell else {
        return String::new();
    };
    let term = &if column.spans_terms { Term(0) } else { *term };
    let label = match label {
        _ if column.spans_terms && !column.has_label => Label::Words("…".into()),
        _ if !column.has_label => Label::Blank,
        Label::Blank if column.count > 1 => {
            Label::Words(phrase!("count.entries", n = column.count).to_string())
        }
        Label::Blank | Label::Crown | Label::Words(_) => label.clone(),
    };
    let is_pale = *status == Status::Stored || marks.is_repeat;
    let fill = if is_pale { palette.ink } else { palette::term_colours(*term).1 };
    let mut drawn = entry_box(place, *term, *status, palette);
    if *is_applied && *status == Status::Stored {
        drawn += &underline(place, palette.ink);
    }
    if marks.is_repeat {
        drawn += &hollow(place, palette);
    } else if *is_unsynced {
        drawn += &hatching(place, *term);
    }
    drawn + &draw_label(&label, *term, place, marks, fill)
}

/// Draws the text and the crown of an entry.
fn draw_label(label: &Label, term: Term, place: Place, marks: CellMarks, fill: &str) -> String {
    let words = match (label, marks.has_term) {
        (Label::Blank | Label::Crown, _) => term.to_string(),
        (Label::Words(words), true) => format!("{term}|{words}"),
        (Label::Words(words), false) => words.clone(),
    };
    let words = if marks.begins_conflict { format!("≠{words}") } else { words };
    let crown_width = if *label == Label::Crown { 3.0 * LETTER_WIDTH } else { 0.0 };
    let middle = place.x + (place.width - crown_width) / 2.0;
    let y = place.y + HEIGHT / 2.0;
    let mut drawn = String::new();
    if *label == Label::Crown {
        let x = middle + count_letters(&words) as f64 * LETTER_WIDTH / 2.0 + crown_width - LETTER_WIDTH;
        drawn += &hollow_crown(x, y, fill);
    }
    let words = text(middle, y + 6.0, 18.0, "middle", fill, &words);
    drawn + &format!(r#"<g font-family="JetBrains Mono, monospace">{words}</g>"#)
}
