//! Opening and leaving lessons. The learner's own run is put aside meanwhile.

use crate::ui::state::lesson::effects::LessonEffect;
use crate::ui::state::lesson::link::Link;
use crate::ui::state::lesson::loading::{LoadState, fetch, reload};
use crate::ui::state::lesson::place::StepState;
use crate::ui::state::lesson::{LessonState, state_mut, steps};
use crate::ui::state::model::Model;
use crate::ui::state::msg::SideEffect;
use crate::ui::state::notice::Notice;
use crate::ui::state::run::assignment;
use crate::ui::state::run::runs::autosave;
use crate::ui::state::types::layout::Shelf;
use crate::words::language::phrase;

/// The fragment of the list of lessons.
pub(crate) const LESSONS_FRAGMENT: &str = "#lessons";

/// Opens the library at the lessons, and loads their list if it is not there.
pub(crate) fn show_list(model: &mut Model) {
    model.screen.open_library(Shelf::Lessons);
    request_index(model);
}

/// Leaves the lesson or challenge for the list that it is in. A puzzle's run returns to its puzzle.
pub(crate) fn return_to_list(model: &mut Model) {
    let shelf = match &model.learning.link {
        Some(link) if link.to_challenge().is_some() => Some(Shelf::Challenges),
        Some(_) if model.puzzles.is_none() && !model.screen.present => Some(Shelf::Lessons),
        Some(_) | None => None,
    };
    leave(model);
    shelf.into_iter().for_each(|shelf| model.screen.open_library(shelf));
}

/// Loads the list if needed. The panel and the palette both use it.
pub(crate) fn request_index(model: &mut Model) {
    if matches!(model.learning.index, LoadState::Not) {
        state_mut(model).index = LoadState::Coming;
        fetch(model, "index");
    }
}

/// Leaves the lesson and reloads the course.
pub(crate) fn reload_course(model: &mut Model) {
    leave(model);
    reload(model);
}

/// Opens what a link leads to. The run that is open now is kept, to come back to.
pub fn open(model: &mut Model, link: Link) {
    request_index(model);
    model.screen.dialog = None;
    let here =
        !model.learning.is_review && model.learning.link.as_ref().is_some_and(|open| open.file == link.file);
    if let (true, Some(lesson)) = (here, &model.learning.lesson) {
        let step = link.find_step(lesson).unwrap_or(0);
        return steps::open_step(model, step);
    }
    if set_own_run_aside(model) {
        state_mut(model).link = Some(link.clone());
        fetch(model, &link.file);
    }
}

/// Puts the learner's own run aside and clears the panel. Returns `false`, with a notice, if that run would be lost.
pub(crate) fn set_own_run_aside(model: &mut Model) -> bool {
    if !autosave::may_leave(model) {
        model.notice = Some(Notice { text: model.runs.said.clone(), offer: None });
        return false;
    }
    save_own_run(model);
    model.screen.make_room_for_text();
    model.stretch = None;
    let learning = state_mut(model);
    (learning.lesson, learning.sheet, learning.trouble, learning.aside) = (None, None, None, None);
    (learning.listed, learning.at) = (false, StepState::default());
    (learning.results, learning.is_review) = (None, false);
    true
}

/// Saves the open run, to restore it when the lesson is left.
fn save_own_run(model: &mut Model) {
    if model.learning.own_run.is_some() {
        return;
    }
    let before = autosave::set_aside(model);
    state_mut(model).own_run = Some(before);
}

/// Closes the lesson, and restores the learner's own run.
pub(crate) fn leave(model: &mut Model) {
    if model.learning.link.is_none() && model.learning.results.is_none() {
        return;
    }
    let before = {
        let learning = state_mut(model);
        (learning.link, learning.lesson, learning.sheet) = (None, None, None);
        (learning.trouble, learning.aside, learning.at) = (None, None, StepState::default());
        (learning.results, learning.is_review) = (None, false);
        learning.plan = None;
        learning.homework.clear();
        learning.own_run.take()
    };
    model.stretch = None;
    // An assignment's locks stay in the address, so that they survive a reload.
    let list = match model.drafts.as_ref().and_then(|drafts| drafts.received_link.as_ref()) {
        _ if let Some(puzzles) = &model.puzzles => assignment::append_locks(&puzzles.fragment(), model.locks),
        Some(parcel) => assignment::append_locks(parcel, model.locks),
        None if model.locks.is_empty() => String::new(),
        None => assignment::append_locks(LESSONS_FRAGMENT, model.locks),
    };
    model.errands.push(SideEffect::Learn(LessonEffect::Address(list)));
    if let Some((name, text)) = before {
        autosave::restore(model, name, &text);
    }
}

/// Records that another run has replaced the step's run.
pub fn on_run_replaced(model: &mut Model) {
    if model.learning.is_staged() {
        state_mut(model).at.away = true;
    }
    model.stretch = None;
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

/// Makes the step's run the learner's own: names it and saves it.
pub(crate) fn adopt_run(model: &mut Model) {
    if !model.learning.is_staged() {
        return;
    }
    state_mut(model).at.away = true;
    (model.playback.playing, model.stretch) = (false, None);
    model.player.wait_for(Vec::new());
    model.runs.name = model.runs.unique_name(&adopted_run_name(&model.learning));
    model.runs.seen.set(None);
    autosave::schedule_save(model);
}
