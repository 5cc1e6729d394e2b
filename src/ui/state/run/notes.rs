//! The user's notes. They are stored in the recording but do not change what happens after them.

use crate::recording::Moment;
use crate::sim::event::EventId;
use crate::sim::statement::Refused;
use crate::ui::base::selection::Selection;
use crate::ui::state::model::Model;
use crate::ui::state::run::branches;
use crate::ui::state::run::runs::autosave;
use crate::ui::state::time::seek::{rebuild_timeline, sync_with_player};

/// Inserts a note into the recording at the playhead.
///
/// # Errors
///
/// If the player refuses the note.
pub(crate) fn insert(model: &mut Model, text: &str) -> Result<(), Refused> {
    model.player.note(text)?;
    let here = model.player.moment();
    refresh_after_renumbering(model, here);
    Ok(())
}

/// Deletes a note.
pub(crate) fn delete(model: &mut Model, event: EventId) {
    model.playback.playing = false;
    branches::push_step(model);
    let mut now = model.player.moment();
    let was_removed = model.player.remove_note(event);
    if was_removed {
        let before = model.player.checked().cluster.events_now();
        if model.player.now() == now.at {
            now.after = now.after.map(|after| if before < after { after - 1 } else { after });
        }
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

/// Resets the state that refers to event ids, which shift when a note is added or deleted.
fn refresh_after_renumbering(model: &mut Model, here: Moment) {
    if matches!(model.selection, Some(Selection::Event(_))) {
        model.selection = None;
    }
    model.asked = None;
    rebuild_timeline(model, here);
}
