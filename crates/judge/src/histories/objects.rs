//! Pairs the steps of a history into calls, and groups them by the object that they call.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::arguments;
use super::edn::{Edn, excerpt};
use super::place::Place;
use super::steps::{Access, Action, Kind, Step};
use super::table::{self, Table};
use super::workload::Workload;
use crate::check::recorded::cell::{Cell, CellAnswer, CellOperation, Value};
use crate::check::recorded::{Call, Calls};
use crate::script::error::escaped;
use crate::store::text::{cut, quoted};

/// The end position of a call whose outcome is unknown.
pub const NEVER: usize = usize::MAX;

/// Maximum number of characters that are shown of a collection.
const MAX_SHOWN_CHARS: usize = 100;

/// The object under one key. Holds the calls that may have taken effect, in order of invocation.
pub struct Object<'a> {
    key: Value,
    pub operations: Vec<Operation<'a>>,
}

/// A call's invocation and completion. Each is stored with its position in the history, because one line may hold
/// several steps.
pub struct Operation<'a> {
    start: (usize, &'a Step),
    /// `None` if the outcome is unknown.
    end: Option<(usize, &'a Step)>,
    /// The one of those two steps whose value says what the call did.
    decisive: &'a Step,
    accesses: Vec<Access>,
}

/// Calls that cannot be ordered.
pub struct Conflict<'a> {
    pub reason: String,
    pub calls: Vec<&'a Operation<'a>>,
}

impl<'a> Conflict<'a> {
    pub fn new(reason: String, calls: impl IntoIterator<Item = &'a Operation<'a>>) -> Conflict<'a> {
        let mut calls: Vec<_> = calls.into_iter().collect();
        calls.sort_by_key(|call| call.start_position());
        calls.dedup_by_key(|call| call.start_position());
        Conflict { reason, calls }
    }
}

/// Groups the calls by object, sorted by key. Fails at the first step that is inconsistent with earlier ones.
pub(crate) fn group_by_object(steps: &[Step], workload: Workload) -> Result<Vec<Object<'_>>, String> {
    let mut open: BTreeMap<&str, Operation> = BTreeMap::new();
    let mut all = Vec::new();
    for (position, step) in (1..).zip(steps) {
        let at = |why: String| format!("{}: {why}", step.place);
        let wrong = |what: String| Err(at(format!("process {} {what}", escaped(&step.process))));
        match (step.kind, open.remove(step.process.as_str())) {
            (Kind::Invoke, None)
                if matches!(step.action, Action::Add | Action::Broadcast | Action::Enqueue)
                    && step.value.is_nil() =>
            {
                return Err(at(format!("{} takes a value", step.action.name())));
            }
            (Kind::Invoke, None) => {
                let call =
                    Operation { start: (position, step), end: None, decisive: step, accesses: Vec::new() };
                open.insert(&step.process, call);
            }
            (Kind::Invoke, Some(call)) => {
                return wrong(format!("begins a call, but that of {} has no end", call.place()));
            }
            (_, None) => return wrong("ends a call, but has begun none".into()),
            (_, Some(call)) if step.key.is_some() && call.start.1.key.is_none() => {
                let why = "expected the key in both steps, and no version beside a value";
                return wrong(format!(
                    "ends a call with a key, but began it without one at {}; {why}",
                    call.place()
                ));
            }
            (_, Some(Operation { start: (_, start), .. }))
                if start.action != step.action || step.key.is_some() && step.key != start.key =>
            {
                return wrong(format!(
                    "ends a {}, but began another operation or key at {}",
                    step.action.name(),
                    start.place
                ));
            }
            (Kind::Fail, Some(_)) => {}
            (Kind::Info, Some(call)) => all.push(call),
            (Kind::Ok, Some(call)) => {
                let decisive = arguments::choose_step(call.start.1, step)?;
                all.push(Operation { end: Some((position, step)), decisive, ..call });
            }
        }
    }
    all.extend(open.into_values());
    all.sort_by_key(|call| call.start.0);
    if workload == Workload::Register {
        check_unknown_arguments(&all)?;
        for call in &mut all {
            call.accesses =
                call.decisive.accesses().map_err(|why| format!("{}: {why}", call.decisive.place))?;
        }
    }
    let mut by_key: BTreeMap<Value, Vec<Operation>> = BTreeMap::new();
    all.into_iter().for_each(|call| by_key.entry(call.start.1.key.clone()).or_default().push(call));
    Ok(by_key.into_iter().map(|(key, operations)| Object { key, operations }).collect())
}

/// Refuses a call that may have written any value: its outcome is unknown, and it left `nil` what others fill in at
/// their end.
fn check_unknown_arguments(calls: &[Operation]) -> Result<(), String> {
    let missing_at_start = |call: &Operation| arguments::count_missing(call.start.1);
    let is_filled_in = |call: &&Operation| missing_at_start(call) > arguments::count_missing(call.decisive);
    let Some(example) = calls.iter().find(is_filled_in) else { return Ok(()) };
    match calls.iter().find(|call| call.end.is_none() && missing_at_start(call) > 0) {
        Some(call) => Err(format!(
            "{}: the value of this {} is unknown, because it has no :ok to fill in the nil, as that of {} has",
            call.place(),
            call.action().name(),
            example.place()
        )),
        None => Ok(()),
    }
}

impl Object<'_> {
    /// Returns `key "7": `, or nothing for an object without a key.
    pub(crate) fn key_prefix(&self) -> String {
        self.key.as_ref().map_or_else(String::new, |key| format!("key {}: ", quoted(key.as_bytes())))
    }

    pub(crate) fn has_transactions(&self) -> bool {
        self.operations.iter().any(|call| call.start.1.action == Action::Txn)
    }

    /// Returns the calls of an object without transactions.
    pub(crate) fn as_register(&self, initial: &Value) -> Calls<Cell> {
        let call = |call: &Operation| Call {
            begins: call.start.0,
            deed: Arc::new(call.accesses[0].operation.clone()),
            end: call.end.map(|(position, _)| (position, call.accesses[0].answer.clone())),
        };
        Calls { state: initial.clone(), calls: self.operations.iter().map(call).collect() }
    }

    pub fn as_table(&self, initial: &Value) -> Calls<Table> {
        let mut numbers = BTreeMap::new();
        for access in self.operations.iter().flat_map(|call| &call.accesses) {
            let next = numbers.len();
            numbers.entry(&access.register).or_insert(next);
        }
        let call = |call: &Operation| Call::<Table> {
            begins: call.start.0,
            deed: Arc::new(
                call.accesses
                    .iter()
                    .map(|access| (numbers[&access.register], access.operation.clone()))
                    .collect(),
            ),
            end: call.end.map(|(position, _)| {
                (position, call.accesses.iter().map(|access| access.answer.clone()).collect())
            }),
        };
        Calls {
            state: table::registers(numbers.len(), initial),
            calls: self.operations.iter().map(call).collect(),
        }
    }
}

impl Operation<'_> {
    pub fn action(&self) -> Action {
        self.start.1.action
    }

    pub fn place(&self) -> Place {
        self.start.1.place
    }

    pub(crate) fn start_position(&self) -> usize {
        self.start.0
    }

    /// Returns the position of its answer, or [`NEVER`].
    pub(crate) fn end_position(&self) -> usize {
        self.end.map_or(NEVER, |(position, _)| position)
    }

    pub fn argument(&self) -> &Edn {
        &self.start.1.value
    }

    /// Returns `None` if the outcome is unknown.
    pub fn answer(&self) -> Option<&Edn> {
        self.end.map(|(_, step)| &step.value)
    }

    /// Returns the members of its answer, or an error if that is neither a collection nor `nil`.
    pub fn members(&self) -> Result<&[Edn], String> {
        let Some((_, step)) = self.end.filter(|(_, step)| !step.value.is_nil()) else { return Ok(&[]) };
        match &step.value {
            Edn::List(members) | Edn::Set(members) => Ok(members),
            Edn::Word(_) | Edn::Text(_) | Edn::Map(_) => {
                Err(format!("{}: {} is not a list or a set", step.place, excerpt(&step.value.to_string())))
            }
        }
    }

    /// Describes a call: `lines 3 to 4, process 1: read -> 5`.
    pub fn describe(&self) -> String {
        let Operation { start: (_, start), end, decisive, accesses } = self;
        let last = end.map_or(*start, |(_, step)| step);
        let (name, brief) =
            (start.action.name(), |value: &Edn| escaped(&cut(&value.to_string(), MAX_SHOWN_CHARS)));
        let (call, answer) = match start.action {
            Action::Add | Action::Broadcast | Action::Enqueue => {
                (format!("{name} {}", brief(&start.value)), "ok".into())
            }
            Action::Dequeue | Action::Drain => (name.into(), brief(&last.value)),
            Action::Read if accesses.is_empty() => (name.into(), brief(&last.value)),
            Action::Txn => (format!("txn {}", escaped(&decisive.value.to_string())), "ok".into()),
            Action::Acquire | Action::Release => (name.into(), "ok".into()),
            Action::Read | Action::Write | Action::Cas | Action::Get | Action::Put | Action::Append => {
                describe_access(&accesses[0])
            }
        };
        let process = escaped(&start.process);
        match end {
            Some(_) => {
                format!("{}, process {process}: {call} -> {answer}", start.place.describe_up_to(last.place))
            }
            None => format!("{}, process {process}: {call}", start.place),
        }
    }
}

/// Returns the operation and its answer in words.
fn describe_access(access: &Access) -> (String, String) {
    let call = match &access.operation {
        CellOperation::Read => "read".into(),
        CellOperation::Write(value) => format!("write {}", format_value(value)),
        CellOperation::Append(text) => format!("append {}", format_value(&Some(text.clone()))),
        CellOperation::Swap(old, new) => format!("cas from {} to {}", format_value(old), format_value(new)),
    };
    (call, if let CellAnswer::Found(value) = &access.answer { format_value(value) } else { "ok".into() })
}

fn format_value(value: &Value) -> String {
    match value {
        None => "nil".into(),
        Some(number) if number.trim_matches('"').parse::<i64>().is_ok() => number.to_string(),
        Some(text) => quoted(text.as_bytes()),
    }
}
