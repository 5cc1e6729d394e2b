//! The messages of the command line.

use crate::base::direction::Direction;

/// A user action on the command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Replaces the input.
    Type(String),
    /// Runs the input, or accepts the selected suggestion.
    Enter,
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
    /// Runs several lines in order.
    Paste(String),
    /// Fills in the start of a command and focuses the command line.
    Draft(String),
    /// Runs a line and opens the console to show the result.
    Hear(String),
    /// Copies the transcript to the clipboard.
    Copy,
    /// Clears the transcript.
    Clear,
}
