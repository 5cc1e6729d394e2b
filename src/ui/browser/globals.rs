//! The page's window and document. A module that needs nothing else of the browser layer stays out of its import cycle.

use web_sys::{Document, Window};

pub(crate) fn window() -> Window {
    web_sys::window().expect("the page has a window")
}

pub(crate) fn document() -> Document {
    window().document().expect("the window has a page")
}
