//! Decides whether the page still reports the harm of a broken guarantee, or only marks that there was some.

use crate::model::Model;
use crate::model::activity::Activity;
use crate::raft::Time;
use crate::story::last_action::{MAX_STATEMENTS, is_automatic};
use crate::story::{self, Narration, harm};
use crate::time::notes;

/// How the page shows harm.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Alarm {
    /// No guarantee is broken, and no saved entry is lost.
    None,
    /// The red line reports the harm that was done at this time or later.
    Since(Time),
    /// The harm is over and the visitor has gone on, so the red line is only a mark that reopens it.
    Shrunk,
}

impl Alarm {
    pub fn of(model: &Model) -> Alarm {
        match model.run.frame.violations.is_empty() && !model.run.frame.cluster.has_lost_committed_entry() {
            true => Alarm::None,
            false => judge_harm(model),
        }
    }

    /// Returns whether a saved entry was lost, and that loss is still reported.
    pub fn reports_loss(self, model: &Model) -> bool {
        let cluster = &model.run.frame.cluster;
        matches!(self, Alarm::Since(since) if since <= cluster.committed().lost_at())
            && cluster.has_lost_committed_entry()
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn judge_harm(model: &Model) -> Alarm {
    let frame = &model.run.frame;
    // A lesson or a story is about its harm, and its statements aren't the visitor's.
    if model.activity() != Activity::FreePlay || notes::are_told(model) || frame.cluster.is_replay() {
        return Alarm::Since(Time(0));
    }
    let harmed_at = harm::find_latest(&frame.cluster, &frame.violations);
    let executed = model.run.player.executed_statement_count();
    let acts = &model.run.player.recording().acts;
    let is_action = |nth: &usize| {
        let before = (0..*nth).rev().take(MAX_STATEMENTS).map(|it| (acts[it].at, &acts[it].statement));
        !is_automatic(&frame.cluster, acts[*nth].at, &acts[*nth].statement, &Vec::from_iter(before))
    };
    let mut times = (0..executed).rev().filter(is_action).map(|nth| acts[nth].at).peekable();
    let has_gone_on = times.peek().is_some_and(|at| *at > harmed_at);
    if has_gone_on && model.run.guide.alarm_reopened_at != Some(executed) && !harm::is_ongoing(&frame.cluster)
    {
        return Alarm::Shrunk;
    }
    Alarm::Since(times.find(|at| *at < harmed_at).unwrap_or(Time(0)))
}

/// Describes this moment, without the harm that the page no longer reports.
pub fn narrate(model: &Model) -> Narration {
    let (frame, events) = (&model.run.frame, model.run.player.events());
    let alarm = Alarm::of(model);
    let has_old_loss = frame.cluster.has_lost_committed_entry() && !alarm.reports_loss(model);
    match alarm == Alarm::Shrunk || has_old_loss {
        true => story::narrate_after_harm(&frame.cluster, events),
        false => story::narrate_run(&frame.cluster, &frame.violations, events),
    }
}
