//! Schedules animation frames: continuously while time moves, and none while it is paused.
//!
//! At a slow, steady speed the browser runs the animations ([`crate::ui::draw::motion`]). Frames are then needed
//! only for events, for input, and about ten times a second for the timers.

use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::raft::Time;
use crate::ui::browser;
use crate::ui::draw::motion::PlaybackClock;
use crate::ui::page::{App, AppMsg};
use crate::ui::state::model::page::Page;
use crate::ui::state::model::run::Run;

/// How long a frame is, in milliseconds.
const FRAME_MS: f64 = 1_000.0 / 60.0;
/// Microseconds of the run between updates of clock and timers: one digit, or about one pixel.
const CLOCK_STEP: u64 = 1_000;
/// The shortest interval between such updates, in milliseconds.
const MIN_INTERVAL: f64 = 2.0 * FRAME_MS;

/// The frame scheduler.
#[derive(Default)]
pub struct FrameScheduler {
    next: Option<PendingWakeUp>,
    /// The page time, in milliseconds, up to which the run has advanced; `None` while paused.
    played_until: Option<f64>,
    /// The playback clock while the browser runs the animations.
    pub clock: Option<PlaybackClock>,
}

/// What the run waits for.
enum PendingWakeUp {
    /// An animation frame.
    Frame { _request: AnimationFrame },
    /// The time shortly before something changes.
    Change { _timeout: Timeout },
}

impl FrameScheduler {
    /// Handles an animation frame and returns the real time elapsed, in microseconds.
    pub fn on_frame(&mut self, at: f64) -> f64 {
        self.next = None;
        self.advance_to(at)
    }

    /// Returns how many microseconds the browser's animations are ahead of the run, so that input applies to what is
    /// on screen.
    pub fn catch_up(&mut self) -> Option<f64> {
        self.clock.is_some().then(|| self.advance_to(browser::now()))
    }

    fn advance_to(&mut self, at: f64) -> f64 {
        let since = at - self.played_until.unwrap_or(at);
        // A frame's timestamp can be earlier than input that was already handled.
        if since >= 0.0 {
            self.played_until = Some(at);
        }
        since.max(0.0) * 1_000.0
    }

    /// Returns the page time up to which the run has advanced, in milliseconds; 0 while paused.
    pub fn played_until(&self) -> f64 {
        self.played_until.unwrap_or_default()
    }

    /// Schedules the next frame. `steady_rate` is the playback rate if it is slow and steady; `is_drawn` is false if a
    /// redraw is pending.
    pub fn schedule(&mut self, ctx: &Context<App>, page: &Page, steady_rate: Option<f64>, is_drawn: bool) {
        self.update_clock(page.run().map_or(Time(0), |run| run.timeline.now()), steady_rate);
        if !page.needs_frames() {
            (self.next, self.played_until) = (None, None);
        } else if self.next.is_none() {
            // Wake up one frame before the change.
            let frames = page
                .run()
                .filter(|_| is_drawn)
                .map_or(0.0, |run| (self.until_change(run) / FRAME_MS).ceil() - 1.0);
            let wait = frames * FRAME_MS;
            self.next = Some(if wait > 0.0 {
                PendingWakeUp::wait_for_change(ctx, wait)
            } else {
                PendingWakeUp::request_frame(ctx)
            });
        }
    }

    /// Requests a frame because something is about to change.
    pub fn wake(&mut self, ctx: &Context<App>) {
        self.next = Some(PendingWakeUp::request_frame(ctx));
    }

    /// Replaces the playback clock only if it has drifted, because that restarts all animations.
    fn update_clock(&mut self, run: Time, steady_rate: Option<f64>) {
        let known = self.clock.take();
        self.clock = steady_rate.zip(self.played_until).map(|(rate, page)| {
            let clock = PlaybackClock { page, run, rate: 1_000.0 * rate };
            known.filter(|known| known.is_in_step_with(&clock)).unwrap_or(clock)
        });
    }

    /// Returns the milliseconds until the next event or update of the timers.
    fn until_change(&self, run: &Run) -> f64 {
        self.clock.map_or(0.0, |clock| {
            let until_step = (CLOCK_STEP - run.timeline.now().0 % CLOCK_STEP) as f64 / clock.rate;
            // While the History is shown, don't wait for the next step of the clock: the page scrolls the History
            // itself in each frame, without the browser's animations.
            let until_step = if run.viewport.scene().is_some() { 0.0 } else { until_step };
            until_step.max(MIN_INTERVAL).min(run.timeline.until_next() / 1_000.0)
        })
    }
}

impl PendingWakeUp {
    fn request_frame(ctx: &Context<App>) -> PendingWakeUp {
        let link = ctx.link().clone();
        PendingWakeUp::Frame {
            _request: request_animation_frame(move |at| link.send_message(AppMsg::Frame(at))),
        }
    }

    fn wait_for_change(ctx: &Context<App>, wait: f64) -> PendingWakeUp {
        let link = ctx.link().clone();
        PendingWakeUp::Change { _timeout: Timeout::new(wait as u32, move || link.send_message(AppMsg::Wake)) }
    }
}
