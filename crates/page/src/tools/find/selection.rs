//! Selection and hovering.

use crate::base::selection::Selection;
use crate::diagram::Target;
use crate::model::Model;
use crate::model::action::SelectableKind;
use crate::model::layout::Tool;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::model::time::playback::Pause;
use crate::run::actions;
use crate::tools::find::{explain, highlight};
use crate::why::Subject;
use crate::words::language::phrase;

/// Returns the item that a DOM attribute such as `data-server` names.
pub fn find_by_attribute(model: &Model, at: Option<(&'static str, String)>) -> Option<Selection> {
    at.and_then(|(attribute, value)| highlight::parse_attribute(model, attribute, &value))
}

/// Returns the message or the event at a point in the History.
pub fn find_in_history(model: &Model, x: f64, y: f64) -> Option<Selection> {
    model.run.viewport.target_at(x, y, model.run.now).map(|target| match target {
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
pub fn select(run: &mut Run, screen: &mut Screen, selection: Option<Selection>) {
    if matches!(selection, Some(Selection::Message(_))) {
        if run.playback.playing {
            run.guide.message_selected_at = Some(run.player.time_and_event_count());
        }
        run.pause_to_look();
        // The latest event may have nothing to do with the message.
        run.guide.shows_events = false;
    }
    if let Some(Selection::Event(id)) = selection {
        return explain::show_explanation(run, screen, Subject::Event(id));
    }
    if run.selection != selection {
        run.explanation = None;
    }
    run.selection = selection;
    screen.hides_menu = false;
    // An entry has no actions, and so no menu.
    if matches!(selection, Some(Selection::Entry(..))) && !screen.present && !screen.embedded {
        screen.open_tool(Tool::Inside);
    }
}

/// Ends the pause for a selected message once it is no longer selected, unless the user has acted or stepped meanwhile.
pub fn resume_after_message(run: &mut Run) {
    let is_selected = matches!(run.selection, Some(Selection::Message(_)));
    let paused_at = run.guide.message_selected_at.take_if(|_| !is_selected);
    if paused_at.is_some_and(|at| at == run.player.time_and_event_count()) {
        run.playback.lift(Pause::Chosen);
    }
}

/// Selects the next link or message, if there is one.
pub fn select_next(model: &mut Model, kind: SelectableKind) {
    match actions::next_selection(model, kind) {
        None if kind == SelectableKind::Message => {
            model.run.caption.refuse(model.run.now, phrase!("message.no_message").text())
        }
        None => {}
        next => select(&mut model.run, &mut model.screen, next),
    }
}

pub fn select_nth(run: &mut Run, screen: &mut Screen, index: usize) {
    if let Some(id) = run.frame.cluster.machines.keys().nth(index) {
        select(run, screen, Some(Selection::Server(*id)));
    }
}
