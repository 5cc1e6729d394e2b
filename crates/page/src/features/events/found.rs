//! Finds the events that match a filter. Events in the player's memory are scanned at once. If more rows are
//! needed, the rest of the run is replayed and scanned in batches, one per frame.

use std::borrow::Cow;

use crate::features::events::filter::Filter;
use crate::features::events::kind::note_of;
use crate::features::events::state::{EventList, ListedRow, RowPosition, ScanStatus};
use crate::raft::Time;
use crate::recording::Player;
use crate::sim::event::{Event, EventId};
use crate::words;
use crate::words::language::phrase;

/// Number of rows rendered.
const PAGE_SIZE: usize = 80;
/// Number of rendered rows that come after the playhead.
const FUTURE_ROWS: usize = 12;
/// Above this many rows, the oldest are dropped. It exceeds the number of events the player keeps in memory.
const MAX_CACHED_ROWS: usize = 30_000;
const EVENTS_PER_FRAME: usize = 1_000;
const FIRST_EVENT: EventId = EventId(1);

/// The matches found so far, and the paging position.
#[derive(Clone, Debug, Default)]
pub struct EventMatches {
    /// The matching events, oldest first.
    rows: Vec<ListedRow>,
    scanned: Option<ScannedRange>,
    /// The current event when the page was last built, or `None` if it must be rebuilt.
    current_event: Option<EventId>,
    /// Number of rows that the user has paged away from the playhead.
    offset: i64,
    /// The first event on the current page.
    page_start: EventId,
}

/// The contiguous range of events that has been scanned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ScannedRange {
    revision: u32,
    first: (EventId, Time),
    last: (EventId, Time),
}

impl EventMatches {
    /// Moves by `by` half pages; negative is earlier.
    pub fn page(&mut self, by: i64) {
        self.offset += by * PAGE_SIZE as i64 / 2;
        self.current_event = None;
    }

    /// Returns the page around the playhead, or `None` if it has not changed. If rows are missing and `may_replay`
    /// is set, scans another batch of the run.
    pub fn sync(&mut self, player: &Player, filter: &Filter, may_replay: bool) -> Option<EventList> {
        let (now, before) = (player.events().last().map_or(EventId(0), |event| event.id), self.scanned);
        self.scan_cached_events(player, filter);
        let (mut replayed, mut next) = (0, self.next_to_scan(player, now).filter(|_| may_replay));
        while replayed < EVENTS_PER_FRAME
            && let Some(event) = next
        {
            let events = player.replay_around(event);
            replayed += events.len();
            self.add(&events, player.edition(), filter);
            next = self.next_to_scan(player, now).filter(|next| *next != event);
        }
        self.evict_old_rows(now);
        if self.scanned == before && self.current_event == Some(now) {
            return None;
        }
        let within = self.scanned.map_or((None, None), |ScannedRange { first, last, .. }| {
            let to = player.timeline().last();
            ((first.0 > FIRST_EVENT).then_some(first.1), (last.0 < to).then_some(last.1))
        });
        let more = if may_replay { next } else { self.next_to_scan(player, now) }.is_some();
        let farther = match (more, may_replay) {
            (false, _) => ScanStatus::Enough,
            (true, true) => ScanStatus::Looks,
            (true, false) => ScanStatus::Waits,
        };
        let (rows, count) = self.page_around(now);
        Some(EventList { filter: filter.clone(), rows, count, within, farther })
    }

    /// Scans the new events in the player's memory. Starts over if they are not adjacent to the scanned
    /// range.
    fn scan_cached_events(&mut self, player: &Player, filter: &Filter) {
        let revision = player.edition();
        if let Some(scanned) = self.scanned.filter(|scanned| scanned.revision + 1 == revision) {
            self.truncate_after(player.last_unchanged_event(), ScannedRange { revision, ..scanned });
        }
        // At the start of a run, the player may have no events in memory.
        let known = match player.kept_events() {
            [] => Cow::Owned(player.replay_around(FIRST_EVENT)),
            known => Cow::Borrowed(known),
        };
        let touches = |scanned: &ScannedRange| {
            let first = known.first().is_some_and(|first| first.id.0 <= scanned.last.0.0 + 1);
            let last = known.last().is_some_and(|last| last.id.0 + 1 >= scanned.first.0.0);
            scanned.revision == revision && first && last
        };
        if !self.scanned.as_ref().is_some_and(touches) {
            (self.rows, self.scanned) = (Vec::new(), None);
        }
        self.add(&known, revision, filter);
    }

    /// Drops the rows after `event`, because the run was changed from there.
    fn truncate_after(&mut self, event: EventId, scanned: ScannedRange) {
        let keep = self.rows.partition_point(|row| row.event <= event);
        self.rows.truncate(keep);
        let last = if scanned.last.0 <= event { scanned.last } else { (event, scanned.last.1) };
        self.scanned = Some(ScannedRange { last, ..scanned }).filter(|scanned| scanned.first.0 <= event);
    }

    /// Scans those of `events` that extend the scanned range at either end.
    fn add(&mut self, events: &[Event], revision: u32, filter: &Filter) {
        let Some((first, last)) = events.first().zip(events.last()) else { return };
        let (first, last) = ((first.id, first.at), (last.id, last.at));
        let old = self.scanned.unwrap_or(ScannedRange {
            revision,
            first: (EventId(u64::MAX), Time(0)),
            last: (EventId(0), Time(0)),
        });
        let before =
            if self.scanned.is_some() { events.partition_point(|event| event.id < old.first.0) } else { 0 };
        let split = events.partition_point(|event| event.id <= old.last.0).max(before);
        let matching_rows = |events: &[Event]| -> Vec<ListedRow> {
            events.iter().filter(|event| filter.matches(event)).map(row).collect()
        };
        self.rows.splice(0..0, matching_rows(&events[..before]));
        self.rows.extend(matching_rows(&events[split..]));
        self.scanned = Some(ScannedRange { revision, first: old.first.min(first), last: old.last.max(last) });
    }

    /// Drops the oldest rows if there are too many, unless the user has paged away.
    fn evict_old_rows(&mut self, now: EventId) {
        let split = self.rows.partition_point(|row| row.event <= now).saturating_sub(2 * PAGE_SIZE);
        if self.rows.len() > MAX_CACHED_ROWS && self.offset == 0 && split > 0 {
            self.rows.drain(..split.min(MAX_CACHED_ROWS / 4));
            let first = (self.rows[0].event, self.rows[0].at);
            self.scanned = self.scanned.map(|scanned| ScannedRange { first, ..scanned });
        }
    }

    /// Returns the next event to scan, earlier ones first, or `None` if no more rows are needed.
    fn next_to_scan(&self, player: &Player, now: EventId) -> Option<EventId> {
        let ScannedRange { first, last, .. } = self.scanned?;
        let here = self.rows.partition_point(|row| row.event <= now);
        // Scan an extra half page on each side, so that paging has rows to show.
        let end = (here + FUTURE_ROWS).max(PAGE_SIZE) as i64 + self.offset;
        let (begin, end) = (end - (PAGE_SIZE + PAGE_SIZE / 2) as i64, end + PAGE_SIZE as i64 / 2);
        let back = EventId(first.0.0 - 1);
        if begin < 0 && back >= FIRST_EVENT {
            return Some(back);
        }
        (end > self.rows.len() as i64 && last.0 < player.timeline().last()).then(|| EventId(last.0.0 + 1))
    }

    fn page_around(&mut self, now: EventId) -> (Vec<ListedRow>, (usize, usize)) {
        let here = self.rows.partition_point(|row| row.event <= now);
        let total = self.rows.len();
        if self.current_event.is_some_and(|at| at != now) {
            self.offset = 0;
        }
        self.current_event = Some(now);
        let end = (here + FUTURE_ROWS).max(PAGE_SIZE) as i64 + self.offset;
        let end = end.clamp(PAGE_SIZE.min(total) as i64, total as i64) as usize;
        // Keep the page if the playhead is still on it, so that clicking a row does not move the rows.
        let shown = self.rows.partition_point(|row| row.event < self.page_start);
        let stays =
            self.offset == 0 && (shown + 1..shown + PAGE_SIZE).contains(&here) && shown + PAGE_SIZE <= total;
        let begin = if stays { shown } else { end.saturating_sub(PAGE_SIZE) };
        let end = (begin + PAGE_SIZE).min(total);
        self.page_start = self.rows.get(begin).map_or(EventId(0), |row| row.event);
        let placed = |(nth, row): (usize, &ListedRow)| {
            let place = match begin + nth + 1 {
                place if place == here => RowPosition::Here,
                place if place > here => RowPosition::Ahead,
                _ => RowPosition::Past,
            };
            ListedRow { place, ..row.clone() }
        };
        (self.rows[begin..end].iter().enumerate().map(placed).collect(), (total, begin))
    }
}

fn row(event: &Event) -> ListedRow {
    let (text, weight) = (words::caption(event).text, words::weight(event));
    let text = if text.is_empty() { phrase!("events.marked").to_string() } else { text };
    let is_note = note_of(event).is_some();
    ListedRow { event: event.id, at: event.at, text, weight, is_note, place: RowPosition::Past }
}
