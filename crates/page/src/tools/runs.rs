//! Manages named runs. The open run is saved after every change, and cannot be closed while it has unsaved
//! changes.

mod deleting;
pub mod file_kind;
pub mod opening;
pub mod storage_reports;

use crate::run::autosave::needs_saving;
pub use crate::tools::runs::opening::resume;

use crate::export::{self, Form};
use crate::model::Model;
use crate::model::activity::{Activity, Move};
use crate::model::branches::Branches;
use crate::model::console::line::LineContent;
use crate::model::lecture::Lecture;
use crate::model::lecture::item::LectureEdit;
use crate::model::msg::Effect;
use crate::model::run::Run;
use crate::model::storage::Request;
use crate::model::time::playback::Pause;
use crate::recording::Player;
use crate::sim::statement::Setup;
use crate::words::language::phrase;

use crate::model::runs::{Runs, RunsAction, show_name};

/// Applies an action to the saved runs.
pub fn change(model: &mut Model, change: RunsAction) {
    match change {
        RunsAction::Name(name) => {
            let old = rename(&mut model.runs, &mut model.run.branches, &mut model.lecture, name.trim());
            if old.is_some() {
                model.visit.claim_run(&model.runs.name);
            }
            if let Some(old) = old.filter(|_| needs_saving(model)) {
                model.visit.rename_run(&old, &model.runs.name);
                model.effects.retain(|effect| *effect != Effect::SaveRun);
                model.effects.push(Effect::RenameRun(old));
            }
        }
        RunsAction::Delete(name) => deleting::delete(model, name),
        RunsAction::UndoDeletion => model.request_storage(Request::RestoreRun),
        RunsAction::Import => model.effects.push(Effect::Import),
        RunsAction::SaveAs => model.effects.push(Effect::SaveAs),
        RunsAction::Export => model.effects.push(Effect::Export),
        RunsAction::ExportTrace(form) => match export_trace(model, form) {
            Ok(download) => model.effects.push(download),
            Err(why) => model.runs.said = why,
        },
        RunsAction::EditDraft(text) => opening::edit_draft(model, text),
        RunsAction::RestoreDraft { name, text } => opening::restore_draft(model, name, text),
        RunsAction::Discard => deleting::discard_changes(model),
        RunsAction::SaveBackup => model.request_storage(Request::SaveBackup),
        RunsAction::MergeBackup { name, text } => opening::on_text_loaded(model, &name, Ok(text)),
        RunsAction::ExportHistory => model.effects.push(Effect::ExportHistory),
    }
}

/// Returns the download of the whole run in another program's format, or says why there is none.
fn export_trace(model: &Model, form: Form) -> Result<Effect, String> {
    match export::export(model.run.player.recording(), model.run.latest, form) {
        Ok(text) => Ok(Effect::Download { name: format!("{} {}", model.runs.name, form.file()), text }),
        Err(refused) => Err(phrase!("open.export.failed", why = refused.to_string()).to_string()),
    }
}

/// Records why the open run isn't saved, and says so when the trouble begins.
pub fn set_trouble(run: &mut Run, runs: &mut Runs, trouble: Option<String>) {
    if let Some(why) = trouble.as_ref().filter(|_| runs.trouble.is_none()) {
        run.caption.refuse(run.now, why);
        run.print(LineContent::Refused(why.clone()));
    }
    runs.trouble = trouble;
}

/// How a new cluster begins to play.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewPace {
    /// It plays at the usual speed, as on a first visit.
    Usual,
    /// It keeps the speed of the visitor's own run, and a pause that they have chosen there.
    AsBefore,
}

/// Opens free play with a fresh cluster, under a new name. Returns `false` if the open run can't be left.
pub fn open_free_play(model: &mut Model, pace: NewPace) -> bool {
    let before = model.run.playback.clone();
    let keeps_pace =
        pace == NewPace::AsBefore && model.activity().is_own() && !model.run.player.recording().is_real();
    let has_opened = model.go(Move::Open(Activity::FreePlay));
    if has_opened && keeps_pace {
        model.run.playback.choose_speed(before.stop);
        if before.is_pause_chosen() {
            model.run.playback.pause(Pause::Chosen);
        }
    }
    has_opened
}

/// Starts a run under a new name. Returns `false` if the set-up is invalid, or if the open run would be lost.
pub fn start_new_run(model: &mut Model, setup: Setup, pace: NewPace) -> bool {
    let Ok(player) = Player::new(setup) else { return false };
    let has_opened = open_free_play(model, pace);
    if has_opened {
        model.load_run(player);
        model.runs.said = phrase!("message.has_begun_saved", run = show_name(&model.runs.name)).to_string();
    }
    has_opened
}

/// Renames the open run, and returns its earlier name; `None` if the name is empty or the same.
fn rename(runs: &mut Runs, branches: &mut Branches, lecture: &mut Lecture, name: &str) -> Option<String> {
    if name.is_empty() || name == runs.name {
        return None;
    }
    let name = runs.unique_name(name);
    let old = std::mem::replace(&mut runs.name, name);
    branches.renamed(&old, &runs.name);
    LectureEdit::RenameRun(old.clone(), runs.name.clone()).apply(&mut lecture.items);
    let removed = lecture.removals.iter_mut().flat_map(|removal| removal.items_mut());
    for item in removed.chain(lecture.cursor.as_mut().map(|cursor| &mut cursor.item)) {
        item.rename_run(&[(&old, &runs.name)].into());
    }
    Some(old)
}

impl Model {
    /// Returns the setup of a new run: five servers with default settings.
    pub fn first_setup() -> Setup {
        Setup { servers: 5, ..Setup::default() }
    }
}
