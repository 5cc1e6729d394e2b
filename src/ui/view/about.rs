//! The About dialog: version, date and licences.

use yew::prelude::*;

use crate::version;

/// Renders the dialog's content.
pub fn view() -> Html {
    let date = match version::DATE {
        "" => "unknown",
        date => date,
    };
    html! {
        <div class="about">
            <p>{ "Real Raft servers and a key-value store on a simulated network, to see and to understand." }</p>
            <dl>
                <dt>{ "Version" }</dt><dd>{ version::VERSION }</dd>
                <dt>{ "Date" }</dt><dd>{ date }</dd>
                <dt>{ "Licence" }</dt><dd>{ "MIT or Apache-2.0, at your choice" }</dd>
                <dt>{ "Typefaces" }</dt><dd>{ "Inter and JetBrains Mono, SIL Open Font License 1.1" }</dd>
            </dl>
            <p>{ "All of it runs in this page. Nothing that you do leaves it, but for a link that you share yourself." }</p>
        </div>
    }
}
