//! The site that serves the page. The one file has no site, because its address is a path on a disk, or private to a learning platform.
//!
//! Every link that leaves the page begins with an address from here, so the file can't make one.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::ui::browser::{document, one_file, window};
use crate::ui::state::features::share::embed;
use crate::ui::state::model::panes::Pane;
use crate::words::language::current::has_paper_words;

/// Returns the page's address without its query and fragment; `None` in the one file.
pub(crate) fn address() -> Option<String> {
    let whole = window().location().href().ok().filter(|_| !one_file::is_running())?;
    Some(embed::base_url(&whole).into())
}

/// Returns the page's address as it is shared, without a fragment; `None` in the one file.
pub(crate) fn shared_url() -> Option<String> {
    Some(address()? + &shared_query())
}

/// Returns the query that asks for the words, the picture and the close-up that are shown. It is empty for the usual ones.
pub(crate) fn shared_query() -> String {
    let read =
        |selector: &str, attribute: &str| document().query_selector(selector).ok()??.get_attribute(attribute);
    let view = read(".app", "data-view");
    let picture = Pane::ALL.into_iter().find(|pane| view.as_deref() == Some(pane.id()));
    let query = embed::shared_url("", has_paper_words(), picture);
    read("[data-inside]", "data-inside").map(|server| embed::with_close_up(&query, &server)).unwrap_or(query)
}

/// Returns the relative address of a plain lesson page or a page of the manual; `None` in the one file, which lacks them.
pub(crate) fn plain_page(name: &str) -> Option<String> {
    (!one_file::is_running()).then(|| format!("lessons/{name}"))
}

/// Lets a lesson's links to the glossary and the misconceptions work without their plain pages, if those are missing. A
/// click finds the entry in the attribute `data-page`, and a new tab gets the list of lessons.
pub(crate) fn adapt_links(html: &str) -> String {
    match one_file::is_running() {
        true => html.replace("<a href=\"lessons/", "<a href=\"#lessons\" data-page=\"lessons/"),
        false => html.into(),
    }
}

/// Downloads what the offline copy lacks. Returns whether the copy is complete, or `None` if this page can keep none.
pub(crate) async fn complete_offline_copy() -> Option<bool> {
    // `public/offline.js` defines it.
    let complete: Function = Reflect::get(&window(), &"completeOfflineCopy".into()).ok()?.dyn_into().ok()?;
    JsFuture::from(complete.call0(&JsValue::NULL).ok()?.unchecked_into::<Promise>()).await.ok()?.as_bool()
}
