//! Draws the visible range of the history and decides when a cached picture can be reused.

use std::rc::Rc;

use crate::raft::Time;
use crate::recording::chronicle::TENTH;
use crate::recording::{Frame, Player};
use crate::sim::event::EventId;
use crate::ui::state::time::overview::Overview;
use crate::ui::state::time::picture::parts::Flights;
use crate::ui::state::time::picture::{Canvas, MOST_LINES, is_distant};
use crate::ui::state::time::window::{NAME, PLAYHEAD, SPANS, Window, most};

/// Maximum number of events replayed for one picture; more than `MOST_LINES` messages can cause.
const MOST_RECALLED: usize = 6 * MOST_LINES as usize;
/// How long before the visible range to look for messages that arrive in it, in microseconds.
const JOURNEY: f64 = 100_000.0;
/// A picture's origin is a multiple of this fraction of the visible duration.
const ORIGINS: f64 = 0.25;
/// Height of a lane's label in the presenter view, in pixels.
const LARGE_NAME: f64 = 13.0;

/// The cache key of a picture.
#[derive(Clone, Debug)]
pub(crate) struct Drawn {
    frame: Rc<Frame>,
    stretch: Stretch,
}

/// Everything besides the frame that a picture depends on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Stretch {
    size: (f64, f64, bool),
    span: f64,
    origin: f64,
    /// Whether the message density is drawn instead of single messages.
    afar: bool,
    edition: u32,
}

/// Message lines with their cache key: the viewport, the latest known event and the number of lanes.
pub(crate) type Flown = ((Stretch, EventId, usize), Rc<Flights>);

impl Window {
    /// Scrolls to `now` and redraws the picture if it is out of date.
    pub fn follow(&mut self, player: &Player, frame: &Rc<Frame>, now: Time, latest: Time) {
        self.keep_to_the_run(latest);
        self.walk(now);
        let stretch = self.stretch(player);
        if self.drawn.as_ref().is_some_and(|drawn| self.suffices(drawn, frame, stretch)) {
            return;
        }
        let canvas = Canvas {
            margins: self.margins(),
            height: self.height,
            name: if self.large { LARGE_NAME } else { NAME },
            origin: stretch.origin,
            left: (self.start - stretch.origin) * self.scale(),
            // Also draw what may scroll into view before the next event.
            end: stretch.origin + (2.0 + ORIGINS) * self.span,
            scale: self.scale(),
            latest,
            afar: stretch.afar,
            lanes: 0,
        };
        let flights = if stretch.afar { Rc::default() } else { self.flights(canvas, stretch, player, frame) };
        self.picture = Rc::new(canvas.draw(frame, player.chronicle(), flights));
        self.draw_overview(player, latest);
        self.drawn = Some(Drawn { frame: frame.clone(), stretch });
    }

    /// Returns a copy scrolled to the later time `at`, without redrawing.
    pub fn ahead(&self, at: Time, latest: Time) -> Window {
        let mut window = self.clone();
        window.keep_to_the_run(latest.max(at));
        window.walk(at);
        window
    }

    /// Returns the current viewport. Its origin snaps to a grid, so scrolling rarely changes the coordinates
    /// in the DOM.
    fn stretch(&self, player: &Player) -> Stretch {
        let step = self.span * ORIGINS;
        let origin = (self.start / step).floor() * step;
        let size = (self.width, self.height, self.large);
        let afar = is_afar(player, origin, origin + self.span + step);
        Stretch { size, span: self.span, origin, afar, edition: player.edition() }
    }

    /// Returns the viewport's message lines, from the cache if possible.
    fn flights(&mut self, canvas: Canvas, stretch: Stretch, player: &Player, frame: &Frame) -> Rc<Flights> {
        let chronicle = player.chronicle();
        let lanes = chronicle.lanes.len() + frame.cluster.clients.len();
        let of = (stretch, chronicle.last(), lanes);
        if let Some((_, flights)) = self.flown.as_ref().filter(|(before, _)| *before == of) {
            return flights.clone();
        }
        let from = Time((stretch.origin - JOURNEY).max(0.0) as u64);
        let to = Time((stretch.origin + (1.0 + ORIGINS) * self.span) as u64).min(canvas.latest);
        let events = player.recall(from, to, MOST_RECALLED);
        let flights = Rc::new(canvas.flights(frame, chronicle, &events));
        self.flown = Some((of, flights.clone()));
        flights
    }

    /// Redraws the overview if the run or the width has changed.
    fn draw_overview(&mut self, player: &Player, latest: Time) {
        let ends = (self.margins().left, self.width - self.margins().right);
        let of = (ends, latest, player.edition(), player.chronicle().last());
        if self.overviewed.replace(of) != Some(of) {
            self.overview = Rc::new(Overview::draw(player.chronicle(), ends, latest));
        }
    }

    /// Limits zooming and scrolling so that the view does not move past the end of the run.
    pub(crate) fn keep_to_the_run(&mut self, latest: Time) {
        self.span = self.span.clamp(SPANS.0, most(latest));
        self.start = self.start.clamp(0.0, (latest.0 as f64 - PLAYHEAD * self.span).max(0.0));
    }

    /// Keeps the playhead in view, unless the user is dragging it or has panned away while paused.
    fn walk(&mut self, now: Time) {
        let at = now.0 as f64;
        let seen = (self.start..self.start + self.span).contains(&at);
        if self.aside.is_some_and(|since| since != now && !seen) {
            self.aside = None;
        }
        if self.held.is_none() && self.aside.is_none() {
            let latest_start = at - PLAYHEAD * self.span;
            self.start = if at < self.start { latest_start } else { self.start.max(latest_start) }.max(0.0);
        }
    }

    /// Returns whether the view is zoomed out so far that the cached picture is less than a pixel behind
    /// `frame`.
    fn is_as_good(&self, drawn: &Drawn, frame: &Frame) -> bool {
        let pixel = 1.0 / self.scale();
        drawn.stretch.afar
            && is_distant(self.scale())
            && frame.cluster.now.0 as f64 <= drawn.frame.cluster.now.0 as f64 + pixel
    }

    fn suffices(&self, drawn: &Drawn, frame: &Rc<Frame>, stretch: Stretch) -> bool {
        drawn.stretch == stretch && (Rc::ptr_eq(&drawn.frame, frame) || self.is_as_good(drawn, frame))
    }
}

/// Returns whether too many messages were sent between two times to draw them as lines.
fn is_afar(player: &Player, from: f64, to: f64) -> bool {
    let mut sent = 0;
    player.chronicle().busy.range(from as u64 / TENTH..=to as u64 / TENTH).any(|(_, busy)| {
        sent += u64::from(busy.sent);
        sent > MOST_LINES
    })
}
