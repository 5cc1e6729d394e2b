//! Chooses the cells that label the verdicts of each row of a table.

use std::collections::{BTreeMap, BTreeSet};

use super::heading::{Column, Heading};
use super::roles::{Role, classify, is_anonymous};
use super::rows::{Row, has_code};
use super::{split_words, strip_codes};

/// A longer cell is probably a written answer.
pub(crate) const MAX_SHORT_CELL_CHARS: usize = 80;
const RANKS: usize = 5;

/// Returns a label for each row. It has the row's most telling cells, and further ones only to tell two rows apart.
pub(super) fn choose(rows: &[(&Row, Option<&Heading>)]) -> Vec<String> {
    let ranked: Vec<_> = rows.iter().map(|(row, heading)| rank_cells(row, *heading)).collect();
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
fn rank_cells(row: &Row, heading: Option<&Heading>) -> [String; RANKS] {
    let columns =
        heading.map(|it| &it.columns[..]).filter(|columns| is_aligned(row, columns)).unwrap_or_default();
    let is_named =
        columns.iter().take(row.cells.len()).any(|it| matches!(it, Column::Name | Column::Account));
    // A form that records no names calls its own question for the name "Name2".
    let is_anonymous_form =
        row.cells.iter().zip(columns).any(|(cell, it)| *it == Column::Account && is_anonymous(cell));
    let has_role_of_name = |position: usize| {
        heading.and_then(|it| it.titles.get(position)).is_some_and(|it| classify(it) == Role::Name)
    };
    let mut texts: [String; RANKS] = Default::default();
    for (position, cell) in row.cells.iter().enumerate() {
        let cell = &cell.replace('\\', "");
        let text =
            if has_code(cell) { strip_codes(cell) } else { split_words(cell).collect::<Vec<_>>().join(" ") };
        let is_long = text.chars().count() > MAX_SHORT_CELL_CHARS || cell.contains('\n');
        let rank = match columns.get(position).unwrap_or(&Column::Unknown) {
            Column::Remark => continue,
            Column::Name => 0,
            Column::Unknown if is_anonymous_form && has_role_of_name(position) => 0,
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
pub(super) fn is_aligned(row: &Row, columns: &[Column]) -> bool {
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
