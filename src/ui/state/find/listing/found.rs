//! Finds the events that match a filter. Events in the player's memory are scanned at once. If more rows are
//! needed, the rest of the run is replayed and scanned in batches, one per frame.

use std::borrow::Cow;

use crate::raft::Time;
use crate::recording::Player;
use crate::sim::event::{Event, EventId};
use crate::ui::state::find::listing::filter::Filter;
use crate::ui::state::find::listing::kind::note_of;
use crate::ui::state::find::listing::{Farther, ListedRow, Listing, Place};
use crate::words;

/// Number of rows rendered.
const SHOWN: usize = 80;
/// Number of rendered rows that come after the playhead.
const AHEAD: usize = 12;
/// Above this many rows, the oldest are dropped. It exceeds the number of events the player keeps in memory.
const MOST: usize = 30_000;
const AT_ONCE: usize = 1_000;
const FIRST: EventId = EventId(1);

/// The matches found so far, and the paging position.
#[derive(Clone, Debug, Default)]
pub struct Found {
    /// The matching events, oldest first.
    rows: Vec<ListedRow>,
    seen: Option<Seen>,
    /// The current event when the page was last built, or `None` if it must be rebuilt.
    at: Option<EventId>,
    /// Number of rows that the user has paged away from the playhead.
    away: i64,
    /// The first event on the current page.
    first: EventId,
}

/// The contiguous range of events that has been scanned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Seen {
    edition: u32,
    first: (EventId, Time),
    last: (EventId, Time),
}

impl Found {
    /// Moves by `by` half pages; negative is earlier.
    pub fn page(&mut self, by: i64) {
        self.away += by * SHOWN as i64 / 2;
        self.at = None;
    }

    /// Returns the page around the playhead, or `None` if it has not changed. If rows are missing and `may`
    /// is set, scans another batch of the run.
    pub fn follow(&mut self, player: &Player, filter: &Filter, may: bool) -> Option<Listing> {
        let (now, before) = (player.events().last().map_or(EventId(0), |event| event.id), self.seen);
        self.take_up(player, filter);
        let (mut looked, mut next) = (0, self.wants(player, now).filter(|_| may));
        while looked < AT_ONCE
            && let Some(event) = next
        {
            let events = player.stretch(event);
            looked += events.len();
            self.add(&events, player.edition(), filter);
            next = self.wants(player, now).filter(|next| *next != event);
        }
        self.let_go(now);
        if self.seen == before && self.at == Some(now) {
            return None;
        }
        let within = self.seen.map_or((None, None), |Seen { first, last, .. }| {
            let to = player.chronicle().last();
            ((first.0 > FIRST).then_some(first.1), (last.0 < to).then_some(last.1))
        });
        let more = if may { next } else { self.wants(player, now) }.is_some();
        let farther = match (more, may) {
            (false, _) => Farther::Enough,
            (true, true) => Farther::Looks,
            (true, false) => Farther::Waits,
        };
        let (rows, count) = self.around(now);
        Some(Listing { filter: filter.clone(), rows, count, within, farther })
    }

    /// Scans the new events in the player's memory. Starts over if they are not adjacent to the scanned
    /// range.
    fn take_up(&mut self, player: &Player, filter: &Filter) {
        let edition = player.edition();
        if let Some(seen) = self.seen.filter(|seen| seen.edition + 1 == edition) {
            self.forget_after(player.unchanged(), Seen { edition, ..seen });
        }
        // At the start of a run, the player may have no events in memory.
        let known = match player.known() {
            [] => Cow::Owned(player.stretch(FIRST)),
            known => Cow::Borrowed(known),
        };
        let touches = |seen: &Seen| {
            let first = known.first().is_some_and(|first| first.id.0 <= seen.last.0.0 + 1);
            let last = known.last().is_some_and(|last| last.id.0 + 1 >= seen.first.0.0);
            seen.edition == edition && first && last
        };
        if !self.seen.as_ref().is_some_and(touches) {
            (self.rows, self.seen) = (Vec::new(), None);
        }
        self.add(&known, edition, filter);
    }

    /// Drops the rows after `event`, because the run was changed from there.
    fn forget_after(&mut self, event: EventId, seen: Seen) {
        let keep = self.rows.partition_point(|row| row.event <= event);
        self.rows.truncate(keep);
        let last = if seen.last.0 <= event { seen.last } else { (event, seen.last.1) };
        self.seen = Some(Seen { last, ..seen }).filter(|seen| seen.first.0 <= event);
    }

    /// Scans those of `events` that extend the scanned range at either end.
    fn add(&mut self, events: &[Event], edition: u32, filter: &Filter) {
        let Some((first, last)) = events.first().zip(events.last()) else { return };
        let (first, last) = ((first.id, first.at), (last.id, last.at));
        let old = self.seen.unwrap_or(Seen {
            edition,
            first: (EventId(u64::MAX), Time(0)),
            last: (EventId(0), Time(0)),
        });
        let before =
            if self.seen.is_some() { events.partition_point(|event| event.id < old.first.0) } else { 0 };
        let behind = events.partition_point(|event| event.id <= old.last.0).max(before);
        let fits = |events: &[Event]| -> Vec<ListedRow> {
            events.iter().filter(|event| filter.lets_through(event)).map(row).collect()
        };
        self.rows.splice(0..0, fits(&events[..before]));
        self.rows.extend(fits(&events[behind..]));
        self.seen = Some(Seen { edition, first: old.first.min(first), last: old.last.max(last) });
    }

    /// Drops the oldest rows if there are too many, unless the user has paged away.
    fn let_go(&mut self, now: EventId) {
        let behind = self.rows.partition_point(|row| row.event <= now).saturating_sub(2 * SHOWN);
        if self.rows.len() > MOST && self.away == 0 && behind > 0 {
            self.rows.drain(..behind.min(MOST / 4));
            let first = (self.rows[0].event, self.rows[0].at);
            self.seen = self.seen.map(|seen| Seen { first, ..seen });
        }
    }

    /// Returns the next event to scan, earlier ones first, or `None` if no more rows are needed.
    fn wants(&self, player: &Player, now: EventId) -> Option<EventId> {
        let Seen { first, last, .. } = self.seen?;
        let here = self.rows.partition_point(|row| row.event <= now);
        // Scan an extra half page on each side, so that paging has rows to show.
        let end = (here + AHEAD).max(SHOWN) as i64 + self.away;
        let (begin, end) = (end - (SHOWN + SHOWN / 2) as i64, end + SHOWN as i64 / 2);
        let back = EventId(first.0.0 - 1);
        if begin < 0 && back >= FIRST {
            return Some(back);
        }
        (end > self.rows.len() as i64 && last.0 < player.chronicle().last()).then(|| EventId(last.0.0 + 1))
    }

    fn around(&mut self, now: EventId) -> (Vec<ListedRow>, (usize, usize)) {
        let here = self.rows.partition_point(|row| row.event <= now);
        let most = self.rows.len();
        if self.at.is_some_and(|at| at != now) {
            self.away = 0;
        }
        self.at = Some(now);
        let end = (here + AHEAD).max(SHOWN) as i64 + self.away;
        let end = end.clamp(SHOWN.min(most) as i64, most as i64) as usize;
        // Keep the page if the playhead is still on it, so that clicking a row does not move the rows.
        let shown = self.rows.partition_point(|row| row.event < self.first);
        let stays = self.away == 0 && (shown + 1..shown + SHOWN).contains(&here) && shown + SHOWN <= most;
        let begin = if stays { shown } else { end.saturating_sub(SHOWN) };
        let end = (begin + SHOWN).min(most);
        self.first = self.rows.get(begin).map_or(EventId(0), |row| row.event);
        let placed = |(nth, row): (usize, &ListedRow)| {
            let place = match begin + nth + 1 {
                place if place == here => Place::Here,
                place if place > here => Place::Ahead,
                _ => Place::Past,
            };
            ListedRow { place, ..row.clone() }
        };
        (self.rows[begin..end].iter().enumerate().map(placed).collect(), (most, begin))
    }
}

fn row(event: &Event) -> ListedRow {
    let (text, weight) = (words::caption(event).text, words::weight(event));
    let text = if text.is_empty() { "Marked.".into() } else { text };
    let is_note = note_of(event).is_some();
    ListedRow { event: event.id, at: event.at, text, weight, is_note, place: Place::Past }
}
