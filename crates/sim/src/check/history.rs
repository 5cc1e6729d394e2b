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
use crate::store::{Bytes, Command, Response, WatchTarget};
use revision_log::RevisionLog;

/// The maximum number of worlds explored for one answer. Beyond it the verdict is *not decided*.
const BUDGET: usize = 4_000;

/// The client number used for commands in the setup's logs.
const NOBODY: u32 = 0;

/// The calls so far, and what is known of them.
#[derive(Clone, Debug)]
pub struct History {
    beginning: Arc<Beginning>,
    /// What the store held at the start.
    initial_keys: Arc<State>,
    lines: Vec<Arc<Line<StoreModel>>>,
    line_of: Arc<BTreeMap<Bytes, usize>>,
    /// The line for all present and future keys, once a command such as `KEYS` has read them all.
    all_keys_line: Option<usize>,
    /// The open calls, at most one per client.
    open_calls: Vec<OpenCall>,
    revision_log: RevisionLog,
    moments: SparseTable<Moment, 16>,
    count: u64,
    /// An additional limit on the steps of each search for an order.
    steps: usize,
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
    line: usize,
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

/// An event in the life of a call.
#[derive(Clone, Debug)]
enum CallEvent<'a> {
    Begins(Arc<Command>),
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
        let mut history = History {
            beginning: beginning.clone(),
            initial_keys: Arc::default(),
            lines: Vec::new(),
            line_of: Arc::default(),
            all_keys_line: None,
            open_calls: Vec::new(),
            revision_log: RevisionLog::default(),
            moments: SparseTable::default(),
            count: 0,
            steps,
        };
        let mut keys = State::new();
        beginning.happened.iter().for_each(|command| drop(StoreModel::step(&mut keys, command)));
        let changes = Changes::of(&beginning.happened);
        changes.into_iter().for_each(|change| history.revision_log.changed(change.into()));
        history.initial_keys = Arc::new(keys);
        for (number, command) in (1..).zip(&beginning.may_happen) {
            history.begin((NOBODY, number), command.clone());
            history.end((NOBODY, number), CallEvent::Lost);
        }
        history
    }

    /// Returns the commands from before the first call.
    pub fn beginning(&self) -> &Beginning {
        &self.beginning
    }

    /// Returns all recorded steps in order.
    pub fn moments(&self) -> impl Iterator<Item = &Moment> {
        self.moments.iter().map(|(_, moment)| moment)
    }

    /// Records a step. Returns the violation if it causes one.
    pub fn take(&mut self, moment: Moment) -> Option<Finding> {
        let (mut sentence, mut broken) = (None, None);
        match &moment.step {
            Step::Begins { call, operation, reads } => {
                if is_ordered(operation, *reads) {
                    self.begin(*call, operation.command.clone());
                }
                self.revision_log.begin_call(*call, operation, *reads);
            }
            Step::Copied { call } => {
                let copied = self.open_calls.iter_mut().find(|open| open.call == *call);
                copied.into_iter().for_each(|open| open.was_duplicated = true);
            }
            Step::Ends { call, outcome } => {
                sentence = self.revision_log.end_call(*call, outcome);
                broken = self.end(*call, CallEvent::of(outcome));
            }
            Step::Changed(change) => self.revision_log.changed(change.clone()),
            Step::Unclear => self.revision_log.is_disabled = true,
            Step::Asks { watch, watched, after } => {
                sentence = self.revision_log.check_watch_request(*watch, watched, *after)
            }
            Step::Heard { watch, heard } => sentence = self.revision_log.check_watch_event(*watch, heard),
        }
        *self.moments.slot(self.count) = Some(moment);
        self.count += 1;
        sentence.map(Finding::WrongRevision).or_else(|| Some(blame::describe(self, broken?)))
    }

    /// Returns an up-to-date verdict. This can be slow if many calls overlap.
    pub fn verdict_now(&self) -> Verdict {
        let lines = self.lines.iter().map(|line| line.verdict_now());
        lines.chain([self.revision_log.verdict()]).max().unwrap_or(Verdict::Linearizable)
    }

    /// Returns the verdict after searching at most `steps` steps per line.
    pub fn verdict_after(&self, steps: usize) -> Verdict {
        let lines = self.lines.iter().map(|line| line.verdict_after(steps));
        lines.chain([self.revision_log.verdict()]).max().unwrap_or(Verdict::Linearizable)
    }

    /// Returns the latest verdict without searching. It may lag if many calls overlap.
    pub fn verdict(&self) -> Verdict {
        let lines = self.lines.iter().map(|line| line.verdict());
        lines.chain([self.revision_log.verdict()]).max().unwrap_or(Verdict::Linearizable)
    }

    /// Returns the latest revision and the oldest that can be read.
    pub fn revisions(&self) -> (u64, u64) {
        self.revision_log.revisions()
    }

    fn begin(&mut self, call: CallId, command: Command) {
        let line = if command.reads_all_keys() { self.whole_line() } else { self.line_for(command.keys()) };
        self.open_calls.push(OpenCall { call, line, was_duplicated: false });
        Arc::make_mut(&mut self.lines[line]).begin(call, Arc::new(command));
    }

    /// Ends a call. Returns its line if that has just stopped being linearizable.
    fn end(&mut self, call: CallId, event: CallEvent) -> Option<usize> {
        let index = self.open_calls.iter().position(|open| open.call == call)?;
        let OpenCall { line: number, was_duplicated: copied, .. } = self.open_calls.swap_remove(index);
        let line = Arc::make_mut(&mut self.lines[number]);
        let before = line.verdict();
        carry_out(line, call, &event.unless_copied(copied));
        let broken = line.verdict() == Verdict::NotLinearizable && before != Verdict::NotLinearizable;
        broken.then_some(number)
    }

    /// Returns the line for these keys, merging lines if necessary.
    fn line_for<'a>(&mut self, keys: impl IntoIterator<Item = &'a Bytes>) -> usize {
        let mut line = None;
        for key in keys {
            let other = self.line_of_key(key);
            line = Some(match line {
                Some(line) if line != other => self.join(line, other),
                _ => other,
            });
        }
        line.expect("a command names a key")
    }

    /// Merges all lines into one, which also covers keys that appear later.
    fn whole_line(&mut self) -> usize {
        if let Some(line) = self.all_keys_line {
            return line;
        }
        let keys: Vec<Bytes> = self.initial_keys.keys().chain(self.line_of.keys()).cloned().collect();
        let line = if keys.is_empty() { self.new_line(State::new()) } else { self.line_for(&keys) };
        self.all_keys_line = Some(line);
        line
    }

    fn line_of_key(&mut self, key: &Bytes) -> usize {
        if let Some(line) = self.line_of.get(key) {
            return *line;
        }
        if let Some(line) = self.all_keys_line {
            Arc::make_mut(&mut self.line_of).insert(key.clone(), line);
            return line;
        }
        let state = self.initial_keys.get_key_value(key).map(|(key, held)| (key.clone(), held.clone()));
        let line = self.new_line(state.into_iter().collect());
        Arc::make_mut(&mut self.line_of).insert(key.clone(), line);
        line
    }

    fn new_line(&mut self, state: State) -> usize {
        self.lines.push(Arc::new(Line::new(state, BUDGET).within(self.steps)));
        self.lines.len() - 1
    }

    fn join(&mut self, line: usize, other: usize) -> usize {
        let empty = Arc::new(Line::new(State::new(), BUDGET));
        let joined = std::mem::replace(&mut self.lines[other], empty);
        let both = |left: &State, right: &State| left.clone().into_iter().chain(right.clone()).collect();
        Arc::make_mut(&mut self.lines[line]).join(Arc::unwrap_or_clone(joined), both);
        let open_calls = self.open_calls.iter_mut().map(|call| &mut call.line);
        let lines = Arc::make_mut(&mut self.line_of).values_mut().chain(open_calls);
        lines.filter(|number| **number == other).for_each(|number| *number = line);
        line
    }
}

/// Passes an event of a call to its line.
fn carry_out(line: &mut Line<StoreModel>, call: CallId, event: &CallEvent) {
    match event {
        CallEvent::Begins(command) => line.begin(call, command.clone()),
        CallEvent::Answered(response) => match ExpectedAnswer::from_response(response) {
            Some(expected) => line.answer(call, &expected),
            None => line.lose(call),
        },
        CallEvent::Refused => line.withdraw(call),
        CallEvent::Lost => line.lose(call),
    }
}

impl CallEvent<'_> {
    fn of(outcome: &Outcome) -> CallEvent<'_> {
        match outcome {
            Outcome::Answered(response) => CallEvent::Answered(response),
            Outcome::NotLeader | Outcome::Busy => CallEvent::Refused,
            Outcome::Unknown => CallEvent::Lost,
        }
    }

    /// Treats a refusal as an unknown outcome if the request was duplicated. `true-refusals` checks that case.
    fn unless_copied(self, copied: bool) -> Self {
        if copied && matches!(self, CallEvent::Refused) { CallEvent::Lost } else { self }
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
