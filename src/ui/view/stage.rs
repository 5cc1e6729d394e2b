//! The parts of the stage around the ring: the command field, the data and the menus.

pub(crate) mod data;
pub(crate) mod field;
pub(crate) mod menu;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::store::shown;
use crate::ui::browser::document;
use crate::ui::draw::measure::use_size;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::button;

/// Measures an element that the stylesheet sizes. Both lengths are zero until it is drawn.
#[hook]
pub(super) fn use_measure() -> (NodeRef, (f64, f64)) {
    let size = use_state_eq(|| (0.0, 0.0));
    let measured = size.setter();
    (use_size(Callback::from(move |size| measured.set(size))), *size)
}

/// Returns how many times `part` fits into `whole`, or `otherwise` before they are measured.
pub(super) fn count_fitting(whole: f64, part: f64, otherwise: usize) -> usize {
    if part > 0.0 { (whole / part + 0.01) as usize } else { otherwise }
}

/// Draws a button that runs a command.
fn command_button(command: &str, send: &Callback<Msg>) -> Html {
    button("offer", &shown::line(command), Action::Command(Command::Offered(command.into())), send)
}

/// Returns the elements of the page that match a selector.
fn find_all(selector: &str) -> Vec<Element> {
    let Ok(all) = document().query_selector_all(selector) else { return Vec::new() };
    (0..all.length()).filter_map(|nth| all.item(nth)?.dyn_into().ok()).collect()
}

/// Marks the entries and the lines of the data that have the key under the pointer. No view is drawn again for this.
pub(crate) fn mark_pointed_key(event: PointerEvent) {
    let target = event.target_dyn_into::<Element>().filter(|_| event.type_() == "pointerover");
    let key = target.and_then(|target| target.closest("[data-about]").ok()??.get_attribute("data-about"));
    for element in find_all("[data-about], [data-pointed]") {
        let is_pointed = key.is_some() && element.get_attribute("data-about") == key;
        let _ = element.toggle_attribute_with_force("data-pointed", is_pointed);
    }
}

/// Returns a handler with which the arrow keys move among these buttons, so that they need only one tab stop.
pub(super) fn move_focus_with_arrows(selector: &'static str) -> impl Fn(KeyboardEvent) {
    move |event| {
        let buttons = find_all(selector);
        let at = buttons.iter().position(|it| Some(it) == event.target_dyn_into::<Element>().as_ref());
        let next = match (at, &*event.key()) {
            (Some(at), "ArrowRight" | "ArrowDown") => at + 1,
            (Some(at), "ArrowLeft" | "ArrowUp") => at + buttons.len() - 1,
            _ => return,
        };
        // Elsewhere these keys step through the run.
        event.prevent_default();
        event.stop_propagation();
        let _ = buttons[next % buttons.len()].unchecked_ref::<HtmlElement>().focus();
    }
}

/// Returns the `tabindex` of a button in a group that [`move_focus_with_arrows`] serves.
pub(super) fn tab_index(nth: usize) -> &'static str {
    if nth == 0 { "0" } else { "-1" }
}
