//! Saves the open run automatically and prevents closing it unsaved.

use crate::recording::Recording;
use crate::ui::state::model::Model;
use crate::ui::state::msg::SideEffect;
use crate::ui::state::run::{loading, saved_run};
use crate::ui::state::types::runs::{SavedRunInfo, hash_text};

/// Real runs grow by megabytes, and would crowd all other runs out of the browser's storage.
const MAX_REAL_RUN_BYTES: usize = 300_000;
/// The usual length of a line in a real run.
const REAL_LINE_BYTES: usize = 45;

/// Schedules a save after a change. A running script is saved only when it stops.
pub fn schedule_save(model: &mut Model) {
    if !model.runs_script() && !model.errands.contains(&SideEffect::KeepRun) && needs_saving(model) {
        model.errands.push(SideEffect::KeepRun);
    }
}

/// Returns whether the run has changes worth saving. A lesson's run is not saved until the user takes it
/// over.
pub fn needs_saving(model: &Model) -> bool {
    !model.learning.is_staged() && is_touched(model)
}

fn is_touched(model: &Model) -> bool {
    let recording = model.player.recording();
    let is_changed = recording.acts.len() > usize::from(model.guide.has_only_auto_write)
        || recording.setup != Model::first_setup();
    is_changed && !model.guide.is_prepared() && is_storable(model)
}

/// Returns false for a real run that is large or may still grow. It can only be saved as a file.
pub(crate) fn is_storable(model: &Model) -> bool {
    let is_small = |run: &Recording| {
        let saved: usize = run.setup.saved.iter().map(|saved| saved.bytes.len()).sum();
        saved + run.acts.len() * REAL_LINE_BYTES <= MAX_REAL_RUN_BYTES
    };
    let run = model.player.recording();
    !run.is_real()
        || model.live.is_none()
            && is_small(run)
            && model.branches.all.iter().all(|branch| is_small(&branch.run))
}

/// Returns whether the run may be closed. If its last save failed, sets a status message and returns false.
pub(crate) fn may_leave(model: &mut Model) -> bool {
    if model.runs.trouble.is_some() {
        model.runs.said = format!("{} is not saved. Export or delete it first.", model.runs.name);
    }
    model.runs.trouble.is_none()
}

/// Saves the run and continues with a copy whose name ends in `how`. Returns false if the run cannot be
/// closed.
pub fn branch_off(model: &mut Model, how: &str) -> bool {
    if !may_leave(model) {
        model.telling.refuse(model.now, &model.runs.said.clone());
        return false;
    }
    let (name, text) = (model.runs.name.clone(), saved_run::write(model));
    model.runs.kept.retain(|kept| kept.name != name);
    let modified = saved_run::is_modified(&text);
    model.runs.kept.push(SavedRunInfo { name: name.clone(), size: text.len(), modified });
    model.runs.name = model.runs.unique_name(&format!("{name} {how}"));
    model.errands.push(SideEffect::KeepText { name, text });
    true
}

/// Sets the run aside while another one is shown, saving it if it has changed. Returns its name and text.
pub(crate) fn set_aside(model: &mut Model) -> (String, String) {
    let (name, text) = (model.runs.name.clone(), saved_run::write(model));
    if is_touched(model) {
        model.errands.push(SideEffect::KeepText { name: name.clone(), text: text.clone() });
    }
    (name, text)
}

/// Reopens a run that [`set_aside`] returned.
pub(crate) fn restore(model: &mut Model, name: String, text: &str) {
    // We serialized this text ourselves, so it should always open.
    if saved_run::read(text).is_ok_and(|kept| loading::open_saved_run(model, kept, text).is_ok()) {
        model.runs.name = name;
        model.runs.seen.set(Some(hash_text(text)));
    }
}
