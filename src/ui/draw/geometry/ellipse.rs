//! Places servers evenly on an ellipse that fits the box and leaves room for their labels.

use std::f64::consts::{FRAC_PI_2, PI, TAU};

use crate::ui::draw::geometry::{
    Anchor, Label, MIN_LAPTOP_WIDTH, Point, Scale, ServerPosition, Size, TIMER_RADIUS,
};

/// The number of segments that approximate the rim.
const RIM_SEGMENTS: usize = 180;

/// The width of the longest label, a crown and `new leader`, in em.
pub(super) const MAX_LABEL_WIDTH_EM: f64 = 6.8;

/// An ellipse and the angles of the servers on it.
struct Ring {
    center: Point,
    rx: f64,
    ry: f64,
    angles: Vec<f64>,
}

/// Returns evenly spaced places for this many servers.
pub fn server_positions(size: Size, scale: Scale, servers: usize) -> Vec<ServerPosition> {
    let shares: Vec<f64> = (0..servers).map(|i| i as f64 / servers as f64).collect();
    let mut places = positions_on_rim(size, scale, &shares);
    // In a low, narrow box clients take the upper corners. Five servers leave room below the outer two.
    if let [_, right, _, _, left] = &mut places[..] {
        let is_in_a_corner = right.at.y + right.label.at.y < 4.0 * scale.font;
        if scale.roles && !scale.beside && is_in_a_corner {
            for (place, outwards) in [(right, 1.0), (left, -1.0)] {
                place.label = label(scale, FRAC_PI_2, Point::default());
                // "2 votes, needs 3" is a little wider, but a phone shows only its beginning.
                let spare = if size.width < MIN_LAPTOP_WIDTH { 0.3 } else { 0.9 };
                let room =
                    place.at.x.min(size.width - place.at.x) - scale.font * (MAX_LABEL_WIDTH_EM / 2.0 + spare);
                place.label.at.x = outwards * room.min(2.0 * scale.font);
                place.label.at.y += 0.35 * scale.font;
            }
        }
    }
    places
}

/// Returns the positions at these fractions of the perimeter, clockwise from the top.
pub(super) fn positions_on_rim(size: Size, scale: Scale, shares: &[f64]) -> Vec<ServerPosition> {
    let ring = fit_and_space(size, scale, shares);
    let place = |&angle: &f64| {
        let (at, out) = (ring.point(angle), ring.outward_normal(angle));
        // The clients of one or two servers are above them, and their messages would fly through a label there.
        let is_below = scale.is_slide && shares.len() < 3 && !scale.has_side_label(angle);
        let mut label = label(scale, if is_below { FRAC_PI_2 } else { angle }, out);
        label.at.x += label_shift(size, scale, at, label, out);
        if size.is_cramped() && !(scale.font..size.height - scale.font / 2.0).contains(&(at.y + label.at.y)) {
            // There is no room above or below the disc.
            let side = if out.x < -0.05 { -1.0 } else { 1.0 };
            label = short_label(scale.radius * TIMER_RADIUS, scale.font, Point { x: side, y: 0.0 });
        }
        ServerPosition { at, label }
    };
    ring.angles.iter().map(place).collect()
}

/// Returns whether discs of this size leave enough room between them.
pub fn discs_fit(size: Size, scale: Scale, servers: usize) -> bool {
    // Large discs leave room for a message between them.
    are_apart(&server_positions(size, scale, servers), scale, (scale.radius - 16.0).clamp(4.0, 34.0) * 1.8)
}

/// Returns whether there is at least `gap` between any two timer rings.
pub(super) fn are_apart(places: &[ServerPosition], scale: Scale, gap: f64) -> bool {
    let apart = scale.radius * TIMER_RADIUS * 2.0 + gap;
    places
        .iter()
        .enumerate()
        .all(|(i, one)| places[i + 1..].iter().all(|other| one.at.distance(other.at) > apart))
}

/// Returns whether all labels, including a candidate's votes, are clear of the other discs.
pub fn labels_fit(size: Size, scale: Scale, servers: usize) -> bool {
    let places = server_positions(size, scale, servers);
    let (outer, length) = (scale.radius * TIMER_RADIUS + 3.0, scale.font * MAX_LABEL_WIDTH_EM);
    let is_clear = |named: &ServerPosition, disc: Point| {
        let Label { at, anchor, line } = named.label;
        let left = named.at.x + at.x - length * anchor.share();
        let (top, bottom) = (named.at.y + at.y - scale.font * 0.8, named.at.y + at.y + 2.0 * line.max(0.0));
        let nearest = Point { x: disc.x.clamp(left, left + length), y: disc.y.clamp(top, bottom) };
        nearest.distance(disc) > outer
    };
    let others = |i: usize| places.iter().enumerate().filter(move |(j, _)| *j != i);
    places.iter().enumerate().all(|(i, named)| others(i).all(|(_, other)| is_clear(named, other.at)))
}

/// Fits the ellipse and spaces the servers. Each depends on the other; two rounds are close enough.
fn fit_and_space(size: Size, scale: Scale, shares: &[f64]) -> Ring {
    let even = shares.iter().map(|share| share * TAU - FRAC_PI_2).collect();
    let mut ring = largest_ellipse(size, scale, even);
    for _ in 0..2 {
        let angles = rim_angles(&ring, shares);
        ring = largest_ellipse(size, scale, angles);
    }
    ring
}

/// Returns the largest ellipse that has room for servers at these angles and their labels.
fn largest_ellipse(size: Size, scale: Scale, angles: Vec<f64>) -> Ring {
    let outer = scale.radius * TIMER_RADIUS + 3.0;
    let name = scale.font + 13.0;
    let lowest = angles.iter().map(|angle| angle.sin()).fold(-1.0, f64::max);
    let named_below =
        !size.is_cramped() && angles.iter().any(|&angle| !scale.has_side_label(angle) && angle.sin() > 0.1);
    let above = outer + if size.is_cramped() { 4.0 } else { name };
    // A label beside a disc has two more lines, for a candidate's votes.
    let votes = if scale.has_side_label(0.0) { 2.76 * scale.font + 11.0 } else { 0.0 };
    let below = (outer + if named_below { name } else { 8.0 * scale.k }).max(votes);
    let ry = ((size.height - above - below) / (lowest + 1.0).max(1.0)).max(0.0);
    // A flatter ring gives six or seven labels more room in a low box.
    let broadest = if (6..=7).contains(&angles.len()) { 1.3 } else { 0.8 };
    let rx = if scale.beside {
        // Of two or four servers, two are at the very sides, and their labels would touch the edges.
        let margin = if angles.len() <= 4 { scale.font } else { 0.0 };
        (size.width / 2.0 - outer - 14.0 - scale.side_label_width() - margin).min(size.height * broadest)
    } else {
        // Of four servers, two are at the very sides. Their labels need room to avoid the steep links.
        size.width / 2.0 - outer - scale.font * if scale.roles && angles.len() != 4 { 1.4 } else { 2.6 }
    };
    let free = size.height - above - below - ry * (lowest + 1.0).max(1.0);
    let (y, ry) = if angles.len() < 3 { (size.height / 2.0, 0.0) } else { (above + ry + free / 2.0, ry) };
    Ring { center: Point { x: size.width / 2.0, y }, rx: rx.max(0.0), ry, angles }
}

/// Converts fractions of the perimeter to angles. A cluster of two is placed side by side.
fn rim_angles(ring: &Ring, shares: &[f64]) -> Vec<f64> {
    if shares.len() == 2 {
        return vec![PI, 0.0];
    }
    let step = TAU / RIM_SEGMENTS as f64;
    let lengths: Vec<f64> =
        (0..RIM_SEGMENTS).map(|i| ring.arc_length_per_radian((i as f64 + 0.5) * step - FRAC_PI_2)).collect();
    let rim: f64 = lengths.iter().sum();
    let angle = |share: &f64| {
        let mut left = (share - share.floor()) * rim;
        for (i, length) in lengths.iter().enumerate() {
            if left < *length {
                return (i as f64 + left / length) * step - FRAC_PI_2;
            }
            left -= length;
        }
        -FRAC_PI_2
    };
    shares.iter().map(angle).collect()
}

impl Ring {
    fn point(&self, angle: f64) -> Point {
        Point { x: self.center.x + self.rx * angle.cos(), y: self.center.y + self.ry * angle.sin() }
    }

    /// Returns the arc length per radian at an angle.
    fn arc_length_per_radian(&self, angle: f64) -> f64 {
        (self.rx * angle.sin()).hypot(self.ry * angle.cos())
    }

    /// Returns the outward unit normal at an angle.
    fn outward_normal(&self, angle: f64) -> Point {
        let (x, y) = (angle.cos() * self.ry.max(1.0), angle.sin() * self.rx.max(1.0));
        let length = x.hypot(y).max(f64::MIN_POSITIVE);
        Point { x: x / length, y: y / length }
    }
}

impl Scale {
    /// Returns whether the label at this angle is beside its disc.
    fn has_side_label(self, angle: f64) -> bool {
        self.beside && self.roles && angle.cos().abs() > 0.3
    }

    /// Returns the width of the longest label beside a disc.
    fn side_label_width(self) -> f64 {
        self.font * if self.roles { MAX_LABEL_WIDTH_EM + 0.6 } else { 3.0 }
    }
}

/// Places the label of a server. `out` points away from the ring.
fn label(scale: Scale, angle: f64, out: Point) -> Label {
    let ring = scale.radius * TIMER_RADIUS;
    let line = scale.font * 1.2;
    let middle = scale.font * 0.36;
    if scale.has_side_label(angle) {
        let (side, anchor) = if angle.cos() > 0.0 { (1.0, Anchor::Start) } else { (-1.0, Anchor::End) };
        // Lower labels move down, clear of messages that leave upwards.
        let y = middle + 7.0 * out.y.max(0.0);
        return Label { at: Point { x: side * (ring + 16.0), y }, anchor, line };
    }
    if !scale.roles {
        return short_label(ring, scale.font, out);
    }
    let (y, line) =
        if angle.sin() > 0.1 { (ring + scale.font * 0.8 + 11.0, line) } else { (-(ring + 15.0), -line) };
    Label { at: Point { x: 0.0, y }, anchor: Anchor::Middle, line }
}

/// Returns how far a centred label shifts: outwards to avoid arriving messages, but never out of the box.
fn label_shift(size: Size, scale: Scale, at: Point, label: Label, out: Point) -> f64 {
    if label.anchor != Anchor::Middle || !scale.roles {
        return 0.0;
    }
    let half = scale.font * (MAX_LABEL_WIDTH_EM / 2.0 + 0.9); // "2 votes, needs 3" is a little wider
    let shift = if label.at.y > 0.0 { 0.0 } else { out.x * scale.font * 1.5 };
    shift.max(half - at.x).min(size.width - half - at.x)
}

/// Places a short label straight outwards, for crowded rings.
fn short_label(ring: f64, font: f64, out: Point) -> Label {
    let anchor = match out.x {
        x if x > 0.5 => Anchor::Start,
        x if x < -0.5 => Anchor::End,
        _ => Anchor::Middle,
    };
    let far = if anchor == Anchor::Middle { ring + font * 0.75 } else { ring + 5.0 };
    Label { at: Point { x: out.x * far, y: out.y * far + font * 0.36 }, anchor, line: font * 1.2 }
}
