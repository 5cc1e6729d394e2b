//! Measures the times without a saved write.
//!
//! A write counts as saved when its client gets the answer. An entry that a new leader commits unnoticed doesn't end an outage.
//!
//! A *gap* is a period in which no write was saved, although one was wanted or none was possible. So a healthy cluster to
//! which nobody writes has no gap. A gap that is longer than a healthy cluster needs for a write is an *outage*.

use super::spans::{Span, Spans, TimeRange};
use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::{Micros, Time};

/// The number of gaps of which the longest is noted, so that a search can skip the others.
const GAPS_PER_BLOCK: usize = 256;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Gaps {
    all: GapList,
    /// The closed gaps that are outages.
    outages: GapList,
    open_since: Option<Time>,
    last_saved_at: Time,
}

impl Gaps {
    /// Notes that a write is wanted or impossible since `from`, which may be some time ago.
    pub fn open(&mut self, from: Time) {
        let from = self.open_since.map_or(from, |since| since.min(from)).max(self.last_saved_at);
        self.open_since = Some(from);
        if self.all.gaps.last().is_some_and(|gap| gap.time.to >= from && gap.time.to > self.last_saved_at) {
            self.join_earlier_gaps(from);
        }
    }

    /// Lets the open gap swallow those that it overlaps. They ended before anybody knew of a write that was waiting.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn join_earlier_gaps(&mut self, from: Time) {
        let last_saved_at = self.last_saved_at;
        let is_kept = |gap: &Span<()>| gap.time.to < from || gap.time.to <= last_saved_at;
        let kept = self.all.gaps.partition_point(is_kept);
        self.open_since = Some(self.all.gaps[kept].time.from.min(from));
        self.all.truncate(kept);
        self.outages.truncate(self.outages.gaps.partition_point(is_kept));
    }

    /// Ends the open gap, if there is one. `usual_time` is the longest time that a write needs in a healthy cluster.
    pub fn close(&mut self, now: Time, is_saved: bool, usual_time: Micros) {
        if is_saved {
            self.last_saved_at = now;
        }
        let Some(from) = self.open_since.take().filter(|from| *from < now) else { return };
        let gap = TimeRange { from, to: now };
        self.all.push(gap);
        if gap.length() > usual_time {
            self.outages.push(gap);
        }
    }

    /// Returns the longest part of a gap that lies in a range; `None` if there is none.
    pub fn find_longest(&self, range: TimeRange) -> Option<TimeRange> {
        self.all.find_longest(range, self.open_since)
    }

    /// Like `find_longest`, for the outages. `open_since` is the start of the one that goes on, if any.
    pub fn find_longest_outage(&self, range: TimeRange, open_since: Option<Time>) -> Option<TimeRange> {
        self.outages.find_longest(range, open_since)
    }

    /// Returns the outages up to `now`.
    pub fn outages(&self, now: Time, usual_time: Micros) -> Spans<()> {
        let open = self.open_since.filter(|from| *from + usual_time < now).map(|from| (from, ()));
        Spans { closed: self.outages.gaps.clone(), open }
    }
}

/// Closed gaps, in the order of time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct GapList {
    gaps: ChunkedVec<Span<()>>,
    /// The longest gap of each full block.
    longest: ChunkedVec<TimeRange>,
}

impl GapList {
    fn push(&mut self, time: TimeRange) {
        self.gaps.push(Span { time, what: () });
        if self.gaps.len().is_multiple_of(GAPS_PER_BLOCK) {
            self.finish_block();
        }
    }

    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn finish_block(&mut self) {
        let block = self.gaps.from(self.gaps.len() - GAPS_PER_BLOCK);
        self.longest.extend(block.map(|gap| gap.time).max_by_key(|time| time.length()));
    }

    fn truncate(&mut self, kept: usize) {
        self.gaps.truncate(kept);
        self.longest.truncate(kept / GAPS_PER_BLOCK);
    }

    fn find_longest(&self, range: TimeRange, open_since: Option<Time>) -> Option<TimeRange> {
        let first = self.gaps.partition_point(|gap| gap.time.to <= range.from);
        let end = self.gaps.partition_point(|gap| gap.time.from < range.to);
        let mut longest = open_since.and_then(|from| TimeRange { from, to: range.to }.within(range));
        let mut position = first;
        while position < end {
            // The range may cut off its first and last gap, so their blocks are searched.
            let is_inner_block = position > first
                && position.is_multiple_of(GAPS_PER_BLOCK)
                && position + GAPS_PER_BLOCK < end;
            let gap = if is_inner_block {
                self.longest[position / GAPS_PER_BLOCK]
            } else {
                self.gaps[position].time
            };
            position += if is_inner_block { GAPS_PER_BLOCK } else { 1 };
            let gap = gap.within(range);
            if gap.map(TimeRange::length) > longest.map(TimeRange::length) {
                longest = gap;
            }
        }
        longest.filter(|gap| gap.from < gap.to)
    }
}
