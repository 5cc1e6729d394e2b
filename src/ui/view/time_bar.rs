//! The bar at the bottom: playback, the whole run and the most used tools. The guide puts *Back* and *Next* at its end.
//!
//! Every mode has this bar, so it also says whether the servers are real.

use yew::prelude::*;

use crate::ui::draw::icons::{self, OutlineIcon};
use crate::ui::state::features::demo::editor;
use crate::ui::state::features::events::state::EventListAction;
use crate::ui::state::features::real_servers::banner::Banner;
use crate::ui::state::model::action::{Action, PageAction, ToolAction};
use crate::ui::state::model::keys::tooltip;
use crate::ui::state::model::layout::{Layout, Picture, SurfaceKind, Tool};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::{Page, RunPage};
use crate::ui::state::model::panes::Pane;
use crate::ui::state::model::screen::Dialog;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{icon_button, words_switch};
use crate::ui::view::transport::{PlaybackButtons, clock_and_slowdown};
use crate::ui::view::{demo, embed, overview, real_servers};
use crate::words::language::phrase;

pub(crate) fn view(page: &Page, send: &Callback<Msg>) -> Html {
    let layout = page.layout();

    let has_run = page.run().is_some();
    let keep = page.with_run().and_then(|page| editor::offer_to_keep_what_if(&page));

    html! {
        <section class="time" aria-label={phrase!("stage.time").text()}>
            if let Some(banner) = Banner::of(page) { { real_servers::view(&banner, send) } }
            <div class="transport">
                if let Some(page) = page.with_run() { { playback(&page, keep.is_none(), send) } }
                <Dock {layout} {has_run} offers_chart={page.offers_chart()} send={send.clone()} />
                if let Some(keep) = &keep { { demo::what_if_buttons(keep, send) } }
                if layout.surface == SurfaceKind::Embedded { { embed::full_page_link() } }
            </div>
        </section>
    }
}

/// Draws the controls of time, and with `may_caption` the button for a caption where the run can have one.
fn playback(page: &RunPage, may_caption: bool, send: &Callback<Msg>) -> Html {
    let layout = page.layout();
    let playback = page.run.timeline.playback();
    let is_own_run = page.lesson().is_none() && !page.is_prepared() && page.services.live.is_none();
    let offers_caption = may_caption
        && !playback.playing
        && is_own_run
        && layout.surface == SurfaceKind::Page
        && !page.is_run_of_figure_2();
    let shows_whole_run = !playback.playing || layout.picture.is_over_time() || page.surface.has_strip;
    html! {
        <>
            <PlaybackButtons playing={playback.playing} is_seeking={page.run.timeline.is_seeking_far()} send={send.clone()} />
            { clock_and_slowdown(page.run.timeline.now(), page.run.timeline.pace(), (playback.stop, playback.slowdown()), send) }
            if shows_whole_run { { overview::view(page.run, send) } }
            if offers_caption { { caption_button(send) }{ demo::edit_button(page, send) } }
        </>
    }
}

fn caption_button(send: &Callback<Msg>) -> Html {
    let msg = Action::Events(EventListAction::Write);
    let title = tooltip(phrase!("captions.add").text(), &msg);
    html! {
        <ActionButton class="btn plain spare add-caption" {title} {msg} send={send.clone()}>
            { OutlineIcon::PENCIL.view() }<span>{ phrase!("captions.short").text() }</span>
        </ActionButton>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    layout: Layout,
    has_run: bool,
    offers_chart: bool,
    send: Callback<Msg>,
}

/// Draws the buttons at the bar's right end.
#[component]
fn Dock(Props { layout, has_run, offers_chart, send }: &Props) -> Html {
    let item = |class: &'static str, icon: OutlineIcon, name: &'static str, is_open: Option<bool>, msg| {
        html! {
            <ActionButton {class} is_pressed={is_open} {msg} send={send.clone()}>{ icon.view() }<span>{ name }</span></ActionButton>
        }
    };
    let toggle = |class, icon, it: Tool| {
        let is_open = layout.tool == Some(it);
        let msg = if is_open { Action::Tool(ToolAction::Close) } else { Action::Tool(ToolAction::Open(it)) };
        item(class, icon, it.name(), Some(is_open), msg)
    };
    let has_run = *has_run;
    let shows_chart = layout.picture == Picture::Chart;
    html! {
        <div class="dock">
            if has_run && (*offers_chart || shows_chart) {
                { item("btn plain open-chart", OutlineIcon::CHART, phrase!("clients_chart.short").text(), Some(shows_chart), Action::Tool(ToolAction::Toggle(Pane::Chart))) }
            }
            if has_run && (*offers_chart || !shows_chart) {
                { item("btn plain open-history", OutlineIcon::HISTORY, phrase!("dock.history").text(), Some(layout.picture == Picture::History), Action::Tool(ToolAction::Toggle(Pane::History))) }
            }
            if has_run && layout.surface == SurfaceKind::Page {
                { toggle("btn plain open-commands", OutlineIcon::CONSOLE, Tool::Commands) }
                { toggle("btn plain spare", OutlineIcon::INSPECTOR, Tool::Inside) }
                { toggle("btn plain spare open-legend", OutlineIcon::LEGEND, Tool::Legend) }
            }
            if layout.surface == SurfaceKind::Presenting {
                { words_switch("btn plain spare", send) }
                { item("btn plain", OutlineIcon::MENU, phrase!("top.menu").text(), None, Action::Show(Dialog::Menu)) }
                <div class="out-of-sight" data-announce=""><p>{ phrase!("dock.presenting").text() }</p></div>
                { icon_button("btn plain", icons::close(), phrase!("dock.end_presenting").text(), Action::Page(PageAction::Present), send) }
            }
        </div>
    }
}
