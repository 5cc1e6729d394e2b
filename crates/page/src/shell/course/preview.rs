//! Lessons that aren't ours: an author's folder, or one that arrives in a link or a file. Whenever they change, a worker
//! checks and renders them, and they replace the course in the panel.
//!
//! They are untrusted. While they are open, the page has no connection to real servers and saves no progress.

use std::rc::Rc;

use serde::Deserialize;
use serde_json::{Value, json};

use crate::features::lessons::attempt;
use crate::features::lessons::data;
use crate::features::lessons::drafts::LessonPreview;
use crate::features::lessons::link::Link;
use crate::features::lessons::state::LessonAction;
use crate::lesson::course::Files;
use crate::lesson::hand_out::{self, Included};
use crate::lesson::parcel;
use crate::model::activity::{Move, Role};
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::page::Page;
use crate::shell::course::{loading, opening, update};
use crate::shell::model::Model;
use crate::words::language::phrase;

/// Returns to the course, if other lessons are open.
pub fn close(model: &mut Model) {
    if model.services.drafts.is_none() {
        return;
    }
    opening::leave(model);
    model.visit.unload_lessons();
    model.services.drafts = None;
    let course = Rc::make_mut(&mut model.visitor.course);
    course.progress = course.course_progress.take().unwrap_or_default();
    model.effects.push(Effect::CloseDrafts);
    loading::reload(model);
}

/// Opens a lesson that was handed out, at `step` if there is one.
///
/// # Errors
/// If it is too large.
pub fn receive(model: &mut Model, texts: Files, step: Option<Link>) -> Result<(), &'static str> {
    if model
        .services
        .drafts
        .as_ref()
        .is_none_or(|drafts| drafts.received_link.is_none() || drafts.texts != texts)
    {
        let whole_link = parcel::encode(&texts)?;
        // A teacher may give students the address that the browser shows.
        let without_notes = hand_out::prepare(&texts, Included { notes: false, ..Included::ALL });
        let received_link = Some(parcel::encode(&without_notes)?);
        model.go(Move::Home);
        model.visit.unload_lessons();
        model.effects.extend([Effect::CloseDrafts, Effect::Judge(json!([texts, {}]).to_string())]);
        *begin(model) = LessonPreview { texts, received_link, whole_link, ..LessonPreview::default() };
        loading::reload(model);
    }
    model.place.screen.dialog = None;
    update::update(model, step.map_or(LessonAction::Show, LessonAction::Open));
    Ok(())
}

/// Returns the link that holds the open lesson or challenge, or why there is none, and what `included` could add to it.
/// Returns `None` if the lesson is ours.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn link_to_share(
    page: &Page,
    included: Included,
) -> Option<(Result<String, &'static str>, Included)> {
    let (drafts, link) = (page.services.drafts.as_ref()?, page.lesson().map(|lesson| &lesson.link)?);
    let path =
        link.to_challenge().map_or(format!("{}/lesson.md", link.file), |id| format!("challenges/{id}.md"));
    drafts.texts.get(&path)?;
    let texts = parcel::select(&drafts.texts, &path);
    // The notes may link to a challenge that the lesson itself doesn't need.
    let prepared = parcel::select(&hand_out::prepare(&texts, included), &path);
    Some((parcel::encode(&prepared).map(|fragment| link.append_to(&fragment)), Included::found_in(&texts)))
}

/// Puts real servers and the course's progress out of reach, and returns the drafts.
fn begin(model: &mut Model) -> &mut LessonPreview {
    model.with_run(attempt::keep_open);
    if model.activity().is_connecting() {
        model.go(Move::Abandon);
    }
    model.with_run(|_, role, _| {
        if matches!(role, Role::Live) {
            *role = Role::FreePlay;
        }
    });
    model.services.live = None;
    model.place.lecture.cursor = None;
    if model.services.drafts.is_none() {
        model.visit.unload_lessons();
        model.place.activity.lesson_mut().into_iter().for_each(|lesson| lesson.homework.challenges.clear());
    }
    let course = Rc::make_mut(&mut model.visitor.course);
    if course.course_progress.is_none() {
        course.course_progress = Some(std::mem::take(&mut course.progress));
        course.review_state.review = None;
    }
    Rc::make_mut(model.services.drafts.get_or_insert_default())
}

pub(crate) fn on_folder_read(model: &mut Model, report: &str) {
    let value: Value = serde_json::from_str(report).unwrap_or_default();
    let name = value["name"].as_str().unwrap_or("lessons").to_string();
    let drafts = begin(model);
    (drafts.name, drafts.received_link) = (name, None);
    drafts.error = match value["damaged"].as_str().zip(value["line"].as_u64()) {
        Some((path, line)) => Some(phrase!("open.not_utf8", name = path, n = line).to_string()),
        None => value["error"].as_str().map(String::from),
    };
    if let Ok(texts) = Files::deserialize(&value["texts"]) {
        drafts.texts = texts;
        model.effects.push(Effect::Judge(json!([value["texts"], value["lent"]]).to_string()));
    }
    // An author who saves a file stays at the open step.
    if model.page().lesson().is_none() {
        update::update(model, LessonAction::Show);
    }
}

pub(crate) fn show_preview(model: &mut Model, report: Option<&str>) {
    let value: Value = report.and_then(|report| serde_json::from_str(report).ok()).unwrap_or_default();
    if let Some(why) = value["refusal"].as_str().filter(|_| model.services.drafts.is_some()) {
        close(model);
        model.place.screen.notice =
            Some(Notice { text: phrase!("open.lesson", why = why.to_string()).to_string(), offer: None });
        return;
    }
    let Some(drafts) = &mut model.services.drafts else { return };
    let drafts = Rc::make_mut(drafts);
    if !value.is_object() {
        drafts.error = Some("the lesson checker could not be loaded".into());
        return;
    }
    let is_first = drafts.files.is_empty();
    let text = |value: &Value| value.as_str().unwrap_or_default().to_string();
    let fault = |fault: &Value| (text(&fault[0]), fault[1].as_u64().unwrap_or(1), text(&fault[2]));
    drafts.faults = value["faults"].as_array().into_iter().flatten().map(fault).collect();
    drafts.files = value["files"]
        .as_object()
        .into_iter()
        .flatten()
        .map(|(name, file)| (name.clone(), text(file)))
        .collect();
    if drafts.received_link.is_some() {
        // It was checked without our lists, which it falls back on.
        let lacking = ["glossary", "misconceptions"]
            .into_iter()
            .filter(|list| !drafts.texts.contains_key(&format!("{list}.md")));
        lacking.for_each(|list| drop(drafts.files.remove(&format!("{list}.json"))));
    }
    loading::reload(model);
    let only = model.services.drafts.as_deref().and_then(|drafts| only_lesson(drafts.file("index")?));
    if let Some(id) = only.filter(|id| {
        is_first
            && model
                .page()
                .lesson()
                .map(|lesson| &lesson.link)
                .is_none_or(|open| open.file != *id && open.to_challenge().is_none())
    }) {
        update::update(model, LessonAction::Open(Link::lesson(&id, None)));
    }
}

/// Returns the lesson's id if the index lists exactly one.
fn only_lesson(index: &str) -> Option<String> {
    let mut lessons = data::index(index).ok()?.lessons;
    lessons.pop().filter(|_| lessons.is_empty()).map(|lesson| lesson.id)
}
