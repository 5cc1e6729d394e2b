//! A register with one value: the model for imported histories.

use std::sync::Arc;

use super::Lookahead;
use crate::check::linearize::Model;
use crate::store::fnv;

/// A value, or nil.
pub type Value = Option<Arc<str>>;

/// The register's value.
pub type State = Value;

/// A register that supports read, write, compare-and-swap and append.
#[derive(Clone, Copy, Debug)]
pub struct Cell;

/// An operation on the register.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CellOperation {
    /// Returns the value.
    Read,
    /// Sets the value.
    Write(Value),
    /// Replaces the first value with the second, if it is the current one.
    Swap(Value, Value),
    /// Appends to the value.
    Append(Arc<str>),
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CellAnswer {
    /// The value that was read.
    Found(Value),
    /// The write or append succeeded.
    Done,
    /// Whether it was swapped.
    Swapped(bool),
}

impl Model for Cell {
    type State = State;
    type Call = CellOperation;
    type Answer = CellAnswer;

    fn step(state: &mut State, operation: &CellOperation) -> CellAnswer {
        match operation {
            CellOperation::Read => CellAnswer::Found(state.clone()),
            CellOperation::Write(value) => {
                state.clone_from(value);
                CellAnswer::Done
            }
            CellOperation::Swap(expected, new) => {
                let fits = state == expected;
                if fits {
                    state.clone_from(new);
                }
                CellAnswer::Swapped(fits)
            }
            CellOperation::Append(text) => {
                *state = Some([state.as_deref().unwrap_or_default(), text].concat().into());
                CellAnswer::Done
            }
        }
    }

    fn reads_only(operation: &CellOperation) -> bool {
        *operation == CellOperation::Read
    }

    fn by_itself(_: &State) -> impl Iterator<Item = State> {
        std::iter::empty()
    }
}

impl Lookahead for Cell {
    type Sight = Value;

    fn sight<'a>(_: &CellOperation, answer: &'a CellAnswer) -> Option<&'a Value> {
        match answer {
            CellAnswer::Found(value) => Some(value),
            _ => None,
        }
    }

    fn sight_hash(sight: &Value) -> Option<u64> {
        Some(fnv::hash(sight.as_deref().unwrap_or_default().as_bytes()))
    }

    fn state_hash(state: &State) -> Option<u64> {
        Cell::sight_hash(state)
    }

    fn is_in_sight(state: &State, sight: &Value, grows: bool) -> bool {
        match sight {
            Some(text) if grows => text.starts_with(state.as_deref().unwrap_or_default()),
            _ => state == sight,
        }
    }

    fn leads_to(operation: &CellOperation, sight: &Value, grows: bool) -> bool {
        match operation {
            CellOperation::Write(value) | CellOperation::Swap(_, value) => {
                Cell::is_in_sight(value, sight, grows)
            }
            CellOperation::Read | CellOperation::Append(_) => false,
        }
    }

    fn grows(operation: &CellOperation) -> bool {
        matches!(operation, CellOperation::Append(_))
    }

    fn changed_nothing(operation: &CellOperation, answer: &CellAnswer) -> bool {
        Cell::reads_only(operation) || *answer == CellAnswer::Swapped(false)
    }

    fn is_blind_write(operation: &CellOperation) -> bool {
        matches!(operation, CellOperation::Write(_) | CellOperation::Append(_))
    }

    fn may_show_in(operation: &CellOperation, sight: &Value) -> bool {
        match operation {
            CellOperation::Append(text) => sight.as_ref().is_some_and(|sight| sight.contains(&**text)),
            CellOperation::Read | CellOperation::Write(_) | CellOperation::Swap(..) => {
                Cell::leads_to(operation, sight, true)
            }
        }
    }
}
