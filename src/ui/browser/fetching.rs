//! Fetches the site's files and reads files that the user picked.

use js_sys::{Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, Response, TextDecoder, TextDecoderOptions};

use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::plain_text::accept_decoded;
use crate::words::language::phrase;

/// Returns the address of one of the site's files, which is another one inside the one file. Everything that the page loads
/// needs it. `public/start.js` does the work, and is missing only in tests.
pub(crate) fn locate(path: &str) -> String {
    let locate = Reflect::get(&js_sys::global(), &"locate".into()).and_then(JsCast::dyn_into::<Function>);
    let address = locate.and_then(|locate| locate.call1(&JsValue::NULL, &path.into()));
    address.ok().and_then(|address| address.as_string()).unwrap_or_else(|| path.into())
}

/// Fetches a URL.
///
/// # Errors
///
/// If the request fails or the response has an error status.
pub async fn fetch(address: &str) -> Result<Response, String> {
    let window = web_sys::window().ok_or("there is no page")?;
    read_status(window.fetch_with_str(&locate(address))).await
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
    if response.ok() {
        Ok(response)
    } else {
        Err(phrase!("message.server_returned", n = u32::from(response.status())).to_string())
    }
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
    phrase!("message.server_cant").to_string()
}

/// Reads a file as text.
///
/// # Errors
///
/// If the file is too large or no text, or the browser cannot read it, for example because it has been moved.
pub async fn read(file: &File) -> Result<String, String> {
    if file.size() > MAX_SCRIPT_BYTES as f64 {
        return Err(format!("it is larger than {} MB", MAX_SCRIPT_BYTES >> 20));
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| phrase!("link.unreadable").text())?;
    let (text, is_damaged) = decode(&Uint8Array::new(&buffer).to_vec());
    accept_decoded(&text, is_damaged).map_err(|why| describe_damage(&file.name(), why.line))
}

/// Decodes UTF-8, or UTF-16 with its byte order mark. Also returns whether invalid bytes were replaced.
///
/// `FileReader.readAsText` would look at the mark by itself, but it never reports invalid bytes. A `TextDecoder` does if
/// it is `fatal`, and then returns no text, so a damaged file is decoded again to show where the damage is.
pub fn decode(bytes: &[u8]) -> (String, bool) {
    let encoding = match bytes {
        [0xff, 0xfe, ..] => "utf-16le",
        [0xfe, 0xff, ..] => "utf-16be",
        _ => "utf-8",
    };
    let run_decoder = |is_fatal| {
        let options = TextDecoderOptions::new();
        options.set_fatal(is_fatal);
        TextDecoder::new_with_label_and_options(encoding, &options)?.decode_with_u8_array(bytes)
    };
    match run_decoder(true) {
        Ok(text) => (text, false),
        Err(_) => (run_decoder(false).unwrap_or_default(), true),
    }
}

/// Says that a file is damaged or has another encoding, and what to do.
pub(crate) fn describe_damage(name: &str, line: usize) -> String {
    phrase!("open.not_utf8", name = name, n = line).to_string()
}
