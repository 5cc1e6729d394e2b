//! Loads the course's files on demand, from the server or from the drafts.

use std::rc::Rc;

use crate::activities::lesson::{results, review, state_mut, steps};
use crate::lesson::data::{ALL_CHALLENGES, OWN_COURSE_START};
use crate::model::Model;
use crate::model::lesson::LessonState;
use crate::model::lesson::data;
use crate::model::lesson::effects::LessonEffect;
use crate::model::lesson::link::is_safe_name;
use crate::model::msg::Effect;
use crate::words::language::phrase;

use crate::model::lesson::LoadState;

/// Requests a file, preferring the drafts if they have it.
pub fn fetch(model: &mut Model, file: &str) {
    if let Some(text) = model.drafts.as_ref().and_then(|drafts| drafts.file(file)).cloned() {
        return on_file_loaded(model, file, Ok(text));
    }
    match &model.drafts {
        // They are still being checked, and everything is loaded again after that.
        Some(drafts) if drafts.files.is_empty() && drafts.trouble.is_none() => {}
        // A lesson can name a challenge, and must not make the page ask for another address that way.
        Some(_) if !is_safe_name(file) => {
            on_file_loaded(model, file, Err(phrase!("message.there_none").to_string()))
        }
        Some(_) | None => model.effects.push(Effect::Learn(LessonEffect::Fetch(file.into()))),
    }
}

/// Handles an answer from the server, unless drafts have replaced that file meanwhile.
pub fn on_fetched(model: &mut Model, file: &str, text: Result<String, String>) {
    if model.drafts.as_ref().is_none_or(|drafts| drafts.file(file).is_none()) {
        on_file_loaded(model, file, text);
    }
}

/// Reloads the lists and the open lesson, because the drafts have changed.
pub fn reload(model: &mut Model) {
    let link = model.lesson.link.clone();
    let learning = state_mut(model);
    (learning.glossary, learning.misconceptions, learning.trouble) = (LoadState::Not, LoadState::Not, None);
    learning.index = LoadState::Coming;
    (learning.lesson, learning.sheet) = (None, None);
    (learning.editions, learning.results, learning.is_review) = (LoadState::Not, None, false);
    fetch(model, "index");
    link.into_iter().for_each(|link| fetch(model, &link.file));
}

/// Handles a file that has arrived or failed to load.
pub fn on_file_loaded(model: &mut Model, file: &str, text: Result<String, String>) {
    fn load<T>(text: Result<String, String>, read: fn(&str) -> Result<T, String>) -> LoadState<T> {
        text.and_then(|text| read(&text))
            .map_or_else(LoadState::Failed, |here| LoadState::Here(Rc::new(here)))
    }
    match file {
        "index" => {
            let is_own = text.as_ref().is_ok_and(|text| text.starts_with(OWN_COURSE_START));
            state_mut(model).is_own_course = is_own;
            if let (Ok(text), None) = (&text, &model.drafts) {
                model.lecture.titles = Rc::new(data::read::titles(text).unwrap_or_default());
            }
            state_mut(model).index = load(text, data::index);
            review::open_daily_if_wanted(model);
        }
        "glossary" => state_mut(model).glossary = load(text, data::definitions),
        "misconceptions" => state_mut(model).misconceptions = load(text, data::definitions),
        ALL_CHALLENGES => state_mut(model).editions = load(text, data::read::parse),
        _ => {
            review::prepare_review(model, file, text.as_deref().ok());
            steps::on_loaded(model, file, text);
        }
    }
}

/// Returns whether the link failed because the course has no such lesson or challenge.
pub fn is_unknown_link(learning: &LessonState) -> bool {
    let (Some(link), LoadState::Here(index)) = (&learning.link, &learning.index) else { return false };
    let (id, listed) =
        link.to_challenge().map_or((&*link.file, &index.lessons), |id| (id, &index.challenges));
    let has_failed = learning.trouble.is_some() && learning.lesson.is_none() && learning.sheet.is_none();
    has_failed && listed.iter().all(|entry| entry.id != id)
}

/// Requests everything again that failed to load.
pub fn retry(model: &mut Model) {
    let learning = state_mut(model);
    learning.trouble = None;
    let mut files = Vec::new();
    if matches!(learning.index, LoadState::Failed(_)) {
        learning.index = LoadState::Coming;
        files.push("index".to_string());
    }
    files.extend(steps::pending_file(learning));
    files.iter().for_each(|file| fetch(model, file));
    results::load_editions(model);
    let aside = model.lesson.aside.clone();
    aside.into_iter().for_each(|(list, name)| open_definition(model, list, name));
}

/// Opens an entry of the glossary or the misconceptions, loading that list if needed.
pub fn open_definition(model: &mut Model, list: &'static str, name: String) {
    state_mut(model).aside = Some((list, name));
    request_definitions(model, list);
}

/// Starts to load the glossary or the list of misconceptions, unless that list has loaded or is loading already.
pub fn request_definitions(model: &mut Model, list: &'static str) {
    let learning = state_mut(model);
    let words = if list == "glossary" { &mut learning.glossary } else { &mut learning.misconceptions };
    if matches!(words, LoadState::Not | LoadState::Failed(_)) {
        *words = LoadState::Coming;
        fetch(model, list);
    }
}
