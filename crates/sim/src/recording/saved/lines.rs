//! Stores a statement's [line](CommandLine) in a comment after that statement. So nobody who edits the file can part the
//! two, and a release that doesn't know the comment drops it.
//!
//! ```text
//! at 862ms/0 kill S4 # typed waited=12ms text="crash s4, s5"
//! at 862ms/1 kill S5 # typed continues
//! ```
//!
//! The first word is `typed`, `pressed`, `page` or `script`. `turn=2/7` says that the line joined the queue as number 7,
//! after two statements of that microsecond.

use crate::recording::{CommandLine, Timed};

/// Returns whether a statement's line is worth a comment.
pub(super) fn is_stored(act: &Timed) -> bool {
    act.line != CommandLine::default()
}

/// Returns what follows a recorded statement in its line of the script.
pub(super) fn write_after(act: &Timed) -> String {
    if is_stored(act) { act.line.write_comment() } else { String::new() }
}
