//! The About dialog: version, date and licences.

use yew::prelude::*;

use crate::version;
use crate::words::language::phrase;

/// Renders the dialog's content.
pub fn view() -> Html {
    let date = match version::DATE {
        "" => phrase!("about.unknown").text(),
        date => date,
    };
    html! {
        <div class="about">
            <p>{ phrase!("about.raft").text() }</p>
            <p>{ phrase!("about.real_raft").text() }</p>
            <dl>
                <dt>{ phrase!("about.version").text() }</dt><dd>{ version::VERSION }</dd>
                <dt>{ phrase!("about.date").text() }</dt><dd>{ date }</dd>
                <dt>{ phrase!("about.licence").text() }</dt><dd>{ phrase!("about.mit_apache").text() }</dd>
                <dt>{ phrase!("about.typefaces").text() }</dt><dd>{ phrase!("about.inter_jetbrains").text() }</dd>
            </dl>
            <p>{ phrase!("about.everything_runs").text() }</p>
        </div>
    }
}
