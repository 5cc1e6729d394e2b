//! The browser's part of a presentation: a clicker's keys, the stored playlist, and the stop that survives a reload.

use js_sys::Reflect;
use web_sys::KeyboardEvent;

use crate::ui::browser::{current_fragment, document, storage, window};
use crate::ui::state::keys::{self, Focus, KeyPress};
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::story::bookmark;

/// The key of the playlist, which has one run's name on each line.
const PLAYLIST_KEY: &str = "playlist";
/// The key of this tab's fragment and bookmark, each on a line.
const BOOKMARK_KEY: &str = "stop";

/// Returns what a key does in the presenter view or in a comparison; `None` if it does the same as elsewhere.
pub(super) fn message_for(press: &KeyPress, event: &KeyboardEvent) -> Option<Msg> {
    let exists = |selector| matches!(document().query_selector(selector), Ok(Some(_)));
    if exists("dialog[open].comparison") {
        let controls = [("dialog input:focus", Focus::Slider), ("dialog button:focus", Focus::Button)];
        let on =
            controls.into_iter().find(|(selector, _)| exists(selector)).map_or(Focus::Page, |(_, on)| on);
        return keys::message_in_comparison(&KeyPress { on, ..press.clone() });
    }
    // A comparison can be blanked outside the presenter view too.
    if !exists("[data-mode=present], button.blank") {
        return None;
    }
    let text = Reflect::get(event.target()?.as_ref(), &"value".into()).ok()?.as_string().unwrap_or_default();
    // In a field, a clicker's blank-screen key types a b. That must not take the arrows away from the clicker.
    keys::message_while_presenting(press, press.on == Focus::Text && !text.trim_matches('b').is_empty())
}

/// Loads the playlist, without the runs that no longer exist.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn load_playlist(model: &mut Model) {
    let stored = storage::get(PLAYLIST_KEY).unwrap_or_default();
    let existing = stored.lines().filter(|name| model.runs.kept.iter().any(|run| run.name == *name));
    model.playlist.names = existing.map(String::from).collect();
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn save_playlist(model: &Model) {
    // If the storage is full, saving the open run fails too, and reports it.
    storage::set(PLAYLIST_KEY, &model.playlist.names.join("\n"));
}

/// Remembers the stop as the page closes.
pub(crate) fn save_bookmark(model: &Model) {
    if bookmark::is_needed(model) {
        storage::set_in_tab(BOOKMARK_KEY, &format!("{}\n{}", current_fragment(), bookmark::write(model)));
    }
}

/// Returns the bookmark if the page has been reloaded, and forgets it in any case.
pub(crate) fn take_bookmark() -> Option<String> {
    storage::get_in_tab(BOOKMARK_KEY)
        .filter(|stored| !stored.is_empty())
        .and_then(|stored| accept_bookmark(&stored))
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn accept_bookmark(stored: &str) -> Option<String> {
    storage::set_in_tab(BOOKMARK_KEY, "");
    let navigation = window().performance()?.get_entries_by_type("navigation").get(0);
    let is_reload = Reflect::get(&navigation, &"type".into()).ok()? == "reload";
    let (fragment, bookmark) = stored.split_once('\n')?;
    (is_reload && fragment == current_fragment()).then(|| bookmark.into())
}
