//! The user's notes. They are stored in the recording but do not change what happens after them.

use std::rc::Rc;

use crate::base::selection::Selection;
use crate::model::Model;
use crate::model::branches::BranchMsg;
use crate::model::caption::CaptionState;
use crate::model::last_statement::last_event_id;
use crate::model::time::playback::Pause;
use crate::recording::Moment;
use crate::run::autosave;
use crate::run::branches;
use crate::sim::event::EventId;
use crate::sim::statement::Refused;
use crate::time::notes::find_story;
use crate::time::playhead::Playhead;
use crate::time::seek::sync_with_player;

/// Inserts a note into the recording at the playhead.
///
/// # Errors
///
/// If the player refuses the note.
pub fn insert(playhead: &mut Playhead, text: &str) -> Result<(), Refused> {
    let before = last_event_id(playhead.player);
    playhead.player.note(text)?;
    Rc::make_mut(playhead.talk).renumber_after(before, 1);
    let here = playhead.player.moment();
    refresh_after_renumbering(playhead, here);
    Ok(())
}

/// Deletes a note.
pub fn delete(model: &mut Model, event: EventId) {
    model.playback.pause(Pause::Waiting);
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
    refresh_after_renumbering(&mut model.playhead(), now);
    autosave::schedule_save(model);
    sync_with_player(model);
    if was_removed {
        branches::record_playhead(model);
    }
}

/// Leaves a "what if" for the branch with the story, where the user left that branch.
pub fn open_story(model: &mut Model) {
    if let Some((id, _)) = find_story(model) {
        branches::change(model, BranchMsg::Open(id));
    }
}

/// Resets the state that refers to event ids, which shift when a note is added or deleted.
fn refresh_after_renumbering(playhead: &mut Playhead, here: Moment) {
    if matches!(*playhead.selection, Some(Selection::Event(_))) {
        *playhead.selection = None;
    }
    *playhead.asked = None;
    playhead.rebuild_timeline(here);
}
