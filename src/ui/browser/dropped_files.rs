//! Opens dropped files: as what a class has handed in, or else the first one as a run.

use wasm_bindgen_futures::spawn_local;
use web_sys::{File, FileList};
use yew::Callback;

use crate::lesson::pasted::{MAX_SOURCE_BYTES, Source};
use crate::ui::browser::fetching::read_lossy;
use crate::ui::browser::{document, run_files};
use crate::ui::state::model::lesson::MarksAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reply::Ticket;
use crate::words::language::phrase;

/// Adds the files to the marks if those are on the screen, or if there are several files and one has a hand-in.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn open(list: &FileList, send: Callback<Msg>) {
    let files: Vec<File> = (0..list.length()).filter_map(|position| list.item(position)).collect();
    let Some(first) = files.first().cloned() else { return };
    let shows_marks = document().query_selector(".class-results").is_ok_and(|found| found.is_some());
    if !shows_marks && files.len() == 1 {
        return run_files::import(first, Ticket::Page, send);
    }
    spawn_local(async move {
        let mut sources = Vec::new();
        for file in files {
            sources.push(read_source(&file).await);
        }
        if shows_marks || sources.iter().flatten().any(Source::has_hand_in) {
            send.emit(MarksAction::AddFiles(sources).into());
        } else {
            run_files::import(first, Ticket::Page, send);
        }
    });
}

async fn read_source(file: &File) -> Result<Source, String> {
    match read_lossy(file, MAX_SOURCE_BYTES).await {
        Ok((text, is_damaged)) => Ok(Source { name: file.name(), text, is_damaged }),
        Err(why) => Err(phrase!("codes.file.unread", name = file.name(), why = why).to_string()),
    }
}
