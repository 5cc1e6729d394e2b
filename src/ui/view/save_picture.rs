//! The dialog that saves a view as a picture.

use yew::prelude::*;

use crate::ui::state::msg::Msg;
use crate::ui::state::picture::{Format, VIEWS, View};

/// Renders the dialog's content.
pub fn view(send: &Callback<Msg>) -> Html {
    html! {
        <div class="pictures">
            <p>{ "The picture is titled with the run's name and time, and looks the same in other programs. A PNG has twice the screen's resolution." }</p>
            <ul>{ row(View::Stage, "Ring, log and data", send) }{ for VIEWS.iter().map(|(view, name)| row(*view, name, send)) }</ul>
        </div>
    }
}

fn row(view: View, name: &'static str, send: &Callback<Msg>) -> Html {
    let save = |format: Format, word: &'static str| {
        let press = send.reform(move |_: MouseEvent| Msg::SavePicture(view, format));
        html! { <button class="btn" aria-label={format!("{name} as {word}")} onclick={press}>{ word }</button> }
    };
    html! { <li key={name}><b>{ name }</b>{ save(Format::Svg, "SVG") }{ save(Format::Png, "PNG") }</li> }
}
