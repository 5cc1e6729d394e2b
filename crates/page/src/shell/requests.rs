//! Carries out what a handler has requested of the shell.

use std::rc::Rc;

use crate::activities::lesson::{loading, opening, progress_file};
use crate::activities::live::orders;
use crate::model::context::Request;
use crate::run::autosave;
use crate::shell::actions;
use crate::shell::model::Model;

/// Carries out the waiting requests, in order.
pub(super) fn carry_out(model: &mut Model) {
    if !model.requests.is_empty() {
        std::mem::take(&mut model.requests).into_iter().for_each(|request| carry_out_one(model, request));
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn carry_out_one(model: &mut Model, request: Request) {
    match request {
        Request::Go(to) => _ = model.go(to),
        Request::Open(activity) => _ = model.open(activity),
        Request::Act(action) => actions::act(model, action),
        Request::PassOn(direction) => _ = model.place.lecture.pass_on(direction),
        Request::Save => autosave::schedule_save(model),
        Request::SaveClosed(run) => autosave::save_closed_run(model, run),
        Request::Storage(request) => model.request_storage(request),
        Request::Remember(line) => model.visitor.input_history.add(&line),
        Request::Order(statement) => {
            if let Some(live) = &mut model.services.live {
                orders::send(live, statement);
            }
        }
        Request::EndPresenting => model.set_presenting(false),
        Request::ForgetRedo => model.visit.forget_redo(),
        Request::Fetch(file) => loading::fetch(model, &file),
        Request::FetchIndex => opening::request_index(model),
        Request::Record(achievement) => {
            Rc::make_mut(&mut model.visitor.course).record(achievement);
            progress_file::save(&mut model.effects, &model.visitor.course);
        }
    }
}
