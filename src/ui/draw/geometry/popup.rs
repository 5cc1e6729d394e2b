//! Places a menu inside the ring.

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

/// Returns the place for a box that is near the pressed servers and covers as few servers and buttons as possible. The
/// pressed servers matter most, because a double press must still reach them. `buttons` may also be messages.
pub(crate) fn place(size: Size, field: Size, pressed: &[Rect], servers: &[Rect], buttons: &[Rect]) -> Rect {
    let anchor = pressed.first().zip(pressed.last()).map(|(one, other)| one.center.toward(other.center, 0.5));
    let (anchor, middle) =
        (anchor.unwrap_or_default(), Point { x: field.width / 2.0, y: field.height / 2.0 });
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
        (2.0 * covered(*rect, pressed) + covered(*rect, servers) + lost_buttons + distance) as u64
    };
    let share = |step: u8| f64::from(step) / f64::from(STEPS);
    let grid = (0..=STEPS).flat_map(|x| (0..=STEPS).map(move |y| (share(x), share(y))));
    let places = grid.map(|(x, y)| Rect { center: Point { x: x * field.width, y: y * field.height }, size });
    places.map(|rect| rect.clamped_to(field)).min_by_key(cost).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ServerId;
    use crate::ui::draw::geometry::Plan;

    #[test]
    fn a_menu_keeps_off_the_buttons_if_there_is_room_elsewhere() {
        let rect = |x, y, width, height| Rect { center: Point { x, y }, size: Size { width, height } };
        let (field, size) = (Size { width: 600.0, height: 500.0 }, Size { width: 590.0, height: 90.0 });
        let discs = [rect(300.0, 200.0, 100.0, 100.0)];
        let button = rect(300.0, 340.0, 200.0, 60.0);
        let overlap = |buttons: &[Rect]| place(size, field, &discs, &discs, buttons).overlap(button);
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
            let menu = place(Size { width: 344.0, height: 92.0 }, field, &[*pressed], &discs, &[]);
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
                let menu = place(Size { width: 344.0, height: 92.0 }, field, &[*pressed], &discs, &[]);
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
