//! The dialog that compares two runs: their first difference, both histories at the same time, and a table of
//! results.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::diagram::svg::{self, NAMES_WIDTH, Paint};
use crate::raft::Time;
use crate::ui::base::clock;
use crate::ui::base::direction::Direction;
use crate::ui::state::msg::Msg;
use crate::ui::state::run::compare_runs::{CompareMsg, HISTORY_SIZE, RunComparison};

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
                <div class="row">
                    <button class="btn" onclick={on_click(CompareMsg::Step(Direction::Back))}>{ "Previous event" }</button>
                    <button class="btn" onclick={on_click(CompareMsg::Step(Direction::Onward))}>{ "Next event" }</button>
                    <button class="btn" disabled={!differs} onclick={on_click(CompareMsg::First)}>{ "First difference" }</button>
                    <output class="clock">{ clock::seconds(beside.at) }</output>
                    <input type="range" aria-label="Moment of both runs" min="0" max={(beside.end.0 / 1_000).to_string()}
                        value={(beside.at.0 / 1_000).to_string()} aria-valuetext={clock::seconds(beside.at)} oninput={seek} />
                </div>
                { run_history(beside, 0) }
                { run_history(beside, 1) }
            </div>
            { table(beside) }
        </div>
    }
}

/// Renders one run's history, with the playhead at its centre once the run is long enough.
fn run_history(beside: &RunComparison, index: usize) -> Html {
    let ((figure, event), name, width) =
        (&beside.figures[index], &beside.names[index], HISTORY_SIZE.0 as i32);
    let left = (figure.position(*event, beside.at) - (width - NAMES_WIDTH) / 2).max(0);
    let marks = svg::draw_still(
        figure,
        &Paint::page(&format!("beside-{index}-")),
        (left, width),
        (*event, beside.at),
        "",
    );
    let picture =
        format!(r#"<svg viewBox="0 0 {width} {}" aria-hidden="true">{marks}</svg>"#, figure.extent());
    html! {
        <figure key={index}>
            <figcaption>
                <b>{ name }</b>{ " " }
                { for beside.modified[index].iter().map(|mark| html! { <span class="modified">{ mark }</span> }) }
                { " " }{ &beside.told[index] }
            </figcaption>
            <div class="beside-lanes" tabindex="0" role="img" aria-label={format!("{name}: {}", beside.told[index])}>{ Html::from_html_unchecked(picture.into()) }</div>
        </figure>
    }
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
