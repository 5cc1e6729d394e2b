//! Restores the keyboard focus when the focused element disappears, for example when a dialog closes.
//!
//! The focus moves to a nearby element, with the same label if possible, so that keyboard users do not have
//! to start again at the top of the page.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement};

use crate::ui::base::ids::{COMMAND, NOTE};
use crate::ui::browser::document;

/// CSS selector for focusable elements.
const FOCUSABLE: &str = "button:not(:disabled), a[href], input:not(:disabled), select:not(:disabled), \
                         textarea:not(:disabled), summary, [tabindex='0']";
/// Id of the element that gets the focus if no nearby one is left.
const LAST_RESORT: &str = "play";

/// The last focused element and its position in the DOM.
#[derive(Clone)]
struct Held {
    element: HtmlElement,
    name: String,
    /// Innermost first.
    around: Vec<Element>,
}

#[derive(Default)]
struct Known {
    held: Option<Held>,
    /// The element that was focused before a dialog, the command line or the note field.
    outside: Option<Held>,
    /// Whether `focusout` has fired, because the user left the element or it was removed.
    is_left: bool,
}

/// Tracks the focus so that it can be restored.
pub struct Keeper {
    known: Rc<RefCell<Known>>,
    _listeners: [EventListener; 3],
}

impl Keeper {
    /// Starts listening for focus changes.
    pub fn new() -> Keeper {
        let known = Rc::<RefCell<Known>>::default();
        let window = web_sys::window().expect("the page has a window");
        let hear = |name: &'static str, deed: fn(&mut Known, &Event)| {
            let known = known.clone();
            EventListener::new(&window, name, move |event| {
                // Ignore the focus events that we cause while restoring the focus.
                if let Ok(mut known) = known.try_borrow_mut() {
                    deed(&mut known, event);
                }
            })
        };
        let listeners = [
            hear("focusin", |known, event| known.enter(event)),
            hear("focusout", |known, _| known.is_left = true),
            // A click moves the focus on purpose, so do not restore it.
            hear("pointerdown", |known, _| known.held = None),
        ];
        Keeper { known, _listeners: listeners }
    }

    /// Returns the focus from the command line or the note field to where it was before.
    pub fn leave_line(&self) {
        let line = document().active_element().filter(is_line);
        let Some(line) = line.and_then(|line| line.dyn_into::<HtmlElement>().ok()) else { return };
        let before = self.known.borrow_mut().outside.take();
        // Neither call fails for an element in the document.
        let _ = match before.and_then(Held::itself_or_successor) {
            Some(before) => before.focus(),
            None => line.blur(),
        };
    }

    /// Focuses a nearby element if the focused one was removed, disabled or hidden.
    pub fn mend(&self) {
        let page = document();
        if page.active_element().is_some_and(|active| active.tag_name() != "BODY") {
            return;
        }
        let mut known = self.known.borrow_mut();
        let is_left = std::mem::take(&mut known.is_left);
        let Some(held) = known.held.clone() else { return };
        let is_gone = !held.element.is_connected() || held.element.has_attribute("disabled");
        if is_gone || (is_left && !is_seen(&held.element)) {
            known.held = None;
            let outside = known.outside.take();
            drop(known);
            let next = held.successor().or_else(|| outside.and_then(Held::itself_or_successor));
            let last = || page.get_element_by_id(LAST_RESORT)?.dyn_into::<HtmlElement>().ok();
            // This cannot fail, because the element is focusable.
            let _ = next.or_else(last).map(|next| next.focus());
        } else if is_left {
            known.held = None;
        }
    }
}

impl Known {
    fn enter(&mut self, event: &Event) {
        let Some(element) = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok()) else {
            return;
        };
        let (now, before) = (Held::new(element), self.held.take());
        match (now.is_aside(), before) {
            (true, Some(before)) if !before.is_aside() => self.outside = Some(before),
            (false, _) => self.outside = None,
            _ => {}
        }
        (self.held, self.is_left) = (Some(now), false);
    }
}

impl Held {
    fn new(element: HtmlElement) -> Held {
        let mut around = Vec::new();
        let mut next = element.parent_element();
        while let Some(one) = next.filter(|one| !one.class_list().contains("app") && one.tag_name() != "BODY")
        {
            next = one.parent_element();
            around.push(one);
        }
        Held { name: name(&element), element, around }
    }

    /// Returns whether the focus should go back afterwards, as from a dialog or the command line.
    fn is_aside(&self) -> bool {
        is_line(&self.element) || self.around.iter().any(|one| one.tag_name() == "DIALOG")
    }

    fn itself_or_successor(self) -> Option<HtmlElement> {
        if is_seen(&self.element) { Some(self.element) } else { self.successor() }
    }

    /// Finds a replacement in the nearest remaining ancestor: an element with the same label, or else the
    /// first focusable one.
    fn successor(&self) -> Option<HtmlElement> {
        let there = self.around.iter().filter(|one| one.is_connected());
        there
            .filter_map(|one| {
                let all = focusable(one);
                let same = all.iter().find(|other| name(other) == self.name);
                same.or(all.first()).cloned()
            })
            .next()
    }
}

fn is_line(element: &Element) -> bool {
    [COMMAND, NOTE].contains(&element.id().as_str())
}

fn focusable(within: &Element) -> Vec<HtmlElement> {
    let Ok(all) = within.query_selector_all(FOCUSABLE) else { return Vec::new() };
    let all = (0..all.length()).filter_map(|place| all.item(place)?.dyn_into::<HtmlElement>().ok());
    all.filter(is_seen).collect()
}

fn is_seen(element: &HtmlElement) -> bool {
    element.is_connected() && element.get_bounding_client_rect().width() > 0.0
}

fn name(element: &Element) -> String {
    element.get_attribute("aria-label").or_else(|| element.text_content()).unwrap_or_default()
}
