//! The History's controls: the zoom buttons, the button that scrolls back to the playhead, and the list that describes
//! the visible events in words.

use yew::prelude::*;

use crate::diagram::{Entry, Level};
use crate::ui::base::clock;
use crate::ui::base::direction::Direction;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::history::scrubbing::HistoryAction;
use crate::ui::state::features::history::scrubbing::open_target;
use crate::ui::state::features::pictures::state::View;
use crate::ui::state::model::action::{Action, SeekAction, ToolAction};
use crate::ui::state::model::layout::Section;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::state::model::panes::Pane;
use crate::ui::state::timeline::target::SeekTarget;
use crate::ui::view::button::{button, icon_button, send_on_click};
use crate::ui::view::pictures;
use crate::ui::view::stage::{move_focus_with_arrows, tab_index};
use crate::words::language::phrase;

/// The maximum number of lines in the list of events. If there are more, the earliest are left out.
const MAX_LINES: usize = 200;

/// Draws the buttons under the History.
pub(crate) fn view(level: Level, send: &Callback<Msg>) -> Html {
    let zoom = |factor: f64, name: &'static str, sign: char, limit: Level| {
        let onclick = send_on_click(Action::History(HistoryAction::Zoom { factor, x: None }), send);
        html! { <button class="btn plain square" aria-label={name} title={name} aria-disabled={(level == limit).then_some("true")} {onclick}>{ sign }</button> }
    };
    html! {
        <div class="history-tools">
            { icon_button("btn plain square", OutlineIcon::CHART.view(), phrase!("clients_chart.title").text(), ToolAction::Toggle(Pane::Chart).into(), send) }
            { pictures::copy_button(View::History, send) }
            { button("btn plain", phrase!("history.list").text(), Action::Tool(ToolAction::OpenSection(Section::InSight)), send) }
            { zoom(2.0, phrase!("history.less").text(), '−', Level::Terms) }
            <output>{ name_level(level) }</output>
            { zoom(0.5, phrase!("history.more").text(), '+', Level::Messages) }
        </div>
    }
}

/// Lists the events that the History has in sight.
pub(crate) fn events_in_sight(page: &RunPage, send: &Callback<Msg>) -> Html {
    let Some(scene) = page.run.viewport.scene() else { return Html::default() };
    let (from, to) = page.run.viewport.visible();
    let mut entries = scene.figure.entries(from, to);
    entries.retain(|entry| !(page.is_asking() && entry.is_verdict));
    entries.drain(..entries.len().saturating_sub(MAX_LINES));
    html! {
        <div class="history-list">
            <ol aria-label={phrase!("history.what_happened").text()} onkeydown={move_focus_with_arrows(".history-list button")}>
                { for entries.into_iter().enumerate().map(|(nth, entry)| line(nth, entry, send)) }
            </ol>
        </div>
    }
}

fn line(nth: usize, Entry { at, words, target, .. }: Entry, send: &Callback<Msg>) -> Html {
    let ((event, selection), send) = (open_target(target), send.clone());
    let onclick = move |_| {
        event.into_iter().for_each(|event| send.emit(SeekAction::GoTo(SeekTarget::Event(event)).into()));
        send.emit(Action::Select(Some(selection)).into());
    };
    html! { <li><button tabindex={tab_index(nth)} {onclick}><time>{ clock::seconds(at) }</time>{ " " }<span>{ words }</span></button></li> }
}

fn name_level(level: Level) -> &'static str {
    match level {
        Level::Messages => phrase!("history.level.messages"),
        Level::Steps => phrase!("history.level.steps"),
        Level::Outline => phrase!("history.level.outline"),
        Level::Sketch => phrase!("history.level.sketch"),
        Level::Terms => phrase!("history.level.terms"),
    }
    .text()
}

/// Draws the button that scrolls back to a playhead that is out of sight.
pub(super) fn show_playhead_button((side, fraction): (Direction, f64), send: &Callback<Msg>) -> Html {
    let class = classes!("btn", "way-back", (side == Direction::Onward).then_some("onward"));
    html! { <button {class} onclick={send_on_click(Action::History(HistoryAction::LookAt(fraction)), send)}>{ phrase!("history.show_playhead").text() }</button> }
}
