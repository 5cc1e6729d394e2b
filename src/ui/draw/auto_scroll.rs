//! Auto-scrolling: keeps the end of a growing box in view unless the reader has scrolled away.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::ui::draw::measure::use_size;
use crate::ui::draw::motion::AnimatedStyle;

/// What to attach to an element to make it auto-scroll.
pub struct AutoScroll {
    pub node: NodeRef,
    pub onscroll: Callback<Event>,
    /// Scrolls to the end even if the reader has scrolled away.
    pub(crate) return_to_end: Callback<()>,
}

/// The scroll state of a box.
#[derive(Default)]
struct ScrollState {
    /// Whether the reader has scrolled away from the end.
    is_scrolled_away: bool,
    /// The position after the last automatic scroll, in pixels; `None` while the box is hidden.
    position: Option<i32>,
}

impl ScrollState {
    /// Scrolls to the end unless the reader has scrolled away.
    fn auto_scroll(&mut self, element: &Element) {
        // When old content goes, the browser's anchoring scrolls the box, which would look like the reader's doing.
        let anchoring = if self.is_scrolled_away { "auto" } else { "none" };
        AnimatedStyle::new(element.clone(), "overflow-anchor").set(anchoring.into());
        if !self.is_scrolled_away {
            go_to_end(element);
        }
        self.position = Some(element.scroll_top());
    }

    /// Forgets where the reader has scrolled to, and scrolls to the end.
    fn return_to_end(&mut self, element: &Element) {
        self.is_scrolled_away = false;
        if is_shown(element) {
            element.set_scroll_top(0);
            self.auto_scroll(element);
        }
    }

    /// Handles a scroll event. Ignores those caused by auto-scrolling or by hiding the box.
    fn on_scroll(&mut self, element: &Element) {
        if self.position.is_some_and(|position| self.is_scrolled_away || position != element.scroll_top()) {
            self.is_scrolled_away = !is_at_end(element);
        }
    }
}

/// Scrolls a box to its end when `content` changes.
#[hook]
pub fn use_auto_scroll<T: PartialEq + 'static>(content: T) -> AutoScroll {
    let reader = use_mut_ref(ScrollState::default);
    let node = use_scroll_on_resize(reader.clone());
    let onscroll = {
        let (node, reader) = (node.clone(), reader.clone());
        Callback::from(move |_: Event| {
            if let Some(element) = node.cast::<Element>().filter(is_shown) {
                reader.borrow_mut().on_scroll(&element);
            }
        })
    };
    let return_to_end = {
        let (node, reader) = (node.clone(), reader.clone());
        Callback::from(move |()| {
            if let Some(element) = node.cast::<Element>() {
                reader.borrow_mut().return_to_end(&element);
            }
        })
    };
    let target = node.clone();
    use_effect_with(content, move |_| {
        if let Some(element) = target.cast::<Element>().filter(is_shown) {
            reader.borrow_mut().auto_scroll(&element);
        }
    });
    AutoScroll { node, onscroll, return_to_end }
}

/// Keeps a box at its end when it is resized.
#[hook]
fn use_scroll_on_resize(reader: Rc<RefCell<ScrollState>>) -> NodeRef {
    let own = use_mut_ref(NodeRef::default);
    let there = own.clone();
    let node = use_size(Callback::from(move |_| {
        let Some(element) = there.borrow().cast::<Element>().filter(is_shown) else {
            reader.borrow_mut().position = None;
            return;
        };
        reader.borrow_mut().auto_scroll(&element);
    }));
    own.replace(node.clone());
    node
}

fn is_shown(element: &Element) -> bool {
    element.client_width() > 0
}

fn is_at_end(element: &Element) -> bool {
    element.scroll_top() + element.client_height() + 8 >= content_end(element)
}

/// Never scrolls up, because the reader may be in the middle of a long help text.
fn go_to_end(element: &Element) {
    element.set_scroll_top(element.scroll_top().max(content_end(element) - element.client_height()));
}

/// Returns the bottom of the content. A long text that is marked `data-beginning` is shown from there.
fn content_end(element: &Element) -> i32 {
    let top = |element: &Element| element.get_bounding_client_rect().top() as i32;
    let text = element.query_selector("[data-beginning]").ok().flatten();
    let begins = text.map(|text| element.scroll_top() + top(&text) - top(element));
    let whole = element.scroll_height();
    begins.map_or(whole, |begins| whole.min(begins + element.client_height()))
}

/// Scrolls the row with this id into view.
pub fn scroll_into_view(id: &str) {
    let row = web_sys::window().and_then(|window| window.document()?.get_element_by_id(id));
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    row.into_iter().for_each(|row| row.scroll_into_view_with_scroll_into_view_options(&options));
}
