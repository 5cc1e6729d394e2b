//! Finds the place of the short bar across a cut link. It never touches a link that works, which would then look cut too.

use std::cell::RefCell;
use std::rc::Rc;

use crate::sim::statement::Party;
use crate::ui::draw::geometry::wall::Wall;
use crate::ui::draw::geometry::{Lane, Plan};

/// How far to the right of its link a blocked direction is drawn, at scale 1.
pub(crate) const BLOCKED_OFFSET: f64 = 14.0;
/// The width of a bar at scale 1.
pub(crate) const BAR_WIDTH: f64 = 4.0;

/// Half the length of a piece at scale 1, in the order tried.
const HALF_LENGTHS: [f64; 3] = [13.0, 10.0, 7.0];
/// The room between a piece and another link, at scale 1.
const CLEARANCE: f64 = 5.0;
/// The number of places that are tried on each side of a link's middle, and their distance as a fraction of the link.
const PLACES_PER_SIDE: u8 = 14;
const PLACE_STEP: f64 = 0.03;
/// The number of segments that approximate a curved link.
const CURVE_SEGMENTS: u8 = 8;
/// The number of layouts whose barriers are remembered. A comparison shows two rings at once.
const MAX_CACHED_LAYOUTS: usize = 4;

/// A link's two ends, and whether it is cut: from the first to the second, and back.
pub(crate) type LinkState = ((Party, Party), (bool, bool));

/// What stops the messages on a cut link.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Barrier {
    /// The two ends of its link.
    pub ends: (Party, Party),
    /// The way of the blocked messages, from their sender up to the barrier.
    pub approach: Lane,
    /// `None` if the working links leave no room for a bar.
    pub wall: Option<Wall>,
    /// The factor for its lines.
    pub scale: f64,
}

/// The barriers of one layout.
struct Placement {
    plan: Plan,
    links: Vec<LinkState>,
    barriers: Rc<[Barrier]>,
}

thread_local! {
    /// The latest placements, newest first.
    static CACHE: RefCell<Vec<Placement>> = const { RefCell::new(Vec::new()) };
}

/// Like [`place_all`], but only once for each layout. The links, the resting messages and every lost message all need the
/// barriers, and placing them compares each cut link with every other link.
pub(crate) fn place_once(plan: &Plan, links: &[LinkState]) -> Rc<[Barrier]> {
    CACHE.with_borrow_mut(|cache| {
        if let Some(known) = cache.iter().find(|it| it.links == links && it.plan == *plan) {
            return known.barriers.clone();
        }
        let barriers: Rc<[Barrier]> = place_all(plan, links).into();
        cache.insert(0, Placement { plan: plan.clone(), links: links.to_vec(), barriers: barriers.clone() });
        cache.truncate(MAX_CACHED_LAYOUTS);
        barriers
    })
}

/// Places the barriers of all cut links, each as near to its link's middle as it can be.
pub(crate) fn place_all(plan: &Plan, links: &[LinkState]) -> Vec<Barrier> {
    let segments: Vec<_> =
        links.iter().flat_map(|link| list_segments(plan, link.0).map(|it| (*link, it))).collect();
    let mut placed = Vec::new();
    for link in links {
        placed.extend(Barrier::place(plan, *link, &segments, &placed));
    }
    placed
}

impl Barrier {
    /// Places one barrier among the `segments` of all links, and beside those that are `placed`. Returns `None` if its link
    /// isn't cut, or isn't drawn.
    fn place(
        plan: &Plan,
        (ends, cut): LinkState,
        segments: &[(LinkState, Wall)],
        placed: &[Barrier],
    ) -> Option<Barrier> {
        let (from, to) = match cut {
            (false, false) => return None,
            (true, _) => ends,
            (false, true) => (ends.1, ends.0),
        };
        let (lane, scale) = (plan.lane(from, to)?, plan.scale.k.max(0.7));
        // If the other direction works, the piece is drawn beside the link.
        let aside = if cut.0 == cut.1 { 0.0 } else { BLOCKED_OFFSET };
        let piece = |share: f64, half: f64| {
            let half = if aside > 0.0 { half.min(aside - CLEARANCE) } else { half };
            Wall {
                from: lane.beside(share, (aside - half) * scale),
                to: lane.beside(share, (aside + half) * scale),
            }
        };
        let half_width = BAR_WIDTH * scale / 2.0;
        let room = half_width + CLEARANCE * scale;
        let find_place = |avoids_cut_links: bool, half: f64| {
            let is_avoided =
                |link: &LinkState| link.0 != ends && (avoids_cut_links || link.1 != (true, true));
            let is_free = |wall: Wall| {
                segments.iter().all(|(link, segment)| !is_avoided(link) || are_apart(wall, *segment, room))
                    && placed
                        .iter()
                        .flat_map(|it| it.wall)
                        .all(|other| are_apart(wall, other, room + half_width))
            };
            list_shares().map(|share| (share, piece(share, half))).find(|(_, wall)| is_free(*wall))
        };
        // Where two cut links cross, a piece could belong to either, so such places come last.
        let place = [true, false]
            .into_iter()
            .find_map(|avoids| HALF_LENGTHS.into_iter().find_map(|half| find_place(avoids, half)));
        let share = place.map_or(0.5, |(share, _)| share);
        let approach =
            Lane::new(lane.beside(0.0, aside * scale), lane.beside(share, aside * scale), 0.0, 0.0, 0.0);
        Some(Barrier { ends, approach, wall: place.map(|(_, wall)| wall), scale })
    }
}

/// Returns the fractions of a link at which a piece may stand, from the middle outwards.
fn list_shares() -> impl Iterator<Item = f64> {
    let offsets = (1..=PLACES_PER_SIDE).map(|step| f64::from(step) * PLACE_STEP);
    [0.5].into_iter().chain(offsets.flat_map(|offset| [0.5 - offset, 0.5 + offset]))
}

/// Returns straight segments that follow a link.
fn list_segments(plan: &Plan, (one, other): (Party, Party)) -> impl Iterator<Item = Wall> {
    plan.link(one, other).into_iter().flat_map(|link| {
        let count = if link.is_straight() { 1 } else { CURVE_SEGMENTS };
        let at = move |step: u8| link.at(f64::from(step) / f64::from(count));
        (0..count).map(move |step| Wall { from: at(step), to: at(step + 1) })
    })
}

/// Returns whether two segments keep this distance everywhere.
fn are_apart(one: Wall, other: Wall, distance: f64) -> bool {
    // Most pairs are far apart in one direction, which is much cheaper to see.
    let has_gap =
        |a: f64, b: f64, c: f64, d: f64| a.max(b) + distance <= c.min(d) || c.max(d) + distance <= a.min(b);
    if has_gap(one.from.x, one.to.x, other.from.x, other.to.x)
        || has_gap(one.from.y, one.to.y, other.from.y, other.to.y)
    {
        return true;
    }
    [one.distance(other.from), one.distance(other.to), other.distance(one.from), other.distance(one.to)]
        .into_iter()
        .all(|it| it >= distance)
        && one.crossing(other.from, other.to).is_none()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::raft::ServerId;
    use crate::ui::draw::geometry::Size;

    const SIZES: [(f64, f64); 3] = [(790.0, 430.0), (358.0, 250.0), (700.0, 480.0)];

    /// Returns a ring, and its links in the states that `cuts` gives.
    fn ring(servers: u16, (width, height): (f64, f64), cuts: &[(bool, bool)]) -> (Plan, Vec<LinkState>) {
        let ids: Vec<ServerId> = (1..=servers).map(ServerId).collect();
        let pairs =
            ids.iter().flat_map(|a| ids.iter().filter(move |b| a < *b).map(|b| ((*a).into(), (*b).into())));
        (Plan::new(Size { width, height }, false, &ids, &[]), pairs.zip(cuts.iter().copied()).collect())
    }

    proptest! {
        #[test]
        fn no_bar_lies_on_a_working_link(servers in 3..10u16, size in 0..SIZES.len(), cuts: [(bool, bool); 32]) {
            let (plan, links) = ring(servers, SIZES[size], &cuts);
            let working = links.iter().filter(|link| link.1 != (true, true));
            let lines: Vec<_> = working.map(|(ends, _)| (*ends, plan.link(ends.0, ends.1).unwrap())).collect();
            for barrier in place_all(&plan, &links) {
                let Barrier { ends: link, wall: Some(wall), scale, .. } = barrier else { continue };
                for (ends, line) in &lines {
                    let nearest = (0..=200).map(|step| wall.distance(line.at(f64::from(step) / 200.0))).fold(f64::MAX, f64::min);
                    // A piece has square ends, and only an end faces its own link.
                    let half_width = if *ends == link { 1.0 } else { BAR_WIDTH * scale / 2.0 };
                    prop_assert!(nearest > half_width, "{link:?} lies on {ends:?}");
                }
            }
        }
    }

    #[test]
    fn barriers_are_placed_once_for_each_layout() {
        let place = |size, cut| {
            let (plan, links) = ring(3, size, &[cut, (false, false), (false, false)]);
            let barriers = place_once(&plan, &links);
            assert_eq!(barriers[..], place_all(&plan, &links));
            barriers
        };
        let first = place(SIZES[0], (true, true));
        assert_ne!(place(SIZES[1], (true, true)), first);
        assert_ne!(place(SIZES[0], (true, false)), first);
        assert!(Rc::ptr_eq(&place(SIZES[0], (true, true)), &first));
    }

    #[test]
    fn any_single_cut_among_up_to_six_servers_has_room_for_its_bar() {
        for (servers, size) in (2..=6).flat_map(|servers| SIZES.map(|size| (servers, size))) {
            for nth in 0..usize::from(servers * (servers - 1) / 2) {
                let cuts: Vec<_> = (0..15).map(|other| (other == nth, other == nth)).collect();
                let (plan, links) = ring(servers, size, &cuts);
                let barrier = place_all(&plan, &links)[0];
                assert!(barrier.wall.is_some(), "{:?} of {servers} in {size:?}", links[nth]);
            }
        }
    }
}
