//! The messages of the command palette.

use crate::base::direction::Direction;

/// A user action in the palette.
#[derive(Clone, Debug, PartialEq)]
pub enum PaletteAction {
    /// Replaces the query.
    Query(String),
    /// Selects the next or previous result.
    Choose(Direction),
    /// Runs the result with this index, or the selected one for `None`.
    Take(Option<usize>),
}
