//! Opens and leaves lessons, and gives their actions and files to the course, the open lesson or the marks.

use std::rc::Rc;

use crate::features::lessons::course::{loading, review};
use crate::features::lessons::link::{Homework, Link};
use crate::features::lessons::state::{LessonAction, LessonState};
use crate::features::lessons::steps;
use crate::features::result_codes;
use crate::features::result_codes::state::MarksAction;
use crate::lesson::data::ALL_CHALLENGES;
use crate::model::activity::{Activity, Move};
use crate::model::context::Request;
use crate::model::visit::LateWork;
use crate::shell::model::Model;
use crate::shell::saving;

pub fn update(model: &mut Model, action: LessonAction) {
    match action {
        LessonAction::Show => model.with_course(loading::show_list),
        LessonAction::Open(link) => open(model, link, None),
        LessonAction::Retry => {
            model.with_course(loading::retry);
            let file = model.place.activity.lesson_mut().and_then(steps::retry);
            model.with_context(|cx| cx.requests.extend(file.map(Request::Fetch)));
            model.with_marking(result_codes::load_editions);
        }
        LessonAction::Leave => {
            let list =
                model.page().lesson().and_then(|open| steps::find_list(open, model.surface.is_presenting));
            leave(model);
            // A lesson that was opened from a case or a rule returns there.
            let is_free = model.page().practice().is_none()
                && model.page().rule_sheet().is_none()
                && model.place.screen.library_tab().is_none();
            if let Some(list) = list.filter(|_| is_free) {
                model.place.screen.open_library(list);
            }
        }
        LessonAction::Explain(list, name) => {
            model.place.screen.aside = Some((list, name));
            model.with_course(|course, cx| loading::request_definitions(course, cx, list));
        }
        LessonAction::CloseAside => model.place.screen.aside = None,
        LessonAction::SwitchProse => {
            model.place.activity.lesson_mut().into_iter().for_each(LessonState::switch_prose)
        }
        LessonAction::UnfoldLogs => {
            model.place.activity.lesson_mut().into_iter().for_each(LessonState::unfold_logs)
        }
        LessonAction::OpenReview => model.with_course(review::open_review),
        LessonAction::OpenDaily => {
            model.with_course(loading::show_list);
            model.visit.wait_for(LateWork::DailyChallenge);
            model.with_course(review::open_daily_if_wanted);
        }
        _ if model.page().lesson().is_none() => model.with_course(loading::show_list),
        action => {
            if action == LessonAction::ComeBack && model.page().is_away() {
                saving::set_aside(model);
            }
            model.with_lesson(|lesson, run, cx| steps::step(lesson, run, cx, action));
        }
    }
}

/// Opens what a link leads to, as a part of this homework. With `None`, the open homework goes on.
pub fn open(model: &mut Model, link: Link, homework: Option<Homework>) {
    let begins_homework = homework.as_ref().is_some_and(|homework| !homework.items.is_empty());
    let open = model.page().lesson();
    let homework = homework.or_else(|| Some(open?.homework().clone())).unwrap_or_default();
    let is_open = open.is_some_and(|lesson| {
        !lesson.is_review()
            && lesson.link().file == link.file
            && (model.surface.is_presenting || !lesson.is_in_lecture())
            && *lesson.homework() == homework
    });
    if is_open || model.open(Activity::Loading(Rc::new(LessonState::in_homework(link.clone(), homework)))) {
        model.with_lesson(|lesson, run, cx| steps::go_on_to(lesson, run, cx, link));
        if begins_homework {
            model.place.lecture.set_cursor(None);
        }
    }
}

/// Closes the table of result codes, or else the lesson, and returns to the place before.
pub fn leave(model: &mut Model) {
    if model.page().lesson().is_some() && !result_codes::is_shown(&model.visitor.marking, &model.place.screen)
    {
        model.go(Move::Leave);
    } else {
        model.visitor.marking.close();
    }
}

/// Applies an action to the table of result codes, which opens in place of a lesson.
pub(crate) fn update_marks(model: &mut Model, action: MarksAction) {
    let opens = matches!(action, MarksAction::Show(_) | MarksAction::AddCode(_) | MarksAction::AddFiles(_));
    if opens
        && model.page().lesson().is_some()
        && !result_codes::is_shown(&model.visitor.marking, &model.place.screen)
    {
        model.go(Move::Leave);
    }
    model.with_marking(|marking, cx| result_codes::update(marking, cx, action));
}

/// Hands out a file of the course that has arrived, or has failed to load.
pub(crate) fn receive_file(model: &mut Model, file: &str, text: Result<String, String>) {
    match file {
        "index" => {
            if let (Ok(text), None) = (&text, &model.services.drafts) {
                model.visitor.lecture.read_titles(text);
            }
            model.with_course(|course, cx| loading::receive_index(course, cx, text));
        }
        "glossary" | "misconceptions" => loading::receive_definitions(&mut model.visitor.course, file, text),
        ALL_CHALLENGES => model.visitor.marking.receive_editions(text),
        _ => {
            model.with_course(|course, cx| review::prepare_review(course, cx, file, text.as_deref().ok()));
            model.with_lesson(|lesson, run, cx| steps::on_loaded(lesson, run, cx, file, text));
        }
    }
}
