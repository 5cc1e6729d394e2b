//! What the page has yet to do in one branch of a run: the commands that wait for their turn, and the servers to switch off.
//!
//! None of it is in the recording. So each branch and each undo step keeps its own [`Queue`], and copies share their memory.

use std::collections::VecDeque;
use std::collections::vec_deque::Iter;
use std::rc::Rc;

use crate::raft::{Micros, ServerId, Time};
use crate::recording::{CommandLine, Recording, Turn};
use crate::sim::statement::Statement;
use crate::store::shown;
use crate::timeline::Timeline;
use crate::words::language::phrase;

/// The identity of a waiting command. A later command has a higher one.
pub type WaitingId = usize;

/// A command that waits for its turn.
#[derive(Clone, Debug, PartialEq)]
pub struct Waiting {
    pub id: WaitingId,
    pub statement: Statement,
    /// Who made the command, and how it was spelt.
    pub line: CommandLine,
    pub entered_at: Time,
    /// The paste of which this command completes a line; `None` for any other command.
    paste: Option<WaitingId>,
}

impl Waiting {
    /// Returns the server that the command adds; `None` for any other command.
    pub(crate) fn added_server(&self) -> Option<ServerId> {
        if let Statement::Add { server, .. } = self.statement { Some(server) } else { None }
    }
}

/// A paste of which some lines still wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WaitingPaste {
    /// The id of its last waiting command.
    pub id: WaitingId,
    /// The numbers of its lines that have run, and that wait.
    pub ran: usize,
    pub waiting: usize,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Queue {
    /// The waiting commands, oldest first.
    commands: Rc<VecDeque<Waiting>>,
    pastes: Vec<WaitingPaste>,
    next_id: WaitingId,
    /// The servers to switch off once their removal is saved.
    pub leaving: Vec<ServerId>,
    /// The end of a branch that was opened from storage or a link; `None` once it plays on from there. `leaving` isn't
    /// stored, so it is then found from the removals that were under way.
    pub reopened_at: Option<Time>,
}

impl Queue {
    pub fn len(&self) -> usize {
        self.commands.len()
    }

    /// Returns whether no command waits.
    pub fn is_empty(&self) -> bool {
        self.commands.is_empty()
    }

    pub fn commands(&self) -> Iter<'_, Waiting> {
        self.commands.iter()
    }

    /// Returns the commands that had been entered at the playhead, oldest first. In the past, the others are still to come.
    pub fn entered(&self, timeline: &Timeline) -> Iter<'_, Waiting> {
        let player = timeline.player();
        let playhead = (timeline.now(), player.executed_statement_count());
        let is_entered = |Waiting { entered_at, line, .. }: &Waiting| {
            timeline.is_present()
                || (*entered_at, count_recorded_before(player.recording(), *entered_at, line.turn))
                    <= playhead
        };
        self.commands.range(..self.commands.partition_point(is_entered))
    }

    pub fn statements(&self) -> impl DoubleEndedIterator<Item = &Statement> {
        self.commands.iter().map(|waiting| &waiting.statement)
    }

    /// Returns the waiting statements as a script has them, oldest first.
    #[cfg(test)]
    pub fn print(&self) -> Vec<String> {
        self.statements().map(Statement::to_string).collect()
    }

    pub fn get(&self, id: WaitingId) -> Option<&Waiting> {
        self.commands.get(self.position_of(id)?)
    }

    /// Returns the id that the next waiting command will get.
    pub fn next_id(&self) -> WaitingId {
        self.next_id
    }

    pub fn push(&mut self, statement: Statement, line: CommandLine, entered_at: Time) {
        // A command from a saved run keeps its number, so that later commands get higher ones.
        self.next_id = self.next_id.max(line.turn.map_or(0, |turn| turn.number as usize));
        Rc::make_mut(&mut self.commands).push_back(Waiting {
            id: self.next_id,
            statement,
            line,
            entered_at,
            paste: None,
        });
        self.next_id += 1;
    }

    /// Takes a command out, to run it or to cancel it. Returns `None` if it no longer waits.
    pub fn remove(&mut self, id: WaitingId, will_run: bool) -> Option<Waiting> {
        let position = self.position_of(id)?;
        let waiting = Rc::make_mut(&mut self.commands).remove(position)?;
        if let Some(paste) = self.pastes.iter_mut().find(|paste| Some(paste.id) == waiting.paste) {
            paste.waiting -= 1;
            paste.ran += usize::from(will_run);
        }
        Some(waiting)
    }

    fn position_of(&self, id: WaitingId) -> Option<usize> {
        self.commands.binary_search_by_key(&id, |waiting| waiting.id).ok()
    }

    /// Begins to count the lines of a paste. `last_ids` has the last command of each line that had to wait. Returns false if
    /// none of those still waits.
    pub(crate) fn add_paste(&mut self, lines: usize, last_ids: &[WaitingId]) -> bool {
        let positions: Vec<usize> = last_ids.iter().filter_map(|id| self.position_of(*id)).collect();
        let Some(id) = positions.last().map(|last| self.commands[*last].id) else { return false };
        let commands = Rc::make_mut(&mut self.commands);
        positions.iter().for_each(|position| commands[*position].paste = Some(id));
        self.pastes.push(WaitingPaste { id, ran: lines - positions.len(), waiting: positions.len() });
        true
    }

    pub fn pastes(&self) -> &[WaitingPaste] {
        &self.pastes
    }

    /// Forgets a paste of which no line waits any more, and returns the number of its lines that have run.
    pub(crate) fn take_finished_paste(&mut self) -> Option<usize> {
        let position = self.pastes.iter().position(|paste| paste.waiting == 0)?;
        Some(self.pastes.remove(position).ran)
    }

    /// Says that the waiting commands are dropped; `None` if none waits.
    pub(crate) fn describe_dropping(&self) -> Option<String> {
        let first = shown::line(&self.statements().next()?.to_string());
        Some(phrase!("result.dropped", n = self.len(), command = first).to_string())
    }
}

/// Returns the number of statements that had been recorded when a line joined the queue. Without a `turn`, the line comes
/// last in its microsecond.
pub(crate) fn count_recorded_before(recording: &Recording, entered_at: Time, turn: Option<Turn>) -> usize {
    let end = recording.count_before(entered_at + Micros(1));
    let Some(Turn { after, .. }) = turn else { return end };
    let start = recording.count_before(entered_at);
    let mut earlier =
        (start..end).filter(|position| !matches!(recording.acts[*position].statement, Statement::Note(_)));
    (after as usize)
        .checked_sub(1)
        .map_or(start, |last| earlier.nth(last).map_or(end, |position| position + 1))
}
