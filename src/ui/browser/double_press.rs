//! Makes a double click or double tap act once, by cancelling its second click if that hits a button that wasn't there before.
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

/// A click, with the buttons as they were before the click acted.
struct Press {
    event: MouseEvent,
    button: Option<Button>,
    /// The buttons that a second click can reach, each with its top left corner.
    neighbours: Vec<(Button, [f64; 2])>,
}

impl Press {
    fn of(event: &MouseEvent) -> Press {
        let mut neighbours = Vec::new();
        for right in [-MAX_DISTANCE, 0, MAX_DISTANCE] {
            for down in [-MAX_DISTANCE, 0, MAX_DISTANCE] {
                let x = (event.client_x() + right) as f32;
                let y = (event.client_y() + down) as f32;
                neighbours.extend(find_button(document().element_from_point(x, y)));
            }
        }
        let button = find_button(target(event)).map(|(button, _)| button);
        Press { event: event.clone(), button, neighbours }
    }

    /// Returns whether the visitor could see this button before the click: it was pressed, or it has stayed in its place.
    fn knows(&self, placed: &(Button, [f64; 2])) -> bool {
        self.button.as_ref() == Some(&placed.0) || self.neighbours.contains(placed)
    }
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
    let Some(first) = previous.take().filter(|first| is_double(&first.event, second)) else {
        *previous = Some(Press::of(second));
        return;
    };
    let is_in = |event, selector| closest(event, selector).is_some();
    // A tool has more to press than buttons.
    let has_opened = is_in(&first.event, ".field, .history") && is_in(second, ".press-menu, .tool");
    // What is drawn on the ring handles a double press itself.
    let is_new = find_button(target(second)).is_some_and(|it| !first.knows(&it)) && !is_in(second, ".hit");
    if has_opened || is_new {
        second.prevent_default();
        second.stop_immediate_propagation();
        if is_in(&first.event, ".comparison .hit[data-server]") {
            send.emit(WhatIfAction::CrashOrStart.into());
        } else if is_in(&first.event, ".hit[data-server]") {
            send.emit(Command::Shortcut(UserAction::CrashOrStart).into());
        }
    } else {
        *previous = Some(Press::of(second));
    }
}

fn is_double(first: &MouseEvent, second: &MouseEvent) -> bool {
    let distance =
        (first.client_x() - second.client_x()).abs().max((first.client_y() - second.client_y()).abs());
    // `detail` is the click count. It is 0 for a click made with the keyboard, which is never part of a double press.
    let is_near = second.time_stamp() - first.time_stamp() <= MAX_INTERVAL && distance <= MAX_DISTANCE;
    second.detail() > 1 || second.detail() == 1 && is_near
}

/// Returns the button that an element is part of, and the button's top left corner.
fn find_button(element: Option<Element>) -> Option<(Button, [f64; 2])> {
    let button = element?.closest("button,a[href],summary").ok()??;
    let place = button.get_bounding_client_rect();
    let corner = [place.left(), place.top()];
    if button.class_name().split(' ').any(|class| class == REPEATS) {
        return Some((Button::Repeating(button), corner));
    }
    let [label, job, pressed, expanded] =
        ["aria-label", "data-job", "aria-pressed", "aria-expanded"].map(|name| button.get_attribute(name));
    Some((Button::Other([button.text_content(), label, job, pressed, expanded]), corner))
}

fn target(event: &MouseEvent) -> Option<Element> {
    event.target()?.dyn_into().ok()
}

fn closest(event: &MouseEvent, selector: &str) -> Option<Element> {
    target(event)?.closest(selector).ok()?
}
