//! Tells the frame scheduler whether and how fast time passes.

use crate::activities::lesson;
use crate::activities::live::tracking;
use crate::model::Model;
use crate::model::time::lost::MAX_DETAILED_MESSAGES;
use crate::model::time::playback::Pace;
use crate::raft::Micros;
use crate::tools::console::script_runner;
use crate::tools::find::event_list;

/// The shortest flight for which a message is drawn in full: three frames.
const MIN_VISIBLE_FLIGHT: Micros = Micros(50_000);

impl Model {
    /// Returns whether the page needs further frames.
    pub fn needs_frames(&self) -> bool {
        self.run.playback.is_advancing() && !(self.run.tracks_real_time() && tracking::is_idle(self))
            || self.is_busy()
            || !self.run.throttled_frame.is_at(&self.run.frame)
    }

    /// Returns whether there is work for each frame even while paused.
    fn is_busy(&self) -> bool {
        self.run.goal.is_some()
            || self.run.stage.skip.is_some()
            || self.run.guide.waiting_press.is_some()
            || self.comparison_shown().is_some_and(|it| it.is_moving())
            || script_runner::is_running(self)
            || event_list::is_scanning(self)
    }

    /// Returns the playback rate if it is slow and steady enough for browser animations.
    pub fn steady_rate(&self) -> Option<f64> {
        let flights = self.run.frame.cluster.network.in_flight.len();
        // A lesson's demonstration has its own speed.
        let glides = !lesson::show::is_under_way(self)
            && !self.is_busy()
            && !self.is_blank
            && !self.run.tracks_real_time()
            && !self.run.playback.still
            && flights <= MAX_DETAILED_MESSAGES;
        self.run.playback.steady_rate(&self.run.player).filter(|_| glides)
    }

    /// Returns the real microseconds until the next event or text update.
    pub fn until_next(&self) -> f64 {
        let read = if self.run.throttled_frame.is_at(&self.run.frame) {
            f64::INFINITY
        } else {
            self.run.throttled_frame.until_next_update()
        };
        self.run.playback.until_next(&self.run.player).min(read)
    }

    /// Returns the flight time below which a message is drawn as a dot; zero unless playing in real time.
    pub fn min_visible_flight(&self) -> Micros {
        let is_real_time = self.run.playback.is_in_real_time() && !lesson::show::is_under_way(self);
        if is_real_time { MIN_VISIBLE_FLIGHT } else { Micros(0) }
    }

    /// Returns the current pace.
    pub fn pace(&self) -> Pace {
        match self.run.goal {
            Some(goal) if self.run.dragged_to().is_none() => Pace::Toward(goal),
            _ if self.run.tracks_real_time() => Pace::Chosen,
            _ => self.run.playback.pace(&self.run.player),
        }
    }
}
