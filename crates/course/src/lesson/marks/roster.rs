//! Groups a class's rows into students. Rows are one student if they agree in the *ticked* columns.
//!
//! The rows may come from several tables and typed lists. So names are compared with names and addresses with addresses,
//! whatever their titles, and a row is compared only in what its own table has.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use super::captions::Captions;
use super::spelling::{fold, join_words};
use super::{columns, defaults};
use crate::lesson::Challenge;
use crate::lesson::pasted::{Author, Field, MAX_COLUMNS, Record, Role, Submission, shorten};
use crate::words::language::phrase;

/// The id of the column that a typed list's names are in.
const NAME_ID: &str = "name";
/// The parts of an identity are the name, the address, the number and the rest.
const PARTS: usize = 4;

/// A column of the pasted tables that has text, and isn't for codes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// Its title in lower case, or else its position from 1. It is the same in every language of the page.
    pub id: String,
    pub title: String,
    /// Its first cell, if the table has no heading; otherwise empty.
    pub example: String,
    pub is_ticked: bool,
}

/// The columns and rows of everything that a class has handed in.
pub struct Roster {
    pub(super) columns: Vec<Column>,
    pub(super) entries: Vec<Entry>,
}

/// A table's row, or a line of a typed list.
pub(super) struct Entry {
    /// The positions of its codes among all submissions.
    pub submissions: Range<usize>,
    pub cells: Vec<Cell>,
}

pub(super) struct Cell {
    /// The position among the roster's columns.
    pub column: usize,
    pub role: Role,
    pub text: String,
}

pub(super) struct Student<'a> {
    /// The name, with as much else as tells namesakes apart; empty if the ticked cells are empty.
    pub name: String,
    pub entries: Vec<&'a Entry>,
    /// The positions of the student's codes among all submissions.
    pub submissions: Vec<usize>,
}

/// The rows under one heading.
struct Table<'a> {
    fields: &'a Arc<[Field]>,
    records: Vec<&'a Record>,
    /// The position of each record among the roster's entries.
    entries: Vec<usize>,
}

impl Roster {
    /// Collects the columns, and ticks the usual ones. `authors` has one item for each submission.
    pub fn new(editions: &[&Challenge], submissions: &[Submission], authors: &[Author]) -> Roster {
        let mut records = Vec::new();
        let mut ranges = Vec::new();
        let mut end = 0;
        for row in authors.chunk_by(|one, other| Arc::ptr_eq(&one.record, &other.record)) {
            let start = end;
            end += row.len();
            if !row[0].record.is_heading {
                records.push((&*row[0].record, &submissions[start]));
                ranges.push(start..end);
            }
        }
        let captions = Captions::new(editions);
        let mut roster = Roster { columns: Vec::new(), entries: Vec::new() };
        let mut tables: Vec<Table> = Vec::new();
        for ((name, (record, _)), submissions) in
            captions.name_students(&records).into_iter().zip(records).zip(ranges)
        {
            let Some(name) = name else { continue };
            let entry = roster.entries.len();
            roster.entries.push(Entry { submissions, cells: Vec::new() });
            match (&record.fields, tables.last_mut()) {
                (None, _) => roster.add_name(entry, name),
                (Some(fields), Some(table)) if Arc::ptr_eq(fields, table.fields) => {
                    table.records.push(record);
                    table.entries.push(entry);
                }
                (Some(fields), _) => {
                    tables.push(Table { fields, records: vec![record], entries: vec![entry] })
                }
            }
        }
        for table in &tables {
            roster.add_table(table, &captions);
        }
        roster
    }

    fn add_name(&mut self, entry: usize, text: String) {
        if text.is_empty() {
            return;
        }
        let title = phrase!("codes.name").to_string();
        let name = Column { id: NAME_ID.into(), title, example: String::new(), is_ticked: true };
        let cell = self.add_column(name).map(|column| Cell { column, role: Role::Name, text });
        self.entries[entry].cells.extend(cell);
    }

    fn add_table(&mut self, Table { fields, records, entries }: &Table, captions: &Captions) {
        let (columns, is_settled) = columns::recognise(fields, records, captions);
        let ticked = defaults::choose(&columns, is_settled);
        let mut ids = Vec::new();
        for (at, columns::TableColumn { field, role, .. }) in columns.iter().enumerate() {
            let first = records.iter().map(|record| record.get_cell(at)).find(|text| !text.is_empty());
            let Some(first) = first.filter(|_| *role != Role::Code) else { continue };
            let mut title = shorten(&field.title, at);
            let mut id = fold(&title);
            let mut example = String::new();
            if id.is_empty() {
                id = (at + 1).to_string();
                title = phrase!("codes.column", n = at + 1).to_string();
                example = shorten(first, at);
            } else if ids.contains(&id) {
                title = format!("{title} ({})", at + 1);
                id = fold(&title);
            }
            ids.push(id.clone());
            let Some(column) =
                self.add_column(Column { id, title, example, is_ticked: ticked.contains(&at) })
            else {
                return;
            };
            for (entry, record) in entries.iter().zip(records) {
                self.entries[*entry].cells.push(Cell {
                    column,
                    role: *role,
                    text: record.get_cell(at).into(),
                });
            }
        }
    }

    /// Adds a column, unless another table has it already. Returns its position; `None` if there are too many.
    fn add_column(&mut self, column: Column) -> Option<usize> {
        if let Some(at) = self.columns.iter().position(|known| known.id == column.id) {
            self.columns[at].is_ticked |= column.is_ticked;
            return Some(at);
        }
        (self.columns.len() < MAX_COLUMNS).then(|| {
            self.columns.push(column);
            self.columns.len() - 1
        })
    }

    /// Ticks exactly the columns with these titles or ids.
    ///
    /// # Errors
    /// Returns the first name that no column has. The ticks then stay as they are.
    pub fn tick<'a>(&mut self, names: &'a [String]) -> Result<(), &'a str> {
        let is_called =
            |column: &Column, name: &str| [&column.id, &fold(&column.title)].contains(&&fold(name));
        if let Some(unknown) = names.iter().find(|name| !self.columns.iter().any(|it| is_called(it, name))) {
            return Err(unknown);
        }
        for column in &mut self.columns {
            column.is_ticked = names.iter().any(|name| is_called(column, name));
        }
        Ok(())
    }

    pub fn list_columns(&self) -> &[Column] {
        &self.columns
    }

    /// Returns the students, in the order of their first rows. Each code without a name counts as a student.
    pub(super) fn list_students(&self) -> Vec<Student<'_>> {
        let mut students: Vec<Student> = Vec::new();
        let mut positions = BTreeMap::new();
        for (entry, parts) in self.entries.iter().zip(self.identify()) {
            if parts.is_empty() {
                let unnamed =
                    |at| Student { name: String::new(), entries: vec![entry], submissions: vec![at] };
                students.extend(entry.submissions.clone().map(unnamed));
                continue;
            }
            let at = *positions.entry(fold_all(&parts)).or_insert(students.len());
            if at == students.len() {
                let name = shorten(&self.write_name(entry, &parts), entry.submissions.start);
                students.push(Student { name, entries: Vec::new(), submissions: Vec::new() });
            }
            students[at].entries.push(entry);
            students[at].submissions.extend(entry.submissions.clone());
        }
        students
    }

    /// Returns for each entry its first ticked part, and those further parts that tell it from other entries.
    fn identify(&self) -> Vec<Vec<String>> {
        let mut identities = vec![Vec::new(); self.entries.len()];
        for part in 0..PARTS {
            let texts: Vec<Option<String>> = self.entries.iter().map(|it| self.read_part(it, part)).collect();
            let mut variants: BTreeMap<Vec<String>, BTreeSet<String>> = BTreeMap::new();
            for (identity, text) in identities.iter().zip(&texts) {
                variants.entry(fold_all(identity)).or_default().extend(text.as_deref().map(fold));
            }
            for (identity, text) in identities.iter_mut().zip(texts) {
                if identity.is_empty() || variants[&fold_all(identity)].len() > 1 {
                    identity.extend(text.filter(|text| !fold(text).is_empty()));
                }
            }
        }
        for (identity, entry) in identities.iter_mut().zip(&self.entries) {
            if identity.is_empty() {
                identity.extend(entry.find_other_name());
            }
        }
        identities
    }

    /// Returns an entry's ticked cells in one part of its identity; `None` if its table has no such column.
    fn read_part(&self, entry: &Entry, part: usize) -> Option<String> {
        let is_in_part = |cell: &&Cell| self.is_ticked(cell) && find_part(cell.role) == part;
        let texts: Vec<&str> = entry.cells.iter().filter(is_in_part).map(|cell| cell.text.as_str()).collect();
        // A form may have filled in the name that the student has typed too.
        let is_repeated =
            matches!(texts[..], [first, second] if first.contains(' ') && fold(first) == fold(second));
        (!texts.is_empty()).then(|| join_words(texts[usize::from(is_repeated)..].iter().copied()))
    }

    /// Returns the text for an identity. It begins with the name even if only an address is ticked. Without a recognised
    /// name, it has all ticked cells, because an unknown column may name somebody else.
    fn write_name(&self, entry: &Entry, parts: &[String]) -> String {
        let is_guessed =
            |cell: &Cell| self.is_ticked(cell) && cell.role == Role::Unknown && !cell.text.is_empty();
        if entry.read(Role::Name).is_empty() && entry.cells.iter().any(is_guessed) {
            return join_words(entry.cells.iter().filter(|it| self.is_ticked(it)).map(|it| it.text.as_str()));
        }
        let name = if self.read_part(entry, 0).is_none() { entry.read(Role::Name) } else { String::new() };
        let others = parts.iter().filter(|part| **part != name);
        join_words([&name].into_iter().chain(others).map(String::as_str))
    }

    pub(super) fn is_ticked(&self, cell: &Cell) -> bool {
        self.columns[cell.column].is_ticked
    }

    /// Returns whether a student's rows agree in a ticked address or number, so that they can't be those of namesakes.
    pub(super) fn is_certain(&self, student: &Student) -> bool {
        let has_proof = |entry: &&Entry| {
            entry
                .cells
                .iter()
                .any(|cell| self.is_ticked(cell) && cell.role.is_personal() && !cell.text.is_empty())
        };
        student.entries.iter().all(has_proof)
    }
}

impl Entry {
    /// Returns the text of the cells with a role.
    pub fn read(&self, role: Role) -> String {
        join_words(self.cells.iter().filter(|cell| cell.role == role).map(|cell| cell.text.as_str()))
    }

    /// Returns what else names a student who has left the ticked cells empty, or whose table lacks those columns.
    fn find_other_name(&self) -> Option<String> {
        let others = self.cells.iter().filter(|cell| cell.role.is_personal()).map(|cell| cell.text.clone());
        [self.read(Role::Name)].into_iter().chain(others).find(|text| !fold(text).is_empty())
    }
}

impl Student<'_> {
    /// Returns what each row says about who the student is, if the rows contradict each other; otherwise nothing.
    pub(crate) fn list_contradictions(&self) -> BTreeSet<String> {
        let roles = [Role::Name, Role::Address, Role::StudentNumber, Role::Id];
        let is_contradicted = |role: &Role| {
            let texts = self.entries.iter().map(|entry| fold(&entry.read(*role)));
            texts.filter(|text| !text.is_empty()).collect::<BTreeSet<_>>().len() > 1
        };
        if !roles.iter().any(is_contradicted) {
            return BTreeSet::new();
        }
        let describe = |entry: &&Entry| {
            let texts = roles.map(|role| entry.read(role));
            shorten(&join_words(texts.iter().map(String::as_str)), entry.submissions.start)
        };
        let mut seen = BTreeSet::new();
        self.entries.iter().map(describe).filter(|text| seen.insert(fold(text))).collect()
    }

    /// Returns the different texts that the student's rows have in a column.
    pub fn read_column(&self, column: usize) -> String {
        let cells = self.entries.iter().flat_map(|entry| &entry.cells).filter(|cell| cell.column == column);
        let mut seen = BTreeSet::new();
        let texts = cells.map(|cell| cell.text.as_str());
        let is_new = |text: &&str| !text.is_empty() && seen.insert(join_words([*text]).to_lowercase());
        texts.filter(is_new).collect::<Vec<_>>().join(" · ")
    }
}

pub(super) fn find_part(role: Role) -> usize {
    match role {
        Role::Name | Role::Unknown => 0,
        Role::Address => 1,
        Role::StudentNumber | Role::Id => 2,
        Role::Group | Role::Time | Role::Code | Role::Remark => 3,
    }
}

fn fold_all(parts: &[String]) -> Vec<String> {
    parts.iter().map(|part| fold(part)).collect()
}
