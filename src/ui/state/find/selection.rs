//! Selection and hovering.

use crate::diagram::Target;
use crate::ui::base::selection::Selection;
use crate::ui::state::find::explain::{self, ExplainMsg};
use crate::ui::state::find::highlight;
use crate::ui::state::model::Model;
use crate::ui::state::msg::SelectableKind;
use crate::ui::state::run::actions;
use crate::ui::state::time::seek;
use crate::ui::state::types::layout::Tool;
use crate::why::Subject;

/// Sets the hovered item from a DOM attribute such as `data-server`. Returns whether to re-render.
pub(crate) fn hover_by_attribute(model: &mut Model, at: Option<(&'static str, String)>) -> bool {
    let item = at.and_then(|(attribute, value)| highlight::parse_attribute(model, attribute, &value));
    set_hovered(model, item)
}

/// Sets the hovered item to the event at a point in the history. Returns whether to re-render.
pub(crate) fn hover_in_history(model: &mut Model, x: f64, y: f64) -> bool {
    let item = model.viewport.target_at(x, y, model.now).map(|target| match target {
        Target::Message { id, ended_in: None, .. } => Selection::Message(id),
        Target::Message { ended_in: Some(event), .. } | Target::Event(event) => Selection::Event(event),
    });
    set_hovered(model, item)
}

/// Sets the hovered item. Returns true only if the history's highlights change; other views are highlighted
/// by CSS.
fn set_hovered(model: &mut Model, item: Option<Selection>) -> bool {
    let before = std::mem::replace(&mut model.pointed, item);
    let in_history = |item: Option<Selection>| {
        matches!(item, Some(Selection::Event(_) | Selection::Message(_) | Selection::Entry(..)))
    };
    before != model.pointed && (in_history(before) || in_history(model.pointed))
}

/// Selects an item. Selecting a message pauses the run, because the message would soon be gone.
pub(crate) fn select(model: &mut Model, selection: Option<Selection>) {
    if matches!(selection, Some(Selection::Message(_))) {
        seek::pause_to_look(model);
    }
    if let Some(Selection::Event(id)) = selection {
        return explain::update(model, ExplainMsg::Of(Subject::Event(id)));
    }
    if model.selection != selection {
        model.asked = None;
    }
    model.selection = selection;
    model.screen.hides_menu = false;
    // An entry has no actions, and so no menu.
    if matches!(selection, Some(Selection::Entry(..))) && !model.screen.present && !model.screen.embedded {
        model.screen.open_tool(Tool::Inside);
    }
}

/// Selects the next link or message, if there is one.
pub(crate) fn select_next(model: &mut Model, kind: SelectableKind) {
    match actions::next_selection(model, kind) {
        None if kind == SelectableKind::Message => model.telling.refuse(model.now, "no message is in flight"),
        None => {}
        next => select(model, next),
    }
}

pub(crate) fn select_nth(model: &mut Model, index: usize) {
    if let Some(id) = model.frame.cluster.machines.keys().nth(index) {
        select(model, Some(Selection::Server(*id)));
    }
}
