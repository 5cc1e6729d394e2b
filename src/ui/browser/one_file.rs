//! Saves the page as one HTML file, with `public/pack.js`, and says whether the page runs from such a file.

use std::cell::Cell;

use js_sys::{Array, Function, JSON, Promise, Reflect, Uint8Array};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Worker;
use yew::Callback;

use crate::ui::browser::files;
use crate::ui::state::features::one_file::Contents;
use crate::ui::state::model::reply::Reply;
use crate::words::language::phrase;

const PACKER_PATH: &str = "pack.js";
/// Progress is reported in steps of this many percent, because a screen reader reads each one out.
const PROGRESS_STEP: u32 = 20;

/// Returns whether the page runs from a saved file, on a disk or on a host.
pub(crate) fn is_running() -> bool {
    read_property("id").is_ok()
}

/// Returns what stands for the site's folder in the keys of the storage, or `None` on a site.
pub(super) fn name_storage() -> Option<String> {
    read_property("storage").ok()?.as_string()
}

/// Starts the page's worker from the file.
pub(super) fn start_worker() -> Result<Worker, JsValue> {
    let start: Function = read_property("startWorker")?.dyn_into()?;
    Ok(start.call0(&JsValue::NULL)?.unchecked_into())
}

/// Returns something that `public/one-file.js` has left for the app. On a site, that fails.
fn read_property(name: &str) -> Result<JsValue, JsValue> {
    let file = Reflect::get(&js_sys::global(), &"oneFile".into())?;
    if file.is_undefined() { Err(file) } else { Reflect::get(&file, &name.into()) }
}

/// Packs a file and downloads it. Its progress and its outcome go to `reply`.
pub(crate) async fn save(contents: Contents, reply: Callback<Reply>) {
    let describe = |percent: u32| Reply::OneFile(phrase!("one_file.saving", percent = percent).to_string());
    let bytes = match pack(&contents, reply.reform(describe)).await {
        Ok(bytes) => bytes,
        Err(why) => return reply.emit(Reply::OneFile(why)),
    };
    let name = files::file_name(&contents.file_name());
    files::download_array(&name, &bytes);
    let saved = match contents.package.is_empty() {
        true => phrase!("one_file.saved", name = name),
        false => phrase!("platform.about", name = name),
    };
    reply.emit(Reply::OneFile(saved.to_string()));
}

/// Returns the bytes of a file. They stay outside the WebAssembly's memory, which never shrinks.
///
/// # Errors
///
/// A sentence that says why, for example that one of the page's files can't be loaded.
async fn pack(contents: &Contents, on_progress: Callback<u32>) -> Result<Uint8Array, String> {
    on_progress.emit(0);
    let reported = Cell::new(0);
    let report = Closure::<dyn Fn(JsValue)>::new(move |share: JsValue| {
        let percent = (share.as_f64().unwrap_or_default() * 100.0) as u32 / PROGRESS_STEP * PROGRESS_STEP;
        if reported.replace(percent) != percent {
            on_progress.emit(percent);
        }
    });
    // Texts and maps of texts always serialize.
    let contents =
        JSON::parse(&serde_json::to_string(contents).unwrap_or_default()).map_err(describe_failure)?;
    Ok(call_packer("pack", &Array::of2(&contents, report.as_ref())).await?.unchecked_into())
}

/// Returns the paths of the files that a plain file has.
///
/// # Errors
///
/// As for [`pack`].
pub(crate) async fn list_files() -> Result<Vec<String>, String> {
    let paths: Array = call_packer("listFiles", &Array::new()).await?.unchecked_into();
    Ok(paths.iter().filter_map(|path| path.as_string()).collect())
}

async fn call_packer(name: &str, arguments: &Array) -> Result<JsValue, String> {
    let packer = call_async(&js_sys::global(), "loadScript", &Array::of1(&PACKER_PATH.into())).await;
    let packer = packer.map_err(|_| describe_missing(PACKER_PATH))?;
    call_async(&packer, name, arguments).await.map_err(describe_failure)
}

async fn call_async(object: &JsValue, name: &str, arguments: &Array) -> Result<JsValue, JsValue> {
    let function: Function = Reflect::get(object, &name.into())?.dyn_into()?;
    JsFuture::from(Promise::resolve(&function.apply(object, arguments)?)).await
}

fn describe_failure(error: JsValue) -> String {
    let read = |name: &str| Reflect::get(&error, &name.into()).ok()?.as_string();
    match read("path") {
        Some(path) => describe_missing(&path),
        None => phrase!("one_file.failed", why = read("message").unwrap_or_default()).to_string(),
    }
}

fn describe_missing(path: &str) -> String {
    phrase!("one_file.missing", name = path).to_string()
}
