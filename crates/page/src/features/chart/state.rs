//! The state of the clients' chart.

use std::rc::Rc;

use crate::figures::clients::{ClientRecord, Outage, Request, TimeRange};
use crate::raft::Time;
use crate::recording::{Frame, Player};

#[derive(Clone, Default)]
pub struct ChartState {
    /// The range that the visitor has chosen; `None` for the whole run. Pictures of the History use it too.
    pub(super) range: Option<TimeRange>,
    /// The request whose mark was pressed last.
    pub(super) picked: Option<Request>,
    /// `None` while the chart isn't shown.
    pub(super) scene: Option<Rc<ChartScene>>,
    /// The real microseconds since `scene` was made.
    pub(super) age: f64,
    /// `None` unless the chart has needed a part of the run that the run's own player hasn't played.
    pub(super) future: Option<ReplayedFuture>,
}

impl ChartState {
    pub fn range(&self) -> Option<TimeRange> {
        self.range
    }

    pub(crate) fn choose_range(&mut self, range: Option<TimeRange>) {
        self.range = range;
    }

    pub fn scene(&self) -> Option<&Rc<ChartScene>> {
        self.scene.as_ref()
    }
}

/// A copy of a run that is played to its end, beyond the playhead.
#[derive(Clone)]
pub(super) struct ReplayedFuture {
    /// The edition of the run's player. The copy is void once that or the run's end changes.
    pub(super) edition: u32,
    pub(super) end: Time,
    /// `None` once it has reached the end.
    pub(super) player: Option<Box<Player>>,
    pub(super) record: ClientRecord,
}

/// What the chart is drawn from. The `Rc` around it changes only if the picture may have.
pub struct ChartScene {
    pub record: ClientRecord,
    pub range: Option<TimeRange>,
    pub picked: Option<Request>,
    pub playhead: Time,
    pub frame: Rc<Frame>,
    /// The number of commands in the page's queue.
    pub waiting_commands: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChartAction {
    /// Shows and sums up only a range, or with `None` the whole run.
    ChooseRange(Option<TimeRange>),
    /// Goes to the end of a request, and explains it.
    Pick(Request),
    /// Goes to the start of an outage, and explains it.
    PickOutage(Outage),
}
