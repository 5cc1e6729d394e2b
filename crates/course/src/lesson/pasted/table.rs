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
use super::outline::{CODE, Outline, count_codes, has_text, strip_codes, strip_tags};

/// If several fit equally well, the first one counts.
const SEPARATORS: [u8; 4] = *b"\t;|,";
/// Each student has a cell for each column, so this limit keeps the memory linear.
const MAX_COLUMNS: usize = 500;
/// The maximum number of lines and cells in a text, each of which takes memory even if it is empty.
const MAX_CELLS: usize = 500_000;

pub(super) struct Table {
    /// The columns that have text and aren't for codes.
    pub columns: Vec<Title>,
    pub rows: Vec<Row>,
    /// The records with text that are no student's row, each with the number of its line.
    pub skipped: Vec<(usize, String)>,
    /// `None` if it has no heading.
    pub heading_line: Option<usize>,
    /// Whether its separators may be the commas of sentences: a space follows one, and the rows are uneven or lack a heading.
    pub is_prose: bool,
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
    if text.bytes().filter(|byte| *byte == b'\n' || SEPARATORS.contains(byte)).count() > MAX_CELLS {
        return Err((1, Flaw::TooLong(MAX_CELLS)));
    }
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
    let heading_line = shape.heading.map(|(_, heading)| outline.find_line(heading.span.start));
    let is_spaced =
        b",;".contains(&separator) && records[shape.first].cells.iter().skip(1).any(|it| it.starts_with(' '));
    let is_even = shape.heading.is_some_and(|(at, _)| {
        records[at..].iter().all(|it| it.count_used_cells() == 0 || it.cells.len() == shape.width)
    });
    let rows = rows.iter().map(read_row).collect();
    Ok(Some(Table { columns, rows, skipped, heading_line, is_prose: is_spaced && !is_even }))
}

/// Reads each line as a row of one cell, for a table that is broken or has only one column. A first line without a code is
/// the heading.
pub(super) fn read_lines(outline: &Outline) -> Table {
    let mut rows = Vec::new();
    let mut offset = 0;
    for text in outline.text.split_inclusive('\n') {
        let code_count = count_codes(text);
        if code_count > 0 || has_text(text) {
            rows.push(Row { line: outline.find_line(offset), cells: vec![strip_codes(text)], code_count });
        }
        offset += text.len();
    }
    let heading_line = rows.first().is_some_and(|row| row.code_count == 0).then(|| rows.remove(0).line);
    let columns = vec![Title { number: 1, text: String::new(), example: String::new() }];
    Table { columns, rows, skipped: Vec::new(), heading_line, is_prose: false }
}

impl Table {
    pub fn count_rows_with_codes(&self) -> usize {
        self.rows.iter().filter(|row| row.code_count > 0).count()
    }

    /// Makes skipped lines of the rows that have no code, if the text may be no table at all.
    pub fn skip_rows_without_codes(&mut self) {
        let rows = self.rows.extract_if(.., |row| row.code_count == 0);
        self.skipped.extend(rows.map(|row| (row.line, row.cells.concat())));
    }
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
        records.push(Record { span, cells: record.iter().map(read_cell).collect() });
        start = end;
    }
    records
}

/// Returns a cell's text. Moodle exports what a student has typed as HTML.
fn read_cell(cell: &str) -> String {
    let is_html = cell.starts_with('<') && cell.ends_with('>') && cell.contains("</");
    let text = if is_html { strip_tags(cell) } else { cell.into() };
    if count_codes(&text) == count_codes(cell) { text } else { cell.into() }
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

    /// Returns whether both records have a mail address in the same column, which no title has.
    fn has_address_like(&self, other: &Record) -> bool {
        self.cells.iter().zip(&other.cells).any(|(own, other)| is_address(own) && is_address(other))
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

/// Returns whether a cell is a mail address, and doesn't merely mention one, as a form's question may.
pub(super) fn is_address(cell: &str) -> bool {
    let Some((user, host)) = cell.trim().split_once('@') else { return false };
    let is_one_word = !cell.trim().contains(char::is_whitespace);
    is_one_word && user.ends_with(char::is_alphanumeric) && host.starts_with(char::is_alphanumeric)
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
    first_row: &'a Record,
    /// The position of the last row of titles that Qualtrics adds below the heading; `None` if it has added none.
    last_titles: Option<usize>,
    /// The column of the first code.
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
            let is_student = record.cells.get(code_column).is_some_and(|cell| !has_text(cell))
                || record.has_address_like(&records[first]);
            if record.count_texts() > 1 && !is_student && rating > best {
                best = rating;
                heading = Some((position, record));
            }
        }
        let width = heading.map_or(row_width, |(_, heading)| heading.cells.len());
        let last_titles =
            records[..first].iter().rposition(|record| record.get(0).starts_with("{\"ImportId\""));
        Some(Shape { first, first_row: &records[first], last_titles, code_column, heading, width })
    }

    /// Returns whether a record is a student's, and not a title, a heading or a remark below the table.
    fn is_row(&self, position: usize, record: &Record) -> bool {
        if record.has_code() {
            return true;
        }
        let is_below_heading = self.heading.is_none_or(|(above, _)| position > above);
        if is_below_heading && record.cells.len() <= self.width && record.has_address_like(self.first_row) {
            return true;
        }
        if record.cells.len() < 2 || record.count_texts() == 0 {
            return false;
        }
        match self.heading {
            Some((_, heading)) if position > self.first => record.cells != heading.cells,
            Some(_) => is_below_heading && !self.has_further_titles(position, record),
            None => position > self.first && record.cells.len() == self.width,
        }
    }

    /// Returns whether a record between the heading and the first code continues the heading. SurveyMonkey leaves the first
    /// cell of such a record empty.
    fn has_further_titles(&self, position: usize, record: &Record) -> bool {
        let lacks_first_cell = !has_text(record.get(0)) && has_text(self.first_row.get(0));
        has_text(record.get(self.code_column))
            && (lacks_first_cell || record.cells.len() != self.width || Some(position) <= self.last_titles)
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
