//! Refuses a history whose values may mean more than the models know.
//!
//! The models only compare values. If a test records a version beside each value, or `:not-found` for a missing one, they
//! would report a violation that isn't there.

use std::collections::BTreeSet;

use super::arguments::{is_success, list_parts};
use super::edn::{Edn, excerpt, is_integer};
use super::steps::{Action, Kind, Step, value_of};
use super::transaction::Verb;
use super::workload::Workload;
use crate::check::recorded::cell::Value;

/// Checks steps whose keys are split from their values. Registers start at `initial`.
///
/// # Errors
/// At the first step whose form is in doubt.
pub fn check(steps: &[Step], workload: Workload, initial: &Value) -> Result<(), String> {
    check_invocations(steps)?;
    check_value_fields(steps)?;
    check_mutexes(steps)?;
    match workload {
        // Its model takes only integers.
        Workload::Counter => Ok(()),
        Workload::Register | Workload::Set | Workload::Queue => check_answers(steps, workload, initial),
    }
}

fn refuse(step: &Step, why: &str) -> Result<(), String> {
    Err(format!("{}: {why}", step.place))
}

/// Checks that all calls name their objects in the same way, and that no read has an argument.
fn check_invocations(steps: &[Step]) -> Result<(), String> {
    let invocations = steps.iter().filter(|step| step.kind == Kind::Invoke);
    let Some(first) = invocations.clone().next() else { return Ok(()) };
    for step in invocations {
        if step.key.is_some() != first.key.is_some() {
            let why = "have a key; expected [key value] or :key in all calls, or in none";
            return refuse(step, &format!("this call and that of {} don't both {why}", first.place));
        }
        if (step.action == Action::Txn) != (first.action == Action::Txn) {
            let why = "transactions; expected only transactions, or none";
            return refuse(step, &format!("this call and that of {} aren't both {why}", first.place));
        }
        if let Edn::List(items) | Edn::Map(items) | Edn::Set(items) = &step.value
            && step.action.is_query()
            && !items.is_empty()
        {
            let (name, value) = (step.action.name(), excerpt(&step.value.to_string()));
            let why = "expected nil or [key nil], without a version or a list of keys";
            return refuse(step, &format!("this {name} begins with {value}; {why}"));
        }
    }
    Ok(())
}

/// Refuses a history with writes if they all lack `:value`, or all answers do. The values are then in another field.
fn check_value_fields(steps: &[Step]) -> Result<(), String> {
    let mut writes = steps.iter().filter(|step| matches!(step.action, Action::Write | Action::Put));
    let Some(first_write) = writes.clone().next() else { return Ok(()) };
    if !writes.any(|step| step.has_value) {
        return refuse(first_write, "no write has a :value");
    }
    let mut answers = steps.iter().filter(|step| step.kind == Kind::Ok && step.action.is_query());
    match answers.clone().next() {
        Some(first) if !answers.any(|step| step.has_value) => refuse(first, "no read ends with a :value"),
        _ => Ok(()),
    }
}

/// Refuses different values in the steps of a mutex. They may name other locks or an owner, or report a failure.
fn check_mutexes(steps: &[Step]) -> Result<(), String> {
    let mut calls = steps.iter().filter(|step| matches!(step.action, Action::Acquire | Action::Release));
    let Some(first) = calls.next() else { return Ok(()) };
    let is_same = |step: &Step| step.value.is_nil() || step.value == first.value;
    match calls.find(|step| !(is_same(step) || step.kind == Kind::Ok && is_success(&step.value))) {
        Some(step) => {
            let (name, value) = (step.action.name(), excerpt(&step.value.to_string()));
            refuse(
                step,
                &format!("this {name} has {value}; expected a mutex without owners, tokens or results"),
            )
        }
        None => Ok(()),
    }
}

/// Checks that each value that was read has a form that the calls wrote.
fn check_answers(steps: &[Step], workload: Workload, initial: &Value) -> Result<(), String> {
    let (values, members) = collect_written(steps);
    for step in steps.iter().filter(|step| step.kind == Kind::Ok) {
        let parts = list_parts(step);
        let read_in_parts = parts.iter().filter(|part| part.verb == Verb::Read).map(|part| part.value);
        for answer in read_in_parts.chain(step.action.is_query().then_some(&step.value)) {
            let has_members = match step.action {
                Action::Txn => answer.items().is_some_and(|items| items.is_empty() || !members.is_empty()),
                Action::Read => workload == Workload::Set,
                action => action == Action::Drain,
            };
            let stranger = match answer {
                _ if value_of(answer) == *initial || values.has(answer) => None,
                Edn::List(items) | Edn::Set(items) if has_members => {
                    items.iter().find(|item| !members.explains(item))
                }
                // The set and the queue name what they expect instead.
                _ if has_members => None,
                _ if workload == Workload::Queue => Some(answer).filter(|it| !members.explains(it)),
                // Only lists are written.
                _ if values.is_empty() && !members.is_empty() => Some(answer),
                _ => Some(answer).filter(|it| !values.explains(it)),
            };
            if let Some(stranger) = stranger {
                let why = "expected values as they were written, without versions, and nil for a missing one";
                let value = excerpt(&stranger.to_string());
                return refuse(
                    step,
                    &format!("{value} was read, but no call writes a value of that form; {why}"),
                );
            }
        }
    }
    Ok(())
}

/// Returns what any call writes to a register, and what any call adds to a list, a set or a queue.
fn collect_written(steps: &[Step]) -> (Written, Written) {
    let mut values = Written::default();
    let mut members = Written::default();
    for step in steps {
        match step.action {
            Action::Write | Action::Put => values.add(&step.value),
            Action::Cas => step.value.items().into_iter().flatten().for_each(|value| values.add(value)),
            Action::Append => {
                values.add(&step.value);
                values.has_appended_words |= matches!(&step.value, Edn::Word(_)) && !step.value.is_nil();
            }
            Action::Add | Action::Broadcast | Action::Enqueue => members.add(&step.value),
            Action::Txn => {
                for part in list_parts(step) {
                    match part.verb {
                        Verb::Write => values.add(part.value),
                        Verb::Append => members.add(part.value),
                        Verb::Read => {}
                    }
                }
            }
            Action::Read
            | Action::Get
            | Action::Dequeue
            | Action::Drain
            | Action::Acquire
            | Action::Release => {}
        }
    }
    (values, members)
}

/// Values that calls write, whether or not those calls succeed.
#[derive(Default)]
struct Written {
    all: BTreeSet<Value>,
    has_integers: bool,
    has_strings: bool,
    has_sets: bool,
    /// Whether words without quotes are appended, so that a read may return any word.
    has_appended_words: bool,
}

impl Written {
    fn add(&mut self, value: &Edn) {
        if !value.is_nil() {
            self.all.insert(value_of(value));
            self.has_integers |= looks_like_integer(value);
            self.has_strings |= matches!(value, Edn::Text(_));
            self.has_sets |= matches!(value, Edn::Set(_));
        }
    }

    fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    fn has(&self, value: &Edn) -> bool {
        value.is_nil() || self.all.contains(&value_of(value))
    }

    /// Returns whether a value was written, or else is certainly a wrong answer: one more integer, string or set
    /// among others. An unknown list, map or keyword is more likely another notation.
    fn explains(&self, value: &Edn) -> bool {
        match value {
            _ if self.has(value) => true,
            _ if looks_like_integer(value) => self.is_empty() || self.has_integers || self.has_strings,
            Edn::Text(_) => self.is_empty() || self.has_strings || self.has_appended_words,
            Edn::Word(word) => self.has_appended_words && !word.starts_with(':'),
            Edn::Set(_) => self.has_sets,
            Edn::List(_) | Edn::Map(_) => false,
        }
    }
}

/// Returns whether a value is an integer, with or without quotes.
fn looks_like_integer(value: &Edn) -> bool {
    matches!(value, Edn::Word(text) | Edn::Text(text) if is_integer(text.trim_matches('"')))
}
