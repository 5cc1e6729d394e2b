//! The state of a comparison of two runs.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::compare::{Comparer, Comparison};
use crate::features::commands::queue::state::Queue;
use crate::raft::Time;
use crate::recording::Player;
use crate::stored::comparison::ComparisonBookmark;
use crate::story::turning::stops::Position;
use crate::timeline::segment::Segment;
use crate::timeline::stop_search::StopSearch;

/// A run's comparison with another.
#[derive(Clone, Default)]
pub struct Compare {
    pub(super) shown: Option<Rc<RunComparison>>,
    /// The two runs that the job plays, if it is `Job::Compare`.
    pub(super) pending: Option<Box<PendingComparison>>,
    pub(super) error: String,
}

impl Compare {
    /// Returns the latest comparison, which stays after its dialog has closed.
    pub fn shown(&self) -> Option<&Rc<RunComparison>> {
        self.shown.as_ref()
    }

    /// Returns why two runs could not be compared; empty if they could.
    pub fn error(&self) -> &str {
        &self.error
    }
}

/// Two runs that are shown at the same time.
#[derive(Clone, Debug)]
pub struct RunComparison {
    pub names: [String; 2],
    pub players: [Player; 2],
    /// Where the second run comes from.
    pub other: OtherRun,
    /// The end of the longer run.
    pub end: Time,
    /// The time up to which results are counted.
    pub until: Time,
    /// The shared playhead.
    pub at: Time,
    pub comparison: Comparison,
    /// The results of a "what if", while they are being counted; `None` otherwise.
    pub recount: Option<Box<Comparer>>,
    /// What is shown of the runs.
    pub view: ComparedView,
    /// Where the runs wait, or where they last waited.
    pub stop: ComparedStop,
    /// Each run's search for its nearest automatic stop; `None` unless one of them needs further frames.
    pub searches: Option<Box<[StopSearch; 2]>>,
    /// The way to the next stop; `None` while both runs wait.
    pub leg: Option<Leg>,
    /// Whether playback goes on after each stop.
    pub plays_on: bool,
    /// A number that changes whenever more than the clock has changed.
    pub revision: u32,
    /// Each run's caption at the playhead.
    pub told: [String; 2],
    /// Each run's red line at the playhead; `None` if no harm is done.
    pub harms: [Option<String>; 2],
    /// For each run, a label naming the rules that it switches off, if any.
    pub modified: [Option<String>; 2],
    /// `None` while both runs play as they were recorded.
    pub what_if: Option<WhatIf>,
    /// What the open menu is about; `None` if no menu is open.
    pub pressed: Option<Pressed>,
    /// Why both runs refused the latest action; empty if they didn't.
    pub refusal: String,
}

/// Two runs that are being played to their end, after which they are shown.
#[derive(Clone, Debug)]
pub(super) struct PendingComparison {
    pub(super) comparer: Comparer,
    pub(super) names: [String; 2],
    /// The commands that wait in each run.
    pub(super) queues: [Queue; 2],
    pub(super) other: OtherRun,
    pub(super) end: Time,
    pub(super) until: Time,
    pub(super) view: ComparedView,
    /// Where the comparison opens; `None` for its first difference.
    pub(super) bookmark: Option<ComparisonBookmark>,
}

/// The visitor's changes to both compared runs. They never reach the open run.
#[derive(Clone, Debug)]
pub struct WhatIf {
    /// The comparison just before the first action.
    pub original: Rc<RunComparison>,
    pub actions: Vec<ComparedAction>,
}

/// One action of a "what if", as each run got it.
#[derive(Clone, Debug)]
pub struct ComparedAction {
    pub positions: [Position; 2],
    /// The statements; empty for a run that refused them.
    pub lines: [Vec<String>; 2],
}

/// A server, link or message that was pressed in one of the two rings.
#[derive(Clone, Copy, Debug)]
pub struct Pressed {
    pub side: usize,
    pub subject: Selection,
    /// Whether its menu shows all actions.
    pub is_expanded: bool,
}

/// The run with which the open run is compared.
#[derive(Clone, Debug)]
pub enum OtherRun {
    /// The branch with this id.
    Branch(u32),
    /// A copy that has this setting, rule or seed from its start.
    Changed(String),
    /// The second of these branches. The first takes the open run's place, whichever branch is open.
    Branches(u32, u32),
}

impl OtherRun {
    /// Reads the `change` of a lecture's item.
    pub(crate) fn from_change(change: &str) -> OtherRun {
        let ids = change.strip_prefix("branches ").and_then(|ids| ids.split_once(' '));
        match ids.map(|(one, other)| (one.parse(), other.parse())) {
            Some((Ok(one), Ok(other))) => OtherRun::Branches(one, other),
            _ => OtherRun::Changed(change.into()),
        }
    }

    /// Returns the `change` of a lecture's item, given the id of the open branch.
    pub(crate) fn to_change(&self, open: u32) -> String {
        match self {
            OtherRun::Branch(other) => format!("branches {open} {other}"),
            OtherRun::Branches(one, other) => format!("branches {one} {other}"),
            OtherRun::Changed(line) => line.clone(),
        }
    }
}

/// A place at which both runs wait.
#[derive(Clone, Debug)]
pub enum ComparedStop {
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparedView {
    Rings,
    Histories,
    /// The clients' charts, the first difference, and the table of results.
    Results,
}

/// The way of both runs to the next stop of either.
#[derive(Clone, Debug)]
pub struct Leg {
    /// The index of the run that has the stop. It plays the segment, and the other run keeps to its clock.
    pub side: usize,
    pub segment: Segment,
    pub stop: ComparedStop,
}

impl RunComparison {
    pub fn is_moving(&self) -> bool {
        self.leg.is_some() || self.searches.is_some() || self.plays_on
    }

    /// Returns the comparison as it was before the "what if", if there is one.
    pub fn original(&self) -> &RunComparison {
        self.what_if.as_ref().map_or(self, |what_if| &what_if.original)
    }
}

impl PartialEq for RunComparison {
    fn eq(&self, other: &RunComparison) -> bool {
        (self.at, &self.names, self.revision) == (other.at, &other.names, other.revision)
    }
}

/// A user action in the comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CompareAction {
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

/// An action on the compared clusters. A number is the index of the run in whose ring the action began.
#[derive(Clone, Debug, PartialEq)]
pub enum WhatIfAction {
    Press(usize, Selection),
    ExpandMenu(bool),
    CloseMenu,
    /// Ends the innermost of these: the menu, the "what if", the presenter view of a lecture, the comparison.
    Escape,
    /// Crashes or starts the pressed server.
    CrashOrStart,
    /// Runs the statements of a button or a gesture, one on each line.
    Run(usize, String),
    /// Runs a typed line.
    Submit(String),
}
