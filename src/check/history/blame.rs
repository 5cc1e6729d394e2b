//! Finds a small set of calls that can't be ordered, for the violation's message.
//!
//! Only the latest calls are searched (`recorded/smallest.rs`). Earlier ones are replaced by the state they produced.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{BUDGET, CallEvent, History, NOBODY, Step, carry_out, is_ordered};
use crate::check::linearize::{CallId, Line};
use crate::check::model::{self, KeyValue, Keys};
use crate::check::recorded::{Call, Calls, smallest};
use crate::store::{Bytes, Command, Response};

/// The number of recent calls that are searched.
const MAX_RECENT_CALLS: usize = 24;

/// The interval, in steps, at which to look for a known state to start from.
const START_INTERVAL: usize = 8;

/// The budget of the search, in steps.
const EFFORT: usize = 2_000_000;

/// The latest calls on one group of keys, with their answers.
struct LineCalls {
    ids: Vec<(CallId, Option<Response>)>,
    calls: Calls<KeyValue>,
    commands: BTreeMap<CallId, Arc<Command>>,
}

/// Describes why the calls on one group of keys aren't linearizable.
pub(super) fn describe(history: &History, line: usize) -> String {
    let line_calls = LineCalls::of(history, line);
    let blamed = smallest(&line_calls.calls, EFFORT);
    let some: Vec<String> = blamed
        .iter()
        .rev()
        .take(MAX_RECENT_CALLS)
        .rev()
        .map(|place| line_calls.describe_call(*place))
        .collect();
    let more = blamed.len().saturating_sub(MAX_RECENT_CALLS);
    let more = if more > 0 { format!("{more} calls and ") } else { String::new() };
    format!("no single store answers so: {more}{}", some.join(", "))
}

impl LineCalls {
    fn of(history: &History, line: usize) -> LineCalls {
        let here = |key: &Bytes| history.line_of.get(key) == Some(&line);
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
                    if command.keys().into_iter().any(here) || command.looks_at_all() {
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
        let given = history.given.iter().filter(|(key, _)| here(key));
        let given: Keys = given.map(|(key, kept)| (key.clone(), kept.clone())).collect();
        let (begin, state, open) = start(&moments, given);
        let mut line_calls =
            LineCalls { ids: Vec::new(), calls: Calls { state, calls: Vec::new() }, commands };
        for (place, (call, what)) in moments.iter().enumerate() {
            if let CallEvent::Begins(command) = what
                && (place >= begin || open.contains(call))
            {
                let end = moments.iter().enumerate().skip(place + 1).find(|(_, (other, _))| other == call);
                let end = match end {
                    Some((_, (_, CallEvent::Refused))) => continue,
                    Some((end, (_, CallEvent::Answered(response)))) => {
                        model::ExpectedAnswer::from_response(response).map(|line_calls| (end, line_calls))
                    }
                    _ => None,
                };
                line_calls.ids.push((*call, end.as_ref().and_then(|(end, _)| answer(&moments[*end].1))));
                line_calls.calls.calls.push(Call { begins: place, deed: command.clone(), end });
            }
        }
        line_calls
    }

    fn describe_call(&self, place: usize) -> String {
        let (call, answer) = &self.ids[place];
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
fn start(moments: &[(CallId, CallEvent)], given: Keys) -> (usize, Keys, BTreeSet<CallId>) {
    let last = begin_of_latest(moments);
    let mut line: Line<KeyValue> = Line::new(given.clone(), BUDGET);
    let mut found = (0, given, BTreeSet::new());
    for (place, (call, what)) in moments.iter().enumerate().take(last) {
        carry_out(&mut line, *call, what);
        if let Some((state, open)) = line.certain()
            && (place + 1 == last || place.is_multiple_of(START_INTERVAL))
        {
            found = (place + 1, state.clone(), open.collect());
        }
    }
    found
}

/// Returns the position in `moments` at which the last [`MAX_RECENT_CALLS`] calls begin.
fn begin_of_latest(moments: &[(CallId, CallEvent)]) -> usize {
    let begins =
        moments.iter().enumerate().rev().filter(|(_, (_, what))| matches!(what, CallEvent::Begins(_)));
    begins.take(MAX_RECENT_CALLS).last().map_or(0, |(place, _)| place)
}
