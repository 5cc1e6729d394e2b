//! The event list: filtering, paging and the user's notes.
//!
//! Each event is matched against the filter once, and only a few dozen rows around the playhead are rendered.

use std::rc::Rc;

use crate::model::event_list::found::EventMatches;
use crate::model::event_list::kind::note_of;

use crate::commands;
use crate::model::Model;
use crate::model::explain::ExplainAction;
use crate::model::layout::Tool;
use crate::model::msg::Effect;
use crate::run::notes;
use crate::sim::statement::Statement;
use crate::tools::find::explain;

use crate::model::event_list::{EventList, EventListAction, ScanStatus};

/// Applies a user action to the event list.
pub fn update(model: &mut Model, browse: EventListAction) {
    match browse {
        EventListAction::Filter(filter) => {
            model.run.event_list = Rc::new(EventList { filter, ..EventList::default() });
            model.run.event_matches = EventMatches::default();
        }
        EventListAction::Earlier => model.run.event_matches.page(-1),
        EventListAction::Later => model.run.event_matches.page(1),
        EventListAction::Choose(event) => {
            explain::update(model, ExplainAction::Go(event));
            // The list stays open. The headline describes the event, and its *Why?* explains it.
            model.run.guide.shows_events = true;
        }
        EventListAction::Note(text) => pause_and_add(model, text.trim()),
        EventListAction::Forget(event) => notes::delete(model, event),
        EventListAction::Write => {
            model.run.pause_to_look();
            model.screen.open_tool(Tool::Events);
            model.effects.push(Effect::FocusNote);
        }
    }
}

/// Pauses and adds a note at the playhead, in place of one that is exactly there. An empty note is a bookmark.
fn pause_and_add(model: &mut Model, text: &str) {
    model.run.pause_to_look();
    let here = model
        .run
        .player
        .events()
        .last()
        .filter(|event| event.at == model.run.now && note_of(event).is_some());
    if let Some(event) = here.map(|event| event.id) {
        if text.is_empty() {
            return;
        }
        notes::delete(model, event);
    }
    commands::press(model, [Statement::Note(text.into())]);
}

/// Updates the event list for the current time, if its panel is open.
pub fn sync(model: &mut Model) {
    if model.screen.tool() != Some(Tool::Events) {
        return;
    }
    let is_paused =
        !model.run.playback.is_advancing() && model.run.goal.is_none() && !model.run.viewport.is_scrubbing();
    if let Some(listing) =
        model.run.event_matches.sync(&model.run.player, &model.run.event_list.filter, is_paused)
    {
        model.run.event_list = Rc::new(listing);
    }
}

/// Returns whether the list is still scanning the run and needs more animation frames.
pub fn is_scanning(model: &Model) -> bool {
    model.screen.tool() == Some(Tool::Events) && model.run.event_list.farther == ScanStatus::Looks
}
