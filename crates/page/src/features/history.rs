//! Chooses between the ring and the History, and keeps the History up to date while it is shown.

pub mod highlights;
pub mod room;
pub mod scrubbing;
pub mod viewport;

use crate::diagram::svg::Paint;
use crate::diagram::{self, Level};
use crate::features::chart;
use crate::features::history::room::{Needs, Room};
use crate::features::history::viewport::{Present, Viewport};
use crate::features::lessons;
use crate::features::lessons::place::Explanation;
use crate::features::lessons::state::LessonState;
use crate::features::pictures::Drawing;
use crate::figures::clients::TimeRange;
use crate::lesson::view::View;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::page::{Page, RunPage};
use crate::model::panes::Pane;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::raft::Time;
use crate::recording::Player;
use crate::sim::event::EventId;
use crate::timeline::Timeline;
use crate::words::format_rounded_time;
use crate::words::language::phrase;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The zoom levels to try, in order, for a picture of the whole run. Each comes with the maximum width of the picture
/// at that level, in pixels.
const WHOLE_RUN_WIDTHS: [(Level, i32); 4] =
    [(Level::Steps, 3_600), (Level::Outline, 3_600), (Level::Sketch, 6_000), (Level::Terms, 6_000)];

/// A device counts as slow if its slow frames have postponed the last update of the texts by this many microseconds.
const SLOW_DEVICE_DELAY: f64 = 40_000.0;

impl Page<'_> {
    /// Returns whether the History is shown instead of the ring. It isn't while the user puts servers into groups for a
    /// partition, because that is done on the ring.
    pub fn shows_history(&self) -> bool {
        self.screen.open.has(Pane::History) && !self.screen.parting && self.run().is_some()
    }
}

/// Switches between the ring and the History whenever the open lesson chooses a different view, and updates the
/// History.
pub fn sync(run: &mut Run, role: &Role, cx: &mut Context, wall: Option<f64>) {
    if role.lesson().is_some() || cx.screen.lesson_view.is_some() {
        follow_lesson(run, cx.screen, role.lesson().map(Rc::as_ref));
    }
    let page = cx.page(run, role);
    if page.shows_history() {
        let needs = find_needs(&page);
        update(&mut run.viewport, &run.timeline, needs, wall);
    } else if run.viewport.scene.is_some() {
        run.viewport.clear();
    }
}

fn follow_lesson(run: &mut Run, screen: &mut Screen, lesson: Option<&LessonState>) {
    let mut view = lesson.and_then(LessonState::chosen_view);
    if lesson.is_some() && view.is_none() {
        // The lesson is still loading.
        return;
    }
    // Until the answer, the close-up would show an earlier decision, or give the answer away. After the answer, a learner
    // opens it, and a slide has a stop for it.
    let is_optional = lesson
        .is_some_and(|it| it.offered_close_up().is_some() && it.at().explanation != Explanation::CloseUp);
    let is_closed = is_optional && screen.tool() != Some(Tool::Inside);
    if matches!(view, Some(View::Inside(_))) && (lesson.is_some_and(LessonState::is_asking) || is_closed) {
        view = Some(View::Ring);
    }
    let before = std::mem::replace(&mut screen.lesson_view, view);
    if before != view {
        match (before, view) {
            // The learner has opened the tool to see something else.
            (_, Some(View::Inside(_))) if is_optional && run.selection.is_some() => {}
            (_, Some(View::Inside(server))) => run.step_inside(screen).open(server),
            (Some(View::Inside(_)), _) => screen.close_if_open(Tool::Inside),
            (None | Some(View::Ring | View::History), _) => {}
        }
        screen.open.set_picture((view == Some(View::History)).then_some(Pane::History));
    }
}

fn find_needs(page: &RunPage) -> Needs {
    let given = page.run.timeline.player().recording().setup.given.iter();
    Needs {
        given_entries: given.map(|it| it.log.iter().map(|run| run.times).sum()).max().unwrap_or(0),
        level: page.run.viewport.level,
        has_paper_words: page.has_paper_words(),
        servers: page.run.timeline.player().timeline().lanes.len(),
        is_presented: page.surface.has_large_type(),
        has_data: lessons::subject::of(page).has_data,
    }
}

fn update(viewport: &mut Viewport, timeline: &Timeline, needs: Needs, wall: Option<f64>) {
    let is_real_time = timeline.min_visible_flight().0 > 0;
    let wall = wall.filter(|_| timeline.playback().is_advancing() && !timeline.playback().reduced_motion);
    // A slow device can't paint the diagram in every frame. During playback in real time, such a device moves the
    // diagram only when the page's texts are updated.
    let moves_in_stills =
        is_real_time && wall.is_some() && timeline.throttled_frame().last_delay() > SLOW_DEVICE_DELAY;
    if moves_in_stills && viewport.is_made_for(&timeline.throttled_frame().frame) {
        return;
    }
    let present = Present {
        player: timeline.player(),
        latest: timeline.latest(),
        frame: if is_real_time { &timeline.throttled_frame().frame } else { timeline.frame() },
        has_flights: !is_real_time,
        is_hurried: timeline.playback().held || timeline.seek_goal().is_some() || timeline.runs_script(),
        wall: wall.filter(|_| !moves_in_stills),
    };
    viewport.update(Room::of(viewport.size(), needs), &present);
}

/// Draws the History in colours for printing. With `is_whole`, draws the whole run. Otherwise draws the chosen range, or else
/// the part that is in sight, or that would be in sight if the History were open.
///
/// # Errors
/// A message for the user if the run is too long for one figure.
pub fn draw(page: &RunPage, is_whole: bool) -> Result<Drawing, String> {
    let mut viewport = page.run.viewport.clone();
    update(&mut viewport, &page.run.timeline, find_needs(page), None);
    let player = page.run.timeline.player();
    let visible = viewport.visible_events(player).filter(|_| !is_whole);
    let range = chart::find_range(page).filter(|_| !is_whole);
    let (events, widths) = match (range, visible) {
        (Some(range), _) => (find_events(player, range), WHOLE_RUN_WIDTHS.into()),
        (None, Some([(first, _), (last, _)])) => (first..=last, vec![(viewport.level, i32::MAX)]),
        (None, None) => (EventId(0)..=player.timeline().last(), WHOLE_RUN_WIDTHS.into()),
    };
    match diagram::draw_events(player, events, &widths, page.has_paper_words(), &Paint::print()) {
        Ok(drawing) => Ok(drawing.into()),
        Err(_) if range.is_some() => Err(phrase!("picture.range_too_long").to_string()),
        Err(_) => {
            Err(phrase!("diagram.too_long", time = format_rounded_time(page.run.timeline.latest()))
                .to_string())
        }
    }
}

/// Returns the last event before a range, and the last event in it.
fn find_events(player: &Player, range: TimeRange) -> RangeInclusive<EventId> {
    let last_before = |at: Time| {
        let end = player.timeline().until();
        let next =
            (at <= end).then(|| player.events_between(at, end, 1).first().map(|event| event.id)).flatten();
        next.map_or(player.timeline().last(), |next| EventId(next.0 - 1))
    };
    last_before(range.from)..=last_before(Time(range.to.0.saturating_add(1)))
}
