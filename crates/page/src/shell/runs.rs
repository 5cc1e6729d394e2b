//! Opens, renames and deletes runs.

pub mod deleting;
pub mod opening;
pub(crate) mod recovery;
pub mod storage_reports;

use crate::export::{self, Form};
use crate::features::commands::console::line::LineContent;
use crate::features::runs::NewPace;
use crate::features::runs::autosave::needs_saving;
use crate::features::runs::draft;
use crate::features::runs::pending::Request;
use crate::features::runs::state::{RunsAction, show_name};
use crate::model::activity::{Activity, Role};
use crate::model::msg::Effect;
use crate::model::run::{Run, first_setup};
use crate::model::visit::LateWork;
use crate::recording::Player;
use crate::shell::model::Model;
use crate::sim::statement::Setup;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// Opens a fresh cluster, as on a first visit. The previous run stays among the saved runs.
///
/// If `servers` is `None`, the cluster has as many servers as the open run began with. Outside free play, and after a
/// run of real servers, it has the default number.
pub fn start_over(model: &mut Model, servers: Option<u16>, pace: NewPace) {
    let usual = first_setup();
    let own = model
        .page()
        .with_run()
        .filter(|page| matches!(page.role, Role::FreePlay))
        .map(|page| page.run.timeline.player().recording());
    let servers =
        servers.or(own.filter(|run| !run.is_real()).map(|run| run.setup.servers)).unwrap_or(usual.servers);
    if start_new_run(model, Setup { servers, ..usual }, pace) {
        model.with_run(|run, _, _| run.guide.begin_idle_time(false));
        model.effects.push(Effect::OpenNoRun);
    } else {
        // The dialog would hide the notice that says why.
        model.place.screen.dialog = None;
    }
}

/// Applies an action to the saved runs.
pub fn change(model: &mut Model, change: RunsAction) {
    match change {
        RunsAction::Name(name) => rename(model, name.trim()),
        RunsAction::Delete(name) => deleting::delete(model, name),
        RunsAction::UndoDeletion => model.request_storage(Request::RestoreRun),
        RunsAction::Import => {
            model.visit.wait_for(LateWork::PickedFile);
            model.effects.push(Effect::Import);
        }
        RunsAction::SaveAs => model.effects.push(Effect::SaveAs),
        RunsAction::Export => model.effects.push(Effect::Export),
        RunsAction::ExportTrace(form) => model.with_run(|run, _, cx| match export_trace(run, form) {
            Ok(download) => cx.effects.push(download),
            Err(why) => cx.screen.status = why,
        }),
        RunsAction::EditDraft(text) => draft::edit(&mut model.place.screen, text),
        RunsAction::RestoreDraft { name, text } => draft::restore(&mut model.place.screen, name, text),
        RunsAction::Discard => deleting::discard_changes(model),
        RunsAction::SaveBackup => model.request_storage(Request::SaveBackup),
        RunsAction::MergeBackup { name, text } => opening::on_text_loaded(model, &name, Ok(text)),
        RunsAction::ExportHistory => model.effects.push(Effect::ExportHistory),
    }
}

/// Opens free play with a fresh cluster, under a new name. Returns `false` if the open run can't be left.
pub(crate) fn open_free_play(model: &mut Model, pace: NewPace) -> bool {
    let mut run = Box::new(Run::fresh());
    let own = model
        .activity()
        .run()
        .filter(|open| model.activity().is_own() && !open.timeline.player().recording().is_real());
    if let Some(before) = own.filter(|_| pace == NewPace::AsBefore) {
        run.timeline.playback_mut().choose_speed(before.timeline.playback().stop);
        if before.timeline.playback().is_pause_chosen() {
            run.timeline.playback_mut().pause(Pause::Chosen);
        }
    }
    model.open(Activity::Run(run, Role::FreePlay))
}

/// Starts a run under a new name. Returns `false` if the set-up is invalid, or if the open run would be lost.
pub(crate) fn start_new_run(model: &mut Model, setup: Setup, pace: NewPace) -> bool {
    let Ok(player) = Player::new(setup) else { return false };
    let has_opened = open_free_play(model, pace);
    if has_opened {
        model.with_run(|run, _, cx| {
            run.replace(player, cx.screen);
            cx.screen.status = phrase!("message.has_begun_saved", run = show_name(&run.name)).to_string();
        });
    }
    has_opened
}

/// Renames the open run, unless the name is empty or the same.
fn rename(model: &mut Model, wanted: &str) {
    let Some(run) = model.place.activity.run_mut().filter(|run| !wanted.is_empty() && wanted != run.name)
    else {
        return;
    };
    let name = model.visitor.saved_runs.unique_name(wanted);
    let old = run.rename(name.clone());
    model.place.lecture.rename_run(&mut model.visitor.lecture, &old, &name);
    model.visit.claim_run(&name);
    if needs_saving(&model.page()) {
        model.visit.rename_run(&old, &name);
        model.effects.retain(|effect| *effect != Effect::SaveRun);
        model.effects.push(Effect::RenameRun(old));
    }
}

/// Returns the download of the whole run in another program's format, or says why there is none.
fn export_trace(run: &Run, form: Form) -> Result<Effect, String> {
    match export::export(run.timeline.player().recording(), run.timeline.latest(), form) {
        Ok(text) => Ok(Effect::Download { name: format!("{} {}", run.name, form.file()), text }),
        Err(refused) => Err(phrase!("open.export.failed", why = refused.to_string()).to_string()),
    }
}

/// Records why the open run isn't saved, and says so when the trouble begins.
pub(crate) fn set_save_error(run: &mut Run, error: Option<String>) {
    if let Some(why) = error.as_ref().filter(|_| run.save_error.is_none()) {
        run.timeline.refuse(why);
        run.print(LineContent::Refused(why.clone()));
    }
    run.save_error = error;
}
