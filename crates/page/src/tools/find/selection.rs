//! Selection and hovering.

use crate::base::selection::Selection;
use crate::diagram::Target;
use crate::model::Model;
use crate::model::layout::Tool;
use crate::model::msg::SelectableKind;
use crate::model::screen::Screen;
use crate::model::time::playback::Pause;
use crate::run::actions;
use crate::time::playhead::{Playhead, playhead};
use crate::tools::find::{explain, highlight};
use crate::why::Subject;

/// Returns the item that a DOM attribute such as `data-server` names.
pub fn find_by_attribute(model: &Model, at: Option<(&'static str, String)>) -> Option<Selection> {
    at.and_then(|(attribute, value)| highlight::parse_attribute(model, attribute, &value))
}

/// Returns the message or the event at a point in the History.
pub fn find_in_history(model: &Model, x: f64, y: f64) -> Option<Selection> {
    model.viewport.target_at(x, y, model.now).map(|target| match target {
        Target::Message { id, ended_in: None, .. } => Selection::Message(id),
        Target::Message { ended_in: Some(event), .. } | Target::Event(event) => Selection::Event(event),
    })
}

/// Returns whether a move of the pointer changes the History's highlights. Other views are highlighted by CSS.
pub fn changes_highlights(before: Option<Selection>, after: Option<Selection>) -> bool {
    let in_history = |item: Option<Selection>| {
        matches!(item, Some(Selection::Event(_) | Selection::Message(_) | Selection::Entry(..)))
    };
    before != after && (in_history(before) || in_history(after))
}

/// Selects an item. Selecting a message pauses the run, because the message would soon be gone.
pub fn select(playhead: &mut Playhead, screen: &mut Screen, selection: Option<Selection>) {
    if matches!(selection, Some(Selection::Message(_))) {
        if playhead.playback.playing {
            playhead.guide.message_selected_at = Some(playhead.player.time_and_event_count());
        }
        playhead.pause_to_look();
        // The latest event may have nothing to do with the message.
        playhead.guide.shows_events = false;
    }
    if let Some(Selection::Event(id)) = selection {
        return explain::show_explanation(playhead, screen, Subject::Event(id));
    }
    if *playhead.selection != selection {
        *playhead.asked = None;
    }
    *playhead.selection = selection;
    screen.hides_menu = false;
    // An entry has no actions, and so no menu.
    if matches!(selection, Some(Selection::Entry(..))) && !screen.present && !screen.embedded {
        screen.open_tool(Tool::Inside);
    }
}

/// Ends the pause for a selected message once it is no longer selected, unless the user has acted or stepped meanwhile.
pub fn resume_after_message(playhead: &mut Playhead) {
    let is_selected = matches!(*playhead.selection, Some(Selection::Message(_)));
    let paused_at = playhead.guide.message_selected_at.take_if(|_| !is_selected);
    if paused_at.is_some_and(|at| at == playhead.player.time_and_event_count()) {
        playhead.playback.lift(Pause::Chosen);
    }
}

/// Selects the next link or message, if there is one.
pub fn select_next(model: &mut Model, kind: SelectableKind) {
    match actions::next_selection(model, kind) {
        None if kind == SelectableKind::Message => model.telling.refuse(model.now, "no message is in flight"),
        None => {}
        next => select(&mut playhead!(model), &mut model.screen, next),
    }
}

pub fn select_nth(playhead: &mut Playhead, screen: &mut Screen, index: usize) {
    if let Some(id) = playhead.frame.cluster.machines.keys().nth(index) {
        select(playhead, screen, Some(Selection::Server(*id)));
    }
}
