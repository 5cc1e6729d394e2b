//! Opens and leaves lessons.

use std::rc::Rc;

use crate::features::lessons::link::{Homework, Link};
use crate::features::lessons::state::{LessonState, LoadState};
use crate::features::lessons::steps;
use crate::model::activity::{Activity, Move};
use crate::model::layout::LibraryTab;
use crate::shell::course::loading::fetch;
use crate::shell::model::Model;

/// The fragment of the list of lessons.
pub(crate) const LESSONS_FRAGMENT: &str = "#lessons";

/// Opens the library at the lessons, and loads their list if it is not there.
pub(crate) fn show_list(model: &mut Model) {
    model.place.screen.open_library(LibraryTab::Lessons);
    request_index(model);
}

/// Leaves the lesson or challenge for the list that it is in. A puzzle's run returns to its puzzle, and a
/// lesson that was opened from a case returns to that case.
pub(crate) fn return_to_list(model: &mut Model) {
    let page = model.page();
    let library_tab = match page.lesson() {
        Some(lesson) if lesson.is_review => Some(LibraryTab::Practice),
        Some(lesson) if lesson.link.to_challenge().is_some() => Some(LibraryTab::Challenges),
        Some(lesson) if lesson.puzzle.is_none() && !page.surface.is_presenting => Some(LibraryTab::Lessons),
        Some(_) | None => None,
    };
    leave(model);
    if let Some(library_tab) = library_tab
        .filter(|_| model.page().practice().is_none() && model.place.screen.library_tab().is_none())
    {
        model.place.screen.open_library(library_tab);
    }
}

/// Loads the list if needed. The panel and the palette both use it.
pub(crate) fn request_index(model: &mut Model) {
    if matches!(model.visitor.course.index, LoadState::Not) {
        Rc::make_mut(&mut model.visitor.course).index = LoadState::Coming;
        fetch(model, "index");
    }
}

/// Opens what a link leads to. The run that is open now is kept, to come back to. Homework goes on.
pub fn open(model: &mut Model, link: Link) {
    let homework = model.page().lesson().map(|lesson| lesson.homework.clone());
    open_with_route(model, link, homework.unwrap_or_default());
}

/// Opens a link as a part of this homework. Returns `false`, with a notice, if the open run can't be left.
pub(crate) fn open_with_route(model: &mut Model, link: Link, homework: Homework) -> bool {
    let is_open = model.page().lesson().is_some_and(|lesson| {
        !lesson.is_review
            && lesson.link.file == link.file
            && (model.surface.is_presenting || !lesson.is_in_lecture)
            && lesson.homework == homework
    });
    if !is_open
        && !model.open(Activity::Loading(Rc::new(LessonState { homework, ..LessonState::new(link.clone()) })))
    {
        return false;
    }
    model.with_lesson(|lesson, run, cx| steps::go_on_to(lesson, run, cx, link));
    true
}

/// Closes the lesson or the table of result codes, and returns to the place before.
pub fn leave(model: &mut Model) {
    let shows_results = model.visitor.course.results.is_some()
        && model.place.screen.library_tab() == Some(LibraryTab::Teaching);
    if model.page().lesson().is_some() && !shows_results {
        model.go(Move::Leave);
    } else if model.visitor.course.results.is_some() {
        Rc::make_mut(&mut model.visitor.course).close_results();
    }
}

/// Opens a link, and begins the homework with these challenges. A link to any other lesson or challenge ends the
/// homework.
pub(crate) fn open_link(model: &mut Model, link: Link, homework: Homework) {
    let is_homework = !homework.challenges.is_empty();
    if open_with_route(model, link, homework) && is_homework {
        model.place.lecture.cursor = None;
    }
}
