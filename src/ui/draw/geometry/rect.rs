//! Rectangles, for placing text where it covers nothing.

use crate::ui::draw::geometry::{Point, Size};

/// An upright rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// Its centre.
    pub center: Point,
    /// Its width and height.
    pub size: Size,
}

impl Rect {
    /// Returns whether something of this size fits into it.
    pub(crate) fn holds(self, size: Size) -> bool {
        size.width <= self.size.width + 0.01 && size.height <= self.size.height + 0.01
    }

    /// Returns the upper left corner.
    pub fn corner(self) -> Point {
        Point { x: self.center.x - self.size.width / 2.0, y: self.center.y - self.size.height / 2.0 }
    }

    /// Returns the point of the rectangle that is nearest to `to`.
    pub fn nearest(self, to: Point) -> Point {
        let Point { x, y } = self.corner();
        Point { x: to.x.max(x).min(x + self.size.width), y: to.y.max(y).min(y + self.size.height) }
    }

    /// Returns how deep a circle reaches into it; zero if they don't touch.
    pub fn circle_overlap(self, centre: Point, radius: f64) -> f64 {
        (radius - self.nearest(centre).distance(centre)).max(0.0)
    }

    /// Returns how deep a thick line reaches into it; zero if they don't touch.
    pub(crate) fn line_overlap(self, from: Point, to: Point, half_width: f64) -> f64 {
        let (Point { x, y }, Size { width, height }) = (self.corner(), self.size);
        let corners =
            [(x, y), (x + width, y), (x, y + height), (x + width, y + height)].map(|(x, y)| Point { x, y });
        let is_left = |at: &Point| (to.x - from.x) * (at.y - from.y) < (to.y - from.y) * (at.x - from.x);
        let spans = |low: f64, length: f64, one: f64, other: f64| {
            one.min(other) <= low + length && low <= one.max(other)
        };
        let passes_through = spans(x, width, from.x, to.x)
            && spans(y, height, from.y, to.y)
            && corners.iter().any(|at| is_left(at) != is_left(&corners[0]));
        if passes_through {
            return half_width;
        }
        let at_corners = corners.map(|at| half_width - at.distance_to_line(from, to));
        let at_ends = [from, to].map(|end| self.circle_overlap(end, half_width));
        at_corners.into_iter().chain(at_ends).fold(0.0, f64::max)
    }

    /// Returns how deep another rectangle reaches into it; zero if they don't touch.
    pub fn overlap(self, other: Rect) -> f64 {
        let across = (self.size.width + other.size.width) / 2.0 - (self.center.x - other.center.x).abs();
        let down = (self.size.height + other.size.height) / 2.0 - (self.center.y - other.center.y).abs();
        across.min(down).max(0.0)
    }

    /// Moves it as little as possible to lie inside a box.
    pub fn clamped_to(self, field: Size) -> Rect {
        let size = Size {
            width: field.width - self.size.width - 4.0,
            height: field.height - self.size.height - 4.0,
        };
        let centres = Rect { center: Point { x: field.width / 2.0, y: field.height / 2.0 }, size };
        Rect { center: centres.nearest(self.center), ..self }
    }
}
