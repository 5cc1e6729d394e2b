//! The ids of elements that the page focuses or reads.

/// The command line.
pub const COMMAND_LINE_ID: &str = "command";

/// The field for adding a note.
pub const NOTE_FIELD_ID: &str = "note";

/// The button of the open tab.
pub const OPEN_TAB_ID: &str = "open-tab";
