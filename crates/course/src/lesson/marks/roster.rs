//! Groups a class's hand-ins, rows and lines into students.
//!
//! They are one student if they have equal identities and the same browser's mark. A row or a line has no mark, which differs
//! from every mark. Students who differ only in their marks are *namesakes*, until the teacher joins them.

use std::collections::{BTreeMap, BTreeSet};

use super::columns::{Column, Grid, make_key};
use super::spelling::fold;
use crate::lesson::pasted::{Author, Class, shorten};

/// What the teacher has decided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Choices {
    /// The titles, ids or numbers of the columns that identify a student. An unknown one is ignored.
    pub columns: Vec<String>,
    /// The identities whose namesakes are one student.
    pub joined: Vec<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Roster {
    /// The columns of all tables.
    pub columns: Vec<Column>,
    /// Whether the students depend on columns that the teacher has yet to choose. Each row is then a student of its own.
    pub needs_choice: bool,
    /// The students in the order of their first entries, except that namesakes follow each other.
    pub(super) students: Vec<Student>,
    /// The position in `students` for each submission.
    owners: Vec<usize>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Student {
    /// The identity as it is shown; empty for codes that nobody can be given.
    pub name: String,
    /// The name or number that the student has typed, or their cells in the ticked columns.
    pub identity: Vec<String>,
    /// The folded identity, which namesakes share.
    pub key: String,
    pub namesakes: Namesakes,
    /// The positions of the student's entries and submissions in the class.
    pub entries: Vec<usize>,
    pub submissions: Vec<usize>,
    /// The different texts that the student's rows have in each column.
    pub cells: BTreeMap<usize, String>,
}

/// Whether an identity comes from several browsers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Namesakes {
    #[default]
    None,
    /// This number of students have it.
    Apart(usize),
    /// The teacher has made one student of this number.
    Joined(usize),
}

/// The positions of the entries with one identity, in one list for each browser's mark.
type Group = Vec<Vec<usize>>;

impl Roster {
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn new(class: &Class, choices: &Choices) -> Roster {
        let grid = Grid::new(class, &choices.columns);
        let needs_choice = grid.needs_choice();
        let joined: BTreeSet<String> = choices.joined.iter().map(|name| fold(name)).collect();
        let mut students = Vec::new();
        for group in group_entries(class, &grid, needs_choice) {
            let count = group.len();
            let mut namesakes: Vec<Student> = Vec::new();
            for entries in &group {
                namesakes.push(Student::new(class, &grid, entries.clone(), needs_choice));
            }
            if count > 1 && joined.contains(&fold(&namesakes[0].key)) {
                let mut entries = group.concat();
                entries.sort_unstable();
                let student = Student::new(class, &grid, entries, needs_choice);
                students.push(Student { namesakes: Namesakes::Joined(count), ..student });
            } else {
                let state = if count > 1 { Namesakes::Apart(count) } else { Namesakes::None };
                students.extend(namesakes.into_iter().map(|student| Student { namesakes: state, ..student }));
            }
        }
        lengthen_ambiguous_names(&mut students);
        let mut owners = vec![0; class.submissions.len()];
        for (position, student) in students.iter().enumerate() {
            student.submissions.iter().for_each(|submission| owners[*submission] = position);
        }
        Roster { columns: grid.columns, needs_choice, students, owners }
    }

    /// Returns the name of the student who has handed in a submission; empty if nobody can be given it.
    pub fn get_name(&self, submission: usize) -> &str {
        &self.students[self.owners[submission]].name
    }

    /// Returns whether several browsers have handed in under this identity.
    pub fn has_namesakes(&self, identity: &str) -> bool {
        let identity = fold(identity);
        self.students.iter().any(|it| it.namesakes != Namesakes::None && fold(&it.key) == identity)
    }

    /// Returns the groups of submissions that have the same code, with one submission for each student who has it.
    pub fn group_identical(&self, class: &Class) -> Vec<Vec<usize>> {
        let mut seen = BTreeSet::new();
        let mut groups: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for (position, original) in class.list_originals().into_iter().enumerate() {
            if seen.insert((original, self.owners[position])) {
                groups.entry(original).or_default().push(position);
            }
        }
        groups.into_values().filter(|group| group.len() > 1).collect()
    }

    pub(super) fn find_owner(&self, submission: usize) -> usize {
        self.owners[submission]
    }
}

/// Groups the entries by identity. One without an identity is a group of its own, and so is a row while a choice is needed.
fn group_entries<'a>(class: &'a Class, grid: &Grid<'a>, needs_choice: bool) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    let mut by_key = BTreeMap::new();
    let mut by_mark = BTreeMap::new();
    for (position, entry) in class.entries.iter().enumerate() {
        let key = make_key(&grid.identify(&entry.author));
        let (mark, is_undecided) = match &entry.author {
            Author::Sender(sender) => (Some(sender.browser_mark), false),
            Author::Row { .. } => (None, needs_choice),
            Author::Line { .. } | Author::Unknown => (None, false),
        };
        if key.is_empty() || is_undecided {
            groups.push(vec![vec![position]]);
            continue;
        }
        // "Ann" and "Lee" in two columns are a namesake of "Ann Lee" in a hand-in.
        let group = *by_key.entry(fold(&key)).or_insert(groups.len());
        if group == groups.len() {
            groups.push(Group::new());
        }
        let member = *by_mark.entry((key, mark)).or_insert(groups[group].len());
        if member == groups[group].len() {
            groups[group].push(Vec::new());
        }
        groups[group][member].push(position);
    }
    groups
}

/// Gives their whole identity as a name to the students whose short name somebody with another identity has too.
fn lengthen_ambiguous_names(students: &mut [Student]) {
    let mut keys: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for student in students.iter() {
        keys.entry(fold(&student.name)).or_default().insert(fold(&student.key));
    }
    for student in students.iter_mut().filter(|student| keys[&fold(&student.name)].len() > 1) {
        student.name = shorten(&student.identity.join(" "));
    }
}

impl Student {
    fn new<'a>(class: &'a Class, grid: &Grid<'a>, entries: Vec<usize>, needs_choice: bool) -> Student {
        let author = &class.entries[entries[0]].author;
        let is_undecided = needs_choice && matches!(author, Author::Row { .. });
        let identity = match is_undecided {
            true => grid.list_cells(author).into_iter().map(|(_, cell)| (None, cell)).collect(),
            false => grid.identify(author),
        };
        let mut shown = identity.clone();
        shown.retain(|(column, _)| column.is_none_or(|column| grid.columns[column].is_wordy));
        if shown.is_empty() {
            shown.clone_from(&identity);
        }
        let mut student = Student {
            name: shorten(&shown.iter().map(|(_, text)| *text).collect::<Vec<_>>().join(" ")),
            identity: identity.iter().map(|(_, text)| shorten(text)).collect(),
            key: make_key(&identity),
            ..Student::default()
        };
        let mut seen = BTreeSet::new();
        for entry in entries.iter().map(|position| &class.entries[*position]) {
            student.submissions.extend(entry.submissions.clone());
            for (column, cell) in grid.list_cells_as_typed(&entry.author) {
                if seen.insert((column, fold(cell))) {
                    let texts = student.cells.entry(column).or_default();
                    *texts += if texts.is_empty() { "" } else { " · " };
                    *texts += cell;
                }
            }
        }
        Student { entries, ..student }
    }
}
