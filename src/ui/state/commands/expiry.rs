//! Lets keys expire by themselves at the live end of free play, and skips to a key's deadline.
//!
//! The player records the leader's proposal, so it makes no branch, no step to undo and no line in the transcript.

use crate::raft::{Micros, Time};
use crate::ui::state::commands;
use crate::ui::state::model::Model;
use crate::ui::state::model::activity::Activity;
use crate::ui::state::run::autosave;
use crate::ui::state::time::notes;
use crate::ui::state::time::seek::sync_with_player;

/// How far a skip goes in one frame while commands wait for their turn.
const SPAN_WITH_QUEUE: Micros = Micros::millis(5_000);

/// Saves the proposals that the player has recorded, and tells it whether and from when it may record more. Call this
/// before and after time passes.
pub(crate) fn sync(model: &mut Model) {
    if model.player.has_new_expiry() {
        autosave::schedule_save(model);
    }
    let is_free_play = model.activity() == Activity::FreePlay
        && model.stepping.is_none()
        && !model.screen.embedded
        && !notes::are_told(model);
    model.player.expire_keys_after(is_free_play.then_some(model.latest));
    // Whatever ends a long seek also ends a skip.
    model.stage.skipped_deadline.take_if(|deadline| model.goal != Some(*deadline));
}

/// Begins to skip to a deadline. A long skip continues in later frames.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn start_skip(model: &mut Model, deadline: Time) {
    if deadline > model.player.now() {
        model.stage.skipped_deadline = Some(deadline);
        continue_skip(model, deadline);
    }
}

/// Does one frame's part of a skip. At the deadline it plays on, to show the entry being replicated, unless the visitor
/// has paused.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn continue_skip(model: &mut Model, deadline: Time) {
    // No command is released during a seek.
    model.goal = None;
    let end =
        if model.stage.is_idle() { deadline } else { deadline.min(model.player.now() + SPAN_WITH_QUEUE) };
    commands::release_until(model, end);
    model.telling.allow_replacement();
    model.playhead().continue_seek(end);
    match model.player.now() < deadline {
        true => model.goal = Some(deadline),
        false => stop_skip(model),
    }
}

/// Ends a skip where it is.
pub(crate) fn stop_skip(model: &mut Model) {
    if model.stage.skipped_deadline.take().is_some() {
        model.goal = None;
        sync_with_player(model);
        model.playback.resume();
    }
}
