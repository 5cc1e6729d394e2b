//! Tells the frame scheduler whether and how fast time passes.

use crate::features::chart;
use crate::features::real_servers::tracking;
use crate::model::layout::Tool;
use crate::model::page::{ActivityRef, Page, RunPage};
use crate::timeline::lost::MAX_DETAILED_MESSAGES;

impl Page<'_> {
    /// Returns whether the page needs further frames.
    pub fn needs_frames(&self) -> bool {
        let is_replaying = matches!(self.activity, ActivityRef::Connecting)
            && self.services.live.as_ref().is_some_and(|live| live.is_loading());
        is_replaying || self.with_run().is_some_and(|page| page.is_moving())
    }

    /// Returns the playback rate if it is slow and steady enough for browser animations.
    pub fn steady_rate(&self) -> Option<f64> {
        self.with_run()?.find_steady_rate()
    }
}

impl RunPage<'_> {
    fn is_moving(&self) -> bool {
        self.run.timeline.playback().is_advancing()
            && !(self.run.timeline.tracks_real_time() && tracking::is_idle(self))
            || self.is_busy()
            || !self.run.timeline.throttled_frame().is_at(self.run.timeline.frame())
    }

    /// Returns whether there is work for each frame even while paused.
    fn is_busy(&self) -> bool {
        self.run.timeline.job().is_some()
            || self.comparison_shown().is_some_and(|it| it.is_moving() || it.recount.is_some())
            || self.screen.tool() == Some(Tool::Events) && self.run.events.is_scanning()
            || chart::future::is_missing(self)
    }

    fn find_steady_rate(&self) -> Option<f64> {
        let flights = self.run.timeline.frame().cluster.network.in_flight.len();
        // A lesson's demonstration has its own speed.
        let glides = !self.run.timeline.is_within_segment()
            && !self.is_busy()
            && !self.screen.is_blank
            && !self.run.timeline.tracks_real_time()
            && !self.run.timeline.playback().reduced_motion
            && flights <= MAX_DETAILED_MESSAGES;
        self.run.timeline.playback().steady_rate(self.run.timeline.player()).filter(|_| glides)
    }
}
