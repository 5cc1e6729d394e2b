//! Scrolls the history at slow speeds with one long browser animation, in whole pixels.

use crate::raft::Time;
use crate::ui::base::seen::Seen;
use crate::ui::draw::motion::{At, Course, Journey};

/// A scroll animation, given by the view now and at a much later time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Glide {
    pub(crate) course: Course,
    times: (Time, Time),
    pub(crate) ends: (Seen, Seen),
}

/// The length of the animation in pixels.
const LENGTH: f64 = 1_000.0;
/// The error, in pixels, above which the animation restarts.
const MAX_ERROR: f64 = 1.5;

impl Glide {
    /// Extrapolates the scrolling up to the next event. Returns `None` if the history doesn't move.
    pub fn of(at: &At) -> Option<Glide> {
        let (course, (next, then)) = at.course.zip(at.next)?;
        let way = then.plus(-1.0, at.seen);
        let leaps = LENGTH / way.most();
        let end = Time(at.now.0.saturating_add((leaps * (next - at.now).0 as f64) as u64));
        let from = at.seen.whole();
        (way.most() > 0.0).then(|| Glide {
            course,
            times: (at.now, end),
            ends: (from, from.plus(leaps, way)),
        })
    }

    /// Returns whether it still matches the view now and at the next event.
    pub fn leads(&self, at: &At) -> bool {
        let is_there = |now: Time, seen: Seen| {
            let share = (now.0 as f64 - self.times.0.0 as f64) / (self.times.1 - self.times.0).0 as f64;
            let way = self.ends.1.plus(-1.0, self.ends.0);
            share < 1.0 && self.ends.0.plus(share, way).plus(-1.0, seen).most() < MAX_ERROR
        };
        at.course == Some(self.course)
            && is_there(at.now, at.seen)
            && at.next.is_some_and(|(next, then)| is_there(next, then))
    }

    /// Returns the animation of a property that depends on the view.
    pub(crate) fn journey(&self, value: impl Fn(Seen) -> String) -> Journey {
        let values = vec![value(self.ends.0), value(self.ends.1)];
        Journey { times: self.times, values, beyond: None, leaps: Some(LENGTH as u32), again: false }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a moment that scrolls one pixel per millisecond.
    fn at(now: u64, playhead: f64, next: u64) -> At {
        let course = Course { page: 0.0, run: Time(0), rate: 10.0 };
        let seen = |playhead| Seen { playhead, shift: 64.0 };
        let then = playhead + (next - now) as f64 / 1_000.0;
        At {
            now: Time(now),
            seen: seen(playhead),
            course: Some(course),
            next: Some((Time(next), seen(then))),
            travelling: None,
        }
    }

    #[test]
    fn it_glides_on_until_something_else_is_to_be_seen() {
        let glide = Glide::of(&at(1_000, 100.4, 5_000)).unwrap();
        let values = glide.journey(|seen| seen.playhead.to_string()).values;
        assert_eq!(values, ["100", "1100"], "in whole pixels");
        assert!(glide.leads(&at(5_000, 104.4, 7_000)), "past what happens");
        assert!(!glide.leads(&at(5_000, 90.0, 7_000)), "somebody moved it");
        assert!(!glide.leads(&at(2_000_000, 2_099.4, 2_001_000)), "no farther than it knows");
        let paused = At { course: None, ..at(5_000, 104.4, 7_000) };
        assert!(!glide.leads(&paused) && Glide::of(&paused).is_none());
    }

    #[test]
    fn what_stands_glides_nowhere() {
        let moving = at(1_000, 100.0, 5_000);
        let next = moving.next.map(|(next, _)| (next, moving.seen));
        assert_eq!(Glide::of(&At { next, ..moving }), None);
    }
}
