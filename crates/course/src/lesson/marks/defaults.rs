//! Chooses the columns that identify a student, until the teacher chooses others.
//!
//! These are the names, addresses and student numbers. Columns with unknown titles count only if a row has none of those.

use std::collections::{BTreeMap, BTreeSet};

use super::captions::Captions;
use super::spelling::{fold, may_be_given_name, may_be_name};
use crate::lesson::pasted::{Field, MAX_SHORT_CELL_CHARS, Record, Role, mentions_surname};

/// An address with this many different names is nobody's own.
const MIN_SHARING_NAMES: usize = 3;

/// A column of one table.
pub(super) struct Choice {
    /// The role of its title, corrected by what its cells show.
    pub role: Role,
    pub is_ticked: bool,
}

/// Returns a choice for each field of a table.
pub(super) fn choose(fields: &[Field], records: &[&Record], captions: &Captions) -> Vec<Choice> {
    let columns: Vec<Vec<String>> = (0..fields.len())
        .map(|at| records.iter().map(|record| fold(record.get_cell(at))).collect())
        .collect();
    let is_filled = |at: &usize| columns[*at].iter().any(|cell| !cell.is_empty());
    let mut names: Vec<usize> = (0..fields.len()).filter(|at| fields[*at].role == Role::Name).collect();
    names.retain(is_filled);
    let given_names = find_given_names(fields, records, &names);
    names.extend(given_names);
    // "Name2" is typed by hand, and only repeats the "Name" that a form has filled in.
    let repeats = |at: &usize| {
        let title = fields[*at].title.trim_end_matches(char::is_numeric);
        title != fields[*at].title && names.iter().any(|other| fields[*other].title == title)
    };
    let (repeated_names, mut ticked): (Vec<usize>, Vec<usize>) = names.iter().copied().partition(repeats);
    let mut groups = Groups::new(records.len());
    ticked.iter().for_each(|at| groups.split(&columns[*at]));

    // If no title announces the names, they may still be recognised by their form.
    let mut persons = groups.clone();
    let has_names = |at: &usize| ticked.is_empty() && has_form_of_names(records, *at);
    (0..fields.len()).filter(has_names).for_each(|at| persons.split(&columns[at]));
    let own: Vec<Vec<bool>> = columns.iter().map(|cells| persons.find_own_cells(cells)).collect();
    let correct_role = |at: usize| {
        let texts: Vec<&str> = records.iter().map(|it| it.get_cell(at)).filter(|it| !it.is_empty()).collect();
        // Microsoft Forms begins with "ID", "Start time" and "Completion time".
        let is_before_times = fields[at + 1..].iter().take_while(|it| it.role == Role::Time).count() > 1;
        match fields[at].role {
            _ if given_names == Some(at) => Role::Name,
            Role::Id if texts.len() == records.len() && numbers_rows(&texts, is_before_times) => Role::Remark,
            Role::Unknown if numbers_rows(&texts, false) || is_written(&texts, at, captions) => Role::Remark,
            Role::Unknown if texts.iter().all(|text| is_time(text)) => Role::Time,
            Role::Address if !own[at].contains(&true) => Role::Group,
            role => role,
        }
    };
    let roles: Vec<Role> = (0..fields.len()).map(correct_role).collect();
    let find = |wanted: &[Role]| -> Vec<usize> {
        let with_role = |role| (0..fields.len()).filter(|at| roles[*at] == role).collect::<Vec<_>>();
        wanted.iter().copied().flat_map(with_role).filter(is_filled).collect()
    };

    let mut details = find(&[Role::Address, Role::StudentNumber, Role::Id]);
    if ticked.is_empty() && details.is_empty() {
        ticked = find(&[Role::Unknown, Role::Group]);
        ticked.retain(|at| fields[*at].role != Role::Address);
    } else {
        let mut unknown = Vec::new();
        if ticked.is_empty() {
            unknown = find_substitutes(records, &details, find(&[Role::Unknown]));
        } else {
            // The column with the fewest typing errors comes first, unless different names share its texts.
            details.sort_by_cached_key(|at| {
                (groups.share_text(&columns[*at]), groups.list_separated(&columns[*at]).len())
            });
        }
        let mut is_certain = vec![false; records.len()];
        for at in details.into_iter().chain(repeated_names).chain(unknown).chain(find(&[Role::Group])) {
            // Rows that agree in a name and in an address or number are one student, whatever else they have typed.
            let separated = groups.list_separated(&columns[at]);
            if separated.iter().any(|row| is_certain[*row])
                || roles[at] == Role::Group && separated.is_empty()
            {
                continue;
            }
            groups.split(&columns[at]);
            ticked.push(at);
            if !matches!(roles[at], Role::Name | Role::Unknown | Role::Group) {
                is_certain.iter_mut().zip(&own[at]).for_each(|(is_certain, is_own)| *is_certain |= is_own);
            }
        }
    }
    if ticked.is_empty() && !fields.iter().any(|field| field.role == Role::Name) {
        // Students may be known only by the numbers 1, 2, 3.
        let may_name = |at: &usize| matches!(fields[*at].role, Role::Id | Role::Unknown) && is_filled(at);
        ticked.extend((0..fields.len()).find(may_name));
    }
    roles
        .iter()
        .enumerate()
        .map(|(at, role)| Choice { role: *role, is_ticked: ticked.contains(&at) })
        .collect()
}

/// Returns the `unknown` columns that name the rows in which all `recognised` columns are empty, as an optional address may
/// be. Prefers columns whose cells look like names.
fn find_substitutes(records: &[&Record], recognised: &[usize], mut unknown: Vec<usize>) -> Vec<usize> {
    let is_unnamed = |record: &&&Record| recognised.iter().all(|at| fold(record.get_cell(*at)).is_empty());
    let unnamed: Vec<_> = records.iter().filter(is_unnamed).collect();
    unknown.retain(|at| unnamed.iter().any(|record| !record.get_cell(*at).is_empty()));
    if unknown.iter().any(|at| has_form_of_names(records, *at)) {
        unknown.retain(|at| has_form_of_names(records, *at));
    }
    unknown
}

fn has_form_of_names(records: &[&Record], position: usize) -> bool {
    records.iter().all(|record| may_be_name(record.get_cell(position)))
}

/// Returns the column with an unknown title beside the surnames, if no other names are recognised. Students often share a
/// surname, so no form asks for it alone.
fn find_given_names(fields: &[Field], records: &[&Record], names: &[usize]) -> Option<usize> {
    let has_mostly = |at: usize, has_form: fn(&str) -> bool| {
        2 * records.iter().filter(|record| has_form(record.get_cell(at))).count() > records.len()
    };
    // A title such as "Surname, name" mentions the surname, but its cells have full names.
    if !names.iter().all(|at| mentions_surname(&fields[*at].title) && !has_mostly(*at, may_be_name)) {
        return None;
    }
    let neighbours = [names.first()?.wrapping_sub(1), names.last()? + 1];
    neighbours
        .into_iter()
        .filter(|at| fields.get(*at).is_some_and(|it| it.role == Role::Unknown))
        .find(|at| has_mostly(*at, may_be_given_name))
}

/// For each row, the number of its group. The rows of a group agree in all columns so far.
#[derive(Clone)]
struct Groups(Vec<usize>);

impl Groups {
    fn new(rows: usize) -> Groups {
        Groups(vec![0; rows])
    }

    fn split(&mut self, cells: &[String]) {
        let mut numbers = BTreeMap::new();
        for (row, (group, cell)) in self.0.iter_mut().zip(cells).enumerate() {
            *group = *numbers.entry((*group, cell)).or_insert(row);
        }
    }

    /// Returns the rows that a column would separate from the first row of their group.
    fn list_separated(&self, cells: &[String]) -> Vec<usize> {
        (0..cells.len()).filter(|row| cells[*row] != cells[self.0[*row]]).collect()
    }

    /// Returns whether two groups have the same text in a column.
    fn share_text(&self, cells: &[String]) -> bool {
        let mut first_users = BTreeMap::new();
        let mut filled = cells.iter().zip(&self.0).filter(|(cell, _)| !cell.is_empty());
        filled.any(|(cell, group)| *first_users.entry(cell).or_insert(group) != group)
    }

    /// Returns for each cell whether it has a text that few groups share.
    fn find_own_cells(&self, cells: &[String]) -> Vec<bool> {
        let mut users: BTreeMap<&String, BTreeSet<usize>> = BTreeMap::new();
        for (cell, group) in cells.iter().zip(&self.0) {
            users.entry(cell).or_default().insert(*group);
        }
        cells.iter().map(|cell| !cell.is_empty() && users[cell].len() < MIN_SHARING_NAMES).collect()
    }
}

/// Returns whether a column numbers the rows: no number repeats, and the first is small. The rows may have been sorted, and
/// some may have been deleted.
fn numbers_rows(texts: &[&str], may_start_anywhere: bool) -> bool {
    let numbers: BTreeSet<usize> = texts.iter().filter_map(|text| text.parse().ok()).collect();
    // A heading with unknown titles is among the rows.
    let titles = usize::from(texts.first().is_some_and(|text| text.parse::<usize>().is_err()));
    numbers.len() + titles == texts.len()
        && numbers.first().is_some_and(|first| may_start_anywhere || *first <= numbers.len())
}

/// Returns whether a column has written answers, or says which challenge a code is for.
fn is_written(texts: &[&str], position: usize, captions: &Captions) -> bool {
    let is_long = |text: &&str| text.chars().count() > MAX_SHORT_CELL_CHARS || text.contains('\n');
    position > 0 && texts.iter().any(is_long)
        || 2 * texts.iter().filter(|it| captions.has(it)).count() > texts.len()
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
