//! Fits a presented step into its panel, because a clicker can't scroll.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::draw::measure::use_size;

/// The sizes that are tried, in per cent of the presenter view's type.
const SIZES: [u8; 8] = [115, 110, 105, 100, 95, 90, 85, 80];

/// Chooses the largest type at which the step fits, after each render and resize. Returns the panel's reference.
#[hook]
pub(crate) fn use_fitted_text() -> NodeRef {
    let size = use_state_eq(<(f64, f64)>::default);
    let panel = use_size(Callback::from(move |measured| size.set(measured)));
    let node = panel.clone();
    use_effect(move || fit(&node).unwrap_or_default());
    panel
}

/// Returns `None` if no step is presented.
fn fit(panel: &NodeRef) -> Option<()> {
    let body = panel
        .cast::<Element>()?
        .query_selector("[data-mode=present] .lesson-body:not(.lesson-list)")
        .ok()??;
    let style = body.unchecked_ref::<HtmlElement>().style();
    for size in SIZES {
        style.set_property("--fit", &format!("{size}%")).ok()?;
        if body.scroll_height() <= body.client_height() {
            break;
        }
    }
    Some(())
}
