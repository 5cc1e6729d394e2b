//! Decides when the open run is saved, and saves a run that another replaces.

use crate::features::runs::autosave::{check_saved, close, has_changes, is_disposable, needs_saving};
use crate::features::runs::pending::Request;
use crate::features::runs::state::{ClosedRun, SavedRunInfo};
use crate::model::msg::Effect;
use crate::model::run::Run;
use crate::recording::saved;
use crate::shell::model::Model;

/// Schedules a save after a change. A running script is saved only when it stops.
pub(crate) fn schedule_save(model: &mut Model) {
    claim_if_listed(model);
    let Some(page) = model.page().with_run() else { return };
    if is_disposable(&page) {
        withdraw_what_if(model);
    } else if !page.run.timeline.runs_script()
        && !model.effects.contains(&Effect::SaveRun)
        && needs_saving(&page)
    {
        model.effects.push(Effect::SaveRun);
    }
}

/// Protects the open run from Undo if the lecture has it.
pub(crate) fn claim_if_listed(model: &mut Model) {
    let Some(Run { name, seen, .. }) = model.place.activity.run() else { return };
    if seen.is_some() && model.visitor.lecture.has_run(name) {
        model.visit.claim_run(name);
    }
}

/// Deletes the saved run of a story or a step whose only "what if" has been undone or deleted.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn withdraw_what_if(model: &mut Model) {
    model.effects.retain(|effect| *effect != Effect::SaveRun);
    if let Some(run) = model.place.activity.run_mut()
        && let Some(seen) = run.seen.take()
    {
        let name = run.name.clone();
        model.request_storage(Request::Withdraw { name, seen });
    }
}

/// Returns whether the run may be closed. If its last save failed, sets a status message and returns false.
pub(crate) fn may_leave(model: &mut Model) -> bool {
    model.place.activity.run().is_none_or(|run| check_saved(run, &mut model.place.screen))
}

/// Saves the open run if it is worth saving, because another run is about to take its place.
pub(crate) fn set_aside(model: &mut Model) {
    if needs_saving(&model.page())
        && let Some(closed) = model.place.activity.run_mut().map(close)
    {
        model.effects.retain(|effect| *effect != Effect::SaveRun);
        save_closed_run(model, closed);
    }
}

/// Saves a run whose place another run takes.
pub(crate) fn save_closed_run(model: &mut Model, ClosedRun { name, text, mut seen }: ClosedRun) {
    // A renaming that is still to come would rename the next run. This run is saved as a copy instead.
    let is_renaming = |effect: &Effect| matches!(effect, Effect::RenameRun(_));
    if model.effects.iter().any(is_renaming) {
        model.effects.retain(|effect| !is_renaming(effect));
        seen = None;
    }
    let pending = &mut model.services.pending;
    pending.closing.push((name.clone(), seen));
    pending.texts_mut().insert(name.clone(), text.clone());
    // The browser reports the new list only later, and the next run must not take this name meanwhile.
    let saved_runs = &mut model.visitor.saved_runs.all;
    saved_runs.retain(|other| other.name != name);
    saved_runs.push(SavedRunInfo {
        name: name.clone(),
        size: text.len(),
        modified: saved::is_modified(&text),
    });
    saved_runs.sort();
    model.effects.push(Effect::SaveClosedRun { name, text });
}

/// Gives a fresh cluster another name if it has none, or if a saved run has taken its name meanwhile.
pub(crate) fn give_up_taken_name(model: &mut Model) {
    let is_fresh = model
        .page()
        .with_run()
        .is_some_and(|page| page.role.is_own() && page.run.seen.is_none() && !has_changes(&page));
    let saved_runs = &model.visitor.saved_runs;
    if let Some(run) = model
        .place
        .activity
        .run_mut()
        .filter(|run| is_fresh && (run.name.is_empty() || saved_runs.has(&run.name)))
    {
        let name = saved_runs.new_name(Some(&run.name));
        run.branches.renamed(&run.name, &name);
        run.name = name;
    }
}
