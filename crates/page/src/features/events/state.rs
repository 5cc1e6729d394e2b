//! The state and messages of the event list.

use crate::features::events::filter::Filter;
use crate::raft::Time;
use crate::sim::event::EventId;
use crate::words::Weight;

/// One page of the event list.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EventList {
    pub filter: Filter,
    pub rows: Vec<ListedRow>,
    /// The total number of matches, and the number before this page.
    pub count: (usize, usize),
    /// The start and end of the scanned time range. `None` means the start or end of the run.
    pub within: (Option<Time>, Option<Time>),
    /// Whether more of the run needs to be scanned.
    pub farther: ScanStatus,
}

/// Whether more of the run needs to be scanned.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ScanStatus {
    /// There are enough rows, or the whole run has been scanned.
    #[default]
    Enough,
    /// Scanning continues in the next frame.
    Looks,
    /// Scanning continues when playback pauses.
    Waits,
}

/// A row of the event list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedRow {
    pub event: EventId,
    pub at: Time,
    /// The event's caption.
    pub text: String,
    /// The event's importance.
    pub weight: Weight,
    /// Whether the event is a user's note.
    pub is_note: bool,
    /// The row's position relative to the playhead.
    pub place: RowPosition,
}

/// A row's position relative to the playhead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowPosition {
    Past,
    /// The last match at or before the playhead.
    Here,
    Ahead,
}

/// A user action in the event list.
#[derive(Clone, Debug, PartialEq)]
pub enum EventListAction {
    /// Replaces the filter.
    Filter(Filter),
    /// Pages to earlier events.
    Earlier,
    /// Pages to later events.
    Later,
    /// Seeks to an event and selects it.
    Choose(EventId),
    /// Adds a note at the playhead.
    Note(String),
    /// Deletes a note.
    Forget(EventId),
    /// Opens the list and focuses the note field.
    Write,
}
