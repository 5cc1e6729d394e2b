//! The Faults panel: a matrix for cutting and healing links, one link's settings, and
//! each machine's process, clock and disk.

pub(crate) mod link;
pub mod machine;

use std::iter::once;

use yew::prelude::*;

use crate::facts::seated_servers;
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Ends, Statement};
use crate::ui::base::moment::Moment;
use crate::ui::draw::icons;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::model::action::{Action, RingAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::{ActionButton, use_policy};
use crate::ui::view::faults::link::LinkEditor;
use crate::words;
use crate::words::language::phrase;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub moment: Moment,
    pub send: Callback<Msg>,
}

/// The Faults panel.
#[component]
pub fn Faults(props: &Props) -> Html {
    let cluster = &props.moment.cluster;
    let ids: Vec<ServerId> = seated_servers(cluster).collect();
    let policy = use_policy();
    let may_split = policy.allows_statement(&Statement::Partition(vec![ids.clone()]));
    let may_cut = policy.allows_statement(&Statement::Cut(Ends {
        from: ServerId(1).into(),
        to: ServerId(2).into(),
        both: false,
    }));
    let help = if may_cut { phrase!("links.matrix.help") } else { phrase!("links.matrix.key") };
    html! {
        <div class="panel faults">
            <h3>{ phrase!("links.matrix").text() }</h3>
            <p>{ help.text() }</p>
            <table class="matrix">
                <thead>
                    <tr>{ for once(html! { <td key="corner"></td> }).chain(ids.iter().map(column)) }</tr>
                </thead>
                <tbody>{ for ids.iter().map(|from| matrix_row(props, cluster, *from, &ids)) }</tbody>
            </table>
            <p class="row">
                <ActionButton class="btn" msg={Action::Command(Command::Pressed(Statement::Heal(None)))} send={props.send.clone()}>{ phrase!("message.heal_everything").text() }</ActionButton>
                <button class="btn" disabled={!may_split} onclick={props.send.reform(|_| RingAction::StartGrouping.into())}>{ phrase!("links.split").text() }</button>
            </p>
            <h3>{ phrase!("links.one").text() }</h3>
            <LinkEditor moment={props.moment.clone()} send={props.send.clone()} />
            <h3>{ phrase!("links.machines").text() }</h3>
            <div>{ for cluster.machines.iter().map(|(id, machine)| machine::row(*id, words::role_in(cluster, *id), machine, &props.send)) }</div>
        </div>
    }
}

fn column(to: &ServerId) -> Html {
    html! { <th key={to.to_string()} scope="col">{ to.to_string() }</th> }
}

fn matrix_row(props: &Props, cluster: &Cluster, from: ServerId, ids: &[ServerId]) -> Html {
    let head = html! { <th key="head" scope="row">{ from.to_string() }</th> };
    html! {
        <tr key={from.to_string()}>
            { for once(head).chain(ids.iter().map(|to| matrix_cell(props, cluster, from, *to))) }
        </tr>
    }
}

fn matrix_cell(props: &Props, cluster: &Cluster, from: ServerId, to: ServerId) -> Html {
    let key = to.to_string();
    if from == to {
        return html! { <td {key}><div class="self"></div></td> };
    }
    let cut = cluster.network.is_cut(from.into(), to.into());
    let ends = Ends { from: from.into(), to: to.into(), both: false };
    let statement = if cut { Statement::Heal(Some(ends)) } else { Statement::Cut(ends) };
    let (mark, word) = if cut {
        (icons::cut(), phrase!("links.is_cut").text())
    } else {
        (icons::arrow(), phrase!("menu.works").text())
    };
    let own = cluster
        .network
        .link_settings(from.into(), to.into())
        .is_some_and(|own| *own != cluster.settings.link);
    let word = if own { phrase!("links.has_own", word = word).to_string() } else { word.to_string() };
    html! {
        <td {key}>
            <ActionButton class={classes!(own.then_some("own"))} is_pressed={cut} label={phrase!("links.cell", from = from, to = to, word = &word).to_string()}
                title={format!("{from} → {to}, {word}")} msg={Action::Command(Command::Pressed(statement))} send={props.send.clone()}>
                { mark }
            </ActionButton>
        </td>
    }
}
