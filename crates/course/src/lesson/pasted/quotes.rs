//! Decides whether quotes join several lines into one row, in text that is no valid table.
//!
//! In CSV, a quote at the start of a cell opens it, and the next quote closes it, however many lines later. A student's
//! unpaired quote would thus swallow other students' rows. So lines are judged by the shape of the table's other rows.

use csv::StringRecord;

use super::doubt::could_be_rows;
use super::heading::Heading;
use super::rows::has_code;

/// The form of a table's rows, as its heading and its rows with codes show it.
pub(super) struct Shape {
    delimiter: char,
    /// Whether a space may follow a delimiter. If not, a comma before a space is a sentence's punctuation.
    is_spaced: bool,
    /// The number of cells in a whole row; `None` if no line shows it.
    width: Option<usize>,
    has_heading: bool,
}

impl Shape {
    pub fn of(text: &str, delimiter: char) -> Shape {
        let is_spaced = !matches!(delimiter, ',' | ';');
        let mut shape = Shape { delimiter, is_spaced, width: None, has_heading: false };
        for line in text.lines().filter(|line| line.contains(delimiter) && !has_unpaired_quote(line)) {
            let mut cells = split_outside_quotes(line, delimiter);
            shape.has_heading = Heading::read(&cells).is_some_and(|heading| heading.is_certain);
            if shape.has_heading || has_code(line) {
                shape.is_spaced |= cells.len() > 1 && cells[1..].iter().all(|cell| cell.starts_with(' '));
                cells.retain(|cell| shape.is_spaced || !cell.starts_with(' '));
                shape.width = shape.width.max(Some(cells.len()));
            }
            if shape.has_heading {
                break;
            }
        }
        shape
    }

    /// Splits a line into cells, without regard to quotes.
    fn split<'a>(&self, line: &'a str) -> Vec<&'a str> {
        let mut cells = Vec::new();
        let mut start = 0;
        for (at, _) in line.match_indices(self.delimiter) {
            if self.is_spaced || !line[at + 1..].starts_with(' ') {
                cells.push(&line[start..at]);
                start = at + 1;
            }
        }
        cells.push(&line[start..]);
        cells
    }

    /// Returns whether a line has all the cells of a row, so that it can't be the rest of another row.
    pub(crate) fn is_whole_row(&self, line: &str) -> bool {
        self.width.is_some_and(|width| self.split(line).len() >= width)
    }

    /// Returns whether a line may be the rest of the row `opened`, whose quote is never closed.
    pub(crate) fn may_continue(&self, opened: &str, line: &str) -> bool {
        // Without a heading, the width may have been taken from this very line.
        let is_short = self.split(line).len() <= self.split(opened).len();
        !self.is_whole_row(line) || !self.has_heading && !has_code(opened) && is_short
    }

    /// Returns whether a line begins with the end of a cell whose opening quote is missing.
    pub(crate) fn closes_unopened_cell(&self, line: &str) -> bool {
        has_unpaired_quote(line)
            && !line.starts_with('"')
            && self.split(line)[0].trim_end().ends_with('"')
            && !(self.has_heading && self.is_whole_row(line))
    }

    /// Returns whether two unpaired quotes have joined rows into a record that doesn't have the table's width.
    pub(crate) fn has_joined_rows(&self, record: &StringRecord, lines: &[&str]) -> bool {
        self.width.is_some_and(|width| width != record.len() && could_be_rows(lines, self.delimiter, width))
    }
}

pub(super) fn has_unpaired_quote(line: &str) -> bool {
    line.matches('"').count() % 2 == 1
}

/// Splits a line whose quotes are paired.
fn split_outside_quotes(line: &str, delimiter: char) -> Vec<String> {
    let mut is_quoted = false;
    let ends_cell = |letter: char| {
        is_quoted ^= letter == '"';
        letter == delimiter && !is_quoted
    };
    line.split(ends_cell).map(String::from).collect()
}

/// Returns whether a cell of several lines isn't properly quoted. Its opening quote has then swallowed other students' rows.
pub(super) fn has_stray_quote(record: &StringRecord, mut source: &str) -> bool {
    for cell in record.iter().filter(|cell| cell.contains('\n')) {
        // Spaces may follow the closing quote.
        let opened = format!("\"{}", cell.trim_end_matches(' ').replace('"', "\"\""));
        match source.split_once(&opened) {
            Some((_, rest)) if rest.trim_start_matches(' ').starts_with('"') => source = rest,
            Some(_) | None => return true,
        }
    }
    false
}
