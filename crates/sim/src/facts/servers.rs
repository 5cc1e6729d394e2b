//! Looks up the running servers, and the configuration that the page shows for the whole cluster.

use std::cmp::Reverse;

use super::standing::{Standing, is_old_leader, standing_in_newest_log};
use crate::raft::configuration::Configuration;
use crate::raft::progress::Leader;
use crate::raft::server::{Role, Server};
use crate::raft::{ServerId, Time};
use crate::sim::client::Client;
use crate::sim::cluster::Cluster;

/// Returns the running servers.
pub fn running_servers(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    let running = cluster.machines.values().filter(|machine| machine.is_running());
    running.filter_map(|machine| Some(&machine.host.as_ref()?.server))
}

/// Returns a server if it is up and not paused.
pub fn running_server(cluster: &Cluster, id: ServerId) -> Option<&Server> {
    let machine = cluster.machines.get(&id).filter(|machine| machine.is_running())?;
    Some(&machine.host.as_ref()?.server)
}

/// Returns the state that a running server has as leader; `None` if it doesn't lead.
pub fn leadership(cluster: &Cluster, id: ServerId) -> Option<&Leader> {
    let Role::Leader(leader) = &running_server(cluster, id)?.role else { return None };
    Some(leader)
}

/// Returns the leader's configuration or, without a leader, that of the running server with the most
/// up-to-date log. `None` if no server runs, or that server has no configuration.
pub fn configuration(cluster: &Cluster) -> Option<&Configuration> {
    let leader = cluster.leader();
    let freshest = |server: &&Server| {
        (leader == Some(server.id), server.log.last_term(), server.log.last_index(), Reverse(server.id))
    };
    Some(running_servers(cluster).max_by_key(freshest)?.configuration())
        .filter(|configuration| !configuration.voters.is_empty())
}

/// Returns whether a server is in the cluster's [`configuration`], or has joined without an old leader's knowledge. If the
/// configuration is unknown, all servers count as members.
pub fn is_member(cluster: &Cluster, id: ServerId) -> bool {
    configuration(cluster).is_none_or(|configuration| configuration.contains(id))
        || cluster.leader().is_some_and(|leader| is_old_leader(cluster, leader))
            && standing_in_newest_log(cluster, id) == Standing::Member
}

/// Returns the learners of the cluster's [`configuration`]. While there are any, a count of voters must say "voters".
pub fn list_learners(cluster: &Cluster) -> Vec<ServerId> {
    configuration(cluster).into_iter().flat_map(|members| &members.learners).copied().collect()
}

/// Returns whether a server has received a client's open request, and is still working on it.
pub fn is_serving(cluster: &Cluster, server: ServerId, client: &Client) -> bool {
    let host = cluster.machines.get(&server).and_then(|machine| machine.host.as_ref());
    host.zip(client.open.as_ref()).is_some_and(|(host, call)| host.is_serving(client.id.0, call.sequence))
}

/// Returns the winner of the latest election, even if it no longer leads; `None` before the first.
pub fn latest_winner(cluster: &Cluster) -> Option<ServerId> {
    cluster.leaders.last().map(|leader| leader.server)
}

/// Returns the leader and the time of its election, if it has led for twice the longest election timeout.
pub fn lasting_leader(cluster: &Cluster) -> Option<(ServerId, Time)> {
    let id = cluster.leader()?;
    let elected_at = cluster.leaders.iter().rfind(|it| it.server == id).map_or(Time(0), |it| it.elected.0);
    let longest = cluster.settings.server.election_timeout.1;
    (elected_at + longest + longest <= cluster.now).then_some((id, elected_at))
}
