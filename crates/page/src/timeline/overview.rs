//! The overview strip of the whole run: leaders, faults and invariant violations.

use crate::raft::{Term, Time};
use crate::recording::timeline::lanes::Part;
use crate::recording::timeline::{Kind, Timeline};

/// Minimum distance between two marks of the same kind, in pixels.
const MIN_MARK_GAP: f64 = 3.0;

/// The geometry of the overview strip. Positions are x coordinates in pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Overview {
    /// The start, end and term of each period of leadership.
    pub reigns: Vec<(f64, f64, Term)>,
    /// Positions of crashes, restarts and cut links.
    pub faults: Vec<f64>,
    /// Positions of invariant violations.
    pub violations: Vec<f64>,
    /// The left and right edges of the strip.
    pub ends: (f64, f64),
    /// Pixels per microsecond.
    pub scale: f64,
}

impl Overview {
    /// Lays out the run up to `latest` between the edges `ends`.
    pub fn draw(timeline: &Timeline, ends: (f64, f64), latest: Time) -> Overview {
        let scale = (ends.1 - ends.0).max(1.0) / latest.0.max(1) as f64;
        let x = |at: Time| ((ends.0 + at.0.min(latest.0) as f64 * scale) * 10.0).round() / 10.0;
        let mut overview = Overview { ends, scale, ..Overview::default() };
        for lane in timeline.lanes.values() {
            let until = lane.spans.iter().skip(1).map(|span| span.from).chain([latest]);
            let reigns = lane.spans.iter().zip(until).filter(|(span, _)| span.part == Part::Leads);
            overview.reigns.extend(reigns.filter_map(|(span, to)| Some((x(span.from), x(to), span.term?))));
        }
        overview.reigns.sort_by_key(|(.., term)| *term);
        for turn in &timeline.turns {
            let marks = match turn.kind {
                Kind::Violation => &mut overview.violations,
                Kind::Crash | Kind::Start | Kind::Cut => &mut overview.faults,
                _ => continue,
            };
            if marks.last().is_none_or(|last| last + MIN_MARK_GAP <= x(turn.at)) {
                marks.push(x(turn.at));
            }
        }
        overview
    }
}
