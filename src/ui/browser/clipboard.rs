//! Copies text to the clipboard. Over plain HTTP the Clipboard API is missing, so the fallback copies from a
//! temporary text field.

use js_sys::Reflect;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlDocument, HtmlElement, HtmlTextAreaElement};

use crate::ui::browser::document;

/// Copies `text` and reports whether the browser allowed it.
pub fn copy(text: &str, report: impl FnOnce(bool) + 'static) {
    let navigator = web_sys::window().map(|window| window.navigator());
    let clipboard = navigator.filter(|navigator| {
        Reflect::get(navigator, &"clipboard".into()).is_ok_and(|clipboard| clipboard.is_object())
    });
    let Some(navigator) = clipboard else { return report(copy_from_a_field(text).is_some()) };
    let written = navigator.clipboard().write_text(text);
    let text = text.to_owned();
    spawn_local(async move {
        // The fallback also works in an iframe that has no clipboard permission.
        report(JsFuture::from(written).await.is_ok() || copy_from_a_field(&text).is_some());
    });
}

/// Selects the text in a field and copies that. `None` if the browser refuses.
fn copy_from_a_field(text: &str) -> Option<()> {
    let page = document();
    let field: HtmlTextAreaElement = page.create_element("textarea").ok()?.dyn_into().ok()?;
    field.set_value(text);
    // While a dialog is open, nothing outside it can be selected.
    let dialog = page.query_selector("dialog[open]").ok().flatten();
    let parent = dialog.or_else(|| page.body().map(Into::into))?;
    parent.append_child(&field).ok()?;
    let focused = page.active_element().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    field.select();
    let done = page.dyn_ref::<HtmlDocument>()?.exec_command("copy");
    if let Some(focused) = focused {
        // This cannot fail, because the element has just had the focus.
        let _ = focused.focus();
    }
    field.remove();
    done.ok().filter(|done| *done).map(|_| ())
}
