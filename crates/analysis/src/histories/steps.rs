//! One step of a history: a process starts a call, or learns how it ended.

use std::sync::Arc;

use super::edn::{Edn, excerpt};
use super::workload::unsupported_workload;
use crate::check::recorded::cell::{CellAnswer, CellOperation, Value};

pub struct Step {
    /// The line number, from 1.
    pub line: usize,
    pub process: String,
    pub kind: Kind,
    pub action: Action,
    /// The object that is called, or `None` if the step names none.
    pub key: Value,
    /// The `:value`. [`Step::split_key`] removes its key.
    pub value: Edn,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Invoke,
    Ok,
    /// The call did not take place.
    Fail,
    /// The outcome is unknown.
    Info,
}

/// The `:f` of a step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Action {
    Read,
    Write,
    Cas,
    Get,
    Put,
    Append,
    Acquire,
    Release,
    Txn,
    Add,
    Broadcast,
    Enqueue,
    Dequeue,
    Drain,
}

const ACTIONS: [(&str, Action); 14] = [
    ("read", Action::Read),
    ("write", Action::Write),
    ("cas", Action::Cas),
    ("get", Action::Get),
    ("put", Action::Put),
    ("append", Action::Append),
    ("acquire", Action::Acquire),
    ("release", Action::Release),
    ("txn", Action::Txn),
    ("add", Action::Add),
    ("broadcast", Action::Broadcast),
    ("enqueue", Action::Enqueue),
    ("dequeue", Action::Dequeue),
    ("drain", Action::Drain),
];

/// An operation on one register, with its answer if it succeeds.
pub struct Access {
    /// The register within a transaction; `None` outside of one.
    pub register: Value,
    pub operation: CellOperation,
    pub answer: CellAnswer,
}

impl Action {
    pub fn name(self) -> &'static str {
        ACTIONS.iter().find(|(_, action)| *action == self).map_or("", |(name, _)| name)
    }
}

impl Step {
    /// Builds a step from its fields. `kind` and `action` are keywords without their colons.
    pub fn new(
        line: usize,
        process: &str,
        kind: &str,
        action: &str,
        value: Option<&Edn>,
    ) -> Result<Step, String> {
        let kind = match kind {
            "invoke" => Kind::Invoke,
            "ok" => Kind::Ok,
            "fail" => Kind::Fail,
            "info" => Kind::Info,
            _ => {
                return Err(format!(
                    "{} is none of :invoke, :ok, :fail and :info",
                    excerpt(&format!(":{kind}"))
                ));
            }
        };
        let Some(&(_, action)) = ACTIONS.iter().find(|(name, _)| *name == action) else {
            if let Some((workload, why)) = unsupported_workload(action) {
                return Err(format!(
                    ":{action} belongs to the {workload} workload, which is not judged: {why}"
                ));
            }
            let known = ACTIONS.map(|(name, _)| name).join(", :");
            return Err(format!(
                "unknown operation {}; expected one of :{known}",
                excerpt(&format!(":{action}"))
            ));
        };
        // After a failure or a timeout the value may be an error of any shape.
        let value = value.filter(|_| matches!(kind, Kind::Invoke | Kind::Ok));
        let value = value.cloned().unwrap_or_else(|| Edn::Word("nil".into()));
        Ok(Step { line, process: process.into(), kind, action, key: None, value })
    }

    /// Splits a value `[key value]`, as `jepsen.independent` writes it. Other values have no key.
    pub fn split_key(&mut self) {
        let (None, Some([key, inner])) = (&self.key, items(&self.value)) else { return };
        let is_argument = self.action == Action::Txn && items(key).is_some()
            || self.action == Action::Cas && items(inner).is_none();
        if !is_argument {
            (self.key, self.value) = (value_of(key), inner.clone());
        }
    }

    /// Returns what the step does to registers. A mutex is a register that is `nil` while it is free.
    pub fn accesses(&self) -> Result<Vec<Access>, String> {
        let (value, locked) = (value_of(&self.value), || Some("locked".into()));
        let (operation, answer) = match (self.action, items(&self.value)) {
            (Action::Read | Action::Get, _) => (CellOperation::Read, CellAnswer::Found(value)),
            (Action::Write | Action::Put, _) => (CellOperation::Write(value), CellAnswer::Done),
            (Action::Append, _) => {
                (CellOperation::Append(value.ok_or("append takes a value")?), CellAnswer::Done)
            }
            (Action::Cas, Some([old, new])) => {
                (CellOperation::Swap(value_of(old), value_of(new)), CellAnswer::Swapped(true))
            }
            (Action::Cas, _) => return Err("a cas takes two values, [old new]".into()),
            (Action::Acquire, _) => (CellOperation::Swap(None, locked()), CellAnswer::Swapped(true)),
            (Action::Release, _) => (CellOperation::Swap(locked(), None), CellAnswer::Swapped(true)),
            (Action::Add | Action::Broadcast | Action::Enqueue | Action::Dequeue | Action::Drain, _) => {
                return Ok(Vec::new());
            }
            (Action::Txn, parts) => {
                let all = parts.and_then(|parts| parts.iter().map(transaction_part).collect());
                return all.ok_or_else(|| {
                    "a txn takes a list of [:r key value], [:w key value] and [:append key value]".into()
                });
            }
        };
        Ok(vec![Access { register: None, operation, answer }])
    }
}

/// Parses one operation of a transaction, such as `[:r key value]`. Lists are stored as space-separated text, so that
/// appending is concatenation.
fn transaction_part(part: &Edn) -> Option<Access> {
    let [name, register, value] = items(part)? else { return None };
    let held = match items(value) {
        Some([]) => None,
        Some(all) => Some(all.iter().fold(String::new(), |text, item| text + " " + &item.to_string()).into()),
        None => value_of(value),
    };
    let (operation, answer) = match name.name() {
        "r" | "read" => (CellOperation::Read, CellAnswer::Found(held)),
        "w" | "write" => (CellOperation::Write(held), CellAnswer::Done),
        "append" => (CellOperation::Append(format!(" {value}").into()), CellAnswer::Done),
        _ => return None,
    };
    Some(Access { register: value_of(register), operation, answer })
}

fn items(value: &Edn) -> Option<&[Edn]> {
    if let Edn::List(items) = value { Some(items) } else { None }
}

/// Returns a value as a register holds it: `None` for `nil`, and otherwise its text.
pub fn value_of(value: &Edn) -> Value {
    match value {
        Edn::Word(word) if word == "nil" => None,
        Edn::Word(text) | Edn::Text(text) => Some(Arc::from(text.as_str())),
        Edn::List(_) | Edn::Map(_) | Edn::Set(_) => Some(value.to_string().into()),
    }
}
