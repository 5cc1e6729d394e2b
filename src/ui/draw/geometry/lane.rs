//! The path of a message between two discs, and its progress along it.

use crate::raft::Time;
use crate::ui::draw::geometry::Point;
use crate::ui::draw::glyph::px;

/// The largest fraction of a lane that `trimmed` may cut off. Some of the lane must remain, so that a message still
/// moves between two discs that are close together.
const MAX_TRIMMED_SHARE: f64 = 0.94;

/// A directed path: a line or a quadratic curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lane {
    /// Where messages leave.
    pub start: Point,
    /// Where they arrive.
    pub end: Point,
    /// The unit vector from start to end.
    pub along: Point,
    /// The control point of the curve; the midpoint if it is straight.
    control_point: Point,
}

impl Lane {
    /// Returns a straight lane with a gap at each end, shifted right by `aside`.
    pub fn new(from: Point, to: Point, gap_from: f64, gap_to: f64, aside: f64) -> Lane {
        let length = from.distance(to).max(1.0);
        let along = Point { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
        let shift = |p: Point, by: f64| Point {
            x: p.x + along.x * by - along.y * aside,
            y: p.y + along.y * by + along.x * aside,
        };
        // Keep at least one pixel of path between close discs.
        let gap_to = gap_to.min((length - gap_from - 1.0).max(0.0));
        let (start, end) = (shift(from, gap_from), shift(to, -gap_to));
        Lane { start, end, along, control_point: start.toward(end, 0.5) }
    }

    /// Returns the lane curved so that its midpoint moves by `by`.
    pub fn curved(self, by: Point) -> Lane {
        Lane {
            control_point: Point {
                x: self.control_point.x + 2.0 * by.x,
                y: self.control_point.y + 2.0 * by.y,
            },
            ..self
        }
    }

    /// Returns the lane shortened by `start_gap` pixels at its start and by `end_gap` pixels at its end. If the lane is
    /// too short for that, both gaps shrink in proportion.
    pub(crate) fn trimmed(self, start_gap: f64, end_gap: f64) -> Lane {
        // Convert a gap from pixels to a fraction of the lane. Near an end of a quadratic curve, a small fraction `t`
        // covers about `2 * t` times the distance from that end to the control point.
        let share = |gap: f64, end: Point| gap / (2.0 * end.distance(self.control_point)).max(1.0);
        let (before, after) = (share(start_gap, self.start), share(end_gap, self.end));
        let shrink = (MAX_TRIMMED_SHARE / (before + after)).min(1.0);
        self.part(before * shrink, 1.0 - after * shrink)
    }

    /// Returns the part of the lane between the fractions `from` and `to`, where 0 is its start and 1 is its end.
    pub(crate) fn part(self, from: f64, to: f64) -> Lane {
        let straight = Lane::new(self.at(from), self.at(to), 0.0, 0.0, 0.0);
        if self.is_straight() {
            return Lane { along: self.along, ..straight };
        }
        let (middle, apex) = (straight.control_point, self.at((from + to) / 2.0));
        straight.curved(Point { x: apex.x - middle.x, y: apex.y - middle.y })
    }

    /// Returns whether it has no curve.
    pub fn is_straight(&self) -> bool {
        self.control_point == self.start.toward(self.end, 0.5)
    }

    /// Returns the point at this fraction of the path.
    pub fn at(&self, share: f64) -> Point {
        let (onward, homeward) =
            (self.start.toward(self.control_point, share), self.control_point.toward(self.end, share));
        onward.toward(homeward, share)
    }

    /// Returns the parallel path that is this many pixels to the right.
    pub(crate) fn moved_right(&self, right: f64) -> Lane {
        let moved = |at: Point| Point { x: at.x - self.along.y * right, y: at.y + self.along.x * right };
        Lane {
            start: moved(self.start),
            end: moved(self.end),
            control_point: moved(self.control_point),
            ..*self
        }
    }

    /// Returns the point that is `right` pixels to the right of `self.at(share)`, seen in the direction of travel.
    pub(crate) fn beside(&self, share: f64, right: f64) -> Point {
        let at = self.at(share);
        Point { x: at.x - self.along.y * right, y: at.y + self.along.x * right }
    }

    /// Returns SVG path data for the part between two fractions.
    pub fn path(&self, from: f64, to: f64) -> String {
        let (a, b, middle) = (self.at(from), self.at(to), self.at((from + to) / 2.0));
        let control_point = |a: f64, b: f64, middle: f64| 2.0 * middle - (a + b) / 2.0;
        let control_point =
            Point { x: control_point(a.x, b.x, middle.x), y: control_point(a.y, b.y, middle.y) };
        format!(
            "M{} {}Q{} {} {} {}",
            px(a.x),
            px(a.y),
            px(control_point.x),
            px(control_point.y),
            px(b.x),
            px(b.y)
        )
    }

    /// Returns the direction at this fraction of the path, in degrees. It doesn't wrap around at 180.
    pub fn degrees_at(&self, share: f64) -> f64 {
        let (onward, homeward) =
            (self.start.toward(self.control_point, share), self.control_point.toward(self.end, share));
        let (x, y) = (homeward.x - onward.x, homeward.y - onward.y);
        let aside = (self.along.x * y - self.along.y * x).atan2(self.along.x * x + self.along.y * y);
        self.degrees() + aside.to_degrees()
    }

    /// Returns the overall direction in degrees, clockwise from the x axis.
    pub fn degrees(&self) -> f64 {
        self.along.y.atan2(self.along.x).to_degrees()
    }
}

/// Returns a message's progress from 0 to 1 at a virtual time.
pub fn progress(sent_at: Time, arrives_at: Time, now: Time) -> f64 {
    let whole = (arrives_at - sent_at).0;
    match whole {
        0 => 1.0,
        whole => ((now - sent_at).0 as f64 / whole as f64).min(1.0),
    }
}
