//! Reads an [outline](super::outline) as a table, by its shape alone. No title and no cell means anything here.
//!
//! ```text
//! Homework 3                  skipped
//! Name,Email,Code             the heading, which is skipped too
//! Di,di@example.org,          a row without a code
//! Ann,ann@example.org,CODE    the first row with a code
//! ```

use std::cmp::Reverse;
use std::ops::Range;

use super::Flaw;
use super::outline::{CODE, Outline, count_codes, has_text, strip_codes};

/// If several fit equally well, the first one counts.
const SEPARATORS: [u8; 4] = *b"\t;|,";
/// Each student has a cell for each column, so this limit keeps the memory linear.
const MAX_COLUMNS: usize = 500;

pub(super) struct Table {
    /// The columns that have text and aren't for codes.
    pub columns: Vec<Title>,
    pub rows: Vec<Row>,
    /// The records with text that are no student's row, each with the number of its line.
    pub skipped: Vec<(usize, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Title {
    /// The column's position in its table, from 1.
    pub number: usize,
    /// Empty if the table has no heading.
    pub text: String,
    /// The column's first cell, if it has no title; otherwise empty.
    pub example: String,
}

pub(super) struct Row {
    pub line: usize,
    /// The text in each of [`Table::columns`].
    pub cells: Vec<String>,
    pub code_count: usize,
}

/// A record as the `csv` crate has read it.
struct Record {
    /// Its bytes in the outline.
    span: Range<usize>,
    cells: Vec<String>,
}

/// Returns the table, or `None` if the text is a plain list.
///
/// # Errors
/// If the table is broken. Holds the number of the line.
pub(super) fn read(outline: &Outline) -> Result<Option<Table>, (usize, Flaw)> {
    let text = &outline.text;
    let rated = SEPARATORS.iter().filter_map(|separator| Some((rate(text, *separator)?, *separator)));
    let Some((_, separator)) = rated.min_by_key(|(rating, _)| Reverse(*rating)) else { return Ok(None) };
    let records = parse(text, separator, true);
    let refuse = |record: &Record, flaw| Err((outline.find_line(record.span.start), flaw));
    if let Some(record) = records.iter().find(|it| it.swallows_rows(text, separator)) {
        return refuse(record, Flaw::UnpairedQuote);
    }
    let Some(shape) = Shape::find(&records) else { return Ok(None) };
    let mut rows = Vec::new();
    let mut skipped = Vec::new();
    for (position, record) in records.iter().enumerate() {
        if !shape.is_row(position, record) {
            let line = outline.find_line(record.span.start);
            let source = &text[record.span.clone()];
            skipped.extend(has_text(source).then(|| (line, source.to_owned())));
        } else if shape.fits(record) {
            rows.push(record);
        } else if shape.heading.is_some() {
            return refuse(record, Flaw::Misaligned);
        } else {
            return Ok(None);
        }
    }
    if let Some(record) = rows.iter().find(|record| record.count_used_cells() > MAX_COLUMNS) {
        return refuse(record, Flaw::TooWide(MAX_COLUMNS));
    }
    let columns = shape.list_columns(&rows);
    let read_row = |record: &&Record| Row {
        line: outline.find_line(record.span.start),
        cells: columns.iter().map(|column| strip_codes(record.get(column.number - 1))).collect(),
        code_count: record.cells.iter().map(|cell| count_codes(cell)).sum(),
    };
    let rows = rows.iter().map(read_row).collect();
    Ok(Some(Table { columns, rows, skipped }))
}

/// Says how well a separator fits: whether all rows with codes are as wide as a heading, and how many lines have a cell for
/// codes beside one with text. Returns `None` if it makes no table.
fn rate(text: &str, separator: u8) -> Option<(bool, usize)> {
    let records = parse(text, separator, true);
    let with_codes = || records.iter().filter(|record| record.has_code());
    let heading = Shape::find(&records).and_then(|shape| shape.heading);
    let is_regular =
        heading.is_some_and(|(_, heading)| with_codes().all(|it| it.cells.len() == heading.cells.len()));
    // An unpaired quote hides rows, so lines count too.
    let lines = parse(text, separator, false);
    let count = |records: &[Record]| records.iter().filter(|record| record.has_cell_for_codes()).count();
    let tabular = count(&records).max(count(&lines));
    (is_regular || tabular > 0 && 2 * tabular >= with_codes().count()).then_some((is_regular, tabular))
}

fn parse(text: &str, separator: u8, has_quotes: bool) -> Vec<Record> {
    let mut builder = csv::ReaderBuilder::new();
    builder.delimiter(separator).has_headers(false).flexible(true).quoting(has_quotes);
    let mut reader = builder.from_reader(text.as_bytes());
    let mut records = Vec::new();
    let mut record = csv::StringRecord::new();
    let mut start = 0;
    // Reading can't fail, because the text is in memory and is UTF-8.
    while let Ok(true) = reader.read_record(&mut record) {
        let end = usize::try_from(reader.position().byte()).unwrap_or(text.len());
        let source = text[start..end].trim_start_matches('\n');
        let span = end - source.len()..end - source.len() + source.trim_end_matches('\n').len();
        records.push(Record { span, cells: record.iter().map(String::from).collect() });
        start = end;
    }
    records
}

impl Record {
    fn get(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    fn find_code(&self) -> Option<usize> {
        self.cells.iter().position(|cell| cell.contains(CODE))
    }

    fn has_code(&self) -> bool {
        self.find_code().is_some()
    }

    fn has_cell_for_codes(&self) -> bool {
        self.cells.iter().any(|cell| is_only_codes(cell)) && self.cells.iter().any(|cell| is_only_text(cell))
    }

    fn count_texts(&self) -> usize {
        self.cells.iter().filter(|cell| has_text(cell)).count()
    }

    /// Returns the number of cells up to the last one that has text or a code.
    fn count_used_cells(&self) -> usize {
        self.cells.iter().rposition(|cell| has_text(cell) || cell.contains(CODE)).map_or(0, |last| last + 1)
    }

    /// Returns whether a stray quote has made one record of several lines. The `csv` crate accepts any quotes.
    fn swallows_rows(&self, text: &str, separator: u8) -> bool {
        let source = &text[self.span.clone()];
        let separator = char::from(separator);
        // Two stray quotes can make a valid cell.
        let is_whole_row =
            |line: &&str| line.contains(CODE) && line.split(separator).count() == self.cells.len();
        source.contains('\n')
            && (!is_well_quoted(source, separator) || source.lines().filter(is_whole_row).count() > 1)
    }
}

fn is_only_codes(cell: &str) -> bool {
    cell.contains(CODE) && !has_text(cell)
}

fn is_only_text(cell: &str) -> bool {
    !cell.contains(CODE) && has_text(cell)
}

/// Returns whether every quote encloses a whole cell, or is doubled within such a cell (RFC 4180).
fn is_well_quoted(record: &str, separator: char) -> bool {
    let mut is_quoted = false;
    for (at, _) in record.match_indices('"') {
        let outside =
            if is_quoted { record[at + 1..].chars().next() } else { record[..at].chars().next_back() };
        if outside.is_some_and(|letter| letter != separator && letter != '"') {
            return false;
        }
        is_quoted = !is_quoted;
    }
    !is_quoted
}

/// What the first row with a code says about a table.
struct Shape<'a> {
    /// That row's position among the records.
    first: usize,
    /// The column of that row's first code.
    code_column: usize,
    /// The heading, with its position among the records.
    heading: Option<(usize, &'a Record)>,
    /// The number of cells in the heading, or else in that row.
    width: usize,
}

impl<'a> Shape<'a> {
    /// Returns `None` if no record has a code.
    ///
    /// The heading is the fullest record above that row, preferably of the same width. Of equally full ones, it is the
    /// first after the last empty row, because some forms add further rows of titles below it.
    fn find(records: &'a [Record]) -> Option<Shape<'a>> {
        let first = records.iter().position(Record::has_code)?;
        let code_column = records[first].find_code()?;
        let row_width = records[first].cells.len();
        let mut best = None;
        let mut heading = None;
        let mut gaps = 0;
        for (position, record) in records[..first].iter().enumerate() {
            let follows_empty_line = position > 0 && record.span.start > records[position - 1].span.end + 1;
            gaps += usize::from(follows_empty_line || record.count_texts() == 0);
            let rating = Some((record.cells.len() == row_width, record.count_texts(), gaps));
            let is_student = record.cells.get(code_column).is_some_and(|cell| !has_text(cell));
            if record.count_texts() > 1 && !is_student && rating > best {
                best = rating;
                heading = Some((position, record));
            }
        }
        let width = heading.map_or(row_width, |(_, heading)| heading.cells.len());
        Some(Shape { first, code_column, heading, width })
    }

    /// Returns whether a record is a student's, and not a title, a heading or a remark below the table.
    fn is_row(&self, position: usize, record: &Record) -> bool {
        if record.has_code() {
            return true;
        }
        if record.cells.len() < 2 || record.count_texts() == 0 {
            return false;
        }
        match self.heading {
            Some((_, heading)) if position > self.first => record.cells != heading.cells,
            Some((above, _)) => position > above && !has_text(record.get(self.code_column)),
            None => position > self.first && record.cells.len() == self.width,
        }
    }

    /// Returns whether a row's cells are in their columns. A row may lack its last cells, or have further codes after them.
    fn fits(&self, record: &Record) -> bool {
        let has_surplus_text = record.cells.iter().skip(self.width).any(|cell| has_text(cell));
        let is_in_place =
            |column: usize| column == self.code_column && column < self.width && record.cells.len() > 1;
        record.cells.len() == self.width || !has_surplus_text && record.find_code().is_none_or(is_in_place)
    }

    /// Returns the columns that have text, except for those in which students paste their codes.
    fn list_columns(&self, rows: &[&Record]) -> Vec<Title> {
        let mut columns = Vec::new();
        for column in 0..self.width.min(MAX_COLUMNS) {
            let cells = || rows.iter().map(|row| row.get(column));
            let codes = cells().filter(|cell| is_only_codes(cell)).count();
            let texts = cells().filter(|cell| is_only_text(cell)).count();
            let is_for_codes = codes > 0 && (column == self.code_column || codes >= texts);
            let Some(first) = cells().find(|cell| has_text(cell)).filter(|_| !is_for_codes) else { continue };
            let text = self.heading.map_or("", |(_, heading)| heading.get(column).trim()).to_owned();
            let example = if text.is_empty() { strip_codes(first) } else { String::new() };
            columns.push(Title { number: column + 1, text, example });
        }
        columns
    }
}
