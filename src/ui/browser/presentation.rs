//! The browser's part of a presentation: a clicker's keys, and what a tab keeps over a reload.

use js_sys::Reflect;
use web_sys::KeyboardEvent;

use crate::ui::browser::{address, current_fragment, document, storage, window};
use crate::ui::state::features::compare::state::WhatIfAction;
use crate::ui::state::features::runs::storage::load_runs;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::keys;
use crate::ui::state::model::page::Page;
use crate::ui::state::model::press::{Focus, KeyPress};
use crate::ui::state::shell::visit::reload::{self, TabMemory};

/// The key of this tab's fragment and bookmark, each on a line.
const BOOKMARK_KEY: &str = "stop";

/// Returns the key as the shortcuts name it, where it may be a clicker's blank key.
pub(super) fn name_clicker_key(press: KeyPress, event: &KeyboardEvent) -> KeyPress {
    if !exists("[data-mode=present], button.blank, dialog[open].comparison") {
        return press;
    }
    keys::name_blank_key(press, &event.code(), exists(":is(textarea, [type=text]):focus"))
}

/// Returns what a key does in the presenter view or in a comparison; `None` if it does the same as elsewhere.
pub(super) fn message_for(press: &KeyPress, event: &KeyboardEvent) -> Option<Action> {
    if exists("dialog[open].comparison") {
        return message_in_comparison(press, event);
    }
    // A comparison can be blanked outside the presenter view too.
    if !exists("[data-mode=present], button.blank") {
        return None;
    }
    keys::message_while_presenting(press, press.on == Focus::Text && has_text(event))
}

fn message_in_comparison(press: &KeyPress, event: &KeyboardEvent) -> Option<Action> {
    if press.key == "Escape" {
        // A key that is held down must not close one thing after another.
        return Some(if event.repeat() { WhatIfAction::CloseMenu } else { WhatIfAction::Escape }.into());
    }
    let controls = [
        ("dialog [type=text]:focus", Focus::Text),
        ("dialog input:focus", Focus::Slider),
        ("dialog button:focus", Focus::Button),
    ];
    let on = controls.into_iter().find(|(selector, _)| exists(selector)).map_or(Focus::Page, |(_, on)| on);
    // A line that is being typed needs its arrows, but no field needs Page Down.
    let is_typing = on == Focus::Text && has_text(event) && !press.key.starts_with("Page");
    keys::message_in_comparison(&KeyPress { on, ..press.clone() }).filter(|_| !is_typing)
}

/// Returns whether the page is in the presenter view.
pub(super) fn is_on() -> bool {
    exists("[data-mode=present]")
}

fn exists(selector: &str) -> bool {
    matches!(document().query_selector(selector), Ok(Some(_)))
}

/// Returns whether the key was pressed in a field with text.
fn has_text(event: &KeyboardEvent) -> bool {
    let text = event.target().and_then(|field| Reflect::get(&field, &"value".into()).ok()?.as_string());
    text.is_some_and(|text| keys::is_typed_text(&text))
}

/// Remembers the open place and the way back as the page closes.
pub(crate) fn save_tab_memory(page: &Page) {
    if let Some(text) = reload::write(page) {
        storage::set_in_tab(BOOKMARK_KEY, &format!("{}\n{text}", current_fragment()));
    }
}

/// Returns what the tab stored when the page last closed. Forgets it, so that it can't make the page fail twice.
pub(crate) fn take_tab_memory() -> Option<TabMemory> {
    storage::get_in_tab(BOOKMARK_KEY)
        .filter(|stored| !stored.is_empty())
        .and_then(|stored| read_tab_memory(&stored))
}

fn read_tab_memory(stored: &str) -> Option<TabMemory> {
    storage::set_in_tab(BOOKMARK_KEY, "");
    let navigation = window().performance()?.get_entries_by_type("navigation").get(0);
    let is_reload = Reflect::get(&navigation, &"type".into()).ok()? == "reload";
    let (fragment, text) = stored.split_once('\n')?;
    let entry = address::current_entry();
    let has_same_address = fragment == current_fragment();
    // A marked entry means that the visitor has come back from another site, which is like a reload. Any other visit gets
    // only the list of marks.
    let returns = is_reload || entry.is_some();
    Some(TabMemory {
        text: text.into(),
        has_same_address: has_same_address && returns,
        entry,
        runs: if returns { load_runs(&storage::Local) } else { Default::default() },
    })
}
