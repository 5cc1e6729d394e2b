//! Named positions in a run.

use crate::base::direction::Direction;
use crate::raft::{Index, Term, Time};
use crate::recording::timeline::Category;
use crate::sim::event::EventId;

/// A position to seek to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeekTarget {
    Moment(Time),
    /// Right before the statement that has this time, and this number of earlier events at that time.
    Statement(Time, u32),
    /// Right after an event.
    Event(EventId),
    /// The election of this term's leader, or the start of the term if it had none.
    Term(Term),
    /// The commit of this index.
    Index(Index),
    /// The next or previous turning point of a kind.
    Turn(Direction, Category),
}
