//! Tells the learner when a task has reached a dead end, and why nothing happens while the clock is off.

use crate::lesson::means::default_client;
use crate::ui::state::lesson::place::{Outlook, SolutionState};
use crate::ui::state::lesson::{controls, state_mut};
use crate::ui::state::model::Model;
use crate::ui::state::time::playback::Pause;
use crate::words::language::phrase;

/// Updates the outlook once the step's own playback is over.
pub(super) fn sync_outlook(model: &mut Model, is_over: bool) {
    let is_clock_off = !model.player.checked().cluster.settings.timers;
    if is_clock_off && is_over && model.playback.playing && model.player.next_at().is_none() {
        model.playback.pause(Pause::Waiting);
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
    let at = &model.learning.at;
    let assignment = model.learning.assignment()?;
    let checked = model.player.checked();
    let is_trying = at.shown && at.reached.is_none() && at.solution != SolutionState::Played;
    Some(Outlook {
        dead_end: assignment.why_too_late(checked, at.actions).filter(|_| is_trying),
        controls: controls::list(assignment, &checked.cluster),
        has_slow_writes: controls::has_slow_writes(&checked.cluster),
        client: Some(default_client(assignment.solution, &checked.cluster)),
        ..Outlook::default()
    })
}
