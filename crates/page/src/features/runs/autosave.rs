//! Says whether a run is worth saving, and whether it is saved.

use crate::features::runs::saved_run;
use crate::features::runs::state::{ClosedRun, RunsAction, show_name};
use crate::model::action::{Action, OpenAction};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::page::{Page, RunPage};
use crate::model::run::{Run, first_setup};
use crate::model::screen::Screen;
use crate::model::services::Services;
use crate::recording::Recording;
use crate::words::language::phrase;

/// Real runs grow by megabytes, and would crowd all other runs out of the browser's storage.
const MAX_REAL_RUN_BYTES: usize = 300_000;
/// The usual length of a line in a real run.
const REAL_LINE_BYTES: usize = 45;

/// Returns whether the run is a built-in story with no other branch, or a step whose "what if" has been undone. A run
/// that the visitor has named or put into the lecture doesn't count.
pub(crate) fn is_disposable(page: &RunPage) -> bool {
    page.run.branches.all.len() <= 1
        && (page.is_prepared() || page.run.branches.is_step_again)
        && !page.visit.is_claimed(&page.run.name)
}

/// Returns whether the run has changes worth saving. A lesson's run is not saved until the user takes it
/// over.
pub fn needs_saving(page: &Page) -> bool {
    page.behaviour().saves_run() && page.with_run().is_some_and(|page| is_touched(&page))
}

fn is_touched(page: &RunPage) -> bool {
    // A run that was saved once is saved again when its last statement is taken back.
    (has_changes(page) || page.run.seen.is_some()) && !is_disposable(page) && is_storable(page)
}

/// Returns whether the run differs from that of the opening screen.
pub(crate) fn has_changes(page: &RunPage) -> bool {
    has_own_statements(page) || page.run.timeline.player().recording().setup != first_setup()
}

pub(crate) fn has_own_statements(page: &RunPage) -> bool {
    // Until real servers have answered, the open run is only a placeholder, and so isn't worth saving.
    let has_waiting = !page.run.commands.queue().is_empty() && !matches!(page.role, Role::Live);
    has_waiting
        || page.run.timeline.player().recording().acts.len()
            > usize::from(page.run.guide.has_only_auto_write())
}

/// Returns false for a real run that is large or may still grow. It can only be saved as a file.
pub(crate) fn is_storable(page: &RunPage) -> bool {
    let is_small = |run: &Recording| {
        let saved: usize = run.setup.saved.iter().map(|saved| saved.bytes.len()).sum();
        saved + run.acts.len() * REAL_LINE_BYTES <= MAX_REAL_RUN_BYTES
    };
    let run = page.run.timeline.player().recording();
    !run.is_real()
        || page.services.live.is_none()
            && is_small(run)
            && page.run.branches.all.iter().all(|branch| is_small(&branch.run))
}

pub(crate) fn check_saved(run: &Run, screen: &mut Screen) -> bool {
    if run.save_error.is_some() {
        screen.status = phrase!("storage.must_export", name = show_name(&run.name)).to_string();
    }
    run.save_error.is_none()
}

/// Saves the run and continues with a copy whose name ends in `how`. Returns false if the run cannot be
/// closed.
pub(crate) fn branch_off(run: &mut Run, cx: &mut Context, how: &str) -> bool {
    if !check_saved(run, cx.screen) {
        run.timeline.refuse(&cx.screen.status);
        return false;
    }
    cx.request(crate::model::context::Request::SaveClosed(close(run)));
    run.name = cx.visitor.saved_runs.unique_name(&format!("{} {how}", run.name));
    true
}

/// Returns the run for the storage. What is open afterwards counts as never saved.
pub fn close(run: &mut Run) -> ClosedRun {
    ClosedRun { seen: run.seen.take(), ..copy_for_storage(run) }
}

pub(crate) fn copy_for_storage(run: &Run) -> ClosedRun {
    ClosedRun { name: run.name.clone(), text: saved_run::write(run), seen: run.seen }
}

/// Returns the warning for leaving the run of this name; `None` unless the storage has refused that run.
pub(crate) fn warn_if_unsaved(services: &Services, name: &str) -> Option<Notice> {
    services.pending.runs.get(name)?;
    let text = phrase!("storage.left_unsaved", name = show_name(name)).to_string();
    let save = Action::Runs(RunsAction::SaveBackup);
    Some(Notice::new(text, phrase!("backup.save").text(), save))
}

/// Returns whether a notice comes from [`warn_if_unsaved`].
pub(crate) fn is_about_unsaved_run(notice: &Notice) -> bool {
    matches!(notice.offer, Some((_, Action::Runs(RunsAction::SaveBackup))))
}

/// Returns the notice that says where a run went when another run took its place.
pub(crate) fn announce_set_aside(name: &str) -> Notice {
    let text = phrase!("storage.set_aside", name = show_name(name)).to_string();
    Notice::new(text, phrase!("storage.open_again").text(), Action::Open(OpenAction::Saved(name.into())))
}

/// Says that a file has opened as the equal run that was saved before.
pub(crate) fn announce_reuse(screen: &mut Screen, name: &str) {
    screen.notice.take_if(|notice| *notice == announce_set_aside(name));
    screen.status = phrase!("message.open", run = show_name(name)).to_string();
}

impl Page<'_> {
    /// Returns whether closing the page would lose a run, a change to the lecture or a result code.
    pub fn has_unsaved_work(&self) -> bool {
        let pending = &self.services.pending;
        let has_code = pending.has_code && self.surface.uses_storage();
        self.run().is_some_and(|run| run.save_error.is_some())
            || !pending.runs.is_empty()
            || pending.has_refused_edits
            || has_code
    }

    /// Returns the name of the most important thing that isn't saved, given that [`Page::has_unsaved_work`] holds.
    pub fn name_unsaved_work(&self) -> String {
        let pending = &self.services.pending;
        match pending.runs.keys().next() {
            _ if let Some(run) = self.run().filter(|run| run.save_error.is_some()) => run.name.clone(),
            Some(name) => name.clone(),
            None if !pending.has_refused_edits => phrase!("course.progress").to_string(),
            None => phrase!("playlist.title").to_string(),
        }
    }
}
