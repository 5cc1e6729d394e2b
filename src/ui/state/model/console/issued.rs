//! The transcript's commands that have an answer under the field, each with its statement and its replies.
//!
//! A command is identified by the number of its line, which counts dropped lines too and so never changes.

use std::ops::Range;
use std::rc::Rc;

use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::ui::state::model::console::ConsoleState;
use crate::ui::state::model::console::line::{Line, LineContent};

/// What the console keeps of a command besides its lines.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct CommandRecord {
    pub line: usize,
    /// The numbers of the lines that the command printed.
    replies: Range<usize>,
    statement: Option<Statement>,
    real_reply: Option<String>,
}

/// A command that was run or refused.
#[derive(Clone, Copy)]
pub(crate) struct IssuedCommand<'a> {
    pub line: &'a Line,
    /// The lines that the command printed.
    pub replies: &'a [Line],
    /// `None` unless the command is a single statement.
    pub statement: Option<&'a Statement>,
    /// What real servers answered; `None` until they have, and in a simulation.
    pub real_reply: Option<&'a str>,
}

impl ConsoleState {
    /// Lists the command in this line, unless it is a caption that was accepted. Call this after running the command:
    /// an undo step copies the console while the command runs, and must not list it.
    pub(crate) fn record_command(&mut self, line: usize, statement: Option<Statement>) {
        let is_caption = matches!(statement, Some(Statement::Note(_))) && self.has_succeeded(line);
        let first = self.first_line_of_run.max(self.gone);
        self.commands.retain(|command| command.line >= first);
        if line >= first && !is_caption {
            let replies = self.first_reply_to(line)..self.total_lines();
            let position = self.commands.partition_point(|command| command.line < line);
            self.commands
                .insert(position, Rc::new(CommandRecord { line, replies, statement, real_reply: None }));
        }
    }

    /// Returns whether the command in this line, which has just run, printed no error.
    pub(crate) fn has_succeeded(&self, line: usize) -> bool {
        self.has_no_error_since(self.first_reply_to(line))
    }

    /// Skips the lines of other commands that ran meanwhile, such as those that waited until a `run`.
    fn first_reply_to(&self, line: usize) -> usize {
        self.commands.last().map_or(0, |command| command.replies.end).max(line + 1)
    }

    /// Gives the reply of real servers to the commands with this statement that have none yet.
    pub(crate) fn record_real_reply(&mut self, statement: &Statement, reply: &str) {
        for command in &mut self.commands {
            if command.statement.as_ref() == Some(statement) && command.real_reply.is_none() {
                Rc::make_mut(command).real_reply = Some(reply.into());
            }
        }
    }

    /// Returns the commands up to the playhead that haven't been undone, oldest first.
    pub(crate) fn issued_commands(&self) -> Vec<IssuedCommand<'_>> {
        let commands = self.commands.iter().filter_map(|command| self.find_lines(command));
        commands.filter(|command| !command.line.later && !command.line.undone).collect()
    }

    /// Returns a command with its lines; `None` if they were dropped.
    fn find_lines<'a>(&'a self, command: &'a CommandRecord) -> Option<IssuedCommand<'a>> {
        Some(IssuedCommand {
            line: self.lines.get(command.line.checked_sub(self.gone)?)?,
            replies: self.lines.get(command.replies.start - self.gone..command.replies.end - self.gone)?,
            statement: command.statement.as_ref(),
            real_reply: command.real_reply.as_deref(),
        })
    }

    /// Shifts the ids of the events after `last`, because a caption was added (1) or deleted (-1) there.
    pub(crate) fn renumber_after(&mut self, last: EventId, by: i64) {
        let shift = |event: &mut EventId| {
            if *event > last {
                event.0 = event.0.saturating_add_signed(by);
            }
        };
        shift(&mut self.event);
        for line in &mut self.lines {
            shift(&mut line.event);
            if let LineContent::Answer { said, .. } = &mut line.words {
                said.change.iter_mut().for_each(shift);
            }
        }
    }
}
