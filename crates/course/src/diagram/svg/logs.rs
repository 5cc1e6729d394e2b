//! The logs at the end of a diagram, each on its server's row.

use super::shapes::{GREY, INK, rounded, text};
use crate::diagram::Style;
use crate::diagram::figure::{Area, CLIENTS_Y, Figure, ROW_HEIGHT};
use crate::diagram::labels::width_of;
use crate::sim::cluster::Cluster;
use crate::story::colours::term_colours;
use crate::story::log::{Column, Label, LogCell, LogTable, Room};
use crate::story::saved::Status;
use crate::words::language::phrase;

/// The room for the logs, in characters, and the width of one.
const LETTERS: usize = 58;
const LETTER_WIDTH: i32 = 8;
/// The distance from the end of the rows.
const INDENT: i32 = 28;

/// Returns the logs and their width, which is zero if all are empty.
pub(super) fn draw(figure: &Figure, cluster: &Cluster, style: Style) -> (String, i32) {
    let room = Room {
        letters: LETTERS,
        rows: usize::MAX,
        has_terms: true,
        has_paper_words: style.has_paper_words,
        ..Room::default()
    };
    let (table, left) = (LogTable::of(cluster, room), figure.width + INDENT);
    let (mut drawn, mut x, top) = (String::new(), left, CLIENTS_Y + ROW_HEIGHT - 22);
    for (nth, column) in table.columns.iter().enumerate() {
        let width = column.letters as i32 * LETTER_WIDTH;
        drawn += &text(
            x + width / 2 - 2,
            top,
            &column.heading(),
            &format!(r#"text-anchor="middle" fill="{GREY}""#),
        );
        for line in table.groups.iter().flat_map(|group| &group.rows) {
            let areas = line.servers.iter().map(|id| Area {
                left: x,
                top: figure.y((*id).into()) - 13,
                width: width - 4,
                height: 26,
            });
            drawn.extend(areas.filter_map(|area| draw_cell(line.cells.get(nth)?, column, area)));
        }
        x += width;
    }
    let lines = || table.groups.iter().flat_map(|group| &group.rows);
    for (line, end) in lines().filter_map(|line| Some((line, line.ends_at?))) {
        let words = phrase!("count.entries", n = end).to_string();
        drawn.extend(
            line.servers
                .iter()
                .map(|id| text(left, figure.y((*id).into()) + 5, &words, &format!(r#"fill="{GREY}""#))),
        );
    }
    let mut key = format!("{}: {}", phrase!("diagram.key.dashed"), phrase!("log.unsaved"));
    if lines().any(|line| line.cells.contains(&LogCell::InSnapshot)) {
        key += &format!("; … {}", phrase!("log.snapshot"));
    }
    let title = phrase!("diagram.logs").text();
    let heading = text(left, CLIENTS_Y - 4, title, &format!(r#"font-weight="600" fill="{INK}""#))
        + &text(left, CLIENTS_Y + 14, &key, &format!(r#"fill="{GREY}""#));
    if table.columns.is_empty() {
        (String::new(), 0)
    } else {
        (heading + &drawn, INDENT + (x - left).max(width_of(title)).max(width_of(&key)))
    }
}

/// Draws an entry with its term and its command, if the column has room for that.
fn draw_cell(cell: &LogCell, column: &Column, area: Area) -> Option<String> {
    let (frame, ink, words) = match cell {
        LogCell::Missing => return None,
        LogCell::InSnapshot => (format!(r#"fill="{GREY}""#), "#ffffff", "…".into()),
        LogCell::Entry { term, label, status, .. } => {
            let (fill, ink) = term_colours(*term);
            let words = match label {
                Label::Words(words) if column.has_label => format!("{term} | {words}"),
                Label::Words(_) | Label::Blank | Label::Crown => term.to_string(),
            };
            match status {
                Status::Stored => (
                    format!(r#"fill="{fill}" fill-opacity="0.16" stroke="{INK}" stroke-dasharray="3 2""#),
                    INK,
                    words,
                ),
                Status::Committed | Status::Applied => {
                    (format!(r#"fill="{fill}" stroke="{INK}""#), ink, words)
                }
            }
        }
    };
    let look = format!(r#"text-anchor="middle" font-weight="600" fill="{ink}""#);
    Some(rounded(area, &frame) + &text(area.left + area.width / 2, area.top + 18, &words, &look))
}
