//! A diagram that has been laid out. Positions are in pixels, and `x` is zero where the drawn part of the run begins.

use crate::raft::{ServerId, Term, Time};
use crate::sim::packet::MessageId;
use crate::sim::statement::Party;

/// The height of the clients' row, and the distance between two rows.
pub(super) const CLIENTS_Y: i32 = 84;
pub(super) const ROW_HEIGHT: i32 = 76;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Figure {
    /// The servers from top to bottom. One that joins is added at the bottom.
    pub rows: Vec<ServerId>,
    pub lanes: Vec<Span<(ServerId, Look)>>,
    pub terms: Vec<Span<Reign>>,
    /// The times in which links were cut.
    pub cuts: Vec<Span<Cuts>>,
    /// The quiet times, which are shortened.
    pub folds: Vec<Span<()>>,
    /// The clients' requests, each with the track in their row that it is on.
    pub calls: Vec<Span<i32>>,
    pub arrows: Vec<Arrow>,
    pub marks: Vec<(i32, ServerId, Mark)>,
    pub labels: Vec<Label>,
    /// The moments that the axis names.
    pub stamps: Vec<(i32, Time)>,
    pub width: i32,
}

/// Something that lasts. `to` is `None` while it goes on.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Span<T> {
    pub from: i32,
    pub to: Option<i32>,
    pub what: T,
}

/// What a server's line shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Look {
    pub standing: Standing,
    pub term: Term,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Standing {
    Leader,
    Candidate,
    Follower,
    Learner,
    Paused,
    Down,
}

/// The time in which a term is the highest.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Reign {
    pub term: Term,
    pub leader: Option<ServerId>,
    /// The number of requests of a `load` that were answered. They have no marks of their own.
    pub routine_answers: usize,
}

/// The cut links between servers.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Cuts {
    /// The sides of a split; empty if there is none.
    pub sides: Vec<Vec<ServerId>>,
    /// Sender and receiver of each cut direction that the sides don't explain.
    pub links: Vec<(ServerId, ServerId)>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Arrow {
    pub message: MessageId,
    pub from: Party,
    pub to: Party,
    pub line: Line,
    pub kind: ArrowKind,
    pub fate: Fate,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum ArrowKind {
    Request,
    /// A vote, a receipt, or a client's result.
    Yes,
    No,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Fate {
    Arrived,
    Lost,
    InFlight,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Mark {
    /// The server stored entries, of which the last has this term.
    Stored(Term),
    Saved,
    Overwritten,
    Snapshot,
    Crash,
    Start,
}

/// Words about something that happened on a row.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Caption {
    pub row: Party,
    pub lines: Vec<String>,
    pub tone: Tone,
    /// Whether its event moves to the right until there is room for it. Otherwise it may be left out.
    pub is_needed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Tone {
    /// A turning point, in bold type.
    Strong,
    Plain,
    /// The name of a broadcast, in a box.
    Boxed,
    /// An entry, in a box with the colour of its term.
    Entry(Term),
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Label {
    pub caption: Caption,
    pub area: Area,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Line {
    pub from: (i32, i32),
    pub to: (i32, i32),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Area {
    pub left: i32,
    pub top: i32,
    pub width: i32,
    pub height: i32,
}

impl Figure {
    /// Returns the height of a party's row. All clients share one.
    pub fn y(&self, party: Party) -> i32 {
        let Party::Server(id) = party else { return CLIENTS_Y };
        let above = self.rows.iter().position(|row| *row == id).unwrap_or(self.rows.len());
        CLIENTS_Y + ROW_HEIGHT * (above as i32 + 1)
    }
}

impl Line {
    /// Returns the point that is `part` of `whole` along the line.
    pub fn at(self, part: i32, whole: i32) -> (i32, i32) {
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

    /// Returns whether two areas overlap, or are less than `gap` apart side by side.
    pub fn touches(self, other: Area, gap: i32) -> bool {
        self.left < other.right() + gap
            && other.left < self.right() + gap
            && self.top < other.bottom()
            && other.top < self.bottom()
    }

    /// Returns whether a line between two rows passes through it.
    pub fn is_crossed_by(self, line: Line) -> bool {
        let (from, to) = (line.from.1, line.to.1);
        let (top, bottom) = (self.top.max(from.min(to)), self.bottom().min(from.max(to)));
        let [one, other] = [top, bottom].map(|y| line.at((y - from).abs(), (to - from).abs()).0);
        top < bottom && one.max(other) > self.left && one.min(other) < self.right()
    }
}
