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
        drafts,
        searching,
        article,
        stopwatch,
        errands,
        pending,
        live,
        // Parts of these belong to the visitor.
        visit,
        screen,
        learning,
        lecture,
        runs,
        talk,
        guide,
        playback,
        reading,
        viewport,
        // These belong to the activity.
        player: _,
        frame: _,
        now: _,
        latest: _,
        telling: _,
        lost: _,
        heard: _,
        selection: _,
        listing: _,
        found: _,
        pointed: _,
        asked: _,
        trails: _,
        comparison: _,
        palette: _,
        branches: _,
        beside: _,
        said_beside: _,
        sharing: _,
        stretch: _,
        stepping: _,
        script: _,
        hurries: _,
        step_scope: _,
        notice: _,
        goal: _,
        told_of_origin: _,
        unknown_lock: _,
        is_large: _,
        is_blank: _,
        stage: _,
        transcript: _,
        demo: _,
        inside: _,
        puzzles: _,
        round: _,
        last_key: _,
    } = from;
    to.locks = *locks;
    to.drafts = drafts.take();
    to.searching = searching.clone();
    to.article = take(article);
    to.stopwatch = *stopwatch;
    to.errands = take(errands);
    to.live = live.take();
    if let Some(live) = &mut to.live {
        live.tracking = Tracking::Off;
        live.highlight = None;
    }
    to.visit = Visit { here: take(&mut to.visit.here), ..take(visit) };
    to.screen.keep_choices_of(screen);
    // An article has chosen the picture of its embed, and has sized the embed for that picture.
    if screen.embedded && screen.lesson_view.is_none() {
        to.screen.open.set(Pane::History, screen.open.has(Pane::History));
    }
    carry_course(learning, Rc::make_mut(&mut to.learning));
    to.lecture.items = take(&mut lecture.items);
    to.lecture.removals = take(&mut lecture.removals);
    to.lecture.is_requested = lecture.is_requested;
    to.lecture.titles = lecture.titles.clone();
    to.pending = pending.clone();
    to.runs.kept = take(&mut runs.kept);
    Rc::make_mut(&mut to.talk).history.clone_from(&talk.history);
    to.guide.tried.scenarios = take(&mut guide.tried.scenarios);
    to.playback.still = playback.still;
    // The views are drawn again when this number changes, so it must never repeat.
    to.reading.edition = reading.edition + 1;
    to.viewport.keep_size_of(viewport);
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
