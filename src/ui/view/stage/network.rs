//! The button *Network and size* with its dialog, and the buttons that each undo a fault or an unusual setting.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::ui::draw::icons::{self, OutlineIcon};
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::screen::Rail;
use crate::ui::state::stage::faults;
use crate::ui::state::stage::network::{self, Choice, Row};
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::stage::modal::Modal;
use crate::words::language::phrase;

/// Draws the button *Network and size*, which is beside the button that adds a server.
pub(super) fn control(send: &Callback<Msg>) -> Html {
    let (name, onclick) =
        (phrase!("network.title").text(), send_on_click(Msg::Stage(StageMsg::ShowNetwork), send));
    html! {
        <button class="network-control" aria-label={name} title={name} aria-haspopup="dialog" {onclick}>
            <i>{ OutlineIcon::SLIDERS.view() }</i><span>{ name }</span>
        </button>
    }
}

/// Draws a button that undoes each fault or unusual setting; nothing if there are none.
pub(crate) fn fault_buttons(model: &Model, send: &Callback<Msg>) -> Html {
    let faults = faults::list(model);
    if faults.is_empty() { Html::default() } else { draw_faults(&faults, send) }
}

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

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn dialog(model: &Model, send: &Callback<Msg>) -> Html {
    let row = |Row { title, choices }: &Row| {
        html! { <fieldset><legend>{ *title }</legend>{ for choices.iter().map(|it| choice(it, send)) }</fieldset> }
    };
    let settings = button("btn", phrase!("network.all_settings").text(), Msg::Rail(Rail::Settings), send);
    let buttons = html! { <>{ choice(&network::edit_logs(model), send) }{ settings }</> };
    html! {
        <Modal key="network" title={phrase!("network.title").text()} class="network-dialog" {buttons} send={send.clone()}>
            <SplitChoice servers={network::separable_servers(model)} send={send.clone()} />
            { for network::rows(model).iter().map(row) }
        </Modal>
    }
}

fn choice(Choice { label, msg, is_current }: &Choice, send: &Callback<Msg>) -> Html {
    // Choosing the current value only closes the dialog. Applying the value again would change nothing, but would start
    // a new branch of the run if the user is viewing the past.
    let msg = msg
        .clone()
        .map(|msg| if *is_current == Some(true) { Msg::Stage(StageMsg::CloseDialog) } else { msg });
    let (pressed, onclick) = (is_current.map(|it| it.to_string()), msg.map(|msg| send_on_click(msg, send)));
    html! { <button class="btn" aria-pressed={pressed} disabled={onclick.is_none()} {onclick}>{ label }</button> }
}

#[derive(Properties, PartialEq)]
struct Props {
    servers: Vec<ServerId>,
    send: Callback<Msg>,
}

/// Draws a toggle for each server, and the button that splits the chosen ones off.
#[component]
fn SplitChoice(Props { servers, send }: &Props) -> Html {
    let chosen = use_state(Vec::<ServerId>::new);
    let toggle = |id: &ServerId| {
        let (is_chosen, setter) = (chosen.contains(id), chosen.setter());
        let next: Vec<_> =
            servers.iter().copied().filter(|other| chosen.contains(other) != (other == id)).collect();
        html! { <button class="btn" aria-pressed={is_chosen.to_string()} onclick={move |_| setter.set(next.clone())}>{ id.to_string() }</button> }
    };
    let split = Choice {
        label: phrase!("network.split").to_string(),
        msg: network::split(servers, &chosen),
        is_current: None,
    };
    html! {
        <fieldset class="split-choice">
            <legend>{ phrase!("network.split.choose").text() }</legend>{ for servers.iter().map(toggle) }{ choice(&split, send) }
        </fieldset>
    }
}
