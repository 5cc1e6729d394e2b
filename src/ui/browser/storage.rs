//! Local and session storage. Keys contain the page's path, so several releases on one origin do not
//! overwrite each other's data. In the one file they contain its id instead, because it may be moved.
//!
//! Release 0.1.0 used keys without a path. They are read as a fallback but never changed, because that
//! release may still use them.

use std::cell::Cell;
use std::collections::BTreeMap;

use gloo_storage::{LocalStorage, SessionStorage, Storage as _};
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Storage;

use crate::ui::browser::{can_use_storage, current_fragment, one_file, window};
use crate::ui::state::features::runs::storage as work;

/// Key prefix of release 0.1.0.
const LEGACY_PREFIX: &str = "raftarium.";
/// Session storage key for this tab's URL fragment and open run.
const TAB_RUN_KEY: &str = "here";

thread_local! {
    /// Whether this page has asked for persistent storage. Firefox puts that question to the visitor.
    static HAS_ASKED_TO_PERSIST: Cell<bool> = const { Cell::new(false) };
}

/// Returns this page's storage key for `name`.
fn key_for(name: &str) -> String {
    let path = web_sys::window().and_then(|window| window.location().pathname().ok()).unwrap_or_default();
    let folder = path.rfind('/').map_or("/", |end| &path[..=end]);
    format!("raftarium:{}:{name}", one_file::name_storage().as_deref().unwrap_or(folder))
}

/// Returns the key that release 0.1.0 has for `name`, or `None` in the one file, which shares nothing with a site.
fn legacy_key_for(name: &str) -> Option<String> {
    (!one_file::is_running()).then(|| format!("{LEGACY_PREFIX}{name}"))
}

fn read(storage: &Storage, name: &str) -> Option<String> {
    let item = |name: String| storage.get_item(&name).ok().flatten();
    item(key_for(name)).or_else(|| item(legacy_key_for(name)?))
}

/// Reads an item from local storage.
pub fn get(name: &str) -> Option<String> {
    can_use_storage().then(|| read(&LocalStorage::raw(), name)).flatten()
}

/// Reads an item from this tab's session storage.
pub fn get_in_tab(name: &str) -> Option<String> {
    can_use_storage().then(|| read(&SessionStorage::raw(), name)).flatten()
}

/// Writes an item to local storage. Returns false if storage is full or unavailable.
pub fn set(name: &str, text: &str) -> bool {
    can_use_storage() && LocalStorage::raw().set_item(&key_for(name), text).is_ok()
}

/// Writes an item to this tab's session storage, ignoring failures.
pub fn set_in_tab(name: &str, text: &str) {
    if can_use_storage() {
        let _ = SessionStorage::raw().set_item(&key_for(name), text);
    }
}

/// Removes an item. If release 0.1.0 has one of the same name, an empty value is stored to hide it.
fn remove(name: &str) {
    LocalStorage::delete(key_for(name));
    if get(name).is_some() {
        set(name, "");
    }
}

/// Returns the non-empty items whose names start with `name_prefix`, keyed by the rest of the name.
fn items_with_prefix(name_prefix: &str) -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    if !can_use_storage() {
        return found;
    }
    let storage = LocalStorage::raw();
    let keys: Vec<String> =
        (0..LocalStorage::length()).filter_map(|index| storage.key(index).ok().flatten()).collect();
    for prefix in legacy_key_for(name_prefix).into_iter().chain([key_for(name_prefix)]) {
        let named = keys.iter().filter_map(|key| Some((key, key.strip_prefix(&prefix)?)));
        found.extend(named.filter_map(|(key, name)| Some((name.to_string(), storage.get_item(key).ok()??))));
    }
    found.retain(|_, text| !text.is_empty());
    found
}

/// Returns the name and text of the run that was last open in this tab, unless the URL fragment has changed.
pub(super) fn load_last_open_in_tab() -> Option<(String, String)> {
    let left = get_in_tab(TAB_RUN_KEY)?;
    let (address, name) = left.split_once('\n')?;
    let text = work::load_run(&Local, name).filter(|_| address == current_fragment())?;
    Some((name.to_string(), text))
}

/// The browser's local storage, as the place for runs, lecture and progress.
pub(crate) struct Local;

impl work::Storage for Local {
    fn get(&self, key: &str) -> Option<String> {
        get(key)
    }

    fn set(&self, key: &str, value: &str) -> bool {
        set(key, value)
    }

    fn remove(&self, key: &str) {
        if can_use_storage() {
            remove(key);
        }
    }

    fn list(&self, prefix: &str) -> BTreeMap<String, String> {
        items_with_prefix(prefix)
    }

    fn is_available(&self) -> bool {
        can_use_storage()
    }

    fn set_open_in_tab(&self, name: &str) {
        set_in_tab(TAB_RUN_KEY, &format!("{}\n{name}", current_fragment()));
    }

    fn ask_to_persist(&self) {
        if !HAS_ASKED_TO_PERSIST.replace(true) {
            // The page recommends a backup whatever the answer is.
            spawn_local(async { drop(persist().await) });
        }
    }
}

/// Calls `navigator.storage.persist()`, which exists only in a secure context.
async fn persist() -> Result<JsValue, JsValue> {
    let manager = Reflect::get(&window().navigator(), &"storage".into())?;
    let persist: Function = Reflect::get(&manager, &"persist".into())?.dyn_into()?;
    JsFuture::from(Promise::resolve(&persist.call0(&manager)?)).await
}
