//! Finds the students' rows in a class's table, so that a row without a code can be refused.
//!
//! The other lines of a mail must not be refused. So a paragraph counts as a table only if it has a heading, or if codes
//! fill one of its cells.

use std::collections::BTreeSet;
use std::ops::Range;

use super::heading::{Column, Heading};
use super::labels;
use super::records::{self, Record};
use super::rows::{self, Row};
use super::valid;

/// If several delimiters fit equally well, the last of them is taken.
pub(super) const DELIMITERS: [char; 8] = ['：', '；', '，', ':', '|', ',', ';', '\t'];

/// The rows of all tables in a text. Lines are counted from 0.
#[derive(Default)]
pub(super) struct Tables {
    pub students: Vec<Student>,
    /// The lines whose codes get no name, because quotes leave their row unclear.
    pub unclear: BTreeSet<usize>,
    /// The ranges of lines that were read as one row with a line break in a quoted cell, but might be several rows with stray
    /// quotes. Their codes count, and the teacher is asked to check them.
    pub doubtful: Vec<Range<usize>>,
    /// The lines of a spreadsheet's rows and headings. Unlike `Ann:` in a typed list, they name no code on a later line.
    pub exported: BTreeSet<usize>,
}

/// A row that may be a student's.
pub(super) struct Student {
    pub lines: Range<usize>,
    pub label: String,
    pub record: Record,
    /// Whether the row has cells. Its codes then get its label, even an empty one.
    pub has_cells: bool,
}

impl Tables {
    pub fn read(lines: &[&str]) -> Tables {
        let mut tables = Tables::default();
        tables.add(lines, 0..lines.len(), DELIMITERS.to_vec());
        tables
    }

    /// Adds the tables in a range of lines, beginning with the delimiter that fits best.
    fn add(&mut self, lines: &[&str], range: Range<usize>, mut delimiters: Vec<char>) {
        delimiters.retain(|delimiter| lines[range.clone()].iter().any(|line| line.contains(*delimiter)));
        let choose = |read: &dyn Fn(char) -> Option<Vec<Row>>| {
            let readings = delimiters.iter().filter_map(|delimiter| Some((*delimiter, read(*delimiter)?)));
            readings.filter(|(_, rows)| paragraphs(rows).any(is_table)).max_by_key(|(_, rows)| rate(rows))
        };
        let best = choose(&|delimiter| valid::read(lines, range.clone(), delimiter))
            .or_else(|| choose(&|delimiter| Some(rows::read(lines, range.clone(), delimiter))));
        let Some((delimiter, rows)) = best else { return };
        delimiters.retain(|other| *other != delimiter);

        self.mark_lines(&rows);

        let layout = Layout::of(&rows);
        let mut heading = None;
        let mut students = Vec::new();
        for paragraph in paragraphs(&rows) {
            let body = layout.find_body(paragraph);
            if body.is_empty() && paragraph.iter().any(|row| row.has_code) {
                let range = paragraph[0].lines.start..paragraph[paragraph.len() - 1].lines.end;
                self.add(lines, range, delimiters.clone());
                continue;
            }
            for (position, row) in
                paragraph.iter().enumerate().filter(|(_, row)| row.has_text() && !row.is_unclear)
            {
                if layout.is_heading(row) {
                    heading = row.heading.as_ref();
                } else if body.contains(&position) && !layout.is_title(row) {
                    students.push((row, heading));
                }
            }
        }
        self.add_students(&students, matches!(delimiter, ':' | '：'));
    }

    fn mark_lines(&mut self, rows: &[Row]) {
        let is_exported = |row: &&Row| row.has_cells() && !row.may_be_prose;
        if rows.iter().filter(is_exported).any(|row| row.has_code || row.is_certain_heading()) {
            self.exported.extend(rows.iter().filter(is_exported).flat_map(|row| row.lines.clone()));
        }
        self.doubtful.extend(
            rows.iter().filter(|row| row.needs_check && !row.is_unclear).map(|row| row.lines.clone()),
        );
        self.unclear.extend(rows.iter().filter(|row| row.is_unclear).flat_map(|row| row.lines.clone()));
    }

    fn add_students(&mut self, rows: &[(&Row, Option<&Heading>)], is_list: bool) {
        let mut records = Vec::new();
        for table in
            rows.chunk_by(|(_, one), (_, other)| one.map(std::ptr::from_ref) == other.map(std::ptr::from_ref))
        {
            let (_, heading) = table[0];
            // In a typed list, `Name: Ann` only looks like a heading.
            let heading = heading.filter(|heading| heading.is_certain || !is_list);
            records.extend(records::read(
                &Vec::from_iter(table.iter().map(|(row, _)| *row)),
                heading,
                is_list,
            ));
        }
        for (((row, _), label), record) in rows.iter().zip(labels::choose(rows)).zip(records) {
            self.students.push(Student {
                lines: row.lines.clone(),
                label,
                record,
                has_cells: row.has_cells(),
            });
        }
    }
}

fn paragraphs(rows: &[Row]) -> impl Iterator<Item = &[Row]> {
    rows.chunk_by(|above, below| above.lines.end == below.lines.start)
}

/// Returns whether a paragraph is a table. One line such as `Here it is, CODE` doesn't make a table, but two of them do.
fn is_table(paragraph: &[Row]) -> bool {
    let weigh = |row: &Row| match row.may_be_prose {
        true => usize::from(row.has_cell_of_codes() || row.is_certain_heading()),
        false => 2 * usize::from(row.has_cell_of_codes() || row.heading.is_some()),
    };
    paragraph.iter().map(weigh).sum::<usize>() >= 2
}

/// Returns how well the delimiter of these rows fits. More is better.
fn rate(rows: &[Row]) -> (bool, usize, usize) {
    let count = |test: fn(&Row) -> bool| rows.iter().filter(|row| test(row)).count();
    (rows.iter().any(Row::is_certain_heading), count(Row::has_cell_of_codes), count(Row::has_cells))
}

/// Where a text has its table.
struct Layout<'a> {
    /// The heading above the first code, if there is one.
    heading: Option<&'a Row>,
    /// The line of that heading, if it is clear enough that no student can be above it; otherwise 0.
    end_of_titles: usize,
    /// The lines on which the first and the last row with a code begin.
    first_code: usize,
    last_code: usize,
    /// Whether it is a typed list, such as `Ann: CODE`, and not a spreadsheet's table.
    is_list: bool,
}

impl<'a> Layout<'a> {
    fn of(rows: &'a [Row]) -> Layout<'a> {
        let has_code = |row: &&Row| row.has_code && row.has_cells();
        let first_code = rows.iter().find(has_code).map_or(usize::MAX, |row| row.lines.start);
        let last_code = rows.iter().rfind(has_code).map_or(0, |row| row.lines.start);
        let top = || rows.iter().take_while(|row| row.lines.start < first_code);
        let has_names = |row: &&Row| {
            !row.may_be_prose && row.heading.as_ref().is_some_and(|it| it.columns.contains(&Column::Name))
        };
        let clear = top().find(|row| row.is_certain_heading()).or_else(|| top().find(has_names));
        // Further up, a line such as `Date: Monday` belongs to a mail.
        let is_near = |row: &Row| !row.may_be_prose || row.lines.end == first_code;
        Layout {
            heading: clear.or_else(|| top().find(|row| row.heading.is_some() && is_near(row))),
            end_of_titles: clear.map_or(0, |row| row.lines.start),
            first_code,
            last_code,
            is_list: clear.is_none() && rows.iter().filter(has_code).all(|row| row.may_be_prose),
        }
    }

    fn is_heading(&self, row: &Row) -> bool {
        row.is_certain_heading() || self.heading.is_some_and(|heading| heading.cells == row.cells)
    }

    fn is_title(&self, row: &Row) -> bool {
        let is_greeting =
            self.heading.is_none() && row.lines.start < self.first_code && row.is_part_of_mail();
        is_greeting || row.lines.start < self.end_of_titles
    }

    /// Returns the positions of the rows in a paragraph that belong to the table.
    fn find_body(&self, paragraph: &[Row]) -> Range<usize> {
        if !is_table(paragraph) && !self.is_continued_by(paragraph) {
            return 0..0;
        }
        // Under a heading, every line is a row. Around a mere list, a line without cells is more likely a signature.
        let is_row = |row: &Row| {
            row.has_cells()
                || !self.is_list
                    && (self.is_under_heading(row) || row.may_be_name() && !row.is_part_of_mail())
        };
        let first = paragraph.iter().position(is_row).unwrap_or_default();
        first..paragraph.iter().rposition(is_row).map_or(0, |last| last + 1)
    }

    /// Returns whether a paragraph has further rows of the table, which only a blank line separates from the others.
    fn is_continued_by(&self, paragraph: &[Row]) -> bool {
        let fits = |row: &Row| {
            let is_like_heading =
                self.heading.is_some_and(|it| it.may_be_prose && it.cells.len() == row.cells.len());
            let is_inside = self.is_under_heading(row) && row.lines.start <= self.last_code;
            match row.has_cells() {
                true => !row.may_be_prose || is_like_heading || is_inside,
                false => is_inside && row.may_be_name(),
            }
        };
        !self.is_list && !paragraph[0].is_part_of_mail() && paragraph.last().is_some_and(fits)
    }

    fn is_under_heading(&self, row: &Row) -> bool {
        self.heading.is_some_and(|heading| heading.lines.start < row.lines.start)
    }
}
