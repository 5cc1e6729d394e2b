//! Marks the page while it is enlarged by a pinch. The stylesheet then leaves a finger's drag to the browser.

use gloo_events::EventListener;
use js_sys::Reflect;
use wasm_bindgen::JsCast;
use web_sys::EventTarget;

use crate::ui::browser::{document, window};

/// After a pinch back to the normal size, the scale may stay slightly above 1.
const MIN_ZOOMED_SCALE: f64 = 1.02;

/// Keeps the attribute `data-zoomed` of the root element up to date. Returns `None` if the browser doesn't report its zoom.
pub(super) fn listen() -> Option<EventListener> {
    let viewport: EventTarget = Reflect::get(&window(), &"visualViewport".into()).ok()?.dyn_into().ok()?;
    mark_page(&viewport);
    Some(EventListener::new(&viewport.clone(), "resize", move |_| mark_page(&viewport)))
}

fn mark_page(viewport: &EventTarget) {
    let scale = Reflect::get(viewport, &"scale".into()).ok().and_then(|scale| scale.as_f64());
    if let Some(root) = document().document_element() {
        let _ = root.toggle_attribute_with_force("data-zoomed", scale >= Some(MIN_ZOOMED_SCALE));
    }
}
