//! Draws the logs for export.

pub(crate) mod legend;

use std::fmt::Write;

use crate::raft::Index;
use crate::sim::cluster::Cluster;
use crate::ui::base::label::{compact, entry_label};
use crate::ui::state::picture::cells::{Cell, Row, Status, Stored, Table};
use crate::ui::state::picture::palette::{self, Palette};
use crate::ui::state::picture::{Drawing, escape_xml};
use crate::words;

const MIN_WIDTH: f64 = 58.0;
const HEIGHT: f64 = 30.0;
const GAP: f64 = 3.0;
const CHAR_WIDTH: f64 = 7.3;
const ROW_HEIGHT: f64 = 36.0;
const LEFT_MARGIN: f64 = 132.0;
const TOP_MARGIN: f64 = 26.0;

/// Draws the logs of all servers with a legend.
pub fn drawing(cluster: &Cluster, palette: &Palette) -> Drawing {
    let table = Table::of(cluster);
    let width = cell_width(&table);
    let mut marks = stripes(palette);
    for Index(index) in table.columns.indexes() {
        let x = left_edge(&table, index, width) + width / 2.0;
        let _ = write!(
            marks,
            r#"<text x="{x}" y="14" font-size="12" text-anchor="middle" fill="{}">{index}</text>"#,
            palette.ink_3
        );
    }
    for (position, row) in table.rows.iter().enumerate() {
        draw_row(
            &mut marks,
            &table,
            row,
            words::role_in(cluster, row.server),
            TOP_MARGIN + ROW_HEIGHT * position as f64,
            width,
            palette,
        );
    }
    let columns = table.columns.drawn() as f64;
    let legend = TOP_MARGIN + ROW_HEIGHT * table.rows.len() as f64 + 12.0;
    legend::draw(&mut marks, 16.0, legend, palette);
    let width = (LEFT_MARGIN + (width + GAP) * columns).max(legend::SIZE.0) + 16.0;
    Drawing { marks, width, height: legend + legend::SIZE.1 }
}

fn left_edge(table: &Table, index: u64, width: f64) -> f64 {
    LEFT_MARGIN + (width + GAP) * (index - table.columns.first.0) as f64
}

/// Defines a stripe pattern for each colour.
fn stripes(palette: &Palette) -> String {
    let one = |n: u64| {
        let hue = palette::term_colours(crate::raft::Term(n)).0;
        format!(
            r#"<pattern id="stored-{n}" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="9" height="9" fill="{}"/><rect width="3" height="9" fill="{hue}"/></pattern>"#,
            palette.raised
        )
    };
    format!("<defs>{}</defs>", (0..6).map(one).collect::<String>())
}

fn draw_row(to: &mut String, table: &Table, row: &Row, role: &str, y: f64, width: f64, palette: &Palette) {
    let middle = y + HEIGHT / 2.0 + 4.5;
    let _ = write!(
        to,
        r#"<text x="16" y="{middle}" font-size="13" font-weight="600" fill="{}">{} <tspan font-size="12" font-weight="450" fill="{}">{role}</tspan></text>"#,
        palette.ink, row.server, palette.ink_3
    );
    if let Some(index) = row.compacted {
        let (x, width) = (
            left_edge(table, table.columns.first.0, width),
            (width + GAP) * (index.0 - table.columns.first.0 + 1) as f64 - 3.0,
        );
        let Palette { ink_2, sunk, .. } = palette;
        let _ = write!(
            to,
            r#"<rect x="{x}" y="{y}" width="{width}" height="{}" rx="4" fill="{sunk}" stroke="{ink_2}" stroke-width="4"/><rect x="{x}" y="{y}" width="{width}" height="{}" rx="4" fill="none" stroke="{sunk}" stroke-width="1.5"/><text x="{}" y="{middle}" font-size="12" font-family="JetBrains Mono, monospace" text-anchor="end" fill="{ink_2}">≤ {index}</text>"#,
            HEIGHT,
            HEIGHT,
            x + width - 8.0
        );
    }
    row.cells
        .iter()
        .for_each(|cell| draw_cell(to, cell, left_edge(table, cell.index.0, width), y, width, palette));
}

fn draw_cell(to: &mut String, cell: &Cell, x: f64, y: f64, width: f64, palette: &Palette) {
    let outline = |stroke: &str, dashes: &str, fill: &str| {
        format!(
            r#"<rect x="{x}" y="{y}" width="{width}" height="{HEIGHT}" rx="4" fill="{fill}" stroke="{stroke}" stroke-width="1.5" stroke-dasharray="{dashes}"/>"#
        )
    };
    match &cell.entry {
        None => to.push_str(&outline(palette.edge, "1.5 2.5", "none")),
        Some(entry) => {
            let (hue, _) = palette::term_colours(entry.term);
            let fill = match entry.status {
                Status::Stored => format!("url(#stored-{})", entry.term.0 % 6),
                _ => hue.to_string(),
            };
            let dashes = match (entry.unsynced, entry.status) {
                (true, _) => "1.5 2.5",
                (_, Status::Stored) => "4 3",
                _ => "none",
            };
            to.push_str(&outline(palette.ink, dashes, &fill));
            draw_entry(to, entry, x, y, width, palette);
        }
    }
    draw_marks(to, cell, x, y, width, palette);
}

/// Draws the nextIndex and matchIndex marks of a cell.
fn draw_marks(to: &mut String, cell: &Cell, x: f64, y: f64, width: f64, palette: &Palette) {
    let Palette { ink, ink_2, surface, .. } = palette;
    let (foot, middle) = (y + HEIGHT, y + HEIGHT / 2.0);
    let triangle = match (cell.next, cell.entry.is_some()) {
        (false, _) => String::new(),
        (true, true) => format!(
            r#"<path d="M{} {foot}h8l-4 -8z" fill="{ink}" stroke="{surface}" stroke-width="2" paint-order="stroke"/>"#,
            x - 5.5
        ),
        (true, false) => format!(r#"<path d="M{} {}h10l-5 -9z" fill="{ink_2}"/>"#, x + 8.0, middle + 4.5),
    };
    to.push_str(&triangle);
    if cell.matched {
        let right = x + width + 1.5;
        let _ = write!(to, r#"<circle cx="{right}" cy="{middle}" r="4" fill="{ink}" stroke="{surface}"/>"#);
    }
}

fn draw_entry(to: &mut String, entry: &Stored, x: f64, y: f64, width: f64, palette: &Palette) {
    let on = palette::term_colours(entry.term).1;
    let (text, middle) = (label(entry), y + HEIGHT / 2.0 + 4.5);
    let ink = match entry.status {
        Status::Stored => {
            // Text on stripes needs a plain background.
            let breadth = text.chars().count() as f64 * CHAR_WIDTH + 5.0;
            let raised = palette.raised;
            let _ = write!(
                to,
                r#"<rect x="{}" y="{}" width="11" height="16" rx="3" fill="{raised}"/><rect x="{}" y="{}" width="{breadth}" height="18" rx="3" fill="{raised}"/>"#,
                x + 3.0,
                y + 7.0,
                x + width - 3.0 - breadth,
                y + 6.0
            );
            palette.ink
        }
        _ => on,
    };
    let line = if entry.conflict { r#" text-decoration="line-through""# } else { "" };
    let _ = write!(
        to,
        r#"<g font-family="JetBrains Mono, monospace" fill="{ink}"><text x="{}" y="{middle}" font-size="11" font-weight="600">{}</text><text x="{}" y="{middle}" font-size="12" font-weight="600" text-anchor="end"{line}>{}</text></g>"#,
        x + 5.0,
        entry.term,
        x + width - 5.0,
        escape_xml(&text)
    );
    if entry.status == Status::Applied {
        let _ = write!(
            to,
            r#"<rect x="{x}" y="{}" width="{}" height="4" fill="{}"/>"#,
            y + HEIGHT - 4.0,
            width,
            palette.ink
        );
    }
    if entry.conflict {
        let (ink, surface) = (palette.ink, palette.surface);
        let _ = write!(
            to,
            r#"<circle cx="{x}" cy="{y}" r="8" fill="{ink}"/><text x="{x}" y="{}" font-size="12" text-anchor="middle" fill="{surface}">≠</text>"#,
            y + 4.0
        );
    }
}

/// Returns the width of a cell that fits every term and label of the table.
fn cell_width(table: &Table) -> f64 {
    let entries = table.rows.iter().flat_map(|row| &row.cells).filter_map(|cell| cell.entry.as_ref());
    let letters = entries.map(|entry| entry.term.to_string().len() + label(entry).chars().count());
    (letters.max().unwrap_or(0) as f64 * CHAR_WIDTH + 18.0).ceil().max(MIN_WIDTH)
}

fn label(entry: &Stored) -> String {
    compact(&entry_label(&entry.payload))
}
