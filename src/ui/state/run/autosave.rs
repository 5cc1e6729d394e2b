//! Saves the open run automatically and prevents closing it unsaved.

use crate::recording::Recording;
use crate::ui::state::model::Model;
use crate::ui::state::model::msg::SideEffect;
use crate::ui::state::model::runs::{Runs, SavedRunInfo, hash_text};
use crate::ui::state::run::saved_run;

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
    let is_loading_lesson = model.learning.link.is_some() && !model.learning.at.away;
    !model.learning.is_staged() && !is_loading_lesson && is_touched(model)
}

fn is_touched(model: &Model) -> bool {
    let recording = model.player.recording();
    let is_changed = recording.acts.len() > usize::from(model.guide.has_only_auto_write)
        || recording.setup != Model::first_setup();
    is_changed && !model.is_prepared() && is_storable(model)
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
pub(crate) fn may_leave(runs: &mut Runs) -> bool {
    if runs.trouble.is_some() {
        runs.said = format!("{} is not saved. Export or delete it first.", runs.name);
    }
    runs.trouble.is_none()
}

/// Saves the run and continues with a copy whose name ends in `how`. Returns false if the run cannot be
/// closed.
pub fn branch_off(model: &mut Model, how: &str) -> bool {
    if !may_leave(&mut model.runs) {
        model.telling.refuse(model.now, &model.runs.said.clone());
        return false;
    }
    let name = model.runs.name.clone();
    model.runs.seen.set(None);
    let text = saved_run::write(model);
    save_closed_run(&mut model.runs, &mut model.errands, &text);
    model.runs.name = model.runs.unique_name(&format!("{name} {how}"));
    true
}

/// Saves the open run's text, because another run is about to take its place.
pub(crate) fn save_closed_run(runs: &mut Runs, errands: &mut Vec<SideEffect>, text: &str) {
    if runs.seen.get() == Some(hash_text(text)) {
        return;
    }
    let name = runs.name.clone();
    // The browser reports the new list only later, and the next run must not take this name meanwhile.
    runs.kept.retain(|kept| kept.name != name);
    runs.kept.push(SavedRunInfo {
        name: name.clone(),
        size: text.len(),
        modified: saved_run::is_modified(text),
    });
    runs.kept.sort();
    errands.push(SideEffect::KeepText { name, text: text.into() });
}
