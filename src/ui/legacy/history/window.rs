//! The time range that the history shows.
//!
//! During playback the playhead moves right until it reaches a fixed position, and then the history scrolls
//! beneath it. Scrolling stops while the user drags the playhead or has panned elsewhere.

pub(crate) mod drawing;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use crate::raft::Time;
use crate::sim::event::EventId;
use crate::ui::base::direction::Direction;
use crate::ui::base::history_offset::HistoryOffset;
use crate::ui::legacy::history::picture::parts::Picture;
use crate::ui::legacy::history::window::drawing::{CachedFlights, PictureKey};
use crate::ui::state::time::overview::Overview;

/// Where the playhead stays while the history scrolls, as a fraction of the width.
const PLAYHEAD_FRACTION: f64 = 0.72;
/// The minimum visible duration (less than one network hop) and the default one, in microseconds.
const MIN_AND_DEFAULT_SPAN: (f64, f64) = (2_000.0, 800_000.0);
/// How far right of the playhead the pointer can still hit something, in pixels.
const HIT_MARGIN: f64 = 5.0;
/// Height of a lane's label including padding, in pixels.
pub const LABEL_HEIGHT: f64 = 10.0;

/// The history's viewport: its size, visible time range, gesture state and cached pictures.
#[derive(Clone, Debug)]
pub struct Window {
    /// Width in CSS pixels.
    pub width: f64,
    /// Height in CSS pixels.
    pub height: f64,
    /// Whether to use the larger labels of the presenter view.
    pub large: bool,
    /// The time at the left edge, in microseconds.
    start: f64,
    /// The visible duration in microseconds.
    span: f64,
    /// The history can always zoom out to this duration, even if the run is shorter.
    always_allowed_span: f64,
    /// The x coordinate of the current press, or infinity once it drags the playhead.
    held: Option<f64>,
    /// The time to return to if the press is cancelled.
    time_before_press: Option<Time>,
    /// The event being pressed. Cleared on release or when a drag starts.
    pub pressed: Option<EventId>,
    /// The distance between the two fingers and the x coordinate of their midpoint.
    last_pinch: Option<(f64, f64)>,
    /// The playhead's time when the user panned away, or `None` while the history scrolls automatically.
    panned_at: Option<Time>,
    /// The picture as of the latest event.
    pub picture: Rc<Picture>,
    pub overview: Rc<Overview>,
    overview_key: Option<((f64, f64), Time, u32, EventId)>,
    drawn: Option<PictureKey>,
    cached_flights: Option<CachedFlights>,
}

/// Space around the lanes, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Margins {
    /// Holds the lane labels.
    pub left: f64,
    pub right: f64,
    /// Holds the brackets of cut links.
    pub top: f64,
    /// Holds the ruler.
    pub bottom: f64,
}

impl Default for Window {
    fn default() -> Window {
        Window {
            width: 1440.0,
            height: 150.0,
            large: false,
            start: 0.0,
            span: MIN_AND_DEFAULT_SPAN.1,
            always_allowed_span: MIN_AND_DEFAULT_SPAN.1,
            held: None,
            time_before_press: None,
            pressed: None,
            last_pinch: None,
            panned_at: None,
            picture: Rc::default(),
            overview: Rc::default(),
            overview_key: None,
            drawn: None,
            cached_flights: None,
        }
    }
}

impl Window {
    /// Resets the scroll position for a new run.
    pub fn begin(&mut self) {
        (self.start, self.held, self.panned_at) = (0.0, None, None);
        self.redraw();
    }

    /// Invalidates the cached pictures.
    pub fn redraw(&mut self) {
        (self.drawn, self.cached_flights, self.overview_key) = (None, None, None);
    }

    /// Rounds the visible range to whole microseconds, which a link can store, and forces a redraw. Called
    /// when the run is paused or shared.
    pub fn settle(&mut self) {
        (self.start, self.span) = (self.start.round(), self.span.round());
        self.redraw();
    }

    /// Stores the element's measured size.
    pub fn measured(&mut self, width: f64, height: f64) {
        // A hidden element measures zero. Keep its last size for when it is shown again.
        if width > 0.0 && height > 0.0 {
            (self.width, self.height) = (width, height);
        }
    }

    /// Multiplies the visible duration by `factor`, around `x` or, if that is `None`, around the playhead.
    pub fn zoom(&mut self, factor: f64, x: Option<f64>, now: Time, latest: Time) {
        let span = (self.span * factor)
            .clamp(MIN_AND_DEFAULT_SPAN.0, max_span(latest).max(self.always_allowed_span));
        let fixed = x.map_or(now.0 as f64, |x| self.start + (x - self.margins().left) / self.scale());
        self.start = fixed - (fixed - self.start) * span / self.span;
        self.span = span;
        if x.is_some() {
            self.panned_at = Some(now);
        }
    }

    /// Remembers the time at the start of a press. A second finger does not overwrite it.
    pub fn begin_drag(&mut self, now: Time) {
        self.time_before_press.get_or_insert(now);
    }

    /// Returns and clears the time saved by [`Window::begin_drag`], so that a cancelled press can be undone.
    pub fn take_drag_start(&mut self) -> Option<Time> {
        self.time_before_press.take()
    }

    /// Pans and zooms so that the content stays under two fingers whose midpoint is `x`.
    pub fn pinch(&mut self, distance: f64, x: f64, now: Time, latest: Time) {
        (self.held, self.pressed) = (None, None);
        if let Some((before, middle)) = self.last_pinch.replace((distance, x)) {
            self.pan(middle - x, now);
            self.zoom(before / distance.max(1.0), Some(x), now, latest);
        }
    }

    /// Scrolls right by `pixels`, or left if negative.
    pub fn pan(&mut self, pixels: f64, now: Time) {
        self.start += pixels / self.scale();
        self.panned_at = Some(now);
    }

    /// Toggles between the whole run and the default zoom.
    pub fn toggle_whole_run(&mut self, now: Time, latest: Time) {
        let whole = (latest.0 as f64 * 1.02).max(MIN_AND_DEFAULT_SPAN.0);
        if self.span == whole {
            (self.span, self.panned_at) = (MIN_AND_DEFAULT_SPAN.1, None);
        } else {
            (self.start, self.span, self.panned_at) = (0.0, whole, Some(now));
        }
    }

    /// Shows the range with the given start and duration, in microseconds.
    pub fn open_at(&mut self, (start, span): (u64, u64), now: Time, latest: Time) {
        (self.start, self.span) = (start as f64, span as f64);
        // The range comes from a link, so it may be out of bounds.
        self.clamp_to_run(latest);
        let walked = now.0 as f64 - PLAYHEAD_FRACTION * self.span - 1.0..=now.0 as f64;
        self.panned_at = (!walked.contains(&self.start)).then_some(now);
    }

    /// Centres the view on a fraction of the run, from 0 to 1.
    pub fn center(&mut self, part: f64, now: Time, latest: Time) {
        let middle = part * latest.0 as f64;
        self.start = middle - 0.5 * self.span;
        self.panned_at = Some(now);
    }

    /// Starts a press at an x coordinate, or ends it with `None`. Infinity starts dragging the playhead.
    pub fn hold(&mut self, at: Option<f64>) {
        self.last_pinch = None;
        self.time_before_press = self.time_before_press.filter(|_| at.is_some());
        self.held = at;
    }

    /// Returns the position last passed to [`Window::hold`], while the press lasts.
    pub fn held(&self) -> Option<f64> {
        self.held
    }

    /// Returns whether the playhead is being dragged.
    pub fn is_dragged(&self) -> bool {
        self.held == Some(f64::INFINITY)
    }

    /// Returns the margins, which are smaller if the history is too short for labels.
    pub fn margins(&self) -> Margins {
        match self.height > 80.0 {
            true => Margins { left: 64.0, right: 40.0, top: 23.0, bottom: 19.0 },
            false => Margins { left: 14.0, right: 14.0, top: 6.0, bottom: 4.0 },
        }
    }

    /// Returns the pixels per microsecond.
    pub fn scale(&self) -> f64 {
        let margins = self.margins();
        (self.width - margins.left - margins.right).max(1.0) / self.span
    }

    /// Converts a time to an x coordinate, which may be far outside the element.
    pub fn place(&self, at: Time) -> f64 {
        self.margins().left + (at.0 as f64 - self.start) * self.scale()
    }

    /// Returns the playhead's x coordinate, clamped to the lanes.
    pub fn playhead(&self, now: Time) -> f64 {
        let (left, right) = self.ends();
        self.place(now).clamp(left, right)
    }

    /// Returns the side on which the playhead is out of view, or `None` if it is visible.
    pub fn offscreen_side(&self, now: Time) -> Option<Direction> {
        let ((left, right), place) = (self.ends(), self.place(now));
        match place {
            _ if place < left - 1.0 => Some(Direction::Back),
            _ if place > right + 1.0 => Some(Direction::Onward),
            _ => None,
        }
    }

    /// Returns the left and right edges of the lanes.
    pub fn ends(&self) -> (f64, f64) {
        let margins = self.margins();
        (margins.left, (self.width - margins.right).max(margins.left))
    }

    /// Returns the x coordinate of the picture's origin.
    pub fn shift(&self) -> f64 {
        self.margins().left + (self.picture.origin - self.start) * self.scale()
    }

    /// Returns the offsets of the playhead and the picture at `now`.
    pub fn offsets_at(&self, now: Time) -> HistoryOffset {
        HistoryOffset { playhead: self.playhead(now), shift: self.shift() }
    }

    /// Converts an x coordinate to a time.
    pub fn moment(&self, x: f64) -> Time {
        let at = self.start + (x - self.margins().left) / self.scale();
        Time(at.max(0.0) as u64)
    }

    /// Returns the event at a point. Events after the playhead are hidden and cannot be hit.
    pub fn hit(&self, x: f64, y: f64, now: Time) -> Option<EventId> {
        self.picture.hit(x - self.shift(), y).filter(|_| x < self.playhead(now) + HIT_MARGIN)
    }

    /// Returns the start and end of the visible range, in microseconds.
    pub fn visible_range(&self) -> (f64, f64) {
        (self.start, self.start + self.span)
    }
}

/// Returns the longest visible duration: the whole run plus the space right of the playhead.
fn max_span(latest: Time) -> f64 {
    (latest.0 as f64 / PLAYHEAD_FRACTION).max(MIN_AND_DEFAULT_SPAN.1)
}
