//! The buttons beside the cluster's health: the way on for a run that stands still, and one for each thing that isn't
//! normal.

use yew::prelude::*;

use crate::ui::draw::icons;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::stage::network::Choice;
use crate::ui::state::stage::{self, faults, repair};
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::{button, send_on_click};
use crate::words::language::phrase;

pub(crate) fn view(model: &Model, send: &Callback<Msg>) -> Html {
    let faults = faults::list(model);
    html! {
        <>
            if !faults.is_empty() { { draw_faults(&faults, send) } }
            if repair::is_offered(model) {
                { button("btn repair-offer", phrase!("stage.repair_by_entry").text(), Msg::Stage(StageMsg::RepairByEntry), send) }
            }
            if let Some((label, msg)) = stage::way_on(model) { { button("btn primary way-on", label, msg, send) } }
        </>
    }
}

/// Draws a button that undoes each fault or unusual setting.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn draw_faults(faults: &[Choice], send: &Callback<Msg>) -> Html {
    let undo = |Choice { label, msg, .. }: &Choice| {
        let name = phrase!("fault.undo", what = label.clone()).to_string();
        html! {
            <button title={name.clone()} aria-label={name} disabled={msg.is_none()} onclick={msg.clone().map(|msg| send_on_click(msg, send))}>
                <span>{ label }</span>if msg.is_some() { { icons::close() } }
            </button>
        }
    };
    html! { <div class="not-normal" role="group" aria-label={phrase!("fault.title").text()}>{ for faults.iter().map(undo) }</div> }
}
