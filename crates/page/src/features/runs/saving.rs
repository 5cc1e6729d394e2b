//! Asks the storage to save or withdraw a run, and keeps the list of saved runs right until the storage has answered.

use crate::features::lecture::state::OwnLecture;
use crate::features::runs::autosave::{check_saved, has_changes};
use crate::features::runs::pending::{Pending, Request};
use crate::features::runs::state::{ClosedRun, SavedRunInfo, SavedRuns, TextHash};
use crate::model::msg::Effect;
use crate::model::page::Page;
use crate::model::run::Run;
use crate::model::visit::{Place, Visit};
use crate::recording::saved;

/// Protects the open run from Undo if the lecture has it.
pub(crate) fn claim_if_listed(visit: &mut Visit, lecture: &OwnLecture, run: Option<&Run>) {
    let Some(Run { name, seen, .. }) = run else { return };
    if seen.is_some() && lecture.has_run(name) {
        visit.claim_run(name);
    }
}

/// Deletes the saved run of a story or a step whose only "what if" has been undone or deleted.
pub(crate) fn withdraw(pending: &mut Pending, effects: &mut Vec<Effect>, name: &str, seen: Option<TextHash>) {
    effects.retain(|effect| *effect != Effect::SaveRun);
    pending.requests.extend(seen.map(|seen| Request::Withdraw { name: name.into(), seen }));
}

impl Place {
    /// Returns whether the run may be closed. If its last save failed, sets a status message and returns false.
    pub(crate) fn may_leave(&mut self) -> bool {
        self.activity.run().is_none_or(|run| check_saved(run, &mut self.screen))
    }
}

/// Saves a run whose place another run takes.
pub(crate) fn save_closed_run(
    pending: &mut Pending,
    saved_runs: &mut SavedRuns,
    effects: &mut Vec<Effect>,
    ClosedRun { name, text, mut seen }: ClosedRun,
) {
    // A renaming that is still to come would rename the next run. This run is saved as a copy instead.
    let is_renaming = |effect: &Effect| matches!(effect, Effect::RenameRun(_));
    if effects.iter().any(is_renaming) {
        effects.retain(|effect| !is_renaming(effect));
        seen = None;
    }
    pending.closing.push((name.clone(), seen));
    pending.texts_mut().insert(name.clone(), text.clone());
    // The browser reports the new list only later, and the next run must not take this name meanwhile.
    let saved_runs = &mut saved_runs.all;
    saved_runs.retain(|other| other.name != name);
    saved_runs.push(SavedRunInfo {
        name: name.clone(),
        size: text.len(),
        modified: saved::is_modified(&text),
    });
    saved_runs.sort();
    effects.push(Effect::SaveClosedRun { name, text });
}

/// Returns another name for a fresh cluster that has none, or whose name a saved run has taken meanwhile.
pub(crate) fn find_other_name(page: &Page) -> Option<String> {
    let page = page.with_run()?;
    let is_fresh = page.role.is_own() && page.run.seen.is_none() && !has_changes(&page);
    let saved_runs = &page.visitor.saved_runs;
    let name = &page.run.name;
    (is_fresh && (name.is_empty() || saved_runs.has(name))).then(|| saved_runs.new_name(Some(name)))
}
