//! Translates buttons and shortcuts into statements.

use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::settings::Share;
use crate::sim::statement::{Ends, Party, Statement};
use crate::ui::base::selection::Selection;
use crate::ui::state::model::Model;
use crate::ui::state::msg::{SelectableKind, UserAction};
use crate::ui::state::run::set_button::NextSetCommand;
use crate::ui::state::run::zone::Zone;
use crate::words;
use crate::words::language::phrase;

/// Returns the statement for a user action, or a message that explains why there is none.
pub fn statement(model: &Model, action: UserAction) -> Result<Statement, &'static str> {
    let cluster = &model.frame.cluster;
    match action {
        // In the past, a heal that changes nothing would still create a branch.
        UserAction::Heal if !cluster.network.any_cut() => Err(phrase!("keys.no_cut").text()),
        UserAction::Heal => Ok(Statement::Heal(None)),
        UserAction::AddServer => {
            Ok(Statement::Add { server: next_server(cluster), learner: false, at: None })
        }
        UserAction::SetX => Ok(NextSetCommand::of(model).statement()),
        UserAction::CutOrCopy
        | UserAction::Hold
        | UserAction::Delay
        | UserAction::Deliver
        | UserAction::Drop => link_or_message_statement(model, action),
        _ => {
            let chosen = model.selected_server().and_then(|id| Some((id, cluster.machines.get(&id)?)));
            let (id, machine) = chosen.ok_or(phrase!("keys.no_server").text())?;
            Ok(server_statement(cluster, id, machine, action))
        }
    }
}

fn next_server(cluster: &Cluster) -> ServerId {
    ServerId(cluster.machines.keys().last().map_or(1, |id| id.0 + 1))
}

/// Returns the statement that applies an action to a server, or `None` if the server does not exist.
pub fn statement_for_server(cluster: &Cluster, id: ServerId, action: UserAction) -> Option<Statement> {
    cluster.machines.get(&id).map(|machine| server_statement(cluster, id, machine, action))
}

fn server_statement(cluster: &Cluster, id: ServerId, machine: &Machine, action: UserAction) -> Statement {
    let leads = machine.host.as_ref().is_some_and(|host| host.server.is_leader());
    match action {
        UserAction::CrashOrStart if machine.host.is_some() => Statement::Kill(id),
        UserAction::CrashOrStart => Statement::Start(id),
        UserAction::TimeOut if leads => Statement::Beat(id),
        UserAction::TimeOut => Statement::Timeout(id.into()),
        UserAction::PauseOrResume if machine.paused => Statement::Resume(id),
        UserAction::PauseOrResume => Statement::Pause(id),
        UserAction::SlowClock if has_slow_clock(machine) => Statement::Clock(id, NORMAL_RATE),
        UserAction::SlowClock => Statement::Clock(id, HALF_RATE),
        UserAction::Snapshot => Statement::Snapshot(id),
        UserAction::MakeLeader => Statement::Transfer { to: id, at: None },
        UserAction::Promote if words::configuration(cluster).is_some_and(|now| now.is_voter(id)) => {
            Statement::Demote { server: id, at: None }
        }
        UserAction::Promote => Statement::Promote { server: id, at: None },
        UserAction::Remove => Statement::Remove { server: id, at: None },
        _ => isolate(cluster, id),
    }
}

const NORMAL_RATE: Share = Share(1_000_000);
const HALF_RATE: Share = Share(500_000);

/// Returns whether a server's clock runs slow.
pub fn has_slow_clock(machine: &Machine) -> bool {
    machine.clock.rate < NORMAL_RATE
}

fn isolate(cluster: &Cluster, alone: ServerId) -> Statement {
    let others = cluster.machines.keys().copied().filter(|id| *id != alone);
    Statement::Partition(vec![vec![alone], others.collect()])
}

/// Returns the statement that applies an action to the selected link or message.
fn link_or_message_statement(model: &Model, action: UserAction) -> Result<Statement, &'static str> {
    let cluster = &model.frame.cluster;
    let flight = match model.selection {
        Some(Selection::Link(ends)) if action == UserAction::CutOrCopy => return Ok(next_cut(cluster, ends)),
        Some(Selection::Message(id)) => cluster.network.in_flight.get(&id),
        _ => None,
    };
    let zone = Zone::ALL.into_iter().find(|zone| zone.action() == action);
    match flight.zip(zone) {
        Some((flight, zone)) => Ok(zone.statement(&flight.packet, flight.held)),
        None if action == UserAction::CutOrCopy => Err(phrase!("keys.no_link").text()),
        None => Err(phrase!("keys.no_message").text()),
    }
}

/// Returns the next statement in the cycle: cut one way, both ways, the other way, healed.
fn next_cut(cluster: &Cluster, Ends { from, to, .. }: Ends) -> Statement {
    let forward = Ends { from, to, both: false };
    let back = Ends { from: to, to: from, both: false };
    match (cluster.network.is_cut(from, to), cluster.network.is_cut(to, from)) {
        (false, false) => Statement::Cut(forward),
        (true, false) => Statement::Cut(back),
        (true, true) => Statement::Heal(Some(forward)),
        (false, true) => Statement::Heal(Some(back)),
    }
}

/// Returns the link or message after the selected one, wrapping around.
pub fn next_selection(model: &Model, kind: SelectableKind) -> Option<Selection> {
    let cluster = &model.frame.cluster;
    let all: Vec<Selection> = match kind {
        SelectableKind::Message => {
            cluster.network.in_flight.keys().copied().map(Selection::Message).collect()
        }
        SelectableKind::Link => links(model),
    };
    let index = all.iter().position(|one| model.selection == Some(*one));
    let next = index.map_or(0, |index| index + 1);
    all.get(next).or(all.first()).copied()
}

/// Returns the links of the selected server, of the selected link's first end, or else of the first server.
fn links(model: &Model) -> Vec<Selection> {
    let machines = &model.frame.cluster.machines;
    let of_link = match model.selection {
        Some(Selection::Link(Ends { from: Party::Server(id), .. })) => Some(id),
        _ => None,
    };
    let Some(one) = model.selected_server().or(of_link).or(machines.keys().next().copied()) else {
        return vec![];
    };
    let others = machines.keys().filter(|other| **other != one);
    others.map(|other| Selection::Link(Ends { from: one.into(), to: (*other).into(), both: true })).collect()
}
