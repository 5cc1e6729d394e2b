//! Saves runs in local storage, one item per run, and remembers which run is open.

use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::Callback;

use crate::export::history;
use crate::script::file::MOST_BYTES;
use crate::ui::browser::{fetching, files, may_remember, picker, storage};
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::run::kept;
use crate::ui::state::run::runs::{Change, Runs, Shelved, mark};

/// Prefix of a run's storage key.
const RUN: &str = "run.";
const OPEN: &str = "open";
/// Session storage key for this tab's URL fragment and open run.
const HERE: &str = "here";

/// Lists the saved runs.
pub fn all() -> Vec<Shelved> {
    let runs = storage::all(RUN).into_iter();
    runs.map(|(name, text)| Shelved { name, size: text.len(), modified: kept::is_modified(&text) }).collect()
}

/// Returns the name and text of the run that was last open in any tab.
pub fn left_open() -> Option<(String, String)> {
    let name = storage::get(OPEN)?;
    let text = fetch(&name)?;
    Some((name, text))
}

/// Returns the name and text of the run that was last open in this tab, unless the URL fragment has changed.
pub fn left_here() -> Option<(String, String)> {
    let left = storage::get_here(HERE)?;
    let (address, name) = left.split_once('\n')?;
    let text = fetch(name).filter(|_| address == fragment())?;
    Some((name.to_string(), text))
}

/// Forgets which run was open. The run itself stays.
pub(crate) fn open_none() {
    storage::set(OPEN, "");
    storage::set_here(HERE, "");
}

fn fragment() -> String {
    web_sys::window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

fn fetch(name: &str) -> Option<String> {
    storage::get(&format!("{RUN}{name}")).filter(|text| !text.is_empty())
}

/// Saves a run that the user has just closed.
pub(crate) fn keep_text(name: &str, text: &str, model: &Model, send: &Callback<Msg>) {
    send.emit(Msg::Runs(Change::Kept(put(name, text, model))));
}

/// Loads and opens a saved run.
pub(crate) fn bring(name: String, send: &Callback<Msg>) {
    let text = fetch(&name).ok_or_else(|| "it is not there any more".to_string());
    send.emit(Msg::Runs(Change::Opened { name, text }));
}

/// Asks the user for a file and opens it.
pub(crate) fn choose_and_open(send: Callback<Msg>) {
    spawn_local(async move {
        match picker::open().await {
            Ok(file) => file.into_iter().for_each(|file| import(file, send.clone())),
            Err(why) => send.emit(Msg::Runs(Change::Opened { name: "The file".into(), text: Err(why) })),
        }
    });
}

/// Saves the open run to a file that the user chooses.
pub(crate) fn save_as(model: &Model, send: Callback<Msg>) {
    let (name, text) = (files::file_name(&format!("{}.raft", model.runs.name)), kept::write(model));
    spawn_local(async move {
        let said = match picker::save(&name, text).await {
            Ok(true) => format!("{name} is saved."),
            Ok(false) => String::new(),
            Err(why) => format!("It was not saved: {why}"),
        };
        send.emit(Msg::Runs(Change::Saved(said)));
    });
}

/// Downloads the open run's client history as JSON.
pub(crate) fn export_history(model: &Model) {
    let history = model.player.watched().witness.history();
    let text = history::write([(Some(model.runs.name.as_str()), history)]);
    files::hand_over(&format!("{} history.json", model.runs.name), &text);
}

/// Saves the open run under its new name and, if that succeeds, deletes the old copy.
pub(crate) fn rename(old: &str, model: &Model, send: &Callback<Msg>) {
    if keep_and_tell(model, send) {
        forget(old, send);
    }
}

/// Deletes a saved run.
pub(crate) fn forget(name: &str, send: &Callback<Msg>) {
    if !may_remember() {
        return;
    }
    storage::remove(&format!("{RUN}{name}"));
    send.emit(Msg::Runs(Change::Kept(Ok(all()))));
}

/// Saves the open run and sends the result to the model. Returns whether it succeeded.
pub(crate) fn keep_and_tell(model: &Model, send: &Callback<Msg>) -> bool {
    let kept = keep(model);
    if let Ok((_, name)) = &kept
        && *name != model.runs.name
    {
        send.emit(Msg::Runs(Change::Moved(name.clone())));
    }
    let could = kept.is_ok();
    send.emit(Msg::Runs(Change::Kept(kept.map(|(all, _)| all))));
    could
}

/// Saves the open run. Returns all saved runs and the name that was used.
fn keep(model: &Model) -> Result<(Vec<Shelved>, String), String> {
    let runs = Runs { kept: all(), ..model.runs.clone() };
    let (name, text) = (runs.place(fetch(&runs.name).as_deref()), kept::write(model));
    let kept = put(&name, &text, model)?;
    model.runs.seen.set(Some(mark(&text)));
    // A failure is harmless: the page then starts with a new run next time.
    storage::set(OPEN, &name);
    storage::set_here(HERE, &format!("{}\n{name}", fragment()));
    Ok((kept, name))
}

fn put(name: &str, text: &str, model: &Model) -> Result<Vec<Shelved>, String> {
    if !may_remember() {
        return Err("This browser lets the page keep nothing: export the run before you leave.".into());
    }
    storage::set(&format!("{RUN}{name}"), text).then(all).ok_or_else(|| {
        let (size, others) = (text.len() / 1_000 + 1, model.runs.kept.len());
        let lost = "It goes on here, but would be lost with the page: export it";
        match others {
            0 => format!("{name}, {size} kB, can't be kept: other pages at this address fill the browser's storage. {lost}."),
            _ => format!(
                "{name}, {size} kB, does not fit into what the browser keeps for a page, about 5,000 kB for all {others} \
                 runs. {lost}, or forget another run."
            ),
        }
    })
}

/// Reads a file and opens it as a run.
pub fn import(file: File, send: Callback<Msg>) {
    let name = file.name();
    spawn_local(async move {
        let text = if file.size() > MOST_BYTES as f64 {
            Err(format!("it is larger than {} MB", MOST_BYTES >> 20))
        } else {
            fetching::read(&file).await
        };
        send.emit(Msg::Runs(Change::Opened { name, text }));
    });
}
