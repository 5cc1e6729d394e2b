//! How a statement came into a run: who made it, how it was spelt, and when it was entered.

use crate::raft::Micros;

/// The line by which a statement was entered.
///
/// Each recorded statement has one, so whatever copies, cuts or edits a recording keeps the lines in step. A line never
/// changes how a run plays. The default is the line of a statement of which nothing more is known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandLine {
    pub author: Author,
    /// The text as it was entered; `None` if that is how the statement is printed anyway.
    pub text: Option<String>,
    /// How long the line waited for its turn before the statement ran.
    pub waited: Micros,
    /// Whether the statement belongs to the line of the statement before it, as the second of `kill S4 S5` does. The
    /// line's first statement has its text.
    pub continues: bool,
}

/// Who made a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Author {
    /// A script, a story or a search. Also the author of all lines in a run that was stored without them.
    #[default]
    Script,
    /// The visitor, by typing or pasting.
    Typed,
    /// The visitor, with a button, a key or a gesture.
    Pressed,
    /// The page itself, as when it switches a removed server off.
    Page,
}

impl CommandLine {
    /// Creates a line that has the usual spelling, and hasn't waited.
    pub fn by(author: Author) -> CommandLine {
        CommandLine { author, ..CommandLine::default() }
    }
}
