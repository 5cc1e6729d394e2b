//! One step of a history: a process starts a call, or learns how it ended.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::edn::{Edn, excerpt};
use super::place::Place;
use super::transaction::{self, Part};
use super::workload::unsupported_workload;
use crate::check::recorded::cell::{CellAnswer, CellOperation, Value};

/// The process of the steps that name none. Their calls must not overlap.
pub(crate) const UNNAMED_PROCESS: &str = "(unnamed)";

pub struct Step {
    pub place: Place,
    pub process: String,
    pub kind: Kind,
    /// The `:f`, or what [`infer_actions`] has made of it.
    pub action: Action,
    /// Whether the step has an `:f`.
    has_action: bool,
    /// The object that is called, or `None` if the step names none.
    pub key: Value,
    /// The `:value`. [`Step::split_key`] removes its key.
    pub value: Edn,
    /// Whether the step has a `:value`. If not, `value` is `nil`.
    pub has_value: bool,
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

    /// Returns whether its value is an answer, which only the end of the call has.
    pub(crate) fn is_query(self) -> bool {
        matches!(self, Action::Read | Action::Get | Action::Dequeue | Action::Drain)
    }

    fn parse(name: &str) -> Result<Action, String> {
        if let Some((_, action)) = ACTIONS.iter().find(|(known, _)| *known == name) {
            return Ok(*action);
        }
        if let Some((workload, why)) = unsupported_workload(name) {
            return Err(format!(":{name} belongs to the {workload} workload, which is not judged: {why}"));
        }
        let known = ACTIONS.map(|(name, _)| name).join(", :");
        Err(format!("unknown operation {}; expected one of :{known}", excerpt(&format!(":{name}"))))
    }
}

impl Step {
    /// Builds a step from its fields. `kind` and `action` are keywords without their colons.
    pub fn new(
        place: Place,
        process: &str,
        kind: &str,
        action: Option<&str>,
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
        let has_action = action.is_some();
        let action = action.map_or(Ok(Action::Txn), Action::parse)?;
        // After a failure or a timeout the value may be an error of any shape.
        let value = value.filter(|_| matches!(kind, Kind::Invoke | Kind::Ok));
        let has_value = value.is_some();
        let value = value.cloned().unwrap_or_else(|| Edn::Word("nil".into()));
        let is_empty = value.items().is_some_and(<[Edn]>::is_empty);
        if kind == Kind::Invoke && !has_action && !is_empty && !transaction::is_transaction(&value) {
            return Err(
                "a call without :f, which only a transaction such as [[:append :x 1]] may leave out".into()
            );
        }
        Ok(Step { place, process: process.into(), kind, action, has_action, key: None, value, has_value })
    }

    /// Splits a value `[key value]`, as `jepsen.independent` writes it. Other values have no key.
    pub fn split_key(&mut self) {
        let (None, Some([key, inner])) = (&self.key, self.value.items()) else { return };
        let is_argument = self.action == Action::Txn && key.items().is_some()
            || self.action == Action::Cas && inner.items().is_none();
        if !is_argument {
            (self.key, self.value) = (value_of(key), inner.clone());
        }
    }

    /// Returns what the step does to registers. A mutex is a register that is `nil` while it is free.
    pub(crate) fn accesses(&self) -> Result<Vec<Access>, String> {
        let (value, locked) = (value_of(&self.value), || Some("locked".into()));
        let (operation, answer) = match (self.action, self.value.items()) {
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
            (Action::Txn, _) => {
                let all =
                    transaction::parts(&self.value).map(|parts| parts.iter().map(Part::access).collect());
                return all.ok_or_else(|| {
                    "a txn takes a list of [:r key value], [:w key value] and [:append key value]".into()
                });
            }
        };
        Ok(vec![Access { register: None, operation, answer }])
    }
}

/// Makes a transaction of each `:read` or `:write` whose value is one, as in Jepsen's long-fork test. Gives the end of
/// each call the action of its invocation, unless the end names another one.
pub fn infer_actions(steps: &mut [Step]) {
    // The action that each process named in its latest invocation, and the inferred one.
    let mut begun: BTreeMap<String, (Action, Action)> = BTreeMap::new();
    for step in steps {
        let named = step.action;
        if step.kind == Kind::Invoke {
            if matches!(named, Action::Read | Action::Write) && transaction::is_transaction(&step.value) {
                step.action = Action::Txn;
            }
            begun.insert(step.process.clone(), (named, step.action));
        } else if let Some((named_first, inferred)) = begun.get(&step.process)
            && (!step.has_action || named == *named_first)
        {
            step.action = *inferred;
        }
    }
}

/// Returns a value as a register holds it: `None` for `nil`, and otherwise its text.
pub fn value_of(value: &Edn) -> Value {
    match value {
        Edn::Word(word) if word == "nil" => None,
        Edn::Word(text) | Edn::Text(text) => Some(Arc::from(text.as_str())),
        Edn::List(_) | Edn::Map(_) | Edn::Set(_) => Some(value.to_string().into()),
    }
}
