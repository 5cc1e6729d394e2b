//! The outline around the saved entries of a group of logs, and its label.
//!
//! Usually the saved entries are the beginning of each log, so the outline is one staircase. With a rule off it can have
//! several pieces, and holes.

use super::{LogCell, LogGroup, LogLine};
use crate::facts::Status;
use crate::words::language::phrase;

/// A corner of the table's grid: the numbers of columns to its left, and of rows above it.
type Corner = (usize, usize);

impl LogLine {
    /// Returns whether the cell at a position is saved; `None` if the log has nothing there.
    pub fn is_saved(&self, at: usize) -> Option<bool> {
        match self.cells.get(at)? {
            LogCell::Missing => None,
            LogCell::InSnapshot => Some(self.is_snapshot_saved),
            LogCell::Entry { status, .. } => Some(*status != Status::Stored),
        }
    }
}

impl LogGroup {
    /// Returns the outline as an SVG path, which is empty if no saved entry is in sight. `locate` is given the numbers of
    /// columns and rows before a corner, and returns the corner's coordinates, such as `120 40`.
    pub fn trace_outline(&self, locate: &dyn Fn(usize, usize) -> String) -> String {
        let mut sides = self.list_outer_sides();
        let mut path = String::new();
        while let Some((start, mut corner)) = sides.pop() {
            path.push('M');
            path += &locate(start.0, start.1);
            while let Some(next) = sides.iter().position(|side| side.0 == corner) {
                path.push('L');
                path += &locate(corner.0, corner.1);
                corner = sides.swap_remove(next).1;
            }
            path.push('Z');
        }
        path
    }

    /// Returns the sides of saved cells that border on no other saved cell. Each runs clockwise around its cell, so as
    /// many sides begin at a corner as end there, and they join into closed loops.
    fn list_outer_sides(&self) -> Vec<(Corner, Corner)> {
        let is_inside = |(x, y): Corner| self.rows.get(y).and_then(|row| row.is_saved(x)) == Some(true);
        let mut sides = Vec::new();
        for (y, row) in self.rows.iter().enumerate() {
            for x in (0..row.cells.len()).filter(|x| is_inside((*x, y))) {
                let corners = [(x, y), (x + 1, y), (x + 1, y + 1), (x, y + 1)];
                let neighbours = [(x, y.wrapping_sub(1)), (x + 1, y), (x, y + 1), (x.wrapping_sub(1), y)];
                for (nth, neighbour) in neighbours.into_iter().enumerate() {
                    if !is_inside(neighbour) {
                        sides.push((corners[nth], corners[(nth + 1) % 4]));
                    }
                }
            }
        }
        sides
    }

    /// Returns the versions of the outline's label, from long to short; empty if there is no outline. A range is named only
    /// if every column up to the outline's end has a saved entry.
    pub fn name_outline(&self) -> Vec<String> {
        let width = self.rows.first().map_or(0, |row| row.cells.len());
        let has_saved = |at: usize| self.rows.iter().any(|row| row.is_saved(at) == Some(true));
        let Some(last) = (0..width).rfind(|at| has_saved(*at)) else { return Vec::new() };
        let word = phrase!("log.saved").to_string();
        if !(0..last).all(has_saved) {
            return vec![word];
        }
        let index = self.saved_to;
        vec![
            phrase!("log.saved.until", index = index).to_string(),
            phrase!("log.saved.until.short", index = index).to_string(),
            word,
        ]
    }

    /// Returns the number of columns under which the label may be: those before the first whose lowest entry isn't saved.
    pub fn count_label_columns(&self) -> usize {
        let width = self.rows.first().map_or(0, |row| row.cells.len());
        let ends_saved = |at: &usize| self.rows.iter().rev().find_map(|row| row.is_saved(*at)) == Some(true);
        (0..width).take_while(ends_saved).count()
    }

    /// Returns whether the outline runs under the last row in all of the label's columns. The label then ends with those
    /// columns, under the entry that it names. Otherwise it stays at the left, where it touches the outline or its stem.
    pub fn has_label_at_end(&self) -> bool {
        self.rows
            .last()
            .is_some_and(|row| (0..self.count_label_columns()).all(|at| row.is_saved(at) == Some(true)))
    }

    /// Returns the row from which a line leads down the table's left edge to the label, in case the last logs have nothing
    /// saved; `None` if the outline doesn't touch that edge.
    pub fn find_stem(&self) -> Option<usize> {
        Some(self.rows.iter().rposition(|row| row.is_saved(0) == Some(true))? + 1)
    }
}
