//! Deletes runs in a way that can be undone. `features/runs/storage/deleted.rs` keeps them meanwhile.

use crate::features::branches::undo::find_position;
use crate::features::runs::NewPace;
use crate::features::runs::pending::{DeletedRun, Reopening, Request};
use crate::features::runs::saved_run;
use crate::features::runs::state::{RunsAction, show_name};
use crate::model::action::{Action, OpenAction};
use crate::model::activity::Move;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::run::first_setup;
use crate::shell::model::Model;
use crate::shell::runs::start_new_run;
use crate::shell::saving::schedule_save;
use crate::words::language::phrase;

pub fn delete(model: &mut Model, name: String) {
    let is_listed = model.visitor.lecture.has_run(&name);
    let was_open = model.page().run_name() == Some(&name);
    model.visitor.lecture.remove_run(&name);
    close_without_saving(model, &name);
    model.place.screen.status = match is_listed {
        true => phrase!("runs.deleted.listed", name = show_name(&name)).to_string(),
        false => phrase!("runs.deleted", name = show_name(&name)).to_string(),
    };
    let had_no_room = model.activity().run().is_some_and(|run| run.save_error.is_some());
    model.effects.push(Effect::TrashRun { name, was_open });
    // Try saving the open run again, because there may be space now.
    if had_no_room {
        schedule_save(model);
    }
}

/// Closes the open run without the changes that couldn't be saved. A version that was stored earlier stays.
pub(crate) fn discard_changes(model: &mut Model) {
    let Some(run) = model.activity().run() else { return };
    let name = run.name.clone();
    let text = saved_run::write(run);
    close_without_saving(model, &name);
    let news = phrase!("runs.discarded", name = show_name(&name)).to_string();
    model.place.screen.notice =
        Some(Notice::new(news, phrase!("branches.undo").text(), Action::Runs(RunsAction::UndoDeletion)));
    let undo_position = find_position(&model.page());
    model.request_storage(Request::Refresh);
    let pending = &mut model.services.pending;
    pending.runs.remove(&name);
    pending.deleted.push(DeletedRun { name, text, items: Vec::new(), was_open: true, undo_position });
}

/// Shows a run that has come back. Returns the message that opens it, if one is needed.
pub(crate) fn show_restored(model: &mut Model, name: String, reopening: Reopening) -> Option<Action> {
    model
        .place
        .screen
        .notice
        .take_if(|notice| matches!(notice.offer, Some((_, Action::Runs(RunsAction::UndoDeletion)))));
    let library_tab = model.place.screen.library_tab();
    let has_returned = reopening == Reopening::Return && model.go(Move::Undo);
    if let Some(library_tab) = library_tab {
        model.place.screen.open_library(library_tab);
    }
    model.place.screen.status = phrase!("runs.restored", name = show_name(&name)).to_string();
    if library_tab.is_none() && model.place.screen.notice.is_none() {
        model.place.screen.notice = Some(Notice { text: model.place.screen.status.clone(), offer: None });
    }
    (reopening != Reopening::Stay && !has_returned).then_some(Action::Open(OpenAction::Saved(name)))
}

/// Closes a run if it is open, and removes it from what Back and Undo return to until the storage lists it again.
fn close_without_saving(model: &mut Model, name: &str) {
    if model.page().run_name() == Some(name) {
        let dialog = model.place.screen.dialog;
        model.with_run(|run, _, _| run.save_error = None);
        start_new_run(model, first_setup(), NewPace::AsBefore);
        model
            .effects
            .retain(|effect| !matches!(effect, Effect::SaveClosedRun { name: saved, .. } if *saved == name));
        model.services.pending.closing.retain(|(closed, _)| *closed != name);
        model.place.screen.dialog = dialog;
    }
    model.services.pending.texts_mut().remove(name);
    if let Some(run) = model.place.activity.run_mut() {
        run.branches.undo_stack.retain(|step| step.run_name != name);
        run.branches.redo_stack.retain(|step| step.run_name != name);
    }
}
