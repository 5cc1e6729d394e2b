//! The user's notes. They are stored in the recording but do not change what happens after them.

use std::rc::Rc;

use crate::raft::Time;
use crate::recording::{Moment, Recording};
use crate::sim::event::EventId;
use crate::sim::statement::{Refused, Statement};
use crate::ui::base::selection::Selection;
use crate::ui::state::caption::CaptionState;
use crate::ui::state::model::Model;
use crate::ui::state::run::branches;
use crate::ui::state::run::runs::autosave;
use crate::ui::state::time::seek::{rebuild_timeline, sync_with_player};
use crate::ui::state::types::branches::BranchMsg;
use crate::ui::state::types::last_statement::last_event_id;

/// Inserts a note into the recording at the playhead.
///
/// # Errors
///
/// If the player refuses the note.
pub(crate) fn insert(model: &mut Model, text: &str) -> Result<(), Refused> {
    let before = last_event_id(&model.player);
    model.player.note(text)?;
    Rc::make_mut(&mut model.talk).renumber_after(before, 1);
    let here = model.player.moment();
    refresh_after_renumbering(model, here);
    Ok(())
}

/// Deletes a note.
pub(crate) fn delete(model: &mut Model, event: EventId) {
    model.playback.playing = false;
    branches::push_step(model);
    let mut now = model.player.moment();
    model.player.seek_event(event);
    let (at, count) = model.player.time_and_event_count();
    let was_removed = model.player.remove_note(event);
    if was_removed {
        now.after = now.after.map(|after| if at == now.at && count <= after { after - 1 } else { after });
        model.telling = CaptionState::default();
        Rc::make_mut(&mut model.talk).renumber_after(EventId(event.0.saturating_sub(1)), -1);
    } else {
        branches::discard_step(model);
    }
    refresh_after_renumbering(model, now);
    autosave::schedule_save(model);
    sync_with_player(model);
    if was_removed {
        branches::record_playhead(model);
    }
}

/// Returns whether two recordings differ, but only in their notes.
pub(crate) fn are_only_difference(one: &Recording, other: &Recording) -> bool {
    let without_notes = |run: &Recording| -> Vec<_> {
        let acts = run.acts.iter().filter(|act| !matches!(act.statement, Statement::Note(_)));
        acts.map(|act| (act.at, act.statement.clone())).collect()
    };
    one != other && one.setup == other.setup && without_notes(one) == without_notes(other)
}

/// Returns the branch that has the run's story, and the time at which the open branch left that story; `None` if the
/// open branch is the story. A branch without a caption of its own is a "what if", and its parent has the story.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn find_story(model: &Model) -> Option<(u32, Time)> {
    let notes = |run: &Recording| -> Vec<_> {
        run.acts.iter().filter(|act| matches!(act.statement, Statement::Note(_))).cloned().collect()
    };
    let mut branch = model.branches.get(model.branches.open)?;
    let mut own = notes(model.player.recording());
    let mut story = None;
    for _ in model.branches.all.iter() {
        let Some((id, at)) = branch.left else { break };
        branch = model.branches.get(id)?;
        let inherited = notes(&branch.run);
        if inherited.is_empty() || !inherited.starts_with(&own) {
            break;
        }
        own = inherited;
        story = Some((id, at));
    }
    story
}

/// Leaves a "what if" for the branch with the story, where the user left that branch.
pub(crate) fn open_story(model: &mut Model) {
    if let Some((id, _)) = find_story(model) {
        branches::change(model, BranchMsg::Open(id));
    }
}

/// Resets the state that refers to event ids, which shift when a note is added or deleted.
fn refresh_after_renumbering(model: &mut Model, here: Moment) {
    if matches!(model.selection, Some(Selection::Event(_))) {
        model.selection = None;
    }
    model.asked = None;
    rebuild_timeline(model, here);
}
