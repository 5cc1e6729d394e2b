//! Offers a returning learner the questions that they missed, and the daily challenge.

use std::rc::Rc;

use crate::features::lessons::course::Review;
use crate::features::lessons::data;
use crate::features::lessons::link::Link;
use crate::features::lessons::renaming::rename_servers;
use crate::features::lessons::state::{LessonState, LoadState};
use crate::lesson::data::Part;
use crate::model::activity::Activity;
use crate::shell::course::loading::fetch;
use crate::shell::course::opening;
use crate::shell::model::Model;

/// Loads the review question and the challenge for `day`. The missed questions rotate daily.
pub(crate) fn begin_day(model: &mut Model, day: u32) {
    if model.visitor.course.review_state.today == Some(day) {
        return;
    }
    let review_state = &mut Rc::make_mut(&mut model.visitor.course).review_state;
    review_state.today = Some(day);
    let turn = (day as usize).checked_rem(review_state.candidates.len()).unwrap_or(0);
    review_state.candidates.rotate_left(turn);
    fetch_candidate(model);
    opening::request_index(model);
    open_daily_if_wanted(model);
}

fn fetch_candidate(model: &mut Model) {
    if let Some((lesson, _)) = model.visitor.course.review_state.candidates.last().cloned() {
        fetch(model, &lesson);
    }
}

/// Prepares the missed question if this file is its lesson. If the question no longer exists, tries the next one.
pub(crate) fn prepare_review(model: &mut Model, file: &str, text: Option<&str>) {
    let review_state = &mut Rc::make_mut(&mut model.visitor.course).review_state;
    if let Some(waiting @ LoadState::Coming) = review_state.lessons.get_mut(file) {
        let lesson = text.and_then(|text| data::lesson(text).ok());
        *waiting = lesson.map_or(LoadState::Failed(String::new()), |lesson| LoadState::Here(Rc::new(lesson)));
    }
    let Some(day) = review_state.today else { return };
    let Some((_, id)) = review_state.candidates.pop_if(|(lesson, _)| lesson == file) else { return };
    review_state.review = text.and_then(|text| {
        let lesson = data::lesson(text).ok()?;
        let step = lesson.steps.iter().position(|step| step.id == id && matches!(step.part, Part::Ask(_)))?;
        Some(Review { lesson: Rc::new(rename_servers(&lesson, step, day).unwrap_or(lesson)), step })
    });
    match review_state.review {
        Some(_) => review_state.candidates.clear(),
        None => fetch_candidate(model),
    }
}

/// Requests the lessons in which questions were missed, unless they are there or on their way.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn load_missed(model: &mut Model) {
    let missed: Vec<String> =
        model.visitor.course.progress.missed().map(|(lesson, _)| lesson.clone()).collect();
    for lesson in missed {
        let known =
            Rc::make_mut(&mut model.visitor.course).review_state.lessons.entry(lesson.clone()).or_default();
        if matches!(known, LoadState::Not | LoadState::Failed(_)) {
            *known = LoadState::Coming;
            fetch(model, &lesson);
        }
    }
}

/// Opens a question from the list of missed ones.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn open_missed(model: &mut Model, lesson: &str, step: &str) {
    let is_wanted = |it: &Review| it.lesson.id == lesson && it.lesson.steps[it.step].id == step;
    let Some(Review { lesson, step }) = model.visitor.course.list_missed().into_iter().find(is_wanted) else {
        return;
    };
    let review_state = &mut Rc::make_mut(&mut model.visitor.course).review_state;
    let renamed = rename_servers(&lesson, step, review_state.today.unwrap_or(0));
    review_state.review = Some(Review { lesson: renamed.map_or(lesson, Rc::new), step });
    open_review(model);
}

pub(crate) fn open_review(model: &mut Model) {
    let Some(Review { lesson, step }) = model.visitor.course.review_state.review.clone() else { return };
    model.open(Activity::Loading(Rc::new(LessonState {
        is_review: true,
        review_variant: model.visitor.course.review_state.today.unwrap_or(0),
        ..LessonState::at_step(lesson, step)
    })));
}

/// Makes the lesson that is loading open as a review, as it was before a reload.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn expect(model: &mut Model, variant: u32) {
    if let Some(open) = model.place.activity.lesson_mut().filter(|open| !open.is_loaded()) {
        (open.is_review, open.review_variant) = (true, variant);
        load_missed(model);
    }
}

/// Lets the answer to the open question count, if that is a review which has opened from a bookmark.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn resume(model: &mut Model) {
    let Some(open) = model.page().lesson().filter(|open| open.is_review).cloned() else { return };
    let review_state = &mut Rc::make_mut(&mut model.visitor.course).review_state;
    review_state.review = open.lesson.clone().map(|lesson| Review { lesson, step: open.at.step });
}

pub(crate) fn open_daily(model: &mut Model) {
    Rc::make_mut(&mut model.visitor.course).review_state.wants_daily = true;
    opening::show_list(model);
    open_daily_if_wanted(model);
}

/// Records today's challenge once it is known, so that finishing a lesson doesn't change it.
fn record_daily(model: &mut Model) {
    let known = model.visitor.course.review_state.today.zip(model.visitor.course.daily_challenge());
    let daily = known.map(|(day, listed)| format!("{day} {}", listed.id));
    // A preview of somebody's own lessons has other challenges than the course.
    if daily.is_some() && daily != model.visitor.course.review_state.daily && model.services.drafts.is_none()
    {
        let review_state = &mut Rc::make_mut(&mut model.visitor.course).review_state;
        review_state.daily = daily;
        review_state.is_daily_unsaved = true;
    }
}

/// Records today's challenge if it is known by now, and opens it if it was asked for.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn open_daily_if_wanted(model: &mut Model) {
    record_daily(model);
    let daily =
        model.visitor.course.daily_challenge().filter(|_| model.visitor.course.review_state.wants_daily);
    if let Some(link) = daily.map(|listed| Link::challenge(&listed.id)) {
        Rc::make_mut(&mut model.visitor.course).review_state.wants_daily = false;
        // The list was open only while it loaded, so Back shouldn't lead there.
        model.place.screen.close_library();
        opening::open(model, link);
    }
}
