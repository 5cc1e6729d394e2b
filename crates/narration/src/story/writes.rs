//! Describes what happened to recent writes, claiming no more than the logs show.

use super::effects::describe_exception;
use super::scene::{Scene, name_servers};
use crate::facts::{self, Location, Trace, WriteState, request_in_entry, running_servers};
use crate::host::system_command;
use crate::raft::log::{Entry, Payload};
use crate::raft::{Index, ServerId};
use crate::sim::client::{Call, Client};
use crate::sim::cluster::Cluster;
use crate::sim::event::Outcome;
use crate::sim::packet::{Body, Packet};
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::store::{Command, Contents, decode_command};
use crate::story::commands::{name_lost, name_lost_briefly};
use crate::why::clients::describe_refusal;
use crate::words::language::{Phrase, phrase};

/// Maximum number of recent calls examined per client. It bounds the cost in long runs.
const MAX_CALLS: usize = 64;

/// The key and the value of the demonstration write.
pub(super) const EXAMPLE: (&str, &str) = ("a", "5");

/// Returns the demonstration write for a visitor who hasn't pressed anything.
pub fn first_write(leader: ServerId) -> Statement {
    let command = Command::Set { key: EXAMPLE.0.into(), value: EXAMPLE.1.into(), ttl: None };
    let operation = Operation { command, at: Some(leader), how: ReadMode::AsSet, revision: None };
    Statement::Ask { client: ClientId(1), operation }
}

/// Returns the highest number that was recently written to x; 0 if none was.
pub(super) fn latest_value(cluster: &Cluster) -> u64 {
    let number = |call: &Call| number_for_x(&call.operation.command);
    let closed = cluster
        .clients
        .values()
        .flat_map(|client| client.closed.iter().rev().take(MAX_CALLS).filter_map(|call| number(call)));
    let open = cluster.clients.values().filter_map(|client| number(client.open.as_ref()?));
    closed.chain(open).chain(cluster.is_replay().then(|| stored_value(cluster))).max().unwrap_or(0)
}

/// Returns the number that a command writes to x; `None` for any other command.
pub fn number_for_x(command: &Command) -> Option<u64> {
    match command {
        Command::Set { key, value, .. } if **key == *b"x" => std::str::from_utf8(value).ok()?.parse().ok(),
        _ => None,
    }
}

/// Returns the highest value of x in any server's store. On real servers it may predate the recording.
fn stored_value(cluster: &Cluster) -> u64 {
    let numbers = cluster.machines.values().filter_map(|machine| {
        let Contents::String(text) = &machine.host.as_ref()?.store.get(b"x")?.value else { return None };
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
        entries.filter(|(_, entry)| {
            matches!(entry.payload, Payload::Command(_)) && system_command(&entry.payload).is_none()
        })
    })
}

/// Returns each client's two latest writes, newest first. Automatic clients are left out.
pub(super) fn recent_writes(cluster: &Cluster) -> Vec<(ClientId, &Call)> {
    let mut writes: Vec<(ClientId, &Call)> = Vec::new();
    for client in cluster.clients.values().filter(|client| !cluster.loads.contains_key(&client.id)) {
        for call in recent_calls(client).filter(|call| !call.operation.command.reads_only()).take(2) {
            let position = writes.partition_point(|(_, other)| other.invoked_in > call.invoked_in);
            writes.insert(position, (client.id, call));
        }
    }
    writes
}

/// Returns a client's latest calls, newest first.
pub(super) fn recent_calls(client: &Client) -> impl Iterator<Item = &Call> {
    client.open.iter().chain(client.closed.iter().rev().map(|call| &**call)).take(MAX_CALLS)
}

/// Traces the latest write; `None` if nothing was written yet.
pub(super) fn latest_write(cluster: &Cluster) -> Option<Trace<'_>> {
    recent_writes(cluster).first().map(|(client, call)| Trace::of(cluster, *client, call))
}

/// Returns whether the latest write is travelling to a server, or being copied by this leader.
pub(super) fn is_under_way(cluster: &Cluster, leader: ServerId) -> bool {
    latest_write(cluster).is_some_and(|write| {
        write.state == WriteState::Pending && (is_in_flight(cluster, &write) || write.is_copied_to(leader))
    })
}

/// Returns whether the latest write is committed.
pub(super) fn is_saved(cluster: &Cluster) -> bool {
    latest_write(cluster).is_some_and(|write| write.state == WriteState::Saved)
}

/// Returns the latest write if this leader is still replicating it.
pub(super) fn pending_write(cluster: &Cluster, leader: ServerId) -> Option<Trace<'_>> {
    latest_write(cluster).filter(|write| write.state == WriteState::Pending && write.is_copied_to(leader))
}

/// Says what became of the latest write; `None` if nothing was written yet.
pub(super) fn describe_latest_write(cluster: &Cluster, scene: &Scene) -> Option<Phrase> {
    Some(describe_outcome(cluster, scene, &latest_write(cluster)?))
}

/// Describes the outcome of the second-latest write. Returns `None` if there is none, or if it completed before the
/// latest began.
pub(super) fn describe_previous_write(cluster: &Cluster, scene: &Scene) -> Option<Phrase> {
    let [(_, latest), (client, call), ..] = recent_writes(cluster)[..] else { return None };
    let is_over = call
        .end
        .as_ref()
        .is_some_and(|end| matches!(end.outcome, Outcome::Answered(_)) && end.at <= latest.invoked_at);
    (!is_over).then(|| describe_outcome(cluster, scene, &Trace::of(cluster, client, call)))
}

/// Says that committed entries are lost, and names the latest write among them.
pub(super) fn describe_loss(cluster: &Cluster) -> Phrase {
    let mut latest = None;
    for entry in facts::lost_entries(cluster).iter().rev() {
        if let Payload::Command(bytes) = &entry.payload
            && let Ok((request, _)) = decode_command(bytes)
            && !request.command.reads_only()
        {
            // A repeated request has several entries, but is one write.
            match latest {
                None => latest = Some((entry.request(), name_lost_briefly(&request.command))),
                Some((named, what)) if named != entry.request() => {
                    return phrase!("story.lost.writes", what = what);
                }
                Some(_) => {}
            }
        }
    }
    match latest {
        Some((_, what)) => phrase!("story.lost.write", what = what),
        None => phrase!("story.lost"),
    }
}

/// Says what became of a write. Only a lost or refused one is "not saved" without a "yet".
pub(super) fn describe_outcome(cluster: &Cluster, scene: &Scene, write: &Trace) -> Phrase {
    let (what, call) = (write.label(), write.call);
    match write.state {
        WriteState::Saved if write.is_erased(cluster) => phrase!("story.lost"),
        WriteState::Saved if let Some(exception) = describe_exception(write) => exception,
        WriteState::Saved => match &call.end {
            Some(end) if end.outcome == Outcome::Unknown => phrase!("story.saved.unheard", what = what),
            Some(end) if call.attempts > 1 && end.at - call.invoked_at >= cluster.settings.client_timeout => {
                phrase!("story.saved.after_all", what = what, s = call.asked)
            }
            Some(_) | None => phrase!("story.saved", what = what),
        },
        WriteState::Refused => phrase!("story.refused.because", what = what, why = describe_refusal(call)),
        WriteState::Lost if write.holders().is_empty() => {
            phrase!("story.gone", what = name_lost(&write.call.operation.command))
        }
        WriteState::Lost => phrase!("story.doomed", what = name_lost(&write.call.operation.command)),
        WriteState::Pending if write.holders().is_empty() => describe_uncopied(cluster, write),
        WriteState::Pending => describe_copies(cluster, scene, write),
    }
}

/// Describes a pending write that is in no log.
pub(super) fn describe_uncopied(cluster: &Cluster, write: &Trace) -> Phrase {
    let (what, call) = (write.label(), write.call);
    match call.end {
        // A real client may send its request again, so the simulator never rules it out.
        Some(_) if cluster.is_replay() && !cluster.holds_request(write.client, call.sequence) => {
            phrase!("story.in_no_log", what = name_lost(&write.call.operation.command))
        }
        Some(_) => phrase!("story.unknown", what = what),
        None if is_unresponsive(cluster, call.asked) => {
            phrase!("story.asks_in_vain", what = what, s = call.asked)
        }
        None if is_in_flight(cluster, write) => phrase!("story.on_its_way", what = what),
        None => phrase!("story.nowhere", what = what),
    }
}

/// Describes a pending write that is in some logs.
fn describe_copies(cluster: &Cluster, scene: &Scene, write: &Trace) -> Phrase {
    let what = write.label();
    let holders = write.holders();
    let servers = name_servers(&holders);
    let n = holders.len();
    let receipts = write.receipts(cluster);
    let needed = receipts.map_or(scene.majority_size(), |got| got.needed);
    let has_enough = n >= needed || receipts.map_or(scene.is_joint(), |got| got.is_joint);
    if has_enough && matches!(write.location(cluster), Location::Overruled { .. }) {
        phrase!("card.write.pending", what = what)
    } else if has_enough {
        phrase!("story.stored.enough", what = what, servers = servers)
    } else if scene.old_leader.is_some_and(|old| write.is_copied_to(old)) {
        phrase!("story.stored.apart", what = what, servers = servers, n = n, needed = needed)
    } else {
        phrase!("story.stored", what = what, servers = servers, n = n, needed = needed)
    }
}

/// Returns whether a write's client still waits, and its request or an answer is in flight.
fn is_in_flight(cluster: &Cluster, write: &Trace) -> bool {
    write.call.end.is_none() && has_message_in_flight(cluster, write.client)
}

/// Returns whether a server that is up has a request in the uncommitted part of its log.
fn is_uncommitted_somewhere(cluster: &Cluster, client: ClientId, call: &Call) -> bool {
    let mut entries = cluster.machines.keys().flat_map(|id| uncommitted_commands(cluster, *id));
    entries.any(|(_, entry)| request_in_entry(entry) == Some((client.0, call.sequence)))
}

/// Returns whether a server is crashed, paused or blocked by its disk.
fn is_unresponsive(cluster: &Cluster, id: ServerId) -> bool {
    cluster.machines.get(&id).is_none_or(|machine| !machine.is_responsive())
}

/// Returns a `timeout` statement for a client that is waiting for a server that will not answer, if a working
/// leader exists. Call it after each event, so that no client waits for a dead server. A client that addressed one
/// server then gives up, and any other asks the next server.
pub fn prompt_retry(cluster: &Cluster) -> Option<Statement> {
    Scene::of(cluster).working_leader()?;
    let waits_in_vain = |client: &&Client| {
        let Some(call) = &client.open else { return false };
        let leads = running_servers(cluster).any(|server| server.id == call.asked && server.is_leader());
        let is_plain =
            call.operation.how == ReadMode::AsSet && (call.operation.at.is_none() || !cluster.is_replay());
        let may_answer = leads && !is_unresponsive(cluster, call.asked);
        is_plain
            && !may_answer
            && !has_message_in_flight(cluster, client.id)
            && !is_uncommitted_somewhere(cluster, client.id, call)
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
