//! Scrolls the history at slow speeds with one long browser animation, in whole pixels.

use crate::raft::Time;
use crate::ui::base::history_offset::HistoryOffset;
use crate::ui::draw::motion::{Animation, DisplayTime, PlaybackClock};

/// A scroll animation, given by the view now and at a much later time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ScrollAnimation {
    pub(crate) clock: PlaybackClock,
    times: (Time, Time),
    pub(crate) offsets: (HistoryOffset, HistoryOffset),
}

/// The length of the animation in pixels.
const LENGTH: f64 = 1_000.0;
/// The error, in pixels, above which the animation restarts.
const MAX_ERROR: f64 = 1.5;

impl ScrollAnimation {
    /// Extrapolates the scrolling up to the next event. Returns `None` if the history doesn't move.
    pub fn of(at: &DisplayTime) -> Option<ScrollAnimation> {
        let (course, (next, then)) = at.course.zip(at.next)?;
        let way = then.plus(-1.0, at.seen);
        let leaps = LENGTH / way.max_abs();
        let end = Time(at.now.0.saturating_add((leaps * (next - at.now).0 as f64) as u64));
        let from = at.seen.rounded();
        (way.max_abs() > 0.0).then(|| ScrollAnimation {
            clock: course,
            times: (at.now, end),
            offsets: (from, from.plus(leaps, way)),
        })
    }

    /// Returns whether it still matches the view now and at the next event.
    pub fn matches_view(&self, at: &DisplayTime) -> bool {
        let is_there = |now: Time, seen: HistoryOffset| {
            let share = (now.0 as f64 - self.times.0.0 as f64) / (self.times.1 - self.times.0).0 as f64;
            let way = self.offsets.1.plus(-1.0, self.offsets.0);
            share < 1.0 && self.offsets.0.plus(share, way).plus(-1.0, seen).max_abs() < MAX_ERROR
        };
        at.course == Some(self.clock)
            && is_there(at.now, at.seen)
            && at.next.is_some_and(|(next, then)| is_there(next, then))
    }

    /// Returns the animation of a property that depends on the view.
    pub(crate) fn animation(&self, value: impl Fn(HistoryOffset) -> String) -> Animation {
        let values = vec![value(self.offsets.0), value(self.offsets.1)];
        Animation { times: self.times, values, beyond: None, leaps: Some(LENGTH as u32), again: false }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a moment that scrolls one pixel per millisecond.
    fn at(now: u64, playhead: f64, next: u64) -> DisplayTime {
        let clock = PlaybackClock { page: 0.0, run: Time(0), rate: 10.0 };
        let seen = |playhead| HistoryOffset { playhead, shift: 64.0 };
        let then = playhead + (next - now) as f64 / 1_000.0;
        DisplayTime {
            now: Time(now),
            seen: seen(playhead),
            course: Some(clock),
            next: Some((Time(next), seen(then))),
            travelling: None,
        }
    }

    #[test]
    fn scrolling_continues_until_the_view_changes() {
        let scroll = ScrollAnimation::of(&at(1_000, 100.4, 5_000)).unwrap();
        let values = scroll.animation(|seen| seen.playhead.to_string()).values;
        assert_eq!(values, ["100", "1100"], "in whole pixels");
        assert!(scroll.matches_view(&at(5_000, 104.4, 7_000)), "past what happens");
        assert!(!scroll.matches_view(&at(5_000, 90.0, 7_000)), "somebody moved it");
        assert!(!scroll.matches_view(&at(2_000_000, 2_099.4, 2_001_000)), "no farther than it knows");
        let paused = DisplayTime { course: None, ..at(5_000, 104.4, 7_000) };
        assert!(!scroll.matches_view(&paused) && ScrollAnimation::of(&paused).is_none());
    }

    #[test]
    fn a_still_view_does_not_scroll() {
        let moving = at(1_000, 100.0, 5_000);
        let next = moving.next.map(|(next, _)| (next, moving.seen));
        assert_eq!(ScrollAnimation::of(&DisplayTime { next, ..moving }), None);
    }
}
