//! What the console prints beside the recording: help, remarks, and the commands that have left no statement.

use std::fmt;
use std::rc::Rc;

use crate::raft::Time;
use crate::recording::{Author, Player};
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::timeline::last_statement::last_event_id;

/// Something that the console has printed, and its place in the run.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// A number that no other entry of the branch has. A newer entry has a higher one.
    pub id: usize,
    pub position: Position,
    /// Whether a change earlier in the run has undone it.
    pub is_undone: bool,
    /// Whether it was printed before the run was last opened as a story.
    pub is_reopened: bool,
    pub content: EntryContent,
}

/// Where the playhead was when something was printed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Position {
    pub at: Time,
    /// The latest event, which orders the entry among elections at the same time.
    pub event: EventId,
    /// The number of statements up to the playhead.
    pub executed: usize,
    /// The number of all statements, including later ones. The entry is listed below them.
    pub recorded: usize,
    /// The id that the next waiting command was going to get. The entry is listed below the earlier ones.
    pub next_waiting: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub enum EntryContent {
    Command(Rc<Unrecorded>),
    Output(LineContent),
}

/// A line that is no part of a command's answer.
#[derive(Clone, Debug, PartialEq)]
pub enum LineContent {
    /// The reason why something was refused.
    Refused(String),
    /// An error message, for example about a paste.
    Error(String),
    Help(String),
    /// An informational message.
    Remark(String),
}

/// A command that has no statement in the branch's recording.
#[derive(Clone, Debug, PartialEq)]
pub struct Unrecorded {
    pub author: Author,
    /// The text as it was entered; `None` if that is how `statement` is printed.
    pub text: Option<String>,
    /// `None` unless the command is a single statement.
    pub statement: Option<Statement>,
    /// Whether it is a command to the page, such as `go` or `status`.
    pub is_for_page: bool,
    pub reply: CommandReply,
}

/// What became of an [`Unrecorded`] command.
#[derive(Clone, Debug, PartialEq)]
pub enum CommandReply {
    /// It needs no answer, as `run 1s` doesn't, or it is only in the branch that was left.
    None,
    Done,
    Remark(String),
    /// The rows of a table, with the headings first, and the same as text.
    Table(Vec<Vec<String>>, String),
    Refused(String),
    /// Time has passed or some of its statements have run, and the rest was refused for this reason.
    PartlyRefused(String),
    /// It can't be read. A syntax error has a position.
    Mistake(Option<ErrorSpan>, String),
    /// It has gone to real servers. Their answer is `None` until it arrives.
    Sent(Option<String>),
}

/// The position of an error in a typed line, in characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ErrorSpan {
    /// The first column is 1.
    pub column: usize,
    pub length: usize,
}

impl Position {
    /// Returns the position of a playhead that shows the time `at`.
    pub fn of(player: &Player, at: Time) -> Position {
        let executed = player.executed_statement_count();
        Position {
            at,
            event: last_event_id(player),
            executed,
            recorded: player.recording().acts.len(),
            next_waiting: 0,
        }
    }
}

impl Unrecorded {
    /// Creates a command that is no statement.
    pub fn of_text(author: Author, text: &str, reply: CommandReply) -> Unrecorded {
        Unrecorded { author, text: Some(text.into()), statement: None, is_for_page: false, reply }
    }

    /// Creates a typed command to the page.
    pub(crate) fn for_page(text: &str, reply: CommandReply) -> Unrecorded {
        Unrecorded { is_for_page: true, ..Unrecorded::of_text(Author::Typed, text, reply) }
    }
}

impl Entry {
    /// Returns whether the entry comes after the playhead. A command that says nothing about the run never does.
    pub(crate) fn is_after(&self, playhead: Position) -> bool {
        let is_about_run = match &self.content {
            EntryContent::Command(command) => match command.reply {
                CommandReply::Mistake(..) => false,
                CommandReply::Remark(_) | CommandReply::Table(..) => true,
                CommandReply::None
                | CommandReply::Done
                | CommandReply::Refused(_)
                | CommandReply::PartlyRefused(_)
                | CommandReply::Sent(_) => !command.is_for_page,
            },
            EntryContent::Output(line) => !matches!(line, LineContent::Error(_)),
        };
        is_about_run && (self.position.at > playhead.at || self.position.executed > playhead.executed)
    }
}

impl fmt::Display for LineContent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (LineContent::Refused(text)
        | LineContent::Error(text)
        | LineContent::Help(text)
        | LineContent::Remark(text)) = self;
        f.write_str(text)
    }
}
