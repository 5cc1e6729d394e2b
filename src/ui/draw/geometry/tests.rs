//! Checks that no plan cuts anything off or lets marks overlap.

use std::sync::LazyLock;

use super::*;
use crate::raft::Time;

const DESKTOP: Size = Size { width: 808.0, height: 360.0 };
const PHONE: Size = Size { width: 390.0, height: 300.0 };
/// A phone with the browser's toolbars shown.
const LOW_PHONE: Size = Size { width: 390.0, height: 200.0 };
const PROJECTOR: Size = Size { width: 560.0, height: 420.0 };

fn plan(size: Size, present: bool, servers: u16) -> Plan {
    let ids: Vec<ServerId> = (1..=servers).map(ServerId).collect();
    Plan::new(size, present, &ids, &[ClientId(1), ClientId(2)])
}

/// Plans for 1 to 25 servers in each box.
static PLANS: LazyLock<Vec<Plan>> = LazyLock::new(|| {
    let boxes = [(DESKTOP, false), (PHONE, false), (LOW_PHONE, false), (PROJECTOR, true)];
    boxes.into_iter().flat_map(|(size, present)| (1..=25).map(move |n| plan(size, present, n))).collect()
});

#[test]
fn discs_are_inside_the_box() {
    for plan in &*PLANS {
        let outer = plan.scale.radius * TIMER_RADIUS;
        for place in plan.servers.values() {
            let Point { x, y } = place.at;
            assert!(x >= outer && x <= plan.size.width - outer, "{x} in {plan:?}");
            assert!(y >= outer && y <= plan.size.height - outer, "{y} in {plan:?}");
        }
    }
}

#[test]
fn discs_do_not_touch() {
    for plan in &*PLANS {
        let places: Vec<Point> = plan.servers.values().map(|place| place.at).collect();
        for (i, one) in places.iter().enumerate() {
            for other in &places[i + 1..] {
                let apart = one.distance(*other);
                assert!(
                    apart > plan.scale.radius * TIMER_RADIUS * 2.0,
                    "{apart} of {} in {:?}",
                    places.len(),
                    plan.size
                );
            }
        }
    }
}

#[test]
fn labels_are_inside_the_box() {
    for plan in &*PLANS {
        for place in plan.servers.values() {
            let y = place.at.y + place.label.at.y;
            assert!(y > plan.scale.font * 0.8 && y < plan.size.height - 2.0, "{y} in {plan:?}");
        }
    }
}

#[test]
fn the_first_server_is_at_the_top_and_a_single_one_in_the_middle() {
    let five = plan(DESKTOP, false, 5);
    let first = five.servers[&ServerId(1)].at;
    assert!(five.servers.values().all(|place| place.at.y >= first.y));
    assert!((first.x - 404.0).abs() < 0.5);
    let alone = plan(DESKTOP, false, 1).servers[&ServerId(1)].at;
    assert!((alone.x - 404.0).abs() < 0.5 && (alone.y - 180.0).abs() < 40.0, "{alone:?}");
}

#[test]
fn a_message_stays_on_its_link_even_in_a_curve() {
    let plan = plan(DESKTOP, false, 13);
    assert!(!plan.bows.is_empty());
    for (from, to) in plan.bows.keys() {
        let (link, lane) = (plan.link(*from, *to).unwrap(), plan.lane(*from, *to).unwrap());
        let nearest =
            (0..=500).map(|step| link.at(f64::from(step) / 500.0).distance(lane.at(0.3))).fold(1e9, f64::min);
        assert!(nearest < 1.0, "{from} to {to}: {nearest}");
    }
}

#[test]
fn a_message_avoids_servers_in_its_way() {
    for servers in 2..=15 {
        let plan = plan(DESKTOP, false, servers);
        let radius = plan.scale.radius;
        for (from, to) in plan.servers.keys().flat_map(|a| plan.servers.keys().map(move |b| (*a, *b))) {
            let others = plan.servers.iter().filter(|(id, _)| **id != from && **id != to);
            let lane = plan.lane(from.into(), to.into()).unwrap();
            for (id, other) in others {
                let near =
                    (0..=20).map(|i| lane.at(f64::from(i) / 20.0).distance(other.at)).fold(1e9, f64::min);
                assert!(near > radius, "{from} to {to} over {id} of {servers}: {near} of {radius}");
            }
        }
    }
}

#[test]
fn a_client_message_avoids_servers_in_its_way() {
    for servers in 2..=9 {
        let plan = plan(DESKTOP, false, servers);
        for (client, to) in plan.clients.keys().flat_map(|a| plan.servers.keys().map(move |b| (*a, *b))) {
            let lane = plan.lane(client.into(), to.into()).unwrap();
            for (id, other) in plan.servers.iter().filter(|(id, _)| **id != to) {
                let near =
                    (0..=20).map(|i| lane.at(f64::from(i) / 20.0).distance(other.at)).fold(1e9, f64::min);
                assert!(near > plan.scale.radius, "{client} to {to} over {id} of {servers}: {near}");
            }
        }
    }
}

#[test]
fn a_message_is_where_virtual_time_puts_it() {
    let check = |now: u64, share: f64| {
        assert!((progress(Time(1_000), Time(11_000), Time(now)) - share).abs() < 1e-9);
    };
    check(0, 0.0);
    check(1_000, 0.0);
    check(3_500, 0.25);
    check(11_000, 1.0);
    check(50_000, 1.0);
    assert_eq!(progress(Time(5), Time(5), Time(5)), 1.0);
}

#[test]
fn a_lane_runs_between_the_edges_of_its_discs() {
    let lane = Lane::new(Point { x: 0.0, y: 0.0 }, Point { x: 100.0, y: 0.0 }, 10.0, 20.0, 12.0);
    assert_eq!(lane.start, Point { x: 10.0, y: 12.0 });
    assert_eq!(lane.end, Point { x: 80.0, y: 12.0 });
    assert_eq!(lane.degrees(), 0.0);
    assert!(lane.is_straight() && !lane.curved(Point { x: 0.0, y: 8.0 }).is_straight());
}

#[test]
fn touch_targets_are_large_enough() {
    assert!(PLANS.iter().all(|plan| plan.scale.hit_radius() * 2.0 >= MIN_TOUCH_SIZE));
}

/// Returns the left, top, right and bottom of a label.
fn name_box(plan: &Plan, place: &ServerPosition) -> [f64; 4] {
    let (font, at) =
        (plan.scale.font, Point { x: place.at.x + place.label.at.x, y: place.at.y + place.label.at.y });
    let breadth = font * if plan.scale.roles { 5.9 } else { 1.3 };
    let left = match place.label.anchor {
        Anchor::Start => at.x,
        Anchor::Middle => at.x - breadth / 2.0,
        Anchor::End => at.x - breadth,
    };
    [left, at.y - font * 0.75, left + breadth, at.y]
}

/// Returns how deep a circle reaches into a box.
fn overlap(at: Point, radius: f64, [left, top, right, bottom]: [f64; 4]) -> f64 {
    let near = Point { x: at.x.clamp(left, right), y: at.y.clamp(top, bottom) };
    radius - at.distance(near)
}

#[test]
fn no_disc_covers_a_name() {
    let boxes =
        (560..=900).step_by(40).flat_map(|width| (180..=380).step_by(20).map(move |height| (width, height)));
    let low: Vec<Plan> = boxes
        .flat_map(|(width, height)| {
            (3..=8).map(move |n| plan(Size { width: width.into(), height: height.into() }, false, n))
        })
        .collect();
    for plan in PLANS.iter().chain(&low) {
        for (id, place) in &plan.servers {
            let name = name_box(plan, place);
            for (other, disc) in plan.servers.iter().filter(|(other, _)| *other != id) {
                let deep = overlap(disc.at, plan.scale.radius * TIMER_RADIUS, name);
                assert!(
                    deep < 1.0,
                    "{other} over {id} of {} in {:?} by {deep:.1}",
                    plan.servers.len(),
                    plan.size
                );
            }
        }
    }
}

#[test]
fn no_message_flies_over_a_name() {
    let mut worst = Vec::new();
    for plan in PLANS.iter().filter(|plan| plan.servers.len() <= 9) {
        let radius = 12.0 * plan.scale.k.max(0.95);
        for (from, to) in plan.servers.keys().flat_map(|a| plan.servers.keys().map(move |b| (*a, *b))) {
            let lane = plan.lane(from.into(), to.into()).unwrap();
            for (id, place) in plan.servers.iter().filter(|_| from != to) {
                let name = name_box(plan, place);
                let deep = (0..=20)
                    .map(|i| overlap(lane.at(f64::from(i) / 20.0), radius, name))
                    .fold(-1e9, f64::max);
                if deep > 1.0 {
                    worst.push(format!(
                        "{:?} of {}: {from} to {to} over {id} by {deep:.1}",
                        plan.size,
                        plan.servers.len()
                    ));
                }
            }
        }
    }
    assert!(worst.is_empty(), "{worst:#?}");
}

#[test]
fn names_and_clients_keep_apart() {
    for (size, present, clients) in
        [(DESKTOP, false, 4), (PHONE, false, 4), (LOW_PHONE, false, 2), (PROJECTOR, true, 4)]
    {
        for servers in [3, 5, 7, 9, 25] {
            let ids: Vec<ServerId> = (1..=servers).map(ServerId).collect();
            let clients: Vec<ClientId> = (1..=clients).map(ClientId).collect();
            let plan = Plan::new(size, present, &ids, &clients);
            for (id, place) in &plan.servers {
                let name = name_box(&plan, place);
                for (client, at) in &plan.clients {
                    let tag = TAG_SIZE.width * plan.scale.k.max(1.0) / 2.0;
                    assert!(
                        overlap(*at, tag, name) < 1.0,
                        "{client} over the name of {id} of {servers} in {size:?}"
                    );
                    let disc = plan.scale.radius * TIMER_RADIUS;
                    assert!(
                        at.distance(place.at) > disc + tag * 0.7,
                        "{client} over {id} of {servers} in {size:?}"
                    );
                }
            }
        }
    }
}

#[test]
fn a_message_on_a_curve_turns_evenly() {
    for (end, begins) in [(300.0, 0.0), (-300.0, 180.0)] {
        let lane = Lane::new(Point { x: 0.0, y: 0.0 }, Point { x: end, y: 0.0 }, 0.0, 0.0, 0.0);
        assert!((lane.degrees_at(0.3) - begins).abs() < 0.01, "straight on");
        let curve = lane.curved(Point { x: 0.0, y: 20.0 });
        let directions: Vec<f64> = (0..=16).map(|step| curve.degrees_at(f64::from(step) / 16.0)).collect();
        assert!(directions.windows(2).all(|pair| (pair[1] - pair[0]).abs() < 3.0), "{directions:?}");
        assert!((directions[8] - begins).abs() < 0.01, "in the middle as the straight one");
    }
}
