//! Auto-scrolling: keeps the end of a growing box in view unless the reader has scrolled away.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::ui::draw::measure::use_size;
use crate::ui::draw::motion::AnimatedStyle;

/// The direction in which a box grows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    /// Columns are added at the right.
    Right,
    /// Lines are added at the bottom.
    Down,
}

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
    fn auto_scroll(&mut self, axis: Axis, element: &Element) {
        // When old content goes, the browser's anchoring scrolls the box, which would look like the reader's doing.
        let anchoring = if self.is_scrolled_away { "auto" } else { "none" };
        AnimatedStyle::new(element.clone(), "overflow-anchor").set(anchoring.into());
        if !self.is_scrolled_away {
            go_to_end(axis, element);
        }
        self.position = Some(scroll_position(axis, element));
    }

    /// Forgets where the reader has scrolled to, and scrolls to the end.
    fn return_to_end(&mut self, axis: Axis, element: &Element) {
        self.is_scrolled_away = false;
        if is_shown(element) {
            element.set_scroll_top(0);
            self.auto_scroll(axis, element);
        }
    }

    /// Handles a scroll event. Ignores those caused by auto-scrolling or by hiding the box.
    fn on_scroll(&mut self, axis: Axis, element: &Element) {
        if self
            .position
            .is_some_and(|position| self.is_scrolled_away || position != scroll_position(axis, element))
        {
            self.is_scrolled_away = !is_at_end(axis, element);
        }
    }
}

/// Scrolls a box to its end when `content` changes. After each scroll or resize, `on_scrolled` receives the box and
/// whether it is at its end.
#[hook]
pub fn use_auto_scroll<T: PartialEq + 'static>(
    axis: Axis,
    content: T,
    on_scrolled: Callback<(Element, bool)>,
) -> AutoScroll {
    let reader = use_mut_ref(ScrollState::default);
    let node = use_scroll_on_resize(axis, reader.clone(), on_scrolled.clone());
    let onscroll = {
        let (node, reader) = (node.clone(), reader.clone());
        Callback::from(move |_: Event| {
            if let Some(element) = node.cast::<Element>().filter(is_shown) {
                reader.borrow_mut().on_scroll(axis, &element);
                let at_end = !reader.borrow().is_scrolled_away;
                on_scrolled.emit((element, at_end));
            }
        })
    };
    let return_to_end = {
        let (node, reader) = (node.clone(), reader.clone());
        Callback::from(move |()| {
            if let Some(element) = node.cast::<Element>() {
                reader.borrow_mut().return_to_end(axis, &element);
            }
        })
    };
    let target = node.clone();
    use_effect_with(content, move |_| {
        if let Some(element) = target.cast::<Element>().filter(is_shown) {
            reader.borrow_mut().auto_scroll(axis, &element);
        }
    });
    AutoScroll { node, onscroll, return_to_end }
}

/// Keeps a box at its end when it is resized.
#[hook]
fn use_scroll_on_resize(
    axis: Axis,
    reader: Rc<RefCell<ScrollState>>,
    on_scrolled: Callback<(Element, bool)>,
) -> NodeRef {
    let own = use_mut_ref(NodeRef::default);
    let there = own.clone();
    let node = use_size(Callback::from(move |_| {
        let Some(element) = there.borrow().cast::<Element>().filter(is_shown) else {
            reader.borrow_mut().position = None;
            return;
        };
        reader.borrow_mut().auto_scroll(axis, &element);
        let at_end = !reader.borrow().is_scrolled_away;
        on_scrolled.emit((element, at_end));
    }));
    own.replace(node.clone());
    node
}

fn is_shown(element: &Element) -> bool {
    element.client_width() > 0
}

fn scroll_position(axis: Axis, element: &Element) -> i32 {
    match axis {
        Axis::Right => element.scroll_left(),
        Axis::Down => element.scroll_top(),
    }
}

fn is_at_end(axis: Axis, element: &Element) -> bool {
    let seen = match axis {
        Axis::Right => element.client_width(),
        Axis::Down => element.client_height(),
    };
    scroll_position(axis, element) + seen + 8 >= content_end(axis, element)
}

fn go_to_end(axis: Axis, element: &Element) {
    match axis {
        Axis::Right => element.set_scroll_left(content_end(axis, element) - element.client_width()),
        // Never scroll up, because the reader may be in the middle of a long help text.
        Axis::Down => element
            .set_scroll_top(element.scroll_top().max(content_end(axis, element) - element.client_height())),
    }
}

/// Returns the end of the content: the column marked `data-end`, or the bottom. A long text that is marked
/// `data-beginning` is shown from there.
fn content_end(axis: Axis, element: &Element) -> i32 {
    let marked = || element.query_selector("[data-end]").ok()??.dyn_into::<HtmlElement>().ok();
    match axis {
        Axis::Right => {
            let whole = element.scroll_width();
            // Offsets are relative to another element and can exceed the scroll width.
            marked().map_or(whole, |end| whole.min(end.offset_left() + end.offset_width()))
        }
        Axis::Down => {
            let top = |element: &Element| element.get_bounding_client_rect().top() as i32;
            let text = element.query_selector("[data-beginning]").ok().flatten();
            let begins = text.map(|text| element.scroll_top() + top(&text) - top(element));
            let whole = element.scroll_height();
            begins.map_or(whole, |begins| whole.min(begins + element.client_height()))
        }
    }
}

/// Scrolls the row with this id into view.
pub fn scroll_into_view(id: &str) {
    let row = web_sys::window().and_then(|window| window.document()?.get_element_by_id(id));
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    row.into_iter().for_each(|row| row.scroll_into_view_with_scroll_into_view_options(&options));
}
