//! Finds places for the messages of a picture that stands still, so that each can be read and hides nothing.
//!
//! A flying message passes over a label in a moment. A resting message would hide the label for as long as the picture
//! is shown, so it moves along its link, or a little to the side, to the nearest free place.

use crate::ui::draw::geometry::layout::Layout;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::wall::THICKNESS;
use crate::ui::draw::geometry::{Lane, Point, TIMER_RADIUS};

/// With more messages than this, all stay where they are, because the ring has no room for them anyway.
pub(crate) const MAX_RESTING: usize = 32;
/// The number of steps in which places along a lane are tried.
const STEPS_ALONG: u8 = 24;
/// The number of steps in which places to each side of a lane are tried. One step is a third of the message's height.
const STEPS_ASIDE: i8 = 7;
/// How many pixels a message would rather move along its lane than move one pixel aside, or cover one pixel.
const COST_ASIDE: f64 = 3.0;
const COST_OF_COVERING: f64 = 60.0;

/// A message on its way.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Traveller {
    pub lane: Lane,
    /// The message's box in a moving picture.
    pub rect: Rect,
}

/// The stage, with everything on it that a resting message must not cover.
pub(crate) struct Room<'a> {
    layout: &'a Layout,
    boxes: Vec<Rect>,
}

impl<'a> Room<'a> {
    /// Returns the room that is left by the layout's servers, walls, signs and clients, and by the `taken` boxes.
    pub fn new(layout: &'a Layout, taken: &[Rect]) -> Room<'a> {
        let mut boxes = layout.text_boxes();
        boxes.extend(taken);
        Room { layout, boxes }
    }

    /// Takes a place for each message, and returns the places in the same order. A message that is in nobody's way stays
    /// where it is. Of two messages in one place, the earlier one in the list stays.
    pub fn seat(&mut self, travellers: &[Traveller]) -> Vec<Rect> {
        let stays: Vec<bool> = travellers.iter().map(|it| self.take_if_free(it.rect)).collect();
        let mut places = Vec::new();
        for (traveller, stays) in travellers.iter().zip(stays) {
            places.push(if stays { traveller.rect } else { self.take_nearest(traveller) });
        }
        places
    }

    /// Takes a box unless it would cover something, and returns whether it did.
    pub fn take_if_free(&mut self, rect: Rect) -> bool {
        let is_free = self.measure_covered(rect) == 0.0;
        self.boxes.extend(is_free.then_some(rect));
        is_free
    }

    /// Takes the nearest free place on the message's side of any wall. If none is free, takes the one that covers least.
    fn take_nearest(&mut self, Traveller { lane, rect }: &Traveller) -> Rect {
        let mut best = (self.price_covering(*rect), *rect);
        for along in 0..=STEPS_ALONG {
            let share = f64::from(along) / f64::from(STEPS_ALONG);
            for step in -STEPS_ASIDE..=STEPS_ASIDE {
                let aside = f64::from(step) * rect.size.height / 3.0;
                let way = lane.at(share).distance(rect.center) + COST_ASIDE * aside.abs();
                self.try_place(*rect, lane.beside(share, aside), way, &mut best);
            }
        }
        // A short lane may have no free place beside it, so the message also looks left and right of the best one.
        let (cost, nearest) = best;
        let way = cost - self.price_covering(nearest);
        for step in -STEPS_ASIDE..=STEPS_ASIDE {
            let shift = f64::from(step) * rect.size.width / 4.0;
            let center = Point { x: nearest.center.x + shift, ..nearest.center };
            self.try_place(*rect, center, way + COST_ASIDE * shift.abs(), &mut best);
        }
        self.boxes.push(best.1);
        best.1
    }

    /// Makes a place the `best` one if it costs less. `way` is the cost of moving the message's box `rect` there.
    fn try_place(&self, rect: Rect, center: Point, way: f64, best: &mut (f64, Rect)) {
        if way >= best.0 || self.has_wall_between(rect.center, center) {
            return;
        }
        let place = Rect { center, ..rect };
        let cost = way + self.price_covering(place);
        if cost < best.0 {
            *best = (cost, place);
        }
    }

    /// Returns what it costs that a box covers something. Even a touch costs as much as one pixel.
    fn price_covering(&self, rect: Rect) -> f64 {
        COST_OF_COVERING * self.measure_covered(rect).ceil()
    }

    fn has_wall_between(&self, one: Point, other: Point) -> bool {
        self.layout.walls.iter().any(|wall| wall.crossing(one, other).is_some())
    }

    /// Returns how deep a box reaches into other things or out of the stage, as a sum in pixels; zero if it is free.
    fn measure_covered(&self, rect: Rect) -> f64 {
        let Layout { plan, walls, .. } = self.layout;
        // The corners of a message are round, so they may reach a little into a timer's ring.
        let radius = plan.scale.radius * TIMER_RADIUS - 2.0;
        let mut depth = (rect.center.distance(rect.clamped_to(plan.size).center) - 2.0).max(0.0);
        for server in plan.servers.values() {
            depth += rect.circle_overlap(server.at, radius);
        }
        for wall in walls {
            depth += rect.line_overlap(wall.from, wall.to, THICKNESS * plan.scale.k / 2.0);
        }
        depth + self.boxes.iter().map(|other| rect.overlap(*other)).sum::<f64>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ServerId;
    use crate::ui::draw::geometry::Size;
    use crate::ui::draw::geometry::layout::LayoutInput;

    const MESSAGE: Size = Size { width: 44.0, height: 22.0 };

    fn layout(groups: &[&[u16]]) -> Layout {
        Layout::new(&LayoutInput {
            size: Size { width: 780.0, height: 300.0 },
            servers: (1..=3).map(ServerId).collect(),
            groups: groups.iter().map(|group| group.iter().copied().map(ServerId).collect()).collect(),
            ..LayoutInput::default()
        })
    }

    fn traveller(layout: &Layout, share: f64) -> Traveller {
        let lane = layout.plan.flight_lane(ServerId(1).into(), ServerId(2).into(), MESSAGE, false).unwrap();
        Traveller { lane, rect: Rect { center: lane.at(share), size: MESSAGE } }
    }

    #[test]
    fn a_message_in_nobodys_way_stays_and_the_next_one_lines_up_on_the_link() {
        let layout = layout(&[]);
        let first = traveller(&layout, 0.2);
        let places = Room::new(&layout, &[]).seat(&[first, first]);
        assert_eq!(places[0], first.rect);
        assert_eq!(places[1].overlap(places[0]), 0.0);
        assert!(places[1].center.distance_to_line(first.lane.start, first.lane.end) < 0.01);
        assert!(places[1].center.distance(places[0].center) < MESSAGE.width);
    }

    #[test]
    fn a_message_looks_beyond_the_ends_of_a_short_lane() {
        let layout = layout(&[]);
        let start = Point { x: 100.0, y: 150.0 };
        let end = Point { x: 110.0, ..start };
        let lane = Lane::new(start, end, 0.0, 0.0, 0.0);
        let label = Rect { center: start, size: Size { width: 40.0, height: 300.0 } };
        let rect = Rect { center: start, size: MESSAGE };
        let place = Room::new(&layout, &[label]).seat(&[Traveller { lane, rect }])[0];
        assert_eq!(place.overlap(label), 0.0);
        assert!(place.center.distance(end) < MESSAGE.width);
    }

    #[test]
    fn a_message_leaves_a_label_without_crossing_a_wall() {
        let layout = layout(&[&[1], &[2, 3]]);
        let wall = layout.walls[0];
        let Traveller { lane, rect } = traveller(&layout, 0.0);
        let crossing = lane.at(wall.crossing(lane.start, lane.end).unwrap());
        // The label covers the link from the sender up to the wall, so the link is free only beyond the wall.
        let size = Size { width: 70.0, height: (crossing.y - lane.start.y).abs() + MESSAGE.height };
        let label = Rect { center: lane.start.toward(crossing, 0.5), size };
        let place = Room::new(&layout, &[label]).seat(&[Traveller { lane, rect }])[0];
        assert_eq!(place.overlap(label), 0.0);
        assert_eq!(wall.crossing(rect.center, place.center), None);
    }
}
