//! Reads and changes the browser's history. `state/shell/visit/address.rs` decides what the history should have.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::Reflect;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, MouseEvent};
use yew::Callback;

use crate::ui::browser::{
    current_fragment, is_within, language, matches_media, on_window, one_file, window, with_element,
};
use crate::ui::state::features::lessons::link::Link;
use crate::ui::state::model::activity::{HistoryChange, HistoryEntry, PlaceId};
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;

/// The windows in which `styles/frame.css` gives a tool the room of the picture's controls, the logs and the data.
const SMALL_SCREEN_QUERY: &str =
    "(width < 39em) or (height < 34.5em) or ((width < 58em) and (height < 52em))";
/// The property of `history.state` that has our entry, as JSON.
const ENTRY_PROPERTY: &str = "entry";

pub(crate) fn is_screen_small() -> bool {
    matches_media(SMALL_SCREEN_QUERY)
}

/// Returns an id that no place of an earlier page in this tab has, because their entries may still be in the history.
pub(crate) fn choose_first_place() -> PlaceId {
    PlaceId(js_sys::Date::now() as u64)
}

/// Returns what the page has stored in the current entry; `None` if it has stored nothing there.
pub(super) fn current_entry() -> Option<HistoryEntry> {
    let state = window().history().and_then(|history| history.state()).ok()?;
    serde_json::from_str(&Reflect::get(&state, &ENTRY_PROPERTY.into()).ok()?.as_string()?).ok()
}

pub(crate) fn change_history(change: HistoryChange) {
    let Ok(history) = window().history() else { return };
    let state = |entry: HistoryEntry| {
        let state = js_sys::Object::new();
        // An entry always serializes, and a new object takes any property.
        let _ = Reflect::set(
            &state,
            &ENTRY_PROPERTY.into(),
            &serde_json::to_string(&entry).unwrap_or_default().into(),
        );
        state
    };
    // A sandboxed iframe may refuse, which is harmless.
    let _ = match change {
        HistoryChange::Push(entry, fragment) => {
            history.push_state_with_url(&state(entry), "", fragment.map(to_url).as_deref())
        }
        HistoryChange::Replace(entry, fragment) => {
            history.replace_state_with_url(&state(entry), "", fragment.map(to_url).as_deref())
        }
        HistoryChange::SkipBack => history.back(),
        HistoryChange::SkipForward => history.forward(),
    };
}

/// Returns the URL with this fragment. Without a fragment, that is the page's own address.
pub(super) fn to_url(fragment: String) -> String {
    if !fragment.is_empty() {
        return fragment;
    }
    let location = window().location();
    if one_file::is_running() {
        // The folder's address isn't the page's, and a page on a disk may not change its path.
        return location.href().unwrap_or_default().split('#').next().unwrap_or_default().into();
    }
    format!("./{}", location.search().unwrap_or_default())
}

/// Reports each entry that the browser goes to. Back and Forward cause `popstate`, and then `hashchange` too if the
/// fragment differs. A link causes both, but its entry isn't marked yet.
pub(super) fn listen(send: &Callback<Msg>) -> [EventListener; 2] {
    let reported = Rc::new(Cell::new(None));
    let on_entry = {
        let (send, reported) = (send.clone(), reported.clone());
        move |_: &Event| {
            let entry = current_entry();
            reported.set(entry.map(|_| current_fragment()));
            if entry.is_some() {
                language::correct_address();
                send.emit(Input::Arrive(current_fragment(), entry).into());
            }
        }
    };
    let send = send.clone();
    let on_fragment = move |event: &Event| {
        let fragment = new_fragment(event).unwrap_or_else(current_fragment);
        if reported.take().as_ref() != Some(&fragment) {
            send.emit(Input::Arrive(fragment, None).into());
        }
    };
    [on_window("popstate", on_entry), on_window("hashchange", on_fragment)]
}

/// Returns the fragment that a `hashchange` led to. The page may have rewritten its address since then.
fn new_fragment(event: &Event) -> Option<String> {
    let address = Reflect::get(event, &"newURL".into()).ok()?.as_string()?;
    let fragment = address.find('#').map_or("", |start| &address[start..]);
    Some(if fragment == "#" { String::new() } else { fragment.into() })
}

/// Opens a link without a new entry if it skips the header, leads to a step of the open lesson, or is in an embed.
pub(super) fn on_click(event: &Event) {
    let Some(fragment) = clicked_fragment(event) else { return };
    let lessons = Link::read(&fragment).zip(Link::read(&current_fragment()));
    if is_within(event, "a.skip") {
        event.prevent_default();
        with_element(&fragment[1..], HtmlElement::focus);
    } else if lessons.is_some_and(|(to, open)| to.file == open.file) || is_within(event, ".app.embedded") {
        event.prevent_default();
        // A page may always go to one of its own fragments.
        let _ = window().location().replace(&fragment);
    }
}

/// Returns the fragment to which a click takes this tab; `None` if the click does anything else.
fn clicked_fragment(event: &Event) -> Option<String> {
    let click = event.dyn_ref::<MouseEvent>()?;
    if click.default_prevented()
        || click.ctrl_key()
        || click.meta_key()
        || click.shift_key()
        || click.alt_key()
    {
        return None;
    }
    let target = click.target()?.dyn_into::<Element>().ok()?;
    target.closest("a[href^='#']:not([target])").ok()??.get_attribute("href")
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_query_for_small_screens_is_the_frames() {
        let frame = include_str!("../../../styles/frame.css");
        assert!(frame.contains(&format!("@media {} {{", super::SMALL_SCREEN_QUERY)));
    }
}
