//! Finds the rows of a class's table that have no code, so that no student is silently left out.
//!
//! The other lines of a mail must not be reported. So a paragraph counts as a table only if a code fills one of its cells.

use std::collections::BTreeSet;
use std::ops::Range;

use super::is_code;

const DELIMITERS: [char; 5] = ['\t', ';', ',', '|', ':'];

/// A line, or several lines if a quoted cell has line breaks.
pub(super) struct Row {
    pub lines: Range<usize>,
    pub text: String,
}

/// Where the codes are in a table.
struct Shape {
    delimiter: char,
    column: usize,
}

/// Returns the rows of tables that have none of the lines in `reported`, except for each table's heading and the
/// titles above it.
pub(super) fn find_unreported_rows<'a>(rows: &'a [Row], reported: &BTreeSet<usize>) -> Vec<&'a Row> {
    let mut unreported = Vec::new();
    for paragraph in rows.split(|row| row.text.trim().is_empty()) {
        let Some(shape) = find_shape(paragraph) else { continue };
        let has_cells = |row: &Row| row.text.contains(shape.delimiter);
        let is_reported = |row: &Row| row.lines.clone().any(|line| reported.contains(&line));
        let top = paragraph.iter().take_while(|row| !is_reported(row)).count();
        let heading = find_heading(&paragraph[..top], &shape);
        let has_heading = heading.is_some();
        let first = heading.or(paragraph.iter().position(has_cells)).unwrap_or_default();
        // Under a heading, even a name alone is a row. After a mere list, such a line is more likely a signature.
        let last = paragraph.iter().rposition(|row| has_heading || has_cells(row)).unwrap_or_default();
        for row in &paragraph[first + usize::from(has_heading)..=last] {
            if row.text.contains(char::is_alphanumeric) && !is_reported(row) {
                unreported.push(row);
            }
        }
    }
    unreported
}

/// Returns the position of the heading among the rows above a table's first code; `None` if they are all students.
fn find_heading(rows: &[Row], &Shape { delimiter, column }: &Shape) -> Option<usize> {
    let mut heading = None;
    for (position, row) in rows.iter().enumerate().filter(|(_, row)| row.text.contains(delimiter)) {
        let cells: Vec<&str> = cells(row, delimiter).map(|cell| cell.trim_matches([' ', '"'])).collect();
        let Some(title) = cells.get(column).filter(|title| !title.is_empty()) else { continue };
        // `Di,sick` under `Ann,` is a second student without a code.
        let is_excuse = title.starts_with(char::is_lowercase) && cells[0].starts_with(char::is_uppercase);
        if is_excuse && rows[..position].iter().any(|row| row.text.contains(delimiter)) {
            break;
        }
        // A spreadsheet fills a title's row with empty cells, so a full row is the likelier heading.
        if cells.iter().skip(1).all(|cell| !cell.is_empty()) {
            return Some(position);
        }
        heading = heading.or(Some(position));
    }
    heading
}

pub(super) fn read_rows(text: &str) -> Vec<Row> {
    let lines: Vec<&str> = text.lines().collect();
    let has_odd_quotes = |line: &&str| line.matches('"').count() % 2 == 1;
    let mut rows = Vec::new();
    let mut first = 0;
    while first < lines.len() {
        let mut end = first + 1;
        if has_odd_quotes(&lines[first])
            && let Some(closing) = lines[end..].iter().position(has_odd_quotes)
        {
            end += closing + 1;
        }
        rows.push(Row { lines: first..end, text: lines[first..end].join(" ") });
        first = end;
    }
    rows
}

/// Returns the shape of a paragraph; `None` if it isn't a table.
fn find_shape(paragraph: &[Row]) -> Option<Shape> {
    for delimiter in DELIMITERS {
        let mut has_seen_code = false;
        for row in paragraph.iter().filter(|row| row.text.contains(delimiter)) {
            let found =
                cells(row, delimiter).enumerate().find(|(_, it)| is_code(it.trim_matches([' ', '"', '`'])));
            let Some((column, _)) = found else { continue };
            // One line such as `Here it is, CODE` doesn't make a table, but two of them do.
            let may_be_prose = match delimiter {
                ',' | ';' => {
                    cells(row, delimiter).any(|it| it.starts_with(' '))
                        || row.text.trim_end().ends_with(delimiter) && column == 0
                }
                _ => delimiter == ':',
            };
            if has_seen_code || !may_be_prose {
                return Some(Shape { delimiter, column });
            }
            has_seen_code = true;
        }
    }
    None
}

/// Splits a row at each delimiter that is outside quotes.
fn cells(row: &Row, delimiter: char) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    row.text.split(move |letter| {
        is_quoted ^= letter == '"';
        letter == delimiter && !is_quoted
    })
}
