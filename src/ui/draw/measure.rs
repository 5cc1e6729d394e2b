//! Observes the size of an element.

use std::cell::Cell;

use js_sys::Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver, ResizeObserverEntry};
use yew::prelude::*;

/// Reports the width and height of the referenced element, in CSS pixels, whenever they change.
#[hook]
pub fn use_size(on_resize: Callback<(f64, f64)>) -> NodeRef {
    let node = use_node_ref();
    let target = node.clone();
    use_effect_with((), move |()| {
        let watch = target.cast::<Element>().map(|element| Observer::new(&element, on_resize));
        move || drop(watch)
    });
    node
}

/// An observer that lives as long as its element is on the page.
struct Observer {
    observer: ResizeObserver,
    _report: Closure<dyn FnMut(Array)>,
}

impl Observer {
    /// Reports the first size at once, because the observer would take a frame.
    fn new(element: &Element, on_resize: Callback<(f64, f64)>) -> Observer {
        let size = element.get_bounding_client_rect();
        let last = Cell::new((size.width(), size.height()));
        if size.width() > 0.0 {
            on_resize.emit(last.get());
        }
        let report = Closure::new(move |entries: Array| {
            let entry: ResizeObserverEntry = entries.pop().unchecked_into();
            let size = entry.content_rect();
            let now = (size.width(), size.height());
            if last.replace(now) != now {
                on_resize.emit(now);
            }
        });
        let report: Closure<dyn FnMut(Array)> = report;
        let observer = ResizeObserver::new(report.as_ref().unchecked_ref()).expect("every browser has it");
        observer.observe(element);
        Observer { observer, _report: report }
    }
}

impl Drop for Observer {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
