//! Carries out a press whose stop was too far away to be found at once.

use crate::model::Model;
use crate::model::time::stop_search::{PressKind, WaitingPress};

/// Repeats the press, which searches for one more frame. Playing, seeking or changing the run cancels the press.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn repeat(model: &mut Model) {
    let is_cancelled = model.run.playback.playing || model.run.goal.is_some();
    model.run.guide.waiting_press.take_if(|press| is_cancelled || !press.search.is_for(&model.run.player));
    let Some(WaitingPress { search, kind }) = &model.run.guide.waiting_press else { return };
    let direction = search.direction;
    match kind {
        PressKind::Story => super::go(model, direction),
        PressKind::TurningPoint => model.run.go_to_turning_point(direction),
    }
}
