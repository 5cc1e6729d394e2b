//! The state of a list that opens under a button.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::browser::document;

/// Returns whether the list is open. Escape closes it, and so does a press or the focus outside the element `owner`,
/// which is a selector.
#[hook]
pub(crate) fn use_popover(owner: &'static str) -> UseStateHandle<bool> {
    let is_open = use_state_eq(|| false);
    let setter = is_open.setter();
    use_effect_with(*is_open, move |is_open| {
        let listeners = is_open.then(|| {
            let outside =
                ["pointerdown", "focusin"].map(|name| close_from_outside(name, owner, setter.clone()));
            (outside, close_on_escape(setter))
        });
        move || drop(listeners)
    });
    is_open
}

fn close_from_outside(
    event_name: &'static str,
    owner: &'static str,
    is_open: UseStateSetter<bool>,
) -> EventListener {
    EventListener::new(&document(), event_name, move |event| {
        if event.target_dyn_into::<Element>().and_then(|it| it.closest(owner).ok()?).is_none() {
            is_open.set(false);
        }
    })
}

/// Listens on the document, because after a click nothing has the focus. The page's own listener is on the window, so it
/// comes later, and ignores a key whose default has been prevented.
fn close_on_escape(is_open: UseStateSetter<bool>) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&document(), "keydown", options, move |event| {
        if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
            event.prevent_default();
            is_open.set(false);
        }
    })
}
