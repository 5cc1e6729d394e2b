//! Draws the visible range of the history and decides when a cached picture can be reused.

use std::rc::Rc;

use crate::raft::Time;
use crate::recording::timeline::TENTH;
use crate::recording::{Frame, Player};
use crate::sim::event::EventId;
use crate::ui::legacy::history::picture::parts::Flights;
use crate::ui::legacy::history::picture::{Canvas, MAX_MESSAGE_LINES, is_zoomed_far_out};
use crate::ui::legacy::history::window::{
    LABEL_HEIGHT, MIN_AND_DEFAULT_SPAN, PLAYHEAD_FRACTION, Window, max_span,
};
use crate::ui::state::time::overview::Overview;

/// Maximum number of events replayed for one picture; more than `MAX_MESSAGE_LINES` messages can cause.
const MAX_REPLAYED_EVENTS: usize = 6 * MAX_MESSAGE_LINES as usize;
/// How long before the visible range to look for messages that arrive in it, in microseconds.
const LOOKBACK: f64 = 100_000.0;
/// A picture's origin is a multiple of this fraction of the visible duration.
const ORIGIN_GRID: f64 = 0.25;
/// Height of a lane's label in the presenter view, in pixels.
const LARGE_LABEL_HEIGHT: f64 = 13.0;

/// The cache key of a picture.
#[derive(Clone, Debug)]
pub(crate) struct PictureKey {
    frame: Rc<Frame>,
    viewport: Viewport,
}

/// Everything besides the frame that a picture depends on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Viewport {
    size: (f64, f64, bool),
    span: f64,
    origin: f64,
    /// Whether the message density is drawn instead of single messages.
    shows_density: bool,
    edition: u32,
}

/// Message lines with their cache key: the viewport, the latest known event and the number of lanes.
pub(crate) type CachedFlights = ((Viewport, EventId, usize), Rc<Flights>);

impl Window {
    /// Scrolls to `now` and redraws the picture if it is out of date.
    pub fn update(&mut self, player: &Player, frame: &Rc<Frame>, now: Time, latest: Time) {
        self.clamp_to_run(latest);
        self.auto_scroll(now);
        let viewport = self.viewport(player);
        if self.drawn.as_ref().is_some_and(|drawn| self.can_reuse(drawn, frame, viewport)) {
            return;
        }
        let canvas = Canvas {
            margins: self.margins(),
            height: self.height,
            name: if self.large { LARGE_LABEL_HEIGHT } else { LABEL_HEIGHT },
            origin: viewport.origin,
            left: (self.start - viewport.origin) * self.scale(),
            // Also draw what may scroll into view before the next event.
            end: viewport.origin + (2.0 + ORIGIN_GRID) * self.span,
            scale: self.scale(),
            latest,
            afar: viewport.shows_density,
            lanes: 0,
        };
        let flights = if viewport.shows_density {
            Rc::default()
        } else {
            self.flights(canvas, viewport, player, frame)
        };
        self.picture = Rc::new(canvas.draw(frame, player.timeline(), flights));
        self.draw_overview(player, latest);
        self.drawn = Some(PictureKey { frame: frame.clone(), viewport });
    }

    /// Returns a copy scrolled to the later time `at`, without redrawing.
    pub fn ahead(&self, at: Time, latest: Time) -> Window {
        let mut window = self.clone();
        window.clamp_to_run(latest.max(at));
        window.auto_scroll(at);
        window
    }

    /// Returns the current viewport. Its origin snaps to a grid, so scrolling rarely changes the coordinates
    /// in the DOM.
    fn viewport(&self, player: &Player) -> Viewport {
        let step = self.span * ORIGIN_GRID;
        let origin = (self.start / step).floor() * step;
        let size = (self.width, self.height, self.large);
        let shows_density = has_too_many_messages(player, origin, origin + self.span + step);
        Viewport { size, span: self.span, origin, shows_density, edition: player.edition() }
    }

    /// Returns the viewport's message lines, from the cache if possible.
    fn flights(&mut self, canvas: Canvas, viewport: Viewport, player: &Player, frame: &Frame) -> Rc<Flights> {
        let timeline = player.timeline();
        let lanes = timeline.lanes.len() + frame.cluster.clients.len();
        let key = (viewport, timeline.last(), lanes);
        if let Some((_, flights)) = self.cached_flights.as_ref().filter(|(before, _)| *before == key) {
            return flights.clone();
        }
        let from = Time((viewport.origin - LOOKBACK).max(0.0) as u64);
        let to = Time((viewport.origin + (1.0 + ORIGIN_GRID) * self.span) as u64).min(canvas.latest);
        let events = player.events_between(from, to, MAX_REPLAYED_EVENTS);
        let flights = Rc::new(canvas.flights(frame, timeline, &events));
        self.cached_flights = Some((key, flights.clone()));
        flights
    }

    /// Redraws the overview if the run or the width has changed.
    fn draw_overview(&mut self, player: &Player, latest: Time) {
        let ends = (self.margins().left, self.width - self.margins().right);
        let key = (ends, latest, player.edition(), player.timeline().last());
        if self.overview_key.replace(key) != Some(key) {
            self.overview = Rc::new(Overview::draw(player.timeline(), ends, latest));
        }
    }

    /// Limits zooming and scrolling so that the view does not move past the end of the run.
    pub(crate) fn clamp_to_run(&mut self, latest: Time) {
        self.span = self.span.clamp(MIN_AND_DEFAULT_SPAN.0, max_span(latest).max(self.always_allowed_span));
        self.start = self.start.clamp(0.0, (latest.0 as f64 - PLAYHEAD_FRACTION * self.span).max(0.0));
    }

    /// Keeps the playhead in view, unless the user is dragging it or has panned away while paused.
    fn auto_scroll(&mut self, now: Time) {
        let at = now.0 as f64;
        let seen = (self.start..self.start + self.span).contains(&at);
        if self.panned_at.is_some_and(|since| since != now && !seen) {
            self.panned_at = None;
        }
        if self.held.is_none() && self.panned_at.is_none() {
            let latest_start = at - PLAYHEAD_FRACTION * self.span;
            self.start = if at < self.start { latest_start } else { self.start.max(latest_start) }.max(0.0);
        }
    }

    /// Returns whether the view is zoomed out so far that the cached picture is less than a pixel behind
    /// `frame`.
    fn looks_the_same(&self, drawn: &PictureKey, frame: &Frame) -> bool {
        let pixel = 1.0 / self.scale();
        drawn.viewport.shows_density
            && is_zoomed_far_out(self.scale())
            && frame.cluster.now.0 as f64 <= drawn.frame.cluster.now.0 as f64 + pixel
    }

    fn can_reuse(&self, drawn: &PictureKey, frame: &Rc<Frame>, viewport: Viewport) -> bool {
        drawn.viewport == viewport && (Rc::ptr_eq(&drawn.frame, frame) || self.looks_the_same(drawn, frame))
    }
}

/// Returns whether too many messages were sent between two times to draw them as lines.
fn has_too_many_messages(player: &Player, from: f64, to: f64) -> bool {
    let mut sent = 0;
    player.timeline().busy.range(from as u64 / TENTH..=to as u64 / TENTH).any(|(_, busy)| {
        sent += u64::from(busy.sent);
        sent > MAX_MESSAGE_LINES
    })
}
