//! The preview of draft lessons. Whenever their folder changes, a worker checks and renders them, and they replace the
//! course in the panel.

use std::rc::Rc;

use serde_json::{Value, json};

use crate::ui::state::lesson;
use crate::ui::state::lesson::link::Link;
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::model::Model;
use crate::ui::state::msg::SideEffect;

pub use crate::ui::state::types::lesson_preview::{LessonPreview, PreviewMsg};

/// Handles a message about the drafts.
pub fn update(model: &mut Model, draft: PreviewMsg) {
    match draft {
        PreviewMsg::Read(report) => on_folder_read(model, &report),
        PreviewMsg::Judged(report) => show_preview(model, report.as_deref()),
        PreviewMsg::Leave => {
            model.drafts = None;
            model.errands.push(SideEffect::CloseDrafts);
            lesson::reload_course(model);
        }
    }
}

fn on_folder_read(model: &mut Model, report: &str) {
    let value: Value = serde_json::from_str(report).unwrap_or_default();
    let name = value["name"].as_str().unwrap_or("lessons").to_string();
    let drafts = model.drafts.get_or_insert_default();
    let drafts = Rc::make_mut(drafts);
    drafts.name = name;
    drafts.trouble = value["error"].as_str().map(String::from);
    drafts.notice = value["notice"].as_str().map(String::from);
    if value["texts"].is_object() {
        model.errands.push(SideEffect::Judge(json!([value["texts"], value["lent"]]).to_string()));
    }
    lesson::update(model, LessonMsg::Show);
}

fn show_preview(model: &mut Model, report: Option<&str>) {
    let value: Value = report.and_then(|report| serde_json::from_str(report).ok()).unwrap_or_default();
    let Some(drafts) = &mut model.drafts else { return };
    let drafts = Rc::make_mut(drafts);
    if !value.is_object() {
        drafts.trouble = Some("the lesson checker could not be loaded".into());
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
    lesson::reload(model);
    let only = model.drafts.as_deref().and_then(|drafts| only_lesson(drafts.file("index")?));
    if let Some(id) = only.filter(|_| is_first) {
        lesson::update(model, LessonMsg::Open(Link::lesson(&id, None)));
    }
}

/// Returns the lesson's id if the index lists exactly one.
fn only_lesson(index: &str) -> Option<String> {
    let mut lessons = lesson::data::index(index).ok()?.lessons;
    lessons.pop().filter(|_| lessons.is_empty()).map(|lesson| lesson.id)
}
