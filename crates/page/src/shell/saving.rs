//! Saves the open run when it has changed, or when another takes its place.

use crate::features::runs::autosave::{close, is_disposable, needs_saving};
use crate::features::runs::saving;
use crate::model::msg::Effect;
use crate::shell::model::Model;

/// Schedules a save after a change. A running script is saved only when it stops.
pub(crate) fn schedule_save(model: &mut Model) {
    saving::claim_if_listed(&mut model.visit, &model.visitor.lecture, model.place.activity.run());
    let Some(page) = model.page().with_run() else { return };
    if is_disposable(&page) {
        let Some(run) = model.place.activity.run_mut() else { return };
        saving::withdraw(&mut model.services.pending, &mut model.effects, &run.name, run.seen.take());
    } else if !page.run.timeline.runs_script()
        && !model.effects.contains(&Effect::SaveRun)
        && needs_saving(&page)
    {
        model.effects.push(Effect::SaveRun);
    }
}

/// Saves the open run if it is worth saving, because another run is about to take its place.
pub(crate) fn set_aside(model: &mut Model) {
    if needs_saving(&model.page())
        && let Some(closed) = model.place.activity.run_mut().map(close)
    {
        let Model { services, visitor, effects, .. } = model;
        effects.retain(|effect| *effect != Effect::SaveRun);
        saving::save_closed_run(&mut services.pending, &mut visitor.saved_runs, effects, closed);
    }
}
