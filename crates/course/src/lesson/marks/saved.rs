//! Recognises a saved list of marks, so that saving another one loses nothing that a teacher has added.

use std::collections::BTreeSet;

use super::export::{escape_formulas, number_repeated_title};
use super::{Challenge, Marks, Roster};

/// Why a file is not just an earlier list of marks.
#[derive(Debug, PartialEq, Eq)]
pub enum Difference {
    NoList,
    /// The list has a column that a new list can't get from the same tables. The title is empty if the column has none.
    AddedColumn(String),
}

/// Checks that a text is a list as [`Marks::to_csv`] writes it, for any of these challenges and the roster's tables.
///
/// # Errors
/// If it is another text, or the list has further columns.
pub fn check_saved_list(text: &str, editions: &[&Challenge], roster: &Roster) -> Result<(), Difference> {
    let mut reader = csv::ReaderBuilder::new().flexible(true).from_reader(text.as_bytes());
    let headings = reader.headers().map_err(|_| Difference::NoList)?.clone();
    let empty = Marks::default();
    let fixed = empty.list_headings();
    if !fixed.iter().all(|title| headings.iter().any(|heading| heading == *title)) {
        return Err(Difference::NoList);
    }
    let mut known: Vec<String> = fixed.into_iter().map(String::from).collect();
    known.extend(editions.iter().map(|challenge| challenge.title.clone()));
    for column in &roster.columns {
        known.extend([column.title.clone(), number_repeated_title(&column.title)]);
    }
    let known: BTreeSet<String> =
        known.into_iter().flat_map(|title| [escape_formulas(&title), title]).collect();
    if let Some(added) = headings.iter().find(|heading| !known.contains(*heading)) {
        return Err(Difference::AddedColumn(added.into()));
    }
    match reader.records().flatten().any(|row| row.len() > headings.len()) {
        true => Err(Difference::AddedColumn(String::new())),
        false => Ok(()),
    }
}
