//! The progress of a server in a change of members, and which servers disturb a leader.

use super::{configuration, is_member, log_of, recent_changes, running_server, running_servers};
use crate::raft::configuration::Configuration;
use crate::raft::log::Payload;
use crate::raft::server::Server;
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::statement::Party;

/// Whether a server belongs to the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// A voter or a learner.
    Member,
    /// Its removal is in the log, but not committed.
    Leaving,
    /// It is in neither the latest nor the committed configuration.
    Removed,
}

/// Returns whether a server is a member, is leaving, or is removed.
pub fn standing(cluster: &Cluster, id: ServerId) -> Standing {
    if is_member(cluster, id) {
        return Standing::Member;
    }
    // The leader may be outdated.
    standing_in_newest_log(cluster, id)
}

/// Returns a server's standing by the most up-to-date log, which has every committed entry.
pub(super) fn standing_in_newest_log(cluster: &Cluster, id: ServerId) -> Standing {
    let Some(newest) = newest_machine(cluster) else { return Standing::Member };
    if configuration_at(newest, log_of(newest).last_index()).contains(id) {
        Standing::Member
    } else if configuration_at(newest, cluster.committed().last_index()).contains(id) {
        Standing::Leaving
    } else {
        Standing::Removed
    }
}

/// Returns whether a server is in neither the latest nor the committed configuration.
pub fn is_removed(cluster: &Cluster, id: ServerId) -> bool {
    standing(cluster, id) == Standing::Removed
}

/// Returns whether a server is removed and off. That stays true while no member runs.
pub fn has_left(cluster: &Cluster, id: ServerId) -> bool {
    cluster.machines.get(&id).is_some_and(|machine| machine.host.is_none())
        && configuration(cluster).is_none_or(|members| !members.contains(id))
        && standing_in_newest_log(cluster, id) == Standing::Removed
}

/// Returns the servers that have a seat in the ring, which are all that haven't left.
pub fn seated_servers(cluster: &Cluster) -> impl Iterator<Item = ServerId> {
    cluster.machines.keys().copied().filter(|id| !has_left(cluster, *id))
}

/// Returns the cut directions of all links, except the links of servers that have left. A `partition` cuts those too.
pub fn list_cuts(cluster: &Cluster) -> impl Iterator<Item = (Party, Party)> {
    let is_gone = |party: Party| matches!(party, Party::Server(id) if has_left(cluster, id));
    cluster.network.cuts().filter(move |(from, to)| !is_gone(*from) && !is_gone(*to))
}

/// Returns whether [`list_cuts`] has any.
pub fn has_cuts(cluster: &Cluster) -> bool {
    list_cuts(cluster).next().is_some()
}

/// Returns whether a server was started to join, and has no entry of the cluster's log that lets it in.
pub fn has_failed_to_join(cluster: &Cluster, id: ServerId) -> bool {
    let (Some(machine), Some(newest)) = (cluster.machines.get(&id), newest_machine(cluster)) else {
        return false;
    };
    let (own, newest) = (log_of(machine), log_of(newest));
    let (index, configuration) = own.configuration_at(own.last_index());
    let is_overwritten = index > newest.prefix.index && own.term(index) != newest.term(index);
    configuration.voters.is_empty() || configuration.learners.contains(&id) && is_overwritten
}

/// Returns the first server with this standing.
pub fn first_with(cluster: &Cluster, wanted: Standing) -> Option<ServerId> {
    cluster.machines.keys().copied().find(|id| standing(cluster, *id) == wanted)
}

/// Returns the server whose removal is still news: it is recent, and neither a write nor an election has followed, except
/// the election that replaces a leader that has removed itself.
pub fn just_removed(cluster: &Cluster, leader: &Server) -> Option<ServerId> {
    let longest = cluster.settings.server.election_timeout.1;
    let request =
        recent_changes(cluster).next().filter(|it| cluster.now < it.updated_at + longest + longest)?;
    let elections = cluster.leaders.iter().filter(|it| it.elected.0 > request.updated_at).count();
    if elections > usize::from(is_removed(cluster, request.leader)) {
        return None;
    }
    let mut latest = leader.log.iter().rev().take(2);
    let (index, _) = latest.find(|(_, entry)| entry.payload != Payload::Noop)?;
    let is_removed = |id: &ServerId| {
        standing(cluster, *id) == Standing::Removed
            && leader.log.configuration_at(index.previous()).1.contains(*id)
    };
    cluster.machines.keys().copied().filter(|_| index == leader.configuration_index()).find(is_removed)
}

/// Returns the first removed server that [`disturbs`].
pub fn disturber(cluster: &Cluster) -> Option<ServerId> {
    cluster.machines.keys().copied().find(|id| disturbs(cluster, *id))
}

/// Returns whether a removed server runs and will ask members for votes, which makes their leader step down
/// (D 4.2.3).
pub fn disturbs(cluster: &Cluster, id: ServerId) -> bool {
    let Some(server) = running_server(cluster, id) else { return false };
    let is_heard_by = |other: &ServerId| {
        running_server(cluster, *other).is_some()
            && is_member(cluster, *other)
            && !cluster.network.is_cut(id.into(), (*other).into())
    };
    cluster.settings.timers
        && !is_ignoring_removed_servers(cluster)
        && standing(cluster, id) == Standing::Removed
        && server.next_deadline().is_some()
        && server.configuration().voters.iter().any(is_heard_by)
}

/// Returns whether a server hears no other voter, although some hear it.
pub fn is_deaf(cluster: &Cluster, id: ServerId) -> bool {
    let is_cut = |from: ServerId, to: ServerId| cluster.network.is_cut(from.into(), to.into());
    let others =
        || configuration(cluster).into_iter().flat_map(|it| &it.voters).filter(|other| **other != id);
    others().all(|other| is_cut(*other, id)) && others().any(|other| !is_cut(id, *other))
}

/// Returns a candidate that will depose one leader after the other, because it hears none of them, and they hear it.
pub fn deaf_disturber(cluster: &Cluster) -> Option<ServerId> {
    if !cluster.settings.timers || is_ignoring_removed_servers(cluster) {
        return None;
    }
    let is_heard = |id: ServerId| {
        running_servers(cluster).any(|other| {
            other.id != id
                && is_member(cluster, other.id)
                && !cluster.network.is_cut(id.into(), other.id.into())
        })
    };
    let candidates = running_servers(cluster).filter(|server| server.votes().is_some());
    candidates.map(|server| server.id).find(|id| is_deaf(cluster, *id) && is_heard(*id))
}

/// Returns whether a setting protects the leader from removed servers.
pub fn is_ignoring_removed_servers(cluster: &Cluster) -> bool {
    cluster.settings.server.stickiness || cluster.settings.server.prevote
}

/// Returns a member in a newer term than the leader's, if possible the candidate that began that term. The leader steps
/// down as soon as it hears from any of them.
pub fn rival(cluster: &Cluster, leader: ServerId) -> Option<ServerId> {
    let leads = running_server(cluster, leader)?;
    let is_newer =
        |other: &&Server| other.current_term > leads.current_term && leads.configuration().contains(other.id);
    let heard = running_servers(cluster).filter(is_newer).find(|other| cluster.can_talk(leader, other.id))?;
    let began_it =
        |other: &&Server| other.current_term == heard.current_term && other.voted_for == Some(other.id);
    Some(running_servers(cluster).filter(is_newer).find(began_it).unwrap_or(heard).id)
}

/// Returns whether a server believes that it leads, although a later leader was elected.
pub fn is_old_leader(cluster: &Cluster, id: ServerId) -> bool {
    let leader_term = |machine: &Machine| {
        Some(&machine.host.as_ref()?.server).filter(|server| server.is_leader()).map(|it| it.current_term)
    };
    let Some(own) = cluster.machines.get(&id).and_then(leader_term) else { return false };
    cluster.machines.values().any(|other| leader_term(other).unwrap_or(log_of(other).last_term()) > own)
}

fn newest_machine(cluster: &Cluster) -> Option<&Machine> {
    cluster.machines.values().max_by_key(|machine| {
        let log = log_of(machine);
        (log.last_term(), log.last_index(), machine.host.is_some())
    })
}

/// Returns the configuration at an index, without searching a long log if the server knows it.
fn configuration_at(machine: &Machine, index: Index) -> &Configuration {
    match &machine.host {
        Some(host) if host.server.configuration_index() <= index => host.server.configuration(),
        Some(_) | None => log_of(machine).configuration_at(index.min(log_of(machine).last_index())).1,
    }
}
