//! Restores the keyboard focus when the focused element disappears, for example when a dialog closes.
//!
//! The focus moves to a nearby element, with the same label if possible, so that keyboard users do not have
//! to start again at the top of the page.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, FocusOptions, HtmlElement};

use crate::ui::base::ids::{COMMAND_LINE_ID, NOTE_FIELD_ID};
use crate::ui::browser::{document, presentation};

/// CSS selector for focusable elements.
const FOCUSABLE: &str = "button:not(:disabled), a[href], input:not(:disabled), select:not(:disabled), \
                         textarea:not(:disabled), summary, [tabindex='0']";
/// Id of the element that gets the focus if no nearby one is left.
const FALLBACK_ID: &str = "play";

/// The last focused element and its position in the DOM.
#[derive(Clone)]
struct Focused {
    element: HtmlElement,
    name: String,
    /// Innermost first.
    ancestors: Vec<Element>,
    /// Whether the element had the focus only during a click. The focus doesn't return to such a button, because Space
    /// would press the button instead of playing.
    was_only_clicked: bool,
    /// Whether a mouse or a finger gave it the focus.
    was_pointed_at: bool,
}

#[derive(Default)]
struct FocusState {
    focused: Option<Focused>,
    /// The element that was focused before a dialog, a tool, the command line or the note field.
    return_to: Option<Focused>,
    /// Whether `focusout` has fired, because the user left the element or it was removed.
    lost_focus: bool,
    /// Whether the latest input came from a mouse or a finger, and not from the keyboard.
    is_pointing: bool,
}

/// Tracks the focus so that it can be restored.
pub struct FocusTracker {
    state: Rc<RefCell<FocusState>>,
    _listeners: [EventListener; 5],
}

impl FocusTracker {
    /// Starts listening for focus changes.
    pub fn new() -> FocusTracker {
        let state = Rc::<RefCell<FocusState>>::default();
        let window = web_sys::window().expect("the page has a window");
        let listen = |name: &'static str, handler: fn(&mut FocusState, &Event)| {
            let state = state.clone();
            EventListener::new(&window, name, move |event| {
                // Ignore the focus events that we cause while restoring the focus.
                if let Ok(mut state) = state.try_borrow_mut() {
                    handler(&mut state, event);
                }
            })
        };
        let listeners = [
            listen("focusin", |state, event| state.on_focus_in(event)),
            listen("focusout", |state, _| state.lost_focus = true),
            // A click moves the focus on purpose, so do not restore it.
            listen("pointerdown", |state, _| (state.focused, state.is_pointing) = (None, true)),
            listen("mouseup", |state, _| state.on_mouse_up()),
            listen("keydown", |state, _| state.is_pointing = false),
        ];
        FocusTracker { state, _listeners: listeners }
    }

    /// Returns the focus from the command line or the note field to where it was before.
    pub fn leave_text_input(&self) {
        let line = document().active_element().filter(is_command_or_note_input);
        let Some(line) = line.and_then(|line| line.dyn_into::<HtmlElement>().ok()) else { return };
        // A focus ring seems to point at a server, to a class and to anyone who has only clicked that server.
        let before = self.state.borrow_mut().return_to.take();
        let before = before.filter(|it| !it.was_pointed_at && !presentation::is_on());
        // Neither call fails for an element in the document.
        let _ = match before.and_then(Focused::itself_or_successor) {
            Some(before) => before.focus(),
            None => line.blur(),
        };
    }

    /// Focuses a nearby element if the focused one was removed, disabled or hidden.
    pub fn restore(&self) {
        let page = document();
        if page.active_element().is_some_and(|active| active.tag_name() != "BODY") {
            return;
        }
        let mut state = self.state.borrow_mut();
        let lost_focus = std::mem::take(&mut state.lost_focus);
        let Some(focused) = state.focused.clone() else { return };
        let is_gone = !focused.element.is_connected() || focused.element.has_attribute("disabled");
        if is_gone || (lost_focus && !is_visible(&focused.element)) {
            state.focused = None;
            let return_to = state.return_to.take();
            let is_pointing = state.is_pointing;
            drop(state);
            // A clicker has left this text behind. A successor would show the class a focus ring.
            if focused.element.matches("h2, .guide-text") == Ok(true) && presentation::is_on() {
                return;
            }
            let next = focused.successor().or_else(|| return_to.and_then(Focused::itself_or_successor));
            let last = || page.get_element_by_id(FALLBACK_ID)?.dyn_into::<HtmlElement>().ok();
            next.or_else(last).inspect(|next| move_focus(next, is_pointing));
        } else if lost_focus {
            state.focused = None;
        }
    }
}

/// Focuses the successor of a control. After a click the successor gets no focus ring, with which an answer would look
/// chosen. The guide doesn't scroll to the successor, because the guide has just scrolled to its feedback.
fn move_focus(successor: &HtmlElement, is_pointing: bool) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(successor.matches(".is-told *") == Ok(true));
    if is_pointing {
        options.set_focus_visible(false);
    }
    // This cannot fail, because the element is focusable.
    let _ = successor.focus_with_options(&options);
}

impl FocusState {
    /// Notices a button that has given up the focus when the mouse went down.
    fn on_mouse_up(&mut self) {
        if let Some(focused) = &mut self.focused {
            focused.was_only_clicked = document().active_element().as_ref() != Some(&*focused.element);
        }
    }

    fn on_focus_in(&mut self, event: &Event) {
        let Some(element) = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok()) else {
            return;
        };
        let (now, before) =
            (Focused { was_pointed_at: self.is_pointing, ..Focused::new(element) }, self.focused.take());
        match (now.is_temporary(), before) {
            (true, Some(before)) if !before.is_temporary() && !before.was_only_clicked => {
                self.return_to = Some(before)
            }
            (false, _) => self.return_to = None,
            _ => {}
        }
        (self.focused, self.lost_focus) = (Some(now), false);
    }
}

impl Focused {
    fn new(element: HtmlElement) -> Focused {
        let mut ancestors = Vec::new();
        let mut next = element.parent_element();
        while let Some(ancestor) =
            next.filter(|ancestor| !ancestor.class_list().contains("app") && ancestor.tag_name() != "BODY")
        {
            // When a tool closes, the focus returns to what opened the tool.
            next = ancestor.parent_element().filter(|_| !is_tool(&ancestor));
            ancestors.push(ancestor);
        }
        Focused {
            name: label_of(&element),
            element,
            ancestors,
            was_only_clicked: false,
            was_pointed_at: false,
        }
    }

    /// Returns whether the focus should go back afterwards, as from a dialog or the command line.
    fn is_temporary(&self) -> bool {
        is_command_or_note_input(&self.element)
            || self.ancestors.iter().any(|ancestor| ancestor.tag_name() == "DIALOG" || is_tool(ancestor))
    }

    fn itself_or_successor(self) -> Option<HtmlElement> {
        if is_visible(&self.element) { Some(self.element) } else { self.successor() }
    }

    /// Finds a replacement in the nearest remaining ancestor: an element with the same label, or else the
    /// first focusable one.
    fn successor(&self) -> Option<HtmlElement> {
        let connected = self.ancestors.iter().filter(|ancestor| ancestor.is_connected());
        connected
            .filter_map(|ancestor| {
                let all = focusable_elements(ancestor);
                let same = all.iter().find(|other| label_of(other) == self.name);
                same.or(all.first()).cloned()
            })
            .next()
    }
}

fn is_tool(element: &Element) -> bool {
    element.has_attribute("data-tool")
}

fn is_command_or_note_input(element: &Element) -> bool {
    [COMMAND_LINE_ID, NOTE_FIELD_ID].contains(&element.id().as_str())
}

fn focusable_elements(within: &Element) -> Vec<HtmlElement> {
    let Ok(all) = within.query_selector_all(FOCUSABLE) else { return Vec::new() };
    let all = (0..all.length()).filter_map(|index| all.item(index)?.dyn_into::<HtmlElement>().ok());
    all.filter(is_visible).collect()
}

fn is_visible(element: &HtmlElement) -> bool {
    element.is_connected() && element.get_bounding_client_rect().width() > 0.0
}

fn label_of(element: &Element) -> String {
    element.get_attribute("aria-label").or_else(|| element.text_content()).unwrap_or_default()
}
