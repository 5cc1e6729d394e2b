//! Curves links that would otherwise cross a server: inwards between servers, to either side for clients.

use std::collections::BTreeMap;

use crate::raft::ServerId;
use crate::sim::statement::{ClientId, Party};
use crate::ui::draw::geometry::lane::Lane;
use crate::ui::draw::geometry::{Point, Scale, ServerPosition, Size, TIMER_RADIUS};

/// The offset of each curved link's midpoint, keyed by its sorted ends. Straight links are left out.
pub type LinkCurves = BTreeMap<(Party, Party), Point>;

/// The number of points on a curve that are checked for collisions.
const SAMPLES: usize = 16;
/// The maximum number of times a curve is deepened.
const MAX_TRIES: usize = 12;

/// Returns the curves for all links that need one.
pub fn link_curves(
    servers: &BTreeMap<ServerId, ServerPosition>,
    clients: &BTreeMap<ClientId, Point>,
    scale: Scale,
    size: Size,
) -> LinkCurves {
    let places: Vec<(Party, Point)> = servers.iter().map(|(id, place)| ((*id).into(), place.at)).collect();
    let count = places.len().max(1) as f64;
    let sum = |part: fn(&Point) -> f64| places.iter().map(|(_, at)| part(at)).sum::<f64>() / count;
    let field =
        Obstacles { middle: Point { x: sum(|at| at.x), y: sum(|at| at.y) }, positions: &places, scale, size };
    let clients = clients.iter().map(|(id, at)| ((*id).into(), *at));
    let inner = places.iter().enumerate().flat_map(|(i, a)| places[i + 1..].iter().map(move |b| (*a, *b)));
    let outer = clients.flat_map(|client| places.iter().map(move |server| (*server, client)));
    inner.chain(outer).filter_map(|(a, b)| Some(((a.0, b.0), field.curve_offset(a, b)?))).collect()
}

/// The servers that a curve must avoid.
struct Obstacles<'a> {
    middle: Point,
    positions: &'a [(Party, Point)],
    scale: Scale,
    size: Size,
}

impl Obstacles<'_> {
    /// Returns the flattest curve that avoids all other servers, or `None` if a straight line does. If no curve
    /// does, servers get the deepest one and clients the one with most clearance.
    fn curve_offset(&self, (a, from): (Party, Point), (b, to): (Party, Point)) -> Option<Point> {
        let Obstacles { middle, scale, .. } = *self;
        let others: Vec<Point> =
            self.positions.iter().filter(|(id, _)| *id != a && *id != b).map(|(_, at)| *at).collect();
        let half = from.toward(to, 0.5);
        let far = half.distance(middle).max(1.0);
        let step = scale.radius * 0.35;
        let inwards = |tries: usize| {
            let depth = (step * tries as f64).min(far) / far;
            Point { x: (middle.x - half.x) * depth, y: (middle.y - half.y) * depth }
        };
        let across = |tries: usize, side: f64| {
            let depth = side * step * tries as f64 / from.distance(to).max(1.0);
            Point { x: (from.y - to.y) * depth, y: (to.x - from.x) * depth }
        };
        let clear = scale.radius * TIMER_RADIUS + 12.0 * scale.k;
        let link = Lane::new(from, to, 0.0, 0.0, 0.0);
        let clearance =
            |curve: &Point| clearance(&link.curved(*curve).trimmed(scale.gap(a), scale.gap(b)), &others);
        let passes = |curve: &Point| clearance(curve) > clear;
        let curve = match b {
            Party::Server(_) => (0..MAX_TRIES).map(inwards).find(passes).unwrap_or(inwards(MAX_TRIES)),
            Party::Client(_) => {
                let inside =
                    |curve: &Point| half.y + curve.y > 14.0 && half.y + curve.y < self.size.height - 14.0;
                let both = || (0..MAX_TRIES).flat_map(|tries| [across(tries, 1.0), across(tries, -1.0)]);
                let widest = || both().filter(inside).max_by(|a, b| clearance(a).total_cmp(&clearance(b)));
                both().filter(inside).find(passes).or_else(widest).unwrap_or_default()
            }
        };
        (curve != Point::default()).then_some(curve)
    }
}

/// Returns the smallest distance between a lane and any of these points.
fn clearance(lane: &Lane, others: &[Point]) -> f64 {
    let places = (0..=SAMPLES).map(|i| lane.at(i as f64 / SAMPLES as f64));
    places
        .flat_map(|place| others.iter().map(move |other| place.distance(*other)))
        .fold(f64::INFINITY, f64::min)
}
