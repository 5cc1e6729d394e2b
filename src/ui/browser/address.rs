//! Decides which changes of the address get an entry in the browser's history.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlElement, MouseEvent};

use crate::ui::browser::{current_fragment, is_within, window, with_element};
use crate::ui::state::lesson::link::Link;

/// Adds an entry to the browser's history, unless the address has this fragment already.
pub(super) fn push(fragment: &str) {
    if current_fragment() != fragment {
        // A sandboxed iframe may refuse, which is harmless.
        let _ = window()
            .history()
            .and_then(|history| history.push_state_with_url(&JsValue::NULL, "", Some(fragment)));
    }
}

/// Opens a link without a new entry if it skips the header, leads to a step of the open lesson, or is in an embed.
pub(super) fn on_click(event: &Event) {
    let Some(fragment) = clicked_fragment(event) else { return };
    let lessons = Link::read(&fragment).zip(Link::read(&current_fragment()));
    if is_within(event, "a.skip") {
        event.prevent_default();
        with_element(&fragment[1..], HtmlElement::focus);
    } else if lessons.is_some_and(|(to, open)| to.file == open.file) || is_within(event, ".app.embedded") {
        event.prevent_default();
        // A page may always go to one of its own fragments.
        let _ = window().location().replace(&fragment);
    }
}

/// Returns the fragment to which a click takes this tab; `None` if the click does anything else.
fn clicked_fragment(event: &Event) -> Option<String> {
    let click = event.dyn_ref::<MouseEvent>()?;
    if click.default_prevented()
        || click.ctrl_key()
        || click.meta_key()
        || click.shift_key()
        || click.alt_key()
    {
        return None;
    }
    let target = click.target()?.dyn_into::<Element>().ok()?;
    target.closest("a[href^='#']:not([target])").ok()??.get_attribute("href")
}
