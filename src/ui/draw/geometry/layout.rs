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
    /// The box of each group's verdict; empty if there are too many groups.
    pub verdict_boxes: Vec<Rect>,
}

impl Layout {
    /// Lays out a stage.
    pub fn new(
        LayoutInput {
            size,
            presenting: present,
            client_cards: plain,
            servers,
            clients,
            groups,
            client_groups,
        }: &LayoutInput,
    ) -> Layout {
        if groups.is_empty() {
            let mut plan = Plan::new(*size, *present, servers, clients);
            let cards = if *plain && !clients.is_empty() { place_cards(&mut plan) } else { Vec::new() };
            return Layout {
                plan: Rc::new(plan),
                cards,
                walls: Vec::new(),
                floors: Vec::new(),
                verdict_boxes: Vec::new(),
            };
        }
        let Split { scale, positions: places, floors, walls } =
            wall::arrange(*size, Scale::of(*size, servers.len(), *present), servers, groups);
        let has_cards = clients.len() <= MAX_CARDS && clients.len() == client_groups.len();
        let plan = Plan::with_places(*size, scale, places, if has_cards { &[] } else { clients });
        let mut layout =
            Layout { plan: Rc::new(plan), cards: Vec::new(), walls, floors, verdict_boxes: Vec::new() };
        for group in (0..groups.len()).filter(|_| groups.len() <= MAX_SIGNS) {
            let sign = layout.place_sign(&layout.floors[group]);
            layout.verdict_boxes.push(sign);
        }
        for (client, group) in clients.iter().zip(client_groups).filter(|_| has_cards) {
            layout.add_client(*client, *group);
        }
        layout.move_signs_off_cards();
        layout.route_links();
        layout
    }

    /// Puts a client's card on the side of the group it talks to, so that its messages don't cross a wall.
    fn add_client(&mut self, client: ClientId, group: usize) {
        let (Plan { size: field, scale, servers, .. }, floor) = (&*self.plan, &self.floors[group]);
        let centre = wall::centre(floor);
        let middle = Point { x: field.width / 2.0, y: field.height / 2.0 };
        let grid = (0..=24).flat_map(|x| (0..=16).map(move |y| (f64::from(x) / 24.0, f64::from(y) / 16.0)));
        let cards = grid.map(|(x, y)| {
            Rect { center: Point { x: x * field.width, y: y * field.height }, size: card_size(*scale) }
                .clamped_to(*field)
        });
        let cost = |card: Rect| {
            let start = card.nearest(centre);
            let is_blocked =
                floor.iter().any(|to| self.walls.iter().any(|wall| wall.crossing(start, *to).is_some()));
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
            f64::from(u8::from(is_blocked)) * 9_000.0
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
        let card = cheapest(cards, cost);
        self.cards.push(card);
        Rc::make_mut(&mut self.plan).clients.insert(client, card.nearest(centre));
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
        let (width, height) = if scale.beside { (9.0, 2.9) } else { (8.4, 2.5) };
        let size = Size { width: width * scale.font, height: height * scale.font };
        let centre = wall::centre(floor);
        // Messages fly through the middle of the ring.
        let middle = wall::centre(&self.floors.concat());
        let cost = |rect: Rect| {
            let extended = self.walls.iter().map(|wall| {
                let back = if self.walls.len() == 1 { -9.0 } else { 0.0 };
                Wall { from: wall.from.toward(wall.to, back), to: wall.from.toward(wall.to, 9.0) }
            });
            let walls_between = extended.filter_map(|wall| wall.crossing(centre, rect.center)).count();
            let on_links = floor_overlap(rect, floor, scale);
            2_000.0 * walls_between as f64
                + 30.0 * self.overlap_depth(rect)
                + 5.0 * (on_links + rect.circle_overlap(middle, self.plan.size.height / 4.0))
                + rect.center.distance(centre)
        };
        let near = |at: &Point| {
            [4.0, 24.0, 48.0, 80.0].map(|far| self.boxes_around(*at, size, scale.floor_radius() + far))
        };
        cheapest(floor.iter().flat_map(near).flatten(), cost)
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
        // A phone hides the seat during a split.
        let seat =
            (self.walls.is_empty() || self.plan.size.width >= MIN_LAPTOP_WIDTH).then(|| seat_box(scale));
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

fn card_size(scale: Scale) -> Size {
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
mod tests {
    use super::*;
    use crate::ui::draw::geometry::{Anchor, ServerPosition};

    /// Lays out servers that are grouped by one letter each.
    fn split_layout((width, height): (f64, f64), letters: &str) -> Layout {
        let servers: Vec<ServerId> = (1..=letters.len() as u16).map(ServerId).collect();
        let group = |letter| {
            servers.iter().zip(letters.chars()).filter(|(_, own)| *own == letter).map(|(id, _)| *id).collect()
        };
        let groups = ('a'..='e').map(group).filter(|group: &Vec<_>| !group.is_empty()).collect();
        Layout::new(&LayoutInput {
            size: Size { width, height },
            servers,
            groups,
            clients: vec![ClientId(1), ClientId(2)],
            client_groups: vec![0, 1],
            ..LayoutInput::default()
        })
    }

    #[test]
    fn walls_separate_exactly_the_groups_and_touch_no_server() {
        let many = [format!("a{}", "b".repeat(24)), "ab".repeat(12), "abc".repeat(3)];
        let few = ["ab", "abb", "aba", "abc", "abab", "aabbb", "abbba", "ababa", "abbbb", "abccc", "abcde"];
        for size in [(896.0, 457.0), (768.0, 300.0), (362.0, 270.0)] {
            for letters in few.into_iter().chain(many.iter().map(String::as_str)) {
                let Layout { plan, walls, .. } = split_layout(size, letters);
                let servers = || plan.servers.values().map(|place| place.at).zip(letters.chars());
                for (at, group) in servers() {
                    assert!(
                        walls.iter().all(|wall| wall.distance(at) > plan.scale.radius * TIMER_RADIUS),
                        "{letters} in {size:?}"
                    );
                    for (other, other_group) in servers() {
                        let is_walled = walls.iter().any(|wall| wall.crossing(at, other).is_some());
                        assert_eq!(is_walled, group != other_group, "{letters} in {size:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn a_client_reaches_its_side_without_crossing_the_wall() {
        for size in [(896.0, 457.0), (390.0, 280.0)] {
            for letters in ["aabbb", "abbaa", "aabba", "aaabb", "abbba", "abb"] {
                let Layout { plan, walls, floors, .. } = split_layout(size, letters);
                assert_eq!(plan.clients.len(), 2);
                for (client, floor) in plan.clients.values().zip(&floors) {
                    assert!(
                        floor.iter().all(|at| walls[0].crossing(*client, *at).is_none()),
                        "{letters} in {size:?}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_verdict_is_on_its_own_side_and_covers_no_server() {
        for size in [(896.0, 457.0), (362.0, 280.0)] {
            for letters in ["aabbb", "abbaa", "aabba", "aaabb", "abbba"] {
                let Layout { plan, walls, floors, verdict_boxes, .. } = split_layout(size, letters);
                assert_eq!(verdict_boxes.len(), 2);
                for (sign, floor) in verdict_boxes.iter().zip(&floors) {
                    assert_eq!(walls[0].crossing(sign.center, floor[0]), None, "{letters} in {size:?}");
                    let covers =
                        |place: &ServerPosition| sign.circle_overlap(place.at, plan.scale.radius) > 0.0;
                    assert!(!plan.servers.values().any(covers), "{letters} in {size:?}");
                }
            }
        }
    }

    /// Returns points on the outline of a candidate's label: `wants to lead`, its pips and its count.
    fn candidate_outline(
        ServerPosition { at, label }: &ServerPosition,
        scale: Scale,
        servers: usize,
    ) -> Vec<Point> {
        let (word, pips) = (6.4, 0.86 * (servers + 1) as f64);
        let (width, lines) = match label.anchor {
            Anchor::Middle => (if scale.beside { word + pips } else { word }, 0.0),
            Anchor::Start | Anchor::End => (word, 2.4),
        };
        let point = |step: u8, y: f64| Point {
            x: at.x
                + label.at.x
                + scale.font * (width * f64::from(step) / 16.0 - word * label.anchor.share()),
            y: at.y + label.at.y + scale.font * y,
        };
        (0..=16).flat_map(|step| [point(step, -0.75), point(step, lines)]).collect()
    }

    #[test]
    fn walls_and_verdicts_keep_clear_of_labels_and_votes() {
        let mut touched = Vec::new();
        for size in [
            (1300.0, 600.0),
            (980.0, 457.0),
            (870.0, 360.0),
            (920.0, 240.0),
            (600.0, 380.0),
            (390.0, 264.0),
            (390.0, 228.0),
        ] {
            for letters in ["abb", "aba", "aab", "aabbb", "abbaa", "aabba", "aaabb", "abbba", "abbbb"] {
                let Layout { plan, walls, verdict_boxes, .. } = split_layout(size, letters);
                for (id, place) in &plan.servers {
                    let outline = candidate_outline(place, plan.scale, letters.len());
                    if outline.iter().any(|at| walls[0].distance(*at) < THICKNESS * plan.scale.k / 2.0) {
                        touched.push(format!("the wall and {id} of {letters} in {size:?}"));
                    }
                    if outline.iter().any(|at| verdict_boxes.iter().any(|sign| sign.nearest(*at) == *at)) {
                        touched.push(format!("a verdict and {id} of {letters} in {size:?}"));
                    }
                }
            }
        }
        assert!(touched.is_empty(), "{touched:#?}");
    }

    #[test]
    fn two_cards_on_the_small_side_leave_its_verdict_visible() {
        for (width, height) in [(675.0, 461.0), (684.0, 461.0), (704.0, 461.0), (1030.0, 700.0)] {
            let servers: Vec<ServerId> = (1..=5).map(ServerId).collect();
            let Layout { cards, verdict_boxes, .. } = Layout::new(&LayoutInput {
                size: Size { width, height },
                presenting: true,
                client_cards: true,
                groups: vec![servers[..2].to_vec(), servers[2..].to_vec()],
                servers,
                clients: vec![ClientId(1), ClientId(2)],
                client_groups: vec![0, 0],
            });
            assert_eq!(
                cards.iter().filter(|card| card.overlap(verdict_boxes[0]) < 2.0).count(),
                2,
                "{width}"
            );
        }
    }
}
