//! Controls the search for a run that fails without a rule: its settings, progress and result.
//!
//! The result opens as a new run, whose captions tell how the harm comes about.

use std::rc::Rc;

use crate::features::rules::state::{SearchAction, SearchStatus};
use crate::features::rules::worker::{SearchRequest, WorkerReport};
use crate::features::story::failure::write_story;
use crate::features::story::notes;
use crate::model::layout::Tool;
use crate::model::msg::Effect;
use crate::model::visit::LateWork;
use crate::raft::rules::Rule;
use crate::recording::Recording;
use crate::shell::model::Model;
use crate::shell::runs::opening;
use crate::words::language::{name_rule, phrase};

/// Applies an action to the search.
pub fn update(model: &mut Model, step: SearchAction) {
    let searching = Rc::make_mut(&mut model.services.search);
    match step {
        SearchAction::Filter(text) => searching.filter = text,
        SearchAction::Servers(servers) => searching.servers = servers,
        SearchAction::Events(events) => searching.events = events,
        SearchAction::Runs(runs) => searching.runs = runs,
        SearchAction::Begin(rule) => start_search(model, rule),
        SearchAction::Cancel => {
            if let Some((_, status @ SearchStatus::Tries { .. })) = &mut searching.latest {
                let runs = if let SearchStatus::Tries { runs, .. } = status { *runs } else { 0 };
                *status = SearchStatus::Cancelled(runs);
            }
            model.effects.push(Effect::EndSearch);
        }
        SearchAction::Take => open_result(model),
    }
}

fn start_search(model: &mut Model, rule: Rule) {
    let searching = Rc::make_mut(&mut model.services.search);
    searching.searches += 1;
    searching.latest = Some((rule, SearchStatus::Tries { runs: 0, best: None }));
    let order = SearchRequest {
        rule,
        servers: u16::try_from(searching.servers).ok().filter(|servers| *servers > 0),
        actions: searching.events as usize,
        budget: searching.runs,
        seed: searching.searches,
    };
    model.effects.push(Effect::Search(order));
    model.place.screen.open_tool(Tool::Rules);
    if model.page().lesson().is_none_or(|lesson| lesson.task().is_none()) {
        model.visit.wait_for(LateWork::Search);
    }
}

/// Handles a report from the worker; `None` if the worker has failed.
pub(crate) fn on_worker_message(model: &mut Model, message: Option<WorkerReport>) {
    let is_awaited = model.visit.is_waiting_for(LateWork::Search)
        && model.page().policy().allows(&SearchAction::Take.into());
    let Some((_, status)) = &mut Rc::make_mut(&mut model.services.search).latest else { return };
    let SearchStatus::Tries { runs, best } = status else { return };
    match message {
        Some(WorkerReport::Ready) => {}
        Some(WorkerReport::Tried(tried)) => *runs = tried,
        Some(WorkerReport::Found(found)) => *best = Some(found),
        Some(WorkerReport::Over(tried)) => {
            *runs = tried;
            match best {
                Some(_) if is_awaited => return open_result(model),
                // The visitor is in a task or has gone elsewhere, so the result waits in the tool *Rules*.
                Some(best) => *status = SearchStatus::Waits { runs: tried, best: best.clone() },
                None => *status = SearchStatus::Nothing(tried),
            }
            model.effects.push(Effect::EndSearch);
        }
        None => {
            *status = SearchStatus::Failed;
            model.effects.push(Effect::EndSearch);
        }
    }
}

/// Opens the best run found and stops the worker.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn open_result(model: &mut Model) {
    let Some((rule, status)) = model.services.search.latest.clone() else { return };
    let (runs, best) = match status {
        SearchStatus::Tries { runs, best: Some(best) } | SearchStatus::Waits { runs, best } => (runs, best),
        _ => return,
    };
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
    let status = match opened {
        true => SearchStatus::Opened { runs, events: best.events },
        false => SearchStatus::Waits { runs, best },
    };
    Rc::make_mut(&mut model.services.search).latest = Some((rule, status));
    model.effects.push(Effect::EndSearch);
}
