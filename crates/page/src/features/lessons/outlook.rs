//! Tells the learner when a task has reached a dead end, and why nothing happens while the clock is off.

use std::rc::Rc;

use crate::features::lessons::controls;
use crate::features::lessons::place::{Outlook, SolutionState};
use crate::features::lessons::state::LessonState;
use crate::lesson::means::default_client;
use crate::recording::Player;
use crate::script::settings;
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// Updates the outlook once the step's own playback is over.
pub(super) fn sync_outlook(timeline: &mut Timeline, lesson: &mut Rc<LessonState>, is_over: bool) {
    let is_clock_off = !timeline.player().checked().cluster.settings.timers;
    if is_clock_off && is_over && timeline.playback().playing && timeline.player().next_at().is_none() {
        timeline.playback_mut().pause(Pause::Waiting);
        timeline.remark(phrase!("clock.off").to_string());
    }
    let outlook = Outlook { is_clock_off, ..assess(timeline.player(), lesson).unwrap_or_default() };
    if lesson.at.outlook != outlook {
        Rc::make_mut(lesson).at.outlook = outlook;
    }
}

/// Returns `None` outside a task.
fn assess(player: &Player, lesson: &LessonState) -> Option<Outlook> {
    let at = &lesson.at;
    let assignment = lesson.assignment()?;
    let checked = player.checked();
    let is_trying = at.shown && at.reached.is_none() && at.solution != SolutionState::Played;
    Some(Outlook {
        dead_end: assignment.why_too_late(checked, at.actions).filter(|_| is_trying),
        controls: controls::list(assignment, &checked.cluster),
        settings: settings::all(&checked.cluster.settings).to_vec(),
        has_slow_writes: controls::has_slow_writes(&checked.cluster),
        client: Some(default_client(assignment.solution, &checked.cluster)),
        ..Outlook::default()
    })
}
