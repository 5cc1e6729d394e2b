//! Throttles texts, tables and the history to ten updates a second while playing, four under load in slow motion,
//! and five while dragging. Pausing or stepping updates them at once.

use std::mem::take;
use std::rc::Rc;

use crate::recording::Frame;
use crate::timeline::caption::CaptionText;

/// The minimum real time between updates, in microseconds.
const INTERVAL: f64 = 100_000.0;
/// The same during a drag, which redrawing text slows down.
const DRAG_INTERVAL: f64 = 200_000.0;

/// A frame at 60 Hz, in microseconds.
const FRAME: f64 = 17_000.0;

/// In real time, what a frame takes beyond [`FRAME`] postpones the next update this many times over, up to a limit. So a device
/// that can't keep up spends its time on the ring.
const DELAY_PER_OVERRUN: f64 = 4.0;
const MAX_DELAY: f64 = 300_000.0;
/// Under load, something changes all the time, so each update is postponed by at least this much.
const MIN_DELAY_UNDER_LOAD: f64 = 150_000.0;

/// The frame that texts and tables show. It may lag behind the ring.
#[derive(Clone, Debug)]
pub struct ThrottledFrame {
    /// The frame of the last update.
    pub frame: Rc<Frame>,
    /// What the caption says.
    pub told: Rc<CaptionText>,
    age: f64,
    /// The microseconds by which slow frames have postponed the next update.
    delay: f64,
    /// The same for the last update.
    last_delay: f64,
}

impl ThrottledFrame {
    /// Starts at this frame.
    pub fn new(frame: Rc<Frame>) -> ThrottledFrame {
        ThrottledFrame { frame, told: Rc::default(), age: 0.0, delay: 0.0, last_delay: 0.0 }
    }

    /// Switches to `frame` if the last update is old enough. `wall` is the real time elapsed; `None` forces the
    /// update.
    pub fn update(&mut self, frame: &Rc<Frame>, wall: Option<f64>, is_dragged: bool) {
        let stays = if is_dragged { DRAG_INTERVAL } else { INTERVAL };
        self.age += wall.unwrap_or(stays + self.delay);
        if self.age >= stays + self.delay && !self.is_at(frame) {
            (self.frame, self.age, self.last_delay) = (frame.clone(), 0.0, take(&mut self.delay));
        }
    }

    /// Postpones the next update if a frame of `wall` microseconds was too slow for 60 Hz.
    pub(crate) fn postpone_after(&mut self, wall: f64) {
        self.delay = MAX_DELAY.min(self.delay + DELAY_PER_OVERRUN * (wall - FRAME).max(0.0));
    }

    /// Postpones the next update because clients send requests by themselves.
    pub(crate) fn postpone_for_load(&mut self) {
        self.delay = self.delay.max(MIN_DELAY_UNDER_LOAD);
    }

    /// Returns the microseconds by which slow frames postponed the last update.
    pub fn last_delay(&self) -> f64 {
        self.last_delay
    }

    /// Returns whether it shows this frame.
    pub fn is_at(&self, frame: &Rc<Frame>) -> bool {
        Rc::ptr_eq(&self.frame, frame)
    }

    /// Returns the real microseconds until the next update is allowed.
    pub(crate) fn until_next_update(&self) -> f64 {
        (INTERVAL + self.delay - self.age).max(0.0)
    }
}
