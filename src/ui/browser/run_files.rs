//! Opens files, and saves the open run as a file.

use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::Callback;

use crate::export::history;
use crate::ui::browser::{fetching, files, message_log, picker};
use crate::ui::state::features::runs::saved_run;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reply::{Reply, Ticket};
use crate::ui::state::model::run::Run;
use crate::words::language::phrase;

/// Asks the user for a file and opens it.
pub(crate) fn choose_and_open(ticket: Ticket, send: Callback<Msg>) {
    spawn_local(async move {
        match picker::open().await {
            Ok(file) => file.into_iter().for_each(|file| import(file, ticket, send.clone())),
            Err(why) => send.emit(Msg::Reply(
                ticket,
                Reply::File { name: phrase!("open.the_file").to_string(), text: Err(why) },
            )),
        }
    });
}

/// Saves the open run to a file that the user chooses.
pub(crate) fn save_as(run: &Run, send: Callback<Msg>) {
    let (name, text) = (files::file_name(&format!("{}.raft", run.name)), saved_run::write(run));
    spawn_local(async move {
        let message = match picker::save(&name, text).await {
            Ok(true) => phrase!("open.file_saved", name = &*name).to_string(),
            Ok(false) => String::new(),
            Err(why) => phrase!("storage.failed", why = why.to_string()).to_string(),
        };
        send.emit(Msg::Reply(Ticket::Page, Reply::FileSaved(message)));
    });
}

/// Downloads the open run's client history as JSON.
pub(crate) fn export_history(run: &Run) {
    let history = run.timeline.player().checked().witness.history();
    let text = history::write([(Some(run.name.as_str()), history)]);
    files::download_text(&format!("{} history.json", run.name), &text);
}

/// Reads a file and opens it as a run, or as the message log of another Raft.
pub fn import(file: File, ticket: Ticket, send: Callback<Msg>) {
    let name = file.name();
    message_log::close();
    spawn_local(async move {
        if message_log::is_log(&name, &file).await {
            return message_log::open(name, &file, &send).await;
        }
        let text = fetching::read(&file).await;
        send.emit(Msg::Reply(ticket, Reply::File { name, text }));
    });
}
