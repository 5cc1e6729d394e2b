//! The state of a comparison of two runs.

use std::rc::Rc;

use crate::compare::Comparison;
use crate::diagram::Figure;
use crate::raft::Time;
use crate::recording::Player;
use crate::sim::event::EventId;
use crate::ui::base::direction::Direction;
use crate::ui::state::time::picture::parts::Picture;

/// Two runs that are shown at the same time.
#[derive(Clone, Debug)]
pub struct RunComparison {
    pub names: [String; 2],
    pub(crate) players: [Player; 2],
    /// The end of the longer run.
    pub end: Time,
    /// The time up to which results are counted, which both runs have reached.
    pub until: Time,
    /// The shared playhead.
    pub at: Time,
    pub comparison: Comparison,
    /// Both pictures are always empty. The field remains because programs written for earlier releases may read it.
    pub pictures: [Rc<Picture>; 2],
    /// For each run, its diagram around the playhead, and its latest event at or before the playhead.
    pub(crate) figures: [(Rc<Figure>, EventId); 2],
    /// Each run's caption at the playhead.
    pub told: [String; 2],
    /// For each run, a label naming the rules that it switches off, if any.
    pub modified: [Option<String>; 2],
}

impl PartialEq for RunComparison {
    fn eq(&self, other: &RunComparison) -> bool {
        let same = |index: usize| Rc::ptr_eq(&self.figures[index].0, &other.figures[index].0);
        (self.at, &self.names) == (other.at, &other.names) && same(0) && same(1)
    }
}

/// A user action in the comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CompareMsg {
    /// Compares the open run with this branch.
    Branch(u32),
    /// Compares the run with a copy that starts with this statement: `set latency=40ms`, `break RULE`, `seed
    /// 7`.
    With(String),
    /// Steps to the next or previous event of either run.
    Step(Direction),
    Seek(Time),
    /// Seeks to the first difference.
    First,
}
