//! Offers to watch the repair of a log again, with nextIndex going back one entry at a time as in Figure 2.

use crate::commands;
use crate::model::Model;
use crate::model::action::{Action, OpenAction};
use crate::raft::ServerId;
use crate::raft::note::Note;
use crate::raft::options::BackUp;
use crate::sim::event::{Event, EventId};
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::time::notes;

/// The number of events after a jump of nextIndex during which the replay is offered.
const MAX_EVENTS_SINCE_JUMP: usize = 150;

/// Returns the first of the recent events in which nextIndex went back by several entries. Ignores servers that were
/// added during the run, because filling their empty logs is not a repair.
fn first_jump(model: &Model) -> Option<EventId> {
    let events = model.run.player.events();
    let is_joining = |id: ServerId| id.0 > model.run.player.recording().setup.servers;
    let jumps = |event: &&Event| {
        event.notes().any(|(_, note)| matches!(note, Note::BackedUp { follower, from, to } if from.0 > to.0 + 1 && !is_joining(*follower)))
    };
    events[events.len().saturating_sub(MAX_EVENTS_SINCE_JUMP)..].iter().find(jumps).map(|event| event.id)
}

/// Returns whether to offer the replay, which is when a leader has just moved nextIndex back by several entries (the
/// optimisation in §5.3). In free play it needs the paper's words, because only those show nextIndex. A lesson chooses
/// for itself how nextIndex goes back.
pub fn is_offered(model: &Model) -> bool {
    (model.has_paper_words() || notes::are_told(model))
        && model.policy().offers_setup()
        && !model.run.player.recording().is_real()
        && model.run.frame.cluster.settings.server.back_up == BackUp::Term
        && model.policy().allows(&Action::Open(OpenAction::RepairByEntry))
        && first_jump(model).is_some()
}

/// Goes back to just before nextIndex jumped, and plays from there with `back-up=entry`. The original run is kept as a
/// branch.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn replay_by_entry(model: &mut Model) {
    let Some(jump) = first_jump(model) else { return };
    model.run.player.seek_event(EventId(jump.0 - 1));
    model.run.sync();
    commands::press(model, [Statement::Set(vec![Setting::BackUp(BackUp::Entry)])]);
    model.run.playback.play();
}
