//! Routes the search for a run that fails without a rule, and opens its result.
//!
//! The result opens as a new run, whose captions tell how the harm comes about.

use std::rc::Rc;

use crate::features::rules::state::SearchAction;
use crate::features::rules::worker::WorkerReport;
use crate::features::story::failure::write_story;
use crate::features::story::notes;
use crate::model::layout::Tool;
use crate::model::msg::Effect;
use crate::model::visit::LateWork;
use crate::recording::Recording;
use crate::shell::model::Model;
use crate::shell::runs::opening;
use crate::words::language::{name_rule, phrase};

pub fn update(model: &mut Model, action: SearchAction) {
    model.effects.extend(Rc::make_mut(&mut model.services.search).update(action.clone()));
    if action == SearchAction::Take {
        open_result(model);
    } else if matches!(action, SearchAction::Begin(_)) {
        model.place.screen.open_tool(Tool::Rules);
        if model.page().lesson().is_none_or(|lesson| lesson.task().is_none()) {
            model.visit.wait_for(LateWork::Search);
        }
    }
}

/// Handles a report from the worker; `None` if the worker has failed. A result that isn't awaited stays in the tool *Rules*.
pub(crate) fn on_worker_message(model: &mut Model, report: Option<WorkerReport>) {
    if Rc::make_mut(&mut model.services.search).receive(report) {
        if model.visit.is_waiting_for(LateWork::Search)
            && model.page().policy().allows(&SearchAction::Take.into())
        {
            open_result(model);
        }
        model.effects.push(Effect::EndSearch);
    }
}

fn open_result(model: &mut Model) {
    let search = model.services.search.clone();
    let Some((rule, best)) = search.result() else { return };
    let name = phrase!("found.name", rule = name_rule(rule)).to_string();
    let story = Recording::of_text(&best.text).ok().and_then(|(found, _)| write_story(&found, rule));
    let text = story.as_ref().unwrap_or(&best.text).clone();
    opening::on_text_loaded(model, &model.visitor.saved_runs.unique_name(&name), Ok(text));
    let opened = model.activity().run().is_some_and(|run| run.save_error.is_none());
    match story {
        _ if !opened => {}
        Some(_) => {
            model.with_run(notes::open_at_first);
        }
        None => model.with_run(|run, _, _| run.timeline.go_before_violation()),
    }
    if opened {
        Rc::make_mut(&mut model.services.search).mark_opened();
    }
}
