//! The right end of the bottom bar: the buttons that open panes, and the presenter's controls.

use yew::prelude::*;

use crate::ui::base::direction::Direction;
use crate::ui::browser::document;
use crate::ui::draw::icons::{self, OutlineIcon};
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::msg::Msg;
use crate::ui::state::screen::Panel;
use crate::ui::state::time::notes::Slide;
use crate::ui::state::types::panes::{Pane, Panes};
use crate::ui::view::button::{button, icon_button, send_on_click, words_switch};
use crate::words::language::phrase;

/// The open panes, whose buttons appear pressed.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub panes: Panes,
    /// What a phone shows under the ring.
    pub panel: Panel,
    pub in_lesson: bool,
    pub send: Callback<Msg>,
}

/// Draws the buttons twice: a large screen shows any number of panes, a phone one at a time.
#[component]
pub(crate) fn Dock(props: &Props) -> Html {
    let send = &props.send;
    let toggle = |pane: Pane| tab(label(pane), props.panes.has(pane), Msg::Toggle(pane), send);
    let home = if props.in_lesson { Msg::Learn(LessonMsg::Show) } else { Msg::Panel(Panel::Logs) };
    let choose = |label, panel: Panel| {
        let is_open = props.panel == panel;
        if is_open && panel == Panel::Logs && !props.in_lesson {
            return tab(label, true, home.clone(), &send.reform(reveal_data));
        }
        tab(
            label,
            is_open,
            if is_open || panel == Panel::Learn { home.clone() } else { Msg::Panel(panel) },
            send,
        )
    };
    html! {
        <>
            <div class="dock wide-only" role="group" aria-label={phrase!("dock.panels").text()}>{ for Pane::ALL.into_iter().map(toggle) }</div>
            <div class="phone-tabs" role="group" aria-label={phrase!("dock.panel").text()}>
                if props.in_lesson { { choose((OutlineIcon::BOOK, phrase!("dock.lesson").text()), Panel::Learn) } }
                { choose((OutlineIcon::LOGS, phrase!("dock.data").text()), Panel::Logs) }
                { for Pane::ALL.into_iter().map(|pane| if pane == Pane::History { toggle(pane) } else { choose(label(pane), Panel::of(pane)) }) }
            </div>
        </>
    }
}

/// Scrolls to the data, which may be below a phone's screen, and passes the message on.
fn reveal_data(msg: Msg) -> Msg {
    if let Ok(Some(data)) = document().query_selector(".data") {
        data.scroll_into_view_with_bool(false);
    }
    msg
}

fn label(pane: Pane) -> (OutlineIcon, &'static str) {
    match pane {
        Pane::Console => (OutlineIcon::CONSOLE, phrase!("dock.console").text()),
        Pane::History => (OutlineIcon::HISTORY, phrase!("dock.history").text()),
        Pane::Inspector => (OutlineIcon::INSPECTOR, phrase!("dock.inspector").text()),
        Pane::Legend => (OutlineIcon::LEGEND, phrase!("dock.legend").text()),
    }
}

fn tab((icon, name): (OutlineIcon, &'static str), is_open: bool, msg: Msg, send: &Callback<Msg>) -> Html {
    html! { <button class="btn plain" aria-pressed={is_open.to_string()} onclick={send_on_click(msg, send)}>{ icon.view() }{ name }</button> }
}

/// Draws the button that switches between the ring and the History.
pub(crate) fn view_switch(has_history: bool, send: &Callback<Msg>) -> Html {
    tab(label(Pane::History), has_history, Msg::Toggle(Pane::History), send)
}

/// Draws the presenter's buttons for paging and for leaving the presenter view.
pub(crate) fn presenter(slide: &Slide, has_history: bool, send: &Callback<Msg>) -> Html {
    html! {
        <div class="clicker" role="group" aria-label={phrase!("dock.presenting").text()} data-announce="">
            <p class="out-of-sight">{ phrase!("dock.presenting_next").text() }</p>
            if slide.count > 0 { <span>{ phrase!("dock.slide", n = slide.number + 1, all = slide.count + 1).to_string() }</span> }
            { button("btn page", phrase!("dock.back").text(), Msg::Page(Direction::Back), send) }
            { button("btn page primary", phrase!("dock.next").text(), Msg::Page(Direction::Onward), send) }
            { words_switch("btn plain", send) }
            { view_switch(has_history, send) }
            { button("btn plain", phrase!("dock.start_over").text(), Msg::StartOver, send) }
            { icon_button("btn plain", icons::close(), phrase!("dock.end_presenting").text(), Msg::Present, send) }
        </div>
    }
}
