//! A sheet is the diagram of a part of a player's run. The layout starts from a keyframe (a saved state of the run), so
//! its cost doesn't grow with the run's length. A sheet of a whole run that is too long for that is a *summary*.

use super::figure::{Figure, Flight};
use super::layout::Layout;
use super::reader::{Reader, post};
use super::style::{Level, Style};
use super::summary;
use crate::raft::Time;
use crate::recording::{Player, Replay};
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;

/// How many pixels the arrow of a message in flight extends past the present moment, towards its receiver.
pub const POINTER_LENGTH: i32 = 40;
/// How many events `Sheet::open` looks back: the number for its first try, and the limit for its second try, which it
/// makes if the first doesn't fill the width.
const LOOK_BACK: [u64; 2] = [2_000, 10_000];
/// The most events that are replayed to find out whether a whole run fits.
const MAX_WHOLE_EVENTS: u64 = 4_000;
/// The maximum number of events that one call of `fill_until` lays out.
const MAX_FILLED_EVENTS: u64 = 10_000;
/// The width in pixels that `trim_before` keeps. Nothing is trimmed until twice this width has accumulated.
const KEPT_WIDTH: i32 = 8_000;
/// The maximum number of messages in flight that are drawn.
const MAX_FLIGHTS: usize = 40;

#[derive(Clone, Debug)]
pub struct Sheet(Content);

#[derive(Clone, Debug)]
enum Content {
    Replayed(Box<Replayed>),
    /// A figure of all events up to `last`, which was made for this width.
    Summary {
        figure: Box<Figure>,
        last: EventId,
        width: i32,
    },
}

#[derive(Clone, Debug)]
struct Replayed {
    reader: Reader,
    layout: Layout,
    replay: Replay,
}

impl Sheet {
    /// Lays out the run up to `event`, and tries to start early enough to fill `width` pixels. With a `width` of zero,
    /// the run is laid out only once, which is faster.
    pub fn open(player: &Player, style: Style, event: EventId, width: i32) -> Sheet {
        let [least, most] = LOOK_BACK;
        let sheet = Sheet::look_back(player, style, event, least);
        let reached = sheet.figure().width;
        if reached >= width || sheet.first_event() == EventId(0) {
            return sheet;
        }
        Sheet::look_back(
            player,
            style,
            event,
            (least * 3 / 2 * width as u64 / reached.max(1) as u64).min(most),
        )
    }

    /// Lays out the whole run; `None` if it needs more than `width` pixels, or takes too long to replay.
    pub fn replay_whole(player: &Player, style: Style, width: i32) -> Option<Sheet> {
        let last = Some(player.timeline().last()).filter(|last| last.0 <= MAX_WHOLE_EVENTS)?;
        let sheet = Sheet::look_back(player, style, last, 2 * last.0);
        (sheet.figure().width + POINTER_LENGTH <= width).then_some(sheet)
    }

    /// Draws the whole run within `width` pixels, with time to scale, and with only terms, roles and faults.
    pub fn summarize(player: &Player, style: Style, width: i32) -> Sheet {
        let figure = Box::new(summary::draw(player.timeline(), style, width - POINTER_LENGTH));
        Sheet(Content::Summary { figure, last: player.timeline().last(), width })
    }

    /// Returns whether the sheet is a summary that was made for another width.
    pub fn needs_other_width(&self, available: i32) -> bool {
        matches!(self.0, Content::Summary { width, .. } if width != available)
    }

    fn look_back(player: &Player, style: Style, event: EventId, count: u64) -> Sheet {
        let before = |count: u64| EventId(event.0.saturating_sub(count));
        let replay = player.replay_from(before(count)..=before(count / 2));
        let cluster = &replay.checked().cluster;
        let (reader, first) = Reader::new(cluster, replay.last_event(), cluster.now, style);
        let rows = player.timeline().lanes.keys().map(|id| (*id, id.to_string())).collect();
        let replayed = Replayed { reader, layout: Layout::new(style, rows, first), replay };
        let mut sheet = Sheet(Content::Replayed(Box::new(replayed)));
        sheet.extend_to(player, event);
        sheet
    }

    pub fn figure(&self) -> &Figure {
        match &self.0 {
            Content::Replayed(replayed) => replayed.layout.figure(),
            Content::Summary { figure, .. } => figure,
        }
    }

    /// Returns the event after which the sheet begins; zero if it begins with the run.
    pub fn first_event(&self) -> EventId {
        self.figure().stops[0].event
    }

    /// Returns the latest event that has been laid out.
    pub fn last_event(&self) -> EventId {
        match &self.0 {
            Content::Replayed(replayed) => replayed.replay.last_event(),
            Content::Summary { last, .. } => *last,
        }
    }

    /// Returns the position up to which the run has been laid out. `latest` is the farthest time that the run has reached.
    pub fn end(&self, player: &Player, latest: Time) -> i32 {
        let Content::Replayed(replayed) = &self.0 else { return self.figure().width };
        let is_complete = self.last_event() >= player.timeline().last();
        let until = if is_complete { latest } else { replayed.replay.checked().cluster.now };
        self.figure().position(self.last_event(), until)
    }

    /// Returns whether everything that the sheet shows is still part of the player's run.
    pub fn is_part_of(&self, player: &Player) -> bool {
        matches!(&self.0, Content::Replayed(replayed) if replayed.replay.is_part_of(player))
    }

    /// Lays out the run up to an event.
    pub fn extend_to(&mut self, player: &Player, event: EventId) {
        self.extend(player, event, i32::MAX);
    }

    /// Lays out more of the events that the player already has, until the figure reaches position `x`.
    pub fn fill_until(&mut self, player: &Player, x: i32) {
        if self.figure().width < x {
            let last = EventId(self.last_event().0 + MAX_FILLED_EVENTS).min(player.timeline().last());
            self.extend(player, last, x);
        }
    }

    fn extend(&mut self, player: &Player, last: EventId, x: i32) {
        match &mut self.0 {
            Content::Replayed(replayed) => {
                let Replayed { reader, layout, replay } = &mut **replayed;
                replay.run(player, last, &mut |event, checked| {
                    layout.push(reader.read(event, checked));
                    layout.figure().width < x
                });
            }
            Content::Summary { figure, last: known, width } => {
                // It is drawn again only when the run has grown by a pixel.
                let end = figure.position(*known, player.timeline().until());
                *known = last.max(*known);
                if end > figure.width {
                    *self = Sheet::summarize(player, figure.style, *width);
                }
            }
        }
    }

    /// Discards the part of the figure that lies far before position `x`.
    pub fn trim_before(&mut self, x: i32) {
        if x - self.figure().begin > 2 * KEPT_WIDTH
            && let Content::Replayed(replayed) = &mut self.0
        {
            replayed.layout.forget_before(x - KEPT_WIDTH);
        }
    }

    /// Returns the messages in flight in `cluster`, except those that already have a complete arrow in the figure
    /// `near`. The flag beside each message says whether it is notable or held.
    pub fn flights(&self, cluster: &Cluster, near: &Figure) -> Vec<(Flight, bool)> {
        let Content::Replayed(replayed) = &self.0 else { return Vec::new() };
        let figure = self.figure();
        let flights = cluster.network.in_flight.values().filter(|_| figure.style.level != Level::Terms);
        let flights = flights
            .take(MAX_FLIGHTS)
            .filter(|it| near.arrows.iter().all(|known| known.post.id != it.packet.id));
        let place = |flight: &crate::sim::network::Flight| {
            let post = post(&flight.packet, figure.style);
            let left = figure.position(post.sent_in, post.sent_at);
            (Flight { post, left, is_held: flight.held }, flight.held || replayed.layout.is_notable(post.id))
        };
        flights.map(place).collect()
    }
}
