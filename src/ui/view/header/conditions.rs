//! The one chip for everything that isn't normal. Its list names each thing in full, with a button that ends it.

use yew::prelude::*;

use super::popover::use_popover;
use crate::sim::settings::Share;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::stage::faults::Condition;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::send_on_click;
use crate::words::language::phrase;

/// The chip names the first condition only if that name has at most this many bytes. Otherwise it counts.
const MAX_NAME_LENGTH: usize = 36;

#[derive(Properties, PartialEq)]
struct Props {
    faults: Vec<Condition>,
    /// The share of messages that the network loses. Nothing else shows it, so even a phone's chip names it.
    loss: Share,
    send: Callback<Msg>,
}

pub(super) fn view(faults: Vec<Condition>, loss: Share, send: &Callback<Msg>) -> Html {
    html! { <Conditions {faults} {loss} send={send.clone()} /> }
}

#[component]
fn Conditions(Props { faults, loss, send }: &Props) -> Html {
    let is_open = use_popover(".conditions");
    let handle = is_open.clone();
    let count = phrase!("fault.count", n = faults.len()).to_string();
    let name = match &faults[..] {
        [only] if only.label.len() <= MAX_NAME_LENGTH => only.label.clone(),
        [first, rest @ ..] if first.label.len() <= MAX_NAME_LENGTH => {
            format!("{} · +{}", first.label, rest.len())
        }
        _ => count.clone(),
    };
    let brief = match (loss.0 / 10_000, faults.len()) {
        (0, all) => all.to_string(),
        (percent, 1) => phrase!("fault.loss.short", percent = u64::from(percent)).to_string(),
        (percent, _) => format!("{} +", phrase!("fault.loss.short", percent = u64::from(percent))),
    };
    let row = |Condition { label, verb, msg }: &Condition| {
        html! {
            <li key={label.as_str()}>
                <span>{ label }</span>
                <button class="btn" aria-label={phrase!("fault.button", verb = *verb, what = label.clone()).to_string()} disabled={msg.is_none()}
                    onclick={msg.clone().map(|msg| send_on_click(msg, send))}>{ *verb }</button>
            </li>
        }
    };
    html! {
        <div class="conditions" role="group" aria-label={phrase!("fault.title").text()}>
            <button class="btn" title={phrase!("fault.title").text()} aria-expanded={is_open.to_string()} onclick={move |_| handle.set(!*handle)}>
                { OutlineIcon::WARNING.view() }<span>{ name }</span><small>{ count }</small><b>{ brief }</b>
            </button>
            if *is_open { <ul class="not-normal">{ for faults.iter().map(row) }</ul> }
        </div>
    }
}
