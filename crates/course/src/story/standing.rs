//! The progress of a server in a change of members, and which servers disturb a leader.

use super::saved::log_of;
use super::scene::running_servers;
use crate::raft::configuration::Configuration;
use crate::raft::log::Payload;
use crate::raft::progress::Leader;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// Maximum number of new leaders after which a removal still counts as the latest news.
const MAX_LEADERS_SINCE_REMOVAL: usize = 3;

/// Whether a server belongs to the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    /// A voter or a learner.
    Member,
    /// Its removal is in the log, but not committed.
    Leaving,
    /// It is in neither the latest nor the committed configuration.
    Removed,
}

/// Returns whether a server is a member, is leaving, or is removed.
pub(super) fn standing(cluster: &Cluster, id: ServerId) -> Standing {
    if words::is_member(cluster, id) {
        return Standing::Member;
    }
    // The leader may be outdated. The most up-to-date log has every committed entry.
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
pub(crate) fn is_removed(cluster: &Cluster, id: ServerId) -> bool {
    standing(cluster, id) == Standing::Removed
}

/// Returns the word beside a server that is no member: it is leaving until its removal is committed.
#[doc(hidden)] // internal
pub fn outsider_label(cluster: &Cluster, id: ServerId) -> Phrase {
    match standing(cluster, id) {
        Standing::Leaving => phrase!("log.leaving"),
        Standing::Member | Standing::Removed if has_failed_to_join(cluster, id) => phrase!("log.not_joined"),
        Standing::Member | Standing::Removed => phrase!("log.removed"),
    }
}

/// Like [`outsider_label`], for the heading of the server's menu.
#[doc(hidden)] // internal
pub fn describe_outsider(cluster: &Cluster, id: ServerId) -> Phrase {
    match standing(cluster, id) {
        Standing::Leaving => phrase!("menu.is_leaving"),
        Standing::Member | Standing::Removed if has_failed_to_join(cluster, id) => phrase!("menu.not_joined"),
        Standing::Member | Standing::Removed => phrase!("menu.is_removed"),
    }
}

/// Returns whether a server was started to join, and has no entry of the cluster's log that lets it in.
pub(super) fn has_failed_to_join(cluster: &Cluster, id: ServerId) -> bool {
    let (Some(machine), Some(newest)) = (cluster.machines.get(&id), newest_machine(cluster)) else {
        return false;
    };
    let (own, newest) = (log_of(machine), log_of(newest));
    let (index, configuration) = own.configuration_at(own.last_index());
    let is_overwritten = index > newest.prefix.index && own.term(index) != newest.term(index);
    configuration.voters.is_empty() || configuration.learners.contains(&id) && is_overwritten
}

/// Returns the first server with this standing.
pub(super) fn first_with(cluster: &Cluster, wanted: Standing) -> Option<ServerId> {
    cluster.machines.keys().copied().find(|id| standing(cluster, *id) == wanted)
}

/// Returns whether a committed configuration gives this server a vote.
pub(super) fn has_committed_vote(cluster: &Cluster, id: ServerId) -> bool {
    newest_machine(cluster)
        .is_some_and(|newest| configuration_at(newest, cluster.committed().last_index()).is_voter(id))
}

/// Returns the server that the leader's latest entry removed, apart from the entries that begin a term.
pub(super) fn just_removed(cluster: &Cluster, leader: &Server) -> Option<ServerId> {
    let mut latest = leader.log.iter().rev().take(MAX_LEADERS_SINCE_REMOVAL + 1);
    let (index, _) = latest.find(|(_, entry)| entry.payload != Payload::Noop)?;
    let is_removed = |id: &ServerId| {
        standing(cluster, *id) == Standing::Removed
            && leader.log.configuration_at(index.previous()).1.contains(*id)
    };
    cluster.machines.keys().copied().filter(|_| index == leader.configuration_index()).find(is_removed)
}

/// Returns the first removed server that [`disturbs`].
pub(super) fn disturber(cluster: &Cluster) -> Option<ServerId> {
    cluster.machines.keys().copied().find(|id| disturbs(cluster, *id))
}

/// Returns whether a removed server runs and will ask members for votes, which makes their leader step down
/// (D 4.2.3).
pub(super) fn disturbs(cluster: &Cluster, id: ServerId) -> bool {
    let Some(server) = running_server(cluster, id) else { return false };
    let is_heard_by = |other: &ServerId| {
        running_server(cluster, *other).is_some()
            && words::is_member(cluster, *other)
            && !cluster.network.is_cut(id.into(), (*other).into())
    };
    cluster.settings.timers
        && !is_ignoring_removed_servers(cluster)
        && standing(cluster, id) == Standing::Removed
        && server.next_deadline().is_some()
        && server.configuration().voters.iter().any(is_heard_by)
}

/// Returns whether a setting protects the leader from removed servers.
pub(super) fn is_ignoring_removed_servers(cluster: &Cluster) -> bool {
    cluster.settings.server.stickiness || cluster.settings.server.prevote
}

/// Returns a member in a newer term than the leader's, if possible the candidate that began that term. The leader steps
/// down as soon as it hears from any of them.
pub(super) fn rival(cluster: &Cluster, leader: ServerId) -> Option<ServerId> {
    let leads = running_server(cluster, leader)?;
    let is_newer =
        |other: &&Server| other.current_term > leads.current_term && leads.configuration().contains(other.id);
    let heard = running_servers(cluster).filter(is_newer).find(|other| cluster.can_talk(leader, other.id))?;
    let began_it =
        |other: &&Server| other.current_term == heard.current_term && other.voted_for == Some(other.id);
    Some(running_servers(cluster).filter(is_newer).find(began_it).unwrap_or(heard).id)
}

/// Returns whether a server believes that it leads, although a later leader was elected.
#[doc(hidden)] // internal
pub fn is_old_leader(cluster: &Cluster, id: ServerId) -> bool {
    let leader_term = |machine: &Machine| {
        Some(&machine.host.as_ref()?.server).filter(|server| server.is_leader()).map(|it| it.current_term)
    };
    let Some(own) = cluster.machines.get(&id).and_then(leader_term) else { return false };
    cluster.machines.values().any(|other| leader_term(other).unwrap_or(log_of(other).last_term()) > own)
}

/// Returns a server if it is up and not paused.
pub(super) fn running_server(cluster: &Cluster, id: ServerId) -> Option<&Server> {
    let machine = cluster.machines.get(&id).filter(|machine| machine.is_running())?;
    Some(&machine.host.as_ref()?.server)
}

/// Returns the state that a running server has as leader; `None` if it doesn't lead.
pub(super) fn leadership(cluster: &Cluster, id: ServerId) -> Option<&Leader> {
    let Role::Leader(leader) = &running_server(cluster, id)?.role else { return None };
    Some(leader)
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
