//! Finds what a teacher should know about a valid result code: today's challenge wouldn't accept its actions.
//!
//! A code stays valid when its challenge gets a new goal or a stricter `do` block, so that nobody loses a mark they earned.

use crate::lesson::attempt::MAX_WAIT;
use crate::lesson::challenge::MAX_ATTEMPT_EVENTS;
use crate::lesson::code::Code;
use crate::lesson::verdict::Confirmed;
use crate::lesson::{Challenge, Means, Stage};
use crate::raft::{Micros, Time};
use crate::recording::Timed;
use crate::slices::pause_after;
use crate::words::language::{Phrase, phrase};

/// How often the goal is checked while time passes.
const CHECK_INTERVAL: Micros = Micros::millis(2);

/// Why today's lesson or challenge wouldn't give a valid code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Concern {
    /// The code is for an earlier edition, and its actions miss today's goal.
    MissedGoal,
    /// The code has this statement, which today's challenge forbids.
    BrokenLimit(String),
    /// The code is for an edition of a lesson with other questions or tasks.
    OtherExercises,
}

impl Concern {
    /// Compares a confirmed code with today's edition of its challenge, which is the first of `editions` with its name.
    pub async fn find<'a>(
        mut editions: impl Iterator<Item = (&'a Challenge, &'a Means)>,
        code: &str,
        confirmed: &Confirmed,
    ) -> Option<Concern> {
        let code = Code::read(code).ok()?;
        let (today, means) = editions.find(|(challenge, _)| challenge.id == code.challenge)?;
        for Timed { statement, .. } in &code.acts {
            if means.check_allowed(statement).and_then(|()| today.check_allowed(statement)).is_err() {
                return Some(Concern::BrokenLimit(statement.to_string()));
            }
        }
        (!code.is_for(today) && !reaches_goal(today, &code, confirmed.grade.took).await)
            .then_some(Concern::MissedGoal)
    }

    pub fn describe(&self, title: &str) -> Phrase {
        let title = title.to_owned();
        match self {
            Concern::MissedGoal => phrase!("codes.remark.goal", title = title),
            Concern::OtherExercises => phrase!("codes.remark.exercises", title = title),
            Concern::BrokenLimit(line) => phrase!("codes.remark.limit", title = title, line = line.clone()),
        }
    }
}

/// Returns whether the actions of a code for another edition reach a challenge's goal at any moment. The code ends where its
/// own goal was reached, so time runs on for a while, as it would on the page.
async fn reaches_goal(challenge: &Challenge, code: &Code, took: Micros) -> bool {
    let (challenge, acts) = &code.prepare(challenge);
    if let Ok((mut stage, _)) = challenge.play_in_slices(acts, code.end).await
        && challenge.check_goals(&mut stage).is_ok()
    {
        return true;
    }
    let mut stage = Stage::default();
    stage.play(&challenge.start);
    stage.max_events = Some(MAX_ATTEMPT_EVENTS);
    let (begin, _) = stage.now();
    let own_begin = code.end.0.0.saturating_sub(took.0);
    let shift = |at: Time| begin + Micros(at.0.saturating_sub(own_begin));
    for act in acts {
        if wait_for_goal(challenge, &mut stage, shift(act.at)).await {
            return true;
        }
        // After another start, the action's exact moment may not exist. A refused action changes nothing.
        let _ = stage.advance_to(shift(act.at), act.nth).await;
        let (at, nth) = stage.now();
        let _ = stage.act(&Timed::new(at, nth, act.statement.clone())).await;
    }
    wait_for_goal(challenge, &mut stage, shift(code.end.0) + MAX_WAIT).await
}

/// Lets time pass until shortly before `end`. Returns whether the goal holds on the way.
async fn wait_for_goal(challenge: &Challenge, stage: &mut Stage, end: Time) -> bool {
    let (mut now, _) = stage.now();
    while challenge.check_goals(stage).is_err() {
        pause_after((now.0 / CHECK_INTERVAL.0) as usize).await;
        now = now + CHECK_INTERVAL;
        if now >= end || stage.advance_to(now, 0).await.is_err() {
            return false;
        }
    }
    true
}
