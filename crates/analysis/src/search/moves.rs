//! The moves of the search. Each is a meaningful unit, such as a request with its answer, or a restart.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::run::{SearchRun, is_request};
use super::workload::Workload;
use crate::raft::message::Message;
use crate::raft::server::Server;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::packet::{Body, MessageId, Packet};
use crate::sim::statement::{ClientId, Operation, Party, ReadMode, Statement};
use crate::store::Command;

/// A step of a run: one statement, or some that belong together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// A server's election timer fires.
    ElectionTimeout(ServerId),
    /// The first server times out and asks for votes, starting with the second, until it is elected.
    Campaign(ServerId, ServerId),
    /// A message and its reply are delivered.
    Exchange(MessageId),
    /// Two servers exchange all their pending messages.
    ExchangeAll(ServerId, ServerId),
    /// A message is delivered.
    Deliver(MessageId),
    Duplicate(MessageId),
    /// A client asks a server, and the request arrives.
    ClientRequest(ClientId, Operation),
    /// A server crashes and restarts with its disk intact.
    Restart(ServerId),
    Wipe(ServerId),
    /// A client times out.
    ClientTimeout(ClientId),
    /// A single statement.
    Execute(Statement),
    /// Time passes.
    Wait(Micros),
}

/// The number of kinds of step.
pub(super) const KIND_COUNT: usize = 16;

/// A kind of step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    ElectionTimeout,
    Campaign,
    Exchange,
    ExchangeAll,
    Deliver,
    Duplicate,
    Write,
    Read,
    Restart,
    Wipe,
    ClientTimeout,
    Heartbeat,
    MembershipChange,
    Snapshot,
    Transfer,
    Wait,
}

impl Kind {
    pub const ALL: [Kind; KIND_COUNT] = [
        Kind::ElectionTimeout,
        Kind::Campaign,
        Kind::Exchange,
        Kind::ExchangeAll,
        Kind::Deliver,
        Kind::Duplicate,
        Kind::Write,
        Kind::Read,
        Kind::Restart,
        Kind::Wipe,
        Kind::ClientTimeout,
        Kind::Heartbeat,
        Kind::MembershipChange,
        Kind::Snapshot,
        Kind::Transfer,
        Kind::Wait,
    ];
}

/// Which of each server's new writes finish at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SyncPolicy {
    None,
    First,
    All,
}

/// A delay so long that writes and messages never complete unless a step forces them.
pub(super) const NEVER: Micros = Micros::millis(3_600_000);
/// The maximum number of clients of a run.
pub(super) const MAX_CLIENTS: u32 = 4;
/// The highest number of a server that may be added.
pub(super) const MAX_SERVERS: u16 = 6;

/// Returns all steps of a kind that make sense now.
pub(super) fn possible_steps(play: &SearchRun, kind: Kind, workload: Workload) -> Vec<Step> {
    let cluster = &play.checked.cluster;
    match kind {
        Kind::ElectionTimeout => {
            running_servers(cluster).filter(|s| !s.is_leader()).map(|s| Step::ElectionTimeout(s.id)).collect()
        }
        Kind::Campaign => {
            let pairs = running_servers(cluster)
                .flat_map(|s| running_servers(cluster).map(move |first| (s, first.id)));
            let others = pairs.filter(|(s, first)| !s.is_leader() && s.id != *first);
            others.map(|(s, first)| Step::Campaign(s.id, first)).collect()
        }
        Kind::Exchange => {
            in_flight(cluster).filter(|p| is_request(p)).map(|p| Step::Exchange(p.id)).collect()
        }
        Kind::ExchangeAll => {
            communicating_pairs(cluster).into_iter().map(|(a, b)| Step::ExchangeAll(a, b)).collect()
        }
        Kind::Deliver => in_flight(cluster).map(|p| Step::Deliver(p.id)).collect(),
        Kind::Duplicate => {
            let original = |p: &&Arc<Packet>| p.copy_of.is_none() && matches!(p.body, Body::Server(_));
            in_flight(cluster).filter(original).map(|p| Step::Duplicate(p.id)).collect()
        }
        Kind::Write => {
            client_requests(cluster, leaders(cluster), |client| workload.write(client), ReadMode::AsSet)
        }
        Kind::Read => {
            let followers = running_servers(cluster).filter(|s| !s.is_leader()).map(|s| s.id);
            let led = client_requests(cluster, leaders(cluster), |_| workload.read(), ReadMode::AsSet);
            led.into_iter()
                .chain(client_requests(cluster, followers, |_| workload.read(), ReadMode::Follower))
                .collect()
        }
        Kind::Restart => running_servers(cluster).map(|s| Step::Restart(s.id)).collect(),
        Kind::Wipe => running_servers(cluster).map(|s| Step::Wipe(s.id)).collect(),
        Kind::ClientTimeout => {
            let waits = cluster.clients.values().filter(|client| client.open.is_some());
            waits.map(|client| Step::ClientTimeout(client.id)).collect()
        }
        Kind::Heartbeat => leaders(cluster).map(|id| Step::Execute(Statement::Beat(id))).collect(),
        Kind::MembershipChange => leaders(cluster).flat_map(|id| membership_changes(cluster, id)).collect(),
        Kind::Snapshot => {
            let new =
                |s: &&Server| s.last_applied > s.log.prefix.index || s.log.last_index() > s.log.prefix.index;
            running_servers(cluster).filter(new).map(|s| Step::Execute(Statement::Snapshot(s.id))).collect()
        }
        Kind::Transfer => {
            let pairs = leaders(cluster).flat_map(|at| running_servers(cluster).map(move |s| (at, s.id)));
            let others = pairs.filter(|(at, to)| at != to);
            others.map(|(at, to)| Step::Execute(Statement::Transfer { to, at: Some(at) })).collect()
        }
        // Waiting is only allowed if it would not deliver messages automatically.
        Kind::Wait if cluster.settings.link.latency.0 >= NEVER => vec![Step::Wait(Micros::millis(200))],
        Kind::Wait => Vec::new(),
    }
}

/// Whether a message can still matter: its receiver is up and not in a later term.
pub(super) fn is_fresh(cluster: &Cluster, packet: &Packet) -> bool {
    let (Party::Server(to), Some(message)) = (packet.to, packet.message()) else { return true };
    let receiver = cluster.machines.get(&to).and_then(|machine| machine.host.as_ref());
    receiver.is_some_and(|host| message.term() >= host.server.current_term)
}

/// Whether a step lets a snapshot arrive.
pub(super) fn delivers_snapshot(cluster: &Cluster, step: &Step) -> bool {
    let mut snapshots =
        in_flight(cluster).filter(|it| matches!(it.message(), Some(Message::InstallSnapshot(_))));
    snapshots.any(|packet| match *step {
        Step::Exchange(id) | Step::Deliver(id) => packet.id == id,
        Step::ExchangeAll(one, other) => [one, other].map(Party::Server).contains(&packet.to),
        _ => false,
    })
}

/// Returns the pairs of servers with fresh messages between them.
fn communicating_pairs(cluster: &Cluster) -> BTreeSet<(ServerId, ServerId)> {
    let ends = |packet: &Arc<Packet>| match (packet.from, packet.to) {
        (Party::Server(from), Party::Server(to)) => Some((from.min(to), from.max(to))),
        _ => None,
    };
    in_flight(cluster).filter(|packet| is_fresh(cluster, packet)).filter_map(ends).collect()
}

fn running_servers(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    cluster.machines.values().filter_map(|machine| machine.host.as_ref()).map(|host| &host.server)
}

fn leaders(cluster: &Cluster) -> impl Iterator<Item = ServerId> + '_ {
    running_servers(cluster).filter(|server| server.is_leader()).map(|server| server.id)
}

pub(super) fn in_flight(cluster: &Cluster) -> impl Iterator<Item = &Arc<Packet>> {
    cluster.network.in_flight.values().map(|flight| &flight.packet)
}

fn client_requests(
    cluster: &Cluster,
    servers: impl Iterator<Item = ServerId>,
    command: impl Fn(ClientId) -> Command,
    how: ReadMode,
) -> Vec<Step> {
    let idle = |id: &ClientId| cluster.clients.get(id).is_none_or(|client| client.open.is_none());
    let Some(client) = (1..=MAX_CLIENTS).map(ClientId).find(idle) else { return Vec::new() };
    let command = command(client);
    let ask =
        |at| Step::ClientRequest(client, Operation { command: command.clone(), at, how, revision: None });
    let anyone = (how == ReadMode::AsSet).then_some(None);
    servers.map(Some).chain(anyone).map(ask).collect()
}

/// Changes of membership that this leader may be asked for.
fn membership_changes(cluster: &Cluster, leader: ServerId) -> Vec<Step> {
    let Some(server) = running_servers(cluster).find(|server| server.id == leader) else { return Vec::new() };
    let at = Some(leader);
    let configuration = server.configuration();
    let voters: Vec<ServerId> = configuration.voters.iter().copied().collect();
    let mut all: Vec<Statement> = Vec::new();
    all.extend(voters.iter().map(|id| Statement::Remove { server: *id, at }));
    all.extend(configuration.learners.iter().map(|id| Statement::Promote { server: *id, at }));
    let outside = cluster.machines.keys().filter(|id| !voters.contains(id)).copied();
    let next = cluster.machines.keys().last().map(|id| ServerId(id.0 + 1));
    let next = next.filter(|id| id.0 <= MAX_SERVERS);
    for id in outside.chain(next) {
        all.push(Statement::Add { server: id, learner: false, at });
        all.push(Statement::Add { server: id, learner: true, at });
        all.push(Statement::Reconfigure { voters: voters.iter().copied().chain([id]).collect(), at });
    }
    for left in &voters {
        let rest: Vec<ServerId> = voters.iter().copied().filter(|id| id != left).collect();
        all.push(Statement::Reconfigure { voters: vec![*left], at });
        all.push(Statement::Reconfigure { voters: rest, at });
    }
    all.retain(|change| !matches!(change, Statement::Reconfigure { voters, .. } if voters.is_empty()));
    all.into_iter().map(Step::Execute).collect()
}
