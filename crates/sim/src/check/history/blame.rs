//! Finds a small set of calls that can't be ordered, for the violation's message.
//!
//! Only the latest calls are searched (`recorded/smallest.rs`). Earlier ones are replaced by the state they produced.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::lines::{BUDGET, LineId};
use super::{CallEvent, History, NOBODY, Step, carry_out, is_ordered};
use crate::check::finding::Finding;
use crate::check::linearize::{CallId, Line};
use crate::check::model::{self, State, StoreModel};
use crate::check::recorded::{Call, Calls, smallest};
use crate::store::{Bytes, Command, Response};

/// The number of recent calls that are searched.
const MAX_RECENT_CALLS: usize = 24;

/// The interval, in steps, at which to look for a known state to start from.
const START_INTERVAL: usize = 8;

/// The budget of the search, in steps.
const MAX_SEARCH_STEPS: usize = 2_000_000;

/// The latest calls on one group of keys, with their answers.
struct RecentCalls {
    ids: Vec<(CallId, Option<Response>)>,
    calls: Calls<StoreModel>,
    commands: BTreeMap<CallId, Arc<Command>>,
}

/// Describes why the calls on one group of keys aren't linearizable.
pub(super) fn describe(history: &History, line: LineId) -> Finding {
    let recent = RecentCalls::of(history, line);
    let blamed = smallest(&recent.calls, MAX_SEARCH_STEPS);
    let some: Vec<String> =
        blamed.iter().rev().take(MAX_RECENT_CALLS).rev().map(|index| recent.describe_call(*index)).collect();
    let more = blamed.len().saturating_sub(MAX_RECENT_CALLS);
    let more = if more > 0 { format!("{more} calls and ") } else { String::new() };
    Finding::NotLinearizable(more + &some.join(", "))
}

impl RecentCalls {
    fn of(history: &History, line: LineId) -> RecentCalls {
        let here = |key: &Bytes| history.lines.has_key(line, key);
        let mut commands = BTreeMap::new();
        let mut moments = Vec::new();
        let mut copied = BTreeSet::new();
        let nobody = (1..).zip(&history.beginning.may_happen);
        for (number, command) in nobody.filter(|(_, command)| command.keys().into_iter().any(here)) {
            let (call, command) = ((NOBODY, number), Arc::new(command.clone()));
            commands.insert(call, command.clone());
            moments.extend([(call, CallEvent::Begins(command)), (call, CallEvent::Lost)]);
        }
        for moment in history.moments() {
            match &moment.step {
                Step::Begins { call, operation, reads } if is_ordered(operation, *reads) => {
                    let command = &operation.command;
                    if command.keys().into_iter().any(here) || command.reads_all_keys() {
                        let command = Arc::new(command.clone());
                        commands.insert(*call, command.clone());
                        moments.push((*call, CallEvent::Begins(command)));
                    }
                }
                Step::Copied { call } => drop(copied.insert(*call)),
                Step::Ends { call, outcome } if commands.contains_key(call) => {
                    moments.push((*call, CallEvent::of(outcome).unless_copied(copied.contains(call))));
                }
                _ => {}
            }
        }
        let (begin, state, open) = find_known_state(&moments, history.lines.initial_state(line));
        let mut recent = RecentCalls { ids: Vec::new(), calls: Calls { state, calls: Vec::new() }, commands };
        for (index, (call, what)) in moments.iter().enumerate() {
            if let CallEvent::Begins(command) = what
                && (index >= begin || open.contains(call))
            {
                let end = moments.iter().enumerate().skip(index + 1).find(|(_, (other, _))| other == call);
                let end = match end {
                    Some((_, (_, CallEvent::Refused))) => continue,
                    Some((end, (_, CallEvent::Answered(response)))) => {
                        model::ExpectedAnswer::from_response(response).map(|recent| (end, recent))
                    }
                    _ => None,
                };
                recent.ids.push((*call, end.as_ref().and_then(|(end, _)| answer(&moments[*end].1))));
                recent.calls.calls.push(Call { begins: index, deed: command.clone(), end });
            }
        }
        recent
    }

    fn describe_call(&self, index: usize) -> String {
        let (call, answer) = &self.ids[index];
        let command = &self.commands[call];
        match answer {
            Some(response) => format!("c{}: {command} -> {response}", call.0),
            None => format!("c{}: {command}", call.0),
        }
    }
}

fn answer(what: &CallEvent) -> Option<Response> {
    match what {
        CallEvent::Answered(response) => Some((*response).clone()),
        _ => None,
    }
}

/// Finds a point before the latest calls at which only one state was possible. Returns its position, the state, and
/// the calls open there.
fn find_known_state(moments: &[(CallId, CallEvent)], given: State) -> (usize, State, BTreeSet<CallId>) {
    let last = start_of_recent_calls(moments);
    let mut line: Line<StoreModel> = Line::new(given.clone(), BUDGET);
    let mut found = (0, given, BTreeSet::new());
    for (index, (call, what)) in moments.iter().enumerate().take(last) {
        carry_out(&mut line, *call, what);
        if let Some((state, open)) = line.certain()
            && (index + 1 == last || index.is_multiple_of(START_INTERVAL))
        {
            found = (index + 1, state.clone(), open.collect());
        }
    }
    found
}

/// Returns the position in `moments` at which the last [`MAX_RECENT_CALLS`] calls begin.
fn start_of_recent_calls(moments: &[(CallId, CallEvent)]) -> usize {
    let begins =
        moments.iter().enumerate().rev().filter(|(_, (_, what))| matches!(what, CallEvent::Begins(_)));
    begins.take(MAX_RECENT_CALLS).last().map_or(0, |(index, _)| index)
}
