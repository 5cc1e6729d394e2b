//! Decides whether the page still reports the harm of a broken guarantee, or only marks that there was some.

use crate::features::story::notes;
use crate::model::activity::Role;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::Time;
use crate::story::last_action::{MAX_STATEMENTS, is_automatic};
use crate::story::{self, Narration, harm};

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
    pub fn of(page: &RunPage) -> Alarm {
        match page.run.timeline.frame().violations.is_empty()
            && !page.run.timeline.frame().cluster.has_lost_committed_entry()
        {
            true => Alarm::None,
            false => judge_harm(page),
        }
    }

    /// Returns whether a saved entry was lost, and that loss is still reported.
    pub(crate) fn reports_loss(self, run: &Run) -> bool {
        let cluster = &run.timeline.frame().cluster;
        matches!(self, Alarm::Since(since) if since <= cluster.committed().lost_at())
            && cluster.has_lost_committed_entry()
    }
}

fn judge_harm(page: &RunPage) -> Alarm {
    let frame = page.run.timeline.frame();
    // A lesson or a story is about its harm, and its statements aren't the visitor's.
    if !matches!(page.role, Role::FreePlay) || notes::are_told(page) || frame.cluster.is_replay() {
        return Alarm::Since(Time(0));
    }
    let harmed_at = harm::find_latest(&frame.cluster, &frame.violations);
    let executed = page.run.timeline.player().executed_statement_count();
    let acts = &page.run.timeline.player().recording().acts;
    let is_action = |nth: &usize| {
        let before = (0..*nth).rev().take(MAX_STATEMENTS).map(|it| (acts[it].at, &acts[it].statement));
        !is_automatic(&frame.cluster, acts[*nth].at, &acts[*nth].statement, &Vec::from_iter(before))
    };
    let mut times = (0..executed).rev().filter(is_action).map(|nth| acts[nth].at).peekable();
    let has_gone_on = times.peek().is_some_and(|at| *at > harmed_at);
    if has_gone_on && page.run.guide.alarm_reopened_at != Some(executed) && !harm::is_ongoing(&frame.cluster)
    {
        return Alarm::Shrunk;
    }
    Alarm::Since(times.find(|at| *at < harmed_at).unwrap_or(Time(0)))
}

/// Describes this moment, without the harm that the page no longer reports.
pub fn narrate(page: &RunPage) -> Narration {
    let (frame, events) = (page.run.timeline.frame(), page.run.timeline.player().events());
    let alarm = Alarm::of(page);
    let has_old_loss = frame.cluster.has_lost_committed_entry() && !alarm.reports_loss(page.run);
    match alarm == Alarm::Shrunk || has_old_loss {
        true => story::narrate_after_harm(&frame.cluster, events),
        false => story::narrate_run(&frame.cluster, &frame.violations, events),
    }
}
