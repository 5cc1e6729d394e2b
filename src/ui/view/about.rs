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
            <p>{ "Real Raft servers and a key-value store on a simulated network, so that you can see how Raft works." }</p>
            <dl>
                <dt>{ "Version" }</dt><dd>{ version::VERSION }</dd>
                <dt>{ "Date" }</dt><dd>{ date }</dd>
                <dt>{ "Licence" }</dt><dd>{ "MIT or Apache-2.0, at your choice" }</dd>
                <dt>{ "Typefaces" }</dt><dd>{ "Inter and JetBrains Mono, SIL Open Font License 1.1" }</dd>
            </dl>
            <p>{ "Everything runs in your browser. Nothing you do leaves it unless you share a link." }</p>
        </div>
    }
}
