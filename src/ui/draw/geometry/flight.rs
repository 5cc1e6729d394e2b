//! Computes where messages are drawn in flight. A message moves along its link. The messages of a broadcast start far
//! enough from their sender that they don't cover each other.
//!
//! Two messages that would still overlap step aside. The sidestep is computed from the run's time, so a paused picture
//! shows it too.

use crate::raft::Time;
use crate::sim::statement::Party;
use crate::ui::draw::geometry::{Lane, Plan, Point, Size, TIMER_RADIUS, progress};

/// The possible widths of a message that shows text, widest first, and its height. Both are in pixels at scale 1.
const WORD_WIDTHS: [f64; 7] = [104.0, 88.0, 74.0, 62.0, 52.0, 44.0, 36.0];
pub(crate) const WORD_HEIGHT: f64 = 22.0;
/// The shortest distance, in pixels, that a message must be able to travel. A message shows text only if this much of
/// its link remains free.
const MIN_FLIGHT: f64 = 14.0;
/// The maximum number of servers for which the messages of a broadcast start apart from each other. In a larger
/// cluster, messages show no text and start at their sender's edge.
const MAX_SPREAD_SERVERS: usize = 9;
/// With more messages than this, none steps aside, because the work grows with the square of their number.
const MAX_SIDESTEPPING: usize = 32;

impl Plan {
    /// Returns the scale of messages, which keeps their text readable when discs shrink.
    pub(crate) fn message_scale(&self) -> f64 {
        self.scale.raise_for_text((self.scale.font / 14.5).min(self.scale.k * 1.2).max(0.93))
    }

    /// Returns the greatest width, at scale 1, that all messages of a broadcast from this server can have for their whole
    /// flight. Zero means that there is no room for words.
    pub(crate) fn max_message_width(&self, from: Party) -> f64 {
        let k = self.message_scale();
        let fits = |width: &f64| {
            let size = Size { width: width * k, height: WORD_HEIGHT * k };
            let has_room = |to| {
                let Some(link) = self.link(from, to).filter(|_| from != to) else { return true };
                let gaps = self.launch_distance(from, to, size) + self.edge_distance(to, &link, size);
                gaps + MIN_FLIGHT < link.start.distance(link.end)
            };
            self.servers.keys().copied().map(Party::from).all(has_room)
        };
        WORD_WIDTHS
            .into_iter()
            .filter(|_| self.servers.len() <= MAX_SPREAD_SERVERS)
            .find(fits)
            .unwrap_or_default()
    }

    /// Returns the path that the centre of a message of this size follows. A request starts further along its link,
    /// where it doesn't overlap the other requests of the same broadcast.
    pub(crate) fn flight_lane(&self, from: Party, to: Party, size: Size, is_request: bool) -> Option<Lane> {
        let link = self.link(from, to)?;
        let (edge, end) = (self.edge_distance(from, &link, size), self.edge_distance(to, &link, size));
        let latest = link.start.distance(link.end) - end - MIN_FLIGHT;
        let start =
            if is_request { self.launch_distance(from, to, size).min(latest).max(edge) } else { edge };
        Some(link.trimmed(start, end))
    }

    /// Returns how far the centre of a message on `link` must be from the centre of `party` so that the two don't
    /// overlap.
    fn edge_distance(&self, party: Party, link: &Lane, size: Size) -> f64 {
        let reach = (size.width * link.along.x.abs()).hypot(size.height * link.along.y.abs()) / 2.0;
        reach + if matches!(party, Party::Server(_)) { self.scale.radius * TIMER_RADIUS } else { 4.0 }
    }

    /// Returns how far from its sender a message must start so that it overlaps neither the sender nor messages of the
    /// same size on the sender's other links.
    fn launch_distance(&self, from: Party, to: Party, size: Size) -> f64 {
        let heading = |to: Party| self.link(from, to).map(|link| link.part(0.0, 0.35).along);
        let (Some(link), Some(own)) = (self.link(from, to), heading(to)) else { return 0.0 };
        let is_broadcast = matches!((from, to), (Party::Server(_), Party::Server(_)));
        let others = self.servers.keys().filter(|_| is_broadcast && self.servers.len() <= MAX_SPREAD_SERVERS);
        let others = others.map(|id| Party::from(*id)).filter(|other| ![from, to].contains(other));
        let apart = |other: Point| {
            ((size.width + 2.0) / (own.x - other.x).abs()).min((size.height + 2.0) / (own.y - other.y).abs())
        };
        others.filter_map(heading).map(apart).fold(self.edge_distance(from, &link, size), f64::max)
    }
}

/// The path of one message on the screen, and the times at which the message leaves and arrives.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Flight {
    pub lane: Lane,
    pub sent_at: Time,
    pub arrives_at: Time,
    /// Whether the message waits at the end of its lane until the user delivers it.
    pub is_held: bool,
    /// The size of the message on the screen. It is `None` for a heartbeat, which passes underneath other messages and
    /// never steps aside.
    pub size: Option<Size>,
}

impl Flight {
    pub fn progress(&self, now: Time) -> f64 {
        progress(self.sent_at, self.arrives_at, now)
    }

    /// Returns its velocity in pixels per microsecond.
    fn velocity(&self) -> Point {
        let span = (self.arrives_at - self.sent_at).0.max(1) as f64;
        let Lane { start, end, .. } = self.lane;
        Point { x: (end.x - start.x) / span, y: (end.y - start.y) / span }
    }
}

/// Returns the offset from its lane by which the `nth` message avoids the other messages at the time `now`. When two
/// messages meet, each moves by half of the distance that is needed to separate them.
pub(crate) fn sidestep(flights: &[Flight], nth: usize, now: Time) -> Point {
    let (own, mut step) = (&flights[nth], Point::default());
    let Some(size) = own.size.filter(|_| flights.len() <= MAX_SIDESTEPPING) else { return step };
    let here = own.lane.at(own.progress(now));
    for (place, other) in flights.iter().enumerate() {
        let is_there = place != nth && (other.is_held || now <= other.arrives_at);
        let Some(other_size) = other.size.filter(|_| is_there) else { continue };
        // Measure distances in units of `unit`: the horizontal and the vertical distance between the centres at which
        // the two messages just touch. Both messages can then be treated as squares of size 1.
        let unit = Point {
            x: (size.width + other_size.width) / 2.0 + 1.0,
            y: (size.height + other_size.height) / 2.0 + 1.0,
        };
        let difference =
            |one: Point, other: Point| Point { x: (one.x - other.x) / unit.x, y: (one.y - other.y) / unit.y };
        let apart = difference(here, other.lane.at(other.progress(now)));
        if apart.x.abs().max(apart.y.abs()) < 2.0 {
            let side_by_side =
                own.lane.along.x * other.lane.along.x + own.lane.along.y * other.lane.along.y > 0.98;
            let sign = if place < nth { 1.0 } else { -1.0 };
            let older = if place < nth { other } else { own };
            let motion = match side_by_side {
                true => {
                    Point { x: sign * older.lane.along.x / unit.x, y: sign * older.lane.along.y / unit.y }
                }
                false => difference(own.velocity(), other.velocity()),
            };
            let push = push_across(apart, motion);
            step = Point { x: step.x + push.x * unit.x / 2.0, y: step.y + push.y * unit.y / 2.0 };
        }
    }
    step
}

/// Returns the displacement that separates two squares of size 1, where `apart` is the vector between their centres.
///
/// The displacement is perpendicular to `motion`, the squares' relative velocity. So it grows and fades smoothly as the
/// squares pass each other, and never flips to the other side.
fn push_across(apart: Point, motion: Point) -> Point {
    let (sin, cos) = motion.y.atan2(motion.x).sin_cos();
    let (along, across, reach) =
        (apart.x * cos + apart.y * sin, apart.y * cos - apart.x * sin, sin.abs() + cos.abs());
    let side = if across < -0.02 { -1.0 } else { 1.0 };
    let wanted = reach * ((reach + 0.5 - along.abs()) / 0.8).clamp(0.0, 1.0);
    let push = side * (wanted - across.abs()).max(0.0);
    Point { x: -sin * push, y: cos * push }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ServerId;
    use crate::ui::draw::geometry::rect::Rect;

    const MARK: Size = Size { width: 22.0, height: 22.0 };

    fn plan(width: f64, height: f64, servers: u16) -> Plan {
        Plan::new(Size { width, height }, false, &(1..=servers).map(ServerId).collect::<Vec<_>>(), &[])
    }

    fn flight(plan: &Plan, (from, to): (u16, u16), size: Size) -> Flight {
        let lane = plan.flight_lane(ServerId(from).into(), ServerId(to).into(), size, true).unwrap();
        Flight { lane, sent_at: Time(0), arrives_at: Time(1_000), is_held: false, size: Some(size) }
    }

    /// Returns the deepest overlap between any two of the messages during their flight.
    fn worst_overlap(flights: &[Flight]) -> f64 {
        let overlap_at = |now: Time| {
            let rect = |nth: usize| {
                let (on, aside) =
                    (flights[nth].lane.at(flights[nth].progress(now)), sidestep(flights, nth, now));
                Rect {
                    center: Point { x: on.x + aside.x, y: on.y + aside.y },
                    size: flights[nth].size.unwrap(),
                }
            };
            let pairs = (0..flights.len()).flat_map(|one| (0..one).map(move |other| (one, other)));
            pairs.map(|(one, other)| rect(one).overlap(rect(other))).fold(0.0, f64::max)
        };
        (0..=50).map(|step| overlap_at(Time(20 * step))).fold(0.0, f64::max)
    }

    #[test]
    fn the_words_of_a_broadcast_stay_apart_and_off_the_discs() {
        for plan in [plan(851.0, 385.0, 3), plan(851.0, 385.0, 5), plan(390.0, 234.0, 5)] {
            let (k, servers) = (plan.message_scale(), plan.servers.len() as u16);
            assert!(plan.max_message_width(ServerId(1).into()) > 0.0, "{plan:?}");
            for from in (1..=servers).filter(|id| plan.max_message_width(ServerId(*id).into()) > 0.0) {
                let width = plan.max_message_width(ServerId(from).into());
                let size = Size { width: width * k, height: WORD_HEIGHT * k };
                let flights: Vec<Flight> = (1..=servers)
                    .filter(|to| *to != from)
                    .map(|to| flight(&plan, (from, to), size))
                    .collect();
                let overlap = worst_overlap(&flights);
                // The boxes may overlap by the padding around their texts, because the texts then still don't touch.
                assert!(overlap < 9.0, "from S{from} in {:?}: {overlap}", plan.size);
                for center in flights.iter().flat_map(|it| [it.lane.start, it.lane.end]) {
                    let covers = |at| Rect { center, size }.circle_overlap(at, plan.scale.radius) > 2.0;
                    assert!(
                        !plan.servers.values().any(|place| covers(place.at)),
                        "from S{from} in {:?}",
                        plan.size
                    );
                }
            }
        }
    }

    #[test]
    fn messages_that_meet_step_aside_and_a_single_one_stays_on_its_link() {
        let plan = plan(851.0, 385.0, 5);
        for pair in [[(1, 3), (3, 1)], [(1, 3), (1, 3)], [(2, 4), (5, 3)]] {
            assert!(worst_overlap(&pair.map(|ends| flight(&plan, ends, MARK))) < 3.0, "{pair:?}");
        }
        let (alone, link) =
            (flight(&plan, (1, 3), MARK), plan.link(ServerId(1).into(), ServerId(3).into()).unwrap());
        assert_eq!(sidestep(&[alone], 0, Time(500)), Point::default());
        assert!(alone.lane.at(0.3).distance_to_line(link.start, link.end) < 0.01);
    }
}
