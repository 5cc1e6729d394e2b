//! A register with one value: the model for imported histories.

use std::sync::Arc;

use super::Foresee;
use crate::check::linearize::Model;

/// A value, or nil.
pub type Value = Option<Arc<str>>;

/// The register's value.
pub type State = Value;

/// A register that supports read, write, compare-and-swap and append.
#[derive(Clone, Copy, Debug)]
pub struct Cell;

/// An operation on the register.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Deed {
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
pub enum Said {
    /// The value that was read.
    Found(Value),
    /// The write or append succeeded.
    Done,
    /// Whether it was swapped.
    Swapped(bool),
}

impl Model for Cell {
    type State = State;
    type Call = Deed;
    type Answer = Said;

    fn step(state: &mut State, deed: &Deed) -> Said {
        match deed {
            Deed::Read => Said::Found(state.clone()),
            Deed::Write(value) => {
                state.clone_from(value);
                Said::Done
            }
            Deed::Swap(expected, new) => {
                let fits = state == expected;
                if fits {
                    state.clone_from(new);
                }
                Said::Swapped(fits)
            }
            Deed::Append(text) => {
                *state = Some([state.as_deref().unwrap_or_default(), text].concat().into());
                Said::Done
            }
        }
    }

    fn reads_only(deed: &Deed) -> bool {
        *deed == Deed::Read
    }

    fn by_itself(_: &State) -> impl Iterator<Item = State> {
        std::iter::empty()
    }
}

impl Foresee for Cell {
    type Sight = Value;

    fn sight<'a>(_: &Deed, said: &'a Said) -> Option<&'a Value> {
        match said {
            Said::Found(value) => Some(value),
            _ => None,
        }
    }

    fn seen_in(state: &State) -> Option<&Value> {
        Some(state)
    }

    fn is_in_sight(state: &State, sight: &Value, grows: bool) -> bool {
        match sight {
            Some(text) if grows => text.starts_with(state.as_deref().unwrap_or_default()),
            _ => state == sight,
        }
    }

    fn leads_to(deed: &Deed, sight: &Value, grows: bool) -> bool {
        match deed {
            Deed::Write(value) | Deed::Swap(_, value) => Cell::is_in_sight(value, sight, grows),
            Deed::Read | Deed::Append(_) => false,
        }
    }

    fn grows(deed: &Deed) -> bool {
        matches!(deed, Deed::Append(_))
    }

    fn changed_nothing(deed: &Deed, said: &Said) -> bool {
        Cell::reads_only(deed) || *said == Said::Swapped(false)
    }
}
