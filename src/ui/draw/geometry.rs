//! Positions on the stage, in CSS pixels of the measured box.
//!
//! There is no `viewBox`: [`Scale`] chooses the sizes, so that text stays readable on a phone. Servers are evenly
//! spaced on an ellipse, the first at the top. Labels are outside it, where no message flies ([`placement`]).
//! Messages travel on their link ([`flight`]), and make way for texts while the picture stands still ([`resting`]).

pub(crate) mod barrier;
pub mod curve;
pub mod ellipse;
pub(crate) mod flight;
pub(crate) mod label;
pub mod lane;
pub mod layout;
pub(crate) mod placement;
pub(crate) mod popup;
pub mod rect;
pub(crate) mod resting;
#[cfg(test)]
mod tests;
pub(crate) mod text;
pub mod wall;

use std::collections::BTreeMap;

pub use crate::ui::draw::geometry::curve::LinkCurves;
pub use crate::ui::draw::geometry::lane::{Lane, progress};

use crate::raft::ServerId;
use crate::sim::statement::{ClientId, Party};
use crate::ui::draw::geometry::rect::Rect;

/// A position relative to the upper left corner of the box.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// Pixels from the left.
    pub x: f64,
    /// Pixels from the top.
    pub y: f64,
}

/// A box's width and height.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    /// Width in pixels.
    pub width: f64,
    /// Height in pixels.
    pub height: f64,
}

/// How large marks are drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scale {
    /// The radius of a server's disc.
    pub radius: f64,
    /// The font size of labels.
    pub font: f64,
    /// The factor for lines and badges; about 1 on a desktop.
    pub k: f64,
    /// Whether labels are beside the discs, rather than only above and below.
    pub beside: bool,
    /// Whether the layout reserves room at each server for the label with its role, such as "Leader". Otherwise labels
    /// are placed wherever there is room.
    pub roles: bool,
    /// Whether it is a slide's, which has no text smaller than [`MIN_SLIDE_FONT`].
    pub is_slide: bool,
}

/// Where the ring is shown, which decides the sizes of its discs and texts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Venue {
    /// On the reader's own screen.
    #[default]
    Screen,
    /// In the presenter view, among the page's other parts.
    Projector,
    /// On a slide, whose subject fills its box.
    Slide,
}

impl Venue {
    /// Returns the venue of a ring that isn't on a slide.
    pub(crate) fn of(is_presented: bool) -> Venue {
        if is_presented { Venue::Projector } else { Venue::Screen }
    }
}

/// The positions of all servers and clients.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The size of the stage.
    pub size: Size,
    /// The sizes of discs, text and lines.
    pub scale: Scale,
    /// The position of each server.
    pub servers: BTreeMap<ServerId, ServerPosition>,
    /// The position of each client.
    pub clients: BTreeMap<ClientId, Point>,
    /// Whether there is room for the clients' commands and answers.
    pub worded: bool,
    /// The links that curve to avoid other servers.
    pub bows: LinkCurves,
}

/// The position of a server's disc and label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ServerPosition {
    /// The middle of its disc.
    pub at: Point,
    /// The position of its label.
    pub label: Label,
}

/// The position and alignment of a server's label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Label {
    /// The first line's baseline, from the middle of the disc.
    pub at: Point,
    /// The alignment of the text.
    pub anchor: Anchor,
    /// The offset of the next line; negative if it is above.
    pub line: f64,
}

/// Horizontal text alignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// Left-aligned.
    Start,
    /// Centred.
    Middle,
    /// Right-aligned.
    End,
}

impl Anchor {
    /// Returns the fraction of the text that is left of its anchor.
    pub(crate) fn share(self) -> f64 {
        match self {
            Anchor::Start => 0.0,
            Anchor::Middle => 0.5,
            Anchor::End => 1.0,
        }
    }
}

/// The radius of a disc at which [`Scale::k`] is 1.
const BASE_RADIUS: f64 = 31.0;
/// Narrow boxes below this height show clients without text.
const MIN_HEIGHT_FOR_TEXT: f64 = 230.0;
/// A narrow ring that is lower than this reserves no room for labels above and below its servers.
const MIN_ROOMY_HEIGHT: f64 = 200.0;
/// A narrower ring is on a phone.
pub(crate) const MIN_LAPTOP_WIDTH: f64 = 500.0;
/// The radius of the timer ring, relative to the disc's.
pub const TIMER_RADIUS: f64 = 1.2;
/// A text that is this many pixels nearer to its own disc than to any other is read as belonging to that disc.
const CLEAR_GAP_DIFFERENCE: f64 = 16.0;
/// The minimum size of a touch target.
pub const MIN_TOUCH_SIZE: f64 = 44.0;
/// The minimum box width for labels beside the discs, in em.
const MIN_WIDTH_FOR_SIDE_LABELS: f64 = 42.0;
/// The minimum ratio of width to height for labels beside the discs.
const MIN_ASPECT_FOR_SIDE_LABELS: f64 = 1.4;
/// The maximum number of servers with written roles, and how far discs may shrink to make room for them.
const MAX_SERVERS_WITH_ROLES: usize = 9;
const MIN_SCALE_WITH_ROLES: f64 = 0.65;
/// The smallest radius of a server's disc. Discs become smaller than this only if they would otherwise touch.
const MIN_RADIUS: f64 = 20.0;
/// The smallest font size of labels in the presenter view.
pub(crate) const PRESENTED_FONT: f64 = 20.0;
/// The smallest font size of any text, and of any text on a slide.
const MIN_FONT: f64 = 12.0;
pub const MIN_SLIDE_FONT: f64 = 18.0;
/// The smallest font size of a slide's labels. Their smaller lines then have [`MIN_SLIDE_FONT`].
const SLIDE_FONT: f64 = 21.0;
/// The size of a client's tag.
pub const TAG_SIZE: Size = Size { width: 34.0, height: 22.0 };

impl Scale {
    /// Returns the largest scale at which this many servers fit into the box.
    pub fn of(size: Size, servers: usize, present: bool) -> Scale {
        Scale::for_text(size, servers, Venue::of(present), 1.0)
    }

    /// Like [`Scale::of`], with the labels of the presenter view enlarged by the factor `text_scale`.
    fn for_text(size: Size, servers: usize, venue: Venue, text_scale: f64) -> Scale {
        let sizes = || (0..=19).map(|step| 1.0 - f64::from(step) * 0.04);
        let scale = |by: f64| Scale::shrunk(size, servers, venue, text_scale, by);
        let is_roomy = |scale: &Scale| ellipse::discs_fit(size, *scale, servers);
        let is_named =
            |scale: &Scale| scale.roles && (servers <= 5 || ellipse::labels_fit(size, *scale, servers));
        let with_roles = sizes().take_while(|by| servers <= 5 || *by > MIN_SCALE_WITH_ROLES).map(scale);
        let without = || sizes().map(scale).map(|scale| Scale { roles: false, ..scale });
        let named = with_roles.filter(|scale| scale.radius >= MIN_RADIUS && is_roomy(scale)).find(is_named);
        named.or_else(|| without().find(is_roomy)).unwrap_or_else(|| Scale { roles: false, ..scale(0.2) })
    }

    fn shrunk(size: Size, servers: usize, venue: Venue, text_scale: f64, by: f64) -> Scale {
        // The servers' names grow with the text size too, but half as much, which leaves room for the labels.
        let room = size.height.min(size.width * 0.74);
        let radius = match venue {
            Venue::Screen => (room * 0.095).clamp(21.0, 84.0),
            Venue::Projector => (room * 0.045 * (1.0 + text_scale)).clamp(21.0, 84.0),
            Venue::Slide => (size.height.min(size.width * 0.84) * 0.06 * (1.0 + text_scale)).max(30.0),
        } * by;
        let font = match venue {
            Venue::Slide => (radius * 0.41).max(SLIDE_FONT * text_scale),
            Venue::Screen | Venue::Projector if size.width < MIN_LAPTOP_WIDTH => (radius * 0.36).max(13.0),
            Venue::Projector => (radius * 0.36).max(PRESENTED_FONT * text_scale),
            Venue::Screen => (radius * 0.36).max(14.0),
        }
        .round();
        let beside =
            size.width > (MIN_WIDTH_FOR_SIDE_LABELS * font).max(MIN_ASPECT_FOR_SIDE_LABELS * size.height);
        let roles = servers <= if beside { MAX_SERVERS_WITH_ROLES } else { 5 };
        let is_slide = venue == Venue::Slide;
        // One or two servers would leave most of a slide empty. Their labels are large enough already.
        let growth = match servers {
            1 if is_slide => 1.8,
            2 if is_slide => 1.25,
            _ => 1.0,
        };
        Scale { radius, font, k: 1.0, beside, roles, is_slide }.with_radius(growth * radius)
    }

    /// Returns this scale for discs of another size. Lines grow more slowly than large discs do.
    fn with_radius(self, radius: f64) -> Scale {
        let ratio = radius / BASE_RADIUS;
        Scale { radius, k: ratio.min(0.6 + 0.4 * ratio), ..self }
    }

    /// Returns the smallest font size that any text may have.
    pub(crate) fn min_font(self) -> f64 {
        if self.is_slide { MIN_SLIDE_FONT } else { MIN_FONT }
    }

    /// Returns the factor `k` for a mark that has the smallest type at scale 1. On a slide, it grows until that is readable.
    pub(crate) fn raise_for_text(self, k: f64) -> f64 {
        if self.is_slide { k.max(MIN_SLIDE_FONT / MIN_FONT) } else { k }
    }

    /// Returns the factor for a client's tag.
    pub(crate) fn tag_scale(self) -> f64 {
        self.raise_for_text(self.k.max(1.0))
    }

    /// Returns how far the area of a group of servers reaches around each of them.
    pub(crate) fn floor_radius(self) -> f64 {
        self.radius * TIMER_RADIUS + 8.0 * self.k
    }

    /// Returns the distance from a party's centre at which messages start and end.
    fn gap(self, party: Party) -> f64 {
        match party {
            Party::Server(_) => self.radius * 1.45,
            Party::Client(_) => TAG_SIZE.width * self.tag_scale() * 0.7,
        }
    }

    /// Returns the radius of a server's clickable area.
    pub fn hit_radius(self) -> f64 {
        (self.radius * TIMER_RADIUS + 2.0).max(MIN_TOUCH_SIZE / 2.0)
    }
}

impl PartialEq for Plan {
    /// Checks the address first, because every layer compares the shared plan in every frame.
    fn eq(&self, other: &Plan) -> bool {
        let Plan { size, scale, servers, clients, worded, bows } = other;
        std::ptr::eq(self, other)
            || (&self.size, &self.scale, &self.servers, &self.clients, &self.worded, &self.bows)
                == (size, scale, servers, clients, worded, bows)
    }
}

impl Plan {
    /// Places servers and clients in the given order.
    pub fn new(size: Size, present: bool, servers: &[ServerId], clients: &[ClientId]) -> Plan {
        Plan::with_scale(size, Scale::of(size, servers.len(), present), servers, clients)
    }

    fn with_scale(size: Size, scale: Scale, servers: &[ServerId], clients: &[ClientId]) -> Plan {
        let places = ellipse::server_positions(size, scale, servers.len());
        Plan::with_places(size, scale, servers.iter().copied().zip(places).collect(), clients)
    }

    fn with_places(
        size: Size,
        scale: Scale,
        servers: BTreeMap<ServerId, ServerPosition>,
        clients: &[ClientId],
    ) -> Plan {
        let worded = scale.beside || clients.len() <= 2 && size.height >= MIN_HEIGHT_FOR_TEXT;
        let client = |(i, id): (usize, &ClientId)| (*id, client_position(size, scale, worded, i));
        let clients = clients.iter().enumerate().map(client).collect();
        let bows = curve::link_curves(&servers, &clients, scale, size);
        Plan { size, scale, servers, clients, worded, bows }
    }

    /// Returns the box around the client's tag at `at`, including the room for the client's command and answer.
    fn tag_box(&self, at: Point) -> Rect {
        let (Scale { font, beside, .. }, is_below) = (self.scale, at.y > self.size.height / 2.0);
        let k = self.scale.tag_scale();
        let tag = Size { width: TAG_SIZE.width * k, height: TAG_SIZE.height * k };
        let words = match (self.worded, beside || is_below) {
            (false, _) => Size::default(),
            (true, true) => Size { width: font * if beside { 10.0 } else { 4.5 }, height: 2.3 * font },
            (true, false) => Size { width: 7.0 * font, height: 0.0 },
        };
        let inwards = if at.x > self.size.width / 2.0 { -0.5 } else { 0.5 };
        let center = Point {
            x: at.x + inwards * words.width,
            y: at.y + words.height * if is_below { 0.5 } else { -0.5 },
        };
        Rect {
            center,
            size: Size { width: tag.width + words.width, height: tag.height + words.height + 6.0 },
        }
    }

    /// Returns the gap between a box and the nearest of the discs at `owners`, and the gap to the nearest other disc.
    fn measure_gaps(&self, rect: Rect, owners: &[Point]) -> Gaps {
        let mut gaps = Gaps { own: f64::INFINITY, other: f64::INFINITY };
        for ServerPosition { at, .. } in self.servers.values() {
            let gap = if owners.contains(at) { &mut gaps.own } else { &mut gaps.other };
            *gap = gap.min(rect.nearest(*at).distance(*at) - self.scale.radius);
        }
        gaps
    }

    /// Returns the position of a server or client.
    pub fn at(&self, party: Party) -> Option<Point> {
        match party {
            Party::Server(id) => self.servers.get(&id).map(|place| place.at),
            Party::Client(id) => self.clients.get(&id).copied(),
        }
    }

    /// Returns the part of a link that lies between its two parties' edges.
    pub fn lane(&self, from: Party, to: Party) -> Option<Lane> {
        Some(self.link(from, to)?.trimmed(self.scale.gap(from), self.scale.gap(to)))
    }

    /// Returns the part of a link that is drawn. It ends outside the servers' timers.
    pub(crate) fn line(&self, from: Party, to: Party) -> Option<Lane> {
        let edge = self.scale.radius * TIMER_RADIUS + 2.0 * self.scale.k;
        let gap = |party| if matches!(party, Party::Server(_)) { edge } else { 0.0 };
        Some(self.link(from, to)?.trimmed(gap(from), gap(to)))
    }

    /// Returns the path of a link, from centre to centre.
    pub fn link(&self, from: Party, to: Party) -> Option<Lane> {
        let link = Lane::new(self.at(from)?, self.at(to)?, 0.0, 0.0, 0.0);
        Some(link.curved(self.curve_offset(from, to)))
    }

    fn curve_offset(&self, from: Party, to: Party) -> Point {
        self.bows.get(&(from.min(to), from.max(to))).copied().unwrap_or_default()
    }
}

/// Returns the position of the client with this number. Clients fill the corners first, then move inwards. The order
/// of the corners keeps them clear of the servers' labels.
fn client_position(size: Size, scale: Scale, worded: bool, number: usize) -> Point {
    let k = scale.tag_scale();
    let right = number % 2 == 1;
    let (below, row) = match worded {
        true => (number / 2 % 2 == 1, number / 4),
        false => {
            ((number / 4 % 2 == 1) != (size.height < MIN_HEIGHT_FOR_TEXT), number / 2 % 2 + number / 8 * 2)
        }
    };
    let row = row as f64;
    let margin = if scale.beside { 24.0 } else { 10.0 };
    let words = if worded { scale.font * 2.3 + 6.0 } else { 2.0 };
    let (across, down) =
        if worded { (0.0, TAG_SIZE.height * k + words + 8.0) } else { (TAG_SIZE.width * k + 6.0, 0.0) };
    let x = TAG_SIZE.width * k * 0.5 + margin + row * across;
    // A client in an upper corner usually needs room above its tag, for its command and its answer. If the ring's area
    // is narrow, that text is beside the tag instead, so a small gap is enough.
    let words = if worded && !scale.beside && !below { 4.0 } else { words };
    let y = words + TAG_SIZE.height * k * 0.5 + row * down;
    Point { x: if right { size.width - x } else { x }, y: if below { size.height - y } else { y } }
}

/// How far a text is from the nearest disc that it is about, and from the nearest other disc, in pixels.
struct Gaps {
    own: f64,
    other: f64,
}

impl Gaps {
    /// Returns by how many pixels the other disc is less than twice as far away as the text's own; zero if it isn't.
    fn measure_ambiguity(&self) -> f64 {
        (2.0 * self.own - self.other).max(0.0)
    }

    /// Returns whether the text is clearly nearer to its own disc. Servers' labels and the verdicts of a split must be,
    /// because a text that is only a little nearer seems to be between the two discs.
    fn is_clear(&self) -> bool {
        self.measure_ambiguity() == 0.0 || self.other >= self.own + CLEAR_GAP_DIFFERENCE
    }
}

impl Size {
    /// Returns whether a ring of this size is as small as on a phone, above the logs. Its servers then take all the
    /// room, so that messages can be seen between them, and labels and signs get what is left.
    fn is_cramped(self) -> bool {
        self.width < MIN_LAPTOP_WIDTH && self.height < MIN_ROOMY_HEIGHT
    }
}

impl Point {
    /// Returns the distance to another point.
    pub fn distance(self, other: Point) -> f64 {
        (other.x - self.x).hypot(other.y - self.y)
    }

    /// Returns the distance to the nearest point between `from` and `to`.
    fn distance_to_line(self, from: Point, to: Point) -> f64 {
        let (x, y) = (to.x - from.x, to.y - from.y);
        let share = ((self.x - from.x) * x + (self.y - from.y) * y) / (x * x + y * y).max(1.0);
        from.toward(to, share.clamp(0.0, 1.0)).distance(self)
    }

    /// Interpolates between this point and another.
    pub fn toward(self, other: Point, share: f64) -> Point {
        Point { x: self.x + (other.x - self.x) * share, y: self.y + (other.y - self.y) * share }
    }
}
