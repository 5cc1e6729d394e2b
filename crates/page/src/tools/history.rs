//! Chooses between the ring and the History, and keeps the History up to date while it is shown.

use crate::activities::lesson;
use crate::diagram::svg::Paint;
use crate::diagram::{self, Level};
use crate::lesson::view::View;
use crate::model::Model;
use crate::model::layout::Tool;
use crate::model::lesson::LessonState;
use crate::model::lesson::place::Explanation;
use crate::model::panes::Pane;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::model::time::room::{Needs, Room};
use crate::model::time::viewport::{Present, Viewport};
use crate::sim::event::EventId;
use crate::time::inside;
use crate::tools::picture::Drawing;
use crate::words::format_rounded_time;
use crate::words::language::phrase;

/// The zoom levels to try, in order, for a picture of the whole run. Each comes with the maximum width of the picture
/// at that level, in pixels.
const WHOLE_RUN_WIDTHS: [(Level, i32); 4] =
    [(Level::Steps, 3_600), (Level::Outline, 3_600), (Level::Sketch, 6_000), (Level::Terms, 6_000)];

/// A device counts as slow if its slow frames have postponed the last update of the texts by this many microseconds.
const SLOW_DEVICE_DELAY: f64 = 40_000.0;

impl Model {
    /// Returns whether the History is shown instead of the ring. It isn't while the user puts servers into groups for a
    /// partition, because that is done on the ring.
    pub fn shows_history(&self) -> bool {
        self.screen.open.has(Pane::History) && !self.screen.parting && !self.shows_puzzles()
    }
}

/// Switches between the ring and the History whenever the open lesson chooses a different view, and updates the
/// History.
pub fn sync(model: &mut Model, wall: Option<f64>) {
    if model.lesson.link.is_some() || model.screen.lesson_view.is_some() {
        follow_lesson(&mut model.run, &mut model.screen, &model.lesson);
    }
    match model.shows_history() {
        true => {
            let mut viewport = std::mem::take(&mut model.run.viewport);
            update(&mut viewport, model, wall);
            model.run.viewport = viewport;
        }
        false if model.run.viewport.scene.is_some() => model.run.viewport.clear(),
        false => {}
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn follow_lesson(run: &mut Run, screen: &mut Screen, learning: &LessonState) {
    let mut view = learning.link.as_ref().and_then(|_| learning.chosen_view());
    if learning.link.is_some() && view.is_none() {
        // The lesson is still loading.
        return;
    }
    // Until the answer, the close-up would show an earlier decision, or give the answer away. After the answer, a learner
    // opens it, and a slide has a stop for it.
    let is_optional =
        learning.offered_close_up().is_some() && learning.at.explanation != Explanation::CloseUp;
    let is_closed = is_optional && screen.tool() != Some(Tool::Inside);
    if matches!(view, Some(View::Inside(_))) && (learning.is_asking() || is_closed) {
        view = Some(View::Ring);
    }
    let before = std::mem::replace(&mut screen.lesson_view, view);
    if before != view {
        match (before, view) {
            // The learner has opened the tool to see something else.
            (_, Some(View::Inside(_))) if is_optional && run.selection.is_some() => {}
            (_, Some(View::Inside(server))) => inside::open(run, screen, server),
            (Some(View::Inside(_)), _) => screen.close_if_open(Tool::Inside),
            (None | Some(View::Ring | View::History), _) => {}
        }
        screen.open.set(Pane::History, view == Some(View::History));
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn update(viewport: &mut Viewport, model: &Model, wall: Option<f64>) {
    let is_real_time = model.min_visible_flight().0 > 0;
    let wall = wall.filter(|_| model.run.playback.is_advancing() && !model.run.playback.still);
    // A slow device can't paint the diagram in every frame. During playback in real time, such a device moves the
    // diagram only when the page's texts are updated.
    let moves_in_stills =
        is_real_time && wall.is_some() && model.run.throttled_frame.last_delay() > SLOW_DEVICE_DELAY;
    if moves_in_stills && viewport.is_made_for(&model.run.throttled_frame.frame) {
        return;
    }
    let given = model.run.player.recording().setup.given.iter();
    let needs = Needs {
        given_entries: given.map(|it| it.log.iter().map(|run| run.times).sum()).max().unwrap_or(0),
        level: viewport.level,
        has_paper_words: model.has_paper_words(),
        servers: model.run.player.timeline().lanes.len(),
        is_presented: model.screen.present,
        has_data: lesson::subject::of(model).has_data,
    };
    let present = Present {
        player: &model.run.player,
        latest: model.run.latest,
        frame: if is_real_time { &model.run.throttled_frame.frame } else { &model.run.frame },
        has_flights: !is_real_time,
        is_hurried: model.run.playback.held || model.run.goal.is_some() || model.run.runs_script(),
        wall: wall.filter(|_| !moves_in_stills),
    };
    viewport.update(Room::of(viewport.size(), needs), &present);
}

/// Draws the History in colours for printing. With `is_whole`, draws the whole run. Otherwise draws the part that is in
/// sight, or that would be in sight if the History were open.
///
/// # Errors
/// A message for the user if the run is too long for one figure.
pub fn draw(model: &Model, is_whole: bool) -> Result<Drawing, String> {
    let mut viewport = model.run.viewport.clone();
    update(&mut viewport, model, None);
    let visible = viewport.visible_events(&model.run.player).filter(|_| !is_whole);
    let (events, widths) = match visible {
        Some([(first, _), (last, _)]) => (first..=last, vec![(viewport.level, i32::MAX)]),
        None => (EventId(0)..=model.run.player.timeline().last(), WHOLE_RUN_WIDTHS.into()),
    };
    match diagram::draw_events(&model.run.player, events, &widths, model.has_paper_words(), &Paint::print()) {
        Ok(diagram::Drawing { marks, width, height }) => {
            Ok(Drawing { marks, width: width.into(), height: height.into() })
        }
        Err(_) => Err(phrase!("diagram.too_long", time = format_rounded_time(model.run.latest)).to_string()),
    }
}
