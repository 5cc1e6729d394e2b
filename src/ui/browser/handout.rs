//! Saves the one file for a class or its teacher, and opens the run that such a file has attached.

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};
use yew::Callback;

use crate::lesson::course::Files;
use crate::lesson::rendered;
use crate::ui::browser::fetching::download_text;
use crate::ui::browser::turns::finish_in_turns;
use crate::ui::browser::{current_fragment, one_file};
use crate::ui::state::features::one_file::Contents;
use crate::ui::state::features::share::handout::{
    ATTACHED_RUN_PATH, Handout, LESSONS_FOLDER, read_attached_name,
};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reply::{Reply, Ticket};
use crate::words::language::phrase;

/// A browser would queue further requests, and the page would take that for a network that hangs.
const MAX_REQUESTS: usize = 6;

/// Saves the file, or reports why there is none.
pub(crate) fn save(handout: Result<Handout, String>, reply: Callback<Reply>) -> impl Future<Output = ()> {
    save_with(handout, |_| {}, reply)
}

/// Works like [`save`], and lets `complete` add to the file.
pub(super) async fn save_with(
    handout: Result<Handout, String>,
    complete: fn(&mut Contents),
    reply: Callback<Reply>,
) {
    reply.emit(Reply::OneFile(phrase!("one_file.saving", percent = 0_u32).to_string()));
    match async { list_contents(&handout?).await }.await {
        Ok(mut contents) => {
            complete(&mut contents);
            one_file::save(contents, reply).await;
        }
        Err(why) => reply.emit(Reply::OneFile(why)),
    }
}

/// Returns how the file differs from this page.
///
/// # Errors
/// If the course doesn't load, or the handout can't be made. The error is a sentence.
async fn list_contents(handout: &Handout) -> Result<Contents, String> {
    let course = if handout.changes_course() { download_course().await? } else { Files::new() };
    finish_in_turns(handout.to_contents(&course)).await
}

/// Downloads the course's data in every language.
async fn download_course() -> Result<Files, String> {
    let paths = one_file::list_files().await?;
    let names = paths.iter().filter_map(|path| path.strip_prefix(LESSONS_FOLDER));
    let names: Vec<&str> = names.filter(|name| rendered::is_data(name)).collect();
    let mut course = Files::new();
    for batch in names.chunks(MAX_REQUESTS) {
        let downloads: Vec<JsFuture> = batch.iter().map(|name| start_download(name)).collect();
        for (name, download) in batch.iter().zip(downloads) {
            let text = download.await.ok().and_then(|text| text.as_string());
            course.insert(
                (*name).into(),
                text.ok_or_else(|| phrase!("one_file.missing", name = *name).to_string())?,
            );
        }
    }
    Ok(course)
}

/// Starts to download a file of the course. The result is its text, or `undefined` if it fails.
fn start_download(name: &str) -> JsFuture {
    let path = format!("{LESSONS_FOLDER}{name}");
    future_to_promise(async move { Ok(JsValue::from(download_text(&path).await.ok())) }).into()
}

/// Opens the run that was too large for the file's address, if the address asks for it.
pub(crate) fn open_attached_run(send: &Callback<Msg>) {
    let Some(name) = read_attached_name(&current_fragment()) else { return };
    let send = send.clone();
    spawn_local(async move {
        let text = download_text(ATTACHED_RUN_PATH).await;
        send.emit(Msg::Reply(Ticket::Page, Reply::File { name, text }));
    });
}
