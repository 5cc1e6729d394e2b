//! Draws each server's log and data at the end of its row.

use super::data_column::{DataColumn, differs, fit_key, fit_value, list_keys};
use super::shapes::{Paint, rect, rounded, text};
use super::{EntryBox, Ruler, frame_row};
use crate::diagram::figure::{Area, Figure};
use crate::diagram::labels::{FONT, shorten, small_width_of, width_of};
use crate::facts::Status;
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::store::Bytes;
use crate::story::data::{Data, DataLine, Sight};
use crate::story::log::{Column, Face, Label, LogCell, LogLine, LogTable, Pointers, Purpose, Room};
use crate::words::language::phrase;

/// The width of a character in a log. The second width is used if it lets more entries fit, without their commands.
const LETTER_WIDTHS: [i32; 2] = [8, 6];
/// The width of an entry that shows only its term, at the second of the `LETTER_WIDTHS`.
pub const MIN_ENTRY_WIDTH: i32 = 18;
/// The least distance between rows that leaves room for a line of words above each log.
const MIN_DISTANCE_FOR_ROLES: i32 = 42;
/// The height of an entry's line if time runs down.
const UPRIGHT_LINE_HEIGHT: i32 = 22;
/// The maximum number of lines that are requested from `Data`. Each server's latest values are picked from those lines.
const MAX_DATA_LINES: usize = 12;

const SMALL: &str = r#"font-size="12""#;
const BOLD: &str = r#"font-weight="600""#;
const CENTRED: &str = r#"text-anchor="middle" font-weight="600""#;

/// Where logs are drawn.
#[derive(Clone, Copy)]
pub struct LogRoom {
    pub left: i32,
    pub width: i32,
}

/// Draws a cluster's state on the rows of a figure.
pub struct Holdings<'a> {
    pub figure: &'a Figure,
    pub cluster: &'a Cluster,
    pub paint: &'a Paint,
}

impl Holdings<'_> {
    /// Draws the logs of an exported picture, with their heading. Returns the SVG text and its width, which is zero if
    /// all logs are empty.
    pub(super) fn draw_final_logs(&self, room: LogRoom) -> (String, i32) {
        let (logs, width) = self.draw_logs(room);
        let (title, top) = (phrase!("diagram.logs").text(), self.figure.style.clients_at);
        let key = format!("{}: {}", phrase!("diagram.key.filled"), phrase!("log.saved"));
        let heading = text(room.left, top - 22, title, self.paint.ink, BOLD)
            + &text(room.left, top - 4, &key, self.paint.grey, SMALL);
        if width == 0 {
            (String::new(), 0)
        } else {
            (heading + &logs, 28 + width.max(width_of(title)).max(width_of(&key)))
        }
    }

    /// Draws the data of a saved picture after the position `left`, and returns its width. Nothing is drawn without keys.
    pub(super) fn draw_final_data(&self, left: i32) -> (String, i32) {
        const WIDTH: i32 = 130;
        const GAP: i32 = 16;
        if self.data(false).key_count == 0 {
            return (String::new(), 0);
        }
        let right = left + GAP + WIDTH;
        let title = phrase!("data.title").text();
        let heading = text(
            right,
            self.figure.style.clients_at - 22,
            title,
            self.paint.ink,
            &format!(r#"text-anchor="end" {BOLD}"#),
        );
        (heading + &self.draw_data(right, WIDTH, false), GAP + WIDTH)
    }

    /// Draws the heading of the logs. If `data_end` is given, also draws the heading of the data, right-aligned at that
    /// position.
    pub fn draw_headings(&self, LogRoom { left, width }: LogRoom, data_end: Option<i32>) -> String {
        let data = |right| {
            text(
                right,
                15,
                phrase!("data.title").text(),
                self.paint.ink,
                r#"text-anchor="end" font-weight="600""#,
            )
        };
        let key = format!("{}: {}", phrase!("diagram.key.filled"), phrase!("log.saved"));
        let width = data_end.map_or(width, |end| end - left);
        // When the rows are close together, the log's indexes are drawn where the key would be.
        let has_key = self.figure.style.row_distance >= 54 && small_width_of(&key) <= width;
        text(left, 33, if has_key { &key } else { "" }, self.paint.grey, SMALL)
            + &text(left, 15, phrase!("log.title").text(), self.paint.ink, BOLD)
            + &data_end.map(data).unwrap_or_default()
    }

    /// Draws the logs, with the indexes above them. Returns the SVG text and its width.
    pub fn draw_logs(&self, room: LogRoom) -> (String, i32) {
        let Holdings { figure, paint, .. } = self;
        let (table, letter_width) = self.fit_table(room.width);
        let height =
            (figure.style.row_distance - 4).min(if figure.style.row_distance < 54 { 22 } else { 26 });
        let has_roles = figure.style.row_distance >= MIN_DISTANCE_FOR_ROLES;
        let first_row = figure.rows.first().map_or(0, |(id, _)| figure.y((*id).into()));
        let hundred_letters = 100 * letter_width as usize;
        let ruler = Ruler {
            table: &table,
            left: room.left,
            hundred_letters,
            right: room.left + room.width,
            font: 12,
        };
        let top = first_row - height / 2 - if has_roles { 22 } else { 6 };
        let mut drawn = frame_row(top - 11, 14, SMALL, &ruler.draw_band_headings(paint.grey));
        drawn += &self.draw_saved(ruler, top + 3, height);
        for (nth, column) in table.columns.iter().enumerate() {
            let left = ruler.locate(column.first().previous());
            let width = ruler.locate(column.index) - left - letter_width / 2;
            let heading = table.heading(column);
            drawn +=
                &text(left + width / 2, top, &heading, paint.grey, r#"text-anchor="middle" font-size="12""#);
            for (id, log) in lines(&table) {
                let area = Area { left, top: figure.y(id.into()) - height / 2, width, height };
                drawn += &self.draw_cell(id, (&table, log), nth, area);
            }
        }
        let mut x = ruler.locate(table.end());
        for (id, log) in lines(&table) {
            let y = figure.y(id.into());
            drawn += &frame_row(
                y - height / 2,
                height,
                SMALL,
                &ruler.draw_spans(log, Pointers::default(), false, paint),
            );
            if has_roles {
                let words = describe_role(log, room.width);
                let baseline = y - height / 2 - 4;
                // The line of the saved entries passes behind the words.
                drawn += &rect(room.left, baseline - 11, small_width_of(&words), 14, paint.surface);
                drawn += &text(room.left, baseline, &words, paint.grey, SMALL);
                x = x.max(room.left + width_of(&words) * i32::from(!table.columns.is_empty()));
            }
        }
        (drawn, x - room.left)
    }

    /// Draws the band and the line of the saved entries, from `top` down to under the last log, whose boxes are `height` high.
    fn draw_saved(&self, ruler: Ruler, mut top: i32, height: i32) -> String {
        let mut drawn = String::new();
        let mut above = None;
        for (id, _) in &self.figure.rows {
            let own =
                lines(ruler.table).find(|(server, _)| server == id).map_or(&[][..], |(_, log)| &log.saved);
            let bottom = self.figure.y((*id).into()) + height / 2 + 2;
            drawn +=
                &frame_row(top, bottom - top, "", &ruler.draw_saved(above.unwrap_or(own), own, self.paint));
            above = Some(own);
            top = bottom;
        }
        drawn
    }

    /// Draws each server's values, right-aligned at `right`. If the first key has no room beside its values, it is written
    /// once above them. `is_suspect` says whether a guarantee is broken.
    pub fn draw_data(&self, right: i32, width: i32, is_suspect: bool) -> String {
        let Holdings { figure, paint, .. } = self;
        let (data, count) = (self.data(is_suspect), if figure.style.row_distance < 40 { 1 } else { 2 });
        let column = DataColumn::of(&data, width, count);
        let draw = |id: ServerId| {
            let lines = column.list_values(id);
            let lines = if data.down.contains(&id) { vec![("–".into(), true)] } else { lines };
            let top = figure.y(id.into()) + 13 - 8 * lines.len() as i32;
            let write = |(nth, (words, is_old)): (usize, &(String, bool))| {
                let (fill, look) = if *is_old { (paint.grey, "") } else { (paint.ink, BOLD) };
                text(right, top + 16 * nth as i32, words, fill, &format!(r#"text-anchor="end" {look}"#))
            };
            lines.iter().enumerate().map(write).collect::<String>()
        };
        let top = figure.rows.first().map_or(0, |(id, _)| figure.y((*id).into())) - 17;
        let heading = column.heading().map(|key| text(right, top, &key, paint.grey, r#"text-anchor="end""#));
        let omitted = column.count_omitted();
        let omission = phrase!("diagram.more_keys", n = omitted).to_string();
        let omission = (omitted > 0)
            .then(|| text(right, 31, &omission, paint.grey, r#"text-anchor="end" font-size="12""#));
        figure.rows.iter().map(|(id, _)| draw(*id)).chain(heading).chain(omission).collect()
    }

    /// Draws the latest entries and the latest value under each server's line, for a figure whose time runs down. The
    /// drawing starts at `y = top` and takes at most `count` lines.
    pub fn draw_upright(&self, top: i32, count: usize) -> String {
        let Holdings { figure, paint, .. } = self;
        let (table, distance) = (self.table(200), figure.style.row_distance);
        let margin = |y: i32, words: &str| {
            text(figure.bottom() + 4, y + 14, &shorten(words, figure.style.margin), paint.grey, "")
        };
        // The servers' discs are just above `top`, and have room only for their numbers.
        let mut drawn = margin(top - (distance + UPRIGHT_LINE_HEIGHT) / 2, phrase!("ring.servers").text());
        let mut y = top;
        for (nth, column) in
            table.columns.iter().enumerate().skip(table.columns.len().saturating_sub(count - 1))
        {
            for (id, log) in lines(&table) {
                let (left, height) = (figure.y(id.into()) - distance / 2 + 1, UPRIGHT_LINE_HEIGHT - 3);
                let area = Area { left, top: y, width: distance - 2, height };
                drawn += &match log.cells[nth] {
                    LogCell::InSnapshot | LogCell::Past { .. } => {
                        rounded(area, &format!(r#"fill="none" stroke="{}""#, paint.grey))
                    }
                    LogCell::Missing | LogCell::Entry { .. } => self.draw_cell(id, (&table, log), nth, area),
                };
            }
            let mut cells = lines(&table).filter_map(|(_, log)| match log.cells.get(nth)? {
                LogCell::Entry { label: Label::Words(words), .. } => Some(words.as_str()),
                _ => None,
            });
            let words = cells.next().filter(|first| cells.all(|other| other == *first));
            let entry = format!("{} {}", phrase!("log.index"), column.heading());
            drawn += &margin(y, &words.map_or(entry.clone(), |words| format!("{entry}: {words}")));
            y += UPRIGHT_LINE_HEIGHT;
        }
        let data = self.data(false);
        // A value that is cut to a few letters says nothing, so take a key that differs, or the latest whose values fit.
        let fits = |line: &DataLine| line.value.as_deref().is_none_or(|value| width_of(value) <= distance);
        let has_room = |key: &&Bytes| data.lines.iter().filter(|line| line.key == **key).all(fits);
        let Some(key) = list_keys(&data).into_iter().find(|key| differs(&data, key) || has_room(key)) else {
            return drawn;
        };
        for line in data.lines.iter().filter(|line| line.key == *key) {
            let value = &fit_value(&data, line, distance).unwrap_or_else(|| "–".into());
            drawn.extend(
                line.holders.iter().map(|id| text(figure.y((*id).into()), y + 14, value, paint.ink, CENTRED)),
            );
        }
        let others = if data.key_count > 1 { ", …" } else { "" };
        let name = fit_key(key, figure.style.margin * 3 / 5 - width_of(others));
        drawn + &margin(y, &format!("{}: {name}{others}", phrase!("data.title")))
    }

    /// Returns the table of logs for a width in pixels, and the width of a character in that table.
    fn fit_table(&self, width: i32) -> (LogTable, i32) {
        let [usual, narrow] = LETTER_WIDTHS;
        let table = self.table((width / usual) as usize);
        let boxes = table.end().0.saturating_mul((MIN_ENTRY_WIDTH / narrow) as u64);
        if table.columns.iter().any(Column::is_past) && boxes <= (width / narrow) as u64 {
            return (self.table(boxes as usize), narrow);
        }
        (table, usual)
    }

    fn table(&self, letters: usize) -> LogTable {
        let room = Room {
            letters,
            rows: usize::MAX,
            purpose: Purpose::Explanation,
            is_bare: true,
            has_terms: true,
            has_paper_words: self.figure.style.has_paper_words,
            is_quiz: self.paint.hides_verdicts,
            ..Room::default()
        };
        LogTable::of(self.cluster, room)
    }

    fn data(&self, is_suspect: bool) -> Data {
        Data::of(
            self.cluster,
            is_suspect,
            &Sight { lines: MAX_DATA_LINES, is_quiz: true, ..Sight::default() },
        )
    }

    /// Draws an entry with its term, and with its command if the column has room for that. Other cells are left to the spans.
    fn draw_cell(&self, id: ServerId, (table, log): (&LogTable, &LogLine), nth: usize, area: Area) -> String {
        let column = &table.columns[nth];
        let LogCell::Entry { term, ref face, status, changes_members, .. } = log.cells[nth] else {
            return String::new();
        };
        let original = table.original_of(column, &log.cells[nth]);
        let repeated = original.map(|it| format!(r#" data-repeated="{it}""#)).unwrap_or_default();
        let bare = Face { label: Label::Blank, ..face.clone() };
        let entry = EntryBox {
            term,
            face: if self.figure.style.is_upright() { &bare } else { face },
            is_saved: status != Status::Stored,
            is_dim: false,
            is_repeat: original.is_some(),
            changes_members,
        };
        let (index, status) = (column.index, status.name());
        format!(
            r#"<g data-entry="{id}:{index}" data-term="{term}" data-status="{status}"{repeated}>{}</g>"#,
            entry.draw(area, FONT, self.paint)
        )
    }
}

/// Returns each server of a table with its log.
fn lines(table: &LogTable) -> impl Iterator<Item = (ServerId, &LogLine)> {
    let logs = table.groups.iter().flat_map(|group| &group.rows);
    logs.flat_map(|log| log.servers.iter().map(move |id| (*id, log)))
}

/// Returns a server's role, followed by its commitIndex and nextIndex if the paper's words are on. The role of a
/// running server that has a nextIndex is left out, because only followers have one. If the text is wider than `width`,
/// parts are left out from the left, except that a crashed server keeps its role.
fn describe_role(log: &LogLine, width: i32) -> String {
    let pointers = [("commitIndex", log.pointers.commit), ("nextIndex", log.pointers.next)];
    let pointers = pointers.into_iter().filter_map(|(name, index)| Some(format!("{name} {}", index?)));
    let mut parts: Vec<String> = [log.role.to_owned()]
        .into_iter()
        .filter(|it| !it.is_empty() && (log.pointers.next.is_none() || log.is_down))
        .chain(pointers)
        .collect();
    while parts.len() > 1 && small_width_of(&parts.join(" · ")) > width {
        parts.remove(usize::from(log.is_down));
    }
    shorten(&parts.join(" · "), width * 13 / 12)
}
