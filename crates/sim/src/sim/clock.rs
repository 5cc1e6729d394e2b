//! A server's local clock, which may run fast or slow.

use super::share::Share;
use crate::raft::{Micros, Time};

/// A clock with its own offset and rate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clock {
    /// Its speed relative to simulation time; never zero.
    pub rate: Share,
    since: Time,
    local_time_at_change: Time,
}

const NORMAL_RATE: u128 = 1_000_000;

impl Clock {
    /// Creates a clock that matches simulation time.
    pub fn new() -> Clock {
        Clock { rate: Share(NORMAL_RATE as u32), since: Time(0), local_time_at_change: Time(0) }
    }

    /// Converts simulation time to this clock's time.
    pub(crate) fn local_time(&self, now: Time) -> Time {
        let passed = u128::from((now - self.since).0) * u128::from(self.rate.0) / NORMAL_RATE;
        Time(self.local_time_at_change.0.saturating_add(passed as u64))
    }

    /// Returns the earliest simulation time at which this clock shows at least `time`.
    pub fn simulation_time(&self, time: Time) -> Time {
        let passed = u128::from((time - self.local_time_at_change).0) * NORMAL_RATE;
        let passed = passed.div_ceil(u128::from(self.rate.0));
        Time(self.since.0.saturating_add(u64::try_from(passed).unwrap_or(u64::MAX)))
    }

    /// Moves the clock forward or back, but not below zero.
    pub fn jump(&mut self, by: Micros, back: bool, now: Time) {
        let shown = self.local_time(now);
        self.local_time_at_change = if back { Time(shown.0.saturating_sub(by.0)) } else { shown + by };
        self.since = now;
    }

    /// Returns whether its latest change was at this simulation time, and left it at zero.
    pub fn was_set_to_zero(&self, at: Time) -> bool {
        self.since == at && self.local_time_at_change == Time(0)
    }

    /// Changes the rate from now on.
    pub(crate) fn set_rate(&mut self, rate: Share, now: Time) {
        self.local_time_at_change = self.local_time(now);
        self.since = now;
        self.rate = Share(rate.0.max(1));
    }
}

impl Default for Clock {
    fn default() -> Clock {
        Clock::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_keeps_running_after_a_jump() {
        let mut clock = Clock::new();
        clock.jump(Micros(500), false, Time(1_000));
        assert_eq!(
            (clock.local_time(Time(1_000)), clock.simulation_time(Time(1_700))),
            (Time(1_500), Time(1_200))
        );
        clock.jump(Micros(1_000), true, Time(1_100));
        assert_eq!(
            (clock.local_time(Time(1_100)), clock.simulation_time(Time(700))),
            (Time(600), Time(1_200))
        );
        clock.jump(Micros(9_000), true, Time(1_100));
        assert_eq!(clock.local_time(Time(1_200)), Time(100));
    }

    #[test]
    fn a_local_deadline_maps_to_the_earliest_simulation_time() {
        for rate in [1, 333_333, 500_000, 999_999, 1_000_000, 1_000_001, 7_000_000] {
            let mut clock = Clock::new();
            clock.set_rate(Share(rate), Time(1_000));
            for time in [1_000, 1_001, 150_123, 9_999_999] {
                let moment = clock.simulation_time(Time(time));
                assert!(clock.local_time(moment) >= Time(time));
                assert!(moment == Time(1_000) || clock.local_time(Time(moment.0 - 1)) < Time(time));
            }
        }
    }
}
