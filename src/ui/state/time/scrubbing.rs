//! Applies pressing, dragging and zooming to the history.

use crate::raft::Time;
use crate::sim::event::EventId;
use crate::ui::state::model::Model;
use crate::ui::state::time::seek::{continue_seek, sync_with_player};

/// How far the pointer must move before a press becomes a drag, in pixels.
const DRAG_THRESHOLD: f64 = 4.0;

/// Multiplies the visible duration by `factor`.
pub(crate) fn zoom(model: &mut Model, factor: f64, x: Option<f64>) {
    model.pointed = None;
    model.window.zoom(factor, x, model.now, model.latest);
}

/// Scrolls the history to the right by `pixels`.
pub(crate) fn pan(model: &mut Model, pixels: f64) {
    model.pointed = None;
    model.window.pan(pixels, model.now);
}

/// Centres the history on a fraction of the run, from 0 to 1.
pub(crate) fn center_on(model: &mut Model, fraction: f64) {
    model.pointed = None;
    model.window.center(fraction, model.now, model.latest);
}

/// Toggles between the whole run and the default zoom.
pub(crate) fn toggle_whole_run(model: &mut Model) {
    model.pointed = None;
    model.window.toggle_whole_run(model.now, model.latest);
}

/// Zooms with two fingers, undoing the seek that the first finger caused.
pub(crate) fn pinch(model: &mut Model, distance: f64, x: f64) {
    if let Some(before) = model.window.take_drag_start() {
        continue_seek(model, before);
    }
    model.window.pinch(distance, x, model.now, model.latest);
}

/// Cancels a press that turned out to be a swipe, and undoes its seek.
pub(crate) fn cancel_press(model: &mut Model) {
    if let Some(before) = model.window.take_drag_start().filter(|before| *before != model.now) {
        continue_seek(model, before);
    }
    model.window.hold(None);
    model.window.pressed = None;
}

/// Ends a drag, or seeks to the event that was pressed and returns it.
pub(crate) fn release(model: &mut Model) -> Option<EventId> {
    model.window.hold(None);
    let event = model.window.pressed.take()?;
    model.playback.playing = false;
    model.goal = None;
    model.player.seek_event(event);
    sync_with_player(model);
    Some(event)
}

/// Drags the playhead to `x`, once the pointer has passed the drag threshold.
pub(crate) fn drag(model: &mut Model, x: f64) {
    if model.window.held().is_none_or(|from| (from - x).abs() <= DRAG_THRESHOLD) {
        return;
    }
    (model.playback.playing, model.window.pressed) = (false, None);
    model.window.hold(Some(f64::INFINITY));
    // Seek once in the next frame, however many pointer events arrive before it.
    let goal = time_at(model, x);
    (model.now, model.goal, model.hand_moved) = (goal, Some(goal), true);
}

/// Starts a press. On empty space it grabs the playhead. On an event it waits for the release before
/// selecting it, because the press may still become a drag or a pinch.
pub(crate) fn press(model: &mut Model, x: f64, y: f64) {
    model.window.begin_drag(model.now);
    model.window.pressed = model.window.hit(x, y, model.now);
    match model.window.pressed {
        Some(_) => {
            model.playback.playing = false;
            model.window.hold(Some(x));
        }
        None => {
            model.window.hold(Some(f64::INFINITY));
            model.playback.playing = false;
            let goal = time_at(model, x);
            continue_seek(model, goal);
        }
    }
}

/// Returns the time at `x`, limited to the end of the run.
fn time_at(model: &Model, x: f64) -> Time {
    model.window.moment(x).min(model.latest)
}
