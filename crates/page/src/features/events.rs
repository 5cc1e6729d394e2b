//! The event list: filtering, paging and the user's notes.
//!
//! Each event is matched against the filter once, and only a few dozen rows around the playhead are rendered.

pub mod filter;
pub mod found;
pub mod kind;
pub mod state;
pub mod tool;

use crate::features::branches::notes;
use crate::features::commands;
use crate::features::events::kind::note_of;
use crate::features::events::state::EventListAction;
use crate::features::why;
use crate::features::why::state::ExplainAction;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::msg::Effect;
use crate::model::run::Run;
use crate::sim::statement::Statement;

/// Applies a user action to the event list.
pub fn update(run: &mut Run, role: &mut Role, cx: &mut Context, browse: EventListAction) {
    match browse {
        EventListAction::Filter(filter) => run.events.set_filter(filter),
        EventListAction::Earlier => run.events.turn_page(-1),
        EventListAction::Later => run.events.turn_page(1),
        EventListAction::Choose(event) => {
            why::update(run, role, cx, ExplainAction::Go(event));
            // The list stays open. The headline describes the event, and its *Why?* explains it.
            run.timeline.set_shows_event(true);
        }
        EventListAction::Note(text) => pause_and_add(run, role, cx, text.trim()),
        EventListAction::Forget(event) => notes::delete(run, role, cx, event),
        EventListAction::Write => {
            run.timeline.pause_to_look();
            cx.screen.open_tool(Tool::Events);
            cx.effects.push(Effect::FocusNote);
        }
    }
}

/// Pauses and adds a note at the playhead, in place of one that is exactly there. An empty note is a bookmark.
fn pause_and_add(run: &mut Run, role: &mut Role, cx: &mut Context, text: &str) {
    run.timeline.pause_to_look();
    let here = run
        .timeline
        .player()
        .events()
        .last()
        .filter(|event| event.at == run.timeline.now() && note_of(event).is_some());
    if let Some(event) = here.map(|event| event.id) {
        if text.is_empty() {
            return;
        }
        notes::delete(run, role, cx, event);
    }
    commands::press(run, role, cx, [Statement::Note(text.into())]);
}
