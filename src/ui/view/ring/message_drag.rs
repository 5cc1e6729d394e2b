//! Turns the drag of a message into a statement.
//!
//! Dragged back along its path, it is delayed as if it had only come that far. Dropped on its receiver, it is
//! delivered. Dropped on one of the [`Zones`](crate::ui::view::ring::zones::Zones), it gets that action. Anywhere
//! else it is lost.

use crate::raft::Micros;
use crate::sim::packet::Pattern;
use crate::sim::statement::Statement;
use crate::ui::draw::geometry::lane::{Lane, progress};
use crate::ui::draw::geometry::{MIN_TOUCH_SIZE, Point};
use crate::ui::draw::glyph::server::StateMark;
use crate::ui::state::features::stage::zone::Zone;
use crate::ui::view::ring::gesture::Stage;
use crate::ui::view::ring::scene::FlightMark;
use crate::words;
use crate::words::language::phrase;

/// A message released farther than this from its path is lost.
const MAX_DISTANCE: f64 = MIN_TOUCH_SIZE;
/// The number of points sampled on a path.
const PATH_SAMPLES: usize = 100;
/// The maximum flight time, as a multiple of the time already flown.
const MAX_SLOWDOWN: f64 = 20.0;
/// Delays are rounded to this many microseconds.
const DELAY_STEP_MICROS: f64 = 100.0;

/// Returns the statement for dragging a message from `from` to `to`, or `None` if it flies on unchanged.
pub fn drop_action(mark: &FlightMark, from: Point, to: Point, stage: &Stage) -> Option<Statement> {
    let packet = &mark.packet;
    if let Some(zone) = stage.zones.at(to) {
        return Some(zone.statement(packet, mark.held));
    }
    if stage.plan.at(packet.to).is_some_and(|at| at.distance(to) < stage.plan.scale.radius) {
        return Some(Zone::Deliver.statement(packet, mark.held));
    }
    let share = progress(packet.sent_at, packet.arrives_at, stage.now);
    let lane = stage.plan.lane(packet.from, packet.to)?;
    let held_at = lane.at(share);
    // The pointer is usually off the message's centre.
    let put = Point { x: to.x + held_at.x - from.x, y: to.y + held_at.y - from.y };
    let (nearest, beside) = nearest_on_path(&lane, put);
    if beside > MAX_DISTANCE {
        return Some(Zone::Drop.statement(packet, mark.held));
    }
    let back = lane.at(nearest).distance(held_at) > MIN_TOUCH_SIZE / 4.0 && nearest < share;
    let by = back.then(|| delay_for(mark, nearest, stage))?;
    Some(Statement::Delay(Pattern::Number(packet.id), by))
}

/// Describes what releasing the message would do. `to` is the state of the receiving server.
pub fn describe_drop(statement: &Statement, to: Option<StateMark>) -> String {
    let phrase = match statement {
        Statement::Deliver(_) if to == Some(StateMark::Crashed) => phrase!("drop.down"),
        Statement::Deliver(_) if to == Some(StateMark::Paused) => phrase!("drop.paused"),
        Statement::Deliver(_) => phrase!("drop.now"),
        Statement::Delay(_, by) => phrase!("drop.later", time = words::span(*by)),
        Statement::Hold(_) => phrase!("drop.held"),
        Statement::Release(_) => phrase!("drop.released"),
        Statement::Duplicate(_) => phrase!("drop.copied"),
        _ => phrase!("drop.lost"),
    };
    phrase.to_string()
}

/// Returns the delay of a message that has covered only `share` of its path by now.
fn delay_for(mark: &FlightMark, share: f64, stage: &Stage) -> Micros {
    let passed = (stage.now - mark.packet.sent_at).0 as f64;
    let whole = (mark.packet.arrives_at - mark.packet.sent_at).0 as f64;
    let by = passed / share.max(1.0 / MAX_SLOWDOWN) - whole;
    Micros(((by / DELAY_STEP_MICROS).ceil() * DELAY_STEP_MICROS).max(DELAY_STEP_MICROS) as u64)
}

/// Returns the fraction of the path nearest to a point, and the distance to it.
fn nearest_on_path(lane: &Lane, to: Point) -> (f64, f64) {
    let shares = (0..=PATH_SAMPLES).map(|piece| piece as f64 / PATH_SAMPLES as f64);
    let all = shares.map(|share| (share, lane.at(share).distance(to)));
    all.min_by(|(_, one), (_, other)| one.total_cmp(other)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::cluster::Cluster;
    use crate::sim::statement::Setup;
    use crate::ui::draw::geometry::Plan;
    use crate::ui::draw::geometry::Size;
    use crate::ui::view::ring::scene::Scene;
    use crate::ui::view::ring::zones::Zones;

    /// Returns the statement for releasing a half-flown message where `put` says.
    fn release_at(put: impl Fn(&Lane, &Plan, &FlightMark) -> Point) -> Option<String> {
        let mut cluster = Cluster::new(&Setup::default()).expect("it begins");
        while cluster.network.in_flight.is_empty() {
            cluster.step();
        }
        let scene = Scene::of(&cluster, &Scene::default());
        let plan = Plan::new(Size { width: 808.0, height: 345.0 }, false, &scene.server_ids(), &[]);
        let mark = &scene.flights[0];
        let lane = plan.lane(mark.packet.from, mark.packet.to).expect("both stand");
        let whole = mark.packet.arrives_at - mark.packet.sent_at;
        let now = mark.packet.sent_at + Micros(whole.0 / 2);
        let (zones, from, to) = (Zones::default(), lane.at(0.5), put(&lane, &plan, mark));
        let statement =
            drop_action(mark, from, to, &Stage { scene: &scene, plan: &plan, now, zones: &zones })?;
        Some(match statement {
            Statement::Delay(_, by) => format!("delay {}", (by.0 as f64 / whole.0 as f64).round()),
            other => other.to_string().replace(&mark.packet.id.to_string(), "it"),
        })
    }

    /// Releases it `far` pixels beside a point on its path.
    fn release_beside_path(share: f64, far: f64) -> Option<String> {
        release_at(|lane, _, _| {
            let on = lane.at(share);
            Point { x: on.x - lane.along.y * far, y: on.y + lane.along.x * far }
        })
    }

    #[test]
    fn dragging_back_delays_in_proportion() {
        assert_eq!(release_beside_path(0.25, 10.0).as_deref(), Some("delay 1"));
        assert_eq!(release_beside_path(0.1, 0.0).as_deref(), Some("delay 4"));
        assert_eq!(release_beside_path(0.0, 0.0).as_deref(), Some("delay 9"));
    }

    #[test]
    fn a_message_flies_on_unless_it_is_released_off_its_path() {
        assert_eq!(release_beside_path(0.5, 30.0), None);
        assert_eq!(release_beside_path(0.7, 0.0), None);
        assert_eq!(release_beside_path(0.5, 60.0).as_deref(), Some("drop it"));
        assert_eq!(release_beside_path(0.25, 60.0).as_deref(), Some("drop it"));
    }

    #[test]
    fn dropping_on_the_receiver_delivers_at_once() {
        let on_receiver = release_at(|_, plan, mark| plan.at(mark.packet.to).expect("it stands"));
        assert_eq!(on_receiver.as_deref(), Some("deliver it"));
    }
}
