//! Chooses the columns that identify a student, until the teacher chooses others.
//!
//! These are the names, addresses and student numbers. Other columns count only where these leave a student without a name.

use super::columns::TableColumn;
use super::groups::Groups;
use crate::lesson::pasted::{Role, asks_for_half_a_name};

/// The columns that are ticked so far.
struct Ticks<'a> {
    columns: &'a [TableColumn<'a>],
    /// Whether plain titles settle who a student is.
    is_settled: bool,
    has_plain_addresses: bool,
    ticked: Vec<usize>,
    groups: Groups,
    /// For each row, whether a ticked column has its student's own address or number.
    is_certain: Vec<bool>,
}

/// Returns the positions of the columns to tick.
pub(super) fn choose(columns: &[TableColumn], is_settled: bool) -> Vec<usize> {
    let rows = columns.first().map_or(0, |column| column.cells.len());
    let mut ticks = Ticks {
        columns,
        is_settled,
        has_plain_addresses: columns.iter().any(TableColumn::has_plain_addresses),
        ticked: Vec::new(),
        groups: Groups::new(rows),
        is_certain: vec![false; rows],
    };
    let names = find(columns, &[Role::Name]);
    let mut details = find(columns, &[Role::Address, Role::StudentNumber, Role::Id]);
    if details.iter().any(|at| columns[*at].varies() && !ticks.is_extra(*at)) {
        // An address that all rows share is a tutor's, even in a class of two.
        details.retain(|at| columns[*at].varies() || columns[*at].role != Role::Address);
    }
    if names.is_empty() && details.is_empty() {
        return choose_unknown(columns);
    }
    let (names, other_names): (Vec<usize>, Vec<usize>) =
        names.iter().partition(|at| !ticks.is_secondary(**at));
    ticks.add(&names);
    ticks.add(&ticks.sort_by_trust(details.clone()));
    ticks.add(&other_names);
    if names.is_empty() && other_names.is_empty() {
        ticks.add(&find_substitutes(columns, &details, is_settled));
    }
    // A group only tells namesakes apart, as a last resort.
    for at in find(columns, &[Role::Group]) {
        let may_count = columns[at].field.role == Role::Address || !ticks.is_extra(at);
        if may_count && !ticks.groups.list_separated(&columns[at].cells).is_empty() {
            ticks.add(&[at]);
        }
    }
    ticks.ticked
}

impl Ticks<'_> {
    /// Ticks each of these columns, unless it would split a student.
    fn add(&mut self, positions: &[usize]) {
        for at in positions {
            let column = &self.columns[*at];
            let separated = self.groups.list_separated(&column.cells);
            // Rows that agree in an address or a number are one student, unless their names have nothing in common.
            let has_names = column.role == Role::Name || column.has_form_of_names();
            let is_contradicted = separated.iter().any(|row| self.is_certain[*row])
                && !(has_names && self.groups.have_strangers(&column.cells));
            let has_only_slips = !separated.is_empty() && !self.groups.differ_clearly(&column.cells);
            if is_contradicted || has_only_slips && self.is_extra(*at) {
                continue;
            }
            self.groups.split(&column.cells);
            self.ticked.push(*at);
            if column.role.is_personal() {
                for (is_certain, is_own) in self.is_certain.iter_mut().zip(&column.is_own) {
                    *is_certain |= is_own;
                }
            }
        }
    }

    /// Returns whether a column of names is considered only after the addresses and numbers, so that it can't split a student
    /// whose rows agree in those. "Primer apellido" beside "Nombre" is such a column.
    fn is_secondary(&self, position: usize) -> bool {
        self.is_extra(position)
            || !self.columns[position].field.is_plain && self.columns.iter().any(TableColumn::has_plain_names)
    }

    /// Returns whether plain titles identify the students without this column. Such an extra column isn't ticked if its cells
    /// differ only by typing errors. A given name or a surname is never extra, because Marín and Martín are two students.
    fn is_extra(&self, position: usize) -> bool {
        let column = &self.columns[position];
        if column.role == Role::Name && asks_for_half_a_name(&column.field.title) {
            return false;
        }
        let is_detail = !matches!(column.field.role, Role::Name | Role::Address);
        self.is_settled && !column.field.is_plain || is_detail && self.has_plain_addresses
    }

    /// Puts the column with the fewest typing errors first, unless different names share its texts. Without names, no
    /// error shows, so the plain titles come first.
    fn sort_by_trust(&self, mut positions: Vec<usize>) -> Vec<usize> {
        if self.ticked.is_empty() {
            positions.sort_by_key(|at| self.is_extra(*at));
        } else {
            positions.sort_by_cached_key(|at| {
                let cells = &self.columns[*at].cells;
                (self.groups.share_text(cells), self.groups.list_separated(cells).len())
            });
        }
        positions
    }
}

/// Returns the filled columns with these roles, in the order of the roles.
fn find(columns: &[TableColumn], roles: &[Role]) -> Vec<usize> {
    let mut found = Vec::new();
    for role in roles {
        found.extend((0..columns.len()).filter(|at| columns[*at].role == *role && columns[*at].is_filled()));
    }
    found
}

/// Returns the columns to tick in a table that has no recognised names, addresses or numbers.
fn choose_unknown(columns: &[TableColumn]) -> Vec<usize> {
    let mut ticked = find(columns, &[Role::Unknown, Role::Group]);
    ticked.retain(|at| columns[*at].field.role != Role::Address);
    // Students may be known only by the numbers 1, 2, 3, perhaps beside a group. Beside times, these number a form's responses.
    let has_role = |role| columns.iter().any(|column| column.role == role);
    let is_named = ticked.iter().any(|at| has_role(Role::Time) || columns[*at].may_identify());
    if !is_named && !has_role(Role::Name) {
        ticked.extend(columns.iter().position(|column| column.is_running_number));
    }
    ticked
}

/// Returns the unknown columns that name the rows in which all `recognised` columns are empty, as an optional address may be.
/// Prefers columns whose cells look like names. Those also count beside a mere number, which tells a teacher little.
fn find_substitutes(columns: &[TableColumn], recognised: &[usize], is_settled: bool) -> Vec<usize> {
    let is_unnamed = |row: usize| recognised.iter().all(|at| columns[*at].cells[row].is_empty());
    let unnamed: Vec<usize> = (0..columns[0].cells.len()).filter(|row| is_unnamed(*row)).collect();
    let mut unknown = find(columns, &[Role::Unknown]);
    let fills_gap = |at: &usize| unnamed.iter().any(|row| !columns[*at].cells[*row].is_empty());
    unknown.retain(|at| fills_gap(at) || !is_settled && columns[*at].has_form_of_names());
    if unknown.iter().any(|at| columns[*at].has_form_of_names()) {
        unknown.retain(|at| columns[*at].has_form_of_names());
    }
    unknown
}
