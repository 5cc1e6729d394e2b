//! Reads the message log of another Raft from a file or from `raftarium open`. It is never sent or stored anywhere.

use js_sys::{JSON, Promise, Uint8Array};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, HtmlDialogElement};
use yew::Callback;

use crate::log_file::{self, SERVED_LOG_PATH, SERVED_LOG_PREFIX};
use crate::ui::browser::{current_fragment, document, fetching, one_file};
use crate::ui::state::model::action::{OpenAction, PageAction, TimeAction};
use crate::ui::state::model::msg::Msg;
use crate::words::language::phrase;

#[wasm_bindgen]
extern "C" {
    /// The module that `crates/viewer` becomes.
    type Judge;
    fn import(url: &str) -> Promise;
    /// Loads the module's WebAssembly, unless it has loaded.
    #[wasm_bindgen(method, js_name = default)]
    fn start(judge: &Judge, options: &JsValue) -> Promise;
    #[wasm_bindgen(method, catch)]
    fn open(judge: &Judge, name: &str, file: &Uint8Array) -> Result<JsValue, JsValue>;
}

/// Opens the log that the address names, if any.
pub(crate) fn open_from_address(send: &Callback<Msg>) {
    if let Some(name) = current_fragment().strip_prefix(SERVED_LOG_PREFIX) {
        open_served(name, send.clone());
    }
}

fn open_served(name: &str, send: Callback<Msg>) {
    let name = percent_encoding::percent_decode_str(name).decode_utf8_lossy().into_owned();
    spawn_local(async move {
        let blob =
            async { JsFuture::from(fetching::fetch(SERVED_LOG_PATH).await.ok()?.blob().ok()?).await.ok() };
        match blob.await {
            Some(blob) => open(name, blob.unchecked_ref(), &send).await,
            None => refuse(
                name,
                "it is shown only while `raftarium open` serves it; drop the file here instead",
                &send,
            ),
        }
    });
}

async fn read(blob: &Blob) -> Option<Uint8Array> {
    Some(Uint8Array::new(&JsFuture::from(blob.array_buffer()).await.ok()?))
}

/// Closes the log that is open, which would hide whatever is opened next, and why that failed.
pub(crate) fn close() {
    let dialog = document().query_selector(".message-log").ok().flatten();
    dialog.iter().for_each(|dialog| dialog.unchecked_ref::<HtmlDialogElement>().close());
}

/// Whether a file is meant as a message log.
pub(crate) async fn is_log(name: &str, file: &Blob) -> bool {
    let Ok(head) = file.slice_with_i32_and_i32(0, log_file::SNIFFED_BYTES as i32) else { return false };
    log_file::is_log(name, &read(&head).await.map(|head| head.to_vec()).unwrap_or_default(), fetching::decode)
}

/// Judges a log and shows it, or says why not.
pub(crate) async fn open(name: String, file: &Blob, send: &Callback<Msg>) {
    match show(&name, file).await {
        Ok(()) => {
            if document().query_selector(".app:not(.paused)").is_ok_and(|playing| playing.is_some()) {
                send.emit(TimeAction::PlayOrPause.into());
            }
            send.emit(PageAction::CloseDialog.into());
        }
        Err(why) => refuse(name, &why, send),
    }
}

async fn show(name: &str, file: &Blob) -> Result<(), String> {
    if one_file::is_running() {
        return Err(phrase!("handout.no_judge").to_string());
    }
    if file.size() > log_file::MAX_PAGE_BYTES as f64 {
        return Err(log_file::Refusal::larger_than(log_file::MAX_PAGE_BYTES).into_clause());
    }
    let bytes = read(file).await.ok_or("it can't be read by the browser")?;
    let judge =
        load_judge().await.ok_or("it needs the judge, which didn't load; go online and reload the page")?;
    let refusal = judge
        .open(name, &bytes)
        .map_err(|_| "it broke the judge; reload the page, and try `raftarium judge`")?;
    let damage = refusal.as_f64().map(|line| fetching::describe_damage(name, line as usize));
    damage.or(refusal.as_string()).map_or(Ok(()), Err)
}

async fn load_judge() -> Option<Judge> {
    let judge: Judge = JsFuture::from(import("./message_log.js")).await.ok()?.unchecked_into();
    let options = JSON::parse(r#"{"module_or_path": "./message_log_bg.wasm"}"#).ok()?;
    JsFuture::from(judge.start(&options)).await.ok().map(|_| judge)
}

fn refuse(name: String, why: &str, send: &Callback<Msg>) {
    send.emit(OpenAction::Text { name, text: Err(why.into()) }.into());
}
