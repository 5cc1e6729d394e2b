//! Lessons that aren't ours: an author's folder, or one that arrives in a link or a file. Whenever they change, a worker
//! checks and renders them, and they replace the course in the panel.
//!
//! They are untrusted. While they are open, the page has no connection to real servers and saves no progress.

use std::rc::Rc;

use serde_json::json;

use crate::features::lessons::attempt;
use crate::features::lessons::course::loading;
use crate::features::lessons::drafts::{LessonPreview, Verdict};
use crate::features::lessons::link::Link;
use crate::features::lessons::state::{LessonAction, LessonState};
use crate::lesson::course::Files;
use crate::model::activity::{Move, Role};
use crate::model::context::Request;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::visit::LateWork;
use crate::shell::lessons;
use crate::shell::model::Model;

/// Returns to the course, if other lessons are open.
pub fn close(model: &mut Model) {
    if model.services.drafts.is_none() {
        return;
    }
    lessons::leave(model);
    model.visit.unload_lessons();
    model.services.drafts = None;
    Rc::make_mut(&mut model.visitor.course).end_drafts();
    model.effects.push(Effect::CloseDrafts);
    reload(model);
}

/// Opens a lesson that was handed out, at `step` if there is one. Its author is shown its faults.
///
/// # Errors
/// If it is too large.
pub fn receive(
    model: &mut Model,
    texts: Files,
    step: Option<Link>,
    is_from_author: bool,
) -> Result<(), &'static str> {
    if model.services.drafts.as_ref().is_none_or(|drafts| !drafts.has_received(&texts)) {
        let check = Effect::Judge(json!([texts, {}]).to_string());
        let received = LessonPreview::of_received(texts, is_from_author)?;
        model.go(Move::Home);
        model.visit.unload_lessons();
        model.effects.extend([Effect::CloseDrafts, check]);
        *begin(model) = received;
        reload(model);
    }
    model.place.screen.dialog = None;
    lessons::update(model, step.map_or(LessonAction::Show, LessonAction::Open));
    model.visit.wait_for(LateWork::Drafts);
    Ok(())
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
    model.place.lecture.set_cursor(None);
    if model.services.drafts.is_none() {
        model.visit.unload_lessons();
        model.place.activity.lesson_mut().into_iter().for_each(LessonState::end_homework);
    }
    Rc::make_mut(&mut model.visitor.course).begin_drafts();
    Rc::make_mut(model.services.drafts.get_or_insert_default())
}

pub(crate) fn on_folder_read(model: &mut Model, report: &str) {
    let check = begin(model).read_folder(report);
    model.effects.extend(check.map(Effect::Judge));
    // An author who saves a file stays at the open step.
    if model.page().lesson().is_none() {
        model.with_course(loading::show_list);
    }
    model.visit.wait_for(LateWork::Drafts);
}

pub(crate) fn show_preview(model: &mut Model, report: Option<&str>) {
    let Some(drafts) = &mut model.services.drafts else { return };
    match Rc::make_mut(drafts).read_verdict(report) {
        Verdict::Refused(text) => {
            close(model);
            model.place.screen.notice = Some(Notice { text, offer: None });
        }
        Verdict::Unchecked => {}
        Verdict::Rendered(only_item) => {
            let only_item = only_item.filter(|_| model.visit.is_waiting_for(LateWork::Drafts));
            reload(model);
            let open = model.page().lesson().map(|lesson| lesson.link());
            let is_closed =
                |link: &Link| open.is_none_or(|open| open.file != link.file && open.to_challenge().is_none());
            if let Some(link) = only_item.filter(is_closed) {
                lessons::open(model, link, None);
            }
        }
    }
}

/// Loads the lists and the open lesson again.
fn reload(model: &mut Model) {
    model.visitor.marking.unload();
    let file = model.place.activity.lesson_mut().map(LessonState::unload);
    model.with_course(|course, cx| {
        loading::reload(course, cx);
        cx.requests.extend(file.map(Request::Fetch));
    });
}
