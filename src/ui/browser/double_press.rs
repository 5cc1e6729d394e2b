//! Makes a double click or double tap act once, by cancelling its second click unless that hits the same button again.
//!
//! The first click may open a menu, close one, or give its button another job. The second would then press something that
//! the visitor has had no time to read.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent};
use yew::Callback;

use crate::ui::browser::globals::document;
use crate::ui::state::features::commands::action::{Command, UserAction};
use crate::ui::state::features::compare::state::WhatIfAction;
use crate::ui::state::model::msg::Msg;

/// Two clicks are a double press if they are at most this many milliseconds and this many pixels apart. The browser's
/// own click count isn't enough, because some touch screens report every tap as a first click.
const MAX_INTERVAL: f64 = 500.0;
const MAX_DISTANCE: i32 = 12;

/// The class of a button that is meant to be pressed repeatedly, although each press changes its text.
pub(crate) const REPEATS: &str = "repeats";

/// A click, with the button as it was before the click acted.
struct Press {
    event: MouseEvent,
    button: Option<Button>,
}

/// What a visitor knows a button by.
#[derive(PartialEq)]
enum Button {
    Repeating(Element),
    /// The text, the label, the statement that it runs, and whether the button is pressed or expanded.
    Other([Option<String>; 5]),
}

/// Listens to clicks before any button gets them. It listens on the document, because `boot.js` must get a click first,
/// on the window, to hold it back until all of the WebAssembly has loaded.
pub(super) fn listen(send: Callback<Msg>) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let mut previous = None;
    EventListener::new_with_options(&document(), "click", options, move |event| {
        if let Some(event) = event.dyn_ref::<MouseEvent>() {
            check(&mut previous, event, &send);
        }
    })
}

/// Cancels the second click of a double press if it hits something new. If the first click was on a server, this also
/// crashes or starts that server, as the double press was meant to.
fn check(previous: &mut Option<Press>, second: &MouseEvent, send: &Callback<Msg>) {
    let button = find_button(second);
    let Some(first) = previous.take().filter(|first| is_double(&first.event, second)) else {
        *previous = Some(Press { event: second.clone(), button });
        return;
    };
    let is_in = |event, selector| closest(event, selector).is_some();
    // A tool has more to press than buttons.
    let has_opened = is_in(&first.event, ".field, .history") && is_in(second, ".press-menu, .tool");
    // What is drawn on the ring handles a double press itself.
    let is_new = button.is_some() && button != first.button && !is_in(second, ".hit");
    if has_opened || is_new {
        second.prevent_default();
        second.stop_immediate_propagation();
        if is_in(&first.event, ".comparison .hit[data-server]") {
            send.emit(WhatIfAction::CrashOrStart.into());
        } else if is_in(&first.event, ".hit[data-server]") {
            send.emit(Command::Shortcut(UserAction::CrashOrStart).into());
        }
    } else {
        *previous = Some(Press { event: second.clone(), button });
    }
}

fn is_double(first: &MouseEvent, second: &MouseEvent) -> bool {
    let distance =
        (first.client_x() - second.client_x()).abs().max((first.client_y() - second.client_y()).abs());
    // `detail` is the click count. It is 0 for a click made with the keyboard, which is never part of a double press.
    let is_near = second.time_stamp() - first.time_stamp() <= MAX_INTERVAL && distance <= MAX_DISTANCE;
    second.detail() > 1 || second.detail() == 1 && is_near
}

fn find_button(event: &MouseEvent) -> Option<Button> {
    let button = closest(event, "button,a[href],summary")?;
    if button.class_name().split(' ').any(|class| class == REPEATS) {
        return Some(Button::Repeating(button));
    }
    let [label, job, pressed, expanded] =
        ["aria-label", "data-job", "aria-pressed", "aria-expanded"].map(|name| button.get_attribute(name));
    Some(Button::Other([button.text_content(), label, job, pressed, expanded]))
}

fn closest(event: &MouseEvent, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}
