//! Marks the page while it is enlarged by a pinch. The stylesheet then leaves a finger's drag to the browser.

use gloo_events::EventListener;
use js_sys::Reflect;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::EventTarget;

use crate::ui::browser::globals::{document, window};

/// After a pinch back to the normal size, the scale may stay slightly above 1.
const MIN_ZOOMED_SCALE: f64 = 1.02;

/// Keeps the attribute `data-zoomed` of the root element up to date. Only the top window knows the zoom. Returns `None`
/// if that window belongs to another site, where `<raft-cluster>` sends the zoom instead.
pub(super) fn listen() -> Option<EventListener> {
    let top = window().top().ok()??;
    let viewport: EventTarget =
        Reflect::get(&top, &"visualViewport".into()).ok().filter(JsValue::is_object)?.unchecked_into();
    mark_page(&viewport);
    Some(EventListener::new(&viewport.clone(), "resize", move |_| mark_page(&viewport)))
}

/// Marks the page by the `scale` of a viewport, or of a message about one.
pub(super) fn mark_page(viewport: &JsValue) {
    let scale = Reflect::get(viewport, &"scale".into()).ok().and_then(|scale| scale.as_f64());
    if let Some(root) = document().document_element() {
        let _ = root.toggle_attribute_with_force("data-zoomed", scale >= Some(MIN_ZOOMED_SCALE));
    }
}
