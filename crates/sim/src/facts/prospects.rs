//! Predicts whether a new write can be committed, and finds the conditions that make a prediction uncertain.
//!
//! The predictions are cautious: when in doubt, they say neither that a write will succeed nor that it will fail.
//! `story::audit` tests them by playing on in a copy of the cluster.

use super::{Timing, are_majority, has_slow_disk, is_member, log_of, running_servers, would_win};
use crate::raft::configuration::Configuration;
use crate::raft::log::{Entry, Log, Payload};
use crate::raft::options::Changes;
use crate::raft::quorum::majority;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, Micros, ServerId};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::settings::Settings;

/// A reason why the future can't be predicted: a condition under which chance or the user decides what happens next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// Every link loses every message.
    TotalLoss,
    /// A link loses messages.
    Loss,
    /// A message is held until the user releases it, or a `hold` statement will hold future messages.
    Held,
    /// This server's disk is faulty, or so slow that it may miss an election.
    Disk(ServerId),
    /// Election timers may run out before messages arrive or too close together, or a server's timer is due much later
    /// than any election timeout.
    Timing,
    /// Like `Timing`, but the common settings are fine: only links with settings of their own are too slow.
    SlowLinks,
    /// A new leader may refuse every write. The no-op is off, so the leader can't commit its older entries, and a log
    /// is long enough for those entries to reach the limit `max_uncommitted`.
    FullLog,
}

impl Doubt {
    /// Returns the most serious doubt; `None` if the future depends only on which servers are down and which links are
    /// cut.
    pub fn of(cluster: &Cluster) -> Option<Doubt> {
        let (common, server) = (&cluster.settings.link, &cluster.settings.server);
        let links = || cluster.network.own_settings().map(|(_, link)| link);
        let is_full = |machine: &Machine| server.max_uncommitted <= log_of(machine).last_index().0 + 1;
        let timing = Timing::of(cluster);
        Some(match cluster.machines.iter().find(|(_, machine)| has_bad_disk(cluster, machine)) {
            _ if links().chain([common]).all(|link| link.loses_everything()) => Doubt::TotalLoss,
            _ if links().chain([common]).any(|link| link.loss.0 > 0) => Doubt::Loss,
            _ if cluster.network.holds_any() => Doubt::Held,
            Some((id, _)) => Doubt::Disk(*id),
            // In a replay of real servers, the settings don't show the real delays of network and disks, so skip the
            // remaining checks.
            None if cluster.is_replay() => return None,
            None if !timing.is_sound() || cluster.machines.values().any(|it| is_far_off(cluster, it)) => {
                Doubt::Timing
            }
            None if !server.noop && server.max_uncommitted > 0 && cluster.machines.values().any(is_full) => {
                Doubt::FullLog
            }
            None if !links().all(|link| timing.on_link(link).is_sound()) => Doubt::SlowLinks,
            None => return None,
        })
    }
}

/// Returns whether a server is up, and its disk is faulty or so slow that the server may miss an election.
pub fn has_bad_disk(cluster: &Cluster, machine: &Machine) -> bool {
    let is_slow = machine.disk.own.is_some_and(|(shortest, longest)| {
        !Timing { write_time: (shortest.0, longest.0), ..Timing::of(cluster) }.is_sound()
    });
    machine.host.is_some() && (machine.disk.fault.is_some() || is_slow && has_slow_disk(cluster, machine))
}

/// Returns whether a server's timer is due more than twice the longest election timeout from now. That happens after
/// its clock was put back.
fn is_far_off(cluster: &Cluster, machine: &Machine) -> bool {
    let longest = cluster.settings.server.election_timeout.1;
    machine.timer.is_some_and(|timer| timer.at > cluster.now + longest + longest)
}

/// Returns whether none of the servers that `is_among` accepts can commit a new write, no matter whether the changes of
/// members that are under way are completed or undone.
pub fn is_hopeless(cluster: &Cluster, is_among: &dyn Fn(ServerId) -> bool) -> bool {
    let spreading = spreading_configurations(cluster);
    // A server may lead and commit while the entry that removes or demotes it is still uncommitted.
    let is_open = has_open_change(cluster);
    let may_lead =
        |server: &Server| is_open || server.is_leader() || spreading.iter().any(|it| it.is_voter(server.id));
    let has_chance = |hub: &Server| {
        would_win(cluster, hub)
            || may_lead(hub) && spreading.iter().any(|it| are_majority(it, |id| cluster.can_talk(hub.id, id)))
    };
    !super::commits_alone(cluster)
        && !running_servers(cluster).filter(|server| is_among(server.id)).any(has_chance)
}

/// Returns the configurations that may still be replicated to other servers. These are the configuration in the most
/// up-to-date log and, for each leader, its current configuration, the configuration that it is preparing, and the
/// previous configuration if the leader may still undo its change.
fn spreading_configurations(cluster: &Cluster) -> Vec<Configuration> {
    let at = |log: &Log, index: Index| Configuration::clone(log.configuration_at(index).1);
    let newest = cluster.machines.values().map(log_of).max_by_key(|log| (log.last_term(), log.last_index()));
    let mut all = Vec::from_iter(newest.map(|log| at(log, log.last_index())));
    for server in running_servers(cluster) {
        let Role::Leader(leader) = &server.role else { continue };
        let index = server.configuration_index();
        let may_go_back = cluster.settings.server.changes == Changes::Careful && index > server.commit_index;
        all.push(server.configuration().clone());
        all.extend(may_go_back.then(|| at(&server.log, index.previous().max(server.log.prefix.index))));
        all.extend(
            leader
                .catch_up
                .iter()
                .map(|it| Configuration { voters: it.voters.clone(), ..Configuration::default() }),
        );
    }
    // Once a majority of the old voters has stored a joint configuration, their acknowledgements may already be on the
    // way to the leader. The new voters could then go on without the old ones, so add their configuration too.
    let has = |id: ServerId, joint: &Configuration| {
        cluster.machines.get(&id).map(log_of).is_some_and(|log| at(log, log.last_index()) == *joint)
    };
    let has_spread = |joint: &&Configuration| {
        joint
            .outgoing
            .as_ref()
            .is_some_and(|old| old.iter().filter(|id| has(**id, joint)).count() >= majority(old.len()))
    };
    let next: Vec<Configuration> = all
        .iter()
        .filter(has_spread)
        .map(|joint| Configuration { outgoing: None, ..joint.clone() })
        .collect();
    [all, next].concat()
}

/// Returns whether no other running server will ever start an election, because each gets the heartbeats of `leader` in
/// time.
pub fn blocks_elections(cluster: &Cluster, leader: ServerId) -> bool {
    let options = &cluster.settings.server;
    let next_heartbeat = cluster.now + options.heartbeat + cluster.settings.link.latency.1;
    let Some(leads) = running_servers(cluster).find(|server| server.id == leader) else { return false };
    let is_content = |server: &Server| {
        server.current_term == leads.current_term
            && server.leader() == Some(leader)
            && leads.configuration().contains(server.id)
            && !cluster.network.is_cut(leader.into(), server.id.into())
            && cluster.machines[&server.id].election_due().is_none_or(|(at, _)| at > next_heartbeat)
    };
    !options.checkquorum
        && Doubt::of(cluster).is_none()
        && is_at_rest(leads)
        && running_servers(cluster).filter(|server| server.id != leader).all(is_content)
}

/// Returns whether a server is a leader with no change of members and no leadership transfer under way.
pub fn is_at_rest(leader: &Server) -> bool {
    let Role::Leader(state) = &leader.role else { return false };
    state.transfer.is_none()
        && state.catch_up.is_none()
        && !leader.configuration().is_joint()
        && leader.configuration_index() <= leader.commit_index.max(leader.log.prefix.index)
}

/// Returns whether any server's log has a configuration entry that isn't committed. If so, which servers can win an
/// election depends on which servers receive that entry.
pub fn has_open_change(cluster: &Cluster) -> bool {
    let is_change = |entry: &Entry| matches!(entry.payload, Payload::Configuration(_));
    let first_open = cluster.committed().last_index().next();
    cluster
        .machines
        .values()
        .map(log_of)
        .any(|log| log.from(first_open.max(log.first_index())).any(is_change))
}

/// Returns whether one of the running voters that `is_among` accepts can reach a majority that would vote for it.
pub fn can_elect(cluster: &Cluster, is_among: &dyn Fn(ServerId) -> bool) -> bool {
    running_servers(cluster)
        .any(|it| is_among(it.id) && it.configuration().is_voter(it.id) && would_win(cluster, it))
}

/// Returns whether held messages keep the leader from its majority or, if no leader reaches one, any other server.
pub fn is_held_up(cluster: &Cluster) -> bool {
    let held = cluster.network.in_flight.values().filter(|flight| flight.held);
    let links: Vec<_> = held.map(|flight| (flight.packet.from, flight.packet.to)).collect();
    let is_free = |a: ServerId, b: ServerId| {
        !links.contains(&(a.into(), b.into())) && !links.contains(&(b.into(), a.into()))
    };
    let is_held = |hub: &Server| {
        are_majority(hub.configuration(), |id| cluster.can_talk(hub.id, id))
            && !are_majority(hub.configuration(), |id| cluster.can_talk(hub.id, id) && is_free(hub.id, id))
    };
    let leader = cluster.leader().filter(|id| super::reaches_majority(cluster, *id));
    running_servers(cluster).filter(|server| leader.is_none_or(|id| id == server.id)).any(is_held)
}

/// Returns whether the only doubt is `Doubt::SlowLinks`, and `leader` reaches a majority without using the slow links.
pub fn outruns_slow_links(cluster: &Cluster, leader: ServerId) -> bool {
    let timing = Timing::of(cluster);
    let is_fast = |from: ServerId, to: ServerId| {
        let own = cluster.network.link_settings(from.into(), to.into());
        own.is_none_or(|link| timing.on_link(link).is_sound())
    };
    let answers = |id| cluster.can_talk(leader, id) && is_fast(leader, id) && is_fast(id, leader);
    Doubt::of(cluster) == Some(Doubt::SlowLinks)
        && running_servers(cluster)
            .any(|it| it.id == leader && is_at_rest(it) && are_majority(it.configuration(), answers))
}

/// Returns whether the cut links divide the running members into separate groups: all links within a group work, and
/// all links between groups are cut. This is also true if no link is cut.
///
/// With other cuts, a server that can't hear the leader may depose it again and again, by passing a higher term through
/// a third server.
pub fn are_cuts_clean(cluster: &Cluster) -> bool {
    let takes_part = |server: &&Server| server.is_leader() || is_member(cluster, server.id);
    let is_cut = |from: ServerId, to: ServerId| cluster.network.is_cut(from.into(), to.into());
    !cluster.network.any_cut() || {
        let members: Vec<ServerId> =
            running_servers(cluster).filter(takes_part).map(|server| server.id).collect();
        let group = |id: ServerId| members.iter().position(|other| cluster.can_talk(id, *other));
        let groups: Vec<(ServerId, Option<usize>)> = members.iter().map(|id| (*id, group(*id))).collect();
        groups
            .iter()
            .all(|(a, one)| groups.iter().all(|(b, other)| a == b || is_cut(*a, *b) == (one != other)))
    }
}

/// Returns the leader if its log has no entry of its current term, and older entries or a read are waiting for such an
/// entry (§5.4.2, §8). Returns `None` otherwise, and whenever the no-op is on.
pub fn leader_without_own_entry(cluster: &Cluster) -> Option<&Server> {
    let leader = cluster.leader().filter(|_| !cluster.settings.server.noop)?;
    let server = running_servers(cluster)
        .find(|server| server.id == leader && server.log.last_term() < server.current_term)?;
    let mut calls = cluster.clients.values().filter_map(|client| client.open.as_ref());
    let is_read = |call: &Call| call.asked == leader && call.operation.command.reads_only();
    let has_uncounted_entries = server.commit_index < server.log.last_index()
        && !super::counts_receipts_for(server, server.log.last_term());
    (has_uncounted_entries || calls.any(is_read)).then_some(server)
}

/// Returns the longest time that a request takes on a healthy cluster with the common settings, if clients stop waiting
/// before that. The request, the entry, the acknowledgement and the answer each cross a link, and two disks store the entry.
pub fn time_beyond_client_timeout(settings: &Settings) -> Option<Micros> {
    let longest = Micros(4 * settings.link.latency.1.0 + 2 * settings.fsync.1.0);
    (settings.timers && settings.client_timeout <= longest).then_some(longest)
}
