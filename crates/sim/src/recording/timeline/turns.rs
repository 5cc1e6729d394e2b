//! Turning points: the events worth stopping at when skimming a run.

use crate::raft::note::{CommittedBy, Note};
use crate::raft::{Index, ServerId, Term, Time};
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::sim::statement::Statement;

/// A turning point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TurningPoint {
    pub event: EventId,
    pub at: Time,
    pub kind: Kind,
}

/// The reason for a turning point. If several apply, the first in this list wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// An invariant broke.
    Violation,
    /// A leader was elected.
    Election(Term),
    /// Entries that conflicted were deleted, or refused.
    Conflict,
    /// A server crashed.
    Crash,
    /// A server started, paused or resumed.
    Start,
    /// Links were cut or healed, or a rule was switched.
    Cut,
    /// A leader committed up to this index.
    Commit(ServerId, Index),
    /// A client's operation ended.
    Answer,
}

/// The kinds of turning point without their data, for filtering.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Category {
    /// An invariant broke.
    Violation,
    /// A leader was elected.
    Election,
    /// Entries conflicted.
    Conflict,
    /// A server crashed.
    Crash,
    /// A server started, paused or resumed.
    Start,
    /// Links were cut or healed, or a rule was switched.
    Cut,
    /// Entries were committed.
    Commit,
    /// A client's operation ended.
    Answer,
}

impl Category {
    pub const ALL: [Category; 8] = [
        Category::Election,
        Category::Commit,
        Category::Conflict,
        Category::Crash,
        Category::Start,
        Category::Cut,
        Category::Answer,
        Category::Violation,
    ];

    /// Returns the name shown to users.
    pub fn name(self) -> &'static str {
        match self {
            Category::Violation => "violation",
            Category::Election => "election",
            Category::Conflict => "conflict",
            Category::Crash => "crash",
            Category::Start => "start",
            Category::Cut => "cut",
            Category::Commit => "commit",
            Category::Answer => "answer",
        }
    }
}

impl Kind {
    /// Returns the kind without its data.
    pub fn category(self) -> Category {
        match self {
            Kind::Violation => Category::Violation,
            Kind::Election(_) => Category::Election,
            Kind::Conflict => Category::Conflict,
            Kind::Crash => Category::Crash,
            Kind::Start => Category::Start,
            Kind::Cut => Category::Cut,
            Kind::Commit(..) => Category::Commit,
            Kind::Answer => Category::Answer,
        }
    }
}

/// Returns the event's turning point, or `None` if it is not one.
pub(super) fn of(event: &Event, broke: bool) -> Option<TurningPoint> {
    let kind = match &event.trigger {
        _ if broke => Some(Kind::Violation),
        Trigger::Act(statement) if changes_links_or_rules(statement) => Some(Kind::Cut),
        _ => None,
    };
    let kind = event.news.iter().filter_map(kind_of_detail).chain(kind).min()?;
    Some(TurningPoint { event: event.id, at: event.at, kind })
}

fn changes_links_or_rules(statement: &Statement) -> bool {
    use Statement::{Break, Cut, Heal, Mend, Partition};
    matches!(statement, Partition(_) | Cut(_) | Heal(_) | Break(_) | Mend(_))
}

fn kind_of_detail(news: &EventDetail) -> Option<Kind> {
    match news {
        EventDetail::Crashed { .. } => Some(Kind::Crash),
        EventDetail::Started { .. } | EventDetail::Stalled { .. } => Some(Kind::Start),
        EventDetail::Closed { .. } => Some(Kind::Answer),
        EventDetail::Server(_, Note::Elected { term }) => Some(Kind::Election(*term)),
        EventDetail::Server(_, Note::Deleted { .. } | Note::Refused { .. }) => Some(Kind::Conflict),
        EventDetail::Server(id, Note::Committed { index, by: CommittedBy::Majority, .. }) => {
            Some(Kind::Commit(*id, *index))
        }
        _ => None,
    }
}
