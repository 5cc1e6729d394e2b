//! Says where a step is in its file, so that a reader can find it.

use std::fmt;

/// Where a step is. All steps of a history have the same kind of place.
#[derive(Clone, Copy)]
pub enum Place {
    /// The line on which it begins, from 1.
    Line(usize),
    /// Its own field `:index`.
    Index(usize),
    /// Its position among all steps of the file, from 1.
    Position(usize),
}

impl Place {
    /// Describes the steps from this one to another: `lines 3 to 4`.
    pub(crate) fn describe_up_to(self, end: Place) -> String {
        let (Place::Line(last) | Place::Index(last) | Place::Position(last)) = end;
        match self {
            Place::Line(first) => format!("lines {first} to {last}"),
            Place::Index(first) => format!("index {first} to {last}"),
            Place::Position(first) => format!("steps {first} to {last}"),
        }
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Place::Line(line) => write!(f, "line {line}"),
            Place::Index(index) => write!(f, "index {index}"),
            Place::Position(position) => write!(f, "step {position}"),
        }
    }
}
