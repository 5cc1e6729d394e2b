//! Applies pressing, dragging and zooming to the History. Positions are in pixels of the screen from the beginning of the
//! picture: `x` along time, and `y` across it.

use crate::base::selection::Selection;
use crate::diagram::{Level, Place, Target};
use crate::features::history::viewport::{Gesture, Press, Viewport};
use crate::model::run::Run;
use crate::raft::Time;
use crate::sim::event::EventId;
use crate::timeline::playback::Pause;

/// How far the pointer must move before a press becomes a drag, in pixels.
const DRAG_THRESHOLD: f64 = 4.0;
/// The zoom level changes once the logarithms of the accumulated zoom factors add up to this value, in either
/// direction. That takes two notches of a mouse wheel.
const ZOOM_PER_LEVEL: f64 = 0.38;

/// Zooms out if `factor` is above one, and in otherwise, around `x` or the playhead.
pub fn zoom(run: &mut Run, factor: f64, x: Option<f64>) {
    let viewport = &mut run.viewport;
    viewport.gesture.zoom += factor.clamp(0.01, 100.0).ln();
    if viewport.gesture.zoom.abs() >= ZOOM_PER_LEVEL {
        let step = std::mem::take(&mut viewport.gesture.zoom).signum() as isize;
        let level = (viewport.level as usize).checked_add_signed(step).and_then(|nth| Level::ALL.get(nth));
        level.into_iter().for_each(|level| viewport.set_level(*level, x, run.timeline.player()));
        run.hovered = None;
    }
}

/// Scrolls towards later times by `pixels`.
pub(crate) fn pan(run: &mut Run, pixels: f64) {
    run.hovered = None;
    if pixels < 0.0 {
        run.viewport.load_earlier(run.timeline.player());
    }
    run.viewport.pan(pixels, run.timeline.player(), run.timeline.latest());
}

/// Centres the picture on the time that is `fraction` (0 to 1) of the way through the run. If the playhead is at that
/// time, the picture scrolls with the playhead again instead.
pub(crate) fn center_on(run: &mut Run, fraction: f64) {
    let at = Time((fraction.clamp(0.0, 1.0) * run.timeline.latest().0 as f64) as u64);
    (run.hovered, run.viewport.is_panned) = (None, false);
    if at.0.abs_diff(run.timeline.now().0) > 1_000
        && let Some(event) = run.timeline.player().events_between(at, run.timeline.latest(), 1).first()
    {
        run.viewport.look_at(run.timeline.player(), event.id, event.at);
    }
}

/// Zooms out until the whole run is in sight. If the History is already zoomed out like this, returns to `Level::Steps`.
pub(crate) fn toggle_whole_run(run: &mut Run) {
    let Run { viewport, timeline, hovered, .. } = run;
    let player = timeline.player();
    (*hovered, viewport.is_panned) = (None, false);
    if viewport.level == Level::Terms || viewport.level > Level::Steps && viewport.shows_whole_run(player) {
        return viewport.set_level(Level::Steps, None, player);
    }
    viewport.zoom_to_whole_run(player);
}

/// Scrolls and zooms with two fingers. `distance` is the distance between the fingers, and `x` is their midpoint.
pub fn pinch(run: &mut Run, distance: f64, x: f64) {
    run.viewport.gesture.press = None;
    if let Some((before, middle)) = run.viewport.gesture.pinch.replace((distance, x)) {
        run.viewport.pan(middle - x, run.timeline.player(), run.timeline.latest());
        zoom(run, before / distance.max(1.0), Some(x));
    }
}

/// Starts a press. Nothing happens until it ends, because it may still become a drag or a pinch.
pub fn press(viewport: &mut Viewport, x: f64, y: f64) {
    viewport.gesture = Gesture { press: Some(Press::Rests(x, y)), ..Gesture::default() };
}

/// Moves the playhead if the drag began on the playhead, and otherwise scrolls the picture.
pub fn drag(run: &mut Run, x: f64) {
    let viewport = &mut run.viewport;
    let press = match viewport.gesture.press {
        Some(Press::Rests(from, _)) if (from - x).abs() <= DRAG_THRESHOLD => return,
        Some(Press::Rests(from, _)) if viewport.is_on_playhead(from) => Press::Scrubs,
        Some(Press::Rests(from, _) | Press::Pans(from)) => {
            viewport.pan(from - x, run.timeline.player(), run.timeline.latest());
            Press::Pans(x)
        }
        Some(Press::Scrubs) => Press::Scrubs,
        None => return,
    };
    viewport.gesture.press = Some(press);
    if press == Press::Scrubs {
        seek_to_position(run, x);
    }
}

/// Ends a press without an effect.
pub(crate) fn cancel_press(viewport: &mut Viewport) {
    viewport.gesture = Gesture::default();
}

/// Ends a press. If the pointer hasn't moved, the press is a click, which seeks to the message, event or time under the
/// pointer. Returns what to select if the click hit a message or an event, and `None` otherwise.
pub fn release(run: &mut Run) -> Option<Selection> {
    match std::mem::take(&mut run.viewport.gesture).press? {
        Press::Rests(x, y) => {
            let Some(target) = run.viewport.target_at(x, y, run.timeline.now()) else {
                seek_to_position(run, x);
                return None;
            };
            let (event, selection) = open_target(target);
            event.into_iter().for_each(|event| seek_event(run, event));
            if let Selection::Event(event) = selection {
                (run.viewport.chosen, run.viewport.is_panned) = (Some(event), false);
            }
            Some(selection)
        }
        Press::Pans(_) => {
            run.viewport.load_earlier(run.timeline.player());
            None
        }
        Press::Scrubs => None,
    }
}

/// Returns the event to seek to when `target` is clicked, and what to select there. For a message, that is the event
/// just before it arrives, so that the message can still be dropped or delayed. For a message that is still in flight,
/// the event is `None`.
pub fn open_target(target: Target) -> (Option<EventId>, Selection) {
    match target {
        Target::Message { id, ended_in: None, .. } => (None, Selection::Message(id)),
        Target::Message { id, sent_in, ended_in: Some(end) } if sent_in < end => {
            (Some(EventId(end.0 - 1)), Selection::Message(id))
        }
        Target::Message { sent_in: event, .. } | Target::Event(event) => {
            (Some(event), Selection::Event(event))
        }
    }
}

fn seek_to_position(run: &mut Run, x: f64) {
    let position = run.viewport.position_at(x);
    match run.viewport.figure().map(|figure| figure.place_at(position, run.timeline.latest())) {
        Some(Place::After(event)) => seek_event(run, event),
        Some(Place::At(time)) => {
            run.timeline.seek(time);
            run.timeline.set_shows_event(false);
        }
        None => {}
    }
    run.viewport.is_panned = false;
}

fn seek_event(run: &mut Run, event: EventId) {
    run.timeline.playback_mut().pause(Pause::Waiting);
    run.timeline.cancel_seek();
    run.timeline.set_shows_event(true);
    run.timeline.move_to_event(event);
    run.timeline.show_current_caption();
}
