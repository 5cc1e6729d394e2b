//! Periods of time that don't overlap, such as those in which each server led.

use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::{Micros, Time};

/// Up to so many spans in a range, [`Spans::sample`] skips none.
const MAX_UNSAMPLED_SPANS: usize = 256;

/// A part of a run. Both ends belong to it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TimeRange {
    pub from: Time,
    pub to: Time,
}

impl TimeRange {
    /// The end of a range that lasts as long as its run.
    pub const OPEN_END: Time = Time(u64::MAX / 2);

    /// Returns the range from the start of a run.
    pub fn up_to(to: Time) -> TimeRange {
        TimeRange { from: Time(0), to }
    }

    pub fn length(self) -> Micros {
        Micros(self.to.0.saturating_sub(self.from.0))
    }

    pub fn contains(self, at: Time) -> bool {
        self.from <= at && at <= self.to
    }

    /// Returns the part that is also in `other`; `None` if there is none.
    pub fn within(self, other: TimeRange) -> Option<TimeRange> {
        let common = TimeRange { from: self.from.max(other.from), to: self.to.min(other.to) };
        (common.from <= common.to).then_some(common)
    }
}

/// A period, and what was the case in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span<T> {
    pub time: TimeRange,
    pub what: T,
}

/// Spans in the order of time. The last one may still be open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Spans<T: Clone> {
    pub closed: ChunkedVec<Span<T>>,
    pub open: Option<(Time, T)>,
}

impl<T: Clone> Default for Spans<T> {
    fn default() -> Spans<T> {
        Spans { closed: ChunkedVec::default(), open: None }
    }
}

impl<T: Clone + PartialEq> Spans<T> {
    /// Returns what is the case in the open span.
    pub fn current(&self) -> Option<&T> {
        self.open.as_ref().map(|(_, what)| what)
    }

    /// Notes what is the case from `now` on. `None` leaves a hole. A state that has lasted no time is forgotten.
    pub fn set(&mut self, now: Time, what: Option<T>) {
        if self.current() == what.as_ref() {
            return;
        }
        if let Some((from, what)) = self.open.take().filter(|(from, _)| *from < now) {
            self.closed.push(Span { time: TimeRange { from, to: now }, what });
        }
        let continued =
            self.closed.last().filter(|last| last.time.to == now && Some(&last.what) == what.as_ref());
        let from = continued.map(|last| last.time.from);
        if from.is_some() {
            self.closed.truncate(self.closed.len() - 1);
        }
        self.open = what.map(|what| (from.unwrap_or(now), what));
    }

    /// Returns the spans in a range, cut off at its ends. If they are many, those that end less than `step` after the end of
    /// a returned one are skipped, so that the work depends on the width of a picture, and not on the length of the run.
    pub fn sample(&self, range: TimeRange, step: Micros) -> Vec<Span<T>> {
        let mut sampled = Vec::new();
        let mut position = self.closed.partition_point(|span| span.time.to < range.from);
        let are_many =
            self.closed.get(position + MAX_UNSAMPLED_SPANS).is_some_and(|it| it.time.from <= range.to);
        while let Some(span) = self.closed.get(position)
            && let Some(time) = span.time.within(range)
        {
            sampled.push(Span { time, what: span.what.clone() });
            position += 1;
            let is_skipped = |later: &Span<T>| later.time.to < time.to + step;
            if are_many && self.closed.get(position).is_some_and(is_skipped) {
                position = self.closed.partition_point(is_skipped);
            }
        }
        if let Some((from, what)) = &self.open
            && let Some(time) = (TimeRange { from: *from, to: range.to }).within(range)
        {
            sampled.push(Span { time, what: what.clone() });
        }
        sampled
    }
}
