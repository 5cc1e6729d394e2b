//! Describes what happened to recent writes, claiming no more than the logs show.

use super::scene::{Scene, running_servers};
use crate::raft::log::{Entry, Payload};
use crate::raft::{Index, ServerId};
use crate::sim::client::{Call, Client};
use crate::sim::cluster::Cluster;
use crate::sim::event::Outcome;
use crate::sim::fate::Fate;
use crate::sim::packet::{Body, Packet};
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::store::wire::client_and_sequence;
use crate::store::{Command, Value};
use crate::words::language::{Phrase, Slot, phrase};

/// Maximum number of recent calls examined per client. It bounds the cost in long runs.
const MAX_CALLS: usize = 64;

/// Returns the demonstration write for a visitor who hasn't pressed anything.
pub fn first_write(leader: ServerId) -> Statement {
    let command = Command::Set { key: b"a".to_vec(), value: b"5".to_vec(), ttl: None };
    let operation = Operation { command, at: Some(leader), how: ReadMode::AsSet, revision: None };
    Statement::Ask { client: ClientId(1), operation }
}

/// Returns the highest number that was recently written to x; 0 if none was.
pub(super) fn latest_value(cluster: &Cluster) -> u64 {
    let number = |call: &Call| match &call.operation.command {
        Command::Set { key, value, .. } if **key == *b"x" => std::str::from_utf8(value).ok()?.parse().ok(),
        _ => None,
    };
    let closed = cluster
        .clients
        .values()
        .flat_map(|client| client.closed.iter().rev().take(MAX_CALLS).filter_map(|call| number(call)));
    let open = cluster.clients.values().filter_map(|client| number(client.open.as_ref()?));
    closed.chain(open).chain(cluster.is_replay().then(|| stored_value(cluster))).max().unwrap_or(0)
}

/// Returns the highest value of x in any server's store. On real servers it may predate the recording.
#[inline(never)]
fn stored_value(cluster: &Cluster) -> u64 {
    let numbers = cluster.machines.values().filter_map(|machine| {
        let Value::String(text) = &machine.host.as_ref()?.store.get(b"x")?.value else { return None };
        std::str::from_utf8(text).ok()?.parse().ok()
    });
    numbers.max().unwrap_or(0)
}

/// Returns the commands in a server's log after its commit index.
pub(super) fn uncommitted_commands(cluster: &Cluster, id: ServerId) -> impl Iterator<Item = (Index, &Entry)> {
    let server = cluster.machines.get(&id).and_then(|machine| Some(&machine.host.as_ref()?.server));
    server.into_iter().flat_map(|server| {
        let indexes = (server.commit_index.0 + 1..=server.log.last_index().0).map(Index);
        let entries = indexes.filter_map(|index| Some((index, server.log.get(index)?)));
        entries.filter(|(_, entry)| matches!(entry.payload, Payload::Command(_)))
    })
}

/// Returns the latest calls that write a value, newest first. Automatic clients are left out.
fn recent_writes(cluster: &Cluster) -> Vec<(&Client, &Call)> {
    let mut writes: Vec<(&Client, &Call)> = Vec::new();
    for client in cluster.clients.values().filter(|client| !cluster.loads.contains_key(&client.id)) {
        let calls = client.open.iter().chain(client.closed.iter().rev().map(|call| &**call)).take(2);
        for call in calls.filter(|call| matches!(call.operation.command, Command::Set { .. })) {
            let position = writes.partition_point(|(_, other)| other.invoked_in > call.invoked_in);
            writes.insert(position, (client, call));
        }
    }
    writes
}

fn latest_write(cluster: &Cluster) -> Option<(&Client, &Call)> {
    recent_writes(cluster).first().copied()
}

/// Returns whether the latest write is travelling to a server, or being copied by this leader.
pub(super) fn is_under_way(cluster: &Cluster, leader: ServerId) -> bool {
    let is_sent = |(client, call): (&Client, &Call)| {
        call.applied.is_none() && has_message_in_flight(cluster, client.id)
    };
    latest_write(cluster).is_some_and(is_sent) || describe_pending_write(cluster, leader).is_some()
}

/// Returns whether the latest write was applied.
pub(super) fn is_saved(cluster: &Cluster) -> bool {
    latest_write(cluster).is_some_and(|(_, call)| call.applied.is_some())
}

/// Describes the latest write if this leader is still replicating it.
pub(super) fn describe_pending_write(cluster: &Cluster, leader: ServerId) -> Option<String> {
    let (client, call) = latest_write(cluster)?;
    let under_way =
        call.applied.is_none() && servers_with_request(cluster, client.id, call).contains(&leader);
    describe(call).filter(|_| under_way)
}

/// Formats a write as `x = 1`.
fn describe(call: &Call) -> Option<String> {
    let Command::Set { key, value, .. } = &call.operation.command else { return None };
    Some(format!("{} = {}", String::from_utf8_lossy(key), String::from_utf8_lossy(value)))
}

/// Says what became of the latest write; `None` if nothing was written yet.
pub(super) fn describe_latest_write(cluster: &Cluster, scene: &Scene) -> Option<Phrase> {
    describe_outcome(cluster, scene, latest_write(cluster)?)
}

/// Describes the outcome of the second-latest write. Returns `None` if there is none, or if it completed before the
/// latest began.
pub(super) fn describe_previous_write(cluster: &Cluster, scene: &Scene) -> Option<Phrase> {
    let [(_, latest), (client, call), ..] = recent_writes(cluster)[..] else { return None };
    let is_over = call
        .end
        .as_ref()
        .is_some_and(|end| matches!(end.outcome, Outcome::Answered(_)) && end.at <= latest.invoked_at);
    describe_outcome(cluster, scene, (client, call)).filter(|_| !is_over)
}

fn describe_outcome(cluster: &Cluster, scene: &Scene, (client, call): (&Client, &Call)) -> Option<Phrase> {
    let written = describe(call)?;
    let what = || written.clone();
    let holders = servers_with_request(cluster, client.id, call);
    let stored = || {
        let (needed, servers) = (scene.majority_size(), Slot::list(holders.iter().copied()));
        match holders.len() >= needed {
            true => phrase!("story.stored.enough", what = what(), servers = servers),
            false if scene.old_leader.is_some_and(|old| holders.contains(&old)) => phrase!(
                "story.stored.apart",
                what = what(),
                servers = servers,
                n = holders.len(),
                needed = needed
            ),
            false => {
                phrase!("story.stored", what = what(), servers = servers, n = holders.len(), needed = needed)
            }
        }
    };
    let Some(end) = &call.end else {
        return Some(match is_unresponsive(cluster, call.asked) {
            _ if call.applied.is_some() => phrase!("story.saved", what = what()),
            _ if !holders.is_empty() => stored(),
            true => phrase!("story.asks_in_vain", what = what(), s = call.asked),
            false if !has_message_in_flight(cluster, client.id) => phrase!("story.nowhere", what = what()),
            false => phrase!("story.on_its_way", what = what()),
        });
    };
    let waited = end.at - call.invoked_at >= cluster.settings.client_timeout;
    Some(match (&end.outcome, call.fate) {
        (Outcome::Answered(_), _) if waited => {
            phrase!("story.saved.after_all", what = what(), s = call.asked)
        }
        (Outcome::Answered(_), _) => phrase!("story.saved", what = what()),
        (Outcome::Unknown, Some(Fate::Happened(_))) => phrase!("story.saved.unheard", what = what()),
        (Outcome::Unknown, Some(Fate::CannotHappen)) => phrase!("story.gone", what = what()),
        (Outcome::Unknown, None) if !holders.is_empty() => stored(),
        // A real client may send its request again, so the simulator never rules it out.
        (Outcome::Unknown, None)
            if cluster.is_replay() && !cluster.holds_request(client.id, call.sequence) =>
        {
            phrase!("story.in_no_log", what = what())
        }
        (Outcome::Unknown, None) => phrase!("story.unknown", what = what()),
        (Outcome::NotLeader | Outcome::Busy, _) => phrase!("story.refused", what = what(), s = call.asked),
    })
}

/// Returns the servers that have a request in the uncommitted part of their log.
fn servers_with_request(cluster: &Cluster, client: ClientId, call: &Call) -> Vec<ServerId> {
    let asked = (client.0, call.sequence);
    let is_it = |entry: &Entry| match &entry.payload {
        Payload::Command(bytes) => client_and_sequence(bytes) == Some(asked),
        Payload::Noop | Payload::Configuration(_) => false,
    };
    let holds = |id: &&ServerId| uncommitted_commands(cluster, **id).any(|(_, entry)| is_it(entry));
    cluster.machines.keys().filter(holds).copied().collect()
}

/// Returns whether a server is crashed, paused or blocked by its disk.
fn is_unresponsive(cluster: &Cluster, id: ServerId) -> bool {
    cluster.machines.get(&id).is_none_or(|machine| !machine.is_responsive())
}

/// Returns a `timeout` statement for a client that is waiting for a server that will not answer, if a working
/// leader exists. Call it after each event, so that no client waits for a dead server.
pub fn prompt_retry(cluster: &Cluster) -> Option<Statement> {
    Scene::of(cluster).working_leader()?;
    let waits_in_vain = |client: &&Client| {
        let Some(call) = &client.open else { return false };
        let leads = running_servers(cluster).any(|server| server.id == call.asked && server.is_leader());
        let free = call.operation.at.is_none() && call.operation.how == ReadMode::AsSet;
        let may_answer = leads && !is_unresponsive(cluster, call.asked);
        free && !may_answer
            && !has_message_in_flight(cluster, client.id)
            && servers_with_request(cluster, client.id, call).is_empty()
    };
    let clients = cluster.clients.values().filter(|client| !cluster.loads.contains_key(&client.id));
    { clients }.find(waits_in_vain).map(|client| Statement::Timeout(client.id.into()))
}

/// Returns whether a request of this client, or an answer to it, is in flight.
fn has_message_in_flight(cluster: &Cluster, client: ClientId) -> bool {
    cluster.network.in_flight.values().any(|flight| involves_client(&flight.packet, client))
}

/// Returns whether a message is this client's request or an answer to it.
fn involves_client(packet: &Packet, client: ClientId) -> bool {
    let is_request = matches!(packet.body, Body::Request(_) | Body::Reply(_));
    is_request && (packet.from == client.into() || packet.to == client.into())
}
