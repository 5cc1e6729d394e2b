//! Groups a table's rows by the columns that are ticked so far, to see what one more column would change.

use std::collections::{BTreeMap, BTreeSet};

use super::spelling::{are_strangers, may_be_slip};

/// An address with this many different names is nobody's own.
const MIN_SHARING_NAMES: usize = 3;

/// For each row, the position of the first row of its group. The rows of a group agree in all columns so far.
pub(super) struct Groups(Vec<usize>);

impl Groups {
    pub fn new(rows: usize) -> Groups {
        Groups(vec![0; rows])
    }

    pub fn split(&mut self, cells: &[String]) {
        let mut numbers = BTreeMap::new();
        for (row, (group, cell)) in self.0.iter_mut().zip(cells).enumerate() {
            *group = *numbers.entry((*group, cell)).or_insert(row);
        }
    }

    /// Returns the rows that a column would separate from the first row of their group.
    pub(crate) fn list_separated(&self, cells: &[String]) -> Vec<usize> {
        (0..cells.len()).filter(|row| cells[*row] != cells[self.0[*row]]).collect()
    }

    /// Returns whether the cells of one group differ by more than an empty cell or a typing error.
    pub(crate) fn differ_clearly(&self, cells: &[String]) -> bool {
        self.have_pair(cells, |first, other| !may_be_slip(first, other))
    }

    /// Returns whether one group has two full names that have nothing in common.
    pub(crate) fn have_strangers(&self, names: &[String]) -> bool {
        self.have_pair(names, are_strangers)
    }

    /// Returns whether the first text of a group passes a test with another of that group's texts.
    fn have_pair(&self, cells: &[String], test: impl Fn(&str, &str) -> bool) -> bool {
        let mut first_texts = BTreeMap::new();
        let mut filled = cells.iter().zip(&self.0).filter(|(cell, _)| !cell.is_empty());
        filled.any(|(cell, group)| test(first_texts.entry(group).or_insert(cell), cell))
    }

    /// Returns whether two groups have the same text in a column.
    pub(crate) fn share_text(&self, cells: &[String]) -> bool {
        let mut first_users = BTreeMap::new();
        let mut filled = cells.iter().zip(&self.0).filter(|(cell, _)| !cell.is_empty());
        filled.any(|(cell, group)| *first_users.entry(cell).or_insert(group) != group)
    }

    /// Returns for each cell whether it has a text that few groups share.
    pub(crate) fn find_own_cells(&self, cells: &[String]) -> Vec<bool> {
        let mut users: BTreeMap<&String, BTreeSet<usize>> = BTreeMap::new();
        for (cell, group) in cells.iter().zip(&self.0) {
            users.entry(cell).or_default().insert(*group);
        }
        cells.iter().map(|cell| !cell.is_empty() && users[cell].len() < MIN_SHARING_NAMES).collect()
    }
}
