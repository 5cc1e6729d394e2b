//! The menu that a press on a server or a link opens.

use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Ends, Party};
use crate::story::describe_outsider;
use crate::ui::base::selection::Selection;
use crate::ui::state::model::Model;
use crate::ui::state::msg::UserAction;
use crate::ui::state::run::actions;
use crate::ui::state::types::stage::StageMsg;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The latency of a link that is slowed down.
const SLOW_LATENCY: &str = "100ms";

/// The main actions of a server or a link.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Menu {
    /// The server, or both ends of the link.
    pub servers: Vec<ServerId>,
    pub title: String,
    /// Its state in a few words.
    pub state: String,
    pub items: Vec<MenuItem>,
}

/// One button of a menu.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MenuItem {
    pub symbol: Symbol,
    pub label: String,
    pub action: StageMsg,
}

/// The picture on a button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Symbol {
    Crash,
    Start,
    Pause,
    Cut,
    OneWay,
    Heal,
    Slow,
    Leader,
    Remove,
}

/// Returns the open menu, if there is one.
pub(crate) fn open(model: &Model) -> Option<Menu> {
    let cluster = &model.frame.cluster;
    match model.selection.filter(|_| model.has_menu())? {
        Selection::Server(id) => of_server(cluster, id),
        Selection::Link(Ends { from: Party::Server(one), to: Party::Server(other), .. }) => {
            Some(of_link(cluster, one.min(other), one.max(other)))
        }
        Selection::Link(_)
        | Selection::Message(_)
        | Selection::Entry(..)
        | Selection::Client(_)
        | Selection::Event(_) => None,
    }
}

fn item(symbol: Symbol, label: Phrase, commands: String) -> MenuItem {
    MenuItem { symbol, label: label.to_string(), action: StageMsg::Run(commands) }
}

fn of_server(cluster: &Cluster, id: ServerId) -> Option<Menu> {
    let machine = cluster.machines.get(&id)?;
    let (is_up, is_member) = (machine.host.is_some(), words::is_member(cluster, id));
    let power = match (is_up, is_member) {
        (true, true) => item(Symbol::Crash, phrase!("menu.crash"), format!("kill {id}")),
        (false, true) => item(Symbol::Start, phrase!("menu.start"), format!("start {id}")),
        (true, false) => item(Symbol::Start, phrase!("menu.switch_off"), format!("kill {id}")),
        (false, false) => item(Symbol::Start, phrase!("menu.switch_on"), format!("start {id}")),
    };
    let pause = match machine.paused {
        true => item(Symbol::Start, phrase!("menu.resume"), format!("resume {id}")),
        false => item(Symbol::Pause, phrase!("menu.pause"), format!("pause {id}")),
    };
    let voters = words::configuration(cluster).map(|configuration| &configuration.voters);
    let may_lead =
        machine.is_running() && voters.is_some_and(|all| all.contains(&id)) && cluster.leader() != Some(id);
    // Only a leader can hand over.
    let lead = match cluster.leader() {
        Some(_) => item(Symbol::Leader, phrase!("menu.lead"), format!("transfer {id}")),
        None => item(Symbol::Slow, phrase!("bar.time_out"), format!("timeout {id}")),
    };
    let membership = match is_member {
        true => item(Symbol::Remove, phrase!("menu.remove"), format!("remove {id}")),
        false if is_up => item(Symbol::Heal, phrase!("menu.add"), format!("add {id}")),
        false => {
            let label = phrase!("menu.clear").to_string();
            MenuItem { symbol: Symbol::Remove, label, action: StageMsg::ClearAway(id) }
        }
    };
    let items = [
        Some(power),
        (is_up && is_member).then_some(pause),
        connection(cluster, id).filter(|_| is_up && is_member),
        may_lead.then_some(lead),
        (cluster.machines.len() > 1).then_some(membership),
    ];
    let state = match machine.host.as_ref().map(|host| &host.server) {
        _ if !is_member => describe_outsider(cluster, id),
        None => phrase!("menu.has_crashed"),
        Some(_) if machine.paused => phrase!("menu.is_paused"),
        Some(server) if server.is_leader() => phrase!("menu.leads"),
        Some(server) => {
            server.leader().map_or(phrase!("menu.no_leader"), |it| phrase!("menu.follows", s = it))
        }
    };
    let state = state.to_string();
    Some(Menu {
        servers: vec![id],
        title: id.to_string(),
        state,
        items: items.into_iter().flatten().collect(),
    })
}

/// Returns *Cut off*, or *Reconnect* for a server that is cut off from all others; `None` if it is alone.
fn connection(cluster: &Cluster, id: ServerId) -> Option<MenuItem> {
    let others: Vec<ServerId> = cluster.machines.keys().copied().filter(|other| *other != id).collect();
    let is_cut = |one: ServerId, other: ServerId| cluster.network.is_cut(one.into(), other.into());
    let others_are_whole = others.iter().all(|one| others.iter().all(|other| !is_cut(*one, *other)));
    let each = |verb: &str| others.iter().map(|other| format!("{verb} {id} - {other}\n")).collect::<String>();
    // `heal` and `partition` are one statement each, but would also heal the other links.
    let (symbol, label, commands) = match (others.iter().all(|other| is_cut(id, *other)), others_are_whole) {
        _ if others.is_empty() => return None,
        (true, true) => (Symbol::Heal, phrase!("menu.reconnect"), "heal".into()),
        (true, false) => (Symbol::Heal, phrase!("menu.reconnect"), each("heal")),
        (false, true) => {
            let partition = actions::statement_for_server(cluster, id, UserAction::Isolate)?;
            (Symbol::Cut, phrase!("menu.cut_off"), partition.to_string())
        }
        (false, false) => (Symbol::Cut, phrase!("menu.cut_off"), each("cut")),
    };
    Some(item(symbol, label, commands))
}

fn of_link(cluster: &Cluster, low: ServerId, high: ServerId) -> Menu {
    let network = &cluster.network;
    let heal = item(Symbol::Heal, phrase!("menu.heal"), format!("heal {low} - {high}"));
    let cut = item(Symbol::Cut, phrase!("menu.cut"), format!("cut {low} - {high}"));
    let one_way = |from: ServerId, to: ServerId| {
        let turn =
            item(Symbol::OneWay, phrase!("menu.turn"), format!("heal {from} -> {to}\ncut {to} -> {from}"));
        (phrase!("menu.is_cut.one_way", from = from, to = to), vec![heal.clone(), cut.clone(), turn])
    };
    let (state, items) =
        match (network.is_cut(low.into(), high.into()), network.is_cut(high.into(), low.into())) {
            (true, true) => (phrase!("menu.is_cut"), vec![heal.clone()]),
            (true, false) => one_way(low, high),
            (false, true) => one_way(high, low),
            (false, false) => {
                let (state, pace) = pace(cluster, low, high);
                let half = item(Symbol::OneWay, phrase!("menu.cut.one_way"), format!("cut {low} -> {high}"));
                (state, vec![cut.clone(), half, pace])
            }
        };
    let title = phrase!("menu.link", one = low, other = high).to_string();
    Menu { servers: vec![low, high], title, state: state.to_string(), items }
}

/// Returns the state of a working link, and the button that changes its latency.
fn pace(cluster: &Cluster, low: ServerId, high: ServerId) -> (Phrase, MenuItem) {
    let usual = cluster.settings.link.latency;
    let set =
        |label, latency: &str| item(Symbol::Slow, label, format!("link {low} - {high} latency={latency}"));
    match cluster.network.link_settings(low.into(), high.into()).is_some_and(|own| own.latency.1 > usual.1) {
        true => (
            phrase!("menu.is_slow"),
            set(phrase!("menu.speed_up"), &format!("{}..{}us", usual.0.0, usual.1.0)),
        ),
        false => (phrase!("menu.works"), set(phrase!("menu.slow_down"), SLOW_LATENCY)),
    }
}
