//! The path of a message between two discs, and its progress along it.

use crate::raft::Time;
use crate::ui::draw::geometry::Point;
use crate::ui::draw::glyph::px;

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

    /// Returns the rest of the lane after this many pixels, but at least half of it.
    pub(crate) fn starting_later(self, by: f64) -> Lane {
        let share = (by / self.start.distance(self.end).max(1.0)).clamp(0.0, 0.5);
        let start = self.at(share);
        let middle = if self.is_straight() {
            start.toward(self.end, 0.5)
        } else {
            self.control_point.toward(self.end, share)
        };
        Lane { start, control_point: middle, ..self }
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
