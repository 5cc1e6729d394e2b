//! Groups a class's hand-ins, rows and lines into students.
//!
//! They are one student if they have equal identities and the same browser's mark. A row or a line has no mark, which differs
//! from every mark. Students who differ only in their marks are *namesakes*, until the teacher joins them. The teacher can
//! also make one identity an *alias* of another from the same browser.

use std::collections::{BTreeMap, BTreeSet};

use super::columns::{Column, Grid, make_key};
use super::spelling::fold;
use super::{Judgement, MAX_LISTED_NAMES};
use crate::lesson::pasted::{Author, Class, Entry, shorten};
use crate::lesson::verdict::Accepted;

/// There are hardly any other solutions as short as one with this number of actions.
const MAX_OBVIOUS_ACTIONS: usize = 2;
/// A solution at par is the usual one if this many students have it, and they are over three quarters of those who solved it.
const MIN_USUAL_GROUP: usize = 5;

/// What the teacher has decided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Choices {
    /// The titles, ids or numbers of the columns that identify a student. An unknown one is ignored.
    pub columns: Vec<String>,
    /// The identities whose namesakes are one student.
    pub joined: Vec<String>,
    /// Pairs of identities: the first counts as the second, in each browser that has handed in under both.
    pub aliases: Vec<(String, String)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Roster {
    /// The columns of the tables with nameless codes.
    pub columns: Vec<Column>,
    /// The titles of those columns, and of the further ones in tables of hand-ins.
    pub(super) titles: Vec<String>,
    /// Whether the students depend on columns that the teacher has yet to choose. Each row is then a student of its own.
    pub needs_choice: bool,
    /// The students in the order of their first entries, except that namesakes follow each other.
    pub(super) students: Vec<Student>,
    /// The position in `students` for each submission.
    owners: Vec<usize>,
    /// The students who have handed in from each browser, in the order of their keys.
    browsers: BTreeMap<u64, Vec<usize>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Student {
    /// The identity as it is shown. Without one, it is the sender of what gave no hand-in, or empty for a nameless code.
    pub name: String,
    /// The name before it was lengthened to tell it from another.
    pub short_name: String,
    /// The name or number that the student has typed, or their cells in the ticked columns.
    pub identity: Vec<String>,
    /// The folded identity, which namesakes share.
    pub key: String,
    pub namesakes: Namesakes,
    /// The other identities that the teacher counts as this student.
    pub aliases: BTreeSet<String>,
    pub browser_marks: BTreeSet<u64>,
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
    pub fn new(class: &Class, choices: &Choices) -> Roster {
        let grid = Grid::new(class, &choices.columns);
        let needs_choice = grid.needs_choice();
        let joined: BTreeSet<String> = choices.joined.iter().map(|name| fold(name)).collect();
        let mut students = Vec::new();
        let renamed = &resolve_aliases(class, &choices.aliases);
        for group in group_entries(class, &grid, renamed, needs_choice) {
            let count = group.len();
            let mut namesakes: Vec<Student> = Vec::new();
            for entries in &group {
                namesakes.push(Student::new(class, &grid, entries.clone(), renamed, needs_choice));
            }
            if count > 1 && joined.contains(&fold(&namesakes[0].key)) {
                let mut entries = group.concat();
                entries.sort_unstable();
                let student = Student::new(class, &grid, entries, renamed, needs_choice);
                students.push(Student { namesakes: Namesakes::Joined(count), ..student });
            } else {
                let state = if count > 1 { Namesakes::Apart(count) } else { Namesakes::None };
                students.extend(namesakes.into_iter().map(|student| Student { namesakes: state, ..student }));
            }
        }
        lengthen_ambiguous_names(&mut students);
        let mut owners = vec![0; class.submissions.len()];
        let mut browsers: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
        for (position, student) in students.iter().enumerate() {
            student.submissions.iter().for_each(|submission| owners[*submission] = position);
            student.browser_marks.iter().for_each(|mark| browsers.entry(*mark).or_default().push(position));
        }
        browsers.values_mut().for_each(|users| users.sort_by_key(|user| &students[*user].key));
        let titles = grid.columns.iter().map(|column| column.title.clone()).collect();
        let columns = grid.columns[..grid.choices].to_vec();
        Roster { columns, titles, needs_choice, students, owners, browsers }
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

    /// Returns whether this identity counts as another.
    pub fn is_alias(&self, identity: &str) -> bool {
        let identity = fold(identity);
        self.students.iter().flat_map(|student| &student.aliases).any(|alias| fold(alias) == identity)
    }

    /// Returns how many other students have used a student's browsers, and the few whose names come next to the student's in
    /// the alphabet. A corrected name is most likely among those.
    pub(super) fn find_browser_users(&self, position: usize) -> (usize, Vec<&Student>) {
        let student = &self.students[position];
        let mut count = 0;
        let mut nearest = BTreeSet::new();
        for users in student.browser_marks.iter().map(|mark| &self.browsers[mark]) {
            count += users.len() - 1;
            let own = users.partition_point(|user| self.students[*user].key < student.key);
            let first = own.saturating_sub(1).min(users.len().saturating_sub(MAX_LISTED_NAMES + 1));
            nearest
                .extend(users[first..].iter().take(MAX_LISTED_NAMES + 1).filter(|user| **user != position));
        }
        (count, nearest.into_iter().map(|user: usize| &self.students[user]).collect())
    }

    /// Returns the groups of confirmed submissions that have the same code, with one submission for each student who has it.
    /// It leaves out a solution to which there is hardly any alternative, so that honest students share it too, and
    /// lessons, whose code is the same for everybody.
    pub fn group_identical(&self, class: &Class, judgements: &[&Judgement]) -> Vec<Vec<usize>> {
        let mut seen = BTreeSet::new();
        let mut groups: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        let mut solvers: BTreeMap<&str, BTreeSet<usize>> = BTreeMap::new();
        for (position, original) in class.list_originals().into_iter().enumerate() {
            if let Ok(Accepted::Challenge(confirmed)) = &judgements[position].verdict
                && seen.insert((original, self.owners[position]))
            {
                groups.entry(original).or_default().push(position);
                solvers.entry(&confirmed.challenge.id).or_default().insert(self.owners[position]);
            }
        }
        let is_obvious = |group: &[usize]| {
            let Ok(Accepted::Challenge(confirmed)) = &judgements[group[0]].verdict else { return false };
            let solvers = solvers[confirmed.challenge.id.as_str()].len();
            let actions = confirmed.grade.actions;
            let is_usual = group.len() >= MIN_USUAL_GROUP && 4 * group.len() > 3 * solvers;
            actions <= MAX_OBVIOUS_ACTIONS || is_usual && actions <= confirmed.challenge.par
        };
        groups.into_values().filter(|group| group.len() > 1 && !is_obvious(group)).collect()
    }

    pub(super) fn find_owner(&self, submission: usize) -> usize {
        self.owners[submission]
    }
}

/// Returns the key under which an entry counts, for each entry whose identity is an alias.
fn resolve_aliases(class: &Class, aliases: &[(String, String)]) -> BTreeMap<usize, String> {
    let aliases: Vec<_> = aliases.iter().map(|(alias, name)| (fold(alias), fold(name))).collect();
    let mut senders = Vec::new();
    for (position, entry) in class.entries.iter().enumerate() {
        if let Author::Sender(sender) = &entry.author {
            senders.push((position, sender.browser_mark, fold(&sender.identity)));
        }
    }
    let used: BTreeSet<(u64, &String)> = senders.iter().map(|(_, mark, key)| (*mark, key)).collect();
    let mut renamed = BTreeMap::new();
    for (position, mark, own) in &senders {
        let find_next = |key: &&String| {
            let pair = aliases.iter().find(|(alias, name)| alias == *key && used.contains(&(*mark, name)));
            pair.map(|(_, name)| name)
        };
        let last = std::iter::successors(Some(own), find_next).take(aliases.len() + 1).last();
        renamed.extend(last.filter(|key| *key != own).map(|key| (*position, key.clone())));
    }
    renamed
}

/// Groups the entries by identity. One without an identity is a group of its own, and so is a row while a choice is needed.
fn group_entries<'a>(
    class: &'a Class,
    grid: &Grid<'a>,
    renamed: &BTreeMap<usize, String>,
    needs_choice: bool,
) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    let mut by_key = BTreeMap::new();
    let mut by_mark = BTreeMap::new();
    for (position, entry) in class.entries.iter().enumerate() {
        let key = renamed.get(&position).cloned().unwrap_or_else(|| make_key(&grid.identify(&entry.author)));
        let (mark, is_undecided) = match &entry.author {
            Author::Sender(sender) => (Some(sender.browser_mark), false),
            Author::Row { .. } => (None, needs_choice),
            Author::Line { .. } | Author::Unknown | Author::Absent(_) => (None, false),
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
    for student in students.iter().filter(|student| !student.key.is_empty()) {
        keys.entry(fold(&student.name)).or_default().insert(fold(&student.key));
    }
    for student in
        students.iter_mut().filter(|student| !student.key.is_empty() && keys[&fold(&student.name)].len() > 1)
    {
        student.name = shorten(&student.identity.join(" "));
    }
}

impl Student {
    fn new<'a>(
        class: &'a Class,
        grid: &Grid<'a>,
        entries: Vec<usize>,
        renamed: &BTreeMap<usize, String>,
        needs_choice: bool,
    ) -> Student {
        let named = entries.iter().find(|entry| !renamed.contains_key(entry)).unwrap_or(&entries[0]);
        let Entry { author, origin, .. } = &class.entries[*named];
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
        let name = match author {
            Author::Unknown | Author::Absent(_) => origin.sender.clone(),
            Author::Sender(_) | Author::Row { .. } | Author::Line { .. } => {
                shorten(&shown.iter().map(|(_, text)| *text).collect::<Vec<_>>().join(" "))
            }
        };
        let mut student = Student {
            short_name: name.clone(),
            name,
            identity: identity.iter().map(|(_, text)| shorten(text)).collect(),
            key: make_key(&identity),
            ..Student::default()
        };
        let mut seen = BTreeSet::new();
        let mut submissions = BTreeSet::new();
        for position in &entries {
            let entry = &class.entries[*position];
            submissions.extend(entry.submissions.clone());
            if let Author::Sender(sender) = &entry.author {
                student.browser_marks.insert(sender.browser_mark);
                student.aliases.extend(renamed.contains_key(position).then(|| shorten(&sender.identity)));
            }
            let Some((table, cells)) = &entry.origin.row else { continue };
            for (column, cell) in grid.list_cells_as_typed(*table, cells) {
                if seen.insert((column, fold(cell))) {
                    let texts = student.cells.entry(column).or_default();
                    *texts += if texts.is_empty() { "" } else { " · " };
                    *texts += cell;
                }
            }
        }
        Student { entries, submissions: Vec::from_iter(submissions), ..student }
    }
}
