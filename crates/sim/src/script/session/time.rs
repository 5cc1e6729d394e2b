//! Lets the interpreter advance a session: at once, or in parts, so that the page can draw between them.

use super::{EventCallback, LineResult, Session, Timed};
use crate::raft::Time;
use crate::script::interpreter::{Interruption, Target, Verdict, interpret, shorten};
use crate::script::line::{Claim, Condition, Line};
use crate::words::format_time;

/// Maximum number of events in one microsecond, as a guard against endless loops.
const MAX_EVENTS_AT_ONCE: u32 = 100_000;

/// How far a line has come.
#[derive(Clone, Debug)]
pub enum LineProgress {
    Finished(LineResult),
    /// More time has to pass. Give this rest of the line to [`Session::continue_line`].
    Unfinished(Box<Line>),
}

/// A session during one part of a line.
struct Part<'a, 'b> {
    session: &'a mut Session,
    observer: &'a mut EventCallback<'b>,
    events_left: u64,
}

impl Session {
    /// Like [`Session::record`], but stops if the line takes more than `max_events`.
    pub fn begin_line(&mut self, line: &Line, acts: &mut Vec<Timed>, max_events: u64) -> LineProgress {
        self.start_line(line);
        self.continue_line(line.clone(), acts, max_events)
    }

    /// Runs the next part of an unfinished line. The parts together do what the whole line does.
    pub fn continue_line(&mut self, rest: Line, acts: &mut Vec<Timed>, max_events: u64) -> LineProgress {
        let began = self.now();
        if let Some(result) = self.run_part(&rest, acts, &mut |_, _| {}, max_events) {
            return LineProgress::Finished(result);
        }
        LineProgress::Unfinished(Box::new(shorten(rest, self.now() - began, max_events)))
    }

    pub(super) fn finish_line(
        &mut self,
        line: &Line,
        acts: &mut Vec<Timed>,
        observer: &mut EventCallback,
    ) -> LineResult {
        self.run_part(line, acts, observer, u64::MAX).expect("there is no limit")
    }

    /// Runs a line. Returns `None` if it hasn't ended after `max_events`.
    fn run_part(
        &mut self,
        line: &Line,
        acts: &mut Vec<Timed>,
        observer: &mut EventCallback,
        max_events: u64,
    ) -> Option<LineResult> {
        let verdict = interpret(&mut Part { session: self, observer, events_left: max_events }, line);
        let result = match verdict {
            Ok(Verdict::Passed) => LineResult::Done,
            Ok(Verdict::Due(line)) => self.execute(line, acts, observer),
            Ok(Verdict::Held(Condition { claim, negated })) => {
                self.violations_expected += usize::from(matches!(claim, Claim::Violated(_)) && !negated);
                LineResult::Held
            }
            Ok(Verdict::Late(found)) => {
                LineResult::Failed(format!("{found}, until {}", format_time(self.now())))
            }
            Ok(Verdict::Refused(why)) => LineResult::Refused(why),
            Ok(Verdict::NotHeld(why)) | Err(Interruption::Failed(why)) => LineResult::Failed(why),
            Err(Interruption::Paused) => return None,
        };
        if let LineResult::Refused(why) = &result {
            self.deeds.refused = Some(why.to_string());
        }
        Some(result)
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
}

impl Target for Part<'_, '_> {
    fn now(&self) -> Time {
        self.session.now()
    }

    fn events_now(&self) -> u32 {
        self.session.checked().cluster.events_now()
    }

    fn next_at(&self) -> Option<Time> {
        self.session.checked().cluster.next_at()
    }

    fn step(&mut self) -> Result<bool, Interruption> {
        if self.events_left == 0 && self.next_at().is_some() {
            return Err(Interruption::Paused);
        }
        self.events_left = self.events_left.saturating_sub(1);
        self.session.step_once(self.observer).map_err(Interruption::Failed)
    }

    fn pass_to(&mut self, time: Time) {
        self.session.checked_mut().cluster.pass_to(time);
    }

    fn find_mismatch(&mut self, condition: &Condition) -> Result<Option<String>, Interruption> {
        Ok(self.session.scene().check(condition).err())
    }

    fn holds(&mut self, condition: &Condition) -> Result<bool, Interruption> {
        Ok(self.session.scene().holds(condition))
    }
}
