//! Tells the learner when a task has reached a dead end, and why nothing happens while the clock is off.

use crate::lesson::attempt::{Attempt, DeadEnd};
use crate::lesson::means::default_client;
use crate::sim::statement::Statement;
use crate::ui::state::lesson::place::{Outlook, SolutionState};
use crate::ui::state::lesson::state_mut;
use crate::ui::state::model::Model;
use crate::words::language::phrase;

/// Updates the outlook once the step's own playback is over.
pub(super) fn sync_outlook(model: &mut Model, is_over: bool) {
    let is_clock_off = !model.player.checked().cluster.settings.timers;
    if is_clock_off && is_over && model.playback.playing && model.player.next_at().is_none() {
        model.playback.playing = false;
        model.telling.remark(model.now, phrase!("clock.off").to_string());
    }
    let outlook = Outlook { is_clock_off, ..assess(model).unwrap_or_default() };
    if model.learning.at.outlook != outlook {
        state_mut(model).at.outlook = outlook;
    }
}

/// Returns `None` outside a task.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn assess(model: &Model) -> Option<Outlook> {
    let (at, player) = (&model.learning.at, &model.player);
    let (assignment, checked) = (model.learning.assignment()?, player.checked());
    let moment = Some((player.edition(), player.time_and_event_count()));
    if at.outlook.tried_at == moment && at.reached.is_none() {
        return Some(at.outlook.clone());
    }
    let client = Some(default_client(assignment.solution, &checked.cluster));
    let mut outlook = Outlook { client, ..Outlook::default() };
    if !at.shown || at.reached.is_some() || at.solution == SolutionState::Played {
        return Some(outlook);
    }
    // In the past, later statements are still to come.
    let acts = &player.recording().acts;
    let is_present = player.executed_statement_count() == acts.len();
    if model.playback.playing || !is_present {
        // Trying the solution takes too long for every frame.
        outlook.dead_end = assignment.why_too_late(checked, at.actions).map(DeadEnd::TooLate);
    } else {
        let asker = (0..acts.len()).rev().find_map(|position| match acts[position].statement {
            Statement::Ask { client, .. } => Some(client),
            _ => None,
        });
        outlook.dead_end = Attempt::new(assignment, checked.clone(), asker, at.actions).find_dead_end();
        outlook.tried_at = moment;
    }
    Some(outlook)
}
