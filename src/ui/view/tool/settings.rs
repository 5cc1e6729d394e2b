//! The tool *Settings*: the common changes to network and size, and under them every link, machine and setting.

use yew::prelude::*;

use crate::lesson::means::parse_lines;
use crate::raft::ServerId;
use crate::recording::link::locks::Lock;
use crate::script::Line;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::ui::base::moment::Moment;
use crate::ui::state::features::stage::network::{self, Choice, Row};
use crate::ui::state::features::stage::schedule;
use crate::ui::state::model::layout::Section;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::{Page, RunPage};
use crate::ui::view::button::send_on_click;
use crate::ui::view::commands::sentence;
use crate::ui::view::dials;
use crate::ui::view::faults::Faults;
use crate::ui::view::new_run::NewRun;
use crate::ui::view::tool::{fold, unless_locked};
use crate::words::language::phrase;

pub(super) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let row = |Row { title, choices, note }: &Row| {
        html! {
            <fieldset>
                <legend>{ *title }</legend><>{ for choices.iter().map(|it| choice(it, send)) }</>
                if !note.is_empty() { <small>{ note }</small> }
            </fieldset>
        }
    };
    let moment = || Moment(page.run.timeline.frame().clone());
    let faults = || {
        unless_locked(
            Lock::Faults,
            page.visitor.locks,
            html! { <Faults moment={moment()} send={send.clone()} /> },
        )
    };
    let settings = || {
        unless_locked(
            Lock::Settings,
            page.visitor.locks,
            dials::draw_panel(&moment(), &list_wanted_settings(page), send),
        )
    };
    let new_run = || html! { <div class="panel"><NewRun send={send.clone()} /><p role="status">{ sentence(&page.screen.status) }</p></div> };
    let servers = network::separable_servers(page);
    html! {
        <>
            <div class="panel network-choices">
                if !servers.is_empty() { <SplitChoice moment={moment()} {servers} send={send.clone()} /> }
                <>{ for network::rows(page).iter().map(row) }</>
                <>{ for schedule::rows(page).iter().map(row) }</>
            </div>
            { fold(Section::Faults, phrase!("tool.links_machines").text(), page, send, faults) }
            { fold(Section::AllSettings, phrase!("network.all_settings").text(), page, send, settings) }
            { fold(Section::NewRun, phrase!("top.new_run").text(), page, send, new_run) }
            if page.policy().offers_setup() { <p class="panel">{ choice(&network::edit_logs(page), send) }</p> }
        </>
    }
}

/// Returns the settings that the solution of the open task changes.
fn list_wanted_settings(page: &Page) -> Vec<Setting> {
    let lines = page
        .lesson()
        .and_then(|lesson| lesson.task())
        .into_iter()
        .flat_map(|task| parse_lines(task.actions()));
    lines
        .flat_map(|line| if let Line::Act(Statement::Set(settings)) = line { settings } else { Vec::new() })
        .collect()
}

fn choice(Choice { label, msg, is_current }: &Choice, send: &Callback<Msg>) -> Html {
    // Applying the current value again would change nothing, but would start a new branch if the user views the past.
    let onclick = msg.clone().filter(|_| *is_current != Some(true)).map(|msg| send_on_click(msg, send));
    html! { <button class="btn" aria-pressed={is_current.map(|it| it.to_string())} disabled={msg.is_none()} {onclick}>{ label }</button> }
}

#[derive(Properties, PartialEq)]
struct Props {
    moment: Moment,
    servers: Vec<ServerId>,
    send: Callback<Msg>,
}

/// Draws a toggle for each server, and the button that splits the chosen ones off.
#[component]
fn SplitChoice(Props { moment, servers, send }: &Props) -> Html {
    let chosen = use_state(Vec::<ServerId>::new);
    let toggle = |id: &ServerId| {
        let (is_chosen, setter) = (chosen.contains(id), chosen.setter());
        let next: Vec<_> =
            servers.iter().copied().filter(|other| chosen.contains(other) != (other == id)).collect();
        html! { <button class="btn" aria-pressed={is_chosen.to_string()} onclick={move |_| setter.set(next.clone())}>{ id.to_string() }</button> }
    };
    let split = Choice {
        label: phrase!("network.split").to_string(),
        msg: network::split(&moment.cluster, servers, &chosen),
        is_current: None,
    };
    html! {
        <fieldset class="split-choice">
            <legend>{ phrase!("network.split.choose").text() }</legend>{ for servers.iter().map(toggle) }{ choice(&split, send) }
        </fieldset>
    }
}
