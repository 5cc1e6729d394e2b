//! Applies pressing, dragging and zooming to the History. Positions are in pixels of the screen from the beginning of the
//! picture: `x` along time, and `y` across it.

use crate::base::selection::Selection;
use crate::diagram::{Level, Place, Target};
use crate::features::history::viewport::{Gesture, Press, Viewport};
use crate::raft::Time;
use crate::sim::event::EventId;
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;

/// How far the pointer must move before a press becomes a drag, in pixels.
const DRAG_THRESHOLD: f64 = 4.0;
/// The zoom level changes once the logarithms of the accumulated zoom factors add up to this value, in either
/// direction. That takes two notches of a mouse wheel.
const ZOOM_PER_LEVEL: f64 = 0.38;

/// A change of which part of the run the History shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum HistoryAction {
    /// Multiplies the visible duration by `factor`, around `x` or the playhead.
    Zoom { factor: f64, x: Option<f64> },
    /// Scrolls to the right by this many pixels.
    Pan(f64),
    /// Centres the History on this fraction of the run.
    LookAt(f64),
    /// Toggles between the whole run and the default zoom.
    Whole,
}

pub fn update(
    viewport: &mut Viewport,
    timeline: &Timeline,
    hovered: &mut Option<Selection>,
    action: HistoryAction,
) {
    match action {
        HistoryAction::Zoom { factor, x } => return zoom(viewport, timeline, hovered, factor, x),
        HistoryAction::Pan(pixels) => pan(viewport, timeline, pixels),
        HistoryAction::LookAt(fraction) => center_on(viewport, timeline, fraction),
        HistoryAction::Whole => toggle_whole_run(viewport, timeline),
    }
    *hovered = None;
}

/// Zooms out if `factor` is above one, and in otherwise, around `x` or the playhead.
fn zoom(
    viewport: &mut Viewport,
    timeline: &Timeline,
    hovered: &mut Option<Selection>,
    factor: f64,
    x: Option<f64>,
) {
    viewport.gesture.zoom += factor.clamp(0.01, 100.0).ln();
    if viewport.gesture.zoom.abs() >= ZOOM_PER_LEVEL {
        let step = std::mem::take(&mut viewport.gesture.zoom).signum() as isize;
        let level = (viewport.level as usize).checked_add_signed(step).and_then(|nth| Level::ALL.get(nth));
        level.into_iter().for_each(|level| viewport.set_level(*level, x, timeline.player()));
        *hovered = None;
    }
}

/// Scrolls towards later times by `pixels`.
fn pan(viewport: &mut Viewport, timeline: &Timeline, pixels: f64) {
    if pixels < 0.0 {
        viewport.load_earlier(timeline.player());
    }
    viewport.pan(pixels, timeline.player(), timeline.latest());
}

/// Centres the picture on the time that is `fraction` (0 to 1) of the way through the run. If the playhead is at that
/// time, the picture scrolls with the playhead again instead.
fn center_on(viewport: &mut Viewport, timeline: &Timeline, fraction: f64) {
    let at = Time((fraction.clamp(0.0, 1.0) * timeline.latest().0 as f64) as u64);
    viewport.is_panned = false;
    if at.0.abs_diff(timeline.now().0) > 1_000
        && let Some(event) = timeline.player().events_between(at, timeline.latest(), 1).first()
    {
        viewport.look_at(timeline.player(), event.id, event.at);
    }
}

/// Zooms out until the whole run is in sight. If the History is already zoomed out like this, returns to `Level::Steps`.
fn toggle_whole_run(viewport: &mut Viewport, timeline: &Timeline) {
    let player = timeline.player();
    viewport.is_panned = false;
    if viewport.level == Level::Terms || viewport.level > Level::Steps && viewport.shows_whole_run(player) {
        return viewport.set_level(Level::Steps, None, player);
    }
    viewport.zoom_to_whole_run(player);
}

/// Scrolls and zooms with two fingers. `distance` is the distance between the fingers, and `x` is their midpoint.
pub fn pinch(
    viewport: &mut Viewport,
    timeline: &Timeline,
    hovered: &mut Option<Selection>,
    distance: f64,
    x: f64,
) {
    viewport.gesture.press = None;
    if let Some((before, middle)) = viewport.gesture.pinch.replace((distance, x)) {
        viewport.pan(middle - x, timeline.player(), timeline.latest());
        zoom(viewport, timeline, hovered, before / distance.max(1.0), Some(x));
    }
}

/// Starts a press. Nothing happens until it ends, because it may still become a drag or a pinch.
pub fn press(viewport: &mut Viewport, x: f64, y: f64) {
    viewport.gesture = Gesture { press: Some(Press::Rests(x, y)), ..Gesture::default() };
}

/// Moves the playhead if the drag began on the playhead, and otherwise scrolls the picture.
pub fn drag(viewport: &mut Viewport, timeline: &mut Timeline, x: f64) {
    let press = match viewport.gesture.press {
        Some(Press::Rests(from, _)) if (from - x).abs() <= DRAG_THRESHOLD => return,
        Some(Press::Rests(from, _)) if viewport.is_on_playhead(from) => Press::Scrubs,
        Some(Press::Rests(from, _) | Press::Pans(from)) => {
            viewport.pan(from - x, timeline.player(), timeline.latest());
            Press::Pans(x)
        }
        Some(Press::Scrubs) => Press::Scrubs,
        None => return,
    };
    viewport.gesture.press = Some(press);
    if press == Press::Scrubs {
        seek_to_position(viewport, timeline, x);
    }
}

/// Ends a press without an effect.
pub(crate) fn cancel_press(viewport: &mut Viewport) {
    viewport.gesture = Gesture::default();
}

/// Ends a press. If the pointer hasn't moved, the press is a click, which seeks to the message, event or time under the
/// pointer. Returns what to select if the click hit a message or an event, and `None` otherwise.
pub fn release(viewport: &mut Viewport, timeline: &mut Timeline) -> Option<Selection> {
    match std::mem::take(&mut viewport.gesture).press? {
        Press::Rests(x, y) => {
            let Some(target) = viewport.target_at(x, y, timeline.now()) else {
                seek_to_position(viewport, timeline, x);
                return None;
            };
            let (event, selection) = open_target(target);
            event.into_iter().for_each(|event| seek_event(timeline, event));
            if let Selection::Event(event) = selection {
                (viewport.chosen, viewport.is_panned) = (Some(event), false);
            }
            Some(selection)
        }
        Press::Pans(_) => {
            viewport.load_earlier(timeline.player());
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

fn seek_to_position(viewport: &mut Viewport, timeline: &mut Timeline, x: f64) {
    let position = viewport.position_at(x);
    match viewport.figure().map(|figure| figure.place_at(position, timeline.latest())) {
        Some(Place::After(event)) => seek_event(timeline, event),
        Some(Place::At(time)) => {
            timeline.seek(time);
            timeline.set_shows_event(false);
        }
        None => {}
    }
    viewport.is_panned = false;
}

fn seek_event(timeline: &mut Timeline, event: EventId) {
    timeline.playback_mut().pause(Pause::Waiting);
    timeline.cancel_seek();
    timeline.set_shows_event(true);
    timeline.move_to_event(event);
    timeline.show_current_caption();
}
