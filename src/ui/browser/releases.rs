//! Finds earlier releases that are deployed next to this page, under `v/NAME/`.

use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, Url};
use yew::Callback;

use crate::ui::browser::fetching::fetch_text;
use crate::ui::browser::{document, site};
use crate::ui::state::model::reply::Reply;

/// Sends the URL that opens `fragment` in the release `name`, if that release is deployed.
pub fn find(name: &'static str, fragment: String, send: Callback<Reply>) {
    spawn_local(async move {
        for folder in candidate_urls(name) {
            if is_release(&folder).await {
                return send.emit(Reply::ReleaseFound(format!("{folder}{fragment}")));
            }
        }
    });
}

/// Returns the release's possible URLs: below this page, and next to it if this page is itself under `v/`.
fn candidate_urls(name: &str) -> Vec<String> {
    let Some(page) = site::address() else { return Vec::new() };
    let below = Url::new_with_base(&format!("v/{name}/"), &page);
    let is_kept = Url::new(&page).is_ok_and(|page| page.pathname().rsplit('/').nth(2) == Some("v"));
    let beside = is_kept.then(|| Url::new_with_base(&format!("../{name}/"), &page));
    beside.into_iter().chain([below]).flatten().map(|url| url.href()).collect()
}

/// Returns whether a different release is served at `folder`. Many hosts serve the current page for unknown
/// paths.
async fn is_release(folder: &str) -> bool {
    let Ok(text) = fetch_text(folder).await else { return false };
    let own = document().query_selector("script[data-wasm]").ok().flatten();
    let own = own.as_ref().and_then(|script: &Element| script.get_attribute("data-js"));
    text.contains("data-wasm") && own.is_none_or(|own| !text.contains(&own))
}
