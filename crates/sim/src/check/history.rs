//! Checks that the clients' calls were answered as a single store would have answered them.
//!
//! Only the start, end and answer of each call are used. Keys that no command uses together are checked separately,
//! each group on its own [`Line`].
//!
//! A refused call did not happen. A call that is open or ended as *unknown* may have happened. Local reads are left
//! out unless `reads=local` makes them the default. Watches and reads of old revisions are checked in
//! `revision_log.rs`.
//!
//! Every step is recorded, and replaying the steps gives the same verdict.

mod blame;
mod lines;
mod recent;
mod revision_log;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::changes::{Change, Changes, EntryEffect, commands, committed};
use super::finding::Finding;
use super::linearize::{CallId, Line, Model, Verdict};
use super::model::{ExpectedAnswer, State, StoreModel, reads_only};
use super::sparse_table::SparseTable;
use crate::raft::{Index, Term, Time};
use crate::sim::event::Outcome;
use crate::sim::settings::Reads;
use crate::sim::statement::{Given, Operation, ReadMode};
use crate::sim::watch::WatchEvent;
use crate::store::{Command, Response, WatchTarget};
use lines::{LineId, Lines};
use revision_log::RevisionLog;

/// The client number used for commands in the setup's logs.
const NOBODY: u32 = 0;

/// The calls so far, and what is known of them.
#[derive(Clone, Debug)]
pub struct History {
    beginning: Arc<Beginning>,
    lines: Lines,
    /// The open calls, at most one per client.
    open_calls: Vec<OpenCall>,
    revision_log: RevisionLog,
    /// Each step, with the number of the previous one of its line, if any.
    moments: SparseTable<(Moment, Option<u64>), 16>,
    count: u64,
}

/// The commands that were in the logs before the first call.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Beginning {
    /// The committed commands, in order.
    pub happened: Vec<Command>,
    /// The uncommitted commands, which may or may not take effect.
    pub may_happen: Vec<Command>,
}

/// A call that has not ended.
#[derive(Clone, Copy, Debug)]
struct OpenCall {
    call: CallId,
    line: LineId,
    /// The network made a copy of its request, which may arrive after the refusal of another.
    was_duplicated: bool,
}

/// A step of the history and its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    pub at: Time,
    pub step: Step,
}

/// One step of the history. Calls and watches are identified by client and number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// A client begins an operation under this `reads` setting.
    Begins { call: CallId, operation: Arc<Operation>, reads: Reads },
    /// The network makes a copy of the request.
    Copied { call: CallId },
    /// The operation ends.
    Ends { call: CallId, outcome: Outcome },
    /// The store gains a revision or compacts old ones. These steps are deferred until a client asks for a revision.
    Changed(Arc<Change>),
    /// The revisions can no longer be computed, so they aren't checked from here on.
    Unclear,
    /// A watch asks for the changes after a revision.
    Asks { watch: CallId, watched: WatchTarget, after: u64 },
    /// A watch receives an event.
    Heard { watch: CallId, heard: Arc<WatchEvent> },
}

impl Step {
    /// Whether checking this step needs the revisions.
    pub(super) fn asks_for_revisions(&self) -> bool {
        match self {
            Step::Begins { operation, .. } => revision_log::needs_revisions(operation),
            Step::Asks { .. } => true,
            _ => false,
        }
    }
}

impl From<EntryEffect> for Step {
    fn from(made: EntryEffect) -> Step {
        match made {
            EntryEffect::Change(change) => Step::Changed(change.into()),
            EntryEffect::Unclear => Step::Unclear,
        }
    }
}

/// How a call ends.
#[derive(Clone, Debug)]
enum CallEnd<'a> {
    Answered(&'a Response),
    Refused,
    Lost,
}

impl History {
    /// Creates a history that starts from the setup's logs.
    pub fn new(given: &[Given]) -> History {
        let (happened, may_happen) = sort_given(given);
        History::after(Beginning { happened: happened.into_iter().cloned().collect(), may_happen })
    }

    /// Creates a history that starts after these commands.
    pub fn after(beginning: Beginning) -> History {
        History::within(beginning, usize::MAX)
    }

    /// Like [`after`](History::after), but limits each search for an order to `steps`.
    pub fn within(beginning: Beginning, steps: usize) -> History {
        let beginning = Arc::new(beginning);
        let mut keys = State::default();
        beginning.happened.iter().for_each(|command| drop(StoreModel::step(&mut keys, command)));
        let mut history = History {
            beginning: beginning.clone(),
            lines: Lines::new(keys, steps),
            open_calls: Vec::new(),
            revision_log: RevisionLog::default(),
            moments: SparseTable::default(),
            count: 0,
        };
        let changes = Changes::of(&beginning.happened);
        changes.into_iter().for_each(|change| history.revision_log.changed(change.into()));
        for (number, command) in (1..).zip(&beginning.may_happen) {
            history.begin((NOBODY, number), command.clone());
            history.end((NOBODY, number), CallEnd::Lost);
        }
        history
    }

    /// Returns the commands from before the first call.
    pub fn beginning(&self) -> &Beginning {
        &self.beginning
    }

    /// Returns all recorded steps in order.
    pub fn moments(&self) -> impl Iterator<Item = &Moment> {
        self.moments.iter().map(|(_, (moment, _))| moment)
    }

    /// Records a step. Returns the violation if it causes one.
    pub fn take(&mut self, moment: Moment) -> Option<Finding> {
        let (mut sentence, mut line, mut broken) = (None, None, None);
        match &moment.step {
            Step::Begins { call, operation, reads } => {
                if is_ordered(operation, *reads) {
                    line = Some(self.begin(*call, operation.command.clone()));
                }
                self.revision_log.begin_call(*call, operation, *reads);
            }
            Step::Copied { call } => {
                if let Some(open) = self.open_calls.iter_mut().find(|open| open.call == *call) {
                    open.was_duplicated = true;
                    line = Some(open.line);
                }
            }
            Step::Ends { call, outcome } => {
                sentence = self.revision_log.end_call(*call, outcome);
                line = self.open_calls.iter().find(|open| open.call == *call).map(|open| open.line);
                broken = self.end(*call, CallEnd::of(outcome));
            }
            Step::Changed(change) => self.revision_log.changed(change.clone()),
            Step::Unclear => self.revision_log.is_disabled = true,
            Step::Asks { watch, watched, after } => {
                sentence = self.revision_log.check_watch_request(*watch, watched, *after)
            }
            Step::Heard { watch, heard } => sentence = self.revision_log.check_watch_event(*watch, heard),
        }
        let previous = line.and_then(|line| self.lines.add_step(line, self.count));
        *self.moments.slot(self.count) = Some((moment, previous));
        self.count += 1;
        sentence.map(Finding::WrongRevision).or_else(|| Some(blame::describe(self, broken?)))
    }

    /// Returns an up-to-date verdict. This can be slow if many calls overlap.
    pub fn verdict_now(&self) -> Verdict {
        self.lines.verdict(&Line::verdict_now).max(self.revision_log.verdict())
    }

    /// Returns an up-to-date verdict, for which each line may spend `steps`. With zero, it searches nothing.
    pub fn verdict_after(&self, steps: usize) -> Verdict {
        self.lines.verdict(&|line| line.verdict_after(steps)).max(self.revision_log.verdict())
    }

    /// Returns the latest verdict without searching. It may lag if many calls overlap.
    pub fn verdict(&self) -> Verdict {
        self.lines.verdict(&Line::verdict).max(self.revision_log.verdict())
    }

    /// Returns the latest revision and the oldest that can be read.
    pub fn revisions(&self) -> (u64, u64) {
        self.revision_log.revisions()
    }

    fn begin(&mut self, call: CallId, command: Command) -> LineId {
        let line = self.lines.line_for(&command);
        self.open_calls.push(OpenCall { call, line, was_duplicated: false });
        self.lines.update(line, |line| line.begin(call, Arc::new(command)));
        line
    }

    /// Ends a call. Returns its line if that has just stopped being linearizable.
    fn end(&mut self, call: CallId, event: CallEnd) -> Option<LineId> {
        let index = self.open_calls.iter().position(|open| open.call == call)?;
        let OpenCall { line, was_duplicated, .. } = self.open_calls.swap_remove(index);
        let event = event.unless_copied(was_duplicated);
        self.lines.update(line, |line| carry_out(line, call, &event)).then_some(line)
    }
}

/// Passes the end of a call to its line.
fn carry_out(line: &mut Line<StoreModel>, call: CallId, event: &CallEnd) {
    match event {
        CallEnd::Answered(response) => match ExpectedAnswer::from_response(response) {
            Some(expected) => line.answer(call, &expected),
            None => line.lose(call),
        },
        CallEnd::Refused => line.withdraw(call),
        CallEnd::Lost => line.lose(call),
    }
}

impl CallEnd<'_> {
    fn of(outcome: &Outcome) -> CallEnd<'_> {
        match outcome {
            Outcome::Answered(response) => CallEnd::Answered(response),
            Outcome::NotLeader | Outcome::Busy => CallEnd::Refused,
            Outcome::Unknown => CallEnd::Lost,
        }
    }

    /// Treats a refusal as an unknown outcome if the request was duplicated. `true-refusals` checks that case.
    fn unless_copied(self, copied: bool) -> Self {
        if copied && matches!(self, CallEnd::Refused) { CallEnd::Lost } else { self }
    }
}

/// Whether a read promises the latest state.
fn is_promised(operation: &Operation, reads: Reads) -> bool {
    operation.how != ReadMode::Local || reads == Reads::Local
}

/// Whether an operation takes part in the linearizability check.
fn is_ordered(operation: &Operation, reads: Reads) -> bool {
    use Command::{History, Unwatch, Watch};
    let of_revisions = matches!(operation.command, History { .. } | Watch { .. } | Unwatch);
    let of_the_latest = operation.revision.is_none() && !of_revisions;
    !reads_only(&operation.command) || is_promised(operation, reads) && of_the_latest
}

/// Splits the setup's commands into committed and uncommitted ones.
fn sort_given(given: &[Given]) -> (Vec<&Command>, Vec<Command>) {
    let (last, committed) = committed(given);
    let mut open: BTreeMap<(Index, Term), &Command> = BTreeMap::new();
    for (index, term, command) in given.iter().flat_map(commands).filter(|(index, ..)| *index > last) {
        // A read without an answer can be ignored, because it changes nothing.
        if !reads_only(command) {
            open.insert((index, term), command);
        }
    }
    (committed, open.into_values().cloned().collect())
}

#[cfg(test)]
mod revision_tests;
#[cfg(test)]
mod tests;
