//! Places the labels beside the servers, so that no label covers another.
//!
//! A label has several versions of its text, from long to short. First the important labels each get a place for their
//! shortest version. Then the labels grow, one after another, to the longest version that still fits, and the less
//! important labels take the room that is left. `Need` says how important a label is.

use std::f64::consts::TAU;

use crate::raft::ServerId;
use crate::ui::draw::geometry::layout::Layout;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::wall::THICKNESS;
use crate::ui::draw::geometry::{Anchor, Point, ServerPosition, Size, TIMER_RADIUS};

/// The number of directions around a server's disc in which a place for a label is tried.
const DIRECTIONS: u8 = 24;
/// The number of a count's longest versions that try its usual place before any version tries another place.
const MAX_VERSIONS_AT_USUAL_PLACE: usize = 7;
/// The free pixels between two labels, between a label and its disc, and between a label and a link.
const LABEL_GAP: f64 = 2.0;
const DISC_GAP: f64 = 7.0;
const LINK_GAP: f64 = 7.0;
/// The further free pixels to the left and right of a label, so that it isn't read as one line with its neighbour.
const SIDE_GAP: f64 = 6.0;
/// The gap in pixels between labels of different servers. It is wider than `LABEL_GAP`, so that the two labels aren't
/// read as one text.
const STRANGER_GAP: f64 = 12.0;

/// The server and the place of a label; `None` while the label has no place.
type Taken = Option<(ServerId, Place)>;

/// A label to be placed.
pub(crate) struct Request {
    pub server: ServerId,
    /// The size of each version of the label's text, the longest version first.
    pub sizes: Vec<Size>,
    pub need: Need,
    /// Whether the label first tries its "home": the place that the layout reserves for the server's role.
    pub is_at_home: bool,
}

/// How important a label is. This decides when the label is placed, and what it may cover.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Need {
    /// The label is always drawn, even if it has to cover something.
    Always,
    /// The label may cover links. It is left out if it still finds no room.
    High,
    /// Like `High`, but the label is placed only after the `Always` labels, such as vote counts, have grown.
    Medium,
    /// The label may cover nothing, not even links. It is left out if there is no free place.
    Modest,
    /// For the least important labels. `place` treats them like `Modest` ones, so the caller lists them last.
    Low,
}

/// The place of a label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Place {
    /// The index of the version that fits.
    pub version: usize,
    pub rect: Rect,
    /// The horizontal alignment of the label's lines of text.
    pub anchor: Anchor,
    /// Whether links pass under the label, so that its text needs a background to stay readable.
    pub covers_links: bool,
}

/// What labels must avoid, apart from each other.
pub(crate) struct Obstacles<'a> {
    pub layout: &'a Layout,
    /// Cards, signs, and other boxes with text.
    pub boxes: Vec<Rect>,
    /// The links, each split into straight line segments.
    pub lines: Vec<(Point, Point)>,
}

/// How far the rules for placing a label are relaxed. Each variant allows more than the variant before it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Licence {
    Nothing,
    CoverLinks,
    /// The label may cover links, and may also be further from its own disc, even nearer to another server's disc.
    Stray,
}

impl Obstacles<'_> {
    /// Returns a place for each request, in the same order; `None` for a label that finds no room.
    ///
    /// The caller must sort `requests` by importance, the most important first, because earlier labels grow first.
    pub fn place(&self, requests: &[Request]) -> Vec<Option<Place>> {
        let mut places = vec![None; requests.len()];
        let with = |need: Need| (0..requests.len()).filter(move |nth| requests[*nth].need == need);
        for nth in with(Need::Always) {
            // Place the same server's role label before this label. Otherwise this label, such as a vote count, could
            // take the place that is reserved for the role.
            let is_role = |other: &usize| {
                requests[*other].is_at_home && requests[*other].server == requests[nth].server
            };
            with(Need::High)
                .find(is_role)
                .into_iter()
                .chain([nth])
                .for_each(|nth| self.seat(requests, nth, &mut places));
        }
        with(Need::High)
            .filter(|nth| requests[*nth].is_at_home)
            .for_each(|nth| self.seat(requests, nth, &mut places));
        // A count takes its usual place before a remark that comes and goes can take it.
        for nth in with(Need::Always) {
            let own = places[nth].take();
            places[nth] =
                self.find_usual(&requests[nth], &places).map(|place| (requests[nth].server, place)).or(own);
        }
        with(Need::High).for_each(|nth| self.seat(requests, nth, &mut places));
        with(Need::High)
            .filter(|nth| requests[*nth].is_at_home)
            .for_each(|nth| self.grow(requests, nth, &mut places));
        with(Need::Always).for_each(|nth| self.grow(requests, nth, &mut places));
        with(Need::Medium).for_each(|nth| self.seat(requests, nth, &mut places));
        (0..requests.len()).for_each(|nth| self.grow(requests, nth, &mut places));
        places.into_iter().map(|place| place.map(|(_, place)| place)).collect()
    }

    /// Finds a place for the shortest version of the `nth` label, unless that label already has a place.
    fn seat(&self, requests: &[Request], nth: usize, places: &mut [Taken]) {
        let (request, shortest) = (&requests[nth], requests[nth].sizes.len() - 1);
        if places[nth].is_none() {
            let licences: &[Licence] = match request.need {
                Need::Always => &[Licence::Nothing, Licence::CoverLinks, Licence::Stray],
                Need::High | Need::Medium => &[Licence::Nothing, Licence::CoverLinks],
                Need::Modest | Need::Low => &[Licence::Nothing],
            };
            let anywhere =
                || licences.iter().find_map(|licence| self.find(request, shortest, *licence, places));
            let place = self.find_home(request, places).or_else(anywhere);
            places[nth] =
                place.or_else(|| self.force(request, shortest)).map(|place| (request.server, place));
        }
    }

    /// Returns a role's home, with the shortest version that is free there. The very shortest has two lines, and may be
    /// too high.
    fn find_home(&self, request: &Request, taken: &[Taken]) -> Option<Place> {
        let is_role = request.is_at_home && request.need == Need::High;
        let position = self.layout.plan.servers.get(&request.server).filter(|_| is_role)?;
        request.sizes.iter().enumerate().rev().find_map(|(version, size)| {
            let rect = self.home(position, *size)?;
            let place =
                Place { version, rect, anchor: anchor_beside(rect, position.at), covers_links: false };
            self.is_free(request.server, rect, Licence::Nothing, taken).then_some(place)
        })
    }

    /// Gives the `nth` label a place for its longest version that covers nothing. If no version fits that way, the
    /// label keeps the place that it had, if any.
    fn grow(&self, requests: &[Request], nth: usize, places: &mut [Taken]) {
        let (request, own) = (&requests[nth], places[nth].take());
        let anywhere = || {
            (0..request.sizes.len()).find_map(|version| self.find(request, version, Licence::Nothing, places))
        };
        let better = self.find_usual(request, places).or_else(anywhere);
        places[nth] = better.map(|place| (request.server, place)).or(own);
    }

    /// Returns a count's usual place, with the longest version that fits there. Returns `None` if only a short version
    /// would fit, or if the label is no count.
    fn find_usual(&self, request: &Request, taken: &[Taken]) -> Option<Place> {
        let is_count = request.need == Need::Always
            && !request.is_at_home
            && request.sizes.len() > MAX_VERSIONS_AT_USUAL_PLACE;
        let versions = if is_count { MAX_VERSIONS_AT_USUAL_PLACE } else { 0 };
        (0..versions).find_map(|version| self.find_beside(request, version, taken))
    }

    /// Returns a free place to the left of a disc, or to the right on the ring's right. It is as near to the disc's height
    /// as the links allow.
    fn find_beside(&self, request: &Request, version: usize, taken: &[Taken]) -> Option<Place> {
        let plan = &self.layout.plan;
        let disc = plan.servers.get(&request.server)?.at;
        let size = request.sizes[version];
        let across = if disc.x > plan.size.width / 2.0 + plan.scale.radius { 1.0 } else { -1.0 };
        let down = if disc.y > plan.size.height / 2.0 { 1.0 } else { -1.0 };
        let x = disc.x + across * (plan.scale.radius * TIMER_RADIUS + DISC_GAP + size.width / 2.0);
        // Above the disc's height, the role may be in the way.
        let at = |step: u8| Point {
            x: x + across * f64::from(step % 2) * plan.scale.font,
            y: disc.y + down * f64::from(step / 2) * plan.scale.font / 2.0,
        };
        let mut boxes = (0..16).map(|step| Rect { center: at(step), size }.clamped_to(plan.size));
        let rect = boxes.find(|rect| self.is_free(request.server, *rect, Licence::Nothing, taken))?;
        Some(Place { version, rect, anchor: anchor_beside(rect, disc), covers_links: false })
    }

    /// Returns whether a label of a server may be in this box.
    fn is_free(&self, owner: ServerId, rect: Rect, licence: Licence, taken: &[Taken]) -> bool {
        let is_apart = |(server, other): &(ServerId, Place)| {
            let gap = if *server == owner || licence > Licence::Nothing { LABEL_GAP } else { STRANGER_GAP };
            let size = Size { width: rect.size.width + 2.0 * SIDE_GAP + gap, height: rect.size.height + gap };
            Rect { size, ..rect }.overlap(other.rect) == 0.0
        };
        taken.iter().flatten().all(is_apart)
            && self.is_clear(rect, self.layout.plan.servers[&owner].at, licence)
            && (licence > Licence::Nothing || !self.covers_links(rect))
    }

    /// Returns the first free place for one version of a label.
    fn find(&self, request: &Request, version: usize, licence: Licence, taken: &[Taken]) -> Option<Place> {
        let position = self.layout.plan.servers.get(&request.server)?;
        let size = request.sizes[version];
        let font = self.layout.plan.scale.font;
        let distances: &[f64] = match licence {
            Licence::Stray => &[-6.0, font, 2.0 * font, 4.0 * font],
            // Between close discs, a label belongs to its own only if it nearly touches that disc.
            _ if version + 1 == request.sizes.len() => &[0.0, -4.0],
            // A count would rather be a little further from its disc than lose its words.
            Licence::Nothing if request.need == Need::Always => &[0.0, font],
            Licence::Nothing | Licence::CoverLinks => &[0.0],
        };
        let home = self.home(position, size).filter(|_| request.is_at_home);
        let around = distances.iter().flat_map(|further| self.around(position, size, *further));
        let rect = home
            .into_iter()
            .chain(around)
            .find(|rect| self.is_free(request.server, *rect, licence, taken))?;
        let covers_links = licence > Licence::Nothing && self.covers_links(rect);
        Some(Place { version, rect, anchor: anchor_beside(rect, position.at), covers_links })
    }

    /// Returns a place next to the disc, regardless of what the label covers there. Returns `None` unless the label has
    /// `Need::Always`.
    fn force(&self, request: &Request, version: usize) -> Option<Place> {
        let position =
            self.layout.plan.servers.get(&request.server).filter(|_| request.need == Need::Always)?;
        let rect = self.around(position, request.sizes[version], -DISC_GAP).next()?;
        Some(Place { version, rect, anchor: Anchor::Middle, covers_links: true })
    }

    /// Returns the box for a label at the place that the layout reserves for the server's role; `None` if the layout
    /// reserves no such places. Extra lines extend the box in one direction only, so the first line doesn't move.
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

    /// Returns the boxes to try for a label all around a disc, beginning on the side where the layout puts the server's
    /// role. `further` is added to their distance from the disc. A box that would stick out of the stage is moved
    /// inside.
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
            // Alternate between the two sides, counterclockwise first. Above a disc that tries the left side first,
            // because the client's line arrives from the right.
            let turn = f64::from(step.div_ceil(2)) * TAU / f64::from(DIRECTIONS)
                * if step % 2 == 1 { -1.0 } else { 1.0 };
            let (sin, cos) = (outwards + turn).sin_cos();
            let at =
                |far: f64| Rect { center: Point { x: centre.x + cos * far, y: centre.y + sin * far }, size };
            let nearer = |far: f64, _| far + distance - at(far).nearest(centre).distance(centre);
            at((0..3).fold(distance + size.width.max(size.height), nearer)).clamped_to(field)
        })
    }

    /// Returns whether `rect` overlaps no disc, no wall of a partition and none of `boxes`, and clearly belongs to the
    /// disc at `owner`: no wall is between the two, and all other discs are clearly further away, unless `licence` is `Stray`.
    fn is_clear(&self, rect: Rect, owner: Point, licence: Licence) -> bool {
        let Layout { plan, walls, .. } = self.layout;
        let edge = plan.scale.radius * TIMER_RADIUS + 1.0;
        rect.size.width <= plan.size.width
            && plan.servers.values().all(|place| rect.circle_overlap(place.at, edge) == 0.0)
            && (licence == Licence::Stray || plan.measure_gaps(rect, &[owner]).is_clear())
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
