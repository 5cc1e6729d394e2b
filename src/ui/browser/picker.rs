//! Native Open and Save dialogs through the File System Access API. It has no stable bindings yet, so its
//! functions are called by name.

use js_sys::{Array, Function, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

const SAVE_PICKER_METHOD: &str = "showSaveFilePicker";
const OPEN_PICKER_METHOD: &str = "showOpenFilePicker";

/// Returns whether the dialogs are available. They are not used in an iframe, where the browser may block
/// them.
pub fn is_supported() -> bool {
    let Some(window) = web_sys::window() else { return false };
    let is_framed = window.top().ok().flatten().is_none_or(|top| top != window);
    !is_framed && [SAVE_PICKER_METHOD, OPEN_PICKER_METHOD].iter().all(|name| method(&window, name).is_some())
}

fn method(object: &JsValue, name: &str) -> Option<Function> {
    Reflect::get(object, &name.into()).ok()?.dyn_into().ok()
}

/// Asks where to save `text` and writes it. Returns false if the user cancels.
///
/// # Errors
///
/// The browser's message, if saving fails.
pub async fn save(name: &str, text: String) -> Result<bool, String> {
    let result = async {
        let window: JsValue = web_sys::window().into();
        let options = Object::new();
        Reflect::set(&options, &"suggestedName".into(), &name.into())?;
        let file = call(&window, SAVE_PICKER_METHOD, &options).await?;
        let stream = call(&file, "createWritable", &JsValue::UNDEFINED).await?;
        call(&stream, "write", &text.into()).await?;
        call(&stream, "close", &JsValue::UNDEFINED).await
    };
    ignore_cancel(result.await).map(|saved| saved.is_some())
}

/// Asks for a file to open. Returns `None` if the user cancels.
///
/// # Errors
///
/// The browser's message, if opening fails.
pub async fn open() -> Result<Option<File>, String> {
    let result = async {
        let window: JsValue = web_sys::window().into();
        let handles: Array = call(&window, OPEN_PICKER_METHOD, &JsValue::UNDEFINED).await?.dyn_into()?;
        call(&handles.get(0), "getFile", &JsValue::UNDEFINED).await
    };
    Ok(ignore_cancel(result.await)?.and_then(|file| file.dyn_into().ok()))
}

/// Maps a cancelled dialog to `Ok(None)` and any other error to its message.
fn ignore_cancel(result: Result<JsValue, JsValue>) -> Result<Option<JsValue>, String> {
    result.map(Some).or_else(|error| {
        let property =
            |name: &str| Reflect::get(&error, &name.into()).ok().and_then(|property| property.as_string());
        if property("name").as_deref() == Some("AbortError") {
            Ok(None)
        } else {
            Err(property("message").unwrap_or_default())
        }
    })
}

async fn call(object: &JsValue, name: &str, argument: &JsValue) -> Result<JsValue, JsValue> {
    let function = method(object, name).ok_or(JsValue::UNDEFINED)?;
    JsFuture::from(Promise::from(function.call1(object, argument)?)).await
}
