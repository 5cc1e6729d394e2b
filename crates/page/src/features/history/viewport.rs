//! The part of the run that the History shows: its layout, its scroll position and its zoom level.
//!
//! The *figure* is the diagram as it is laid out, and the *picture* is the part of the figure that is in sight. The
//! picture scrolls by itself only when the playhead would leave it. A layout is kept for as long as it matches the run
//! and is near the playhead. When a new layout is needed, the moment that the user is looking at stays in its place on
//! the screen.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::base::history_offset::HistoryOffset;
use crate::diagram::{Figure, Flight, Level, POINTER_LENGTH, Sheet, Style, Target};
use crate::features::history::room::Room;
use crate::raft::Time;
use crate::recording::{Frame, Player};
use crate::sim::event::EventId;

/// The size of the History before it is measured, in pixels.
const DEFAULT_SIZE: (f64, f64) = (1_276.0, 520.0);
/// A `Scene` extends at least this many pixels beyond each end of the picture. Its ends are multiples of this number.
const TILE: i32 = 256;
/// If the playhead is more than this many events past the end of the layout, a new layout is started near the playhead
/// instead of extending the old layout.
const MAX_CATCH_UP: u64 = 6_000;
/// While the user has scrolled away, the layout is extended with new events only until it reaches this many pixels past
/// the picture's beginning.
const MAX_UNSEEN_WIDTH: i32 = 20_000;
/// Where the playhead is after a jump, as a fraction of the visible length.
const PLAYHEAD_FRACTION: f64 = 0.75;
/// The time constant of smooth scrolling, in microseconds of real time. In this time, the picture covers about two
/// thirds of the distance to its target.
const GLIDE_TIME: f64 = 110_000.0;
/// A position far out of sight. The playhead is put at `FAR` if it is after the layout, and at `-FAR` if it is before.
const FAR: i32 = i32::MAX / 4;

#[derive(Clone, Default)]
pub struct Viewport {
    /// The measured size, in pixels of the screen; `None` before the History was first shown.
    size: Option<(f64, f64)>,
    pub(super) level: Level,
    pub(super) room: Room,
    /// The layout of the part of the run around the picture; `None` while the History is closed.
    sheet: Option<Box<Sheet>>,
    /// The value of `Player::edition` when `sheet` was last checked against the run; `None` if `sheet` must be checked
    /// again.
    revision: Option<u32>,
    /// Whether `sheet` was laid out quickly (see `Present::is_hurried`), so that it may not fill the picture.
    is_rough: bool,
    /// The scroll position: the position in the figure at which the picture begins.
    left: f64,
    /// Whether the user has scrolled away, so that the picture doesn't move with the playhead.
    pub(super) is_panned: bool,
    /// The event that the user has pressed. It stays in the middle of the picture while the playhead is at it.
    pub(super) chosen: Option<EventId>,
    playhead: i32,
    pub(super) gesture: Gesture,
    pub(super) scene: Option<Rc<Scene>>,
}

/// What the pointer is doing.
#[derive(Clone, Copy, Default)]
pub struct Gesture {
    pub(super) press: Option<Press>,
    /// The distance between the two fingers of a pinch, and the position of their midpoint, when they last moved.
    pub(super) pinch: Option<(f64, f64)>,
    /// The sum of the logarithms of the zoom factors that haven't yet caused a change of the zoom level.
    pub(super) zoom: f64,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Press {
    /// The pointer hasn't moved from this point of the picture yet.
    Rests(f64, f64),
    /// The pointer is dragging the picture, and was last at this position on the time axis.
    Pans(f64),
    /// The pointer is dragging the playhead.
    Scrubs,
}

/// Everything that the view needs to draw the History. A new scene is made when the frame changes, and when the picture
/// scrolls near the end of the scene's `range`.
pub struct Scene {
    pub room: Room,
    /// The part of the figure between the two positions of `range`.
    pub figure: Figure,
    pub range: (i32, i32),
    /// The position in the figure up to which the run has been laid out.
    pub end: i32,
    pub frame: Rc<Frame>,
    /// The messages in flight, each with whether it is notable, which means that it gets an arrow whatever becomes of
    /// it.
    pub flights: Vec<(Flight, bool)>,
    /// The page's frame and the layout's last event when this scene was made. They show whether the scene is out of
    /// date.
    made_for: (Rc<Frame>, EventId),
}

/// A moment of the run, and where a new layout should show it: `offset` pixels of the figure after the picture's
/// beginning.
#[derive(Clone, Copy)]
struct Anchor {
    event: EventId,
    at: Time,
    offset: f64,
}

/// The state of the page that the History shows.
pub struct Present<'a> {
    pub player: &'a Player,
    pub latest: Time,
    /// The scene is made again when this frame changes.
    pub frame: &'a Rc<Frame>,
    pub has_flights: bool,
    /// Whether the playhead is moving quickly through the run, as in a drag or a long seek, so that layouts must be
    /// quick.
    pub is_hurried: bool,
    /// The microseconds of real time since the last animation frame, during playback. With `None`, the picture jumps to
    /// its new scroll position instead of scrolling smoothly.
    pub wall: Option<f64>,
}

fn current_event(player: &Player) -> EventId {
    player.events().last().map_or(EventId(0), |event| event.id)
}

impl Scene {
    /// Returns the latest event that has happened.
    pub fn event(&self) -> EventId {
        self.frame.event.as_ref().map_or(EventId(0), |event| event.id)
    }
}

impl Viewport {
    pub fn level(&self) -> Level {
        self.level
    }

    /// Returns what the view draws; `None` while the History is closed.
    pub fn scene(&self) -> Option<&Rc<Scene>> {
        self.scene.as_ref()
    }

    /// Lets the picture move with the playhead again.
    pub(crate) fn return_to_playhead(&mut self) {
        self.is_panned = false;
    }

    pub fn size(&self) -> (f64, f64) {
        self.size.unwrap_or(DEFAULT_SIZE)
    }

    /// Stores the measured size. Ignores a size of zero, which is what a hidden element measures.
    pub fn measure(&mut self, width: f64, height: f64) {
        self.size = (width > 0.0 && height > 0.0).then_some((width, height)).or(self.size);
    }

    /// Forgets the layout, because the History is closed or shows another run.
    pub fn clear(&mut self) {
        (self.sheet, self.scene, self.is_panned, self.gesture.press) = (None, None, false, None);
    }

    /// Makes the next update check the layout against the run. Call this when the run may have been replaced by another
    /// run that has some of the same events.
    pub fn doubt(&mut self) {
        self.revision = None;
    }

    pub fn figure(&self) -> Option<&Figure> {
        self.sheet.as_ref().map(|sheet| sheet.figure())
    }

    /// Returns the positions in the figure at which the picture begins and ends.
    pub fn visible(&self) -> (i32, i32) {
        (self.left as i32, self.left as i32 + self.room.length)
    }

    /// Returns the playhead's position in the figure, and by how much the figure is shifted.
    pub fn offsets(&self) -> HistoryOffset {
        HistoryOffset { playhead: f64::from(self.playhead), shift: -self.left.floor() }
    }

    /// Returns the side on which the playhead is out of sight; `None` if it is in sight.
    pub fn offscreen_side(&self) -> Option<Direction> {
        let (from, to) = self.visible();
        let side = if self.playhead < from { Direction::Back } else { Direction::Onward };
        (self.is_panned && !(from..=to).contains(&self.playhead)).then_some(side)
    }

    /// Returns whether the scene was made when the page showed this frame.
    pub(crate) fn is_made_for(&self, frame: &Rc<Frame>) -> bool {
        self.scene.as_ref().is_some_and(|scene| Rc::ptr_eq(&scene.made_for.0, frame))
    }

    pub fn is_scrubbing(&self) -> bool {
        self.gesture.press == Some(Press::Scrubs)
    }

    /// Converts a distance from the picture's beginning, in pixels of the screen, to a position in the figure.
    pub(crate) fn position_at(&self, x: f64) -> i32 {
        (self.left.floor() + (x / self.room.scale).clamp(-1e6, 1e6)) as i32
    }

    /// Returns whether the pointer is on the playhead. `x` is its distance from the picture's beginning, in screen
    /// pixels.
    pub(crate) fn is_on_playhead(&self, x: f64) -> bool {
        (self.position_at(x) - self.playhead).abs() <= 10
    }

    /// Returns the message or event at a point of the picture. `x` is along the time axis and `y` across it, in screen
    /// pixels.
    pub fn target_at(&self, x: f64, y: f64, now: Time) -> Option<Target> {
        let (scene, x, y) =
            (self.scene.as_ref()?, self.position_at(x), (y / self.room.scale).clamp(-1e4, 1e4) as i32);
        let is_hit = |(flight, _): &&(Flight, bool)| {
            flight
                .lines(&scene.figure, self.playhead, flight.progress(now))
                .iter()
                .any(|line| line.is_near(x, y))
        };
        let flying = || scene.flights.iter().find(is_hit).map(|(flight, _)| flight.post);
        let in_flight =
            || flying().map(|post| Target::Message { id: post.id, sent_in: post.sent_in, ended_in: None });
        scene.figure.target_at(x, y).or_else(in_flight)
    }

    /// Returns the events at the beginning and at the end of the picture, each with its time.
    pub fn visible_events(&self, player: &Player) -> Option<[(EventId, Time); 2]> {
        let (figure, (from, to)) = (self.figure()?, self.visible());
        let present = (from..=to).contains(&self.playhead).then(|| (current_event(player), player.now()));
        Some([figure.step_before(from), figure.step_before(to).max(present.unwrap_or_default())])
    }

    /// Brings the layout, the scroll position and the scene up to date.
    pub fn update(&mut self, room: Room, present: &Present) {
        let Present { player, is_hurried, .. } = *present;
        let (event, now) = (current_event(player), player.now());
        let is_edited = self.revision.replace(player.edition()) != Some(player.edition());
        self.is_panned &= !is_edited;
        let is_near =
            |sheet: &Sheet| (sheet.first_event().0..=sheet.last_event().0 + MAX_CATCH_UP).contains(&event.0);
        let anchor = match self.sheet.as_deref() {
            Some(sheet) if self.is_panned || is_near(sheet) => {
                let is_true =
                    (!is_edited || sheet.is_part_of(player)) && !sheet.needs_other_width(room.length);
                let is_kept = is_true && sheet.figure().style == room.style && (is_hurried || !self.is_rough);
                (!is_kept).then(|| self.anchor_at(None, player))
            }
            _ => Some(Anchor { event, at: now, offset: f64::from(room.length) * PLAYHEAD_FRACTION }),
        };
        self.room = room;
        self.chosen = self.chosen.filter(|chosen| *chosen == event && !self.is_panned);
        anchor.into_iter().for_each(|anchor| self.lay_out(player, anchor, is_hurried));
        let Some(sheet) = self.sheet.as_deref_mut() else { return };
        if !self.is_panned || is_near(sheet) && sheet.figure().width < self.left as i32 + MAX_UNSEEN_WIDTH {
            sheet.extend_to(player, event);
        }
        let is_known = (sheet.first_event()..=sheet.last_event()).contains(&event);
        let outside = if event < sheet.first_event() { -FAR } else { FAR };
        self.playhead = if is_known { sheet.figure().position(event, now) } else { outside };
        if !self.is_panned && self.gesture.press.is_none_or(|press| press == Press::Scrubs) {
            self.keep_playhead_in_sight(present);
        }
        self.update_scene(present);
    }

    /// Returns an anchor for the moment that is `x` screen pixels after the picture's beginning. If `x` is `None` or
    /// not before the playhead, the anchor is the playhead's moment, or the moment in the middle of the picture if the
    /// playhead is out of sight.
    fn anchor_at(&self, x: Option<f64>, player: &Player) -> Anchor {
        let (from, to) = self.visible();
        let middle = (self.is_panned && self.offscreen_side().is_some()).then(|| from.midpoint(to));
        match x.map(|x| self.position_at(x)).filter(|x| *x < self.playhead).or(middle).zip(self.figure()) {
            Some((x, figure)) => {
                let (event, at) = figure.step_before(x);
                Anchor { event, at, offset: f64::from(figure.position(event, at)) - self.left }
            }
            None => {
                let offset = (f64::from(self.playhead) - self.left).clamp(0.0, f64::from(self.room.length));
                Anchor { event: current_event(player), at: player.now(), offset }
            }
        }
    }

    /// Starts a new layout, and scrolls so that the anchor's moment is `offset` pixels after the picture's beginning.
    fn lay_out(&mut self, player: &Player, Anchor { event, at, offset }: Anchor, is_hurried: bool) {
        if self.room.style.level == Level::Terms {
            let Room { style, length, .. } = self.room;
            let whole = Sheet::replay_whole(player, style, length);
            return self.show_whole(whole.unwrap_or_else(|| Sheet::summarize(player, style, length)));
        }
        let mut sheet =
            Sheet::open(player, self.room.style, event, if is_hurried { 0 } else { self.room.length });
        let beginning = |sheet: &Sheet| (sheet.first_event(), sheet.figure().begin, sheet.figure().style);
        // If the new layout begins like the old layout, unchanged events get the same positions, so keep the scroll
        // position.
        let is_same = self.sheet.as_deref().is_some_and(|old| beginning(old) == beginning(&sheet));
        if !is_same {
            let left = sheet.figure().position(event, at) - offset as i32;
            sheet.fill_until(player, left + self.room.length);
            let last = sheet.figure().width.max(sheet.figure().position(event, at)) + POINTER_LENGTH
                - self.room.length;
            self.left = f64::from(left.min(last).max(0));
        }
        (self.sheet, self.scene, self.is_rough) = (Some(Box::new(sheet)), None, is_hurried);
    }

    fn show_whole(&mut self, sheet: Sheet) {
        self.sheet = Some(Box::new(sheet));
        self.scene = None;
        self.left = 0.0;
        self.is_rough = false;
        self.is_panned = false;
    }

    /// Zooms to the most detailed level, from `Level::Steps` on, at which the whole run is in sight.
    pub(crate) fn zoom_to_whole_run(&mut self, player: &Player) {
        for level in [Level::Steps, Level::Outline, Level::Sketch] {
            let style = Style { level, ..self.room.style };
            if let Some(sheet) = Sheet::replay_whole(player, style, self.room.length) {
                (self.level, self.room.style) = (level, style);
                return self.show_whole(sheet);
            }
        }
        self.set_level(Level::Terms, None, player);
    }

    fn keep_playhead_in_sight(&mut self, &Present { player, wall, .. }: &Present) {
        let Some(figure) = self.figure() else { return };
        let (playhead, length) = (f64::from(self.playhead), f64::from(self.room.length));
        // At the end of the run, also keep the newest labels in sight, which extend beyond the playhead.
        let labels = if current_event(player) >= player.timeline().last() { figure.width + 4 } else { 0 };
        let needed = f64::from((self.playhead + POINTER_LENGTH).max(labels)).min(playhead + length / 2.0);
        let end = f64::from(figure.width.max(self.playhead + POINTER_LENGTH) + 4);
        let is_chosen = wall.is_none() && self.chosen.is_some() && self.gesture.press.is_none();
        let target = match playhead < self.left {
            _ if is_chosen => (playhead - length / 2.0).min(end - length),
            true => playhead - length * PLAYHEAD_FRACTION,
            false => self.left.max(needed - length),
        };
        let distance = target.max(f64::from(figure.begin)) - self.left;
        let glides = wall.filter(|_| (1.0..length).contains(&distance));
        self.left += distance * glides.map_or(1.0, |wall| (wall / GLIDE_TIME).min(1.0));
    }

    fn update_scene(&mut self, &Present { player, latest, frame, has_flights, .. }: &Present) {
        let (from, to) = self.visible();
        let Some(sheet) = self.sheet.as_deref_mut() else { return };
        let range = (from / TILE * TILE - TILE, to / TILE * TILE + 2 * TILE);
        let is_current = |scene: &Rc<Scene>| {
            let is_complete = scene.made_for.1 == sheet.last_event() || !has_flights;
            scene.room == self.room
                && Rc::ptr_eq(&scene.made_for.0, frame)
                && is_complete
                && scene.range == range
        };
        if self.scene.as_ref().is_some_and(is_current) {
            return;
        }
        sheet.fill_until(player, range.1);
        sheet.trim_before(from);
        let (figure, now) = (sheet.figure().crop(range.0, range.1), player.frame());
        let flights = if has_flights && self.playhead.abs() < FAR {
            sheet.flights(&now.cluster, &figure)
        } else {
            Vec::new()
        };
        let (end, made_for) = (sheet.end(player, latest), (frame.clone(), sheet.last_event()));
        self.scene =
            Some(Rc::new(Scene { room: self.room, figure, range, end, frame: now, flights, made_for }));
    }

    /// Scrolls towards later times by this many screen pixels, but not beyond the latest time that the run has reached.
    pub(crate) fn pan(&mut self, pixels: f64, player: &Player, latest: Time) {
        let Some(sheet) = self.sheet.as_deref_mut() else { return };
        let (left, length) = (self.left + (pixels / self.room.scale).clamp(-1e5, 1e5), self.room.length);
        sheet.fill_until(player, left as i32 + length);
        let end = (sheet.end(player, latest) + POINTER_LENGTH).max(sheet.figure().width + 4);
        let last = f64::from(end - length).max(self.left);
        self.left = left.min(last).max(f64::from(sheet.figure().begin));
        self.is_panned = self.left < last || f64::from(self.playhead) < self.left;
    }

    /// Lays out an earlier part of the run if scrolling has reached the beginning of the layout.
    pub(crate) fn load_earlier(&mut self, player: &Player) {
        let is_at_edge =
            |it: &&Sheet| it.first_event() > EventId(0) && self.left <= f64::from(it.figure().begin);
        if self.sheet.as_deref().filter(is_at_edge).is_some() {
            let (event, at) = self.figure().map_or_else(Default::default, |figure| figure.step_before(0));
            self.is_panned = true;
            self.lay_out(player, Anchor { event, at, offset: f64::from(self.room.length) / 2.0 }, false);
        }
    }

    /// Puts the moment after an event into the middle of the picture.
    pub(crate) fn look_at(&mut self, player: &Player, event: EventId, at: Time) {
        self.clear();
        self.is_panned = true;
        self.lay_out(player, Anchor { event, at, offset: f64::from(self.room.length) / 2.0 }, false);
    }

    /// Changes the zoom level. The moment that is `x` screen pixels after the picture's beginning stays in its place.
    /// If `x` is `None`, the playhead stays in its place, or the middle of the picture if the playhead is out of sight.
    pub(crate) fn set_level(&mut self, level: Level, x: Option<f64>, player: &Player) {
        let anchor = self.anchor_at(x, player);
        (self.level, self.room.style.level) = (level, level);
        self.is_panned |= anchor.event < current_event(player);
        self.lay_out(player, anchor, false);
    }

    /// Returns whether the whole run is in sight.
    pub fn shows_whole_run(&self, player: &Player) -> bool {
        self.sheet.as_deref().is_some_and(|sheet| {
            let is_whole =
                sheet.first_event() == EventId(0) && sheet.last_event() >= player.timeline().last();
            is_whole && self.left < 1.0 && sheet.figure().width + POINTER_LENGTH <= self.room.length
        })
    }
}
