//! Lets the interpreter of scripts run a typed `run`, `at`, `step` or `expect` on the timeline.

use crate::base::clock;
use crate::features::commands;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::raft::Time;
use crate::recording::Moment;
use crate::script::interpreter::{Interruption, Target, Verdict, interpret};
use crate::script::line::Condition;
use crate::script::{Line, LineRefusal};
use crate::timeline::last_statement::MAX_STATEMENT_EVENTS;
use crate::timeline::{self, Timeline};
use crate::words::language::phrase;

/// The run during one line. Waiting commands run as soon as they are due.
struct Playhead<'a, 'b> {
    run: &'a mut Run,
    role: &'a mut Role,
    cx: &'a mut Context<'b>,
    events_left: u64,
    /// Whether the line only goes to a time, so that a long way may take several frames.
    may_arrive_later: bool,
    /// What the latest check of a condition has found instead; `None` if it held, or if there was none.
    mismatch: Option<String>,
}

/// What is left of a line after its time has passed.
pub(super) enum Rest<'a> {
    Nothing,
    /// It was an expectation that holds.
    Held,
    /// This has to run now.
    Due(&'a Line),
}

/// Lets the time pass that a line asks for, and checks its condition.
///
/// # Errors
///
/// If the line is refused, or its condition doesn't hold.
pub(super) fn pass<'a>(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    line: &'a Line,
) -> Result<Rest<'a>, String> {
    if matches!(line, Line::Step(_)) {
        run.timeline.pause_to_look();
    }
    let may_arrive_later = matches!(line, Line::Run(_) | Line::At { nth: None, line: None, .. });
    let (verdict, mismatch) = timeline::jump(run, |run| {
        let events_left = MAX_STATEMENT_EVENTS;
        let mut playhead = Playhead { run, role, cx, events_left, may_arrive_later, mismatch: None };
        let verdict = interpret(&mut playhead, line);
        if matches!(line, Line::RunUntil { .. }) {
            playhead.run.timeline.expire_caption();
        }
        (verdict, playhead.mismatch)
    });
    match (verdict, mismatch) {
        (Ok(Verdict::Passed), _) => Ok(Rest::Nothing),
        (Err(Interruption::Paused), None) => {
            Err(phrase!("console.many_events", n = MAX_STATEMENT_EVENTS).to_string())
        }
        (Ok(Verdict::Held(_)), _) => Ok(Rest::Held),
        (Ok(Verdict::Due(line)), _) => Ok(Rest::Due(line)),
        (Ok(Verdict::NotHeld(found)), _) => Err(phrase!("console.fails", found = found).to_string()),
        (Ok(Verdict::Late(found)), _) | (Err(Interruption::Paused), Some(found)) => {
            Err(phrase!("console.late", found = found).to_string())
        }
        (Err(Interruption::Failed(why)), _) => Err(why),
        (Ok(Verdict::Refused(refusal)), _) => {
            let why = match (refusal, line) {
                // Unlike a script, the page can go back.
                (LineRefusal::Past { .. }, Line::At { time, .. }) => {
                    phrase!("console.past", time = clock::seconds(*time)).to_string()
                }
                (other, _) => other.to_string(),
            };
            run.commands.last_statement.refused = Some(why.clone());
            Err(why)
        }
    }
}

/// Lets time pass until this moment, and runs the waiting commands on the way.
pub(crate) fn go_to(run: &mut Run, role: &mut Role, cx: &mut Context, time: Time) {
    timeline::jump(run, |run| {
        commands::release_until(run, role, cx, time);
        run.timeline.expire_caption();
        run.timeline.seek_towards(Moment::end_of(time));
    });
}

/// Goes to an exact moment, which may be later than anything that the run has reached.
pub(crate) fn move_to(timeline: &mut Timeline, moment: Moment) {
    timeline.expire_caption();
    timeline.move_to(moment);
    // Only this extends the timeline beyond the latest event.
    if timeline.player().moment().after.is_none() {
        timeline.play_until(moment.at);
    }
}

impl Target for Playhead<'_, '_> {
    fn now(&self) -> Time {
        self.run.timeline.seek_goal().unwrap_or(self.run.timeline.player().now())
    }

    fn events_now(&self) -> u32 {
        self.run.timeline.player().time_and_event_count().1
    }

    fn next_at(&self) -> Option<Time> {
        self.run.timeline.player().next_at()
    }

    fn step(&mut self) -> Result<bool, Interruption> {
        self.events_left = self.events_left.checked_sub(1).ok_or(Interruption::Paused)?;

        let has_played = self.run.timeline.play_event();
        commands::release_during_jump(self.run, self.role, self.cx);
        Ok(has_played)
    }

    fn pass_to(&mut self, time: Time) {
        move_to(&mut self.run.timeline, Moment { at: time, after: Some(0) });
    }

    fn find_mismatch(&mut self, condition: &Condition) -> Result<Option<String>, Interruption> {
        self.mismatch = self.run.commands.last_statement.check(self.run.timeline.player(), condition).err();
        Ok(self.mismatch.clone())
    }

    fn run_to(&mut self, time: Time) -> Result<(), Interruption> {
        go_to(self.run, self.role, self.cx, time);
        if self.may_arrive_later {
            return Ok(());
        }
        self.run.timeline.complete_seek();
        match self.run.timeline.seek_goal() {
            Some(_) => Err(Interruption::Failed(phrase!("console.far").to_string())),
            None => Ok(()),
        }
    }
}
