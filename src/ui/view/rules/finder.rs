//! The search section of the Rules panel: its limits, progress and result.

use yew::prelude::*;

use crate::ui::state::features::rules::state::{
    CLUSTER_SIZES, EVENT_LIMITS, RUN_LIMITS, SearchAction, SearchState, SearchStatus, with_separators,
};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::drop_down::DropDown;
use crate::words::language::{name_rule, phrase};

/// Renders the search's limits and status.
pub fn view(searching: &SearchState, send: &Callback<Msg>) -> Html {
    let is_running = searching.is_running();
    let rule = searching.latest().map(|(rule, _)| name_rule(*rule));
    html! {
        <section class={classes!("finder", searching.latest().is_some().then_some("begun"))} aria-label={phrase!("finder.title").text()}>
            <div class="choices">
                <h3>{ phrase!("finder.limits").text() }</h3>
                { limit_select(phrase!("finder.servers").text(), &CLUSTER_SIZES, searching.servers(), is_running, send.reform(|n| SearchAction::Servers(n).into())) }
                { limit_select(phrase!("rail.events").text(), &EVENT_LIMITS, searching.max_events(), is_running, send.reform(|n| SearchAction::Events(n).into())) }
                { limit_select(phrase!("finder.runs").text(), &RUN_LIMITS, searching.max_runs(), is_running, send.reform(|n| SearchAction::Runs(n).into())) }
            </div>
            <div class="standing">
                <p role="status">
                    { rule.map(|rule| html! { <b>{ format!("{rule} ") }</b> }) }{ searching.describe() }
                </p>
                { progress(searching) }
                <div class="row">{ for buttons(searching, send) }</div>
            </div>
        </section>
    }
}

/// Renders the drop-down list for one limit. Zero is shown as "any".
fn limit_select(
    name: &'static str,
    all: &[u64],
    chosen: u64,
    is_running: bool,
    choose: Callback<u64>,
) -> Html {
    let on_choose = choose.reform(|value: String| value.parse().unwrap_or_default());
    let option = |number: &u64| {
        let label = if *number == 0 { phrase!("finder.any").to_string() } else { with_separators(*number) };
        (number.to_string(), label)
    };
    let options: Vec<_> = all.iter().map(option).collect();
    html! {
        <label>{ name }<DropDown disabled={is_running} {options} value={chosen.to_string()} {on_choose} /></label>
    }
}

fn progress(searching: &SearchState) -> Html {
    let tried = match searching.latest() {
        Some((_, SearchStatus::Tries { runs, .. })) => (*runs).min(searching.max_runs()),
        _ => return html! { <div class="progress"></div> },
    };
    html! { <progress class="progress" aria-label={phrase!("finder.progress").text()} max={searching.max_runs().to_string()} value={tried.to_string()}></progress> }
}

fn buttons(searching: &SearchState, send: &Callback<Msg>) -> Vec<Html> {
    let button = |label: &'static str, step: SearchAction| {
        let class = classes!("btn", matches!(step, SearchAction::Take).then_some("opens-run"));
        let press = send.reform(move |_: MouseEvent| step.clone().into());
        html! { <button key={label} {class} onclick={press}>{ label }</button> }
    };
    let Some((rule, standing)) = searching.latest() else { return Vec::new() };
    match standing {
        SearchStatus::Tries { best: None, .. } => {
            vec![button(phrase!("finder.cancel").text(), SearchAction::Cancel)]
        }
        SearchStatus::Tries { best: Some(_), .. } => {
            vec![
                button(phrase!("finder.cancel").text(), SearchAction::Cancel),
                button(phrase!("finder.open").text(), SearchAction::Take),
            ]
        }
        SearchStatus::Waits { .. } => vec![button(phrase!("finder.open").text(), SearchAction::Take)],
        SearchStatus::Failed => vec![button(phrase!("lesson.try_again").text(), SearchAction::Begin(*rule))],
        SearchStatus::Nothing(_) | SearchStatus::Cancelled(_) | SearchStatus::Opened { .. } => {
            vec![button(phrase!("finder.again").text(), SearchAction::Begin(*rule))]
        }
    }
}
