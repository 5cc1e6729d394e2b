//! Offers a returning learner the questions that they missed, and the daily challenge.

use std::rc::Rc;

use crate::features::lessons::course::{Course, Review, loading};
use crate::features::lessons::data;
use crate::features::lessons::link::Link;
use crate::features::lessons::renaming::rename_servers;
use crate::features::lessons::state::{LessonAction, LessonState, LoadState};
use crate::lesson::data::Part;
use crate::model::activity::Activity;
use crate::model::context::{Context, Request};
use crate::model::visit::LateWork;

/// Loads the review question and the challenge for `day`. The missed questions rotate daily.
pub(crate) fn begin_day(course: &mut Rc<Course>, cx: &mut Context, day: u32) {
    if course.review_state.today == Some(day) {
        return;
    }
    let review_state = &mut Rc::make_mut(course).review_state;
    review_state.today = Some(day);
    let turn = (day as usize).checked_rem(review_state.candidates.len()).unwrap_or(0);
    review_state.candidates.rotate_left(turn);
    fetch_candidate(course, cx);
    loading::request_index(course, cx);
    open_daily_if_wanted(course, cx);
}

fn fetch_candidate(course: &mut Rc<Course>, cx: &mut Context) {
    if let Some((lesson, _)) = course.review_state.candidates.last().cloned() {
        cx.request(Request::Fetch(lesson));
    }
}

/// Prepares the missed question if this file is its lesson. If the question no longer exists, tries the next one.
pub(crate) fn prepare_review(course: &mut Rc<Course>, cx: &mut Context, file: &str, text: Option<&str>) {
    let review_state = &mut Rc::make_mut(course).review_state;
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
        None => fetch_candidate(course, cx),
    }
}

/// Requests the lessons in which questions were missed, unless they are there or on their way.
pub(crate) fn load_missed(course: &mut Rc<Course>, cx: &mut Context) {
    let missed: Vec<String> = course.progress.missed().map(|(lesson, _)| lesson.clone()).collect();
    for lesson in missed {
        let known = Rc::make_mut(course).review_state.lessons.entry(lesson.clone()).or_default();
        if matches!(known, LoadState::Not | LoadState::Failed(_)) {
            *known = LoadState::Coming;
            cx.request(Request::Fetch(lesson));
        }
    }
}

/// Opens a question from the list of missed ones.
pub(crate) fn open_missed(course: &mut Rc<Course>, cx: &mut Context, lesson: &str, step: &str) {
    let is_wanted = |it: &Review| it.lesson.id == lesson && it.lesson.steps[it.step].id == step;
    let Some(Review { lesson, step }) = course.list_missed().into_iter().find(is_wanted) else {
        return;
    };
    let review_state = &mut Rc::make_mut(course).review_state;
    let renamed = rename_servers(&lesson, step, review_state.today.unwrap_or(0));
    review_state.review = Some(Review { lesson: renamed.map_or(lesson, Rc::new), step });
    open_review(course, cx);
}

pub(crate) fn open_review(course: &mut Rc<Course>, cx: &mut Context) {
    let Some(Review { lesson, step }) = course.review_state.review.clone() else { return };
    cx.request(Request::Open(Activity::Loading(Rc::new(LessonState {
        is_review: true,
        review_variant: course.review_state.today.unwrap_or(0),
        ..LessonState::at_step(lesson, step)
    }))));
}

/// Makes a lesson that is loading open as a review, as it was before a reload. Returns `false` if it has loaded already.
pub(crate) fn expect(open: &mut LessonState, variant: u32) -> bool {
    if !open.is_loaded() {
        open.is_review = true;
        open.review_variant = variant;
    }
    !open.is_loaded()
}

/// Lets the answer to the open question count, if that is a review which has opened from a bookmark.
pub(crate) fn resume(course: &mut Rc<Course>, open: &LessonState) {
    if open.is_review {
        let review = open.lesson.clone().map(|lesson| Review { lesson, step: open.at.step });
        Rc::make_mut(course).review_state.review = review;
    }
}

/// Records today's challenge once it is known, so that finishing a lesson doesn't change it.
fn record_daily(course: &mut Rc<Course>, cx: &mut Context) {
    let known = course.review_state.today.zip(course.daily_challenge());
    let daily = known.map(|(day, listed)| format!("{day} {}", listed.id));
    // A preview of somebody's own lessons has other challenges than the course.
    if daily.is_some() && daily != course.review_state.daily && cx.services.drafts.is_none() {
        let review_state = &mut Rc::make_mut(course).review_state;
        review_state.daily = daily;
        review_state.is_daily_unsaved = true;
    }
}

/// Records today's challenge if it is known by now, and opens it if it was asked for.
pub(crate) fn open_daily_if_wanted(course: &mut Rc<Course>, cx: &mut Context) {
    record_daily(course, cx);
    let daily = course.daily_challenge().filter(|_| cx.visit.is_waiting_for(LateWork::DailyChallenge));
    if let Some(link) = daily.map(|listed| Link::challenge(&listed.id)) {
        // The list was open only while it loaded, so Back shouldn't lead there.
        cx.screen.close_library();
        cx.request(Request::Act(LessonAction::Open(link).into()));
    }
}
