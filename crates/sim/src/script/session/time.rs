//! Advances a session to a time, by a number of events, or until a condition holds.

use super::{EventCallback, LineRefusal, LineResult, Session, Timed};
use crate::raft::{Micros, Time};
use crate::script::line::{Condition, Line};
use crate::words::format_time;

/// Maximum number of events in one microsecond, as a guard against endless loops.
const MAX_EVENTS_AT_ONCE: u32 = 100_000;

impl Session {
    /// Plays everything up to this time, and advances the clock to it. Fails if time stops advancing.
    pub(super) fn run_to(&mut self, to: Time, observer: &mut EventCallback) -> Result<(), String> {
        while self.checked().cluster.next_at().is_some_and(|at| at <= to) {
            self.step_once(observer)?;
        }
        self.checked_mut().cluster.pass_to(to);
        Ok(())
    }

    /// Plays the next event. Returns false if there is none.
    pub(super) fn step_once(&mut self, observer: &mut EventCallback) -> Result<bool, String> {
        self.check_budget()?;
        let cluster = &self.checked().cluster;
        if cluster.events_now() > MAX_EVENTS_AT_ONCE {
            return Err(format!(
                "time stands still: {MAX_EVENTS_AT_ONCE} events at {}",
                format_time(cluster.now)
            ));
        }
        let event = self.checked_mut().step();
        if let Some(event) = &event {
            self.observe(event, observer);
        }
        Ok(event.is_some())
    }

    pub(super) fn step(&mut self, count: u64, observer: &mut EventCallback) -> LineResult {
        for done in 0..count {
            match self.step_once(observer) {
                Ok(true) => {}
                Ok(false) if done == 0 => return LineResult::Refused(LineRefusal::NothingDue),
                Ok(false) => return LineResult::Done,
                Err(why) => return LineResult::Failed(why),
            }
        }
        LineResult::Done
    }

    pub(super) fn run_until(
        &mut self,
        condition: &Condition,
        within: Micros,
        observer: &mut EventCallback,
    ) -> LineResult {
        let end = self.now() + within;
        loop {
            let Err(found) = self.scene().check(condition) else { return LineResult::Done };
            if self.checked().cluster.next_at().is_none_or(|at| at > end) {
                self.checked_mut().cluster.pass_to(end);
                return LineResult::Failed(format!("{found}, until {}", format_time(end)));
            }
            if let Err(why) = self.step_once(observer) {
                return LineResult::Failed(why);
            }
        }
    }

    /// Advances to a time, or to just after the `nth` event at that time.
    pub(super) fn advance_to(
        &mut self,
        time: Time,
        nth: Option<u32>,
        observer: &mut EventCallback,
    ) -> LineResult {
        if time < self.now() {
            return LineResult::Refused(LineRefusal::Past { now: self.now() });
        }
        let Some(nth) = nth else { return line_result(self.run_to(time, observer)) };
        while self.checked().cluster.next_at().is_some_and(|at| at < time) {
            if let Err(why) = self.step_once(observer) {
                return LineResult::Failed(why);
            }
        }
        self.checked_mut().cluster.pass_to(time);
        loop {
            let cluster = &self.checked().cluster;
            match (cluster.events_now(), cluster.next_at()) {
                (happened, _) if happened == nth => return LineResult::Done,
                (happened, Some(at)) if happened < nth && at == time => {}
                (happened, _) => {
                    return LineResult::Refused(LineRefusal::EventCount { time, happened, asked: nth });
                }
            }
            if let Err(why) = self.step_once(observer) {
                return LineResult::Failed(why);
            }
        }
    }

    pub(super) fn at(
        &mut self,
        time: Time,
        nth: Option<u32>,
        inner: &Line,
        acts: &mut Vec<Timed>,
        observer: &mut EventCallback,
    ) -> LineResult {
        match self.advance_to(time, nth, observer) {
            LineResult::Done => self.finish_line(inner, acts, observer),
            early => early,
        }
    }
}

/// Converts the result of advancing time to the result of a line.
pub(super) fn line_result(done: Result<(), String>) -> LineResult {
    done.map_or_else(LineResult::Failed, |()| LineResult::Done)
}
