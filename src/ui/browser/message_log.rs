//! Reads the message log of another Raft from a file or from `raftarium open`. It is never sent or stored anywhere.

use std::cell::Cell;

use js_sys::Uint8Array;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Blob;
use yew::Callback;

use crate::foreign::{self, Corrections, Run, SERVED_LOG_PATH, SERVED_LOG_PREFIX};
use crate::ui::browser::{current_fragment, document, fetching};
use crate::ui::state::msg::Msg;
use crate::ui::state::run::runs::RunsMsg;

type Show = fn(String, Run);

thread_local! {
    /// Shows a log with this name. The view that does so is in a layer above this one.
    static SHOW: Cell<Option<Show>> = const { Cell::new(None) };
}

/// Sets the function that shows logs, and opens the one that the address names.
pub(crate) fn listen(show: Show, send: &Callback<Msg>) {
    SHOW.set(Some(show));
    if let Some(name) = current_fragment().strip_prefix(SERVED_LOG_PREFIX) {
        open_served(name, send.clone());
    }
}

/// It isn't inlined, so that it stays out of the part of the WebAssembly that every visit loads.
#[inline(never)]
fn open_served(name: &str, send: Callback<Msg>) {
    let name = percent_encoding::percent_decode_str(name).decode_utf8_lossy().into_owned();
    spawn_local(async move {
        let blob =
            async { JsFuture::from(fetching::fetch(SERVED_LOG_PATH).await.ok()?.blob().ok()?).await.ok() };
        match blob.await {
            Some(blob) => open(name, blob.unchecked_ref(), &send).await,
            None => refuse(
                name,
                "is shown only while `raftarium open` serves it; drop the file here instead",
                &send,
            ),
        }
    });
}

async fn read(blob: &Blob) -> Option<Vec<u8>> {
    Some(Uint8Array::new(&JsFuture::from(blob.array_buffer()).await.ok()?).to_vec())
}

/// Whether a file is meant as a message log.
pub(crate) async fn is_log(name: &str, file: &Blob) -> bool {
    let Ok(head) = file.slice_with_i32_and_i32(0, foreign::SNIFFED_BYTES as i32) else { return false };
    foreign::is_log(name, &read(&head).await.unwrap_or_default())
}

/// Judges a log and shows it, or says why not.
pub(crate) async fn open(name: String, file: &Blob, send: &Callback<Msg>) {
    let run = match file.size() > foreign::MAX_PAGE_BYTES as f64 {
        true => Err(format!("has more than {} MiB", foreign::MAX_PAGE_BYTES >> 20)),
        false => read(file)
            .await
            .ok_or("can't be read by the browser".into())
            .and_then(|bytes| Run::judge(bytes, foreign::MAX_PAGE_BYTES, &Corrections::default())),
    };
    match run {
        Ok(run) if run.log.calls.is_empty() => refuse(name, "has no messages", send),
        Ok(run) => {
            if document().query_selector(".app:not(.paused)").is_ok_and(|playing| playing.is_some()) {
                send.emit(Msg::PlayOrPause);
            }
            send.emit(Msg::CloseDialog);
            if let Some(show) = SHOW.get() {
                show(name, run);
            }
        }
        Err(why) => refuse(name, &foreign::name_page_limit(why), send),
    }
}

fn refuse(name: String, why: &str, send: &Callback<Msg>) {
    let why = if why.starts_with("stopped") { format!("reading {why}") } else { format!("it {why}") };
    send.emit(Msg::Runs(RunsMsg::Opened { name, text: Err(why) }));
}
