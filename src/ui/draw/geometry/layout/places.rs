//! Finds a free place for a client's card, a verdict or a speech bubble, by rating many boxes and taking the cheapest.

use std::f64::consts::TAU;
use std::rc::Rc;

use super::{Layout, card_size, is_chip, sign_size};
use crate::raft::ServerId;
use crate::sim::statement::ClientId;
use crate::ui::draw::geometry::label::{label_box, role_box};
use crate::ui::draw::geometry::placement::{Need, Place, Request};
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::wall::{self, THICKNESS, Wall};
use crate::ui::draw::geometry::{Lane, Plan, Point, Scale, Size, TAG_SIZE, TIMER_RADIUS};

/// The factors by which a verdict or a card shrinks until it has room.
const SHRINK_FACTORS: [f64; 4] = [1.0, 0.92, 0.8, 0.65];
/// What a place costs if it collides with something: more than any place that is merely far away or on the wrong side.
const COLLISION_COST: f64 = 100_000.0;
/// The sizes of a leader's count with the voters' names, and with dots, in em.
const COUNT_SIZES: [(f64, f64); 2] = [(8.4, 3.7), (5.2, 3.5)];
/// The places along a wall beside which a verdict is tried, as fractions of the wall's length.
const SIGN_PLACES: [f64; 9] = [0.0, 0.1, 0.2, 0.35, 0.5, 0.65, 0.8, 0.9, 0.97];
/// The widths of a client's chip: with its name and its answer, and with only its name.
const CHIP_WIDTHS: [f64; 2] = [56.0, TAG_SIZE.width];
/// The number of a group's servers for which a client's line is kept clear of texts.
const MAX_CLEARED_LINES: usize = 5;

impl Layout {
    /// Returns where each server would have its count if it led, for those that have room for one. The layout doesn't
    /// depend on who leads, so that nothing moves during an election.
    fn find_places_for_counts(&self) -> Vec<Place> {
        let Plan { scale, servers, .. } = &*self.plan;
        let mut obstacles = self.obstacles();
        obstacles.boxes = servers.values().map(|place| role_box(place, *scale)).collect();
        let size = |(width, height)| Size { width: width * scale.font, height: height * scale.font };
        let request = |server| Request {
            server,
            sizes: COUNT_SIZES.map(size).into(),
            need: Need::Modest,
            is_at_home: false,
        };
        let with_roles = servers.keys().filter(|_| scale.roles);
        with_roles.filter_map(|id| obstacles.place(&[request(*id)])[0]).collect()
    }

    /// Returns a number that is higher the more servers have room for a count, and the more of it.
    pub(super) fn rate_room_for_counts(&self) -> usize {
        self.find_places_for_counts().iter().map(|place| COUNT_SIZES.len() - place.version).sum()
    }

    /// Puts a client's card or chip on the side of the group it talks to, so that its messages don't cross a wall. Returns
    /// whether it found a free place, from which a straight line reaches the server that is `asked`.
    pub(super) fn add_client(
        &mut self,
        client: ClientId,
        group: usize,
        asked: Option<ServerId>,
        as_chip: bool,
    ) -> bool {
        let (Plan { size: field, scale, servers, .. }, floor) = (&*self.plan, &self.floors[group]);
        let centre = wall::centre(floor);
        let middle = Point { x: field.width / 2.0, y: field.height / 2.0 };
        let (links, counts) = (self.links(), self.find_places_for_counts());
        let cost = |card: Rect| {
            let start = card.nearest(centre);
            let mut lines = floor.iter().map(|to| (start, *to)).chain([(card.center, centre)]);
            let is_blocked =
                lines.any(|(from, to)| self.walls.iter().any(|wall| wall.crossing(from, to).is_some()));
            // A message needs some distance to be seen in flight.
            let too_near: f64 = floor.iter().map(|at| card.circle_overlap(*at, 3.0 * scale.radius)).sum();
            // In line with a wall, a card would seem to belong to neither side.
            let in_line = self.walls.iter().map(|wall| {
                card.line_overlap(
                    wall.to.toward(wall.from, 2.0),
                    wall.from.toward(wall.to, 2.0),
                    scale.radius,
                )
            });
            // The line to the server that it asks must not run through a sign.
            let signs = self.verdict_boxes.iter();
            let crossed = signs.flat_map(|sign| floor.iter().map(|to| sign.line_overlap(start, *to, 6.0)));
            // Nor through a label, or so close to another server that it has to curve.
            let in_the_way = floor.iter().take(MAX_CLEARED_LINES).flat_map(|to| {
                servers.values().map(move |place| {
                    let reach = if place.at == *to { 0.0 } else { 2.0 * scale.radius };
                    let disc = Rect { center: place.at, size: Size::default() };
                    disc.line_overlap(start, *to, reach)
                        + label_box(place, *scale, servers.len()).line_overlap(start, *to, 4.0)
                })
            });
            f64::from(u8::from(is_blocked || self.is_behind_wall(card, centre))) * 4.0 * COLLISION_COST
                + f64::from(u8::from(self.is_taken(card))) * 2.0 * COLLISION_COST
                + measure_crowding(card, &counts)
                + f64::from(u8::from(crosses(card, &links))) * COLLISION_COST
                + f64::from(u8::from(self.is_out_of_sight(asked, start))) * COLLISION_COST
                + 10.0 * in_the_way.sum::<f64>()
                + 100.0 * crossed.sum::<f64>()
                + 10.0 * in_line.sum::<f64>()
                + 30.0 * self.overlap_depth(card)
                + 5.0
                    * (too_near
                        + floor_overlap(card, floor, *scale)
                        + card.circle_overlap(middle, field.height / 3.0))
                + start.distance(centre)
        };
        let best = |size| cheapest(self.boxes_everywhere(size), cost);
        let k = scale.raise_for_text(1.0);
        let sizes: Vec<Size> = match as_chip {
            true => CHIP_WIDTHS.map(|width| Size { width: width * k, height: TAG_SIZE.height * k }).into(),
            false => shrinking(card_size(*scale), *scale).collect(),
        };
        let mut card = Rect::default();
        let is_free = sizes.into_iter().any(|size| {
            card = best(size);
            cost(card) < COLLISION_COST
        });
        self.cards.push(card);
        Rc::make_mut(&mut self.plan).clients.insert(client, card.nearest(centre));
        is_free
    }

    /// Gives a card, in its place, the first of the `sizes` that has room. A chip stays a chip.
    pub(crate) fn resize_card(&mut self, nth: usize, sizes: &[Size]) {
        let card = self.cards[nth];
        if is_chip(card, self.plan.scale) || sizes.is_empty() {
            return;
        }
        self.cards[nth] = Rect::default();
        let field = self.plan.size;
        let links = self.links();
        // It grows away from the middle of the stage, if it can.
        let outwards =
            [card.center.x - field.width / 2.0, card.center.y - field.height / 2.0].map(f64::signum);
        let mut candidates = Vec::new();
        for size in sizes {
            for (across, down) in [(0.5, 0.5), (0.5, -0.5), (-0.5, 0.5), (-0.5, -0.5), (0.0, 0.0)] {
                let x = card.center.x + across * outwards[0] * (size.width - card.size.width);
                let y = card.center.y + down * outwards[1] * (size.height - card.size.height);
                candidates.push(Rect { center: Point { x, y }, size: *size }.clamped_to(field));
            }
        }
        let is_free = |rect: &Rect| {
            card.holds(rect.size)
                || !self.is_taken(*rect)
                    && !crosses(*rect, &links)
                    && !self.is_behind_wall(*rect, card.center)
        };
        let resized = candidates.into_iter().find(is_free).unwrap_or(card);
        self.cards[nth] = resized;
        if let Some(start) = Rc::make_mut(&mut self.plan).clients.values_mut().nth(nth) {
            *start = resized.nearest(card.center.toward(*start, 3.0));
        }
    }

    /// Returns whether another server stands between `start` and the server that is `asked`, if any is.
    pub(super) fn is_out_of_sight(&self, asked: Option<ServerId>, start: Point) -> bool {
        let Plan { scale, servers, .. } = &*self.plan;
        let Some(end) = asked.and_then(|id| servers.get(&id)) else { return false };
        let line = Wall { from: start, to: end.at };
        servers
            .values()
            .any(|other| other.at != end.at && line.distance(other.at) < scale.radius * TIMER_RADIUS)
    }

    /// Returns the box of a speech bubble next to a server.
    pub fn place_bubble(&self, server: Point) -> Rect {
        let Plan { scale, size: field, .. } = *self.plan;
        let (width, height) = if scale.beside { (15.0, 3.0) } else { (10.2, 3.6) };
        let size = Size { width: width * scale.font, height: height * scale.font };
        let preferred = Point { x: server.x + scale.radius, y: server.y - scale.radius / 2.0 };
        let middle = Point { x: field.width / 2.0, y: field.height / 2.0 };
        let cost = |rect: Rect| {
            4.0 * self.overlap_depth(rect)
                + 4.0 * rect.circle_overlap(middle, field.height / 4.0)
                + rect.nearest(preferred).distance(preferred) / 4.0
                + (rect.center.y - preferred.y).abs() / 8.0
        };
        cheapest(self.boxes_around(server, size, scale.floor_radius() + 8.0), cost)
    }

    /// Returns the box of a group's verdict, without a size if it has no room.
    pub(super) fn place_sign(&self, floor: &[Point]) -> Rect {
        let scale = self.plan.scale;
        let one_line = Size { width: 5.6 * scale.font, height: 1.3 * scale.font };
        self.place_beside(floor, &mut shrinking(sign_size(scale), scale).chain([one_line]))
            .unwrap_or_default()
    }

    /// Returns a free box that is clearly nearer to a group's servers than to the others, of the first size for which
    /// there is one. A box beside a wall is preferred.
    fn place_beside(&self, floor: &[Point], sizes: &mut dyn Iterator<Item = Size>) -> Option<Rect> {
        let scale = self.plan.scale;
        let centre = wall::centre(floor);
        let (links, counts) = (self.links(), self.find_places_for_counts());
        let along = |wall: &Wall| SIGN_PLACES.map(|share| wall.from.toward(wall.to, share));
        let on_walls: Vec<Point> = self.walls.iter().flat_map(along).collect();
        // Messages fly through the middle of the ring. Verdicts at the same end of a wall can also be read together.
        let ends: Vec<Point> = self.walls.iter().map(|wall| wall.to).collect();
        // Between three or more walls, a verdict that is far from its servers would seem to be another group's.
        let pull = if self.walls.len() == 1 { 0.1 } else { 3.0 };
        let cost = |rect: Rect| {
            let gaps = self.plan.measure_gaps(rect, floor);
            // A verdict is wide, so it could touch its own side with a corner and yet be right above another server.
            let middle = Rect { size: Size::default(), ..rect };
            let is_bad = !gaps.is_clear()
                || !self.plan.measure_gaps(middle, floor).is_clear()
                || self.is_behind_wall(rect, centre)
                || self.is_taken(rect)
                || crosses(rect, &links);
            f64::from(u8::from(is_bad)) * COLLISION_COST
                + 30.0 * self.overlap_depth(rect)
                + 15.0 * floor_overlap(rect, floor, scale)
                + measure_crowding(rect, &counts)
                + 6.0 * gaps.measure_ambiguity()
                + 4.0 * distance_to_nearest(rect, &on_walls)
                + 0.5 * distance_to_nearest(rect, &ends)
                + pull * rect.center.distance(centre)
        };
        let best = |size| {
            let near = on_walls.iter().flat_map(|at| self.boxes_around(*at, size, THICKNESS * scale.k));
            cheapest(near.chain(self.boxes_everywhere(size)), cost)
        };
        sizes.map(best).find(|sign| cost(*sign) < COLLISION_COST)
    }

    /// Returns whether the middle or an end of a box would be cut off from a point if the walls went on to the edges.
    fn is_behind_wall(&self, rect: Rect, point: Point) -> bool {
        let back = if self.walls.len() == 1 { -9.0 } else { 0.0 };
        let extend =
            |wall: &Wall| Wall { from: wall.from.toward(wall.to, back), to: wall.from.toward(wall.to, 9.0) };
        let along =
            [-0.5, 0.0, 0.5].map(|share| Point { x: rect.center.x + share * rect.size.width, ..rect.center });
        self.walls.iter().any(|wall| along.iter().any(|at| extend(wall).crossing(point, *at).is_some()))
    }

    /// Returns boxes all over the stage, and clear of its sides.
    fn boxes_everywhere(&self, size: Size) -> impl Iterator<Item = Rect> + use<> {
        let field = self.plan.size;
        let inset = size.width / 2.0 + if self.plan.scale.beside { self.plan.scale.font } else { 6.0 };
        let grid = (0..=24).flat_map(|x| (0..=16).map(move |y| (f64::from(x) / 24.0, f64::from(y) / 16.0)));
        grid.map(move |(x, y)| {
            let center = Point { x: inset + x * (field.width - 2.0 * inset), y: y * field.height };
            Rect { center, size }.clamped_to(field)
        })
    }

    /// Returns the links within each group as straight pieces.
    pub(super) fn links(&self) -> Vec<(Point, Point)> {
        let ids = || self.plan.servers.keys().copied();
        let pairs =
            ids().flat_map(|one| ids().filter(move |other| one < *other).map(move |other| (one, other)));
        let links = pairs.filter_map(|(one, other)| self.plan.link(one.into(), other.into()));
        let links =
            links.filter(|link| self.walls.iter().all(|wall| wall.crossing(link.start, link.end).is_none()));
        let pieces = |link: Lane| {
            let count = if link.is_straight() { 1 } else { 6 };
            let at = move |step: u8| link.at(f64::from(step) / f64::from(count));
            (0..count).map(move |step| (at(step), at(step + 1)))
        };
        links.flat_map(pieces).collect()
    }

    /// Returns whether a box touches a server, a label, a wall, a card or a verdict.
    fn is_taken(&self, rect: Rect) -> bool {
        let Plan { scale, servers, .. } = &*self.plan;
        let labels = servers.values().map(|place| label_box(place, *scale, servers.len()));
        let mut boxes = labels.chain(self.cards.iter().chain(&self.verdict_boxes).copied());
        boxes.any(|other| rect.overlap(other) > 0.0)
            || servers
                .values()
                .any(|place| rect.circle_overlap(place.at, scale.radius * TIMER_RADIUS + 1.0) > 0.0)
            || self
                .walls
                .iter()
                .any(|wall| rect.line_overlap(wall.from, wall.to, THICKNESS * scale.k * 0.6) > 0.0)
    }

    /// Returns boxes all around a point, at this distance from it where the stage allows.
    fn boxes_around(&self, centre: Point, size: Size, distance: f64) -> impl Iterator<Item = Rect> + use<> {
        let field = self.plan.size;
        (0..32).map(move |step| {
            let (sin, cos) = (f64::from(step) / 32.0 * TAU).sin_cos();
            let offset =
                |part: f64, length: f64| part * distance + (part * 1.5).clamp(-1.0, 1.0) * length / 2.0;
            let at = Point { x: centre.x + offset(cos, size.width), y: centre.y + offset(sin, size.height) };
            let x = at.x.min(field.width - size.width / 2.0 - 6.0).max(size.width / 2.0 + 6.0);
            Rect { center: Point { x, ..at }, size }.clamped_to(field)
        })
    }

    /// Returns how deep a box reaches into servers, labels, clients, walls and verdicts, in pixels.
    fn overlap_depth(&self, rect: Rect) -> f64 {
        let scale = self.plan.scale;
        let servers = self.plan.servers.values().map(|place| {
            2.0 * rect.circle_overlap(place.at, scale.radius * TIMER_RADIUS + 4.0)
                + 4.0 * rect.overlap(label_box(place, scale, self.plan.servers.len()))
        });
        let tags = self.plan.clients.values().filter(|_| self.cards.is_empty());
        let tags =
            tags.map(|at| rect.circle_overlap(*at, scale.font * if self.plan.worded { 5.0 } else { 2.0 }));

        let boxes = self.cards.iter().chain(&self.verdict_boxes).map(|other| 5.0 * rect.overlap(*other));
        let walls =
            self.walls.iter().map(|wall| 2.0 * rect.line_overlap(wall.from, wall.to, THICKNESS * scale.k));
        servers.chain(tags).chain(boxes).chain(walls).sum()
    }
}

/// Returns what it costs that a box takes room from the `counts`.
fn measure_crowding(rect: Rect, counts: &[Place]) -> f64 {
    12.0 * counts.iter().map(|count| rect.overlap(count.rect)).sum::<f64>()
}

fn cheapest(candidates: impl Iterator<Item = Rect>, cost: impl Fn(Rect) -> f64) -> Rect {
    candidates.min_by_key(|rect| cost(*rect) as u64).unwrap_or_default()
}

pub(super) fn crosses(rect: Rect, lines: &[(Point, Point)]) -> bool {
    lines.iter().any(|(from, to)| rect.line_overlap(*from, *to, 2.0) > 0.0)
}

/// Returns how deep a box reaches into the links around a group, where messages fly.
fn floor_overlap(rect: Rect, floor: &[Point], scale: Scale) -> f64 {
    let edges = floor.iter().zip(floor.iter().cycle().skip(1));
    edges.map(|(from, to)| rect.line_overlap(*from, *to, scale.floor_radius())).fold(0.0, f64::max)
}

/// Returns a size, and then smaller ones whose type can still be read.
fn shrinking(size: Size, scale: Scale) -> impl Iterator<Item = Size> {
    let factors = SHRINK_FACTORS
        .into_iter()
        .filter(move |factor| *factor == 1.0 || scale.font * factor >= scale.min_font() - 0.1);
    factors.map(move |factor| Size { width: size.width * factor, height: size.height * factor })
}

fn distance_to_nearest(rect: Rect, points: &[Point]) -> f64 {
    points.iter().map(|at| rect.nearest(*at).distance(*at)).fold(f64::INFINITY, f64::min)
}
