//! Keeps what the console has printed in one branch, in step with that branch's recording.

use std::rc::Rc;

use crate::features::commands::console::line::{
    CommandReply, Entry, EntryContent, LineContent, Position, Unrecorded,
};
use crate::recording::CommandLine;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;

/// The number of entries that are kept. Older ones are dropped.
const MAX_ENTRIES: usize = 300;

/// What *Commands* lists besides the recording's lines, and which of those lines it lists.
///
/// No entry stands for a recorded statement, so none can disagree with the recording. The default lists all lines, as those
/// of a run that was opened.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Output {
    /// The entries in the order of their `position.recorded`.
    entries: Vec<Entry>,
    next_id: usize,
    /// The position of the first statement that is listed. Earlier ones were cleared, or have set up a story or a lesson.
    first_listed: usize,
    /// The position of the first statement that was entered since the run was opened; `None` if none was.
    first_entered: Option<usize>,
}

/// A place among the entries, for a command that is listed above what it prints or releases.
#[derive(Clone, Copy)]
pub struct Slot {
    position: Position,
    next_id: usize,
}

/// A command that only the branch has from which a new one has forked.
pub struct LeftCommand {
    /// The number of statements that were recorded before it.
    pub recorded: usize,
    /// Its id in the queue; `None` if it has run.
    pub waiting_id: Option<usize>,
    pub command: Unrecorded,
}

impl Output {
    /// Returns the entries, oldest first.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Returns the id that the next entry will get.
    pub fn next_id(&self) -> usize {
        self.next_id
    }

    pub(crate) fn first_listed(&self) -> usize {
        self.first_listed
    }

    /// Returns whether the statement at this position comes from a run that was opened.
    pub fn is_reopened(&self, statement: usize) -> bool {
        self.first_entered.is_none_or(|first| statement < first)
    }

    pub fn print(&mut self, position: Position, line: LineContent) {
        self.insert(self.find_end(position), EntryContent::Output(line));
    }

    /// Returns the slot after all entries so far.
    pub(crate) fn find_end(&self, position: Position) -> Slot {
        Slot { position, next_id: self.next_id }
    }

    pub(crate) fn add_command(&mut self, slot: Slot, command: Unrecorded) {
        self.insert(slot, EntryContent::Command(Rc::new(command)));
    }

    fn insert(&mut self, Slot { position, next_id }: Slot, content: EntryContent) {
        let is_later = |entry: &Entry| entry.id >= next_id || entry.position.recorded > position.recorded;
        self.insert_before(&is_later, position, content);
    }

    fn insert_before(
        &mut self,
        is_later: &dyn Fn(&Entry) -> bool,
        position: Position,
        content: EntryContent,
    ) {
        let index = self.entries.iter().rposition(|entry| !is_later(entry)).map_or(0, |last| last + 1);
        let entry = Entry { id: self.next_id, position, is_undone: false, is_reopened: false, content };
        self.entries.insert(index, entry);
        self.next_id += 1;
        self.entries.drain(..self.entries.len().saturating_sub(MAX_ENTRIES));
    }

    /// Removes all entries, and lists the statements from this position on.
    pub fn clear(&mut self, first_listed: usize) {
        *self = Output { next_id: self.next_id, first_listed, ..Output::default() };
    }

    /// Treats all lines so far as those of a run that was opened. The field doesn't show them beside a story.
    pub(crate) fn mark_as_reopened(&mut self) {
        self.first_entered = None;
        self.entries.iter_mut().for_each(|entry| entry.is_reopened = true);
    }

    /// Notes that a new line begins at this position of the recording, and has replaced all later statements.
    pub(crate) fn enter_at(&mut self, statement: usize) {
        self.first_listed = self.first_listed.min(statement);
        self.first_entered = Some(self.first_entered.map_or(statement, |first| first.min(statement)));
        for Entry { position, .. } in &mut self.entries {
            position.executed = position.executed.min(statement);
            position.recorded = position.recorded.min(statement);
        }
    }

    /// Notes that a statement with this event was inserted (1) or deleted (-1) at this position of the recording.
    pub(crate) fn shift_after(&mut self, statement: usize, event: EventId, by: isize) {
        for entry in self.entries.iter_mut().filter(|entry| entry.position.event >= event) {
            entry.position.event.0 = entry.position.event.0.saturating_add_signed(by as i64);
        }
        let counts =
            self.entries.iter_mut().flat_map(|it| [&mut it.position.executed, &mut it.position.recorded]);
        for count in counts.chain([&mut self.first_listed]).chain(&mut self.first_entered) {
            if *count > statement {
                *count = count.saturating_add_signed(by);
            }
        }
    }

    /// Strikes out what comes after the playhead, because a new branch begins there. `lines` are the commands that only
    /// the old branch has, with the waiting ones first.
    pub(crate) fn strike_out_after(&mut self, playhead: Position, lines: Vec<LeftCommand>) {
        let first_new = self.next_id;
        for LeftCommand { recorded, waiting_id, command } in lines {
            let place = (recorded, waiting_id.unwrap_or(usize::MAX));
            let is_later = |entry: &Entry| (entry.position.recorded, entry.position.next_waiting) > place;
            self.insert_before(
                &is_later,
                Position { recorded, ..playhead },
                EntryContent::Command(Rc::new(command)),
            );
        }
        for entry in &mut self.entries {
            entry.is_undone |= entry.id >= first_new || entry.is_after(playhead);
        }
    }

    /// Removes what comes after the playhead.
    pub(crate) fn remove_after(&mut self, playhead: Position) {
        self.entries.retain(|entry| !entry.is_after(playhead));
    }

    /// Gives the reply of real servers to the commands with this statement that have none yet.
    pub(crate) fn record_real_reply(&mut self, statement: &Statement, reply: &str) {
        for entry in &mut self.entries {
            if let EntryContent::Command(command) = &mut entry.content
                && awaits_reply(command, statement)
            {
                Rc::make_mut(command).reply = CommandReply::Sent(Some(reply.into()));
            }
        }
    }

    /// Takes back a statement that was meant for real servers, and returns its line; `None` if it isn't listed.
    pub(crate) fn take_unanswered(&mut self, statement: &Statement) -> Option<CommandLine> {
        let (index, line) =
            self.entries.iter().enumerate().find_map(|(index, entry)| match &entry.content {
                EntryContent::Command(it) if awaits_reply(it, statement) => {
                    Some((index, CommandLine { text: it.text.clone(), ..CommandLine::by(it.author) }))
                }
                EntryContent::Command(_) | EntryContent::Output(_) => None,
            })?;
        self.entries.remove(index);
        Some(line)
    }
}

fn awaits_reply(command: &Unrecorded, statement: &Statement) -> bool {
    command.reply == CommandReply::Sent(None) && command.statement.as_ref() == Some(statement)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Time;

    fn remark(output: &mut Output, at: u64) {
        output.print(Position { at: Time(at), ..Position::default() }, LineContent::Remark(String::new()));
    }

    #[test]
    fn changing_the_past_undoes_later_entries() {
        let mut output = Output::default();
        remark(&mut output, 1);
        remark(&mut output, 3);
        output.strike_out_after(Position { at: Time(2), ..Position::default() }, Vec::new());
        assert_eq!(Vec::from_iter(output.entries().iter().map(|entry| entry.is_undone)), [false, true]);
    }

    #[test]
    fn oldest_entries_are_dropped() {
        let mut output = Output::default();
        (0..MAX_ENTRIES + 3).for_each(|_| remark(&mut output, 0));
        assert_eq!((output.entries().len(), output.entries()[0].id), (MAX_ENTRIES, 3));
    }
}
