//! Five drop zones that appear while a message is dragged.
//!
//! They are placed away from the servers, the message's path and the pointer, so none is entered by accident.

use yew::prelude::*;

use crate::ui::draw::geometry::lane::Lane;
use crate::ui::draw::geometry::{MIN_TOUCH_SIZE, Plan, Point};
use crate::ui::draw::glyph::px;
use crate::ui::state::features::stage::zone::Zone;

/// The width of a zone, and its width on a phone.
const WIDTH: f64 = 96.0;
const NARROW_WIDTH: f64 = 62.0;
/// The gap around each zone.
const GAP: f64 = 6.0;
/// The numbers of columns to try.
const COLUMN_COUNTS: [usize; 4] = [5, 3, 2, 1];
/// The grid on which positions are tried, in pixels.
const GRID_STEP: f64 = 8.0;
/// The clearance around a message's path.
const PATH_CLEARANCE: f64 = MIN_TOUCH_SIZE / 2.0;

/// The drop zones for one message.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Zones {
    corner: Point,
    columns: usize,
    zone_width: f64,
}

impl Zones {
    /// Places the zones for a message that was picked up at `start`.
    pub fn new(start: Point, lane: Option<&Lane>, plan: &Plan) -> Zones {
        let zone_width = if plan.scale.beside { WIDTH } else { NARROW_WIDTH };
        let way: Vec<Point> =
            lane.map_or(vec![], |lane| (0..=16).map(|i| lane.at(f64::from(i) / 16.0)).collect());
        let steps =
            |room: f64| (0..=(room.max(0.0) / GRID_STEP) as usize).map(|step| step as f64 * GRID_STEP);
        let tries = COLUMN_COUNTS.iter().flat_map(|columns| {
            let shape = Zones { corner: Point::default(), columns: *columns, zone_width };
            let (width, height) = shape.size();
            let tops: Vec<f64> = steps(plan.size.height - height).collect();
            steps(plan.size.width - width).flat_map(move |x| {
                tops.clone().into_iter().map(move |y| Zones { corner: Point { x, y }, ..shape })
            })
        });
        let costs = tries.map(|zones| (zones.cost(start, &way, plan), zones));
        costs
            .min_by(|(one, _), (other, _)| one.total_cmp(other))
            .map_or_else(Zones::default, |(_, zones)| zones)
    }

    /// Returns the zone under the pointer.
    pub fn at(&self, pointer: Point) -> Option<Zone> {
        let within = |place: &usize| {
            let Point { x, y } = self.zone_position(*place);
            (x..x + self.zone_width).contains(&pointer.x) && (y..y + MIN_TOUCH_SIZE).contains(&pointer.y)
        };
        (0..Zone::ALL.len()).find(within).map(|place| Zone::ALL[place])
    }

    /// Returns whether a rectangle with these corners covers any zone.
    pub fn overlap(&self, (from, to): (Point, Point)) -> bool {
        let ((width, height), Point { x, y }) = (self.size(), self.corner);
        from.x < x + width && x < to.x && from.y < y + height && y < to.y
    }

    /// Returns the total width and height, including gaps.
    fn size(&self) -> (f64, f64) {
        let rows = Zone::ALL.len().div_ceil(self.columns);
        (self.columns as f64 * (self.zone_width + GAP) + GAP, rows as f64 * (MIN_TOUCH_SIZE + GAP) + GAP)
    }

    fn zone_position(&self, nth: usize) -> Point {
        let (column, row) = (nth % self.columns.max(1), nth / self.columns.max(1));
        Point {
            x: self.corner.x + GAP + column as f64 * (self.zone_width + GAP),
            y: self.corner.y + GAP + row as f64 * (MIN_TOUCH_SIZE + GAP),
        }
    }

    /// Returns the distance from a point to the block of zones.
    fn distance(&self, to: Point) -> f64 {
        let (width, height) = self.size();
        let outside = |at: f64, from: f64, long: f64| (from - at).max(at - from - long).max(0.0);
        outside(to.x, self.corner.x, width).hypot(outside(to.y, self.corner.y, height))
    }

    /// Rates this position by what it covers. Servers and the pointer count most, then clients, then the path and
    /// labels.
    fn cost(&self, start: Point, way: &[Point], plan: &Plan) -> f64 {
        let hidden = |at: Point, reach: f64, weight: f64| {
            let depth = (1.0 - self.distance(at) / reach).max(0.0);
            if depth > 0.0 { weight * (1.0 + depth) } else { 0.0 }
        };
        let servers = plan.servers.values().map(|place| {
            let name = Point { x: place.at.x + place.label.at.x, y: place.at.y + place.label.at.y };
            hidden(place.at, plan.scale.hit_radius(), 1_000.0) + hidden(name, 20.0, 1.0)
        });
        let clients = plan.clients.values().map(|at| hidden(*at, MIN_TOUCH_SIZE, 50.0));
        let crossed = way.iter().map(|at| hidden(*at, PATH_CLEARANCE, 1.0));
        hidden(start, PATH_CLEARANCE, 1_000.0)
            + servers.chain(clients).chain(crossed).sum::<f64>()
            + self.distance(start) / plan.size.width.max(1.0)
    }
}

/// Draws the zones and highlights the one under the pointer.
pub fn view(zones: &Zones, pointer: Point, held: bool) -> Html {
    let chosen = zones.at(pointer);
    let one = |(nth, zone): (usize, &Zone)| {
        let Point { x, y } = zones.zone_position(nth);
        let class = classes!("zone", (chosen == Some(*zone)).then_some("chosen"));
        html! {
            <g key={nth} {class}>
                <rect x={px(x)} y={px(y)} width={px(zones.zone_width)} height={px(MIN_TOUCH_SIZE)} rx="7" />
                <text x={px(x + zones.zone_width / 2.0)} y={px(y + MIN_TOUCH_SIZE / 2.0 + 5.0)} font-size="14" text-anchor="middle">
                    { zone.word(held) }
                </text>
            </g>
        }
    };
    html! { <g class="zones" aria-hidden="true">{ for Zone::ALL.iter().enumerate().map(one) }</g> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ServerId;
    use crate::ui::draw::geometry::Size;
    use crate::ui::draw::geometry::TIMER_RADIUS;

    fn plan(width: f64, height: f64, servers: u16) -> Plan {
        let ids: Vec<ServerId> = (1..=servers).map(ServerId).collect();
        Plan::new(Size { width, height }, false, &ids, &[])
    }

    /// Returns the zones and the position of a message halfway from S1 to another server.
    fn zones_for_message(plan: &Plan, to: u16) -> (Zones, Point) {
        let lane = plan.lane(ServerId(1).into(), ServerId(to).into()).expect("both stand");
        let start = lane.at(0.5);
        (Zones::new(start, Some(&lane), plan), start)
    }

    #[test]
    fn zones_cover_no_server_and_stay_inside_the_stage() {
        for (width, height, servers) in
            [(808.0, 345.0, 3), (808.0, 345.0, 5), (560.0, 420.0, 5), (390.0, 290.0, 3), (808.0, 345.0, 25)]
        {
            let plan = plan(width, height, servers);
            for to in 2..=servers {
                let (zones, start) = zones_for_message(&plan, to);
                let near = plan.servers.values().map(|place| zones.distance(place.at));
                let nearest = near.fold(f64::MAX, f64::min);
                assert!(
                    nearest >= plan.scale.radius * TIMER_RADIUS,
                    "{servers} servers on {width}: {nearest} from S1 to S{to}"
                );
                assert!(zones.distance(start) > JITTER, "it is not in one from the beginning");
                let (right, bottom) = zones.size();
                assert!(zones.corner.x + right <= width && zones.corner.y + bottom <= height);
                assert!(zones.zone_width > MIN_TOUCH_SIZE);
            }
        }
    }

    /// The distance of an accidental movement.
    const JITTER: f64 = 6.0;

    #[test]
    fn hit_areas_match_the_drawing() {
        let (zones, _) = zones_for_message(&plan(808.0, 345.0, 5), 3);
        for (nth, zone) in Zone::ALL.into_iter().enumerate() {
            let Point { x, y } = zones.zone_position(nth);
            assert_eq!(zones.at(Point { x: x + 1.0, y: y + 1.0 }), Some(zone));
            assert_eq!(zones.at(Point { x: x - 1.0, y: y + 1.0 }).filter(|found| *found == zone), None);
            assert!(zones.overlap((Point { x, y }, Point { x: x + 1.0, y: y + 1.0 })));
        }
    }
}
