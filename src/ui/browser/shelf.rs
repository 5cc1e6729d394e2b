//! Where runs are kept: the browser's local storage, one item for each, and the name of the open one.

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

/// What stands before a run's name.
const RUN: &str = "run.";
const OPEN: &str = "open";
/// In a tab alone: the address, and the run that was open there.
const HERE: &str = "here";

/// All runs that are kept.
pub fn all() -> Vec<Shelved> {
    let runs = storage::all(RUN).into_iter();
    runs.map(|(name, text)| Shelved { name, size: text.len(), modified: kept::is_modified(&text) }).collect()
}

/// The run that was open when the page was left.
pub fn left_open() -> Option<(String, String)> {
    let name = storage::get(OPEN)?;
    let text = fetch(&name)?;
    Some((name, text))
}

/// The run that was open when the page was left in this tab, at this address.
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

/// Keeps a run that was just left under its name.
pub(crate) fn keep_text(name: &str, text: &str, model: &Model, send: &Callback<Msg>) {
    send.emit(Msg::Runs(Change::Kept(put(name, text, model))));
}

/// Brings a run that is kept.
pub(crate) fn bring(name: String, send: &Callback<Msg>) {
    let text = fetch(&name).ok_or_else(|| "it is not there any more".to_string());
    send.emit(Msg::Runs(Change::Opened { name, text }));
}

/// Lets the reader choose a file, and opens it.
pub(crate) fn choose_and_open(send: Callback<Msg>) {
    spawn_local(async move {
        match picker::open().await {
            Ok(file) => file.into_iter().for_each(|file| import(file, send.clone())),
            Err(why) => send.emit(Msg::Runs(Change::Opened { name: "The file".into(), text: Err(why) })),
        }
    });
}

/// Saves the open run where the reader wants it.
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

/// Hands the clients' history of the open run over as a file.
pub(crate) fn export_history(model: &Model) {
    let history = model.player.watched().witness.history();
    let text = history::write([(Some(model.runs.name.as_str()), history)]);
    files::hand_over(&format!("{} history.json", model.runs.name), &text);
}

/// Keeps the open run under its new name, and then no longer under the old one.
pub(crate) fn rename(old: &str, model: &Model, send: &Callback<Msg>) {
    if keep_and_tell(model, send) {
        forget(old, send);
    }
}

/// Keeps a run no longer.
pub(crate) fn forget(name: &str, send: &Callback<Msg>) {
    if !may_remember() {
        return;
    }
    storage::remove(&format!("{RUN}{name}"));
    send.emit(Msg::Runs(Change::Kept(Ok(all()))));
}

/// Keeps the open run, and tells the model; whether it could be kept.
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

/// Keeps the open run, and tells what is kept then and under which name it is.
fn keep(model: &Model) -> Result<(Vec<Shelved>, String), String> {
    let runs = Runs { kept: all(), ..model.runs.clone() };
    let (name, text) = (runs.place(fetch(&runs.name).as_deref()), kept::write(model));
    let kept = put(&name, &text, model)?;
    model.runs.seen.set(Some(mark(&text)));
    // It is a few bytes, and without it the page begins with a fresh run.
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

/// Reads a file, and tells what is in it.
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
