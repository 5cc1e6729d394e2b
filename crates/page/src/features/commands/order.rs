//! Finds the earlier request that a new one could overtake.
//!
//! Two requests to one server must keep their order, unless both only read. The earlier one can be overtaken while it is
//! on its way. Once it has arrived, the log keeps two writes in order. But a read is served beside the log, so a read and
//! a write can pass each other until the earlier one has taken effect.

use crate::facts;
use crate::features::commands::state::Commands;
use crate::raft::{Index, Micros, ServerId, Time};
use crate::sim::client::{Call, Client};
use crate::sim::cluster::Cluster;
use crate::sim::packet::Body;
use crate::sim::statement::{ClientId, Party, Statement};
use crate::store::Command;

/// Returns the clients that send the user's requests, and no automatic load.
pub(crate) fn own_clients(cluster: &Cluster) -> impl Iterator<Item = &Client> {
    cluster.clients.values().filter(|client| !cluster.loads.contains_key(&client.id))
}

/// Records whether a request that is about to run names its client, which the cluster doesn't know.
pub(super) fn record_request(
    commands: &mut Commands,
    cluster: &Cluster,
    statement: &Statement,
    names_client: bool,
) {
    let Statement::Ask { client, .. } = statement else { return };
    let key = (*client, cluster.clients.get(client).map_or(0, last_sequence) + 1);
    // An undone request may have had the same number.
    commands.named_requests.remove(&key);
    commands.named_requests.extend(names_client.then_some((key, cluster.now)));
}

/// Returns the sequence number of the last request that a client was given.
pub(crate) fn last_sequence(client: &Client) -> u64 {
    client.latest().map_or(0, |call| call.sequence) + client.waiting.len() as u64
}

/// Returns the command of an earlier request that `later` could overtake if it were sent to `server` now. `later` is `None`
/// for a handover, which would take the answers from all requests whose clients still wait.
pub(super) fn find_overtaken<'a>(
    commands: &Commands,
    cluster: &'a Cluster,
    server: ServerId,
    later: Option<&Command>,
) -> Option<&'a Command> {
    let is_read = later.is_some_and(Command::reads_only);
    let conflicts = |earlier: &Command| !(is_read && earlier.reads_only());
    let mut undecided = list_requests_on_the_way(cluster, server);
    if is_read || later.is_none() {
        undecided.extend(list_unapplied_requests(cluster, server));
    }
    for client in own_clients(cluster) {
        let Some(call) = &client.open else { continue };
        let is_served_read =
            call.operation.command.reads_only() && facts::is_serving(cluster, server, client);
        if is_served_read || is_repeated(call) && call.operation.at.is_none_or(|at| at == server) {
            undecided.push((client.id, call.sequence));
        }
        if cluster.now < limit_of(commands, cluster, (client.id, last_sequence(client)), call) {
            let mut unsent = client.waiting.iter().filter(|it| it.at.is_none_or(|at| at == server));
            if let Some(operation) = unsent.find(|it| conflicts(&it.command)) {
                return Some(&operation.command);
            }
        }
    }
    undecided.into_iter().rev().filter(|(id, _)| !cluster.loads.contains_key(id)).find_map(|key| {
        let call = cluster.clients.get(&key.0)?.call(key.1)?;
        let command = &call.operation.command;
        // A write can take effect after its client has stopped waiting.
        let is_open = call.end.is_none() || later.is_some() && call.is_unknown() && call.fate.is_none();
        let has_limit = is_repeated(call) || commands.named_requests.contains_key(&key);
        let is_overdue = has_limit && cluster.now >= limit_of(commands, cluster, key, call);
        (is_open && !is_overdue && conflicts(command)).then_some(command)
    })
}

/// Returns whether a client sends this request again and again until it has an answer.
fn is_repeated(call: &Call) -> bool {
    call.operation.at.is_none() || matches!(call.operation.command, Command::Watch { .. })
}

/// Returns how long the page waits for a call's answer: one `client-timeout`. A client that looks for the leader may lose
/// a further timeout at each server that is down.
pub(crate) fn measure_patience(cluster: &Cluster, call: &Call) -> Micros {
    let is_searching = call.operation.at.is_none();
    let silent = cluster.machines.values().filter(|machine| is_searching && !machine.is_running()).count();
    Micros(cluster.settings.client_timeout.0.saturating_mul(1 + silent as u64))
}

/// Returns when the page stops waiting for a request. If the time of entering it wasn't recorded, it counts from `call`.
fn limit_of(commands: &Commands, cluster: &Cluster, key: (ClientId, u64), call: &Call) -> Time {
    commands.named_requests.get(&key).copied().unwrap_or(call.invoked_at) + measure_patience(cluster, call)
}

/// Returns the next time at which an open request may stop holding others up; `None` if there is none.
pub(super) fn find_next_limit(commands: &Commands, cluster: &Cluster) -> Option<Time> {
    let limit = |client: &Client| {
        Some(limit_of(commands, cluster, (client.id, last_sequence(client)), client.open.as_ref()?))
    };
    own_clients(cluster).filter_map(limit).filter(|limit| *limit > cluster.now).min()
}

/// Returns the client and the sequence number of each request that a server hasn't received yet, even a held one.
fn list_requests_on_the_way(cluster: &Cluster, server: ServerId) -> Vec<(ClientId, u64)> {
    let mut requests = Vec::new();
    for packet in cluster.packets_under_way().filter(|packet| packet.to == Party::Server(server)) {
        if let Body::Request(request) = &packet.body {
            requests.push((request.client_id, request.sequence_num));
        }
    }
    requests
}

/// Returns the requests in a leader's log that it has yet to apply. A leader without an entry of its own term commits
/// nothing before the next write (§5.4.2), so waiting for its entries would never end.
fn list_unapplied_requests(cluster: &Cluster, server: ServerId) -> Vec<(ClientId, u64)> {
    let host = cluster.machines.get(&server).and_then(|machine| machine.host.as_ref());
    let Some(host) = host.filter(|it| it.server.log.last_term() == it.server.current_term) else {
        return Vec::new();
    };
    let log = &host.server.log;
    let entries = log.from(log.first_index().max(Index(host.store.applied()).next()));
    entries
        .filter_map(facts::request_in_entry)
        .map(|(client, sequence)| (ClientId(client), sequence))
        .collect()
}
