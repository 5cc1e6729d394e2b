//! Draws the logs for export. The table, its lines, its notes and the size of its type are laid out as on the page.

use crate::base::emphasis::Emphasis;
use crate::base::log_size::{self, TypeSize};
use crate::diagram::Area;
use crate::diagram::svg::{EntryBox, Paint, Ruler, frame_row};
use crate::facts::Status;
use crate::features::pictures::Drawing;
use crate::features::pictures::palette::Palette;
use crate::features::pictures::slide::Part;
use crate::features::pictures::text::{BOLD, measure, write};
use crate::features::slide::log_notes;
use crate::model::page::RunPage;
use crate::raft::{Index, Term};
use crate::story::colours::term_colours;
use crate::story::log::{
    Column, GAP, Label, Listing, LogCell, LogLine, LogTable, NUMBER_LETTERS, Pointers, Purpose, Room,
    name_term,
};
use crate::story::pointing::{Detail, Place, Pointing};
use crate::words::language::phrase;

/// The greatest width of a table that isn't on a slide, in characters.
const MAX_LETTERS: usize = 120;
/// The size of the smallest type, which is that of the presenter view at 1280 × 720, and the width of its characters.
const FONT: i32 = 18;
const LETTER_WIDTH: f64 = 10.8;
/// The height of a row outside slides, and the least one on a slide.
const USUAL_ROW: i32 = 46;
const MIN_ROW: i32 = 32;
/// The height of a line under the table.
const LINE_HEIGHT: i32 = 26;
/// The height that a slide keeps for the indexes, the word "saved" and the key.
const RESERVED_HEIGHT: i32 = 72 + LINE_HEIGHT;
const MARGIN: i32 = 16;
/// The number of lines that spell out entries under the table, outside slides and on a slide.
const MAX_LINES: usize = 8;
const MAX_SLIDE_LINES: usize = 3;

const END: &str = r#"text-anchor="end""#;
const MIDDLE: &str = r#"text-anchor="middle""#;

/// Draws the logs of the page's present. They grow to fill the room of a `slide`, and otherwise have the smallest type.
pub(super) fn draw(page: &RunPage, emphasis: &Emphasis, slide: Option<Area>, palette: &Palette) -> Part {
    let width = slide.map(|room| room.width - 2 * MARGIN);
    let room = Room {
        letters: width.map_or(MAX_LETTERS, |width| (f64::from(width) / LETTER_WIDTH) as usize),
        rows: usize::MAX,
        purpose: if emphasis.is_slide { Purpose::Slide } else { Purpose::Explanation },
        is_quiz: page.is_asking(),
        has_paper_words: page.has_paper_words(),
        has_discs: !emphasis.shows_ring,
        ..Room::default()
    };
    let table = LogTable::of(&page.run.timeline.frame().cluster, room.with_details(&emphasis.pointing));
    let notes = log_notes::of(page, emphasis);
    let lines = list_entries(&table, if slide.is_some() { MAX_SLIDE_LINES } else { MAX_LINES }, room.letters);
    let height = slide.map(|room| room.height - RESERVED_HEIGHT - lines.len() as i32 * LINE_HEIGHT);
    let mut size = TypeSize::of_letter(LETTER_WIDTH);
    if let Some((width, height)) = width.zip(height).filter(|_| table.lines.is_empty()) {
        size = size.grow(
            &table,
            (width.into(), height.into()),
            emphasis.pointing.harm().is_some() && notes.is_empty(),
        );
    }
    let mut sheet = Sheet::new(&table, size, width, height, &emphasis.pointing, palette);
    let ruler = sheet.ruler;
    sheet.add_headings();
    let mut above: &[(Index, Index)] = table.rows().next().map_or(&[][..], |row| &row.saved);
    for (nth, group) in table.groups.iter().enumerate() {
        if nth > 0 {
            sheet.add_row(
                sheet.row * log_size::SPLIT_HEIGHT as i32 / 100,
                &ruler.draw_split(above, &sheet.paint),
            );
        }
        let top = sheet.y;
        for line in &group.rows {
            sheet.add_log(above, line);
            above = &line.saved;
        }
        let drawn = ruler.draw_notes(group, &notes, sheet.row, true, &sheet.paint);
        let saved_to = if group.saved_to.0 > 0 {
            format!(r#"data-committed-to="{}""#, group.saved_to)
        } else {
            String::new()
        };
        sheet.marks += &format!(r#"<g transform="translate(0 {top})" {saved_to}>{drawn}</g>"#);
    }
    sheet.add_row(ruler.font * 3 / 2, &ruler.draw_saved_word(&sheet.paint));
    sheet.add_lost_entries();
    lines.iter().for_each(|words| sheet.add_words(MARGIN, String::new(), words));
    sheet.add_key();
    let marks = format!(r#"<g font-size="{}">{}</g>"#, ruler.font, sheet.marks);
    Part {
        drawing: Drawing { marks, width: (sheet.right + MARGIN).into(), height: sheet.y.into() },
        harmed: sheet.harmed,
    }
}

/// Spells out the entries whose boxes have no room for their commands.
fn list_entries(table: &LogTable, count: usize, letters: usize) -> Vec<String> {
    let Listing { lines, omission, .. } = table.list_entries(count, letters, None);
    let mut texts = Vec::from_iter((!omission.is_empty()).then_some(omission));
    for line in lines {
        let name =
            format!("{} {}", phrase!("log.remark.term", index = line.index, term = line.term), line.remark);
        texts.push(phrase!("log.remark", entry = name.trim_end(), words = line.words).to_string());
    }
    texts
}

/// A drawing that grows row by row.
struct Sheet<'a> {
    ruler: Ruler<'a>,
    paint: Paint,
    pointing: &'a Pointing,
    /// The size of the entries' type.
    font: i32,
    /// The height of a log's row, the space above and under its boxes, and the height of a box.
    row: i32,
    padding: i32,
    cell: i32,
    marks: String,
    /// The top of the next row, and the right edge of the widest.
    y: i32,
    right: i32,
    harmed: Option<Area>,
}

impl<'a> Sheet<'a> {
    /// Begins a table that is `width` wide, and whose rows share a `height`. Without these it takes what it needs.
    fn new(
        table: &'a LogTable,
        size: TypeSize,
        width: Option<i32>,
        height: Option<i32>,
        pointing: &'a Pointing,
        palette: &Palette,
    ) -> Sheet<'a> {
        let to_pixels = |letters: usize| (letters as f64 * size.letter()) as i32;
        let right = MARGIN + width.unwrap_or(to_pixels(table.letters()));
        let left = MARGIN + to_pixels(table.margins.head_letters);
        let ruler =
            Ruler { table, left, hundred_letters: to_pixels(100) as usize, right, font: size.small() as i32 };
        let font = (f64::from(FONT) * size.growth) as i32;
        // The words of a commitIndex are under the boxes.
        let foot = if table.has_knowledge { ruler.font } else { 0 };
        let share = |height: i32| 100 * height / log_size::measure_rows(table).max(100) as i32 - foot;
        let row = foot + height.map_or(USUAL_ROW, |height| share(height).clamp(MIN_ROW, font * 33 / 10));
        let padding = row / 14;
        let Palette { raised, fold, ink, ink_3, edge, .. } = *palette;
        let paint = Paint {
            surface: raised,
            ink,
            grey: ink_3,
            faint: edge,
            fold,
            alarm: palette.alarm(),
            ..Paint::print()
        };
        Sheet {
            ruler,
            paint,
            pointing,
            font,
            row,
            padding,
            cell: row - 2 * padding - foot,
            marks: String::new(),
            y: 0,
            right,
            harmed: None,
        }
    }

    fn add_row(&mut self, height: i32, drawn: &str) {
        self.marks += &frame_row(self.y, height, "", drawn);
        self.y += height;
    }

    /// Returns the height of the boxes' middle in their row.
    fn middle(&self) -> i32 {
        self.padding + self.cell / 2
    }

    /// Returns the place of a box in its row.
    fn locate(&self, column: &Column) -> Area {
        let left = self.ruler.locate(column.first().previous());
        let width =
            self.ruler.locate(column.index) - left - (GAP * self.ruler.hundred_letters / 10_000) as i32;
        Area { left, top: self.padding, width, height: self.cell }
    }

    /// Writes the columns of nextIndex and matchIndex, as far as the table has them.
    fn write_numbers(&self, y: i32, texts: [String; 2]) -> String {
        let Ruler { table, hundred_letters, right, font, .. } = self.ruler;
        let mut after = table.margins.count_number_letters();
        let mut drawn = String::new();
        for (letters, words) in NUMBER_LETTERS[..table.margins.numbers].iter().zip(texts) {
            after -= letters;
            drawn +=
                &write(right - (after * hundred_letters / 100) as i32, y, font, self.paint.ink, END, &words);
        }
        drawn
    }

    fn add_headings(&mut self) {
        let Ruler { table, left, font, .. } = self.ruler;
        let grey = self.paint.grey;
        let y = font * 3 / 4;
        let mut drawn = write(left - font / 2, y, font, grey, END, phrase!("log.index").text());
        for column in &table.columns {
            let area = self.locate(column);
            drawn += &write(area.left + area.width / 2, y, font, grey, MIDDLE, &table.heading(column));
        }
        drawn += &self.ruler.draw_band_headings(grey);
        drawn += &self.write_numbers(y, ["next", "match"].map(String::from));
        self.add_row(2 * y, &drawn);
    }

    fn add_log(&mut self, above: &[(Index, Index)], line: &LogLine) {
        let Sheet { ruler, pointing, padding, cell: height, .. } = *self;
        let paint = &self.paint;
        let table = ruler.table;
        let shows_applied = pointing.asks_for(Detail::Applied);
        let mut drawn = ruler.draw_saved(above, &line.saved, paint) + &self.draw_head(line);
        drawn += &frame_row(
            padding,
            height,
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
            drawn += &entry.draw(area, self.font, paint);
            if is_applied && shows_applied {
                drawn += &format!(
                    r#"<rect x="{left}" y="{height}" width="{width}" height="{padding}" fill="{}"/>"#,
                    paint.ink
                );
            }
        }
        drawn += &frame_row(padding + height, ruler.font, "", &ruler.draw_knowledge(line, true, paint));
        let numbers = [line.pointers.next, line.pointers.matched]
            .map(|it| it.map(|it| it.to_string()).unwrap_or_default());
        drawn += &self.write_numbers(self.middle(), numbers);
        if let Some(area) = self.locate_harm(line) {
            self.harmed = Some(Area { top: self.y + area.top, ..area });
        }
        self.add_row(self.row, &drawn);
    }

    /// Returns the place of the harm in a row; `None` if the harm is elsewhere.
    fn locate_harm(&self, line: &LogLine) -> Option<Area> {
        match self.pointing.harm()? {
            Place::Entry(id, index) if line.servers.contains(&id) => {
                Some(self.locate(self.ruler.table.columns.iter().find(|column| column.contains(index))?))
            }
            Place::Server(id) if line.servers.contains(&id) => Some(self.locate_disc()),
            Place::Entry(..) | Place::Server(_) | Place::Client(_) => None,
        }
    }

    /// Returns the place of a server's disc. In a low row the disc is a pill.
    fn locate_disc(&self) -> Area {
        let font = self.ruler.font;
        let width = if 10 * self.cell >= 23 * font { self.cell } else { 7 * font / 2 };
        Area { left: self.ruler.left - width - font / 2, top: self.padding, width, height: self.cell }
    }

    /// Draws a row's name, and its server's disc and role if the table has them.
    fn draw_head(&self, line: &LogLine) -> String {
        let Ruler { table, left, font, .. } = self.ruler;
        let is_dim = line.servers.iter().all(|id| self.pointing.dims_server(*id));
        let ink = if is_dim || line.is_down { self.paint.grey } else { self.paint.ink };
        let role = if table.margins.has_roles { line.name_role() } else { "" };
        let name = match (&line.servers[..], line.disc) {
            ([_], Some(term)) => return self.draw_disc(line, term, ink) + &self.draw_role(line, role, ink),
            ([id], None) => format!("{role} {id}"),
            (servers, _) => phrase!("count.servers", n = servers.len()).to_string(),
        };
        write(left - font * 3 / 4, self.middle(), self.font, ink, &format!("{END} {BOLD}"), name.trim_start())
    }

    /// Draws the role before a disc. A leader's has a crown.
    fn draw_role(&self, line: &LogLine, role: &str, ink: &str) -> String {
        let font = self.ruler.font;
        let right = self.locate_disc().left - font / 2;
        if !line.leads || role.is_empty() {
            return write(right, self.middle(), font, self.paint.grey, END, role);
        }
        // The crown is above the words, which may take the whole width.
        let crown = format!(
            r#"<path d="M-7 0v-9l4 4l3-6l3 6l4-4v9z" transform="translate({} {}) scale({})" fill="{ink}"/>"#,
            right - measure(role, font) / 2,
            self.middle() - font / 2,
            f64::from(font) / 16.0
        );
        crown + &write(right, self.middle(), font, ink, &format!("{END} {BOLD}"), role)
    }

    fn draw_disc(&self, line: &LogLine, term: Term, ink: &str) -> String {
        let Paint { grey, surface, fold, .. } = self.paint;
        let (hue, on_hue) = term_colours(term);
        let (look, ink) = match (line.leads, line.is_down) {
            (true, _) => (format!(r#"fill="{hue}""#), on_hue),
            (false, true) => (format!(r#"fill="{fold}" stroke="{grey}" stroke-dasharray="2 4""#), ink),
            (false, false) => (format!(r#"fill="{surface}" stroke="{hue}""#), ink),
        };
        let Area { left, top, width, height } = self.locate_disc();
        let font = self.ruler.font;
        let label = |shift: i32, weight: &str, words: &str| {
            write(left + width / 2, self.middle() + shift, font, ink, &format!("{MIDDLE} {weight}"), words)
        };
        let [name, term] = [line.servers[0].to_string(), name_term(term)];
        let words = if width == height {
            label(-font / 2, BOLD, &name) + &label(font / 2, "", &term)
        } else {
            label(0, BOLD, &format!("{name} {term}"))
        };
        format!(
            r#"<rect x="{left}" y="{top}" width="{width}" height="{height}" rx="{}" stroke-width="2.5" {look}/>{words}"#,
            height / 2
        )
    }

    /// Adds the row of the committed entries that were lost, struck out.
    fn add_lost_entries(&mut self) {
        let Ruler { table, left, font, .. } = self.ruler;
        if table.lost.is_empty() {
            return;
        }
        let alarm = self.paint.alarm;
        let mut drawn = write(left - font / 2, self.middle(), font, alarm, END, phrase!("log.lost").text());
        for (column, lost) in table.columns.iter().zip(&table.lost) {
            let Some(lost) = lost else { continue };
            let area @ Area { left, top, width, height } = self.locate(column);
            let entry = EntryBox {
                term: lost.term,
                face: &lost.face,
                is_saved: false,
                is_dim: false,
                is_repeat: false,
                changes_members: false,
            };
            drawn += &entry.draw(area, self.font, &self.paint);
            drawn +=
                &format!(r#"<path d="M{left} {top}l{width} {height}" stroke="{alarm}" stroke-width="2"/>"#);
        }
        self.add_row(self.row, &drawn);
    }

    /// Says what a flag means, if an entry has one.
    fn add_key(&mut self) {
        let is_flag =
            |cell: &LogCell| matches!(cell, LogCell::Entry { face, .. } if face.label == Label::Flag);
        if self.ruler.table.rows().flat_map(|row| &row.cells).any(is_flag) {
            let Ruler { left, .. } = self.ruler;
            let grey = self.paint.grey;
            let flag = format!(
                r#"<path d="M{left} 20v-13l9 3.5l-9 3.5" fill="{grey}" stroke="{grey}" stroke-width="1.5"/>"#
            );
            self.add_words(left + FONT, flag, phrase!("log.line.noop").text());
        }
    }

    /// Adds a line of words that begin at `x`, after a `mark`.
    fn add_words(&mut self, x: i32, mark: String, words: &str) {
        self.right = self.right.max(x + measure(words, FONT));
        self.add_row(LINE_HEIGHT, &(mark + &write(x, LINE_HEIGHT / 2, FONT, self.paint.grey, "", words)));
    }
}
