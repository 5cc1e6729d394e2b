//! The columns of a class's tables, and which of them identify a student.
//!
//! Only the teacher ticks columns. A table without a ticked column is read only if it makes no difference which of its
//! columns were ticked.

use std::collections::{BTreeMap, BTreeSet};

use super::spelling::fold;
use crate::lesson::pasted::{Author, Class, Heading, Title, shorten};
use crate::words::language::phrase;

/// A longer cell is an answer, and isn't shown as a name.
const MAX_NAME_CHARS: usize = 60;

/// A column that has text, and isn't for codes. Tables share the columns that have the same title.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// Its folded title, or else its number. It is the same in every language of the page.
    pub id: String,
    pub title: String,
    /// Its first cell, if it has no title; otherwise empty.
    pub example: String,
    /// The number of students that the tables' rows would give if only this column were ticked.
    pub students: usize,
    pub is_ticked: bool,
    /// Its position in the first table that has it, from 1.
    number: usize,
    /// Whether most of its cells are short and have no digit or `@`. This only decides how a student's name is shown.
    pub(super) is_wordy: bool,
}

/// The columns, and each entry's cells in them.
pub(super) struct Grid<'a> {
    /// The columns of the tables with nameless codes, and then those that only tables of hand-ins have.
    pub columns: Vec<Column>,
    /// The number of the former, which the teacher can tick.
    pub choices: usize,
    class: &'a Class,
    /// The position among `columns` of each column of each table.
    tables: Vec<Vec<usize>>,
}

impl<'a> Grid<'a> {
    /// Collects the columns, and ticks those that the teacher has named.
    pub fn new(class: &'a Class, names: &[String]) -> Grid<'a> {
        let tables = vec![Vec::new(); class.tables.len()];
        let mut grid = Grid { columns: Vec::new(), choices: 0, class, tables };
        let mut known = BTreeMap::new();
        let mut headings: Vec<_> = class.tables.iter().enumerate().collect();
        headings.sort_by_key(|(_, heading)| !heading.has_names);
        for (table, Heading { titles, has_names }) in headings {
            let mut ids = BTreeSet::new();
            let mut positions = Vec::new();
            for title in titles {
                let column = Column::new(title, &mut ids);
                let position = *known.entry(column.id.clone()).or_insert(grid.columns.len());
                grid.columns.extend((position == grid.columns.len()).then_some(column));
                positions.push(position);
            }
            grid.tables[table] = positions;
            if *has_names {
                grid.choices = grid.columns.len();
            }
        }
        grid.measure_columns();
        for name in names {
            if let Some(position) = find_column(&grid.columns[..grid.choices], name) {
                grid.columns[position].is_ticked = true;
            }
        }
        grid
    }

    fn measure_columns(&mut self) {
        let mut texts = vec![BTreeSet::new(); self.columns.len()];
        for entry in &self.class.entries {
            for (column, cell) in self.list_cells(&entry.author) {
                texts[column].insert(fold(cell));
            }
        }
        for (column, texts) in self.columns.iter_mut().zip(texts) {
            let is_wordy = |text: &&String| {
                text.chars().count() <= MAX_NAME_CHARS
                    && !text.contains(|it: char| it.is_numeric() || it == '@')
            };
            column.students = texts.len();
            column.is_wordy = 2 * texts.iter().filter(is_wordy).count() > texts.len();
        }
    }

    /// Returns a row's cells that aren't empty, each with its position among the columns.
    pub fn list_cells_as_typed(&self, table: usize, cells: &'a [String]) -> Vec<(usize, &'a str)> {
        let all = self.tables[table].iter().copied().zip(cells.iter().map(String::as_str));
        all.filter(|(_, cell)| !cell.is_empty()).collect()
    }

    /// Returns only those cells that could identify somebody, and not a dash. Other authors than rows have none.
    pub fn list_cells(&self, author: &'a Author) -> Vec<(usize, &'a str)> {
        let Author::Row { table, cells } = author else { return Vec::new() };
        let mut cells = self.list_cells_as_typed(*table, cells);
        cells.retain(|(_, cell)| cell.contains(char::is_alphanumeric));
        cells
    }

    /// Returns the texts that identify an author, each with its column if it has one. Empty if nothing does.
    pub fn identify(&self, author: &'a Author) -> Vec<(Option<usize>, &'a str)> {
        let text = match author {
            Author::Sender(sender) => &sender.identity,
            Author::Line { text, .. } => text,
            Author::Unknown | Author::Absent(_) => return Vec::new(),
            Author::Row { table, .. } => {
                let has_tick = self.has_tick(*table);
                // Without a tick, any column will do, so take one that reads like a name.
                let wordy = self.tables[*table].iter().find(|column| self.columns[**column].is_wordy);
                let mut cells = self.list_cells(author);
                cells.retain(|(column, _)| match has_tick {
                    true => self.columns[*column].is_ticked,
                    false => wordy.is_none_or(|wordy| wordy == column),
                });
                cells.sort_unstable();
                return cells.into_iter().map(|(column, cell)| (Some(column), cell)).collect();
            }
        };
        if fold(text).is_empty() { Vec::new() } else { vec![(None, text)] }
    }

    fn has_tick(&self, table: usize) -> bool {
        self.tables[table].iter().any(|column| self.columns[*column].is_ticked)
    }

    /// Returns whether the students depend on a choice that the teacher has yet to make.
    pub fn needs_choice(&self) -> bool {
        let entries = &self.class.entries;
        let nameless =
            || entries.iter().map(|entry| &entry.author).filter(|it| !matches!(it, Author::Sender(_)));
        let usual: Vec<String> = nameless().map(|author| make_key(&self.identify(author))).collect();
        let usual_groups = number_groups(&usual);
        let open: BTreeSet<usize> = (0..self.tables.len())
            .filter(|table| self.class.tables[*table].has_names && !self.has_tick(*table))
            .collect();
        let candidates: BTreeSet<usize> = open.iter().flat_map(|table| self.tables[*table].clone()).collect();
        candidates.into_iter().any(|column| {
            let mut keys = usual.clone();
            for (key, author) in keys.iter_mut().zip(nameless()) {
                if let Author::Row { table, cells } = author
                    && open.contains(table)
                    && let Some(own) = self.tables[*table].iter().position(|it| *it == column)
                {
                    *key = if cells[own].contains(char::is_alphanumeric) {
                        fold(&cells[own])
                    } else {
                        String::new()
                    };
                }
            }
            number_groups(&keys) != usual_groups
        })
    }
}

impl Column {
    /// Makes a column whose id isn't among those of its table yet, and adds that id.
    fn new(Title { number, text, example }: &Title, ids: &mut BTreeSet<String>) -> Column {
        let mut title = shorten(text);
        let mut id = fold(&title);
        if id.is_empty() {
            id = number.to_string();
            title = phrase!("codes.column", n = *number).to_string();
        }
        if !ids.insert(id.clone()) {
            title = format!("{title} ({number})");
            id = fold(&title);
        }
        let example = shorten(example);
        Column { id, title, example, students: 0, is_ticked: false, number: *number, is_wordy: false }
    }

    /// Returns its title, and how many students it would give.
    pub fn describe(&self) -> String {
        let title = match self.example.as_str() {
            "" => self.title.clone(),
            example => format!("{} ({example})", self.title),
        };
        phrase!("codes.column.students", title = title, n = self.students).to_string()
    }
}

/// Returns the position of the column with this title, or else with this number.
pub fn find_column(columns: &[Column], name: &str) -> Option<usize> {
    let name = fold(name);
    let by_title = columns.iter().position(|column| column.id == name || fold(&column.title) == name);
    by_title.or_else(|| columns.iter().position(|column| column.number.to_string() == name))
}

/// Returns a text that is the same for equal identities, and empty for none.
pub(super) fn make_key(identity: &[(Option<usize>, &str)]) -> String {
    identity.iter().map(|(_, text)| fold(text)).collect::<Vec<_>>().join(" ")
}

/// Returns for each key the position of the first equal one, or `None` if the key is empty.
fn number_groups(keys: &[String]) -> Vec<Option<usize>> {
    let mut firsts = BTreeMap::new();
    let mut groups = Vec::new();
    for (position, key) in keys.iter().enumerate() {
        groups.push((!key.is_empty()).then(|| *firsts.entry(key).or_insert(position)));
    }
    groups
}
