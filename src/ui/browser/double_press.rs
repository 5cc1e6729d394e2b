//! Keeps the second click of a double click or double tap from pressing a button that the first click has revealed.
//!
//! A click on the ring opens a menu, a bar or the inspector. On a small screen, one of their buttons may then be right
//! under the pointer.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent};
use yew::Callback;

use crate::ui::browser::document;
use crate::ui::state::model::action::{Command, UserAction};
use crate::ui::state::model::compare_runs::WhatIfAction;
use crate::ui::state::model::msg::Msg;

/// Two clicks are a double press if they are at most this many milliseconds and this many pixels apart. The browser's
/// own click count isn't enough, because some touch screens report every tap as a first click.
const MAX_INTERVAL: f64 = 500.0;
const MAX_DISTANCE: i32 = 12;

/// Listens to clicks before any button gets them. It listens on the document, because `boot.js` must get a click first,
/// on the window, to hold it back until all of the WebAssembly has loaded.
pub(super) fn listen(send: Callback<Msg>) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let mut previous: Option<MouseEvent> = None;
    EventListener::new_with_options(&document(), "click", options, move |event| {
        let Some(second) = event.dyn_ref::<MouseEvent>() else { return };
        if let Some(first) = previous.replace(second.clone()) {
            redirect(&first, second, &send);
        }
    })
}

/// Cancels the second click of a double press if the first click was on the ring or the History, and the second hit a
/// menu, a bar or the side panel. If the first click was on a server, this also crashes or starts that server, as the
/// double press was meant to.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn redirect(first: &MouseEvent, second: &MouseEvent, send: &Callback<Msg>) {
    const OPENED: &str = ".press-menu, .tool";
    let distance =
        (first.client_x() - second.client_x()).abs().max((first.client_y() - second.client_y()).abs());
    let is_soon = second.time_stamp() - first.time_stamp() <= MAX_INTERVAL;
    // `detail` is the click count. It is 0 for a click made with the keyboard, which is never part of a double press.
    let is_double = second.detail() > 1 || second.detail() == 1 && is_soon && distance <= MAX_DISTANCE;
    if is_double && is_in(first, ".field, .history") && is_in(second, OPENED) {
        second.prevent_default();
        second.stop_immediate_propagation();
        if is_in(first, ".comparison .hit[data-server]") {
            send.emit(WhatIfAction::CrashOrStart.into());
        } else if is_in(first, ".hit[data-server]") {
            send.emit(Command::Shortcut(UserAction::CrashOrStart).into());
        }
    }
}

fn is_in(event: &MouseEvent, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.closest(selector).is_ok_and(|found| found.is_some()))
}
