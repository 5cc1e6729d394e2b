//! Places the labels beside the servers, so that none covers another.
//!
//! A label has several versions, from long to short. First each label gets a place for its shortest version, and then, in
//! the order of their importance, they grow as far as the others allow. So a long label never takes the last place of a
//! short one.

use std::f64::consts::TAU;

use crate::raft::ServerId;
use crate::ui::draw::geometry::layout::Layout;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::wall::THICKNESS;
use crate::ui::draw::geometry::{Anchor, Point, ServerPosition, Size, TIMER_RADIUS};

/// The number of directions in which a label may be from its disc.
const DIRECTIONS: u8 = 24;
/// The free pixels between two labels, between a label and its disc, and between a label and a link.
const LABEL_GAP: f64 = 2.0;
const DISC_GAP: f64 = 7.0;
const LINK_GAP: f64 = 7.0;
/// Labels of different servers stay further apart, or they would be read as one.
const STRANGER_GAP: f64 = 12.0;

/// A label's server and place, once it has one.
type Taken = Option<(ServerId, Place)>;

/// A label that wants a place.
pub(crate) struct Request {
    pub server: ServerId,
    /// The size of each version, the longest first.
    pub sizes: Vec<Size>,
    pub need: Need,
    /// Whether it prefers the place that the layout keeps free for the server's role.
    pub is_at_home: bool,
}

/// How much a label is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Need {
    /// It is always drawn.
    Always,
    /// It may cover links.
    High,
    /// It may cover links too, but gets its place only after the counts have grown.
    Medium,
    /// It covers nothing.
    Modest,
    /// It takes only the room that all others leave.
    Low,
}

/// The place of a label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Place {
    /// The index of the version that fits.
    pub version: usize,
    pub rect: Rect,
    /// The alignment of its lines.
    pub anchor: Anchor,
    /// Whether links pass under it, so that it needs a plate.
    pub covers_links: bool,
}

/// What labels must avoid, apart from each other.
pub(crate) struct Obstacles<'a> {
    pub layout: &'a Layout,
    /// Cards, signs, and other boxes with text.
    pub boxes: Vec<Rect>,
    /// The links, as straight pieces.
    pub lines: Vec<(Point, Point)>,
}

/// What a label may do to find room.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Licence {
    Nothing,
    CoverLinks,
    /// It may also be further from its own disc, and nearer to another.
    Stray,
}

impl Obstacles<'_> {
    /// Returns a place for each request; `None` where there is no room. The most important requests come first.
    #[inline(never)] // Keeps it out of the code that a first visit loads first.
    pub fn place(&self, requests: &[Request]) -> Vec<Option<Place>> {
        let mut places = vec![None; requests.len()];
        let with = |need: Need| (0..requests.len()).filter(move |nth| requests[*nth].need == need);
        for nth in with(Need::Always) {
            // The server's role comes first, or its count would take the role's place.
            let is_role = |other: &usize| {
                requests[*other].is_at_home && requests[*other].server == requests[nth].server
            };
            with(Need::High)
                .find(is_role)
                .into_iter()
                .chain([nth])
                .for_each(|nth| self.seat(requests, nth, &mut places));
        }
        with(Need::High).for_each(|nth| self.seat(requests, nth, &mut places));
        with(Need::Always).for_each(|nth| self.grow(requests, nth, &mut places));
        with(Need::Medium).for_each(|nth| self.seat(requests, nth, &mut places));
        (0..requests.len()).for_each(|nth| self.grow(requests, nth, &mut places));
        places.into_iter().map(|place| place.map(|(_, place)| place)).collect()
    }

    /// Finds a place for the shortest version of a label that has none yet.
    fn seat(&self, requests: &[Request], nth: usize, places: &mut [Taken]) {
        let (request, shortest) = (&requests[nth], requests[nth].sizes.len() - 1);
        if places[nth].is_none() {
            let licences: &[Licence] = match request.need {
                Need::Always => &[Licence::Nothing, Licence::CoverLinks, Licence::Stray],
                Need::High | Need::Medium => &[Licence::Nothing, Licence::CoverLinks],
                Need::Modest | Need::Low => &[Licence::Nothing],
            };
            let place = licences.iter().find_map(|licence| self.find(request, shortest, *licence, places));
            places[nth] =
                place.or_else(|| self.force(request, shortest)).map(|place| (request.server, place));
        }
    }

    /// Gives a label its longest version that covers nothing. If there is none, it stays as it is.
    fn grow(&self, requests: &[Request], nth: usize, places: &mut [Taken]) {
        let (request, own) = (&requests[nth], places[nth].take());
        let better = (0..request.sizes.len())
            .find_map(|version| self.find(request, version, Licence::Nothing, places));
        places[nth] = better.map(|place| (request.server, place)).or(own);
    }

    /// Returns the first free place for one version of a label.
    fn find(&self, request: &Request, version: usize, licence: Licence, taken: &[Taken]) -> Option<Place> {
        let position = self.layout.plan.servers.get(&request.server)?;
        let size = request.sizes[version];
        let font = self.layout.plan.scale.font;
        let distances: &[f64] =
            if licence == Licence::Stray { &[-6.0, font, 2.0 * font, 4.0 * font] } else { &[0.0] };
        let home = self.home(position, size).filter(|_| request.is_at_home);
        let around = distances.iter().flat_map(|further| self.around(position, size, *further));
        let is_apart = |rect: &Rect, (server, other): &(ServerId, Place)| {
            let gap = if *server == request.server || licence > Licence::Nothing {
                LABEL_GAP
            } else {
                STRANGER_GAP
            };
            let size = Size { width: size.width + 2.0 * LABEL_GAP + gap, height: size.height + gap };
            Rect { size, ..*rect }.overlap(other.rect) == 0.0
        };
        let is_free = |rect: &Rect| {
            taken.iter().flatten().all(|other| is_apart(rect, other))
                && self.is_clear(*rect, position.at, licence)
                && (licence > Licence::Nothing || !self.covers_links(*rect))
        };
        let rect = home.into_iter().chain(around).find(is_free)?;
        let covers_links = licence > Licence::Nothing && self.covers_links(rect);
        Some(Place { version, rect, anchor: anchor_beside(rect, position.at), covers_links })
    }

    /// Returns a place for a label that is always drawn, whatever it covers.
    fn force(&self, request: &Request, version: usize) -> Option<Place> {
        let position =
            self.layout.plan.servers.get(&request.server).filter(|_| request.need == Need::Always)?;
        let rect = self.around(position, request.sizes[version], -DISC_GAP).next()?;
        Some(Place { version, rect, anchor: Anchor::Middle, covers_links: true })
    }

    /// Returns the box whose first line is where the layout has put the role, so that the role stays when lines are added.
    fn home(&self, ServerPosition { at, label }: &ServerPosition, size: Size) -> Option<Rect> {
        let plan = &self.layout.plan;
        let x = at.x + label.at.x + size.width * (0.5 - label.anchor.share());
        let baseline = at.y + label.at.y;
        let y = match label.line < 0.0 {
            true => baseline + 0.3 * plan.scale.font - size.height / 2.0,
            false => baseline - 0.95 * plan.scale.font + size.height / 2.0,
        };
        plan.scale.roles.then(|| Rect { center: Point { x, y }, size }.clamped_to(plan.size))
    }

    /// Returns boxes all around a disc, beginning with those on the side of its role. They are inside the field.
    fn around(
        &self,
        position: &ServerPosition,
        size: Size,
        further: f64,
    ) -> impl Iterator<Item = Rect> + use<> {
        let (field, centre) = (self.layout.plan.size, position.at);
        let distance = self.layout.plan.scale.radius * TIMER_RADIUS + DISC_GAP + further;
        let outwards = position.label.at.y.atan2(position.label.at.x);
        (0..DIRECTIONS).map(move |step| {
            // Above a disc, the left side comes first. The client's line arrives from the right.
            let turn = f64::from(step.div_ceil(2)) * TAU / f64::from(DIRECTIONS)
                * if step % 2 == 1 { -1.0 } else { 1.0 };
            let (sin, cos) = (outwards + turn).sin_cos();
            let at =
                |far: f64| Rect { center: Point { x: centre.x + cos * far, y: centre.y + sin * far }, size };
            let nearer = |far: f64, _| far + distance - at(far).nearest(centre).distance(centre);
            at((0..3).fold(distance + size.width.max(size.height), nearer)).clamped_to(field)
        })
    }

    /// Returns whether a box is clear of discs, walls and other boxes, and plainly belongs to the disc at `owner`.
    fn is_clear(&self, rect: Rect, owner: Point, licence: Licence) -> bool {
        let Layout { plan, walls, .. } = self.layout;
        let distance = |disc: Point| rect.nearest(disc).distance(disc);
        let edge = plan.scale.radius * TIMER_RADIUS + 1.0;
        let nearest = if licence == Licence::Stray { edge } else { distance(owner).max(edge) };
        rect.size.width <= plan.size.width
            && plan.servers.values().all(|place| distance(place.at) >= nearest)
            && self.boxes.iter().all(|other| rect.overlap(*other) == 0.0)
            && walls.iter().all(|wall| {
                rect.line_overlap(wall.from, wall.to, THICKNESS * plan.scale.k * 0.6) == 0.0
                    && wall.crossing(owner, rect.center).is_none()
            })
    }

    fn covers_links(&self, rect: Rect) -> bool {
        let Point { x, y } = rect.center;
        let reach = Point { x: rect.size.width / 2.0 + LINK_GAP, y: rect.size.height / 2.0 + LINK_GAP };
        let is_near = |(from, to): &&(Point, Point)| {
            from.x.min(to.x) < x + reach.x
                && x - reach.x < from.x.max(to.x)
                && from.y.min(to.y) < y + reach.y
                && y - reach.y < from.y.max(to.y)
        };
        self.lines.iter().filter(is_near).any(|(from, to)| rect.line_overlap(*from, *to, LINK_GAP) > 0.0)
    }
}

/// Returns the alignment that keeps the lines of a label close to its disc.
fn anchor_beside(rect: Rect, disc: Point) -> Anchor {
    match rect.center.x - disc.x {
        aside if aside > rect.size.width / 2.0 => Anchor::Start,
        aside if aside < -rect.size.width / 2.0 => Anchor::End,
        _ => Anchor::Middle,
    }
}
