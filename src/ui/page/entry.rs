//! Starts the page, or its web worker.

use crate::ui::browser::notes::MARK;
use crate::ui::browser::{addresses, language, worker_side};
use crate::ui::page::{App, panic_backup};
use crate::ui::view::marks::Marks;
use crate::ui::view::notes::Notes;

/// Draws the page that the address asks for. In a web worker, it serves the page's requests instead.
pub fn start_page() {
    panic_backup::install_hook();
    language::fetch_english_on_demand();
    let Some(window) = web_sys::window() else { return worker_side::serve() };
    language::select();
    let page = window.document().expect("a window has a page");
    let root = page.get_element_by_id("app").expect("index.html has a place for the app");
    // The speaker notes and the gallery of marks are separate pages, which don't start a cluster.
    match window.location().hash().as_deref() {
        Ok(hash) if hash.starts_with(MARK) => drop(yew::Renderer::<Notes>::with_root(root).render()),
        Ok("#marks") => drop(yew::Renderer::<Marks>::with_root(root).render()),
        _ => addresses::start_when_checked(|| drop(yew::Renderer::<App>::with_root(root).render())),
    }
}
