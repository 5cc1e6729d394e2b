//! Dispatches the messages about lessons.

use crate::features::lessons::state::LessonAction;
use crate::features::lessons::steps;
use crate::shell::course::{loading, opening, results, review};
use crate::shell::model::Model;
use crate::shell::saving;

/// Handles a message.
pub fn update(model: &mut Model, learn: LessonAction) {
    match learn {
        LessonAction::Show => opening::show_list(model),
        LessonAction::Open(link) => opening::open(model, link),
        LessonAction::Retry => loading::retry(model),
        LessonAction::Leave => opening::leave(model),
        LessonAction::Explain(list, name) => loading::open_definition(model, list, name),
        LessonAction::CloseAside => model.place.screen.aside = None,
        LessonAction::OpenReview => review::open_review(model),
        LessonAction::OpenDaily => review::open_daily(model),
        LessonAction::ShowResults(text) => results::show(model, text),
        _ if model.page().lesson().is_none() => opening::show_list(model),
        learn => {
            if learn == LessonAction::ComeBack && model.page().is_away() {
                saving::set_aside(model);
            }
            model.with_lesson(|lesson, run, cx| steps::step(lesson, run, cx, learn));
        }
    }
}
