//! The ids of elements that the page focuses or reads.

/// The command line.
pub const COMMAND: &str = "command";

/// The field for adding a note.
pub const NOTE: &str = "note";

/// The button of the open tab.
pub const OPEN: &str = "open-tab";
