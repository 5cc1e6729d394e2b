//! Saves runs in local storage, one item per run, and remembers which run is open.

use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::Callback;

use crate::export::history;
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::ui::browser::{can_use_storage, fetching, files, message_log, picker, storage};
use crate::ui::state::model::Model;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::run::saved_run;
use crate::ui::state::tools::runs::{Runs, RunsMsg, SavedRunInfo, hash_text};
use crate::words::language::{phrase, translate};

/// Prefix of a run's storage key.
const RUN_KEY_PREFIX: &str = "run.";
const OPEN_RUN_KEY: &str = "open";
/// Session storage key for this tab's URL fragment and open run.
const TAB_RUN_KEY: &str = "here";

/// Lists the saved runs.
pub fn all() -> Vec<SavedRunInfo> {
    let runs = storage::items_with_prefix(RUN_KEY_PREFIX).into_iter();
    runs.map(|(name, text)| SavedRunInfo { name, size: text.len(), modified: saved_run::is_modified(&text) })
        .collect()
}

/// Returns the name and text of the run that was last open in any tab.
pub fn last_open() -> Option<(String, String)> {
    let name = storage::get(OPEN_RUN_KEY)?;
    let text = load_run(&name)?;
    Some((name, text))
}

/// Returns the name and text of the run that was last open in this tab, unless the URL fragment has changed.
pub fn last_open_in_tab() -> Option<(String, String)> {
    let left = storage::get_in_tab(TAB_RUN_KEY)?;
    let (address, name) = left.split_once('\n')?;
    let text = load_run(name).filter(|_| address == fragment())?;
    Some((name.to_string(), text))
}

/// Forgets which run was open. The run itself stays.
pub(crate) fn clear_last_open() {
    storage::set(OPEN_RUN_KEY, "");
    storage::set_in_tab(TAB_RUN_KEY, "");
}

fn fragment() -> String {
    web_sys::window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

pub(super) fn load_run(name: &str) -> Option<String> {
    storage::get(&format!("{RUN_KEY_PREFIX}{name}")).filter(|text| !text.is_empty())
}

/// Stores a run's text. Returns `false` if the storage is full or forbidden.
pub(super) fn store_text(name: &str, text: &str) -> bool {
    storage::set(&format!("{RUN_KEY_PREFIX}{name}"), text)
}

pub(super) fn remove_text(name: &str) {
    storage::remove(&format!("{RUN_KEY_PREFIX}{name}"));
}

/// Saves a run that the user has just closed. If another tab has changed that run meanwhile, this copy gets a new name.
pub(crate) fn save_closed(name: &str, text: &str, model: &Model, send: &Callback<Msg>) {
    let seen = model.visit.find_seen(name);
    let free_name = seen.map_or_else(
        || name.into(),
        |seen| {
            Runs { name: name.into(), kept: all(), seen: seen.clone(), ..Runs::default() }
                .place(load_run(name).as_deref())
        },
    );
    let kept = store_run(&free_name, text, model);
    if let Some(seen) = seen.filter(|_| kept.is_ok() && free_name == name) {
        seen.set(Some(hash_text(text)));
    }
    send.emit(Msg::Runs(RunsMsg::Kept(kept)));
}

/// Loads and opens a saved run.
pub(crate) fn open_saved(name: String, send: &Callback<Msg>) {
    let text = load_run(&name).ok_or_else(|| phrase!("storage.gone").text().to_string());
    send.emit(Msg::Runs(RunsMsg::Opened { name, text }));
}

/// Asks the user for a file and opens it.
pub(crate) fn choose_and_open(send: Callback<Msg>) {
    spawn_local(async move {
        match picker::open().await {
            Ok(file) => file.into_iter().for_each(|file| import(file, send.clone())),
            Err(why) => send.emit(Msg::Runs(RunsMsg::Opened { name: "The file".into(), text: Err(why) })),
        }
    });
}

/// Saves the open run to a file that the user chooses.
pub(crate) fn save_as(model: &Model, send: Callback<Msg>) {
    let (name, text) = (files::file_name(&format!("{}.raft", model.runs.name)), saved_run::write(model));
    spawn_local(async move {
        let message = match picker::save(&name, text).await {
            Ok(true) => format!("{name} is saved."),
            Ok(false) => String::new(),
            Err(why) => phrase!("storage.failed", why = why.to_string()).to_string(),
        };
        send.emit(Msg::Runs(RunsMsg::Saved(message)));
    });
}

/// Downloads the open run's client history as JSON.
pub(crate) fn export_history(model: &Model) {
    let history = model.player.checked().witness.history();
    let text = history::write([(Some(model.runs.name.as_str()), history)]);
    files::download_text(&format!("{} history.json", model.runs.name), &text);
}

/// Saves the open run under its new name and, if that succeeds, deletes the old copy.
pub(crate) fn rename(old: &str, model: &Model, send: &Callback<Msg>) {
    if save_and_report(model, send) {
        delete(old, send);
    }
}

/// Deletes a saved run.
pub(crate) fn delete(name: &str, send: &Callback<Msg>) {
    if !can_use_storage() {
        return;
    }
    remove_text(name);
    send.emit(Msg::Runs(RunsMsg::Kept(Ok(all()))));
}

/// Saves the open run and sends the result to the model. Returns whether it succeeded.
pub(crate) fn save_and_report(model: &Model, send: &Callback<Msg>) -> bool {
    let kept = save_open_run(model);
    if let Ok((_, name)) = &kept
        && *name != model.runs.name
    {
        send.emit(Msg::Runs(RunsMsg::Moved(name.clone())));
    }
    let succeeded = kept.is_ok();
    send.emit(Msg::Runs(RunsMsg::Kept(kept.map(|(all, _)| all))));
    succeeded
}

/// Saves the open run. Returns all saved runs and the name that was used.
fn save_open_run(model: &Model) -> Result<(Vec<SavedRunInfo>, String), String> {
    let runs = Runs { kept: all(), ..model.runs.clone() };
    let (name, text) = (runs.place(load_run(&runs.name).as_deref()), saved_run::write(model));
    let kept = store_run(&name, &text, model)?;
    model.runs.seen.set(Some(hash_text(&text)));
    // A failure is harmless: the page then starts with a new run next time.
    storage::set(OPEN_RUN_KEY, &name);
    storage::set_in_tab(TAB_RUN_KEY, &format!("{}\n{name}", fragment()));
    Ok((kept, name))
}

fn store_run(name: &str, text: &str, model: &Model) -> Result<Vec<SavedRunInfo>, String> {
    if !can_use_storage() {
        return Err(phrase!("storage.none").text().into());
    }
    store_text(name, text).then(all).ok_or_else(|| {
        let (size, others) = (text.len() / 1_000 + 1, model.runs.kept.len());
        match others {
            0 => phrase!("storage.shared", name = translate(name), size = size).to_string(),
            _ => phrase!("storage.full", name = translate(name), size = size, n = others).to_string(),
        }
    })
}

/// Reads a file and opens it as a run, or as the message log of another Raft.
pub fn import(file: File, send: Callback<Msg>) {
    let name = file.name();
    message_log::close();
    spawn_local(async move {
        if message_log::is_log(&name, &file).await {
            return message_log::open(name, &file, &send).await;
        }
        let decoded = if file.size() > MAX_SCRIPT_BYTES as f64 {
            Err(format!("it is larger than {} MB", MAX_SCRIPT_BYTES >> 20))
        } else {
            fetching::read_with_notice(&file).await
        };
        let notice = decoded.as_ref().ok().and_then(|decoded| decoded.notice.as_ref());
        let warning = notice.map(|notice| RunsMsg::Warn(format!("{name} {notice}.")));
        send.emit(Msg::Runs(RunsMsg::Opened { name, text: decoded.map(|decoded| decoded.text) }));
        warning.into_iter().for_each(|warning| send.emit(Msg::Runs(warning)));
    });
}
