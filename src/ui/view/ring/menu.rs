//! Handles a right click on the ring, and the keyboard's menu key.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::ui::view::ring::Props;
use crate::ui::view::ring::scene::Scene;
use crate::ui::view::ring::touch::selection_under;

/// Selects what is under the pointer, and keeps the browser's menu closed. The event then bubbles to the page, which
/// shows all actions of the selection.
pub(super) fn on_context_menu(props: &Props, scene: &Rc<Scene>) -> Callback<MouseEvent> {
    let select = props.select.clone();
    let scene = scene.clone();
    Callback::from(move |event: MouseEvent| {
        let target = event.target_dyn_into::<Element>();
        if let Some(selection) = target.and_then(|target| selection_under(&target, &scene.links)) {
            event.prevent_default();
            select.emit(Some(selection));
        }
    })
}
