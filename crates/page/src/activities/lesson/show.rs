//! Plays the model's stretch: a lesson step's part of the run, or the way to a story's next stop.

use crate::model::Model;
use crate::model::lesson::stage::Moment;
use crate::model::stretch::{self, step_towards};
use crate::model::time::playback::Pause;
use crate::recording::Player;
use crate::sim::event::Event;
use crate::time::playhead::Playhead;

/// Returns whether there is a stretch that has not ended yet.
pub fn is_under_way(model: &Model) -> bool {
    model.stretch.as_ref().is_some_and(|stretch| !stretch.is_over(&model.player))
}

/// Advances the stretch by `wall` microseconds of real time. Returns `false` if none is under way.
pub fn advance(model: &mut Model, wall: f64) -> bool {
    if !is_under_way(model) {
        return false;
    }
    let wall = (!model.playback.still).then_some(wall);
    model.playhead().play_on(wall);
    true
}

impl Playhead<'_> {
    /// Plays on for `wall` microseconds of real time, or with `None` skips to the next note or the end.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn play_on(&mut self, wall: Option<f64>) {
        let Some(stretch) = &mut *self.stretch else { return };
        if stretch.advance(self.player, wall, self.playback.slowdown()) {
            self.playback.pause(Pause::Waiting);
        }
        self.sync();
        if !self.playback.playing {
            // The picture stays now, so its caption must not be one that was only waiting to be read.
            self.telling.on_pause(self.frame, self.player.events());
        }
    }

    /// Skips to the end of the stretch.
    pub fn finish_stretch(&mut self) {
        if let Some(end) = self.stretch.as_ref().map(|stretch| stretch.end) {
            play_to(self.player, end);
            self.playback.pause(Pause::Waiting);
            self.sync();
        }
    }
}

/// Skips to the end of the stretch.
pub fn finish(model: &mut Model) {
    model.playhead().finish_stretch();
}

/// Returns the events up to `end` by simulating a copy of the run.
pub fn preview_events(player: &Player, end: Moment) -> Vec<Event> {
    stretch::preview_events(player, end, usize::MAX)
}

/// Plays forward to a moment.
pub fn play_to(player: &mut Player, moment: Moment) {
    while player.time_and_event_count() < moment {
        step_towards(player, moment);
    }
}
