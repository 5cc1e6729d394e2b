//! Fetches the site's files and reads files that the user picked.

use js_sys::{Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, Response};

use crate::script::decode::{Decoded, decode_or_guess};
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::words::language::phrase;

/// Fetches a URL.
///
/// # Errors
///
/// If the request fails or the response has an error status.
pub async fn fetch(address: &str) -> Result<Response, String> {
    let window = web_sys::window().ok_or("there is no page")?;
    read_status(window.fetch_with_str(address)).await
}

/// Fetches a file of the site as text. `boot.js` repeats a request that fails or hangs, and says so.
///
/// # Errors
///
/// As for [`fetch_text`], after the last attempt.
pub(crate) async fn download_text(address: &str) -> Result<String, String> {
    const MAX_ATTEMPTS: u32 = 3;
    let download = Reflect::get(&js_sys::global(), &"download".into()).and_then(JsCast::dyn_into::<Function>);
    match download.and_then(|download| download.call2(&JsValue::NULL, &address.into(), &MAX_ATTEMPTS.into()))
    {
        Ok(answer) => read_text(read_status(answer.unchecked_into()).await?).await,
        Err(_) => fetch_text(address).await,
    }
}

async fn read_status(answer: Promise) -> Result<Response, String> {
    let response: Response = JsFuture::from(answer).await.map_err(network_error)?.unchecked_into();
    if response.ok() { Ok(response) } else { Err(format!("the server returned {}", response.status())) }
}

/// Fetches a URL as text.
///
/// # Errors
///
/// As for [`fetch`], or if the connection is lost.
pub async fn fetch_text(address: &str) -> Result<String, String> {
    read_text(fetch(address).await?).await
}

async fn read_text(response: Response) -> Result<String, String> {
    let text = response.text().map_err(network_error)?;
    JsFuture::from(text)
        .await
        .map_err(network_error)?
        .as_string()
        .ok_or_else(|| phrase!("link.no_text").text().into())
}

fn network_error(_: JsValue) -> String {
    "the server can't be reached".into()
}

/// Reads a file as text.
///
/// # Errors
///
/// If the file is too large or binary, or the browser cannot read it, for example because it has been moved.
pub async fn read(file: &File) -> Result<String, String> {
    read_with_notice(file).await.map(|decoded| decoded.text)
}

/// Works like [`read`], and also reports a guessed encoding.
pub(crate) async fn read_with_notice(file: &File) -> Result<Decoded, String> {
    if file.size() > MAX_SCRIPT_BYTES as f64 {
        return Err(format!("it is larger than {} MB", MAX_SCRIPT_BYTES >> 20));
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| phrase!("link.unreadable").text())?;
    let bytes = Uint8Array::new(&buffer).to_vec();
    decode_or_guess(bytes).map_err(|_| phrase!("open.no_text").to_string())
}
