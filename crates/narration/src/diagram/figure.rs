//! A diagram that has been laid out. Positions are in pixels: `x` runs along time and `y` across the rows, also if the
//! picture is turned so that time runs down.

use super::claim::Claim;
use super::step::Post;
use super::style::Style;
use crate::raft::{Micros, ServerId, Term, Time};
use crate::sim::event::EventId;
use crate::sim::statement::{ClientId, Party};

/// The row above the servers. It shows the clients, and everything else that belongs to no server.
pub(super) const TOP_ROW: Party = Party::Client(ClientId(0));
/// Where the first step is, so that a label fits before it.
pub(super) const START: i32 = 28;
/// The shortest quiet time that is marked as a fold. A fold is a time in which nothing is drawn, and which is
/// shortened.
const MIN_FOLD: Micros = Micros::millis(30);
/// The heights of the three strips under the last row: that row's labels, the bar of cut links, and the axis's times.
const FOOT_HEIGHTS: [i32; 3] = [30, 23, 21];

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figure {
    pub style: Style,
    /// The servers from top to bottom, with their names. One that joins is added at the bottom.
    pub rows: Vec<(ServerId, String)>,
    pub(super) lanes: Vec<Span<(ServerId, Look)>>,
    pub(super) terms: Vec<Span<Reign>>,
    /// The times in which links were cut.
    pub(super) cuts: Vec<Span<Cuts>>,
    /// The quiet times, which are shortened.
    pub(super) folds: Vec<Span<()>>,
    /// The clients' requests.
    pub(super) calls: Vec<Span<ClientId>>,
    pub(super) arrows: Vec<Arrow>,
    pub(super) marks: Vec<Placed>,
    pub(super) ticks: Vec<Placed>,
    pub(super) labels: Vec<Label>,
    /// The times that are written on the axis, each with its `x`.
    pub(super) stamps: Vec<(i32, Time)>,
    /// The steps that decide which time is at which `x`, oldest first. Never empty in a figure of a run.
    pub(super) stops: Vec<Stop>,
    /// The `x` at which the figure begins. It ends at the `x` given by `width`.
    pub begin: i32,
    pub width: i32,
}

/// A step that took room along the time axis. The position of every moment up to the next stop is computed from it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Stop {
    pub event: EventId,
    pub at: Time,
    pub x: i32,
    /// Until this time, the time after the step is drawn stretched, so that messages in flight get visible arrows.
    pub stretched_until: Time,
    pub is_busy: bool,
    /// The time of one pixel in a summary, where all time is to scale; zero in any other figure.
    pub pixel: Micros,
}

/// Something that lasts from one `x` to another, such as a term. `to` is `None` if it hasn't ended yet.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Span<T> {
    pub from: i32,
    pub to: Option<i32>,
    pub what: T,
}

/// What a server's line shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Look {
    pub standing: Standing,
    pub term: Term,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Standing {
    Leader,
    Candidate,
    Follower,
    Learner,
    Paused,
    Down,
}

/// A term and its leader. Its span in the figure lasts as long as this term is the highest of any server.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Reign {
    pub term: Term,
    pub leader: Option<ServerId>,
    /// A second leader, which only a run with a rule switched off can have.
    pub rival: Option<ServerId>,
    /// The `x` at which the leader crashed or stepped down; `None` if it led until the end of this span.
    pub leaderless_from: Option<i32>,
    /// Whether the term began before the figure, so that it may have had a leader that the figure doesn't know.
    pub began_earlier: bool,
    /// The number of routine client requests, such as those of a load, that were answered while this term was the
    /// highest. They have no arrows of their own.
    pub routine_answers: usize,
}

/// The cut links between servers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cuts {
    /// The sides of a split; empty if there is none.
    pub sides: Vec<Vec<ServerId>>,
    /// The sender and the receiver of each cut direction of a link, except those that are cut by the split into
    /// `sides`.
    pub links: Vec<(ServerId, ServerId)>,
}

/// A message that has arrived or was lost.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Arrow {
    pub post: Post,
    pub line: Line,
    pub is_lost: bool,
    pub ended_in: EventId,
}

/// A message that is on its way.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Flight {
    pub post: Post,
    /// The `x` at which the message was sent.
    pub left: i32,
    pub is_held: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ArrowKind {
    Request,
    /// A heartbeat.
    Beat,
    /// A positive answer: a vote or an acknowledgement that counts towards a majority, or the result for a client.
    Yes,
    /// A positive answer that decides nothing, because a majority had already answered.
    Late,
    No,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mark {
    /// The server stored entries, of which the last has this term.
    Stored(Term),
    Saved,
    Applied,
    Overwritten,
    Snapshot,
    Crash,
    Start,
    /// A note in the run's script.
    Note,
    /// A guarantee broke.
    Violation,
    /// The leader sent heartbeats.
    Beat,
    /// A routine request was answered.
    Answered,
}

impl Mark {
    /// Returns how far the mark is drawn from its event along the time axis. A deletion is drawn just before its event,
    /// because the same event also stores entries.
    pub(super) fn offset(self) -> i32 {
        if self == Mark::Overwritten { -15 } else { 0 }
    }
}

/// A mark on its row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Placed {
    pub x: i32,
    pub row: Party,
    pub mark: Mark,
    pub event: EventId,
}

/// Words about something that happened on a row.
#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    pub row: Party,
    pub lines: Vec<String>,
    pub tone: Tone,
    /// Whether the caption must be shown. If so, its event moves to the right until the caption has room. Otherwise the
    /// caption may be left out.
    pub is_needed: bool,
    /// Whether the caption reports a vote, a count of votes or a commit. Such a caption can be hidden, because it might
    /// give away the answer to a lesson's question.
    pub is_verdict: bool,
    /// The claim from which the words were made; `None` for the end of a quiet time, and in a figure of another Raft's
    /// message log.
    pub(super) claim: Option<Claim>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Tone {
    /// A turning point, in bold type.
    Strong,
    /// Like `Strong`, with a crown before the words. It marks a won election.
    Crown,
    Plain,
    /// A state that begins at this step and lasts, such as being cut off. The words start at the step instead of being
    /// centred on it.
    Lasting,
    /// A broken guarantee.
    Alarm,
    /// The name of a broadcast, in a box.
    Boxed,
    /// An entry, in a box with the colour of its term.
    Entry(Term),
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Label {
    pub caption: Caption,
    pub area: Area,
    /// The event that the label describes. `x` is the position of that event.
    pub event: EventId,
    pub x: i32,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Line {
    pub from: (i32, i32),
    pub to: (i32, i32),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    pub left: i32,
    pub top: i32,
    pub width: i32,
    pub height: i32,
}

impl Figure {
    /// Returns the captions that have found room, in the order in which they were placed.
    pub fn captions(&self) -> impl Iterator<Item = &Caption> {
        self.labels.iter().map(|label| &label.caption)
    }

    /// Returns the `y` of a server's or a client's row. All clients share one row.
    pub fn y(&self, party: Party) -> i32 {
        let Party::Server(id) = party else { return self.style.clients_at };
        let above = self.rows.iter().position(|(row, _)| *row == id).unwrap_or(self.rows.len());
        self.style.clients_at + self.style.row_distance * (above as i32 + 1)
    }

    /// Returns the `y` at which the rows and their labels end. If time runs down, the margin for labels begins there.
    pub fn bottom(&self) -> i32 {
        let Style { clients_at, row_distance, .. } = self.style;
        let below = if self.style.is_upright() { row_distance / 2 } else { FOOT_HEIGHTS[0] };
        clients_at + row_distance * self.rows.len() as i32 + below
    }

    /// Returns the `y` of the time axis. If time runs down, there is no axis, and the result equals `bottom()`.
    pub fn axis(&self) -> i32 {
        self.bottom() + if self.style.is_upright() { 0 } else { FOOT_HEIGHTS[1] }
    }

    /// Returns the figure's size in the `y` direction: its height on the screen, or its width if time runs down.
    pub fn extent(&self) -> i32 {
        self.axis() + if self.style.is_upright() { self.style.margin } else { FOOT_HEIGHTS[2] }
    }

    /// Returns whether there is room for a row of clients. A figure made from the message log of another Raft
    /// implementation has no such row.
    pub(super) fn has_clients(&self) -> bool {
        self.style.clients_at > super::labels::RIBBON_HEIGHT
    }

    pub(super) fn name(&self, party: Party) -> String {
        let row = self.rows.iter().find(|(id, _)| Party::Server(*id) == party);
        row.map_or_else(|| party.to_string(), |(_, name)| name.clone())
    }

    /// Returns a copy with only the items that lie at least partly between the `x` positions `from` and `to`.
    pub fn crop(&self, from: i32, to: i32) -> Figure {
        fn keep<T: Clone>(items: &[T], is_kept: impl Fn(&T) -> bool) -> Vec<T> {
            items.iter().filter(|item| is_kept(item)).cloned().collect()
        }
        let reaches = |begin: i32, end: Option<i32>| begin <= to && end.is_none_or(|end| end >= from);
        // Marks and the axis's times are centred on their `x`, so they can be visible although that `x` is out of
        // range.
        let is_near = |x: i32| reaches(x - 30, Some(x + 30));
        let first = self.stops.partition_point(|stop| stop.x <= from).saturating_sub(1);
        let last = (self.stops.partition_point(|stop| stop.x <= to) + 1).min(self.stops.len());
        Figure {
            style: self.style,
            rows: self.rows.clone(),
            lanes: keep(&self.lanes, |it| reaches(it.from, it.to)),
            terms: keep(&self.terms, |it| reaches(it.from, it.to)),
            cuts: keep(&self.cuts, |it| reaches(it.from, it.to)),
            folds: keep(&self.folds, |it| reaches(it.from, it.to)),
            calls: keep(&self.calls, |it| reaches(it.from, it.to)),
            arrows: keep(&self.arrows, |it| reaches(it.line.from.0, Some(it.line.to.0))),
            marks: keep(&self.marks, |it| is_near(it.x)),
            ticks: keep(&self.ticks, |it| is_near(it.x)),
            labels: keep(&self.labels, |it| reaches(it.area.left, Some(it.area.right()))),
            stamps: keep(&self.stamps, |it| is_near(it.0)),
            stops: self.stops[first..last].to_vec(),
            begin: self.begin.max(from),
            width: self.width,
        }
    }
}

impl Stop {
    /// Returns the `x` of a time after this stop. Time is drawn stretched until `stretched_until`. The time after that
    /// is drawn to scale under load, and otherwise gets a width that grows only with the logarithm of its duration.
    pub fn position_at(self, at: Time, style: Style) -> i32 {
        if let Some(pixels) = at.0.checked_div(self.pixel.0) {
            return START.saturating_add(i32::try_from(pixels).unwrap_or(i32::MAX)).min(i32::MAX / 2);
        }
        let (stretched_speed, busy_speed) = style.speeds();
        let stretched =
            at.min(self.stretched_until).0.saturating_sub(self.at.0) * stretched_speed / 1_000_000;
        let quiet = at.0.saturating_sub(self.stretched_until.0);
        let rest = if self.is_busy {
            quiet / 1_000 * busy_speed / 1_000
        } else {
            // This approximates the logarithm with integers, by interpolating linearly between two powers of two.
            let (units, growth) = (64 + quiet / 64, style.fold_growth());
            growth * u64::from(units.ilog2() - 6) + growth * units / (1 << units.ilog2()) - growth
        };
        self.x.saturating_add(i32::try_from(stretched + rest).unwrap_or(i32::MAX)).min(i32::MAX / 2)
    }

    /// Returns the fold (the shortened quiet time) between this stop and the later time `at`. Returns `None` if the
    /// quiet time is too short, or if a load is running.
    pub(crate) fn fold_until(self, at: Time, style: Style) -> Option<Span<()>> {
        let (from, to) = (self.position_at(self.stretched_until, style) + 4, self.position_at(at, style) - 4);
        let is_long = at >= self.stretched_until + MIN_FOLD && from < to;
        (is_long && !self.is_busy).then_some(Span { from, to: Some(to), what: () })
    }
}

impl Cuts {
    /// Returns every side of a split but the largest.
    pub(super) fn smaller_sides(&self) -> impl Iterator<Item = &Vec<ServerId>> {
        let largest = self.sides.iter().max_by_key(|side| side.len());
        self.sides.iter().filter(move |side| Some(*side) != largest)
    }
}

impl Line {
    /// Returns the point at the fraction `part / whole` of the way along the line.
    pub(super) fn at(self, part: i32, whole: i32) -> (i32, i32) {
        let along = |from: i32, to: i32| {
            from + (i64::from(to - from) * i64::from(part) / i64::from(whole.max(1))) as i32
        };
        (along(self.from.0, self.to.0), along(self.from.1, self.to.1))
    }
}

impl Area {
    pub fn right(self) -> i32 {
        self.left + self.width
    }

    pub fn bottom(self) -> i32 {
        self.top + self.height
    }

    pub fn contains(self, x: i32, y: i32) -> bool {
        (self.left..self.right()).contains(&x) && (self.top..self.bottom()).contains(&y)
    }

    /// Returns whether two areas overlap, or are less than `gap` apart side by side.
    pub fn touches(self, other: Area, gap: i32) -> bool {
        self.left < other.right() + gap
            && other.left < self.right() + gap
            && self.top < other.bottom()
            && other.top < self.bottom()
    }

    /// Returns whether a line between two rows passes through this area.
    pub(crate) fn is_crossed_by(self, line: Line) -> bool {
        let (from, to) = (line.from.1, line.to.1);
        let (top, bottom) = (self.top.max(from.min(to)), self.bottom().min(from.max(to)));
        let [one, other] = [top, bottom].map(|y| line.at((y - from).abs(), (to - from).abs()).0);
        top < bottom && one.max(other) > self.left && one.min(other) < self.right()
    }
}
