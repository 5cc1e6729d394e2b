//! Routes the actions of the tool *Edit the logs*, and opens the run that starts from its table.

use crate::features::log_editor::state::LogEditorAction;
use crate::features::log_editor::{self, starting_logs};
use crate::model::activity::{Activity, Role};
use crate::shell::model::Model;
use crate::shell::saving;

/// Applies an action. A run starts paused and under a new name. If it can't, the open run stays open.
pub fn update(model: &mut Model, action: LogEditorAction) {
    let Some(editor) = log_editor::current(&model.page()) else { return };
    if action != LogEditorAction::Start {
        return model.with_activity(|activity, cx| {
            log_editor::update(activity.run_mut().map(|run| &mut run.log_editor), cx, editor, action)
        });
    }
    if editor.error().is_some() {
        return;
    }
    let notice = starting_logs::announce(&model.page());
    let why = match log_editor::create_run(&editor, model.activity().run().map(|run| &run.timeline)) {
        Ok(run) => {
            if model.open(Activity::Run(Box::new(run), Role::FreePlay)) {
                model.place.screen.notice = Some(notice);
                return saving::schedule_save(model);
            }
            model.place.screen.status.clone()
        }
        Err(why) => why,
    };
    let own = model.place.activity.run_mut().and_then(|run| run.log_editor.as_mut());
    log_editor::report_failure(own, &mut model.place.screen, why);
}
