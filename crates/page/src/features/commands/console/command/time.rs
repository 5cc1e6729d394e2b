//! Lets the interpreter of scripts run a typed `run`, `at`, `step` or `expect` on the timeline.

use crate::base::clock;
use crate::features::commands;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::raft::Time;
use crate::recording::{Moment, Player};
use crate::script::condition::Scene;
use crate::script::interpreter::{Interruption, Target, Verdict, interpret, shorten};
use crate::script::line::Condition;
use crate::script::{Line, LineRefusal};
use crate::sim::statement::Statement;
use crate::timeline::job::Slice;
use crate::timeline::last_statement::KnownEffects;
use crate::timeline::{self, Timeline};
use crate::words::language::phrase;

/// The run during one slice of a line. Waiting commands run as soon as they are due.
struct Playhead<'a, 'b> {
    run: &'a mut Run,
    role: &'a mut Role,
    cx: &'a mut Context<'b>,
    slice: Slice,
    /// Whether the line only goes to a time, so that a seek may do the rest.
    may_arrive_later: bool,
    effects: &'a mut KnownEffects,
}

/// What is left of a line after a slice of its time has passed.
pub(super) enum Rest<'a> {
    Nothing,
    /// It was an expectation that holds.
    Held,
    /// This has to run now.
    Due(&'a Line),
    /// More time has to pass, as this line says.
    Unfinished(Line),
}

/// Lets the time pass that a line asks for, as far as the slice reaches, and checks its condition.
///
/// # Errors
///
/// If the line is refused, or its condition doesn't hold.
pub(super) fn pass<'a>(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    line: &'a Line,
    slice: Slice,
    effects: &mut KnownEffects,
) -> Result<Rest<'a>, String> {
    if matches!(line, Line::Step(_)) {
        run.timeline.pause_to_look();
    }
    let may_arrive_later = matches!(line, Line::Run(_) | Line::At { nth: None, line: None, .. });
    let (verdict, elapsed, played) = timeline::jump(run, |run| {
        let mut playhead = Playhead { run, role, cx, slice, may_arrive_later, effects };
        let began = playhead.now();
        let verdict = interpret(&mut playhead, line);
        if matches!(line, Line::RunUntil { .. }) {
            playhead.run.timeline.expire_caption();
        }
        (verdict, playhead.now() - began, playhead.slice.played())
    });
    match verdict {
        Ok(Verdict::Passed) => Ok(Rest::Nothing),
        Ok(Verdict::Held(_)) => Ok(Rest::Held),
        Ok(Verdict::Due(line)) => Ok(Rest::Due(line)),
        Err(Interruption::Paused) => Ok(Rest::Unfinished(shorten(line.clone(), elapsed, played.into()))),
        Ok(Verdict::NotHeld(found)) => Err(phrase!("console.fails", found = found).to_string()),
        Ok(Verdict::Late(found)) => Err(phrase!("console.late", found = found).to_string()),
        Err(Interruption::Failed(why)) => Err(why),
        Ok(Verdict::Refused(refusal)) => {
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

/// Returns the time by which the rest of a line ends.
pub(super) fn find_limit(rest: &Line, now: Time) -> Time {
    match rest {
        Line::Run(span) | Line::RunUntil { within: Some(span), .. } => now + *span,
        Line::At { time, .. } => *time,
        _ => now,
    }
}

/// Returns the time and its number of events after the statement of an `at` line, which is about to run.
pub(super) fn find_end_of_statements(player: &Player, statements: &[Statement]) -> (Time, u32) {
    let mut cluster = player.checked().cluster.clone();
    match statements {
        // A `settle` can cause any number of events. Every other statement causes one.
        [settle @ Statement::Settle(_)] if cluster.act(settle).is_ok() => (cluster.now, cluster.events_now()),
        _ => (cluster.now, cluster.events_now() + 1),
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

impl Playhead<'_, '_> {
    /// Pays for one event, or pauses the line if the slice has ended.
    fn count_event(&mut self) -> Result<(), Interruption> {
        if self.slice.take(1) == 0 { Err(Interruption::Paused) } else { Ok(()) }
    }

    fn update_scene(&mut self, condition: &Condition) -> Scene<'_> {
        self.effects.update_scene(
            self.run.timeline.player(),
            condition,
            self.run.commands.last_statement.asker,
        )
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
        self.count_event()?;
        let has_played = self.run.timeline.play_event();
        commands::release_during_jump(self.run, self.role, self.cx);
        Ok(has_played)
    }

    fn pass_to(&mut self, time: Time) {
        move_to(&mut self.run.timeline, Moment { at: time, after: Some(0) });
    }

    fn find_mismatch(&mut self, condition: &Condition) -> Result<Option<String>, Interruption> {
        Ok(self.update_scene(condition).check(condition).err())
    }

    fn holds(&mut self, condition: &Condition) -> Result<bool, Interruption> {
        Ok(self.update_scene(condition).holds(condition))
    }

    fn run_to(&mut self, time: Time) -> Result<(), Interruption> {
        while commands::play_for_queue(self.run, self.role, self.cx, time) {
            self.count_event()?;
        }
        while !self.may_arrive_later && !self.run.timeline.play_towards(time, 1) {
            self.count_event()?;
        }
        go_to(self.run, self.role, self.cx, time);
        Ok(())
    }
}
