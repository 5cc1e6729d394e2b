//! The entry point of the page and of its web worker.

#![forbid(unsafe_code)]

use raftarium::ui::browser::notes::MARK;
use raftarium::ui::browser::worker_side;
use raftarium::ui::page::{App, panic_backup};
use raftarium::ui::view::marks::Marks;
use raftarium::ui::view::notes::Notes;
use raftarium::words::language::current;

/// Selects the language from the address (`?lang=de`), or else from the browser's preferences.
fn select_language(window: &web_sys::Window) {
    let search = window.location().search().unwrap_or_default();
    let requested = search.trim_start_matches('?').split('&').find_map(|part| part.strip_prefix("lang="));
    let preferred: Vec<String> =
        window.navigator().languages().iter().filter_map(|code| code.as_string()).collect();
    current::select_language(requested.into_iter().chain(preferred.iter().map(String::as_str)));
}

fn main() {
    panic_backup::install_hook();
    let Some(window) = web_sys::window() else { return worker_side::serve() };
    select_language(&window);
    let page = window.document().expect("a window has a page");
    let root = page.get_element_by_id("app").expect("index.html has a place for the app");
    // The speaker notes and the gallery of marks are separate pages, which don't start a cluster.
    match window.location().hash().as_deref() {
        Ok(hash) if hash.starts_with(MARK) => drop(yew::Renderer::<Notes>::with_root(root).render()),
        Ok("#marks") => drop(yew::Renderer::<Marks>::with_root(root).render()),
        _ => drop(yew::Renderer::<App>::with_root(root).render()),
    }
}
