//! Lays out the clients' cards, a speech bubble, and a partition's walls and verdicts (signs such as `Can save`).

use std::f64::consts::TAU;
use std::rc::Rc;

use crate::raft::ServerId;
use crate::sim::statement::ClientId;
use crate::ui::draw::geometry::label::label_box;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::wall::{self, Split, THICKNESS, Wall};
use crate::ui::draw::geometry::{Lane, MIN_LAPTOP_WIDTH, Plan, Point, Scale, Size, TIMER_RADIUS, curve};

/// Maximum number of partition groups that get a sign. With more, only shading shows the majority.
const MAX_SIGNS: usize = 5;
/// Maximum number of clients drawn as cards during a partition. With more, all are small tags in the corners.
const MAX_CARDS: usize = 4;

/// The fractions of the width that a split leaves free on each side, in the order tried, until its verdicts and cards
/// have room.
const RING_INSETS: [f64; 5] = [0.0, 0.05, 0.1, 0.15, 0.2];
/// The factors by which a verdict or a card shrinks until it has room, and the smallest type that it may have then.
const SHRINK_FACTORS: [f64; 4] = [1.0, 0.92, 0.8, 0.65];
const MIN_FONT: f64 = 12.0;
/// What a place costs if it collides with something: more than any place that is merely far away or on the wrong side.
const COLLISION_COST: f64 = 100_000.0;

/// Everything that a layout depends on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LayoutInput {
    /// The size of the stage.
    pub size: Size,
    /// Whether it is shown on a projector.
    pub presenting: bool,
    /// Whether clients are cards, where those fit.
    pub client_cards: bool,
    /// All servers, in order.
    pub servers: Vec<ServerId>,
    /// All clients, in order.
    pub clients: Vec<ClientId>,
    /// The sides of a split, ordered by their first server; empty if there is no split.
    pub groups: Vec<Vec<ServerId>>,
    /// For each client, the index of the group that it asked last; empty if there is no split.
    pub client_groups: Vec<usize>,
}

/// The positions of everything on the stage: servers, clients, walls and signs.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The places of servers and clients.
    pub plan: Rc<Plan>,
    /// A card for each client; empty if they are drawn as tags.
    pub cards: Vec<Rect>,
    /// The walls of a split.
    pub walls: Vec<Wall>,
    /// The centres of each group's servers, clockwise.
    pub floors: Vec<Vec<Point>>,
    /// The box of each group's verdict; empty if there are too many groups. A box has no size if it found no room.
    pub verdict_boxes: Vec<Rect>,
}

impl Layout {
    /// Lays out a stage.
    pub fn new(input: &LayoutInput) -> Layout {
        let LayoutInput { size, presenting, client_cards, servers, clients, groups, client_groups } = input;
        if groups.is_empty() {
            let mut plan = Plan::new(*size, *presenting, servers, clients);
            let cards =
                if *client_cards && !clients.is_empty() { place_cards(&mut plan) } else { Vec::new() };
            let (walls, floors, verdict_boxes) = Default::default();
            return Layout { plan: Rc::new(plan), cards, walls, floors, verdict_boxes };
        }
        let has_cards = clients.len() <= MAX_CARDS && clients.len() == client_groups.len();
        let attempt = |inset| Layout::with_signs(input, if has_cards { &[] } else { clients }, inset);
        let add_cards = |mut layout: Layout| {
            let cards = clients.iter().zip(client_groups).filter(|_| has_cards);
            let misfits = cards.filter(|(client, group)| !layout.add_client(**client, **group)).count();
            (layout, misfits == 0)
        };
        let has_all_signs = |layout: &Layout| layout.verdict_boxes.iter().all(|sign| sign.size.width > 0.0);
        let mut attempts = RING_INSETS.into_iter().map(attempt).filter(has_all_signs).map(add_cards);
        let (mut layout, _) = attempts.find(|(_, fits)| *fits).unwrap_or_else(|| add_cards(attempt(0.0)));
        layout.move_signs_off_cards();
        layout.route_links();
        layout
    }

    /// Lays out a split without cards. `inset` is the fraction of the width that the ring leaves free on each side.
    fn with_signs(input: &LayoutInput, tags: &[ClientId], inset: f64) -> Layout {
        let LayoutInput { size, servers, groups, .. } = input;
        let scale = Scale::of(*size, servers.len(), input.presenting);
        let inner = Size { width: size.width * (1.0 - 2.0 * inset), ..*size };
        let Split { scale, positions, floors, walls } =
            wall::arrange(inner, scale, servers, groups).moved_right(size.width * inset);
        let plan = Rc::new(Plan::with_places(*size, scale, positions, tags));
        let mut layout = Layout { plan, cards: Vec::new(), walls, floors, verdict_boxes: Vec::new() };
        layout.route_links();
        for group in (0..groups.len()).filter(|_| groups.len() <= MAX_SIGNS) {
            let sign = layout.place_sign(&layout.floors[group]);
            layout.verdict_boxes.push(sign);
        }
        layout
    }

    /// Puts a client's card on the side of the group it talks to, so that its messages don't cross a wall. Returns
    /// whether it found a free place.
    fn add_client(&mut self, client: ClientId, group: usize) -> bool {
        let (Plan { size: field, scale, servers, .. }, floor) = (&*self.plan, &self.floors[group]);
        let centre = wall::centre(floor);
        let middle = Point { x: field.width / 2.0, y: field.height / 2.0 };
        let links = self.links();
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
            let in_the_way = floor.iter().flat_map(|to| {
                servers.values().map(move |place| {
                    let reach = if place.at == *to { 0.0 } else { 2.0 * scale.radius };
                    let disc = Rect { center: place.at, size: Size::default() };
                    disc.line_overlap(start, *to, reach)
                        + label_box(place, *scale, servers.len()).line_overlap(start, *to, 4.0)
                })
            });
            f64::from(u8::from(is_blocked)) * 3.0 * COLLISION_COST
                + f64::from(u8::from(self.is_taken(card))) * 2.0 * COLLISION_COST
                + f64::from(u8::from(crosses(card, &links))) * 1_000.0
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
        let mut places = shrinking(card_size(*scale), *scale).map(best);
        let free = places.find(|card| cost(*card) < COLLISION_COST);
        let card = free.unwrap_or_else(|| best(card_size(*scale)));
        self.cards.push(card);
        Rc::make_mut(&mut self.plan).clients.insert(client, card.nearest(centre));
        free.is_some()
    }

    /// Moves any group's sign that a client's card overlaps.
    fn move_signs_off_cards(&mut self) {
        for group in 0..self.verdict_boxes.len() {
            if self.cards.iter().any(|card| card.overlap(self.verdict_boxes[group]) > 0.0) {
                self.verdict_boxes[group] = Rect::default();
                self.verdict_boxes[group] = self.place_sign(&self.floors[group]);
            }
        }
    }

    /// Curves the links around servers, except where the curve would cross a wall.
    fn route_links(&mut self) {
        let plan = Rc::make_mut(&mut self.plan);
        let mut curves = curve::link_curves(&plan.servers, &plan.clients, plan.scale, plan.size);
        curves.retain(|(one, other), curve| {
            let (from, to) = plan.at(*one).zip(plan.at(*other)).unwrap_or_default();
            let apex = Lane::new(from, to, 0.0, 0.0, 0.0).curved(*curve).at(0.5);
            self.walls.iter().all(|wall| wall.crossing(from, apex).or(wall.crossing(apex, to)).is_none())
        });
        plan.bows = curves;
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

    fn place_sign(&self, floor: &[Point]) -> Rect {
        let scale = self.plan.scale;
        let centre = wall::centre(floor);
        // Messages fly through the middle of the ring.
        let middle = wall::centre(&self.floors.concat());
        let links = self.links();
        let cost = |rect: Rect| {
            let extended = self.walls.iter().map(|wall| {
                let back = if self.walls.len() == 1 { -9.0 } else { 0.0 };
                Wall { from: wall.from.toward(wall.to, back), to: wall.from.toward(wall.to, 9.0) }
            });
            let walls_between = extended.filter_map(|wall| wall.crossing(centre, rect.center)).count();
            let on_links = floor_overlap(rect, floor, scale);
            let is_bad = walls_between > 0 || self.is_taken(rect) || crosses(rect, &links);
            f64::from(u8::from(is_bad)) * COLLISION_COST
                + 30.0 * self.overlap_depth(rect)
                + 5.0 * (on_links + rect.circle_overlap(middle, self.plan.size.height / 4.0))
                + rect.center.distance(centre)
        };
        let best = |size| {
            let near = |at: &Point| {
                [4.0, 24.0, 48.0, 80.0].map(|far| self.boxes_around(*at, size, scale.floor_radius() + far))
            };
            cheapest(floor.iter().flat_map(near).flatten().chain(self.boxes_everywhere(size)), cost)
        };
        shrinking(sign_size(scale), scale)
            .map(best)
            .find(|sign| cost(*sign) < COLLISION_COST)
            .unwrap_or_default()
    }

    /// Returns boxes all over the stage, and clear of its sides.
    fn boxes_everywhere(&self, size: Size) -> impl Iterator<Item = Rect> + use<> {
        let field = self.plan.size;
        let inset = size.width / 2.0 + if self.plan.scale.beside { self.plan.scale.font } else { 0.0 };
        let grid = (0..=24).flat_map(|x| (0..=16).map(move |y| (f64::from(x) / 24.0, f64::from(y) / 16.0)));
        grid.map(move |(x, y)| {
            let center = Point { x: inset + x * (field.width - 2.0 * inset), y: y * field.height };
            Rect { center, size }.clamped_to(field)
        })
    }

    /// Returns the links within each group as straight pieces.
    fn links(&self) -> Vec<(Point, Point)> {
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

    /// Returns SVG path data for a client's line. It has gaps where it would cross a verdict, the seat, or the label of
    /// a server that `has_label`.
    pub(crate) fn path_around_texts(&self, line: &Lane, has_label: impl Fn(ServerId) -> bool) -> String {
        let Plan { scale, servers, .. } = &*self.plan;
        let labelled = servers.iter().filter(|(id, _)| has_label(**id));
        let labels = labelled.map(|(_, place)| label_box(place, *scale, servers.len()));
        let texts: Vec<Rect> = labels.chain(self.verdict_boxes.iter().copied()).chain(self.seat()).collect();
        let share = |step: u8| f64::from(step) / 48.0;
        let steps: Vec<(u8, bool)> = (0..48)
            .map(|step| (step, [(line.at(share(step)), line.at(share(step + 1)))]))
            .map(|(step, piece)| (step, texts.iter().any(|text| crosses(*text, &piece))))
            .collect();
        let stretches = steps.chunk_by(|one, next| one.1 == next.1).filter(|stretch| !stretch[0].1);
        stretches.map(|it| line.path(share(it[0].0), share(it[it.len() - 1].0 + 1))).collect()
    }

    /// Returns the box of the seat; `None` where it is hidden, which is during a split on a phone.
    fn seat(&self) -> Option<Rect> {
        (self.walls.is_empty() || self.plan.size.width >= MIN_LAPTOP_WIDTH).then(|| seat_box(self.plan.scale))
    }

    /// Returns whether a box touches a server, a label, a wall, a card, a verdict or the seat.
    fn is_taken(&self, rect: Rect) -> bool {
        let Plan { scale, servers, .. } = &*self.plan;
        let labels = servers.values().map(|place| label_box(place, *scale, servers.len()));
        let mut boxes =
            labels.chain(self.cards.iter().chain(&self.verdict_boxes).copied()).chain(self.seat());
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
            Rect { center: at, size }.clamped_to(field)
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
        let seat = self.seat();
        let boxes =
            self.cards.iter().chain(&self.verdict_boxes).chain(&seat).map(|other| 5.0 * rect.overlap(*other));
        let walls =
            self.walls.iter().map(|wall| 2.0 * rect.line_overlap(wall.from, wall.to, THICKNESS * scale.k));
        servers.chain(tags).chain(boxes).chain(walls).sum()
    }
}

fn cheapest(candidates: impl Iterator<Item = Rect>, cost: impl Fn(Rect) -> f64) -> Rect {
    candidates.min_by_key(|rect| cost(*rect) as u64).unwrap_or_default()
}

fn crosses(rect: Rect, lines: &[(Point, Point)]) -> bool {
    lines.iter().any(|(from, to)| rect.line_overlap(*from, *to, 2.0) > 0.0)
}

/// Returns how deep a box reaches into the links around a group, where messages fly.
fn floor_overlap(rect: Rect, floor: &[Point], scale: Scale) -> f64 {
    let edges = floor.iter().zip(floor.iter().cycle().skip(1));
    edges.map(|(from, to)| rect.line_overlap(*from, *to, scale.floor_radius())).fold(0.0, f64::max)
}

/// Returns the box of the seat that adds a server. The stylesheet puts it into the upper left corner.
fn seat_box(scale: Scale) -> Rect {
    let size = Size { width: scale.font * if scale.beside { 13.0 } else { 7.0 }, height: 3.5 * scale.font };
    Rect { center: Point { x: size.width / 2.0, y: size.height / 2.0 }, size }
}

/// Returns a size, and then smaller ones whose type can still be read.
fn shrinking(size: Size, scale: Scale) -> impl Iterator<Item = Size> {
    let factors = SHRINK_FACTORS
        .into_iter()
        .filter(move |factor| *factor == 1.0 || scale.font * factor >= MIN_FONT - 0.1);
    factors.map(move |factor| Size { width: size.width * factor, height: size.height * factor })
}

/// Returns the size of a verdict that has room.
pub(crate) fn sign_size(scale: Scale) -> Size {
    let (width, height) = if scale.beside { (9.0, 2.9) } else { (8.4, 2.5) };
    Size { width: width * scale.font, height: height * scale.font }
}

/// Returns the size of a client's card that has room.
pub(crate) fn card_size(scale: Scale) -> Size {
    let (width, height) = if scale.beside { (9.6, 3.2) } else { (7.6, 2.6) };
    Size { width: width * scale.font, height: height * scale.font }
}

/// Puts a card for each client in a corner, and lets its messages start at the card's inner edge. Returns no cards,
/// and leaves the plan alone, unless all fit.
fn place_cards(plan: &mut Plan) -> Vec<Rect> {
    let Plan { size: field, scale, .. } = *plan;
    let size = card_size(scale);
    let inset = (field.width / 2.0 - field.height * 0.95).max(field.width * 0.025) + size.width / 2.0;
    let top = size.height / 2.0 + if scale.beside { scale.font } else { 0.0 };
    let corners =
        [top, field.height].into_iter().flat_map(|y| [field.width - inset, inset].map(|x| Point { x, y }));
    let is_free = |card: &Rect| {
        card.overlap(seat_box(scale)) == 0.0
            && plan
                .servers
                .values()
                .all(|place| card.circle_overlap(place.at, scale.radius * TIMER_RADIUS) == 0.0)
    };
    let mut cards: Vec<Rect> =
        corners.map(|at| Rect { center: at, size }.clamped_to(field)).filter(is_free).collect();
    let labels = || plan.servers.values().map(|place| label_box(place, scale, plan.servers.len()));
    cards.sort_by_key(|card| labels().map(|label| card.overlap(label)).sum::<f64>() as u64);
    cards.truncate(plan.clients.len());
    if cards.len() < plan.clients.len() {
        return Vec::new();
    }
    for (at, card) in plan.clients.values_mut().zip(&cards) {
        *at = card.nearest(Point { x: field.width / 2.0, y: card.center.y });
    }
    plan.bows = curve::link_curves(&plan.servers, &plan.clients, scale, field);
    cards
}

#[cfg(test)]
mod tests;
