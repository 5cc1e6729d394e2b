//! The outline around the saved entries of a group of logs, and its label.
//!
//! Usually the saved entries are the beginning of each log, so the outline is one staircase. With a rule off it can have
//! several pieces, and holes.

use super::{LogGroup, LogLine};
use crate::raft::Index;
use crate::words::language::phrase;

/// A corner of a grid: the numbers of columns to its left, and of rows above it.
type Corner = (usize, usize);

impl LogLine {
    /// Returns whether the log has a saved entry at an index.
    pub fn is_saved(&self, index: Index) -> bool {
        self.saved.iter().any(|(first, last)| *first <= index && index <= *last)
    }
}

impl LogGroup {
    /// Returns the outline as an SVG path, which is empty if no entry is saved. `locate` is given the index and the number
    /// of rows before a corner, and returns the corner's coordinates, such as `120 40`.
    pub fn trace_outline(&self, locate: &dyn Fn(Index, usize) -> String) -> String {
        let edges = self.list_edges();
        let mut sides = self.list_outer_sides(&edges);
        let mut path = String::new();
        while let Some((start, mut corner)) = sides.pop() {
            path.push('M');
            path += &locate(edges[start.0], start.1);
            while let Some(next) = sides.iter().position(|side| side.0 == corner) {
                path.push('L');
                path += &locate(edges[corner.0], corner.1);
                corner = sides.swap_remove(next).1;
            }
            path.push('Z');
        }
        path
    }

    /// Returns zero, and the indexes after which some log's saved entries begin or end, in order. Between two of them,
    /// each log is saved either throughout or not at all, so they are the lines of the outline's grid.
    fn list_edges(&self) -> Vec<Index> {
        let mut edges = vec![Index(0)];
        for (first, last) in self.rows.iter().flat_map(|row| &row.saved) {
            for edge in [first.previous(), *last] {
                if let Err(at) = edges.binary_search(&edge) {
                    edges.insert(at, edge);
                }
            }
        }
        edges
    }

    /// Returns the sides of the grid's saved cells that border on no other saved cell. Each runs clockwise around its cell,
    /// so as many sides begin at a corner as end there, and they join into closed loops.
    fn list_outer_sides(&self, edges: &[Index]) -> Vec<(Corner, Corner)> {
        let is_inside = |(x, y): Corner| {
            self.rows.get(y).zip(edges.get(x)).is_some_and(|(row, edge)| row.is_saved(edge.next()))
        };
        let mut sides = Vec::new();
        for y in 0..self.rows.len() {
            for x in (0..edges.len()).filter(|x| is_inside((*x, y))) {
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
    /// if some log has a saved entry at every index in it.
    pub fn name_outline(&self) -> Vec<String> {
        let index = self.saved_to;
        if index.0 == 0 {
            return Vec::new();
        }
        let word = phrase!("log.saved").to_string();
        if !self.list_edges()[1..].iter().all(|edge| self.rows.iter().any(|row| row.is_saved(*edge))) {
            return vec![word];
        }
        vec![
            phrase!("log.saved.until", index = index).to_string(),
            phrase!("log.saved.until.short", index = index).to_string(),
        ]
    }

    /// Returns the number of rows down to the last one that has the highest saved entry. From there, a line leads down to
    /// the label, past the logs that lack the entry.
    pub fn find_stem(&self) -> usize {
        self.rows.iter().rposition(|row| row.is_saved(self.saved_to)).map_or(0, |row| row + 1)
    }
}
