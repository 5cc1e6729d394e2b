//! Places a menu beside what was pressed.

use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Point, Size};

/// The number of steps in which each side of the field is searched.
const STEPS: u8 = 32;
/// The cost of covering any of the buttons or messages. It equals the cost of being 110 pixels from the press.
const BUTTONS_COST: f64 = 900.0;
/// The cost of covering any part of a server. It equals the cost of being 150 pixels from the press.
const DISC_COST: f64 = 3200.0;
/// The distance from the press within which a menu counts as near, in pixels.
const NEAR: f64 = 70.0;

/// What a menu is placed among. All positions are relative to the field's upper left corner.
#[derive(Clone, Debug, Default)]
pub(crate) struct Surroundings {
    /// The area that the menu must stay in.
    pub field: Size,
    /// What the menu is about: a server, a client, a message or both ends of a link. Empty if it isn't drawn.
    pub pressed: Vec<Rect>,
    /// The headline, or the caption that takes its place.
    pub headlines: Vec<Rect>,
    pub servers: Vec<Rect>,
    /// Buttons, messages and panels, which the menu covers rather than a server.
    pub buttons: Vec<Rect>,
}

impl Surroundings {
    fn middle(&self) -> Point {
        Point { x: self.field.width / 2.0, y: self.field.height / 2.0 }
    }

    /// Returns the point that the menu should be near.
    fn anchor(&self) -> Point {
        match self.pressed.first().zip(self.pressed.last()) {
            Some((one, other)) => one.center.toward(other.center, 0.5),
            None => self.middle(),
        }
    }

    /// Returns how many pixels a menu reaches into the headline, and into what was pressed.
    fn intrusion(&self, menu: Rect) -> [u64; 2] {
        let depth = |rects: &[Rect]| rects.iter().map(|it| menu.overlap(*it).round() as u64).sum::<u64>();
        [depth(&self.headlines), depth(&self.pressed)]
    }

    /// Returns whether a menu that was placed among `earlier` can stay. It moves only if it must, because the user may be
    /// moving the pointer to one of its items.
    pub fn can_keep(&self, menu: Rect, earlier: &Surroundings) -> bool {
        self.intrusion(menu) == [0, 0]
            && menu.clamped_to(self.field).center.distance(menu.center) < 1.0
            && self.pressed.len() == earlier.pressed.len()
            && self.anchor().distance(earlier.anchor()) < NEAR
    }
}

/// Returns the place for a menu. It covers neither the headline nor what was pressed, which a double press must still
/// reach. Among such places, it takes one near the press that covers as few servers and buttons as possible.
pub(crate) fn place(size: Size, around: &Surroundings) -> Rect {
    let Surroundings { field, servers, buttons, .. } = around;
    let anchor = around.anchor();
    let middle = around.middle();
    let covered = |rect: Rect, discs: &[Rect]| -> f64 {
        let depths = discs.iter().map(|disc| rect.circle_overlap(disc.center, disc.size.width / 2.0 + 4.0));
        // Grazing two discs is better than hiding the name on one.
        let cost: f64 = depths.map(|depth| depth.powi(2)).sum();
        if cost > 0.0 { DISC_COST + cost } else { 0.0 }
    };
    let cost = |rect: &Rect| {
        // A menu that is far from the press is missed, however little it covers.
        let gap = rect.nearest(anchor).distance(anchor);
        let distance = gap + (gap - NEAR).max(0.0).powi(2) / 2.0 + rect.center.distance(middle) / 8.0;
        let hides_buttons = buttons.iter().any(|button| rect.overlap(*button) > 0.0);
        let lost_buttons = if hides_buttons { BUTTONS_COST } else { 0.0 };
        (around.intrusion(*rect), (covered(*rect, servers) + lost_buttons + distance) as u64)
    };
    let share = |step: u8| f64::from(step) / f64::from(STEPS);
    let grid = (0..=STEPS).flat_map(|x| (0..=STEPS).map(move |y| (share(x), share(y))));
    let places = grid.map(|(x, y)| Rect { center: Point { x: x * field.width, y: y * field.height }, size });
    places.map(|rect| rect.clamped_to(*field)).min_by_key(cost).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ServerId;
    use crate::ui::draw::geometry::Plan;

    const LAPTOP: Size = Size { width: 1366.0, height: 545.0 };

    fn rect(x: f64, y: f64, width: f64, height: f64) -> Rect {
        Rect { center: Point { x, y }, size: Size { width, height } }
    }

    fn around(field: Size, pressed: Rect, servers: &[Rect]) -> Surroundings {
        Surroundings { field, pressed: vec![pressed], servers: servers.to_vec(), ..Surroundings::default() }
    }

    #[test]
    fn a_menu_covers_neither_the_headline_nor_its_server_in_a_crowded_ring() {
        let ring = Size { width: 750.0, height: 400.0 };
        let headline = rect(420.0, 43.0, 750.0, 86.0);
        for count in 1..=9 {
            let plan = Plan::new(ring, false, &(1..=count).map(ServerId).collect::<Vec<_>>(), &[]);
            let side = 2.0 * plan.scale.radius;
            let discs: Vec<Rect> =
                plan.servers.values().map(|it| rect(it.at.x + 45.0, it.at.y + 87.0, side, side)).collect();
            for pressed in &discs {
                let around = Surroundings { headlines: vec![headline], ..around(LAPTOP, *pressed, &discs) };
                let menu = place(Size { width: 260.0, height: 150.0 }, &around);
                assert!(menu.overlap(headline) < 0.5 && menu.overlap(*pressed) < 0.5, "{count}: {menu:?}");
            }
        }
    }

    #[test]
    fn a_menu_stays_until_its_server_moves_under_it_or_far_away() {
        let server_at = |x| around(LAPTOP, rect(x, 200.0, 60.0, 60.0), &[]);
        let menu = rect(440.0, 200.0, 200.0, 100.0);
        let stays = [300.0, 280.0, 330.0, 100.0].map(|x| server_at(x).can_keep(menu, &server_at(300.0)));
        assert_eq!(stays, [true, true, false, false]);
    }

    #[test]
    fn a_menu_keeps_off_the_buttons_if_there_is_room_elsewhere() {
        let (field, size) = (Size { width: 600.0, height: 500.0 }, Size { width: 590.0, height: 90.0 });
        let discs = [rect(300.0, 200.0, 100.0, 100.0)];
        let button = rect(300.0, 340.0, 200.0, 60.0);
        let overlap = |buttons: &[Rect]| {
            place(size, &Surroundings { buttons: buttons.to_vec(), ..around(field, discs[0], &discs) })
                .overlap(button)
        };
        assert!(overlap(&[]) > 0.0 && overlap(&[button]) == 0.0);
    }

    #[test]
    fn a_menu_covers_no_server_if_there_is_room_around_the_ring() {
        let ring = Size { width: 750.0, height: 400.0 };
        let plan = Plan::new(ring, false, &(1..=5).map(ServerId).collect::<Vec<_>>(), &[]);
        let size = Size { width: 2.0 * plan.scale.radius, height: 2.0 * plan.scale.radius };
        // A laptop has the headline above the ring, the buttons under it, and the logs beside it.
        let field = Size { width: 1366.0, height: 545.0 };
        let place_disc = |at: Point| Rect { center: Point { x: at.x + 45.0, y: at.y + 87.0 }, size };
        let discs: Vec<Rect> = plan.servers.values().map(|it| place_disc(it.at)).collect();
        for pressed in &discs {
            let menu = place(Size { width: 344.0, height: 92.0 }, &around(field, *pressed, &discs));
            let is_clear = |disc: &Rect| menu.circle_overlap(disc.center, plan.scale.radius) == 0.0;
            assert!(discs.iter().all(is_clear), "{pressed:?}: {menu:?}");
        }
    }

    #[test]
    fn a_menu_is_beside_its_server_and_hides_no_name() {
        let field = Size { width: 770.0, height: 395.0 };
        for count in 1..=7 {
            let plan = Plan::new(field, false, &(1..=count).map(ServerId).collect::<Vec<_>>(), &[]);
            let size = Size { width: 2.0 * plan.scale.radius, height: 2.0 * plan.scale.radius };
            let discs: Vec<Rect> = plan.servers.values().map(|it| Rect { center: it.at, size }).collect();
            for pressed in &discs {
                let menu = place(Size { width: 344.0, height: 92.0 }, &around(field, *pressed, &discs));
                let distance = |disc: &Rect| menu.nearest(disc.center).distance(disc.center);
                assert!(
                    discs.iter().all(|disc| distance(disc) >= plan.scale.radius / 2.0),
                    "{count}: {menu:?}"
                );
                assert!((1.0..4.0).contains(&(distance(pressed) / plan.scale.radius)), "{count}: {menu:?}");
            }
        }
    }
}
