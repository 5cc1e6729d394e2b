//! The user's notes. They are stored in the recording but do not change what happens after them.

use crate::base::selection::Selection;
use crate::features::branches;
use crate::features::branches::state::BranchAction;
use crate::features::story::notes::find_story;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::recording::Moment;
use crate::sim::event::EventId;
use crate::sim::statement::Refused;
use crate::timeline::caption::CaptionState;
use crate::timeline::playback::Pause;

/// Inserts a note into the recording at the playhead.
///
/// # Errors
///
/// If the player refuses the note.
pub fn insert(run: &mut Run, text: &str) -> Result<(), Refused> {
    let position = run.player.executed_statement_count();
    run.player.note(text)?;
    run.output_mut().shift_after(position, 1);
    let here = run.player.moment();
    refresh_after_renumbering(run, here);
    Ok(())
}

/// Deletes a note.
pub fn delete(run: &mut Run, role: &Role, cx: &mut Context, event: EventId) {
    run.playback.pause(Pause::Waiting);
    branches::push_step(run, role, cx);
    let mut now = run.player.moment();
    let removed = run.player.remove_note(event);
    if let Some((position, note)) = &removed {
        now.after =
            now.after.map(|after| if note.at == now.at && note.nth < after { after - 1 } else { after });
        run.caption = CaptionState::default();
        run.output_mut().shift_after(*position, -1);
    } else {
        branches::discard_step(run, role);
    }
    refresh_after_renumbering(run, now);
    cx.save();
    run.sync();
    if removed.is_some() {
        branches::record_playhead(run);
    }
}

/// Leaves a "what if" for the branch with the story, where the user left that branch.
pub(crate) fn open_story(run: &mut Run, role: &Role, cx: &mut Context) {
    if let Some((id, _)) = find_story(run) {
        branches::change(run, role, cx, BranchAction::Open(id));
    }
}

/// Resets the state that refers to event ids, which shift when a note is added or deleted.
fn refresh_after_renumbering(run: &mut Run, here: Moment) {
    if matches!(run.selection, Some(Selection::Event(_))) {
        run.selection = None;
    }
    run.explanation = None;
    run.rebuild_timeline(here);
}
