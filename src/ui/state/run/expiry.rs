//! Records `set expiry=on` in the visitor's own run, once a key gets a deadline.
//!
//! The setting is off by default, so that scripts, lessons and earlier recordings play as they were written. Its statement
//! makes no branch, no undo step and no line in the transcript.

use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::store::Command;
use crate::ui::state::model::Model;
use crate::ui::state::run::autosave;
use crate::ui::state::time::notes;
use crate::ui::state::time::seek::is_present;

/// Switches expiry on if this statement, which is about to be recorded, gives a key a deadline.
pub(super) fn switch_on_for(model: &mut Model, statement: &Statement) {
    let Statement::Ask { operation, .. } = statement else { return };
    let is_accepted = model.player.checked().cluster.resolve_leader(statement).is_ok();
    if operation.command.parts().iter().any(gives_deadline) && is_accepted && may_switch_on(model) {
        switch_on(model);
    }
}

/// Switches expiry on if a run that has keys with deadlines goes on beyond its end. Call this before time passes.
pub(crate) fn switch_on_at_end(model: &mut Model) {
    let cluster = &model.player.checked().cluster;
    if cluster.settings.expiry || !crate::facts::has_deadlines(cluster) {
        return;
    }
    if is_present(model) && !cluster.is_replay() && !notes::are_told(model) && may_switch_on(model) {
        switch_on(model);
        autosave::schedule_save(model);
    }
}

/// Returns whether the page lets the keys of the open run expire while time passes. A leader needs its timers for that.
pub(crate) fn is_automatic(model: &Model) -> bool {
    let cluster = &model.frame.cluster;
    model.is_visitors_run()
        && !notes::are_told(model)
        && cluster.settings.timers
        && !cluster.is_replay()
        && (cluster.settings.expiry || may_switch_on(model))
}

fn gives_deadline(command: &Command) -> bool {
    matches!(
        command,
        Command::Set { ttl: Some(_), .. }
            | Command::SetIf { ttl: Some(_), .. }
            | Command::SetIfValue { lifetime: crate::store::Lifetime::Limited(_), .. }
            | Command::Expire { .. }
    )
}

/// Returns whether expiry is off, although neither a script nor the visitor has chosen that.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn may_switch_on(model: &Model) -> bool {
    let switches_off = |statement: &Statement| matches!(statement, Statement::Set(settings) if settings.contains(&Setting::Expiry(false)));
    let mut executed = model.player.recording().acts.iter().take(model.player.executed_statement_count());
    !model.player.checked().cluster.settings.expiry
        && model.is_visitors_run()
        && !executed.any(|act| switches_off(&act.statement))
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn switch_on(model: &mut Model) {
    // No other setting conflicts with this one, so it is never refused.
    let _ = model.player.act(Statement::Set(vec![Setting::Expiry(true)]));
}
