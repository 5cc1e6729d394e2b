//! The transcript's commands that have an answer, each with its statement and its replies.
//!
//! A command is identified by the number of its line, which counts dropped lines too and so never changes.

use std::ops::Range;
use std::rc::Rc;

use crate::model::console::ConsoleState;
use crate::model::console::line::{Line, LineContent};
use crate::sim::event::EventId;
use crate::sim::statement::Statement;

/// What the console keeps of a command besides its lines.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct CommandRecord {
    pub line: usize,
    /// The numbers of the lines that the command printed.
    replies: Range<usize>,
    statement: Option<Statement>,
    real_reply: Option<String>,
    details: CommandDetails,
}

/// What a command's lines don't say.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CommandDetails {
    /// The text that was typed, if the page has rewritten it.
    pub typed: Option<String>,
    /// Whether the command comes from a run that was opened.
    pub is_reopened: bool,
    /// Whether the command has several statements, of which some have run and others were refused.
    pub is_partly_done: bool,
    /// Which of its client's requests a reopened request is, counting from 1.
    pub sequence: Option<u64>,
    /// The rows of the answer, with the headings first; empty unless it is a table.
    pub table: Vec<Vec<String>>,
}

/// A command that was run or refused.
#[derive(Clone, Copy)]
pub struct IssuedCommand<'a> {
    /// The number of its line.
    pub number: usize,
    pub is_newest: bool,
    pub line: &'a Line,
    pub details: &'a CommandDetails,
    /// The number of the first of `replies`.
    pub first_reply: usize,
    /// The lines that the command printed.
    pub replies: &'a [Line],
    /// `None` unless the command is a single statement.
    pub statement: Option<&'a Statement>,
    /// What real servers answered; `None` until they have, and in a simulation.
    pub real_reply: Option<&'a str>,
}

impl IssuedCommand<'_> {
    /// Returns whether the command comes after the playhead. A question to the page does if its answer does.
    pub fn is_later(&self) -> bool {
        self.line.later || self.answer_of_page().is_some_and(|reply| reply.later)
    }

    /// Returns whether a change earlier in the run has undone the command.
    pub fn is_undone(&self) -> bool {
        self.line.undone || self.answer_of_page().is_some_and(|reply| reply.undone)
    }

    fn answer_of_page(&self) -> Option<&Line> {
        self.replies.first().filter(|_| matches!(self.line.words, LineContent::Asked(_)))
    }
}

impl ConsoleState {
    /// Lists the command in this line, unless it is a caption that was accepted. Call this after running the command:
    /// an undo step copies the console while the command runs, and must not list it.
    pub fn record_command(&mut self, line: usize, statement: Option<Statement>) {
        self.record_with_details(line, statement, CommandDetails::default());
    }

    /// Like [`ConsoleState::record_command`], with what the command's lines don't say.
    pub fn record_with_details(
        &mut self,
        line: usize,
        statement: Option<Statement>,
        details: CommandDetails,
    ) {
        let is_caption = matches!(statement, Some(Statement::Note(_))) && self.has_succeeded(line);
        let first = self.first_line_of_run.max(self.gone);
        self.commands.retain(|command| command.line >= first);
        if line >= first && !is_caption {
            let replies = self.first_reply_to(line)..self.total_lines();
            let position = self.commands.partition_point(|command| command.line < line);
            self.commands.insert(
                position,
                Rc::new(CommandRecord { line, replies, statement, real_reply: None, details }),
            );
        }
    }

    /// Returns whether the command in this line, which has just run, printed no error.
    pub fn has_succeeded(&self, line: usize) -> bool {
        self.has_no_error_since(self.first_reply_to(line))
    }

    /// Skips the lines of other commands that ran meanwhile, such as those that waited until a `run`.
    fn first_reply_to(&self, line: usize) -> usize {
        self.commands.last().map_or(0, |command| command.replies.end).max(line + 1)
    }

    /// Treats all commands so far as those of a run that was opened. The field doesn't show them beside a story.
    pub fn mark_as_reopened(&mut self) {
        for command in &mut self.commands {
            Rc::make_mut(command).details.is_reopened = true;
        }
    }

    /// Gives the reply of real servers to the commands with this statement that have none yet.
    pub fn record_real_reply(&mut self, statement: &Statement, reply: &str) {
        for command in &mut self.commands {
            if command.statement.as_ref() == Some(statement) && command.real_reply.is_none() {
                Rc::make_mut(command).real_reply = Some(reply.into());
            }
        }
    }

    /// Returns the commands up to the playhead that haven't been undone, oldest first.
    pub fn issued_commands(&self) -> Vec<IssuedCommand<'_>> {
        let commands = self.commands.iter().filter_map(|command| self.find_lines(command));
        commands.filter(|command| !command.is_later() && !command.is_undone()).collect()
    }

    /// Returns the command in the line with this number; `None` if that line has no command with an answer.
    pub fn find_command(&self, number: usize) -> Option<IssuedCommand<'_>> {
        let position = self.commands.binary_search_by_key(&number, |command| command.line).ok()?;
        self.find_lines(&self.commands[position])
    }

    /// Returns a command with its lines; `None` if they were dropped.
    fn find_lines<'a>(&'a self, command: &'a CommandRecord) -> Option<IssuedCommand<'a>> {
        Some(IssuedCommand {
            number: command.line,
            is_newest: self.commands.last().is_some_and(|last| last.line == command.line),
            details: &command.details,
            first_reply: command.replies.start,
            line: self.lines.get(command.line.checked_sub(self.gone)?)?,
            replies: self.lines.get(command.replies.start - self.gone..command.replies.end - self.gone)?,
            statement: command.statement.as_ref(),
            real_reply: command.real_reply.as_deref(),
        })
    }

    /// Shifts the ids of the events after `last`, because a caption was added (1) or deleted (-1) there.
    pub fn renumber_after(&mut self, last: EventId, by: i64) {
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
