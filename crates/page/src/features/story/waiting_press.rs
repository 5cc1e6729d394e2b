//! Carries out a press whose stop was too far away to be found at once.

use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::timeline::job::Job;
use crate::timeline::stop_search::PressKind;

/// Repeats the press, which searches for one more frame. Playing, seeking or changing the run cancels the press.
pub fn repeat(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let Some(Job::FindStop(press)) = run.timeline.job() else { return };
    if run.timeline.playback().playing || !press.search.is_for(run.timeline.player()) {
        run.timeline.set_job(None);
        return;
    }
    let direction = press.search.direction;
    match press.kind {
        PressKind::Story => super::go(run, role, cx, direction),
        PressKind::TurningPoint => run.timeline.go_to_turning_point(direction),
    }
}
