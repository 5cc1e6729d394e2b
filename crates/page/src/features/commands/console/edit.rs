//! The messages of the command line.

use crate::base::direction::Direction;

/// A user action on the command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Replaces the input.
    Type(String),
    /// Moves through the suggestions or the input history.
    Walk(Direction),
    /// Completes the last word.
    Complete,
    /// Accepts the suggestion with this index.
    Take(usize),
    /// Closes the suggestions.
    Close,
    /// Searches the history for the input.
    Search,
    /// Fills in the start of a command and focuses the command line.
    Draft(String),
    /// Copies the transcript to the clipboard.
    Copy,
    /// Clears the transcript.
    Clear,
}
