//! Draws the logs for export. The table, its lines and its notes are laid out as on the page.

use crate::base::emphasis::Emphasis;
use crate::diagram::Area;
use crate::diagram::svg::{EntryBox, Paint, Ruler, frame_row};
use crate::facts::Status;
use crate::features::pictures::palette::{self, Palette};
use crate::features::pictures::slide::text_width;
use crate::features::pictures::{Drawing, escape_xml};
use crate::features::slide::log_notes;
use crate::model::page::RunPage;
use crate::raft::{Index, Term};
use crate::story::log::{
    Column, DISC_LETTERS, Face, GAP, Label, Listing, LogCell, LogLine, LogTable, NUMBER_LETTERS, Pointers,
    Purpose, Room, name_term,
};
use crate::story::pointing::{Detail, Pointing};
use crate::words::language::phrase;

/// The greatest width of the table, in characters.
pub(super) const MAX_LETTERS: usize = 120;
/// The size of the type, which is the smallest of the presenter view at 1280 × 720.
pub(super) const FONT_SIZE: f64 = 18.0;
const FONT: i32 = FONT_SIZE as i32;
const LETTER_WIDTH: usize = 11;
/// The height of an entry, and the space above and under it.
const HEIGHT: i32 = 38;
const PADDING: i32 = 4;
/// The height of the indexes, of a split, and of a line of words.
const LINE_HEIGHT: i32 = 28;
const MARGIN: i32 = 16;
/// The number of lines that spell out entries under the table.
const MAX_LINES: usize = 8;

/// Draws the logs of the page's present, shortened to a width in characters. Without a ring beside them, the rows begin with
/// the servers' discs.
pub(super) fn draw(page: &RunPage, palette: &Palette, letters: usize, has_ring: bool) -> Drawing {
    let emphasis = Emphasis::of(page);
    let room = Room {
        letters,
        rows: usize::MAX,
        purpose: if emphasis.is_slide { Purpose::Slide } else { Purpose::Explanation },
        is_quiz: page.is_asking(),
        has_paper_words: page.has_paper_words(),
        has_discs: !has_ring,
        ..Room::default()
    };
    let table = LogTable::of(&page.run.timeline.frame().cluster, room.with_details(&emphasis.pointing));
    let left = MARGIN + (table.margins.head_letters * LETTER_WIDTH) as i32;
    let right = MARGIN + (table.letters() * LETTER_WIDTH) as i32;
    let ruler = Ruler { table: &table, left, hundred_letters: 100 * LETTER_WIDTH, right, font: FONT };
    let Palette { raised, sunk, ink, ink_3, edge, .. } = *palette;
    let paint = Paint {
        surface: raised,
        ink,
        grey: ink_3,
        faint: edge,
        fold: sunk,
        alarm: palette.alarm(),
        ..Paint::print()
    };
    let mut sheet = Sheet { ruler, paint, pointing: &emphasis.pointing, marks: String::new(), y: 0, right };
    sheet.add_headings();
    let notes = log_notes::of(page, &emphasis);
    let mut above: &[(Index, Index)] = table.rows().next().map_or(&[][..], |row| &row.saved);
    for (nth, group) in table.groups.iter().enumerate() {
        if nth > 0 {
            sheet.add_row(LINE_HEIGHT, &ruler.draw_split(above, &sheet.paint));
        }
        let top = sheet.y;
        for line in &group.rows {
            sheet.add_log(above, line);
            above = &line.saved;
        }
        let drawn = ruler.draw_notes(group, &notes, sheet.measure_row(), true, &sheet.paint);
        let saved_to = if group.saved_to.0 > 0 {
            format!(r#"data-committed-to="{}""#, group.saved_to)
        } else {
            String::new()
        };
        sheet.marks += &format!(r#"<g transform="translate(0 {top})" {saved_to}>{drawn}</g>"#);
    }
    sheet.add_row(LINE_HEIGHT, &ruler.draw_saved_word(&sheet.paint));
    sheet.add_lost_entries();
    sheet.add_list(letters);
    let marks = format!(r#"<g font-size="{FONT}">{}</g>"#, sheet.marks);
    Drawing { marks, width: f64::from(sheet.right + MARGIN), height: f64::from(sheet.y + PADDING) }
}

/// A drawing that grows row by row.
struct Sheet<'a> {
    ruler: Ruler<'a>,
    paint: Paint,
    pointing: &'a Pointing,
    marks: String,
    /// The top of the next row, and the right edge of the widest.
    y: i32,
    right: i32,
}

impl Sheet<'_> {
    fn add_row(&mut self, height: i32, drawn: &str) {
        self.marks += &frame_row(self.y, height, "", drawn);
        self.y += height;
    }

    /// Returns the height of a log's row, which includes the words of its commitIndex.
    fn measure_row(&self) -> i32 {
        HEIGHT + 2 * PADDING + if self.ruler.table.has_knowledge { FONT } else { 0 }
    }

    /// Returns the place of a box in its row.
    fn locate(&self, column: &Column) -> Area {
        let left = self.ruler.locate(column.first().previous());
        let width = self.ruler.locate(column.index) - left - (GAP * LETTER_WIDTH / 100) as i32;
        Area { left, top: PADDING, width, height: HEIGHT }
    }

    /// Writes the columns of nextIndex and matchIndex, as far as the table has them.
    fn write_numbers(&self, y: i32, texts: [String; 2]) -> String {
        let margins = self.ruler.table.margins;
        let mut x = self.ruler.right - (margins.count_number_letters() * LETTER_WIDTH) as i32;
        let mut drawn = String::new();
        for (letters, words) in NUMBER_LETTERS[..margins.numbers].iter().zip(texts) {
            x += (letters * LETTER_WIDTH) as i32;
            drawn += &write(x, y, "end", self.paint.ink, &words);
        }
        drawn
    }

    fn add_headings(&mut self) {
        let Ruler { table, left, .. } = self.ruler;
        let grey = self.paint.grey;
        let y = LINE_HEIGHT / 2;
        let mut drawn = write(left - PADDING, y, "end", grey, phrase!("log.index").text());
        for column in &table.columns {
            let area = self.locate(column);
            drawn += &write(area.left + area.width / 2, y, "middle", grey, &table.heading(column));
        }
        drawn += &self.ruler.draw_band_headings(grey);
        drawn += &self.write_numbers(y, ["next", "match"].map(String::from));
        self.add_row(LINE_HEIGHT, &drawn);
    }

    fn add_log(&mut self, above: &[(Index, Index)], line: &LogLine) {
        let Sheet { ruler, paint, pointing, .. } = &*self;
        let table = ruler.table;
        let shows_applied = pointing.asks_for(Detail::Applied);
        let mut drawn = ruler.draw_saved(above, &line.saved, paint) + &self.draw_head(line);
        drawn += &frame_row(
            PADDING,
            HEIGHT,
            "",
            &ruler.draw_spans(line, Pointers::default(), shows_applied, paint),
        );
        for (column, cell) in table.columns.iter().zip(&line.cells) {
            let LogCell::Entry { term, ref face, status, is_applied, changes_members, .. } = *cell else {
                continue;
            };
            let entry = EntryBox {
                term,
                face,
                is_saved: status != Status::Stored,
                is_dim: line.servers.iter().all(|id| pointing.dims_entry(*id, column.index)),
                is_repeat: table.original_of(column, cell).is_some(),
                changes_members,
            };
            let area @ Area { left, width, .. } = self.locate(column);
            drawn += &entry.draw(area, FONT, paint);
            if is_applied && shows_applied {
                drawn += &format!(
                    r#"<rect x="{left}" y="{HEIGHT}" width="{width}" height="{PADDING}" fill="{}"/>"#,
                    paint.ink
                );
            }
        }
        drawn += &frame_row(PADDING + HEIGHT, FONT, "", &ruler.draw_knowledge(line, true, paint));
        let numbers = [line.pointers.next, line.pointers.matched]
            .map(|it| it.map(|it| it.to_string()).unwrap_or_default());
        drawn += &self.write_numbers(PADDING + HEIGHT / 2, numbers);
        self.add_row(self.measure_row(), &drawn);
    }

    /// Draws a row's name, and its server's disc and role if the table has them.
    fn draw_head(&self, line: &LogLine) -> String {
        let Paint { ink, grey, surface, .. } = self.paint;
        let y = PADDING + HEIGHT / 2;
        let role = if self.ruler.table.margins.has_roles { line.name_role() } else { "" };
        let [id] = line.servers[..] else {
            return write(
                MARGIN,
                y,
                "start",
                ink,
                &phrase!("count.servers", n = line.servers.len()).to_string(),
            );
        };
        let Some(term) = line.disc else {
            let colour = if line.is_down { grey } else { ink };
            return write(MARGIN, y, "start", colour, format!("{id} {role}").trim_end());
        };
        let (hue, on_hue) = palette::term_colours(term);
        let (look, colour) = match (line.leads, line.is_down) {
            (true, _) => (format!(r#"fill="{hue}""#), on_hue),
            (false, true) => (format!(r#"fill="none" stroke="{grey}" stroke-dasharray="2 4""#), grey),
            (false, false) => (format!(r#"fill="{surface}" stroke="{hue}""#), ink),
        };
        let width = (DISC_LETTERS * LETTER_WIDTH) as i32 - PADDING;
        let left = self.ruler.left - width - 2 * PADDING;
        format!(
            r#"<rect x="{left}" y="{PADDING}" width="{width}" height="{HEIGHT}" rx="{}" stroke-width="2" {look}/>"#,
            HEIGHT / 2
        ) + &write(left + width / 2, y, "middle", colour, &format!("{id} {}", name_term(term)))
            + &write(left - 2 * PADDING, y, "end", if line.leads { ink } else { grey }, role)
    }

    /// Adds the row of the committed entries that were lost, struck out.
    fn add_lost_entries(&mut self) {
        let table = self.ruler.table;
        if table.lost.is_empty() {
            return;
        }
        let alarm = self.paint.alarm;
        let mut drawn = write(MARGIN, PADDING + HEIGHT / 2, "start", alarm, phrase!("log.lost").text());
        for (column, lost) in table.columns.iter().zip(&table.lost) {
            let Some(lost) = lost else { continue };
            let area @ Area { left, width, .. } = self.locate(column);
            drawn += &draw_hollow(lost.term, &lost.face, area, &self.paint);
            drawn += &format!(
                r#"<path d="M{left} {PADDING}l{width} {HEIGHT}" stroke="{alarm}" stroke-width="2"/>"#
            );
        }
        self.add_row(HEIGHT + 2 * PADDING, &drawn);
    }

    /// Adds the commands that have no room in their boxes, and says what a flag means.
    fn add_list(&mut self, letters: usize) {
        let table = self.ruler.table;
        let Listing { lines, omission, .. } = table.list_entries(MAX_LINES, letters, None);
        let mut texts = Vec::from_iter((!omission.is_empty()).then_some(omission));
        for line in lines {
            let name = format!(
                "{} {}",
                phrase!("log.remark.term", index = line.index, term = line.term),
                line.remark
            );
            texts.push(phrase!("log.remark", entry = name.trim_end(), words = line.words).to_string());
        }
        let is_flag =
            |cell: &LogCell| matches!(cell, LogCell::Entry { face, .. } if face.label == Label::Flag);
        let has_flag = table.rows().flat_map(|row| &row.cells).any(is_flag);
        for words in texts {
            self.add_words(MARGIN, String::new(), &words);
        }
        if has_flag {
            let grey = self.paint.grey;
            let flag = format!(
                r#"<path d="M{MARGIN} 21v-13l9 3.5l-9 3.5" fill="{grey}" stroke="{grey}" stroke-width="1.5"/>"#
            );
            self.add_words(MARGIN + FONT, flag, phrase!("log.line.noop").text());
        }
    }

    /// Adds a line of words that begin at `x`, after a `mark`.
    fn add_words(&mut self, x: i32, mark: String, words: &str) {
        self.right = self.right.max(x + text_width(words, FONT_SIZE) as i32);
        self.add_row(LINE_HEIGHT, &(mark + &write(x, LINE_HEIGHT / 2, "start", self.paint.grey, words)));
    }
}

fn draw_hollow(term: Term, face: &Face, area: Area, paint: &Paint) -> String {
    EntryBox { term, face, is_saved: false, is_dim: false, is_repeat: false, changes_members: false }
        .draw(area, FONT, paint)
}

/// Writes words around the height `y`.
fn write(x: i32, y: i32, anchor: &str, fill: &str, words: &str) -> String {
    format!(
        r#"<text x="{x}" y="{}" text-anchor="{anchor}" fill="{fill}">{}</text>"#,
        y + FONT / 3,
        escape_xml(words)
    )
}
