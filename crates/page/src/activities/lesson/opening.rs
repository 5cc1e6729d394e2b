//! Opens and leaves lessons, and lets the learner take over a step's run.

use std::rc::Rc;

use crate::activities::lesson::loading::fetch;
use crate::activities::lesson::{state_mut, steps};
use crate::model::Model;
use crate::model::activity::{Activity, Move};
use crate::model::layout::Shelf;
use crate::model::lesson::LessonState;
use crate::model::lesson::LoadState;
use crate::model::lesson::link::Link;
use crate::model::lesson::place::StepState;
use crate::model::time::playback::Pause;
use crate::recording::Player;
use crate::run::autosave;
use crate::words::language::phrase;

/// The fragment of the list of lessons.
pub const LESSONS_FRAGMENT: &str = "#lessons";

/// Opens the library at the lessons, and loads their list if it is not there.
pub fn show_list(model: &mut Model) {
    model.screen.open_library(Shelf::Lessons);
    request_index(model);
}

/// Leaves the lesson or challenge for the list that it is in. A puzzle's run returns to its puzzle, and a
/// lesson that was opened from a case returns to that case.
pub fn return_to_list(model: &mut Model) {
    let shelf = match &model.lesson.link {
        Some(_) if model.lesson.is_review => Some(Shelf::Practice),
        Some(link) if link.to_challenge().is_some() => Some(Shelf::Challenges),
        Some(_) if model.puzzles.is_none() && !model.screen.present => Some(Shelf::Lessons),
        Some(_) | None => None,
    };
    leave(model);
    if let Some(shelf) = shelf.filter(|_| model.practice.is_none() && model.screen.shelf().is_none()) {
        model.screen.open_library(shelf);
    }
}

/// Loads the list if needed. The panel and the palette both use it.
pub fn request_index(model: &mut Model) {
    if matches!(model.lesson.index, LoadState::Not) {
        state_mut(model).index = LoadState::Coming;
        fetch(model, "index");
    }
}

/// Opens what a link leads to. The run that is open now is kept, to come back to. Homework goes on.
pub fn open(model: &mut Model, link: Link) {
    open_with_route(model, link, model.lesson.homework.clone());
}

/// Opens a link as a part of this homework. Returns `false`, with a notice, if the open run can't be left.
pub fn open_with_route(model: &mut Model, link: Link, homework: Vec<String>) -> bool {
    let learning = &model.lesson;
    let is_open = !learning.is_review
        && learning.link.as_ref().is_some_and(|open| open.file == link.file)
        && (model.screen.present || !learning.is_in_lecture)
        && learning.homework == homework;
    if !is_open {
        if !model.go(Move::Open(Activity::Course)) {
            return false;
        }
        model.run.playback.pause(Pause::Waiting);
        let learning = state_mut(model);
        learning.homework = homework;
    }
    go_on_to(model, link);
    true
}

/// Goes to another step, lesson or challenge within the open activity.
pub fn go_on_to(model: &mut Model, link: Link) {
    request_index(model);
    model.screen.dialog = None;
    let here =
        !model.lesson.is_review && model.lesson.link.as_ref().is_some_and(|open| open.file == link.file);
    if let (true, Some(lesson)) = (here, &model.lesson.lesson) {
        let step = link.find_step(lesson).unwrap_or(0);
        return steps::open_step(model, step);
    }
    model.screen.make_room_for_text();
    model.run.segment = None;
    let learning = state_mut(model);
    (learning.lesson, learning.sheet, learning.trouble, learning.aside) = (None, None, None, None);
    learning.at = StepState::default();
    learning.is_review = false;
    learning.link = Some(link.clone());
    fetch(model, &link.file);
}

/// Closes the lesson or the table of result codes, and returns to the place before.
pub fn leave(model: &mut Model) {
    let shows_results = model.lesson.results.is_some() && model.screen.shelf() == Some(Shelf::Teaching);
    if model.activity() == Activity::Course && !shows_results {
        model.go(Move::Leave);
    } else if model.lesson.results.is_some() {
        state_mut(model).close_results();
    }
}

/// Records that another run has replaced the step's run.
pub fn on_run_replaced(model: &mut Model) {
    if model.lesson.is_staged() {
        state_mut(model).at.away = true;
    }
    model.run.segment = None;
}

/// Returns the name under which a step's run is saved when the learner takes it over.
fn adopted_run_name(learning: &LessonState) -> String {
    match (&learning.lesson, &learning.sheet) {
        (Some(lesson), _) => {
            phrase!("lesson.run_name", title = &lesson.title, n = learning.at.step + 1).to_string()
        }
        (None, Some(sheet)) => sheet.challenge.title.clone(),
        (None, None) => String::new(),
    }
}

/// Remembers the stop to which the learner returns if they take over the step's run now.
pub fn mark_stop(learning: &mut Rc<LessonState>, player: &Player) {
    if learning.is_staged() {
        Rc::make_mut(learning).at.left_at = Some(player.time_and_event_count());
    }
}

/// Makes the step's run the learner's own: names it and saves it.
pub fn adopt_run(model: &mut Model) {
    if !model.lesson.is_staged() {
        return;
    }
    state_mut(model).at.away = true;
    // In front of a class, the "what if" waits for Next, so that everybody can predict what happens.
    let is_presented = model.screen.present || model.lesson.is_in_lecture;
    model.run.playback.pause(if is_presented { Pause::Chosen } else { Pause::Waiting });
    model.run.segment = None;
    model.run.player.wait_for(Vec::new());
    model.runs.name = model.runs.unique_name(&adopted_run_name(&model.lesson));
    model.runs.seen = None;
    autosave::schedule_save(model);
}
