//! Places the walls of a split network. A wall is a straight piece of the dashed line between the groups.
//!
//! Two groups have one wall; more have walls that meet at a hub. The servers stay where they are if such walls can separate
//! them. Otherwise they regroup: each group gets one arc of the ring, so servers swap places if a group's members aren't
//! neighbours. The gaps between the arcs widen, and then the discs shrink, until the walls fit.

use std::collections::BTreeMap;

use crate::raft::ServerId;
use crate::ui::draw::geometry::label::{label_box, move_off_discs, role_box};
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{MIN_RADIUS, Point, Scale, ServerPosition, Size, TIMER_RADIUS, ellipse};

/// Extra room between two groups, as a multiple of the distance between neighbours, in the order tried.
const GROUP_GAPS: [f64; 9] = [0.12, 0.25, 0.45, 0.7, 1.0, 1.5, 2.2, 3.2, 4.5];
/// Discs shrink no further than this just to keep the walls off their labels.
const MIN_SCALE_FOR_LABELS: f64 = 0.72;
/// Where a wall crosses the link between two neighbours on different sides, as a fraction of the link, in the order tried.
const CROSSINGS: [f64; 5] = [0.5, 0.6, 0.4, 0.7, 0.3];
/// The width of the strip that a wall keeps free, at scale 1.
pub const THICKNESS: f64 = 8.0;

/// A straight line between two points.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Wall {
    /// One end: the left one, or the hub.
    pub from: Point,
    /// The other end.
    pub to: Point,
}

impl Wall {
    /// Returns the distance from its centre line to a point.
    pub fn distance(self, point: Point) -> f64 {
        point.distance_to_line(self.from, self.to)
    }

    /// Returns whether it touches none of these boxes.
    fn avoids(self, boxes: &[Rect], scale: Scale) -> bool {
        boxes.iter().all(|rect| rect.line_overlap(self.from, self.to, THICKNESS * scale.k * 0.7) == 0.0)
    }

    /// Returns whether it touches neither a disc at one of these centres, nor that disc's timer.
    fn avoids_discs(self, groups: &[Vec<Point>], scale: Scale) -> bool {
        groups
            .iter()
            .flatten()
            .all(|at| self.distance(*at) > scale.radius * TIMER_RADIUS + THICKNESS * scale.k / 2.0)
    }

    /// Returns where the line from `start` to `end` crosses the wall, as a fraction of its length, or `None` if it
    /// doesn't.
    pub fn crossing(self, start: Point, end: Point) -> Option<f64> {
        let side = |a: Point, b: Point, of: Point| (b.x - a.x) * (of.y - a.y) - (b.y - a.y) * (of.x - a.x);
        let (before, after) = (side(self.from, self.to, start), side(self.from, self.to, end));
        let meets = before * after < 0.0 && side(start, end, self.from) * side(start, end, self.to) <= 1e-3;
        meets.then(|| before / (before - after))
    }
}

/// Servers and walls of a split network.
pub(super) struct Split {
    pub scale: Scale,
    pub positions: BTreeMap<ServerId, ServerPosition>,
    /// The centres of each group's servers, clockwise. Groups are in the order given.
    pub floors: Vec<Vec<Point>>,
    pub walls: Vec<Wall>,
}

/// Puts walls between two or more groups, and leaves all `servers` in their usual places. Returns `None` if a group's
/// members aren't neighbours, or if the walls have no room.
pub(super) fn separate(
    size: Size,
    scale: Scale,
    servers: &[ServerId],
    groups: &[Vec<ServerId>],
) -> Option<Split> {
    let places = ellipse::server_positions(size, scale, servers.len());
    let group_at =
        |seat: usize| groups.iter().position(|group| group.contains(&servers[seat % servers.len()]));
    let mut arcs = Vec::new();
    let mut floors = vec![Vec::new(); groups.len()];
    for first in (1..=servers.len()).filter(|seat| group_at(*seat) != group_at(seat - 1)) {
        let group = group_at(first)?;
        let seats = first..first + groups[group].len();
        floors[group] = seats.map(|seat| places[seat % places.len()].at).collect();
        arcs.push(floors[group].clone());
    }
    if arcs.len() != groups.len() {
        return None;
    }
    let labels: Vec<Rect> = places.iter().map(|place| role_box(place, scale)).collect();
    let mut attempts = CROSSINGS.into_iter().map(|crossing| walls(&arcs, crossing, &labels, size, scale));
    let walls = attempts.find(|walls| walls.iter().all(|wall| wall.avoids_discs(&arcs, scale)))?;
    Some(Split { scale, positions: servers.iter().copied().zip(places).collect(), floors, walls })
}

/// Regroups two or more groups, which together hold all `servers` and are ordered by their first server. A label may
/// reach `margin` beyond the box on each side.
pub(super) fn regroup(
    size: Size,
    margin: f64,
    scale: Scale,
    servers: &[ServerId],
    groups: &[Vec<ServerId>],
) -> Split {
    // The first group may reach back over the top of the ring, as S5 and S1 do.
    let wrapped = servers.iter().rev().take_while(|id| groups[0].contains(id)).count();
    let mut groups = groups.to_vec();
    groups[0].rotate_right(wrapped);
    let attempt = |shrink: f64, gap: f64, min_radius: f64| {
        let scale = scale.with_radius((scale.radius * shrink).max(min_radius));
        let mut places = ellipse::positions_on_rim(size, scale, &rim_fractions(&groups, wrapped, gap));
        move_off_discs(&mut places, scale, -margin..size.width + margin);
        let are_apart = ellipse::are_apart(&places, scale, scale.radius * 0.3);
        let places: BTreeMap<_, _> = groups.iter().flatten().copied().zip(places).collect();
        let floors: Vec<Vec<Point>> =
            groups.iter().map(|group| group.iter().map(|id| places[id].at).collect()).collect();
        let labels: Vec<Rect> = places.values().map(|place| label_box(place, scale, servers.len())).collect();
        let walls = walls(&floors, 0.5, &labels, size, scale);
        let is_legible =
            shrink < MIN_SCALE_FOR_LABELS || walls.iter().all(|wall| wall.avoids(&labels, scale));
        (are_apart && is_legible, Split { walls, scale, positions: places, floors })
    };
    let shrinks = || (0..12).flat_map(|step| GROUP_GAPS.map(|gap| (1.0 - f64::from(step) * 0.05, gap)));
    // First try all layouts that keep the discs at `MIN_RADIUS` or more, even those in which a wall touches a label.
    // Allow smaller discs only if none of those layouts fits.
    let mut attempts = [MIN_RADIUS.min(scale.radius), 0.0]
        .into_iter()
        .flat_map(|min_radius| shrinks().map(move |(shrink, gap)| attempt(shrink, gap, min_radius)));
    attempts.find(|(fits, split)| *fits && split.has_room()).unwrap_or_else(|| attempt(0.5, 1.0, 0.0)).1
}

impl Split {
    /// Returns it with everything moved right and down.
    pub fn moved_by(mut self, by: Point) -> Split {
        let centres =
            self.positions.values_mut().map(|place| &mut place.at).chain(self.floors.iter_mut().flatten());
        let ends = self.walls.iter_mut().flat_map(|wall| [&mut wall.from, &mut wall.to]);
        centres.chain(ends).for_each(|point| *point = Point { x: point.x + by.x, y: point.y + by.y });
        self
    }

    /// Returns whether the walls keep their distance from every group.
    fn has_room(&self) -> bool {
        let room = self.scale.floor_radius() + THICKNESS * self.scale.k * 0.7;
        self.floors.iter().all(|floor| {
            let inner_edge = Wall { from: floor[0], to: floor[floor.len() - 1] };
            let is_clear = |wall: &Wall| {
                inner_edge.distance(wall.from) > room && floor.iter().all(|at| wall.distance(*at) > room)
            };
            self.walls.iter().all(is_clear)
        })
    }
}

/// Returns each server's position on the rim, turned so that on average the servers stay where they were.
fn rim_fractions(groups: &[Vec<ServerId>], wrapped: usize, gap: f64) -> Vec<f64> {
    let gaps_before =
        groups.iter().enumerate().flat_map(|(nth, group)| group.iter().map(move |_| nth as f64 * gap));
    let steps: Vec<f64> = gaps_before.enumerate().map(|(i, gaps)| i as f64 + gaps).collect();
    let count = steps.len() as f64;
    let rim = count + groups.len() as f64 * gap;
    let turn = ((count - 1.0) / 2.0 - wrapped as f64 - steps.iter().sum::<f64>() / rim) / count;
    steps.iter().map(|step| step / rim + turn).collect()
}

/// Returns the walls between groups that follow each other clockwise. With two groups, a `crossing` above a half moves the
/// wall away from the first group.
fn walls(floors: &[Vec<Point>], crossing: f64, labels: &[Rect], size: Size, scale: Scale) -> Vec<Wall> {
    let neighbours = floors.iter().zip(floors.iter().cycle().skip(1));
    let shares = [crossing, 1.0 - crossing].into_iter().cycle();
    let gaps: Vec<Point> = neighbours
        .zip(shares)
        .map(|((one, next), share)| one[one.len() - 1].toward(next[0], share))
        .collect();
    let hub = centre(&gaps);
    let margin = THICKNESS * scale.k * 0.6;
    let is_inside = |at: &Point| {
        (margin..size.width - margin).contains(&at.x) && (margin..size.height - margin).contains(&at.y)
    };
    let extend = |gap: Point| {
        let beyond = |step: u8| {
            hub.toward(gap, 1.0 + f64::from(step) * 0.2 * scale.radius.max(24.0) / hub.distance(gap).max(1.0))
        };
        let is_free = |to: &Point| {
            let end = Wall { from: gap, to: *to };
            is_inside(to) && end.avoids(labels, scale) && end.avoids_discs(floors, scale)
        };
        (0..=11).rev().map(beyond).find(is_free).unwrap_or(gap)
    };
    let straight = |from, to| vec![Wall { from: extend(from), to: extend(to) }];
    match gaps[..] {
        // Two servers, side by side.
        [one, other] if one.distance(other) < 1.0 => {
            straight(Point { y: hub.y - scale.radius, ..hub }, Point { y: hub.y + scale.radius, ..hub })
        }
        [one, other] if one.x < other.x => straight(one, other),
        [one, other] => straight(other, one),
        _ => gaps.iter().map(|gap| Wall { from: hub, to: extend(*gap) }).collect(),
    }
}

/// Returns how far a point is from the convex polygon with these `corners`, in any order; zero if it is inside.
pub(crate) fn distance_to_floor(point: Point, corners: &[Point]) -> f64 {
    let lines = || corners.iter().flat_map(|from| corners.iter().map(|to| Wall { from: *from, to: *to }));
    let turn = |line: Wall, at: Point| {
        (line.to.x - line.from.x) * (at.y - line.from.y) - (line.to.y - line.from.y) * (at.x - line.from.x)
    };
    // A line is an edge if no corner is to its left. A point is outside if it is to the left of any edge.
    let is_beyond =
        |line: Wall| turn(line, point) < 0.0 && corners.iter().all(|corner| turn(line, *corner) >= 0.0);
    if corners.len() > 2 && !lines().any(is_beyond) {
        return 0.0;
    }
    lines().map(|line| line.distance(point)).fold(f64::INFINITY, f64::min)
}

/// Returns the mean of some points.
pub(crate) fn centre(points: &[Point]) -> Point {
    let mean = |part: fn(&Point) -> f64| points.iter().map(part).sum::<f64>() / points.len() as f64;
    Point { x: mean(|at| at.x), y: mean(|at| at.y) }
}
