//! The dialog that compares two runs: their first difference, both histories at the same time, and a table of
//! results.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::raft::Time;
use crate::ui::base::clock;
use crate::ui::base::direction::Direction;
use crate::ui::state::msg::Msg;
use crate::ui::state::run::compare_runs::{CompareMsg, HISTORY_SIZE, RunComparison};
use crate::ui::state::time::picture::parts::Picture;
use crate::ui::view::history::{SharedPicture, static_view};

/// Renders the dialog's content.
pub fn view(beside: Option<&RunComparison>, send: &Callback<Msg>) -> Html {
    let Some(beside) = beside else { return html! {} };
    let on_click = |on_click: CompareMsg| send.reform(move |_: MouseEvent| Msg::Beside(on_click.clone()));
    let seek = send.reform(|event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        Msg::Beside(CompareMsg::Seek(Time(slider.value_as_number() as u64 * 1_000)))
    });
    let [left, right] = &beside.names;
    let differs = beside.comparison.first.is_some();
    html! {
        <div class="beside">
            <p role="status">{ beside.comparison.sentence([left, right]) }</p>
            <div class="both">
                { run_history(beside, 0) }
                { run_history(beside, 1) }
                <div class="row">
                    <button class="btn" onclick={on_click(CompareMsg::Step(Direction::Back))}>{ "Previous event" }</button>
                    <button class="btn" onclick={on_click(CompareMsg::Step(Direction::Onward))}>{ "Next event" }</button>
                    <button class="btn" disabled={!differs} onclick={on_click(CompareMsg::First)}>{ "First difference" }</button>
                    <output class="clock">{ clock::seconds(beside.at) }</output>
                    <input type="range" aria-label="Moment of both runs" min="0" max={(beside.end.0 / 1_000).to_string()}
                        value={(beside.at.0 / 1_000).to_string()} aria-valuetext={clock::seconds(beside.at)} oninput={seek} />
                </div>
            </div>
            { table(beside) }
        </div>
    }
}

/// Renders one run's history at a fixed scale. A narrow screen crops it around the playhead.
fn run_history(beside: &RunComparison, index: usize) -> Html {
    let picture = &beside.pictures[index];
    let name = &beside.names[index];
    let now = HISTORY_SIZE.0 / 2.0;
    let (names, lanes) =
        (format!("0 0 34 {}", HISTORY_SIZE.1), format!("0 0 {} {}", HISTORY_SIZE.0, HISTORY_SIZE.1));
    html! {
        <figure key={index}>
            <figcaption>
                <b>{ name }</b>{ " " }
                { for beside.modified[index].iter().map(|mark| html! { <span class="modified">{ mark }</span> }) }
                { " " }{ &beside.told[index] }
            </figcaption>
            <div class="beside-lanes">
                <svg class="beside-names" viewBox={names} aria-hidden="true">{ lane_names(picture) }</svg>
                <svg class="history" viewBox={lanes} preserveAspectRatio="xMidYMid slice" role="img" aria-label={format!("{name}: {}", beside.told[index])}>
                    { static_view(&SharedPicture(Rc::clone(picture))) }
                    <line class="playhead" x1={now.to_string()} x2={now.to_string()} y1="0" y2={picture.floor.to_string()} />
                </svg>
            </div>
        </figure>
    }
}

fn lane_names(picture: &Picture) -> Html {
    let servers = picture.rows.iter().map(|row| (row.server.to_string(), row.y));
    let lanes = servers.chain(picture.clients.iter().map(|row| (row.client.to_string(), row.y)));
    let name = |(name, y): (String, f64)| html! { <text key={name.clone()} class="lane-name" x="8" y={(y + 4.5).to_string()}>{ name }</text> };
    html! { <g>{ for lanes.map(name) }</g> }
}

fn table(beside: &RunComparison) -> Html {
    let [left, right] = &beside.names;
    let row = |(what, one, other): (&'static str, String, String)| {
        let class = (one != other).then_some("differs");
        html! { <tr key={what} {class}><th scope="row">{ what }</th><td>{ one }</td><td>{ other }</td></tr> }
    };
    html! {
        <table>
            <thead><tr><td>{ format!("up to {}", clock::seconds(beside.until)) }</td><th scope="col">{ left }</th><th scope="col">{ right }</th></tr></thead>
            <tbody>{ for beside.comparison.table().into_iter().map(row) }</tbody>
        </table>
    }
}
