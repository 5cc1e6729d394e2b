//! Replaces the run with a recording from storage, a file or a link.

use crate::features::commands::console::line::LineContent;
use crate::features::demo::state::Demo;
use crate::features::demo::update_marks;
use crate::features::runs::saved_run::{self, unsent};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::recording::Player;
use crate::recording::saved::{SavedBranch, SavedRun};
use crate::sim::statement::{Refused, Setup};
use crate::timeline::playback::Pause;
use std::rc::Rc;

/// Opens a run, paused at its playhead.
pub(crate) fn open_saved_run(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    saved: &SavedRun,
) -> Result<(), String> {
    let SavedBranch { recording, end, now, origin, .. } = &saved.open;
    let mut player = Player::open(recording.clone()).map_err(|refused| refused.to_string())?;
    player.set_origin(origin.clone());
    load_run(run, role, cx, player);
    run.output_mut().clear(0);
    run.timeline.playback_mut().pause(Pause::Waiting);
    saved.speed.into_iter().for_each(|stop| run.timeline.playback_mut().choose_speed(stop));
    run.timeline.restore(*now, *end);
    run.commands.restore_queue(saved_run::restore_queue(&saved.open));
    run.branches.succeed(saved_run::restore_branches(saved));
    run.warnings.verify(&run.timeline, &mut run.commands, &mut cx.screen.notice);
    if let Some(text) = unsent::describe(saved) {
        run.print(LineContent::Remark(text.clone()));
        cx.screen.notice.get_or_insert(Notice { text, offer: None });
    }
    run.demo = Demo::read(&saved.comments);
    run.guide.ending_revision = None;
    // The run may be saved before the next message, and only the marks that were found are saved.
    update_marks(&mut run.demo, run.timeline.player());
    Ok(())
}

/// Replaces the run with a new one.
///
/// # Errors
///
/// If the setup is invalid. The run is then unchanged.
pub fn begin(run: &mut Run, role: &mut Role, cx: &mut Context, setup: Setup) -> Result<(), Refused> {
    begin_with(run, role, cx, Player::new(setup)?);
    Ok(())
}

/// Replaces the run with `player`'s. A story ends, and so does the watching of real servers.
pub(crate) fn begin_with(run: &mut Run, role: &mut Role, cx: &mut Context, player: Player) {
    if matches!(role, Role::Story(_) | Role::Live) {
        *role = Role::FreePlay;
    }
    load_run(run, role, cx, player);
}

/// Like `begin_with`, for a run that belongs to the open activity. A lesson's step waits for the learner's return.
pub fn load_run(run: &mut Run, role: &mut Role, cx: &mut Context, player: Player) {
    run.replace(player, cx.screen);
    if let Role::Lesson(lesson) = role {
        run.timeline.begin_lesson();
        Rc::make_mut(lesson).leave_step();
    }
}
