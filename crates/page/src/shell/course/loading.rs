//! Loads the course's files on demand, from the server or from the drafts.

use std::rc::Rc;

use crate::features::lessons::data;
use crate::features::lessons::effects::LessonEffect;
use crate::features::lessons::link::is_safe_name;
use crate::features::lessons::state::LoadState;
use crate::features::lessons::steps;
use crate::lesson::data::{ALL_CHALLENGES, OWN_COURSE_START};
use crate::model::msg::Effect;
use crate::shell::course::{results, review};
use crate::shell::model::Model;
use crate::words::language::phrase;

/// Requests a file, preferring the drafts if they have it.
pub fn fetch(model: &mut Model, file: &str) {
    if let Some(text) = model.services.drafts.as_ref().and_then(|drafts| drafts.file(file)).cloned() {
        return on_file_loaded(model, file, Ok(text));
    }
    match &model.services.drafts {
        // They are still being checked, and everything is loaded again after that.
        Some(drafts) if drafts.files.is_empty() && drafts.error.is_none() => {}
        // A lesson can name a challenge, and must not make the page ask for another address that way.
        Some(_) if !is_safe_name(file) => {
            on_file_loaded(model, file, Err(phrase!("message.there_none").to_string()))
        }
        Some(_) | None => model.effects.push(Effect::Learn(LessonEffect::Fetch(file.into()))),
    }
}

/// Handles an answer from the server, unless drafts have replaced that file meanwhile.
pub(crate) fn on_fetched(model: &mut Model, file: &str, text: Result<String, String>) {
    if model.services.drafts.as_ref().is_none_or(|drafts| drafts.file(file).is_none()) {
        on_file_loaded(model, file, text);
    }
}

/// Reloads the lists and the open lesson, because the drafts have changed.
pub fn reload(model: &mut Model) {
    let course = Rc::make_mut(&mut model.visitor.course);
    course.glossary = LoadState::Not;
    course.misconceptions = LoadState::Not;
    course.index = LoadState::Coming;
    course.editions = LoadState::Not;
    course.results = None;
    let file = model.place.activity.lesson_mut().map(|open| {
        (open.lesson, open.sheet, open.error, open.is_review) = (None, None, None, false);
        open.link.file.clone()
    });
    fetch(model, "index");
    file.into_iter().for_each(|file| fetch(model, &file));
}

/// Handles a file that has arrived or failed to load.
pub(crate) fn on_file_loaded(model: &mut Model, file: &str, text: Result<String, String>) {
    fn load<T>(text: Result<String, String>, read: fn(&str) -> Result<T, String>) -> LoadState<T> {
        text.and_then(|text| read(&text))
            .map_or_else(LoadState::Failed, |here| LoadState::Here(Rc::new(here)))
    }
    match file {
        "index" => {
            let is_own = text.as_ref().is_ok_and(|text| text.starts_with(OWN_COURSE_START));
            Rc::make_mut(&mut model.visitor.course).is_own_course = is_own;
            if let (Ok(text), None) = (&text, &model.services.drafts) {
                model.visitor.lecture.titles = Rc::new(data::read::titles(text).unwrap_or_default());
            }
            Rc::make_mut(&mut model.visitor.course).index = load(text, data::index);
            review::open_daily_if_wanted(model);
        }
        "glossary" => Rc::make_mut(&mut model.visitor.course).glossary = load(text, data::definitions),
        "misconceptions" => {
            Rc::make_mut(&mut model.visitor.course).misconceptions = load(text, data::definitions)
        }
        ALL_CHALLENGES => Rc::make_mut(&mut model.visitor.course).editions = load(text, data::read::parse),
        _ => {
            review::prepare_review(model, file, text.as_deref().ok());
            model.with_lesson(|lesson, run, cx| steps::on_loaded(lesson, run, cx, file, text));
        }
    }
}

/// Requests everything again that failed to load.
pub fn retry(model: &mut Model) {
    let mut files = Vec::new();
    if matches!(model.visitor.course.index, LoadState::Failed(_)) {
        Rc::make_mut(&mut model.visitor.course).index = LoadState::Coming;
        files.push("index".to_string());
    }
    if let Some(lesson) = model.place.activity.lesson_mut() {
        lesson.error = None;
        files.extend(steps::pending_file(lesson));
    }
    files.iter().for_each(|file| fetch(model, file));
    results::load_editions(model);
    let aside = model.place.screen.aside.clone();
    aside.into_iter().for_each(|(list, name)| open_definition(model, list, name));
}

/// Opens an entry of the glossary or the misconceptions, loading that list if needed.
pub(crate) fn open_definition(model: &mut Model, list: &'static str, name: String) {
    model.place.screen.aside = Some((list, name));
    request_definitions(model, list);
}

/// Starts to load the glossary or the list of misconceptions, unless that list has loaded or is loading already.
pub(crate) fn request_definitions(model: &mut Model, list: &'static str) {
    let course = Rc::make_mut(&mut model.visitor.course);
    let words = if list == "glossary" { &mut course.glossary } else { &mut course.misconceptions };
    if matches!(words, LoadState::Not | LoadState::Failed(_)) {
        *words = LoadState::Coming;
        fetch(model, list);
    }
}
