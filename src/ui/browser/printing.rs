//! Prepares the document for printing a handout.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, HtmlImageElement};

use crate::ui::browser::{document, window};

const THEME_ATTRIBUTE: &str = "data-theme";

/// Gives the page the light theme until it is dropped. A ring is copied with the page's colours, and paper is white.
pub(crate) struct LightTheme {
    before: String,
}

impl LightTheme {
    pub fn begin() -> LightTheme {
        let before = document().document_element().and_then(|root| root.get_attribute(THEME_ATTRIBUTE));
        set_theme("light");
        LightTheme { before: before.unwrap_or_default() }
    }
}

impl Drop for LightTheme {
    fn drop(&mut self) {
        set_theme(&self.before);
    }
}

fn set_theme(name: &str) {
    // This fails only for an invalid attribute name.
    let _ = document().document_element().map(|root| root.set_attribute(THEME_ATTRIBUTE, name));
}

/// Chooses whether the printer gets the handout or the page.
pub(crate) fn show_only_handout(is_shown: bool) {
    // This fails only for an invalid class name.
    let _ = document()
        .document_element()
        .map(|root| root.class_list().toggle_with_force("has-handout", is_shown));
}

/// Opens the browser's dialog for printing, once the pictures in an element have loaded.
pub(crate) async fn print_when_loaded(handout: Element) {
    let pictures = handout.get_elements_by_tag_name("img");
    for picture in (0..pictures.length()).filter_map(|nth| pictures.item(nth)) {
        // A browser may decline to keep many pictures decoded. They have loaded all the same.
        let _ = JsFuture::from(picture.unchecked_into::<HtmlImageElement>().decode()).await;
    }
    if handout.is_connected() {
        // A sandboxed frame ignores the call, and the status says what to do then.
        let _ = window().print();
    }
}
