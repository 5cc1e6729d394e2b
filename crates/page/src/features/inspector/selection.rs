//! Selection and hovering.

use crate::base::selection::Selection;
use crate::diagram::Target;
use crate::features::guide::state::Guide;
use crate::features::inspector::highlight;
use crate::features::stage::actions;
use crate::features::why;
use crate::model::action::SelectableKind;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::run::Run;
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::why::Subject;
use crate::words::language::phrase;

/// Returns the item that a DOM attribute such as `data-server` names.
pub(crate) fn find_by_attribute(run: &Run, at: Option<(&'static str, String)>) -> Option<Selection> {
    at.and_then(|(attribute, value)| highlight::parse_attribute(run, attribute, &value))
}

/// Returns the message or the event at a point in the History.
pub(crate) fn find_in_history(run: &Run, x: f64, y: f64) -> Option<Selection> {
    run.viewport.target_at(x, y, run.timeline.now()).map(|target| match target {
        Target::Message { id, ended_in: None, .. } => Selection::Message(id),
        Target::Message { ended_in: Some(event), .. } | Target::Event(event) => Selection::Event(event),
    })
}

/// Returns whether a move of the pointer changes the History's highlights. Other views are highlighted by CSS.
pub(crate) fn changes_highlights(before: Option<Selection>, after: Option<Selection>) -> bool {
    let in_history = |item: Option<Selection>| {
        matches!(item, Some(Selection::Event(_) | Selection::Message(_) | Selection::Entry(..)))
    };
    before != after && (in_history(before) || in_history(after))
}

/// Selects an item. Selecting a message pauses the run, because the message would soon be gone.
pub fn select(run: &mut Run, cx: &mut Context, selection: Option<Selection>) {
    if matches!(selection, Some(Selection::Message(_))) {
        if run.timeline.playback().playing {
            run.guide.message_selected_at = Some(run.timeline.player().time_and_event_count());
        }
        run.timeline.pause_to_look();
        // The latest event may have nothing to do with the message.
        run.timeline.set_shows_event(false);
    }
    if let Some(Selection::Event(id)) = selection {
        return why::show_explanation(run, cx.screen, Subject::Event(id));
    }
    if run.selection != selection {
        run.explanation = None;
    }
    run.selection = selection;
    cx.screen.hides_menu = false;
    // An entry has no actions, and so no menu.
    if matches!(selection, Some(Selection::Entry(..))) && cx.surface.opens_inside_on_selection() {
        cx.screen.open_tool(Tool::Inside);
    }
}

/// Ends the pause for a selected message once it is no longer selected, unless the user has acted or stepped meanwhile.
pub(crate) fn resume_after_message(guide: &mut Guide, timeline: &mut Timeline, selection: Option<Selection>) {
    let is_selected = matches!(selection, Some(Selection::Message(_)));
    let paused_at = guide.message_selected_at.take_if(|_| !is_selected);
    if paused_at.is_some_and(|at| at == timeline.player().time_and_event_count()) {
        timeline.playback_mut().lift(Pause::Chosen);
    }
}

/// Selects the next link or message, if there is one.
pub(crate) fn select_next(run: &mut Run, cx: &mut Context, kind: SelectableKind) {
    match actions::next_selection(run, kind) {
        None if kind == SelectableKind::Message => run.timeline.refuse(phrase!("message.no_message").text()),
        None => {}
        next => select(run, cx, next),
    }
}

pub(crate) fn select_nth(run: &mut Run, cx: &mut Context, index: usize) {
    if let Some(id) = run.timeline.frame().cluster.machines.keys().nth(index) {
        select(run, cx, Some(Selection::Server(*id)));
    }
}
