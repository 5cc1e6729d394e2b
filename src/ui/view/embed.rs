//! The link from an embed to the full page.

use yew::prelude::*;

use crate::ui::browser::site;
use crate::ui::state::features::share::embed::without_embed_option;
use crate::words::language::phrase;

/// Renders a link that opens the full page in a new tab.
pub fn full_page_link() -> Html {
    let Some(page) = site::shared_url() else { return Html::default() };
    let address = web_sys::window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    let fragment = address.find('#').map_or("", |at| &address[at..]);
    let whole = page + &without_embed_option(fragment);
    html! {
        <a class="btn plain whole" href={whole} target="_blank" rel="noopener" title={phrase!("embed.open_raftarium").text()}>
            <span class="site">{ "Raftarium" }</span><span aria-hidden="true">{ "↗" }</span>
        </a>
    }
}
