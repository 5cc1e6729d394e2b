//! The form that begins a run with any number of servers, automatic clients and a seed.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::script::presets::PRESETS;
use crate::sim::setup::MAX_SERVERS;
use crate::ui::state::features::runs::plan::Plan;
use crate::ui::state::model::action::{Action, OpenAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::value_field::{FieldKind, ValueField};
use crate::words::language::phrase;

const CLIENT_COUNTS: [u16; 5] = [0, 1, 2, 3, 5];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub send: Callback<Msg>,
}

/// Draws the form.
#[component]
pub fn NewRun(props: &Props) -> Html {
    let plan = use_state(Plan::default);
    let on_change = |change: fn(&mut Plan, u64)| {
        let plan = plan.clone();
        Callback::from(move |value: u64| {
            let mut next = (*plan).clone();
            change(&mut next, value);
            plan.set(next);
        })
    };
    let begin = Action::Open(OpenAction::Begin { name: None, script: plan.script(), play: true });
    let numbers = |all: &[u16]| all.iter().map(|n| (u64::from(*n), n.to_string())).collect::<Vec<_>>();
    let presets: Vec<_> = PRESETS.iter().enumerate().map(|(n, preset)| (n as u64, preset.name())).collect();
    html! {
        <div class="new-run">
            { number_field(phrase!("new_run.servers").text(), plan.servers.into(), MAX_SERVERS.into(), on_change(|plan, n| plan.servers = n as u16)) }
            { choice_field(phrase!("new_run.automatic_clients").text(), &numbers(&CLIENT_COUNTS), plan.clients.into(), on_change(|plan, n| plan.clients = n as u16)) }
            { choice_field(phrase!("new_run.network_disks").text(), &presets, plan.preset as u64, on_change(|plan, n| plan.preset = n as usize)) }
            { number_field(phrase!("new_run.random_seed").text(), plan.seed, u32::MAX.into(), on_change(|plan, n| plan.seed = n)) }
            <div class="row"><ActionButton class="btn primary" msg={begin} send={props.send.clone()}>{ phrase!("new_run.begin", n = u32::from(plan.servers)).to_string() }</ActionButton></div>
            </div>
    }
}

fn choice_field(legend: &'static str, values: &[(u64, String)], now: u64, on_change: Callback<u64>) -> Html {
    let button = |(value, word): &(u64, String)| {
        let value = *value;
        let press = on_change.reform(move |_: MouseEvent| value);
        let chosen = value == now;
        html! { <button key={word.clone()} class={classes!("btn", chosen.then_some("primary"))} aria-pressed={chosen.to_string()} onclick={press}>{ word }</button> }
    };
    html! { <fieldset><legend>{ legend }</legend>{ for values.iter().map(button) }</fieldset> }
}

fn number_field(label: &'static str, now: u64, limit: u64, on_change: Callback<u64>) -> Html {
    let typed = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let number = field.value_as_number();
        // The number in force stays if the typed one is no number, or is clamped to it.
        field.set_value(&now.to_string());
        if number.is_finite() {
            on_change.emit((number as u64).clamp(1, limit));
        }
    });
    html! {
        <label class="number">{ label }<ValueField kind={FieldKind::Count(limit)} value={now.to_string()} onchange={typed} /></label>
    }
}
