//! Opens a new cluster with a survivor's data, as a run of its own.

use crate::features::branches::state::BranchAction;
use crate::features::commands::console::line::LineContent;
use crate::features::log_editor::starting_logs;
use crate::features::log_editor::state::StartingLogs;
use crate::features::runs::autosave;
use crate::features::runs::state::show_name;
use crate::model::activity::{Activity, Role};
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::shell::model::Model;
use crate::shell::saving;
use crate::sim::statement::Setup;
use crate::story::recovery::Recovery;
use crate::words::join_sentences;
use crate::words::language::phrase;

/// Opens the new run, and says which saved writes it lacks. The old run stays among the saved runs, and Undo leads back to it.
pub(crate) fn start_from_survivor(model: &mut Model) {
    let Some(old) = model.activity().run() else { return };
    let is_kept = autosave::needs_saving(&model.page());
    let kept = is_kept.then(|| phrase!("recovery.kept", name = show_name(&old.name)).to_string());
    let (run, summary) = match create_run(old) {
        Ok(created) => created,
        Err(text) => return model.place.screen.notice = Some(Notice { text, offer: None }),
    };
    if model.open(Activity::Run(Box::new(run), Role::FreePlay)) {
        let text = join_sentences([summary.clone()].into_iter().chain(kept));
        model.place.screen.notice =
            Some(Notice::new(text, phrase!("message.undo").text(), BranchAction::Undo.into()));
        // The notice goes with the next action.
        model.with_run(|run, _, _| run.print(LineContent::Remark(summary)));
        saving::schedule_save(model);
    }
}

/// Returns the playing run, which has the old run's settings, and its summary.
fn create_run(old: &Run) -> Result<(Run, String), String> {
    let Recovery { servers, summary } =
        Recovery::of(&old.timeline.frame().cluster).map_err(|why| why.to_string())?;
    let empty = starting_logs::setup(Some(&old.timeline), &StartingLogs::default(), None);
    let mut run =
        starting_logs::begin(Setup { servers: servers.len() as u16, given: servers, ..empty }, &[])?;
    run.timeline.playback_mut().play();
    Ok((run, summary))
}
