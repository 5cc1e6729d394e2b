//! Defines what `run`, `at`, `step` and `expect` do.
//!
//! Scripts, the prompt, lessons and the page's command line all call [`interpret`]. Each implements [`Target`], which
//! only says how to play one event there. The caller runs statements and set-up lines itself.

use super::line::{Condition, DEFAULT_TIME_LIMIT, Line};
use super::session::LineRefusal;
use crate::raft::{Micros, Time};

/// A run in which lines let time pass.
pub trait Target {
    fn now(&self) -> Time;

    /// Returns the number of events that have happened at the current time.
    fn events_now(&self) -> u32;

    /// Returns the time of the next event; `None` if nothing is due.
    fn next_at(&self) -> Option<Time>;

    /// Plays the next event. Returns false if there is none.
    fn step(&mut self) -> Result<bool, Interruption>;

    /// Advances the clock to a later time, and plays no event. None is due before that time.
    fn pass_to(&mut self, time: Time);

    /// Checks a condition. Returns what was found instead; `None` if it holds.
    fn find_mismatch(&mut self, condition: &Condition) -> Result<Option<String>, Interruption>;

    /// Returns whether a condition is known to hold. A wait asks this after every event, so a target that has a faster way
    /// should replace it.
    fn holds(&mut self, condition: &Condition) -> Result<bool, Interruption> {
        Ok(self.find_mismatch(condition)?.is_none())
    }

    /// Plays all events up to a time, and advances the clock to it. A target that has a faster way may replace this.
    fn run_to(&mut self, time: Time) -> Result<(), Interruption> {
        while self.next_at().is_some_and(|at| at <= time) {
            self.step()?;
        }
        self.pass_to(time);
        Ok(())
    }
}

/// Why a target has stopped in the middle of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Interruption {
    /// It plays no more events for now.
    Paused,
    /// It can't go on, for this reason.
    Failed(String),
}

/// What a line has come to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict<'a> {
    /// The time has passed.
    Passed,
    /// The caller has to run this now: the statement of an `at`, or a line that is not about time.
    Due(&'a Line),
    /// This expectation holds.
    Held(&'a Condition),
    /// The expectation doesn't hold, and this was found instead.
    NotHeld(String),
    /// The condition of `run until` still didn't hold at the limit, where the clock is now. This was found instead.
    Late(String),
    Refused(LineRefusal),
}

/// Lets the time pass that a line asks for, and checks its condition.
///
/// # Errors
/// If the target has stopped. The events up to there have happened.
pub fn interpret<'a>(target: &mut dyn Target, line: &'a Line) -> Result<Verdict<'a>, Interruption> {
    match line {
        Line::Run(span) => target.run_to(target.now() + *span).map(|()| Verdict::Passed),
        Line::RunUntil { condition, within } => {
            run_until(target, condition, within.unwrap_or(DEFAULT_TIME_LIMIT))
        }
        Line::Step(count) => step(target, *count),
        Line::At { time, nth, line } => match (advance_to(target, *time, *nth)?, line) {
            (Verdict::Passed, Some(line)) => interpret(target, line),
            (verdict, _) => Ok(verdict),
        },
        Line::Expect(condition) => {
            Ok(target.find_mismatch(condition)?.map_or(Verdict::Held(condition), Verdict::NotHeld))
        }
        Line::Act(_)
        | Line::Cluster(_)
        | Line::Seed(_)
        | Line::Given(_)
        | Line::Saved(_)
        | Line::Case(_)
        | Line::Help(_) => Ok(Verdict::Due(line)),
    }
}

/// Returns what is left of a line that was paused after this time and this number of events.
pub fn shorten(mut line: Line, elapsed: Micros, events: u64) -> Line {
    if let Line::Run(span) = &mut line {
        *span = Micros(span.0 - elapsed.0);
    } else if let Line::RunUntil { within, .. } = &mut line {
        *within = Some(Micros(within.unwrap_or(DEFAULT_TIME_LIMIT).0 - elapsed.0));
    } else if let Line::Step(count) = &mut line {
        *count -= events;
    }
    line
}

fn run_until(
    target: &mut dyn Target,
    condition: &Condition,
    within: Micros,
) -> Result<Verdict<'static>, Interruption> {
    let end = target.now() + within;
    while !target.holds(condition)? {
        if target.next_at().is_none_or(|at| at > end) {
            let Some(found) = target.find_mismatch(condition)? else { break };
            target.run_to(end)?;
            return Ok(Verdict::Late(found));
        }
        target.step()?;
    }
    Ok(Verdict::Passed)
}

fn step(target: &mut dyn Target, count: u64) -> Result<Verdict<'static>, Interruption> {
    for played in 0..count {
        if !target.step()? {
            return Ok(if played == 0 { Verdict::Refused(LineRefusal::NothingDue) } else { Verdict::Passed });
        }
    }
    Ok(Verdict::Passed)
}

/// Advances to the end of a time, or to just after the `nth` event at that time.
fn advance_to(
    target: &mut dyn Target,
    time: Time,
    nth: Option<u32>,
) -> Result<Verdict<'static>, Interruption> {
    let now = target.now();
    if time < now {
        return Ok(Verdict::Refused(LineRefusal::Past { now }));
    }
    let Some(asked) = nth else { return target.run_to(time).map(|()| Verdict::Passed) };
    if now < time {
        target.run_to(Time(time.0 - 1))?;
        target.pass_to(time);
    }
    while target.events_now() < asked && target.next_at() == Some(time) {
        target.step()?;
    }
    Ok(match target.events_now() {
        happened if happened == asked => Verdict::Passed,
        happened => Verdict::Refused(LineRefusal::EventCount { time, happened, asked }),
    })
}
