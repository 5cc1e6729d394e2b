//! Plays the model's segment: a lesson step's part of the run, or the way to a story's next stop.

use crate::features::lessons::stage::Moment;
use crate::model::run::Run;
use crate::recording::Player;
use crate::sim::event::Event;
use crate::timeline::playback::Pause;
use crate::timeline::segment::{self, step_towards};

/// Returns whether there is a segment that has not ended yet.
pub fn is_under_way(run: &Run) -> bool {
    run.segment.as_ref().is_some_and(|segment| !segment.is_over(&run.player))
}

/// Advances the segment by `wall` microseconds of real time. Returns `false` if none is under way.
pub fn advance(run: &mut Run, wall: f64) -> bool {
    if !is_under_way(run) {
        return false;
    }
    let wall = (!run.playback.reduced_motion).then_some(wall);
    run.play_on(wall);
    true
}

impl Run {
    /// Plays on for `wall` microseconds of real time, or with `None` skips to the next note or the end.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub(crate) fn play_on(&mut self, wall: Option<f64>) {
        let Some(segment) = &mut self.segment else { return };
        if segment.advance(&mut self.player, wall, self.playback.slowdown()) {
            self.playback.pause(Pause::Waiting);
        }
        self.sync();
        if !self.playback.playing {
            // The picture stays now, so its caption must not be one that was only waiting to be read.
            self.caption.on_pause(&self.frame, self.player.events());
        }
    }

    /// Skips to the end of the segment.
    pub(crate) fn finish_segment(&mut self) {
        if let Some(end) = self.segment.as_ref().map(|segment| segment.end) {
            play_to(&mut self.player, end);
            self.playback.pause(Pause::Waiting);
            self.sync();
        }
    }
}

/// Skips to the end of the segment.
pub fn finish(run: &mut Run) {
    run.finish_segment();
}

/// Returns the events up to `end` by simulating a copy of the run.
pub(crate) fn preview_events(player: &Player, end: Moment) -> Vec<Event> {
    segment::preview_events(player, end, usize::MAX)
}

/// Plays forward to a moment.
pub(crate) fn play_to(player: &mut Player, moment: Moment) {
    while player.time_and_event_count() < moment {
        step_towards(player, moment);
    }
}
