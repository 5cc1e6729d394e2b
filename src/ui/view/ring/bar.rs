//! The buttons for grouping servers.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Ends, Statement};
use crate::ui::base::selection::Selection;
use crate::ui::state::features::commands::action::UserAction;
use crate::ui::state::features::stage::action_list;
use crate::ui::view::button::listed_buttons;
use crate::ui::view::ring::Props;
use crate::ui::view::ring::groups::Groups;
use crate::ui::view::ring::scene::Scene;
use crate::words::language::phrase;

/// An action of one of the bar's controls.
#[derive(Clone, Debug, PartialEq)]
pub enum BarAction {
    /// Runs a statement.
    Say(Statement),
    Select(Selection),
    /// Starts or stops grouping servers for a partition.
    Part(bool),
}

/// Renders the bar.
pub fn bar(scene: &Scene, props: &Props, groups: Option<&Groups>, action: &Callback<BarAction>) -> Html {
    let selection = props.selection;
    if let Some(groups) = groups {
        return html! { <div key="parting" class="stage-bar parting">{ partition_controls(groups, action) }</div> };
    }
    html! {
        if let Some(selected) = selection {
            <div key="deeds" class="stage-bar">
                { selected_actions(scene, &props.frame.cluster, selected, action) }
                if matches!(selected, Selection::Client(_)) {
                    <button class="btn" onclick={props.deed.reform(|_| UserAction::SetX)}>{ props.next_set.statement().to_string() }</button>
                }
            </div>
        }
    }
}

/// Renders the name of the selected item, and the actions that are possible now.
fn selected_actions(
    scene: &Scene,
    cluster: &Cluster,
    selection: Selection,
    action: &Callback<BarAction>,
) -> Html {
    let (name, links) = match selection {
        Selection::Server(id) | Selection::Entry(id, _) => {
            (Some(id.to_string()), link_select(scene, id, action))
        }
        Selection::Link(Ends { from, to, .. }) => (Some(format!("{from} – {to}")), Html::default()),
        Selection::Message(id) => {
            (cluster.network.in_flight.get(&id).map(|it| it.packet.kind().into()), Html::default())
        }
        Selection::Client(id) => return client_buttons(scene, id, action),
        Selection::Event(_) => return Html::default(),
    };
    let mut actions = action_list::of_selection(cluster, selection);
    actions.retain(|it| it.is_enabled);
    actions.sort_by_key(|it| !it.is_main);
    match name.filter(|_| !actions.is_empty()) {
        Some(name) => {
            html! { <><b>{ name }</b>{ listed_buttons(actions, &action.reform(BarAction::Say)) }{ links }</> }
        }
        None => missing_selection(),
    }
}

pub(crate) fn button(word: &str, can: bool, does: BarAction, action: &Callback<BarAction>) -> Html {
    let press = action.reform(move |_: MouseEvent| does.clone());
    html! { <button class="btn" disabled={!can} onclick={press}>{ word }</button> }
}

fn partition_controls(groups: &Groups, action: &Callback<BarAction>) -> Html {
    let partition = groups.statement();
    let can = partition.is_some();
    let does = partition.map_or(BarAction::Part(false), BarAction::Say);
    html! {
        <>
            <span class="quiet">{ phrase!("bar.groups").text() }</span>
            { button(phrase!("bar.cancel").text(), true, BarAction::Part(false), action) }
            <button class="btn primary" disabled={!can} title={phrase!("bar.partition.hint").text()} onclick={action.reform(move |_: MouseEvent| does.clone())}>
                { phrase!("bar.partition").text() }
            </button>
        </>
    }
}

/// Renders a drop-down list of a server's links, which is easier to use than clicking a line.
pub(crate) fn link_select(scene: &Scene, id: ServerId, action: &Callback<BarAction>) -> Html {
    let ids: Vec<ServerId> = scene.server_ids().into_iter().filter(|other| *other != id).collect();
    let choices = ids.clone();
    let choose = action.reform(move |event: Event| {
        let select: web_sys::HtmlSelectElement = event.target_unchecked_into();
        let to = choices.get((select.selected_index() - 1).max(0) as usize).copied().unwrap_or(id);
        BarAction::Select(Selection::Link(Ends { from: id.into(), to: to.into(), both: true }))
    });
    html! {
        <select class="btn" aria-label={phrase!("bar.link_of", s = id).to_string()} onchange={choose}>
            <option key="none" selected=true>{ phrase!("bar.link_to").text() }</option>
            { for ids.iter().map(|other| html! { <option key={other.to_string()}>{ other.to_string() }</option> }) }
        </select>
    }
}

pub(crate) fn client_buttons(scene: &Scene, id: ClientId, action: &Callback<BarAction>) -> Html {
    let Some(mark) = scene.clients.iter().find(|mark| mark.id == id) else { return missing_selection() };
    html! {
        <>
            <b>{ id.to_string() }</b>
            { button(phrase!("bar.ask_next").text(), mark.open, BarAction::Say(Statement::Timeout(id.into())), action) }
        </>
    }
}

pub(crate) fn missing_selection() -> Html {
    html! { <span class="quiet">{ phrase!("bar.gone").text() }</span> }
}
