//! Draws the logs for export, with the marks that they have on the page.

pub(crate) mod legend;

use std::fmt::Write;

use crate::raft::{Index, Term};
use crate::sim::cluster::Cluster;
use crate::story::log::{Column, Label, LogCell, LogLine, LogTable, Room};
use crate::story::saved::Status;
use crate::ui::state::picture::palette::{self, Palette};
use crate::ui::state::picture::{Drawing, escape_xml};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The greatest width of the table, in characters.
const MAX_LETTERS: usize = 120;
const LETTER_WIDTH: f64 = 11.0;
const HEIGHT: f64 = 34.0;
const GAP: f64 = 5.0;
const ROW_HEIGHT: f64 = 40.0;
const MARGIN: f64 = 16.0;
const TOP_MARGIN: f64 = 26.0;
/// A crown, centred on the origin.
const CROWN: &str = "M-10 7V-6L-5 0L0-8L5 0L10-6V7Z";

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
    let room = Room { letters: MAX_LETTERS, rows: usize::MAX, has_paper_words, ..Room::default() };
    let table = LogTable::of(cluster, room);
    let mut marks = stripes(palette);
    for (column, Place { x, width, .. }) in places(&table, 0.0) {
        marks += &text(x + width / 2.0, 16.0, 15.0, "middle", palette.ink_2, &column.heading());
    }
    let mut y = TOP_MARGIN;
    let right =
        places(&table, 0.0).last().map_or(0.0, |(_, place)| place.x + place.width) + 3.0 * LETTER_WIDTH;
    for (nth, group) in table.groups.iter().enumerate() {
        if nth > 0 {
            let (ink, middle) = (palette.ink, y + 4.0);
            let _ = write!(
                marks,
                r#"<path d="M{MARGIN} {middle}H{right}" stroke="{ink}" stroke-width="6" stroke-dasharray="20 2"/>"#
            );
            y += 16.0;
        }
        for line in &group.rows {
            draw_row(&mut marks, &table, line, y, palette);
            y += ROW_HEIGHT;
        }
    }
    legend::draw(&mut marks, MARGIN, y + 12.0, palette, has_paper_words);
    Drawing { marks, width: right.max(legend::SIZE.0) + MARGIN, height: y + 12.0 + legend::SIZE.1 }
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

/// Defines a stripe pattern for each colour.
fn stripes(palette: &Palette) -> String {
    let one = |n: u64| {
        let hue = palette::term_colours(Term(n)).0;
        format!(
            r#"<pattern id="stored-{n}" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="9" height="9" fill="{}"/><rect width="3" height="9" fill="{hue}"/></pattern>"#,
            palette.raised
        )
    };
    format!("<defs>{}</defs>", (0..6).map(one).collect::<String>())
}

fn draw_row(to: &mut String, table: &LogTable, line: &LogLine, y: f64, palette: &Palette) {
    let baseline = y + HEIGHT / 2.0 + 6.0;
    let name = match &line.servers[..] {
        [only] => format!("{only} {}", line.role),
        all => phrase!("count.servers", n = all.len()).to_string(),
    };
    *to += &text(MARGIN, baseline, 16.0, "start", palette.ink, name.trim_end());
    let mut edge = MARGIN + table.head_letters() as f64 * LETTER_WIDTH;
    if line.pointers.commit == Some(Index(0)) {
        *to += &pointer(0, Place { x: edge - GAP, y, width: 0.0 }, palette);
    }
    let mut pointers = String::new();
    let mut point = |first: Index, last: Index, place: Place| {
        let all = [line.pointers.commit, line.pointers.next, line.pointers.matched].into_iter().enumerate();
        let here = all.filter(|(_, index)| index.is_some_and(|index| (first..=last).contains(&index)));
        pointers.extend(here.map(|(kind, _)| pointer(kind, place, palette)));
    };
    for ((column, place), cell) in places(table, y).zip(&line.cells) {
        *to += &draw_cell(cell, place, (column.has_label, table.has_terms), palette);
        point(column.first(), column.index, place);
        edge = place.x + place.width + GAP;
    }
    let after = table.columns.last().map_or(Index(1), |column| column.index.next());
    point(after, after, Place { x: edge, y, width: 2.0 * LETTER_WIDTH });
    *to += &pointers;
}

/// Draws the mark of commitIndex, nextIndex or matchIndex, numbered in that order, at a cell.
fn pointer(kind: usize, Place { x, y, width }: Place, Palette { ink, surface, .. }: &Palette) -> String {
    let (right, foot) = (x + width, y + HEIGHT);
    let shape = match kind {
        0 => format!("M{} {}h4v{ROW_HEIGHT}h-4z", right + 0.5, y - 3.0),
        1 => format!("M{} {}l-9 8v-16z", x + 6.0, y + HEIGHT / 2.0),
        _ => format!("M{} {}a4.5 4.5 0 1 0 0.01 0z", right - 2.0, foot - 6.0),
    };
    format!(r#"<path d="{shape}" fill="{ink}" stroke="{surface}" stroke-width="2" paint-order="stroke"/>"#)
}

/// Draws the box of an entry.
fn entry_box(Place { x, y, width }: Place, term: Term, status: Status, palette: &Palette) -> String {
    let (Palette { ink, raised, .. }, hue) = (palette, palette::term_colours(term).0);
    let rect = |inset: f64, paint: String| {
        let (x, y, width, height) = (x + inset, y + inset, width - 2.0 * inset, HEIGHT - 2.0 * inset);
        format!(r#"<rect x="{x}" y="{y}" width="{width}" height="{height}" rx="4" {paint}/>"#)
    };
    match status {
        Status::Stored => {
            rect(0.0, format!(r#"fill="url(#stored-{})" stroke="{ink}" stroke-dasharray="4 3""#, term.0 % 6))
        }
        Status::Committed => {
            rect(0.0, format!(r#"fill="{hue}" stroke="{ink}""#)) + &rect(4.0, format!(r#"fill="{raised}""#))
        }
        Status::Applied => rect(0.0, format!(r#"fill="{hue}" stroke="{ink}""#)),
    }
}

fn draw_cell(cell: &LogCell, place: Place, (has_label, has_term): (bool, bool), palette: &Palette) -> String {
    let (Place { x, y, width }, Palette { ink, ink_2, raised, sunk, .. }) = (place, palette);
    let (term, label, status) = match cell {
        LogCell::Missing => return String::new(),
        LogCell::InSnapshot => {
            return format!(
                r#"<rect x="{x}" y="{y}" width="{width}" height="{HEIGHT}" rx="4" fill="{sunk}" stroke="{ink_2}" stroke-width="3"/>"#
            );
        }
        LogCell::Entry { term, label, status, .. } => {
            (*term, if has_label { label } else { &Label::Blank }, *status)
        }
    };
    // The crown takes the place of two spaces.
    let words = match (label, has_term) {
        (Label::Blank, _) => term.to_string(),
        (Label::Crown, true) => format!("{term}\u{a0}\u{a0}\u{a0}"),
        (Label::Crown, false) => "\u{a0}\u{a0}".into(),
        (Label::Words(words), true) => format!("{term}\u{a0}\u{a0}{words}"),
        (Label::Words(words), false) => words.clone(),
    };
    let (middle, half) = (x + width / 2.0, count_letters(&words) as f64 * LETTER_WIDTH / 2.0);
    let fill = if status == Status::Applied { palette::term_colours(term).1 } else { ink };
    let mut drawn = entry_box(place, term, status, palette);
    if status == Status::Stored {
        let _ = write!(
            drawn,
            r#"<rect x="{}" y="{}" width="{}" height="22" rx="3" fill="{raised}"/>"#,
            middle - half - 2.0,
            y + 6.0,
            2.0 * half + 4.0
        );
    }
    if *label == Label::Crown {
        let _ = write!(
            drawn,
            r#"<path d="{CROWN}" transform="translate({} {})" fill="{fill}"/>"#,
            middle + half - LETTER_WIDTH,
            y + HEIGHT / 2.0
        );
    }
    let words = text(middle, y + HEIGHT / 2.0 + 6.5, 18.0, "middle", fill, &words);
    drawn + &format!(r#"<g font-family="JetBrains Mono, monospace">{words}</g>"#)
}
