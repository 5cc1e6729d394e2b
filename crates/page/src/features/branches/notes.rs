//! The user's notes. They are stored in the recording but do not change what happens after them.

use crate::base::selection::Selection;
use crate::features::branches;
use crate::features::branches::state::BranchAction;
use crate::features::story::notes::find_story;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::sim::event::EventId;
use crate::sim::statement::Refused;
use crate::timeline::last_statement::last_event_id;
use crate::timeline::playback::Pause;

/// Inserts a note into the recording at the playhead.
///
/// # Errors
///
/// If the player refuses the note.
pub fn insert(run: &mut Run, text: &str) -> Result<(), Refused> {
    let position = run.timeline.player().executed_statement_count();
    let event = EventId(last_event_id(run.timeline.player()).0 + 1);
    run.timeline.insert_note(text)?;
    run.output_mut().shift_after(position, event, 1);
    forget_event_ids(run);
    Ok(())
}

/// Deletes a note.
pub fn delete(run: &mut Run, role: &Role, cx: &mut Context, event: EventId) {
    run.timeline.playback_mut().pause(Pause::Waiting);
    branches::push_step(run, role, cx);
    let Some(position) = run.timeline.remove_note(event) else {
        return branches::discard_step(&mut run.branches, &run.timeline, role);
    };
    run.output_mut().shift_after(position, event, -1);
    forget_event_ids(run);
    branches::record_playhead(&mut run.branches, &run.timeline);
}

/// Leaves a "what if" for the branch with the story, where the user left that branch.
pub(crate) fn open_story(run: &mut Run, role: &Role, cx: &mut Context) {
    if let Some((id, _)) = find_story(run) {
        branches::change(run, role, cx, BranchAction::Open(id));
    }
}

/// Resets the state that refers to event ids, which shift when a note is added or deleted.
fn forget_event_ids(run: &mut Run) {
    if matches!(run.selection, Some(Selection::Event(_))) {
        run.selection = None;
    }
    run.explanation = None;
}
