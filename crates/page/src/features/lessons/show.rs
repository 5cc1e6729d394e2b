//! Plays the model's segment: a lesson step's part of the run, or the way to a story's next stop.

use crate::features::lessons::stage::Moment;
use crate::model::run::Run;
use crate::recording::Player;
use crate::sim::event::Event;
use crate::timeline::Timeline;
use crate::timeline::segment;

/// Returns whether there is a segment that has not ended yet.
pub fn is_under_way(run: &Run) -> bool {
    run.timeline.is_within_segment()
}

/// Advances the segment by `wall` microseconds of real time. Returns `false` if none is under way.
pub fn advance(timeline: &mut Timeline, wall: f64) -> bool {
    if !timeline.is_within_segment() {
        return false;
    }
    let wall = (!timeline.playback().reduced_motion).then_some(wall);
    timeline.play_on(wall);
    true
}

/// Skips to the end of the segment.
pub fn finish(timeline: &mut Timeline) {
    timeline.finish_segment();
}

/// Returns the events up to `end` by simulating a copy of the run.
pub(crate) fn preview_events(player: &Player, end: Moment) -> Vec<Event> {
    segment::preview_events(player, end, usize::MAX)
}

pub(crate) use crate::timeline::segment::play_to;
