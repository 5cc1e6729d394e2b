//! The buttons that save each view as a picture.

use yew::prelude::*;

use crate::ui::state::model::action::DownloadAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::picture::{Format, View};
use crate::ui::state::tools::picture::{VIEWS, WHOLE_HISTORY};
use crate::words::language::{Phrase, phrase};

/// Renders the dialog's content.
pub fn view(send: &Callback<Msg>) -> Html {
    let rows = |(view, name): &(View, Phrase)| {
        html! {
            <>{ row(*view, name.text(), send) }if *view == View::History { { row(WHOLE_HISTORY, phrase!("picture.whole_history").text(), send) } }</>
        }
    };
    html! {
        <div class="pictures">
            <p>{ phrase!("picture.picture_titled").text() }</p>
            <ul>{ row(View::Stage, phrase!("picture.ring_log").text(), send) }{ for VIEWS.iter().map(rows) }</ul>
        </div>
    }
}

fn row(view: View, name: &'static str, send: &Callback<Msg>) -> Html {
    let save = |format: Format, word: &'static str| {
        let press = send.reform(move |_: MouseEvent| DownloadAction::Picture(view, format).into());
        html! { <button class="btn" aria-label={phrase!("picture.save_as", name = name, format = word).to_string()} onclick={press}>{ word }</button> }
    };
    html! { <li><b>{ name }</b>{ save(Format::Svg, "SVG") }{ save(Format::Png, "PNG") }</li> }
}
