//! The rule for a properly quoted record whose lines could also be read as whole rows.
//!
//! Such a record is credited, and listed for the teacher to check. If it also has a code outside the columns of codes, two
//! unpaired quotes have probably joined two students' rows, so it credits nobody.

use std::collections::BTreeSet;

use super::heading::Column;
use super::rows::{Row, has_code};
use super::split_words;

/// Returns whether a record's lines have the delimiters of two rows of this width: one above a line break, one below.
pub(super) fn could_be_rows(lines: &[&str], delimiter: char, width: usize) -> bool {
    let mut rows = 0;
    let mut cells = 1;
    for line in lines {
        cells += line.matches(delimiter).count();
        if cells >= width {
            rows += 1;
            cells = 1;
        }
    }
    rows > 1
}

/// Marks the records that credit nobody.
pub(super) fn mark_unclear(rows: &mut [Row]) {
    let columns = find_columns_of_codes(rows);
    for row in rows.iter_mut().filter(|row| row.needs_check) {
        row.is_unclear |=
            row.cells.iter().enumerate().any(|(column, cell)| !columns.contains(&column) && has_code(cell));
    }
}

/// Returns the columns that are for codes: their title says so, or one of their cells has nothing but codes.
fn find_columns_of_codes(rows: &[Row]) -> BTreeSet<usize> {
    let mut columns = BTreeSet::new();
    if let Some(heading) = rows.iter().take_while(|row| !row.has_code).find_map(|row| row.heading.as_ref()) {
        columns.extend((0..heading.columns.len()).filter(|column| heading.columns[*column] == Column::Code));
    }
    for (column, cell) in rows.iter().flat_map(|row| row.cells.iter().enumerate()) {
        if has_code(cell) && split_words(cell).all(has_code) {
            columns.insert(column);
        }
    }
    columns
}
