//! The parts of a history picture: lanes, spans, operations and pointer targets.

use std::rc::Rc;

use crate::raft::{ServerId, Term};
use crate::recording::timeline::lanes::Part;
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;

/// Maximum distance at which the pointer hits a point, in pixels.
const POINT_TOLERANCE: f64 = 7.0;
const LINE_TOLERANCE: f64 = 4.0;

/// The geometry of the history, computed once per event. Positions and sizes are in pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    /// The time at x = 0, in microseconds.
    pub origin: f64,
    /// The x coordinate at which the visible range starts.
    pub left: f64,
    /// The servers' lanes, from top to bottom.
    pub rows: Vec<Row>,
    /// The clients' lanes, below the servers'.
    pub clients: Vec<ClientRow>,
    /// Message lines; empty when zoomed out.
    pub flights: Rc<Flights>,
    /// Message density as one path per shade, lightest first; empty when zoomed in.
    pub density: Vec<String>,
    /// Pointer targets other than messages.
    pub hits: Vec<HitTarget>,
    /// Position of the latest time the run has reached.
    pub known: f64,
    /// A path with a square in the leader's lane for each commit.
    pub commits: String,
    /// Positions of invariant violations.
    pub broken: Vec<f64>,
    /// The start, end and label of each period with cut links.
    pub cuts: Vec<(f64, f64, String)>,
    /// The position and label of each ruler tick.
    pub ticks: Vec<(f64, String)>,
    /// The baseline of the ruler's labels.
    pub bottom: f64,
    /// The y coordinate at which the lanes end and the ruler begins.
    pub floor: f64,
    /// Whether the view is zoomed in far enough to emphasize single messages.
    pub is_near: bool,
    /// Approximate width of a character.
    pub letter: f64,
    /// Vertical distance between lanes.
    pub step: f64,
    /// Number of columns the lane labels need in order not to overlap.
    pub columns: usize,
}

/// Message lines as SVG paths. They do not depend on the playhead.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Flights {
    /// Routine messages: heartbeats, acknowledgements and client traffic.
    pub thin: String,
    /// All other messages.
    pub thick: String,
    /// A cross for each lost message.
    pub lost: String,
    /// The messages' pointer targets.
    pub hits: Vec<HitTarget>,
}

/// The spans of a lane: start, end, and the term, or `None` while the server is down.
pub type TermSpans = Vec<(f64, f64, Option<Term>)>;

/// A pointer target: a line segment, or a point if both ends are equal.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct HitTarget {
    pub from: (f64, f64),
    pub to: (f64, f64),
    /// The event that a click selects.
    pub event: EventId,
}

impl Picture {
    /// Returns the event nearest to a point, if one is close enough. Marks take priority over messages. Marks
    /// in other lanes are ignored, however thin the lanes are.
    pub fn hit(&self, x: f64, y: f64) -> Option<EventId> {
        let is_in_lane = |hit: &&HitTarget| !hit.is_point() || (hit.from.1 - y).abs() <= self.step / 2.0;
        let nearest = |hits: &[HitTarget]| {
            let near =
                hits.iter().filter(is_in_lane).map(|hit| (hit.distance(x, y) / hit.tolerance(), hit.event));
            let near = near.filter(|(distance, _)| *distance <= 1.0);
            near.min_by(|(one, _), (other, _)| one.total_cmp(other)).map(|(_, event)| event)
        };
        nearest(&self.hits).or_else(|| nearest(&self.flights.hits))
    }
}

impl HitTarget {
    fn is_point(&self) -> bool {
        self.from == self.to
    }

    fn tolerance(&self) -> f64 {
        if self.is_point() { POINT_TOLERANCE } else { LINE_TOLERANCE }
    }

    /// Returns the distance from a point to this segment.
    fn distance(&self, x: f64, y: f64) -> f64 {
        let (dx, dy) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let length = dx * dx + dy * dy;
        let part = ((x - self.from.0) * dx + (y - self.from.1) * dy) / length.max(1e-9);
        let part = part.clamp(0.0, 1.0);
        (x - self.from.0 - part * dx).hypot(y - self.from.1 - part * dy)
    }
}

/// The geometry of a server's lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub server: ServerId,
    /// The lane's centre line.
    pub y: f64,
    /// Half the lane's height.
    pub half: f64,
    pub spans: TermSpans,
    /// For each span, the server's role and whether it is paused.
    pub parts: Vec<(Part, bool)>,
    /// Positions of elections won.
    pub crowns: Vec<f64>,
    /// Positions of crashes.
    pub crashes: Vec<f64>,
    /// Position of the next election timeout, if it is shown.
    pub due: Option<f64>,
}

/// The geometry of a client's lane.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientRow {
    pub client: ClientId,
    /// The lane's centre line.
    pub y: f64,
    /// Half the lane's height.
    pub half: f64,
    pub calls: Vec<CallBar>,
    /// The bars that are too narrow for a label, as one path per outcome.
    pub bars: Vec<(CallEnd, String)>,
    /// Positions of retries.
    pub retries: Vec<f64>,
}

/// The bar of one operation, from call to answer.
#[derive(Clone, Debug, PartialEq)]
pub struct CallBar {
    /// The left edge.
    pub from: f64,
    /// The right edge. An open operation extends to the end of the canvas.
    pub to: f64,
    /// The label: the command and, if there is one, its answer.
    pub text: String,
    pub end: CallEnd,
    /// The events in which the operation began and ended.
    pub events: (EventId, Option<EventId>),
}

/// How an operation ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallEnd {
    /// Still waiting for an answer.
    Open,
    Answered,
    Refused,
    /// The client gave up without learning the outcome.
    Unknown,
}

impl CallEnd {
    pub const ALL: [CallEnd; 4] = [CallEnd::Open, CallEnd::Answered, CallEnd::Refused, CallEnd::Unknown];

    /// Returns the CSS classes of a bar with this outcome.
    pub fn class(self) -> &'static str {
        match self {
            CallEnd::Open => "call open",
            CallEnd::Answered => "call",
            CallEnd::Refused => "call refused",
            CallEnd::Unknown => "call unknown",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hit_finds_the_nearest_target_but_ignores_other_lanes() {
        let at = |x: f64, y: f64, event| HitTarget { from: (x, y), to: (x, y), event: EventId(event) };
        let line = HitTarget { from: (0.0, 0.0), to: (100.0, 24.0), event: EventId(3) };
        let flights = Rc::new(Flights { hits: vec![line], ..Flights::default() });
        let hits = vec![at(20.0, 0.0, 1), at(40.0, 8.0, 2)];
        let picture = Picture { step: 8.0, hits, flights, ..Picture::default() };
        let check = |x: f64, y: f64, event: Option<u64>| assert_eq!(picture.hit(x, y).map(|id| id.0), event);
        check(24.0, 1.0, Some(1));
        check(20.0, 5.0, Some(3));
        check(40.0, 14.0, None);
        check(44.0, 6.0, Some(2));
        check(90.0, 8.0, None);
    }
}
