//! Finds a small set of calls that can't be ordered, for the violation's message.
//!
//! Only the recent calls are searched (`recorded/smallest.rs`). Earlier ones are replaced by the state they produced.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::lines::LineId;
use super::{CallEnd, History, NOBODY, Step};
use crate::check::finding::Finding;
use crate::check::linearize::CallId;
use crate::check::model::{ExpectedAnswer, State, StoreModel};
use crate::check::recorded::{Call, Calls, smallest};
use crate::store::{Command, Response};

/// The number of calls that a message lists.
const MAX_LISTED_CALLS: usize = 24;

/// The budget of the search, in steps.
const MAX_SEARCH_STEPS: usize = 100_000;

/// The recent calls on one group of keys.
struct RecentCalls<'a> {
    calls: Calls<StoreModel>,
    /// For each of `calls`, its id and its answer.
    ids: Vec<(CallId, Option<&'a Response>)>,
    /// The time of the latest start or end.
    clock: usize,
}

/// Describes why the calls on one group of keys aren't linearizable.
pub(super) fn describe(history: &History, line: LineId) -> Finding {
    let recent = RecentCalls::of(history, line);
    let blamed = smallest(&recent.calls, MAX_SEARCH_STEPS);
    let more = blamed.len().saturating_sub(MAX_LISTED_CALLS);
    let some: Vec<String> = blamed[more..].iter().map(|index| recent.describe_call(*index)).collect();
    let more = if more > 0 { format!("{more} calls and ") } else { String::new() };
    Finding::NotLinearizable(more + &some.join(", "))
}

impl<'a> RecentCalls<'a> {
    fn of(history: &'a History, line: LineId) -> RecentCalls<'a> {
        let mut recent = RecentCalls::before_first_step(history, line);
        let mut copied = BTreeSet::new();
        for step in list_recent_steps(history, line) {
            match step {
                Step::Begins { call, operation, .. } => {
                    recent.begin(*call, Arc::new(operation.command.clone()))
                }
                Step::Copied { call } => drop(copied.insert(*call)),
                Step::Ends { call, outcome } => {
                    recent.end(*call, &CallEnd::of(outcome).unless_copied(copied.contains(call)))
                }
                Step::Changed(_) | Step::Unclear | Step::Asks { .. } | Step::Heard { .. } => {}
            }
        }
        recent
    }

    /// Returns the state in which the line's recent steps begin, with the lost calls that may still happen in it.
    fn before_first_step(history: &History, line: LineId) -> RecentCalls<'a> {
        let in_state = |state: State| RecentCalls {
            calls: Calls { state, calls: Vec::new() },
            ids: Vec::new(),
            clock: 0,
        };
        let start = history.lines.recent_steps(line).start();
        if let Some((state, lost)) = start.and_then(|mark| mark.line.certain()) {
            let mut recent = in_state(state.clone());
            lost.for_each(|(id, command)| recent.begin(id, command.clone()));
            return recent;
        }
        let mut recent = in_state(history.lines.initial_state(line));
        for (number, command) in (1..).zip(&history.beginning.may_happen) {
            if command.keys().into_iter().any(|key| history.lines.has_key(line, key)) {
                recent.begin((NOBODY, number), Arc::new(command.clone()));
            }
        }
        recent
    }

    fn begin(&mut self, id: CallId, command: Arc<Command>) {
        self.clock += 1;
        self.ids.push((id, None));
        self.calls.calls.push(Call { begins: self.clock, deed: command, end: None });
    }

    fn end(&mut self, id: CallId, end: &CallEnd<'a>) {
        let Some(index) = self.ids.iter().rposition(|(other, _)| *other == id) else { return };
        self.clock += 1;
        match *end {
            CallEnd::Answered(response) => {
                let Some(answer) = ExpectedAnswer::from_response(response) else { return };
                self.calls.calls[index].end = Some((self.clock, answer));
                self.ids[index].1 = Some(response);
            }
            CallEnd::Refused => {
                self.ids.remove(index);
                self.calls.calls.remove(index);
            }
            CallEnd::Lost => {}
        }
    }

    fn describe_call(&self, index: usize) -> String {
        let ((client, _), answer) = self.ids[index];
        let command = &self.calls.calls[index].deed;
        match answer {
            Some(response) => format!("c{client}: {command} -> {response}"),
            None => format!("c{client}: {command}"),
        }
    }
}

/// Returns a line's recent steps, oldest first.
pub(super) fn list_recent_steps(history: &History, line: LineId) -> impl Iterator<Item = &Step> {
    let recent = history.lines.recent_steps(line);
    let is_recent = |number: &u64| recent.start().is_none_or(|mark| *number > mark.step);
    let mut numbers = BTreeSet::new();
    for end in recent.ends() {
        let chain = std::iter::successors(Some(end), |number| history.moments.get(*number)?.1);
        numbers.extend(chain.take_while(is_recent));
    }
    numbers.into_iter().filter_map(|number| Some(&history.moments.get(number)?.0.step))
}
