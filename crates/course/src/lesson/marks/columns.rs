//! Recognises what each column of a table holds, by its title and by its cells.

use std::collections::BTreeSet;

use super::captions::Captions;
use super::groups::Groups;
use super::spelling::{fold, may_be_name, may_be_part_of_name, may_be_student_number, remove_accents};
use crate::lesson::pasted::{Field, MAX_SHORT_CELL_CHARS, Record, Role, asks_for_half_a_name};

/// A column of one table.
pub(super) struct TableColumn<'a> {
    pub field: &'a Field,
    /// The role of its title, corrected by what its cells show.
    pub role: Role,
    /// The cells that have text, as they were typed.
    texts: Vec<&'a str>,
    /// Each row's cell, without the differences that don't count.
    pub cells: Vec<String>,
    pub is_running_number: bool,
    /// For each row, whether it has a text that few other names share.
    pub is_own: Vec<bool>,
}

impl TableColumn<'_> {
    pub fn is_filled(&self) -> bool {
        self.cells.iter().any(|cell| !cell.is_empty())
    }

    pub fn varies(&self) -> bool {
        self.cells.iter().any(|cell| *cell != self.cells[0])
    }

    /// Returns whether it has email addresses, under a title that leaves no doubt.
    pub(crate) fn has_plain_addresses(&self) -> bool {
        self.field.is_plain && self.field.role == Role::Address && self.has_mostly(|text| text.contains('@'))
    }

    pub(crate) fn has_plain_names(&self) -> bool {
        self.field.is_plain && self.role == Role::Name && self.is_filled()
    }

    /// Returns whether most of the rows have a text with the form of a full name.
    pub(crate) fn has_form_of_names(&self) -> bool {
        2 * self.texts.iter().filter(|text| may_be_name(text)).count() > self.cells.len()
    }

    /// Returns whether it has full names, addresses or student numbers, by their form.
    pub(crate) fn may_identify(&self) -> bool {
        self.has_mostly(|text| may_be_name(text) || may_be_student_number(text) || text.contains('@'))
    }

    fn has_mostly(&self, has_form: impl Fn(&str) -> bool) -> bool {
        2 * self.texts.iter().filter(|text| has_form(text)).count() > self.texts.len()
    }
}

/// Returns the columns of a table, and whether plain titles such as "Name" and "Email" settle who a student is.
///
/// Nothing is settled if the table has no plain name or address. A plain name beside a running number doesn't settle the
/// question either, because namesakes then need another column to stay apart. Columns with unknown titles are recognised by
/// their cells only while nothing is settled, since an address beside a plain name may be a partner's.
pub(super) fn recognise<'a>(
    fields: &'a [Field],
    records: &[&'a Record],
    captions: &Captions,
) -> (Vec<TableColumn<'a>>, bool) {
    let mut columns = Vec::new();
    for (at, field) in fields.iter().enumerate() {
        let typed = records.iter().map(|record| record.get_cell(at));
        let cells = typed.clone().map(fold).collect();
        let texts = typed.filter(|text| !text.is_empty()).collect();
        columns.push(TableColumn {
            field,
            role: field.role,
            texts,
            cells,
            is_running_number: false,
            is_own: Vec::new(),
        });
    }
    let running_number = find_running_number(&columns);
    for (at, column) in columns.iter_mut().enumerate() {
        let is_unknown = column.role == Role::Unknown;
        column.is_running_number = running_number == Some(at);
        if column.is_running_number || is_unknown && is_written(column, at, captions) {
            column.role = Role::Remark;
        } else if is_unknown && column.is_filled() && column.texts.iter().all(|text| is_time(text)) {
            column.role = Role::Time;
        }
    }
    let has_lost_id = running_number.is_some_and(|at| fields[at].is_plain);
    let is_settled = columns.iter().any(TableColumn::has_plain_addresses)
        || columns.iter().any(TableColumn::has_plain_names) && !has_lost_id;
    if let Some(at) = find_other_half_of_names(&columns).filter(|_| !is_settled) {
        columns[at].role = Role::Name;
    }
    let has_names = columns.iter().any(|column| column.role == Role::Name && column.is_filled());
    let persons = group_by_names(&columns, has_names, records.len());
    for column in &mut columns {
        column.is_own = persons.find_own_cells(&column.cells);
        if column.role == Role::Address && !column.is_own.contains(&true) {
            column.role = Role::Group;
        } else if column.role == Role::Unknown && has_names && !is_settled {
            column.role = guess_role(column, &persons);
        }
    }
    (columns, is_settled)
}

/// Groups the rows by their names. If no title announces the names, whatever else may tell students apart counts.
fn group_by_names(columns: &[TableColumn], has_names: bool, rows: usize) -> Groups {
    let mut persons = Groups::new(rows);
    let has_plain_names = columns.iter().any(TableColumn::has_plain_names);
    for column in columns {
        // "Name2" is typed by hand, and only repeats the "Name" that a form has filled in.
        let is_repeated = has_plain_names && !column.field.is_plain && column.has_mostly(may_be_name);
        let may_identify = column.role.is_personal() || column.has_form_of_names();
        if column.role == Role::Name && !is_repeated || !has_names && may_identify {
            persons.split(&column.cells);
        }
    }
    persons
}

/// Returns the role that the cells of a column with an unknown title suggest.
fn guess_role(column: &TableColumn, persons: &Groups) -> Role {
    if persons.share_text(&column.cells) || !column.varies() {
        Role::Unknown
    } else if column.has_mostly(|text| text.contains('@') && !text.contains(' ')) {
        Role::Address
    } else if column.has_mostly(may_be_student_number) {
        Role::StudentNumber
    } else {
        Role::Unknown
    }
}

/// Returns the column with an unknown title that completes a lone column of given names or of surnames. Students often
/// share half a name, so forms ask for both halves.
fn find_other_half_of_names(columns: &[TableColumn]) -> Option<usize> {
    let mut names = columns.iter().enumerate().filter(|(_, it)| it.role == Role::Name && it.is_filled());
    let (at, half) = names.next().filter(|_| names.next().is_none())?;
    // A title such as "Surname, name" mentions the surname, but its cells have full names.
    if !asks_for_half_a_name(&half.field.title) || half.has_mostly(may_be_name) {
        return None;
    }
    let fits = |it: &TableColumn| it.role == Role::Unknown && it.has_mostly(may_be_part_of_name);
    [at.wrapping_sub(1), at + 1].into_iter().find(|at| columns.get(*at).is_some_and(fits))
}

/// Returns the column that numbers the responses: no number repeats, and the first is small. Some rows may have been deleted.
///
/// A class list has small numbers too, but they belong to its students. A table counts as a class list if it has several
/// columns of codes and no times, or if neither its numbers nor its names are sorted.
fn find_running_number(columns: &[TableColumn]) -> Option<usize> {
    let has_times = |it: &TableColumn| it.role == Role::Time || it.has_mostly(is_time);
    if columns.iter().filter(|it| it.role == Role::Code).count() > 1 && !columns.iter().any(has_times) {
        return None;
    }
    let is_sorted_by_name = columns.iter().any(|column| {
        column.role == Role::Name
            && column.is_filled()
            && column.cells.iter().map(|it| remove_accents(it)).is_sorted()
    });
    (0..columns.len()).find(|at| {
        let column = &columns[*at];
        // A heading with unknown titles is among the rows.
        let titles = usize::from(column.texts.first().is_some_and(|text| text.parse::<usize>().is_err()));
        let numbers: Vec<usize> = column.texts.iter().filter_map(|text| text.parse().ok()).collect();
        let different: BTreeSet<usize> = numbers.iter().copied().collect();
        // Microsoft Forms begins with "ID", "Start time" and "Completion time".
        let times = columns[at + 1..].iter().take_while(|it| it.role == Role::Time).count();
        let is_from_forms = column.role == Role::Id && times > 1;
        let is_in_order = is_sorted_by_name || numbers.is_sorted() || numbers.iter().rev().is_sorted();
        matches!(column.role, Role::Id | Role::Unknown)
            && different.len() + titles == column.cells.len()
            && different.first().is_some_and(|first| is_from_forms || is_in_order && *first <= numbers.len())
    })
}

/// Returns whether a column has written answers, or says which challenge a code is for.
fn is_written(column: &TableColumn, position: usize, captions: &Captions) -> bool {
    let is_long = |text: &&str| text.chars().count() > MAX_SHORT_CELL_CHARS || text.contains('\n');
    position > 0 && column.texts.iter().any(is_long) || column.has_mostly(|text| captions.has(text))
}

/// Returns whether a cell has a time of day, or is a date such as 4/1/27.
fn is_time(text: &str) -> bool {
    let has_clock = text
        .as_bytes()
        .windows(3)
        .any(|it| it[0].is_ascii_digit() && it[1] == b':' && it[2].is_ascii_digit());
    let parts: Vec<&str> = text.split(['/', '-']).collect();
    let is_small = |part: &&&str| part.len() <= 2;
    let is_date = parts.len() == 3 && parts.iter().filter(is_small).count() >= 2;
    has_clock || is_date && parts.iter().all(|part| part.len() <= 4 && part.parse::<u16>().is_ok())
}
