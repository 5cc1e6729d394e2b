//! The actions that are possible in a state.

use std::collections::BTreeSet;

use super::scope::{Counts, Kind, Order, Scope};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::network::Flight;
use crate::sim::packet::Pattern;
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::store::Command;

/// An action, with the kind of limit that applies to it, if any.
pub(super) type Choice = (Option<Kind>, Statement);

/// Returns the actions that the scope still allows. Some may be refused.
pub(super) fn choices(cluster: &Cluster, used: &Counts, scope: &Scope) -> Vec<Choice> {
    let machines = cluster.machines.iter();
    let mut all: Vec<Choice> =
        machines.flat_map(|(id, machine)| server_actions(cluster, *id, machine, used, scope)).collect();
    all.extend(network_actions(cluster));
    all.extend(scope.extra_statement.iter().map(|statement| (Some(Kind::Once), statement.clone())));
    all.retain(|(kind, _)| scope.allows(*kind, used));
    all.extend(deliveries(cluster, scope.order));
    all
}

fn server_actions(
    cluster: &Cluster,
    id: ServerId,
    machine: &Machine,
    used: &Counts,
    scope: &Scope,
) -> Vec<Choice> {
    let Some(host) = &machine.host else { return vec![(None, Statement::Start(id))] };
    let mut all =
        vec![(Some(Kind::Crash), Statement::Kill(id)), (Some(Kind::Snapshot), Statement::Snapshot(id))];
    if host.server.is_leader() {
        all.push((Some(Kind::Heartbeat), Statement::Beat(id)));
        all.extend(client_requests(id, used));
        all.extend(leader_actions(cluster, id));
    } else if host.server.current_term.0 < scope.max_term {
        all.push((None, Statement::Timeout(id.into())));
    }
    all
}

/// Returns the write and the read that can be sent to a leader. Each request uses a new client, so that none blocks
/// another.
fn client_requests(leader: ServerId, used: &Counts) -> [Choice; 2] {
    let client = ClientId(u32::from(used.get(Kind::Write) + used.get(Kind::Read)) + 1);
    let ask = |command| {
        let operation = Operation { command, at: Some(leader), how: ReadMode::AsSet, revision: None };
        Statement::Ask { client, operation }
    };
    let (key, value) = (b"x".to_vec(), client.0.to_string().into_bytes());
    [
        (Some(Kind::Write), ask(Command::Append { key: key.clone(), value })),
        (Some(Kind::Read), ask(Command::Get { key })),
    ]
}

/// Returns the handovers and changes of membership that a leader may be asked for.
fn leader_actions(cluster: &Cluster, leader: ServerId) -> Vec<Choice> {
    let (ids, at) = (cluster.machines.keys().copied(), Some(leader));
    let new = ServerId(cluster.machines.keys().last().map_or(1, |last| last.0 + 1));
    let others = ids.clone().filter(|id| *id != leader);
    let transfers = others.map(|to| (Some(Kind::Transfer), Statement::Transfer { to, at }));
    let removals = ids.map(|server| (Some(Kind::MembershipChange), Statement::Remove { server, at }));
    let addition = (Some(Kind::MembershipChange), Statement::Add { server: new, learner: false, at });
    transfers.chain(removals).chain([addition]).collect()
}

/// Returns the actions that isolate one server, or heal the network.
fn network_actions(cluster: &Cluster) -> Vec<Choice> {
    if cluster.network.any_cut() {
        return vec![(None, Statement::Heal(None))];
    }
    let cut_off = |alone: &ServerId| {
        let others: Vec<ServerId> = cluster.machines.keys().filter(|id| *id != alone).copied().collect();
        (!others.is_empty()).then(|| (Some(Kind::Cut), Statement::Partition(vec![others])))
    };
    cluster.machines.keys().filter_map(cut_off).collect()
}

/// Returns the messages that may be delivered next; empty if delivery is automatic.
fn deliveries(cluster: &Cluster, order: Order) -> Vec<Choice> {
    let mut links = BTreeSet::new();
    let may_arrive = |(id, flight): (_, &Flight)| {
        let is_first = links.insert((flight.packet.from, flight.packet.to));
        let arrives = match order {
            Order::Settled => false,
            Order::Links => is_first,
            Order::Any => true,
        };
        arrives.then_some((None, Statement::Deliver(Pattern::Number(id))))
    };
    cluster.network.in_flight.iter().map(|(id, flight)| (*id, flight)).filter_map(may_arrive).collect()
}
