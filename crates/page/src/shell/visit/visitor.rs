//! Says what belongs to the visitor, and so is kept from one activity to the next. All the rest belongs to the activity.

use std::mem::take;
use std::rc::Rc;

use crate::model::Model;
use crate::model::lesson::{LessonState, ReviewState};
use crate::model::live::Tracking;
use crate::model::panes::Pane;
use crate::model::visit::Visit;

/// Moves what belongs to the visitor from the model that is being left to the next one.
pub(super) fn carry_over(from: &mut Model, to: &mut Model) {
    // The pattern names every field, so a new field doesn't compile until it has an owner.
    let Model {
        // These belong to the visitor.
        locks,
        input_history,
        drafts,
        search,
        article,
        stopwatch,
        effects,
        pending,
        live,
        // Parts of these belong to the visitor.
        visit,
        screen,
        lesson,
        lecture,
        runs,
        run,
        // These belong to the activity.
        field: _,
        palette: _,
        sharing: _,
        notice: _,
        unknown_lock: _,
        is_blank: _,
        puzzles: _,
        practice: _,
        last_key: _,
    } = from;
    to.locks = *locks;
    to.drafts = drafts.take();
    to.search = search.clone();
    to.article = take(article);
    to.stopwatch = *stopwatch;
    to.effects = take(effects);
    to.run.tracking = Tracking::Off;
    to.live = live.take();
    if let Some(live) = &mut to.live {
        live.highlight = None;
    }
    to.visit = Visit { here: take(&mut to.visit.here), ..take(visit) };
    to.screen.keep_choices_of(screen);
    // An article has chosen the picture of its embed, and has sized the embed for that picture.
    if screen.embedded && screen.lesson_view.is_none() {
        to.screen.open.set(Pane::History, screen.open.has(Pane::History));
    }
    carry_course(lesson, Rc::make_mut(&mut to.lesson));
    to.lecture.items = take(&mut lecture.items);
    to.lecture.removals = take(&mut lecture.removals);
    to.lecture.is_requested = lecture.is_requested;
    to.lecture.titles = lecture.titles.clone();
    to.pending = take(pending);
    to.runs.kept = take(&mut runs.kept);
    to.input_history = input_history.clone();
    to.run.guide.tried.scenarios = take(&mut run.guide.tried.scenarios);
    to.run.playback.still = run.playback.still;
    // The views are drawn again when this number changes, so it must never repeat.
    to.run.throttled_frame.edition = run.throttled_frame.edition + 1;
    to.run.viewport.keep_size_of(&run.viewport);
}

/// Copies the progress, the loaded lists and the pasted result codes.
fn carry_course(from: &LessonState, to: &mut LessonState) {
    to.index = from.index.clone();
    to.glossary = from.glossary.clone();
    to.misconceptions = from.misconceptions.clone();
    to.editions = from.editions.clone();
    to.results = from.results.clone();
    to.closed_results = from.closed_results.clone();
    to.bank = from.bank.clone();
    to.is_own_course = from.is_own_course;
    to.progress = from.progress.clone();
    to.course_progress = from.course_progress.clone();
    // Today's challenge must not open by itself after the visitor has gone elsewhere.
    to.review_state = ReviewState { wants_daily: false, ..from.review_state.clone() };
}
