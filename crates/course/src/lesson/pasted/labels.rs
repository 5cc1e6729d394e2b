//! Chooses the cells that name each student of a table.

use std::collections::{BTreeMap, BTreeSet};

use super::heading::{Column, Heading};
use super::rows::{Row, has_code};
use super::{split_words, strip_codes};

/// A longer cell is probably a written answer.
const MAX_SHORT_CELL_CHARS: usize = 80;
const RANKS: usize = 5;

#[derive(Clone, Copy, PartialEq)]
enum Purpose {
    /// A code's label, which has only words.
    Label,
    /// A name in the list of marks. It keeps its punctuation, so that it matches the teacher's other lists.
    Name,
}

/// Returns a label for each row. It has the row's most telling cells, and further ones only to tell two rows apart.
pub(super) fn choose(rows: &[(&Row, Option<&Heading>)]) -> Vec<String> {
    tell_apart(rows.iter().map(|(row, heading)| rank_cells(row, *heading, Purpose::Label)).collect())
}

/// Returns labels that are the same in all rows of one student. They have no time, and none of the other cells that may
/// change when a student hands in again.
pub(super) fn name_students(rows: &[(&Row, Option<&Heading>)]) -> Vec<String> {
    let mut ranked: Vec<_> =
        rows.iter().map(|(row, heading)| rank_cells(row, *heading, Purpose::Name)).collect();
    for [name, account, details, others @ ..] in &mut ranked {
        // Some forms number their responses in a column called "ID".
        if account.contains('@') {
            details.clear();
        }
        if !name.is_empty() || account.contains('@') {
            others.fill(String::new());
        }
    }
    tell_apart(ranked)
}

fn tell_apart(ranked: Vec<[String; RANKS]>) -> Vec<String> {
    let mut labels = vec![String::new(); ranked.len()];
    for rank in 0..RANKS {
        let mut additions: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
        for (label, texts) in labels.iter().zip(&ranked) {
            additions.entry(label.clone()).or_default().insert(&texts[rank]);
        }
        for (label, texts) in labels.iter_mut().zip(&ranked) {
            if label.is_empty() || additions[label.as_str()].len() > 1 {
                append(label, &texts[rank]);
            }
        }
    }
    labels
}

/// Returns a row's text without its codes, sorted by how well it names the student.
fn rank_cells(row: &Row, heading: Option<&Heading>, purpose: Purpose) -> [String; RANKS] {
    let columns =
        heading.map(|it| &it.columns[..]).filter(|columns| is_aligned(row, columns)).unwrap_or_default();
    let is_named =
        columns.iter().take(row.cells.len()).any(|it| matches!(it, Column::Name | Column::Account));
    let mut texts: [String; RANKS] = Default::default();
    for (position, cell) in row.cells.iter().enumerate() {
        let text = match has_code(cell) {
            true => strip_codes(cell),
            false if purpose == Purpose::Name => cell.split_whitespace().collect::<Vec<_>>().join(" "),
            false => split_words(cell).collect::<Vec<_>>().join(" "),
        };
        let is_long = text.chars().count() > MAX_SHORT_CELL_CHARS || cell.contains('\n');
        let rank = match columns.get(position).unwrap_or(&Column::Unknown) {
            Column::Remark => continue,
            Column::Time if purpose == Purpose::Name => continue,
            Column::Name => 0,
            Column::Account => 1,
            Column::Detail | Column::Time if is_named => 2,
            Column::Detail | Column::Time | Column::Code | Column::Unknown => {
                3 + usize::from(is_long && position > 0)
            }
        };
        append(&mut texts[rank], &text);
    }
    texts
}

/// Returns whether a row's cells are under their titles. An unquoted comma, as in `Doe, Jane`, shifts them.
fn is_aligned(row: &Row, columns: &[Column]) -> bool {
    match row.cells.iter().position(|cell| has_code(cell)).and_then(|position| columns.get(position)) {
        Some(Column::Code) => true,
        Some(Column::Name) => false,
        Some(_) | None => row.cells.iter().skip(columns.len()).all(|cell| cell.trim().is_empty()),
    }
}

fn append(label: &mut String, text: &str) {
    if !label.is_empty() && !text.is_empty() {
        label.push(' ');
    }
    label.push_str(text);
}
