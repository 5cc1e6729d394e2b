//! Browser access for lessons: fetching files, the address and the date.

use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::Callback;

use crate::ui::browser::fetching::{download_text, read};
use crate::ui::browser::language;
use crate::ui::state::features::lessons::effects::LessonEffect;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reply::{Reply, Ticket};

/// Runs a side effect, and sends its result as a message.
pub fn run(effect: LessonEffect, send: &Callback<Msg>) {
    match effect {
        LessonEffect::Fetch(file) => {
            let send = send.clone();
            spawn_local(async move {
                let folder =
                    language::code().map_or("lessons".into(), |code| format!("{}/{code}", language::FOLDER));
                let text = download_text(&format!("{folder}/{file}.json")).await;
                send.emit(Msg::Reply(Ticket::Page, Reply::CourseFile { file, text }));
            });
        }
        // `browser::run` passes these to the storage.
        LessonEffect::SaveProgress(_) | LessonEffect::LoadStudent(_) | LessonEffect::SaveIdentity(_) => {}
    }
}

/// Reads a backup or a progress file, and sends its text as a message.
pub fn read_file(file: File, send: Callback<Msg>) {
    spawn_local(async move {
        send.emit(Msg::Reply(Ticket::Page, Reply::ProgressFile(read(&file).await)));
    });
}

/// Returns a random number for the browser's mark. It only has to differ from those of a few namesakes.
pub(crate) fn draw_random_number() -> u64 {
    (js_sys::Math::random() * js_sys::Number::MAX_SAFE_INTEGER) as u64
}

/// Returns the local date, in days since 1970.
pub(crate) fn today() -> u32 {
    let now = js_sys::Date::new_0();
    let minutes = now.get_time() / 60_000.0 - now.get_timezone_offset();
    (minutes / (24.0 * 60.0)) as u32
}
