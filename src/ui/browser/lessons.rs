//! Browser access for lessons: fetching files, saving progress, the address and the date.

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::Callback;

use crate::ui::browser::fetching::{download_text, read};
use crate::ui::browser::{address, language, storage};
use crate::ui::state::activities::lesson::update::LessonMsg;
use crate::ui::state::model::lesson::effects::LessonEffect;
use crate::ui::state::model::lesson::progress::Progress;
use crate::ui::state::model::msg::Msg;

/// The storage key of the progress.
const PROGRESS_KEY: &str = "progress";

/// Returns the saved progress, or an empty string.
pub fn load_progress() -> String {
    storage::get(PROGRESS_KEY).unwrap_or_default()
}

/// Runs a side effect, and sends its result as a message.
pub fn run(effect: LessonEffect, send: &Callback<Msg>) {
    match effect {
        LessonEffect::Fetch(file) => {
            let send = send.clone();
            spawn_local(async move {
                let folder =
                    language::code().map_or("lessons".into(), |code| format!("{}/{code}", language::FOLDER));
                let text = download_text(&format!("{folder}/{file}.json")).await;
                send.emit(Msg::Learn(LessonMsg::Loaded { file, text }));
            });
        }
        LessonEffect::Keep(text) => save_progress(&text),
        LessonEffect::Address(fragment) => {
            let address = &address::to_url(fragment);
            let history = web_sys::window().and_then(|window| window.history().ok());
            // It fails only where a page has no address, as in a test.
            let _ = history.map(|history| history.replace_state_with_url(&JsValue::NULL, "", Some(address)));
        }
    }
}

fn save_progress(text: &str) {
    let mut all = Progress::default();
    if all.take(text).is_err() {
        return;
    }
    // Merges what other tabs saved. Anything unreadable is overwritten.
    let _ = all.take(&load_progress());
    // If storage is full, this progress is lost. Saved runs are never deleted to make space.
    storage::set(PROGRESS_KEY, &all.write());
}

/// Reads a file of progress, and sends its text as a message.
pub fn read_file(file: File, send: Callback<Msg>) {
    spawn_local(async move {
        send.emit(Msg::Learn(LessonMsg::Import(read(&file).await)));
    });
}

/// Returns the local date, in days since 1970.
pub(crate) fn today() -> u32 {
    let now = js_sys::Date::new_0();
    let minutes = now.get_time() / 60_000.0 - now.get_timezone_offset();
    (minutes / (24.0 * 60.0)) as u32
}
