//! The buttons that save or copy each view as a picture.

use yew::prelude::*;

use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::pictures::state::{Format, View};
use crate::ui::state::features::pictures::{VIEWS, name_view};
use crate::ui::state::features::puzzles::state::PuzzleAction;
use crate::ui::state::model::action::{Action, DownloadAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::button::{icon_button, send_on_click};
use crate::ui::view::chart;
use crate::words::language::phrase;

/// Draws the rows for the picture that is on screen.
pub(crate) fn of_screen(page: &RunPage, send: &Callback<Msg>) -> Html {
    let views: &[View] = match (page.shows_history(), page.shows_chart()) {
        (true, _) => &[View::History, View::WholeHistory],
        (false, true) => &[View::Chart],
        (false, false) => &[View::Stage],
    };
    let row = |view: &View| {
        let name =
            if *view == View::Stage { phrase!("share.ring_log").to_string() } else { name_view(page, *view) };
        html! { <div class="row" role="group" aria-label={name.clone()}><span class="for-slides">{ &name }</span>{ buttons(save_view(*view), None, send) }</div> }
    };
    html! { <>if views != [View::Stage] { { chart::range::view(page, send) } }{ for views.iter().map(row) }</> }
}

/// Draws the row for a puzzle's table.
pub(crate) fn of_puzzle(send: &Callback<Msg>) -> Html {
    let name = phrase!("message.logs").text();
    let save = |format| PuzzleAction::SavePicture(format).into();
    html! { <div class="row" role="group" aria-label={name}><span class="for-slides">{ name }</span>{ buttons(save, None, send) }</div> }
}

/// Draws the rows for all pictures.
pub(crate) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let row = |view: View| {
        let name = name_view(page, view);
        html! { <li><b>{ &name }</b>{ buttons(save_view(view), Some(&name), send) }</li> }
    };
    html! {
        <div class="pictures">
            <p>{ phrase!("picture.picture_titled").text() }</p>
            <ul>{ row(View::Stage) }{ for VIEWS.iter().map(|(view, _)| row(*view)) }</ul>
        </div>
    }
}

/// Draws the button under a picture that copies it.
pub(crate) fn copy_button(view: View, send: &Callback<Msg>) -> Html {
    let action = DownloadAction::Picture(view, Format::Clipboard).into();
    icon_button(
        "btn plain square",
        OutlineIcon::COPY.view(),
        phrase!("picture.copy.long").text(),
        action,
        send,
    )
}

fn save_view(view: View) -> impl Fn(Format) -> Action {
    move |format| DownloadAction::Picture(view, format).into()
}

/// Draws a button for each format. With a `name`, a screen reader hears it on each button.
fn buttons(save: impl Fn(Format) -> Action, name: Option<&str>, send: &Callback<Msg>) -> Html {
    let button = |(format, word): (Format, &'static str)| {
        let label = name.map(|name| match format {
            Format::Clipboard => phrase!("picture.copy.named", name = name).to_string(),
            Format::Png | Format::Svg => phrase!("picture.save_as", name = name, format = word).to_string(),
        });
        html! { <button class="btn" aria-label={label} onclick={send_on_click(save(format), send)}>{ word }</button> }
    };
    [(Format::Clipboard, phrase!("picture.copy").text()), (Format::Png, "PNG"), (Format::Svg, "SVG")]
        .into_iter()
        .map(button)
        .collect()
}
