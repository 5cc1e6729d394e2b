//! Loads the course's files on demand, from the server or from the drafts.

use std::rc::Rc;

use crate::decide::Bank;
use crate::features::lessons::course::{Course, review};
use crate::features::lessons::data;
use crate::features::lessons::effects::LessonEffect;
use crate::features::lessons::link::is_safe_name;
use crate::features::lessons::state::LoadState;
use crate::lesson::data::OWN_COURSE_START;
use crate::model::context::{Context, Request};
use crate::model::layout::LibraryTab;
use crate::model::msg::Effect;
use crate::words::language::phrase;

/// The fragment of the list of lessons.
pub(crate) const LESSONS_FRAGMENT: &str = "#lessons";

/// Returns a file of the drafts, or why there can be none. Returns `None` if the file arrives later.
pub(crate) fn fetch(cx: &mut Context, file: &str) -> Option<Result<String, String>> {
    match &cx.services.drafts {
        Some(drafts) if let Some(text) = drafts.file(file) => return Some(Ok(text.clone())),
        // They are still being checked, and everything is loaded again after that.
        Some(drafts) if drafts.files.is_empty() && drafts.error.is_none() => {}
        // A lesson can name a challenge, and must not make the page ask for another address that way.
        Some(_) if !is_safe_name(file) => return Some(Err(phrase!("message.there_none").to_string())),
        Some(_) | None => cx.effects.push(Effect::Learn(LessonEffect::Fetch(file.into()))),
    }
    None
}

/// Opens the library at the lessons, and loads their list if it is not there.
pub(crate) fn show_list(course: &mut Rc<Course>, cx: &mut Context) {
    cx.screen.open_library(LibraryTab::Lessons);
    request_index(course, cx);
}

/// Loads the list of lessons, unless it was requested before.
pub(crate) fn request_index(course: &mut Rc<Course>, cx: &mut Context) {
    if matches!(course.index, LoadState::Not) {
        Rc::make_mut(course).index = LoadState::Coming;
        cx.request(Request::Fetch("index".into()));
    }
}

/// Loads the lists again, because the drafts have changed.
pub(crate) fn reload(course: &mut Rc<Course>, cx: &mut Context) {
    let lists = Rc::make_mut(course);
    lists.glossary = LoadState::Not;
    lists.misconceptions = LoadState::Not;
    lists.index = LoadState::Not;
    request_index(course, cx);
}

/// Takes the list of lessons, or the reason why it has failed to load.
pub(crate) fn receive_index(course: &mut Rc<Course>, cx: &mut Context, text: Result<String, String>) {
    let lists = Rc::make_mut(course);
    lists.is_own_course = text.as_ref().is_ok_and(|text| text.starts_with(OWN_COURSE_START));
    lists.index = LoadState::read(text, data::index);
    review::open_daily_if_wanted(course, cx);
}

pub(crate) fn receive_definitions(course: &mut Rc<Course>, list: &str, text: Result<String, String>) {
    *find_definitions(course, list) = LoadState::read(text, data::definitions);
}

/// Keeps the cases of *Be a server*. Their view requests them while they are `Not` loaded.
pub(crate) fn set_bank(course: &mut Rc<Course>, bank: LoadState<Bank>) {
    Rc::make_mut(course).bank = bank;
}

/// Requests the lists again that have failed to load.
pub(crate) fn retry(course: &mut Rc<Course>, cx: &mut Context) {
    if matches!(course.index, LoadState::Failed(_)) {
        Rc::make_mut(course).index = LoadState::Not;
        request_index(course, cx);
    }
    if let Some((list, _)) = cx.screen.aside {
        request_definitions(course, cx, list);
    }
}

/// Starts to load the glossary or the list of misconceptions, unless that list has loaded or is loading already.
pub(crate) fn request_definitions(course: &mut Rc<Course>, cx: &mut Context, list: &str) {
    let words = find_definitions(course, list);
    if matches!(words, LoadState::Not | LoadState::Failed(_)) {
        *words = LoadState::Coming;
        cx.request(Request::Fetch(list.into()));
    }
}

fn find_definitions<'a>(course: &'a mut Rc<Course>, list: &str) -> &'a mut LoadState<data::Definitions> {
    let course = Rc::make_mut(course);
    if list == "glossary" { &mut course.glossary } else { &mut course.misconceptions }
}
