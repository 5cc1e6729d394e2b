//! Copies text or a picture to the clipboard. Over plain HTTP the Clipboard API is missing, so text is then copied from a
//! temporary text field.

use js_sys::{Array, Function, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlDocument, HtmlElement, HtmlTextAreaElement};

use crate::ui::browser::globals::document;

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

/// Copies the blob that `png` resolves to, and reports whether the browser allowed it. Safari allows that only during the
/// press, before the picture is ready, and so the clipboard gets a promise.
pub fn copy_png(png: &Promise, report: impl FnOnce(bool) + 'static) {
    let written = write_png(png);
    spawn_local(async move {
        report(match written {
            Ok(written) => JsFuture::from(written).await.is_ok(),
            Err(_) => false,
        });
    });
}

/// Fails where `ClipboardItem` is missing: over plain HTTP, and before Firefox 127.
fn write_png(png: &Promise) -> Result<Promise, JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let constructor: Function = Reflect::get(&window, &"ClipboardItem".into())?.dyn_into()?;
    let content = Object::new();
    Reflect::set(&content, &"image/png".into(), png)?;
    let item = Reflect::construct(&constructor, &Array::of1(&content))?;
    Ok(window.navigator().clipboard().write(&Array::of1(&item)))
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
