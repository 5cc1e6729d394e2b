//! Keeps the cells of each student's row under their columns, so that the list of marks can choose among them.

use std::sync::Arc;

use super::heading::{Column, Heading};
use super::labels::is_aligned;
use super::roles::{Role, classify, is_anonymous};
use super::rows::{Row, has_code};
use super::{split_words, strip_codes};

/// Each student has a cell for each column, so this limit keeps the memory linear.
pub(crate) const MAX_COLUMNS: usize = 200;

/// A column of a pasted table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Field {
    /// Empty if the table has no heading.
    pub title: String,
    pub role: Role,
    /// Whether the title is one of the usual ones, such as "Name" or "Student ID". The role of any other title is a guess.
    pub is_plain: bool,
}

/// A table's row, or a line of a typed list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Record {
    /// The columns, which all records of a table share; `None` in a typed list, whose only cell is the name.
    pub fields: Option<Arc<[Field]>>,
    /// The cells without their codes. There may be fewer cells than fields.
    pub cells: Vec<String>,
    /// The closest skipped line between this record and the one before; `None` if there is none. It is empty if that line
    /// is no name, and at the start of a text.
    pub above: Option<String>,
    /// Whether it is a heading after all, by titles that only `roles` knows.
    pub is_heading: bool,
}

impl Record {
    pub fn of_name(name: String) -> Record {
        Record { cells: vec![name], ..Record::default() }
    }

    pub(crate) fn get_cell(&self, position: usize) -> &str {
        self.cells.get(position).map_or("", String::as_str)
    }
}

/// Returns a record for each of the rows under one heading.
pub(super) fn read(rows: &[&Row], heading: Option<&Heading>, is_list: bool) -> Vec<Record> {
    if let Some(heading) = heading {
        return read_table(rows, &heading.titles, Some(heading));
    }
    let titles = &rows[0].cells;
    if !rows[0].has_code && titles.iter().filter(|title| classify(title) != Role::Unknown).count() > 1 {
        let mut records = vec![Record { is_heading: true, ..Record::default() }];
        records.extend(read_table(&rows[1..], titles, None));
        return records;
    }
    let find_code = |row: &&Row| row.cells.iter().position(|cell| has_code(cell));
    let first = rows.iter().find_map(find_code);
    if is_list || rows.iter().filter_map(find_code).any(|position| Some(position) != first) {
        return rows.iter().map(|row| Record::of_name(join_cells(row))).collect();
    }
    let records = read_table(rows, &[], None);
    let is_text = |position: &usize| {
        let is_for_codes = records[0].fields.as_ref().is_some_and(|it| it[*position].role == Role::Code);
        !is_for_codes && records.iter().any(|record| !record.get_cell(*position).is_empty())
    };
    let width = records[0].fields.as_ref().map_or(0, |fields| fields.len());
    // A single column of text can only be the name.
    match (0..width).filter(is_text).collect::<Vec<_>>()[..] {
        [name] => records.iter().map(|record| Record::of_name(record.get_cell(name).into())).collect(),
        _ => records,
    }
}

/// Returns the records of a table. All text of a row that isn't aligned with the titles counts as its name.
fn read_table(rows: &[&Row], titles: &[String], heading: Option<&Heading>) -> Vec<Record> {
    let is_aligned = |row: &Row| heading.is_none_or(|heading| is_aligned(row, &heading.columns));
    let aligned: Vec<&Row> = rows.iter().copied().filter(|row| is_aligned(row)).collect();
    let width = aligned.iter().map(|row| row.cells.len()).max().unwrap_or_default();
    let mut fields = Vec::new();
    for position in 0..width.min(MAX_COLUMNS) {
        let title = titles.get(position).map_or("", String::as_str);
        let mut cells = aligned.iter().filter_map(|row| row.cells.get(position));
        let is_for_codes = cells.any(|cell| has_code(cell) && strip_codes(cell).is_empty());
        let role = if is_for_codes { Role::Code } else { classify(title) };
        let is_plain = matches!(
            (heading.and_then(|it| it.columns.get(position)), role),
            (Some(Column::Name), Role::Name)
                | (Some(Column::Account), Role::Address)
                | (Some(Column::Detail), Role::Id | Role::StudentNumber | Role::Group)
        );
        fields.push(Field { title: title.split_whitespace().collect::<Vec<_>>().join(" "), role, is_plain });
    }
    let fields: Arc<[Field]> = fields.into();
    let read_row = |row: &&Row| {
        if !is_aligned(row) {
            return Record::of_name(join_cells(row));
        }
        let cells = row.cells.iter().take(fields.len());
        let cells = cells.map(|cell| if is_anonymous(cell) { String::new() } else { read_cell(cell) });
        Record { fields: Some(fields.clone()), cells: cells.collect(), ..Record::default() }
    };
    rows.iter().map(read_row).collect()
}

fn read_cell(cell: &str) -> String {
    if has_code(cell) { strip_codes(cell) } else { cell.trim().into() }
}

fn join_cells(row: &Row) -> String {
    let cells = row.cells.iter().map(|cell| read_cell(cell));
    cells.filter(|cell| split_words(cell).next().is_some()).collect::<Vec<_>>().join(" ")
}
