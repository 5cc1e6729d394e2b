//! Offers to watch the repair of a log again, with nextIndex going back one entry at a time as in Figure 2.

use crate::features::commands;
use crate::features::story::notes;
use crate::model::action::{Action, OpenAction};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::ServerId;
use crate::raft::note::Note;
use crate::raft::options::BackUp;
use crate::sim::event::{Event, EventId};
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::timeline::Timeline;

/// The number of events after a jump of nextIndex during which the replay is offered.
const MAX_EVENTS_SINCE_JUMP: usize = 150;

/// Returns the first of the recent events in which nextIndex went back by several entries. Ignores servers that were
/// added during the run, because filling their empty logs is not a repair.
fn first_jump(timeline: &Timeline) -> Option<EventId> {
    let events = timeline.player().events();
    let is_joining = |id: ServerId| id.0 > timeline.player().recording().setup.servers;
    let jumps = |event: &&Event| {
        event.notes().any(|(_, note)| matches!(note, Note::BackedUp { follower, from, to } if from.0 > to.0 + 1 && !is_joining(*follower)))
    };
    events[events.len().saturating_sub(MAX_EVENTS_SINCE_JUMP)..].iter().find(jumps).map(|event| event.id)
}

/// Returns whether to offer the replay, which is when a leader has just moved nextIndex back by several entries (the
/// optimisation in §5.3). In free play it needs the paper's words, because only those show nextIndex. A lesson chooses
/// for itself how nextIndex goes back.
pub fn is_offered(page: &RunPage) -> bool {
    (page.has_paper_words() || notes::are_told(page))
        && page.policy().offers_setup()
        && !page.run.timeline.player().recording().is_real()
        && page.run.timeline.frame().cluster.settings.server.back_up == BackUp::Term
        && page.policy().allows(&Action::Open(OpenAction::RepairByEntry))
        && first_jump(&page.run.timeline).is_some()
}

/// Goes back to just before nextIndex jumped, and plays from there with `back-up=entry`. The original run is kept as a
/// branch.
pub(crate) fn replay_by_entry(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let Some(jump) = first_jump(&run.timeline) else { return };
    run.timeline.move_to_event(EventId(jump.0 - 1));
    commands::press(run, role, cx, [Statement::Set(vec![Setting::BackUp(BackUp::Entry)])]);
    run.timeline.playback_mut().play();
}
