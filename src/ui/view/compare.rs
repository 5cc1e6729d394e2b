//! The comparison of two runs on one clock: two rings with their logs, two Histories, or the clients' charts
//! with a table of results.

pub(crate) mod what_if;

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::diagram::svg::{self, NAMES_WIDTH, Paint};
use crate::diagram::{Sheet, Style};
use crate::raft::Time;
use crate::recording::Player;
use crate::sim::statement::Statement;
use crate::story::log::{Purpose, list_notes};
use crate::story::tallies::Tallies;
use crate::ui::base::clock;
use crate::ui::base::direction::Direction;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::state::features::compare::HISTORY_SIZE;
use crate::ui::state::features::compare::state::{CompareAction, RunComparison};
use crate::ui::state::features::compare::state::{ComparedView, WhatIfAction};
use crate::ui::state::features::runs::state::show_name;
use crate::ui::state::model::action::{Action, PageAction, TimeAction, ToolAction};
use crate::ui::state::model::layout::Tool;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::panes::Pane;
use crate::ui::state::timeline::last_statement::last_event_id;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::chart::pair::{ChartPair, Side};
use crate::ui::view::commands::sentence;
use crate::ui::view::logs::{self, LogsForPurpose};
use crate::ui::view::ring::{FreePlay, Ring};
use crate::ui::view::transport::reels::Clock;
use crate::words::language::current::has_paper_words;
use crate::words::language::phrase;

/// The room after the playhead in a History, in SVG units, for the labels of the latest events.
const MARGIN_AFTER_PLAYHEAD: i32 = 120;

/// Draws how far the two runs have been played, and the button that gives up.
pub(crate) fn progress(percent: u64, send: &Callback<Msg>) -> Html {
    html! {
        <div class="comparing">
            <h2 id="dialog-title">{ phrase!("compare.progress").text() }</h2>
            <progress max="100" value={percent.to_string()} aria-labelledby="dialog-title" />
            { button("btn", phrase!("time.stop").text(), Action::Escape, send) }
        </div>
    }
}

/// Renders the dialog's content.
pub fn view(beside: Option<&RunComparison>, send: &Callback<Msg>) -> Html {
    let Some(beside) = beside else { return html! {} };
    let [left, right] = &beside.names;
    html! {
        <div class={classes!("beside", (beside.view == ComparedView::Histories).then_some("stacked"))}>
            <h2 id="dialog-title" class="out-of-sight">{ phrase!("dialog.two_runs").text() }</h2>
            if beside.view == ComparedView::Results {
                <div class="compared-results" tabindex="0">
                    <ChartPair sides={list_sides(beside)} />
                    <div>
                        <p>{ beside.comparison.sentence([left, right]) }</p>
                        if beside.comparison.first.is_some() { { button("btn", phrase!("compare.first").text(), Action::Compare(CompareAction::First), send) } }
                    </div>
                    { table(beside) }
                </div>
            } else {
                <div class="both">{ side(beside, 0, send) }{ side(beside, 1, send) }</div>
                { what_if::draw_menu(beside, send).unwrap_or_default() }
            }
            { controls(beside, send) }
        </div>
    }
}

fn list_sides(beside: &RunComparison) -> Vec<Side> {
    let side = |index: usize| Side {
        name: show_name(&beside.names[index]).to_string(),
        record: beside.comparison.counts[index].clients.first().cloned().unwrap_or_default(),
        warning: beside.comparison.warn_of_refusals(index),
    };
    vec![side(0), side(1)]
}

fn controls(beside: &RunComparison, send: &Callback<Msg>) -> Html {
    let seek = send.reform(|event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        CompareAction::Seek(Time(slider.value_as_number() as u64 * 1_000)).into()
    });
    let switch = |label: &'static str, view, msg| {
        html! { <button class="btn" aria-pressed={(beside.view == view).to_string()} onclick={send_on_click(msg, send)}>{ label }</button> }
    };
    let play = if beside.is_moving() { phrase!("time.pause") } else { phrase!("time.play") };
    html! {
        <div class="row">
            { button("btn play", play.text(), Action::Time(TimeAction::PlayOrPause), send) }
            { button("btn", phrase!("dock.back").text(), Action::GoToStop(Direction::Back), send) }
            <button class="btn primary" autofocus=true onclick={send_on_click(Action::GoToStop(Direction::Onward), send)}>{ phrase!("dock.next").text() }</button>
            <Clock now={beside.at} />
            <input type="range" aria-label={phrase!("stage.time").text()} min="0" max={(beside.end.0 / 1_000).to_string()}
                value={(beside.at.0 / 1_000).to_string()} aria-valuetext={clock::seconds(beside.at)} oninput={seek} />
            { switch(phrase!("dock.history").text(), ComparedView::Histories, Action::Tool(ToolAction::Toggle(Pane::History))) }
            { switch(phrase!("compare.results").text(), ComparedView::Results, Action::Tool(ToolAction::Open(Tool::Figures))) }
            { button("btn", phrase!("dialog.close").text(), Action::Page(PageAction::CloseDialog), send) }
        </div>
    }
}

/// Draws one run's name, sentence and picture.
fn side(beside: &RunComparison, index: usize, send: &Callback<Msg>) -> Html {
    let player = &beside.players[index];
    let harm = beside.harms[index].as_ref();
    let name = show_name(&beside.names[index]);
    html! {
        <section key={index} data-side={index.to_string()}>
            <header>
                <h3>{ &name }{ for beside.modified[index].iter().map(|mark| html! { <span class="modified">{ mark }</span> }) }</h3>
                <div aria-live={if beside.is_moving() { "off" } else { "polite" }}>
                    if harm != Some(&beside.told[index]) { <p>{ &beside.told[index] }</p> }
                    if let Some(harm) = harm { <p class="harm">{ sentence(harm) }</p> }
                </div>
            </header>
            if beside.view == ComparedView::Histories {
                <div class="beside-lanes" tabindex="0" role="img" aria-label={name}>{ history(player, index) }</div>
            } else {
                { ring_and_logs(beside, index, send) }
            }
        </section>
    }
}

/// Draws one cluster. What is done to it is done to both.
fn ring_and_logs(beside: &RunComparison, side: usize, send: &Callback<Msg>) -> Html {
    let player = &beside.players[side];
    let playing = beside.is_moving();
    let selection = beside.pressed.filter(|pressed| pressed.side == side).map(|pressed| pressed.subject);
    let select = send.reform(move |subject: Option<Selection>| {
        subject.map_or(WhatIfAction::CloseMenu, |subject| WhatIfAction::Press(side, subject)).into()
    });
    let say = send.reform(move |statement: Statement| WhatIfAction::Run(side, statement.to_string()).into());
    let frame = player.frame();
    let tallies = Rc::new(Tallies::of(&frame.cluster, player.events()));
    let plain = !has_paper_words();
    let logs = yew::props!(logs::Props {
        moment: Moment(frame.clone()),
        selection: None,
        plain,
        notes: list_notes(&frame.cluster, &tallies.counts, None),
        send: Callback::noop()
    });
    html! {
        <>
            <div class="cluster">
                <ContextProvider<FreePlay> context={FreePlay { omits_waiting_clients: true, ..FreePlay::default() }}>
                    <Ring frame={frame.clone()} now={player.now()} {selection} {select} {say} present=true {plain} {playing} {tallies} />
                </ContextProvider<FreePlay>>
            </div>
            <div class="logs" inert=true><LogsForPurpose {logs} purpose={Purpose::Explanation} has_terms=true /></div>
        </>
    }
}

/// Draws what has led up to the player's position.
fn history(player: &Player, index: usize) -> Html {
    let width = HISTORY_SIZE.0 as i32;
    let row_distance = (HISTORY_SIZE.1 as i32 / player.timeline().lanes.len().max(1) as i32).max(26);
    let style =
        Style { has_paper_words: has_paper_words(), clients_at: 50, row_distance, ..Style::default() };
    let event = last_event_id(player);
    let sheet = Sheet::open(player, style, event, width);
    let figure = sheet.figure();
    let left = (figure.position(event, player.now()) + MARGIN_AFTER_PLAYHEAD + NAMES_WIDTH - width).max(0);
    let paint = Paint::page(&format!("beside-{index}-"));
    let marks = svg::draw_still(figure, &paint, (left, width), (event, player.now()), "");
    let picture =
        format!(r#"<svg viewBox="0 0 {width} {}" aria-hidden="true">{marks}</svg>"#, figure.extent());
    Html::from_html_unchecked(picture.into())
}

fn table(beside: &RunComparison) -> Html {
    let [left, right] = &beside.names;
    let row = |(what, one, other): (&'static str, String, String)| {
        let class = (one != other).then_some("differs");
        html! { <tr key={what} {class}><th scope="row">{ what }</th><td>{ one }</td><td>{ other }</td></tr> }
    };
    html! {
        <table>
            <thead><tr><td>{ phrase!("compare.until", time = clock::seconds(beside.until)).to_string() }</td><th scope="col">{ left }</th><th scope="col">{ right }</th></tr></thead>
            <tbody>{ for beside.comparison.table().into_iter().map(row) }</tbody>
        </table>
    }
}
