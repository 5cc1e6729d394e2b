//! Saves the open run automatically and prevents closing it unsaved.

use crate::model::Model;
use crate::model::action::{Action, OpenAction};
use crate::model::activity::Activity;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::runs::{Runs, RunsAction, SavedRunInfo, show_name};
use crate::model::storage::Request;
use crate::recording::{Recording, saved};
use crate::run::saved_run;
use crate::words::language::phrase;

/// Real runs grow by megabytes, and would crowd all other runs out of the browser's storage.
const MAX_REAL_RUN_BYTES: usize = 300_000;
/// The usual length of a line in a real run.
const REAL_LINE_BYTES: usize = 45;

/// Schedules a save after a change. A running script is saved only when it stops.
pub fn schedule_save(model: &mut Model) {
    claim_if_listed(model);
    if is_disposable(model) {
        withdraw_what_if(model);
    } else if !model.run.runs_script() && !model.effects.contains(&Effect::SaveRun) && needs_saving(model) {
        model.effects.push(Effect::SaveRun);
    }
}

/// Protects the open run from Undo if the lecture has it.
pub fn claim_if_listed(model: &mut Model) {
    let Runs { name, seen, .. } = &model.runs;
    if seen.is_some() && model.lecture.items.iter().any(|item| item.run_name() == Some(name)) {
        model.visit.claim_run(name);
    }
}

/// Deletes the saved run of a story or a step whose only "what if" has been undone or deleted.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn withdraw_what_if(model: &mut Model) {
    model.effects.retain(|effect| *effect != Effect::SaveRun);
    if let Some(seen) = model.runs.seen.take() {
        model.request_storage(Request::Withdraw { name: model.runs.name.clone(), seen });
    }
}

/// Returns whether the run is a built-in story with no other branch, or a step whose "what if" has been undone. A run
/// that the visitor has named or put into the lecture doesn't count.
fn is_disposable(model: &Model) -> bool {
    model.run.branches.all.len() <= 1
        && (model.is_prepared() || model.run.branches.is_step_again)
        && !model.visit.is_claimed(&model.runs.name)
}

/// Returns whether the run has changes worth saving. A lesson's run is not saved until the user takes it
/// over.
pub fn needs_saving(model: &Model) -> bool {
    let is_loading_lesson = model.lesson.link.is_some() && !model.lesson.at.away;
    !model.lesson.is_staged() && !is_loading_lesson && is_touched(model)
}

fn is_touched(model: &Model) -> bool {
    // A run that was saved once is saved again when its last statement is taken back.
    (has_changes(model) || model.runs.seen.is_some()) && !is_disposable(model) && is_storable(model)
}

/// Returns whether the run differs from that of the opening screen.
pub fn has_changes(model: &Model) -> bool {
    has_own_statements(model) || model.run.player.recording().setup != Model::first_setup()
}

pub fn has_own_statements(model: &Model) -> bool {
    // Until real servers have answered, the open run is only a placeholder, and so isn't worth saving.
    let has_waiting = !model.run.stage.queue.is_empty() && model.activity() != Activity::Live;
    has_waiting || model.run.player.recording().acts.len() > usize::from(model.run.guide.has_only_auto_write)
}

/// Returns false for a real run that is large or may still grow. It can only be saved as a file.
pub fn is_storable(model: &Model) -> bool {
    let is_small = |run: &Recording| {
        let saved: usize = run.setup.saved.iter().map(|saved| saved.bytes.len()).sum();
        saved + run.acts.len() * REAL_LINE_BYTES <= MAX_REAL_RUN_BYTES
    };
    let run = model.run.player.recording();
    !run.is_real()
        || model.live.is_none()
            && is_small(run)
            && model.run.branches.all.iter().all(|branch| is_small(&branch.run))
}

/// Returns whether the run may be closed. If its last save failed, sets a status message and returns false.
pub fn may_leave(runs: &mut Runs) -> bool {
    if runs.trouble.is_some() {
        runs.said = phrase!("storage.must_export", name = show_name(&runs.name)).to_string();
    }
    runs.trouble.is_none()
}

/// Saves the run and continues with a copy whose name ends in `how`. Returns false if the run cannot be
/// closed.
pub fn branch_off(model: &mut Model, how: &str) -> bool {
    if !may_leave(&mut model.runs) {
        model.run.caption.refuse(model.run.now, &model.runs.said.clone());
        return false;
    }
    let name = model.runs.name.clone();
    save_closed_run(model, &saved_run::write(&model.run));
    model.runs.seen = None;
    model.runs.name = model.runs.unique_name(&format!("{name} {how}"));
    true
}

/// Saves the open run's text, because another run is about to take its place.
pub fn save_closed_run(model: &mut Model, text: &str) {
    let Model { runs, effects, pending, .. } = model;
    // A renaming that is still to come would rename the next run. This run is saved as a copy instead.
    let is_renaming = |effect: &Effect| matches!(effect, Effect::RenameRun(_));
    if effects.iter().any(is_renaming) {
        effects.retain(|effect| !is_renaming(effect));
        runs.seen = None;
    }
    let name = runs.name.clone();
    pending.closing.push((name.clone(), runs.seen));
    pending.texts_mut().insert(name.clone(), text.into());
    // The browser reports the new list only later, and the next run must not take this name meanwhile.
    runs.kept.retain(|kept| kept.name != name);
    runs.kept.push(SavedRunInfo { name: name.clone(), size: text.len(), modified: saved::is_modified(text) });
    runs.kept.sort();
    effects.push(Effect::SaveClosedRun { name, text: text.into() });
}

/// Returns the warning for leaving the run of this name; `None` unless the storage has refused that run.
pub fn warn_if_unsaved(model: &Model, name: &str) -> Option<Notice> {
    model.pending.runs.get(name)?;
    let text = phrase!("storage.left_unsaved", name = show_name(name)).to_string();
    let save = Action::Runs(RunsAction::SaveBackup);
    Some(Notice::new(text, phrase!("backup.save").text(), save))
}

/// Returns whether a notice comes from [`warn_if_unsaved`].
pub fn is_about_unsaved_run(notice: &Notice) -> bool {
    matches!(notice.offer, Some((_, Action::Runs(RunsAction::SaveBackup))))
}

/// Returns the notice that says where a run went when another run took its place.
pub fn announce_set_aside(name: &str) -> Notice {
    let text = phrase!("storage.set_aside", name = show_name(name)).to_string();
    Notice::new(text, phrase!("storage.open_again").text(), Action::Open(OpenAction::Saved(name.into())))
}

/// Gives a fresh cluster another name if it has none, or if a saved run has taken its name meanwhile.
pub fn give_up_taken_name(model: &mut Model) {
    let runs = &model.runs;
    let is_fresh = model.activity().is_own() && runs.seen.is_none() && !has_changes(model);
    if is_fresh && (runs.name.is_empty() || runs.has(&runs.name)) {
        let name = runs.new_name();
        model.run.branches.renamed(&model.runs.name, &name);
        model.runs.name = name;
    }
}

impl Model {
    /// Asks the page to do something with the storage after its next render.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn request_storage(&mut self, request: Request) {
        self.pending.requests.push(request);
    }

    /// Returns whether closing the page would lose a run, a change to the lecture or a result code.
    pub fn has_unsaved_work(&self) -> bool {
        let pending = &self.pending;
        let has_code = pending.has_code && !self.screen.embedded;
        self.runs.trouble.is_some() || !pending.runs.is_empty() || pending.has_refused_edits || has_code
    }

    /// Returns the name of the most important thing that isn't saved, given that [`Model::has_unsaved_work`] holds.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn name_unsaved_work(&self) -> String {
        let pending = &self.pending;
        match pending.runs.keys().next() {
            _ if self.runs.trouble.is_some() => self.runs.name.clone(),
            Some(name) => name.clone(),
            None if !pending.has_refused_edits => phrase!("course.progress").to_string(),
            None => phrase!("playlist.title").to_string(),
        }
    }
}
