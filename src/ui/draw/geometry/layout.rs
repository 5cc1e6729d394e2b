//! Lays out the clients' cards, a speech bubble, and a split's walls and verdicts (signs such as `Can save`).

mod places;

use std::rc::Rc;

use crate::raft::ServerId;
use crate::sim::statement::ClientId;
use crate::ui::draw::geometry::label::label_box;
use crate::ui::draw::geometry::placement::Obstacles;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::wall::{self, Split, Wall};
use crate::ui::draw::geometry::{
    Lane, MAX_SERVERS_WITH_ROLES, MIN_LAPTOP_WIDTH, MIN_RADIUS, Plan, Point, Scale, Size, TAG_SIZE,
    TIMER_RADIUS, Venue, curve,
};

/// Maximum number of partition groups that get a sign.
const MAX_SIGNS: usize = 5;
/// Maximum number of clients drawn as cards during a partition. With more, all are small chips.
const MAX_CARDS: usize = 4;

/// The fractions of the width that a split leaves free on each side, in the order tried, until its counts, verdicts
/// and cards have room.
const RING_INSETS: [f64; 5] = [0.0, 0.05, 0.1, 0.15, 0.2];

/// The fraction of their radius that presented discs keep, however many cards and verdicts want room.
const MIN_PRESENTED_SHARE: f64 = 0.85;

/// The free room above a split: a fraction of the stage's height, and at most this many em.
const HEADROOM_SHARE: f64 = 0.1;
const MAX_HEADROOM_EM: f64 = 2.8;

/// Everything that a layout depends on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LayoutInput {
    /// The size of the stage.
    pub size: Size,
    /// Where it is shown.
    pub venue: Venue,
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
    /// A card for each client, or a chip if it is only as high as a tag; empty if they are drawn as tags.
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
        Layout::for_text(input, 1.0)
    }

    fn for_text(input: &LayoutInput, text_scale: f64) -> Layout {
        let LayoutInput { size, venue, client_cards, servers, clients, groups, .. } = input;
        let scale = Scale::for_text(*size, servers.len(), *venue, text_scale);
        if groups.is_empty() {
            let mut plan = Plan::with_scale(*size, scale, servers, clients);
            let cards =
                if *client_cards && !clients.is_empty() { place_cards(&mut plan) } else { Vec::new() };

            let (walls, floors, verdict_boxes) = Default::default();
            return Layout { plan: Rc::new(plan), cards, walls, floors, verdict_boxes };
        }
        Layout::of_split(input, scale)
    }

    /// Like [`Layout::new`], but in a split no client's line runs behind another server, if there is room for that.
    /// `addressees` has the server that each client asks, or `None` if it may ask any. `text_scale` enlarges presented labels.
    pub(crate) fn for_calls(input: &LayoutInput, addressees: &[Option<ServerId>], text_scale: f64) -> Layout {
        let mut layout = Layout::for_text(input, text_scale);
        if !input.groups.is_empty() && input.clients.len() == input.client_groups.len() {
            layout.clear_lines(input, addressees);
        }
        layout
    }

    /// Places the clients again if a line runs behind a server. The verdicts give way if they can, and the cards become
    /// chips if they must. The servers stay where they are.
    fn clear_lines(&mut self, input: &LayoutInput, addressees: &[Option<ServerId>]) {
        if input.clients.len() > MAX_CARDS || !self.hides_a_line(addressees) {
            return;
        }
        let count_signs =
            |layout: &Layout| layout.verdict_boxes.iter().filter(|it| it.size.width > 0.0).count();
        for (are_chips, moves_signs) in [(false, true), (false, false), (true, false)] {
            let mut layout = Layout { cards: Vec::new(), ..self.clone() };
            Rc::make_mut(&mut layout.plan).clients.clear();
            if moves_signs {
                layout.verdict_boxes.clear();
            }
            let mut calls = input.clients.iter().zip(&input.client_groups).zip(addressees);
            if !calls.all(|((client, group), asked)| layout.add_client(*client, *group, *asked, are_chips)) {
                continue;
            }
            layout.route_links();
            let layout = if moves_signs { layout.with_signs() } else { layout };
            if count_signs(&layout) >= count_signs(self) {
                *self = layout;
                return;
            }
        }
    }

    /// Returns whether a server stands between a client and its addressee.
    fn hides_a_line(&self, addressees: &[Option<ServerId>]) -> bool {
        self.plan.clients.values().zip(addressees).any(|(start, asked)| self.is_out_of_sight(*asked, *start))
    }

    fn of_split(input: &LayoutInput, scale: Scale) -> Layout {
        let LayoutInput { clients, client_groups, .. } = input;
        let has_sides = clients.len() == client_groups.len();
        let tags = if has_sides { &[][..] } else { clients };
        let mut rings = match wall::separate(input.size, scale, &input.servers, &input.groups) {
            Some(split) => vec![Layout::with_walls(input.size, split, tags)],
            None => Layout::list_regrouped_rings(input, scale, tags),
        };
        let (mut with_small_type, mut without_cards) = (None, None);
        for ring in &rings {
            let layout = ring.clone().with_signs();
            if layout.verdict_boxes.iter().any(|sign| sign.size.width == 0.0) {
                continue;
            }
            let (with_cards, fits) = match clients.len() {
                ..=MAX_CARDS => layout.clone().with_clients(input, false),
                _ => (layout.clone(), false),
            };
            // A narrower ring is better than small type.
            if fits && !with_cards.has_small_type() {
                return with_cards;
            }
            with_small_type = with_small_type.or(fits.then_some(with_cards));
            without_cards = without_cards.or(Some(layout));
        }
        with_small_type.unwrap_or_else(|| {
            let layout = without_cards.unwrap_or_else(|| rings.swap_remove(0).with_signs());
            let cards = (clients.len() <= MAX_CARDS).then(|| layout.clone().with_clients(input, false));
            // Where cards have no room, they would hide messages.
            cards.filter(|(_, fits)| *fits).unwrap_or_else(|| layout.with_clients(input, true)).0
        })
    }

    /// Returns rings of several widths in which the servers have regrouped, the best first.
    fn list_regrouped_rings(input: &LayoutInput, scale: Scale, tags: &[ClientId]) -> Vec<Layout> {
        let insets =
            if input.size.is_cramped() && input.servers.len() > 3 { &RING_INSETS[..2] } else { &RING_INSETS };
        let arrange =
            |inset: &f64| Layout::with_walls(input.size, Layout::regroup(input, scale, *inset), tags);
        let mut rings: Vec<Layout> = insets.iter().map(arrange).collect();
        // Reject a narrower ring if it shrinks the discs below `MIN_RADIUS`, or further when they are already smaller. A class
        // must be able to read the servers from afar, so there the clients give way sooner.
        let widest = rings[0].plan.scale.radius;
        let share = if input.venue == Venue::Screen { 0.0 } else { MIN_PRESENTED_SHARE };
        let min_radius = MIN_RADIUS.max(share * widest).min(widest);
        rings.retain(|ring| ring.plan.scale.radius >= min_radius);
        // Counts matter more than a wide ring, so begin with the widest ring that has nearly the most room for them.
        let ratings: Vec<usize> = rings.iter().map(Layout::rate_room_for_counts).collect();
        let best = ratings.iter().copied().max().unwrap_or(0);
        rings.rotate_left(ratings.iter().position(|rating| rating + 1 >= best).unwrap_or(0));
        rings
    }

    /// Regroups a split's servers. `inset` is the fraction of the width that the ring leaves free on each side.
    fn regroup(input: &LayoutInput, usual: Scale, inset: f64) -> Split {
        let LayoutInput { size, servers, groups, .. } = input;
        // The wall takes one side of the uppermost server and a link the other, so its count needs room above.
        // On a phone, the lower ring would bring that count too near to the next server's label.
        let has_headroom = usual.roles && size.width >= MIN_LAPTOP_WIDTH;
        let top =
            if has_headroom { (HEADROOM_SHARE * size.height).min(MAX_HEADROOM_EM * usual.font) } else { 0.0 };
        let lower = Size { height: size.height - top, ..*size };
        let scale =
            usual.with_radius(usual.radius.min((usual.radius * lower.height / size.height).max(MIN_RADIUS)));
        let inner = Size { width: size.width * (1.0 - 2.0 * inset), ..lower };
        let corner = Point { x: size.width * inset, y: top };
        wall::regroup(inner, corner.x, scale, servers, groups).moved_by(corner)
    }

    fn with_walls(size: Size, Split { scale, positions, floors, walls }: Split, tags: &[ClientId]) -> Layout {
        let plan = Rc::new(Plan::with_places(size, scale, positions, tags));
        let mut layout = Layout { plan, cards: Vec::new(), walls, floors, verdict_boxes: Vec::new() };
        layout.route_links();
        layout
    }

    /// Adds the verdict of each group.
    fn with_signs(mut self) -> Layout {
        let groups = if self.floors.len() <= MAX_SIGNS { self.floors.len() } else { 0 };
        for group in 0..groups {
            let sign = self.place_sign(&self.floors[group]);
            self.verdict_boxes.push(sign);
        }
        self
    }

    /// Adds each client on its own side of the wall, as a card or as a small chip. Also returns whether all have room.
    fn with_clients(mut self, input: &LayoutInput, are_chips: bool) -> (Layout, bool) {
        let mut fits = true;
        if input.clients.len() == input.client_groups.len() && !input.clients.is_empty() {
            for (client, group) in input.clients.iter().zip(&input.client_groups) {
                fits &= self.add_client(*client, *group, None, are_chips);
            }
            self.move_signs_off_cards();
            self.route_links();
        }
        (self, fits)
    }

    /// Returns whether a verdict or a card had to shrink by more than a tenth.
    fn has_small_type(&self) -> bool {
        let is_small = |rect: &Rect, usual: Size| rect.size.height < 0.9 * usual.height;
        self.cards.iter().any(|card| is_small(card, card_size(self.plan.scale)))
            || self.verdict_boxes.iter().any(|sign| is_small(sign, sign_size(self.plan.scale)))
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

    /// Returns what labels must avoid.
    pub(crate) fn obstacles(&self) -> Obstacles<'_> {
        let plan = &self.plan;
        Obstacles {
            layout: self,
            boxes: self.text_boxes(),
            lines: if plan.servers.len() <= MAX_SERVERS_WITH_ROLES {
                self.links()
            } else {
                self.sample_links()
            },
        }
    }

    /// Returns a few links of each server in a large ring. They are enough to keep labels out of the ring, where the
    /// messages fly.
    fn sample_links(&self) -> Vec<(Point, Point)> {
        let discs: Vec<Point> = self.plan.servers.values().map(|place| place.at).collect();
        let mut links = Vec::new();
        for (nth, disc) in discs.iter().enumerate() {
            for step in [1, discs.len() / 4, discs.len() / 2] {
                links.push((*disc, discs[(nth + step) % discs.len()]));
            }
        }
        links
    }

    /// Returns the boxes of the clients and of the groups' verdicts.
    pub(super) fn text_boxes(&self) -> Vec<Rect> {
        let plan = &self.plan;
        let tags = plan.clients.values().filter(|_| self.cards.is_empty()).map(|at| plan.tag_box(*at));
        self.cards.iter().chain(&self.verdict_boxes).copied().chain(tags).collect()
    }

    /// Returns SVG path data for a client's line. The path has gaps where it would cross a group's verdict
    /// or one of the `labels`.
    pub(crate) fn path_around_texts(&self, line: &Lane, labels: &[Rect]) -> String {
        let texts: Vec<Rect> = labels.iter().chain(&self.verdict_boxes).copied().collect();
        let share = |step: u8| f64::from(step) / 48.0;
        let steps: Vec<(u8, bool)> = (0..48)
            .map(|step| (step, [(line.at(share(step)), line.at(share(step + 1)))]))
            .map(|(step, piece)| (step, texts.iter().any(|text| places::crosses(*text, &piece))))
            .collect();
        let stretches = steps.chunk_by(|one, next| one.1 == next.1).filter(|stretch| !stretch[0].1);
        stretches.map(|it| line.path(share(it[0].0), share(it[it.len() - 1].0 + 1))).collect()
    }
}

/// Returns the size of a verdict that has room.
pub(crate) fn sign_size(scale: Scale) -> Size {
    Size { width: 7.2 * scale.font, height: 2.3 * scale.font }
}

/// Returns whether a client's box is a chip, which has room only for its name and a few letters.
pub(crate) fn is_chip(card: Rect, scale: Scale) -> bool {
    card.size.height <= TAG_SIZE.height * scale.raise_for_text(1.0)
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
    // The last four places are for a ring whose lower labels reach into the corners.
    let rows = [(top, inset), (field.height, inset), (field.height * 0.66, 0.0), (field.height, 0.0)];
    let corners =
        rows.into_iter().flat_map(|(y, inset)| [field.width - inset, inset].map(|x| Point { x, y }));
    let is_free = |card: &Rect| {
        plan.servers.values().all(|place| card.circle_overlap(place.at, scale.radius * TIMER_RADIUS) == 0.0)
    };
    let mut cards: Vec<Rect> =
        corners.map(|at| Rect { center: at, size }.clamped_to(field)).filter(is_free).collect();
    let labels = || plan.servers.values().map(|place| label_box(place, scale, plan.servers.len()));
    cards.sort_by_key(|card| labels().map(|label| card.overlap(label)).sum::<f64>() as u64);
    let mut cards = cards.into_iter().fold(Vec::<Rect>::new(), |mut apart, card| {
        apart.extend(apart.iter().all(|other| card.overlap(*other) == 0.0).then_some(card));
        apart
    });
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
