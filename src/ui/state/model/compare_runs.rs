//! The state of a comparison of two runs.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::compare::Comparison;
use crate::raft::Time;
use crate::recording::Player;
use crate::ui::base::direction::Direction;
use crate::ui::state::model::stretch::Stretch;
use crate::ui::state::model::time::picture::parts::Picture;
use crate::ui::state::model::time::stop_search::StopSearch;

/// Two runs that are shown at the same time.
#[derive(Clone, Debug)]
pub struct RunComparison {
    pub names: [String; 2],
    pub(crate) players: [Player; 2],
    /// Where the second run comes from.
    pub(crate) other: OtherRun,
    /// The end of the longer run.
    pub end: Time,
    /// The time up to which results are counted.
    pub until: Time,
    /// The shared playhead.
    pub at: Time,
    pub comparison: Comparison,
    /// Both pictures are always empty. The field remains because programs written for earlier releases may read it.
    pub pictures: [Rc<Picture>; 2],
    /// What is shown of the runs.
    pub(crate) view: ComparedView,
    /// Where the runs wait, or where they last waited.
    pub(crate) stop: ComparedStop,
    /// Each run's search for its nearest automatic stop; `None` unless one of them needs further frames.
    pub(crate) searches: Option<Box<[StopSearch; 2]>>,
    /// The way to the next stop; `None` while both runs wait.
    pub(crate) leg: Option<Leg>,
    /// Whether playback goes on after each stop.
    pub(crate) plays_on: bool,
    /// A number that changes whenever more than the clock has changed.
    pub(crate) edition: u32,
    /// Each run's caption at the playhead.
    pub told: [String; 2],
    /// Each run's red line at the playhead; `None` if no harm is done.
    pub(crate) harms: [Option<String>; 2],
    /// For each run, a label naming the rules that it switches off, if any.
    pub modified: [Option<String>; 2],
}

/// A comparison without its runs, which come from the open run and its branches.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct ComparisonBookmark {
    pub other: OtherRun,
    pub stop: ComparedStop,
    pub view: ComparedView,
}

/// The run with which the open run is compared.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum OtherRun {
    /// The branch with this id.
    Branch(u32),
    /// A copy that has this setting, rule or seed from its start.
    Changed(String),
}

/// A place at which both runs wait.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum ComparedStop {
    /// Before the first event.
    Beginning,
    /// Just after the caption of this number, counted from 0.
    Caption(usize),
    /// After all events at a time. A run that has an automatic stop at that time shows the stop's sentence.
    Time { at: Time, sentences: [Option<String>; 2] },
}

impl ComparedStop {
    /// Returns the stop at a time, without sentences.
    pub fn at(at: Time) -> ComparedStop {
        ComparedStop::Time { at, sentences: [None, None] }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ComparedView {
    Rings,
    Histories,
    /// The first difference, and the table of results.
    Results,
}

/// The way of both runs to the next stop of either.
#[derive(Clone, Debug)]
pub(crate) struct Leg {
    /// The index of the run that has the stop. It plays the stretch, and the other run keeps to its clock.
    pub side: usize,
    pub stretch: Stretch,
    pub stop: ComparedStop,
}

impl RunComparison {
    pub(crate) fn is_moving(&self) -> bool {
        self.leg.is_some() || self.searches.is_some() || self.plays_on
    }
}

impl PartialEq for RunComparison {
    fn eq(&self, other: &RunComparison) -> bool {
        (self.at, &self.names, self.edition) == (other.at, &other.names, other.edition)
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
