//! The event list: filtering, paging and the user's notes.
//!
//! Each event is matched against the filter once, and only a few dozen rows around the playhead are rendered.

use std::rc::Rc;

use crate::model::event_list::found::EventMatches;
use crate::model::event_list::kind::note_of;

use crate::commands::statements::apply_from_ui;
use crate::model::Model;
use crate::model::explain::ExplainMsg;
use crate::model::layout::Tool;
use crate::model::msg::SideEffect;
use crate::run::notes;
use crate::sim::statement::Statement;
use crate::tools::find::explain;

use crate::model::event_list::{EventList, EventListMsg, ScanStatus};

/// Applies a user action to the event list.
pub fn update(model: &mut Model, browse: EventListMsg) {
    match browse {
        EventListMsg::Filter(filter) => {
            model.listing = Rc::new(EventList { filter, ..EventList::default() });
            model.found = EventMatches::default();
        }
        EventListMsg::Earlier => model.found.page(-1),
        EventListMsg::Later => model.found.page(1),
        EventListMsg::Choose(event) => {
            explain::update(model, ExplainMsg::Go(event));
            // The list stays open. The headline describes the event, and its *Why?* explains it.
            model.guide.shows_events = true;
        }
        EventListMsg::Note(text) => pause_and_add(model, text.trim()),
        EventListMsg::Forget(event) => notes::delete(model, event),
        EventListMsg::Write => {
            model.playhead().pause_to_look();
            model.screen.open_tool(Tool::Events);
            model.errands.push(SideEffect::FocusNote);
        }
    }
}

/// Pauses and adds a note at the playhead, in place of one that is exactly there. An empty note is a bookmark.
fn pause_and_add(model: &mut Model, text: &str) {
    model.playhead().pause_to_look();
    let here = model.player.events().last().filter(|event| event.at == model.now && note_of(event).is_some());
    if let Some(event) = here.map(|event| event.id) {
        if text.is_empty() {
            return;
        }
        notes::delete(model, event);
    }
    apply_from_ui(model, Statement::Note(text.into()));
}

/// Updates the event list for the current time, if its panel is open.
pub fn sync(model: &mut Model) {
    if model.screen.tool() != Some(Tool::Events) {
        return;
    }
    let is_paused = !model.playback.is_advancing() && model.goal.is_none() && !model.viewport.is_scrubbing();
    if let Some(listing) = model.found.sync(&model.player, &model.listing.filter, is_paused) {
        model.listing = Rc::new(listing);
    }
}

/// Returns whether the list is still scanning the run and needs more animation frames.
pub fn is_scanning(model: &Model) -> bool {
    model.screen.tool() == Some(Tool::Events) && model.listing.farther == ScanStatus::Looks
}
