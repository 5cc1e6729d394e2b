//! What can be foreseen about a new write, and what makes the future uncertain.
//!
//! These functions err on one side only: if they can't be sure, they promise nothing and rule nothing out. The audit in
//! `story` plays their answers.

use std::collections::BTreeSet;

use crate::raft::configuration::Configuration;
use crate::raft::log::{Entry, Log, Payload};
use crate::raft::options::Changes;
use crate::raft::quorum::majority;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, Micros, ServerId};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::settings::{LinkSettings, Share};
use crate::words;

/// 100 %, as a share of messages or the speed of a clock.
const WHOLE: Share = Share(1_000_000);

/// A condition under which chance or the user decides what happens next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    /// Every link loses every message.
    TotalLoss,
    /// A link loses messages.
    Loss,
    /// A message is held, or will be.
    Held,
    /// This server's disk is faulty, or so slow that it may miss an election.
    Disk(ServerId),
    /// Timers may run out before messages arrive, or clocks are far off.
    Timing,
    /// The same, but only on links with settings of their own.
    SlowLinks,
    /// A new leader may refuse every write, because it has no no-op to commit its older entries with.
    FullLog,
}

impl Doubt {
    /// Returns the most serious doubt; `None` if crashes and cuts alone decide.
    pub fn of(cluster: &Cluster) -> Option<Doubt> {
        let (common, server) = (&cluster.settings.link, &cluster.settings.server);
        let links = || cluster.network.own_settings().map(|(_, link)| link);
        let has_bad_disk = |(_, machine): &(&ServerId, &Machine)| {
            let is_slow = machine.disk.own.is_some_and(|(_, longest)| !is_in_time(cluster, common, longest));
            machine.host.is_some()
                && (machine.disk.fault.is_some() || is_slow && words::has_slow_disk(cluster, machine))
        };
        let is_full = |machine: &Machine| server.max_uncommitted <= log_of(machine).last_index().0 + 1;
        let fsync = cluster.settings.fsync.1;
        Some(match cluster.machines.iter().find(has_bad_disk) {
            _ if links().chain([common]).all(|link| link.loss >= WHOLE) => Doubt::TotalLoss,
            _ if links().chain([common]).any(|link| link.loss.0 > 0) => Doubt::Loss,
            _ if cluster.network.holds_any() => Doubt::Held,
            Some((id, _)) => Doubt::Disk(*id),
            // The settings of a replay don't have the delays of its real network and disks.
            None if cluster.is_replay() => return None,
            None if !is_in_time(cluster, common, fsync)
                || cluster.machines.values().any(|it| is_far_off(cluster, it)) =>
            {
                Doubt::Timing
            }
            None if !server.noop && server.max_uncommitted > 0 && cluster.machines.values().any(is_full) => {
                Doubt::FullLog
            }
            None if !links().all(|link| is_in_time(cluster, link, fsync)) => Doubt::SlowLinks,
            None => return None,
        })
    }
}

/// Returns whether heartbeats and votes always beat the election timers, and those differ enough to end a split vote.
fn is_in_time(cluster: &Cluster, link: &LinkSettings, fsync: Micros) -> bool {
    let options = &cluster.settings.server;
    let rates = || cluster.machines.values().map(|machine| u64::from(machine.clock.rate.0).max(1));
    let scale = |span: Micros, rate: Option<u64>| span.0.saturating_mul(WHOLE.0.into()) / rate.unwrap_or(1);
    let (shortest, heartbeat) =
        (scale(options.election_timeout.0, rates().max()), scale(options.heartbeat, rates().min()));
    let (hop, spread) =
        (link.latency.1.0 + fsync.0, options.election_timeout.1.0 - options.election_timeout.0.0);
    cluster.machines.len() == 1 || heartbeat + hop < shortest && 2 * hop < shortest && hop < spread
}

/// Returns whether a server's timer is much later than any timeout, as it is after its clock was put back.
fn is_far_off(cluster: &Cluster, machine: &Machine) -> bool {
    let longest = cluster.settings.server.election_timeout.1;
    machine.timer.is_some_and(|timer| timer.at > cluster.now + longest + longest)
}

fn log_of(machine: &Machine) -> &Log {
    machine.host.as_ref().map_or(&machine.disk.durable.log, |host| &host.server.log)
}

fn running(cluster: &Cluster) -> impl Iterator<Item = &Server> + Clone {
    cluster.machines.values().filter(|it| it.is_running()).filter_map(|it| Some(&it.host.as_ref()?.server))
}

/// Returns whether these servers are a majority, of both halves in a joint configuration.
fn are_majority(configuration: &Configuration, is_among: impl Fn(ServerId) -> bool) -> bool {
    let is_enough = |voters: &BTreeSet<ServerId>| {
        voters.iter().filter(|id| is_among(**id)).count() >= majority(voters.len())
    };
    is_enough(&configuration.voters) && configuration.outgoing.iter().all(is_enough)
}

/// Returns whether none of these servers can commit a new write, whichever change of members goes through or is undone.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn is_hopeless(cluster: &Cluster, is_among: &dyn Fn(ServerId) -> bool) -> bool {
    let spreading = spreading_configurations(cluster);
    // A server may lead and commit while its own removal or demotion is open.
    let is_open = has_open_change(cluster);
    let may_lead =
        |server: &Server| is_open || server.is_leader() || spreading.iter().any(|it| it.is_voter(server.id));
    let has_chance = |hub: &Server| {
        would_win(cluster, hub)
            || may_lead(hub) && spreading.iter().any(|it| are_majority(it, |id| cluster.can_talk(hub.id, id)))
    };
    !running(cluster).filter(|server| is_among(server.id)).any(has_chance)
}

/// Returns the configurations that may still reach other servers: the newest, and those that a leader has, plans, or
/// may go back to.
fn spreading_configurations(cluster: &Cluster) -> Vec<Configuration> {
    let at = |log: &Log, index: Index| Configuration::clone(log.configuration_at(index).1);
    let newest = cluster.machines.values().map(log_of).max_by_key(|log| (log.last_term(), log.last_index()));
    let mut all = Vec::from_iter(newest.map(|log| at(log, log.last_index())));
    for server in running(cluster) {
        let Role::Leader(leader) = &server.role else { continue };
        let index = server.configuration_index();
        let may_go_back = cluster.rules.changes() == Changes::Careful && index > server.commit_index;
        all.push(server.configuration().clone());
        all.extend(may_go_back.then(|| at(&server.log, index.previous().max(server.log.prefix.index))));
        all.extend(
            leader
                .catch_up
                .iter()
                .map(|it| Configuration { voters: it.voters.clone(), ..Configuration::default() }),
        );
    }
    // Once a majority of the old voters has a joint configuration, its receipts may be on their way. Then the new voters
    // go on alone.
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

/// Returns whether a server reaches a majority whose logs are no newer than its own (§5.4.1).
fn would_win(cluster: &Cluster, candidate: &Server) -> bool {
    let freshness = |log: &Log| (log.last_term(), log.last_index());
    let would_vote = |id: ServerId| {
        cluster.can_talk(candidate.id, id)
            && freshness(log_of(&cluster.machines[&id])) <= freshness(&candidate.log)
    };
    are_majority(candidate.configuration(), would_vote)
}

/// Returns whether a leader keeps every other server from ever starting an election, because they all hear it in time.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn blocks_elections(cluster: &Cluster, leader: ServerId) -> bool {
    let options = &cluster.settings.server;
    let next_heartbeat = cluster.now + options.heartbeat + cluster.settings.link.latency.1;
    let Some(leads) = running(cluster).find(|server| server.id == leader) else { return false };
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
        && running(cluster).filter(|server| server.id != leader).all(is_content)
}

/// Returns whether a leader has no change of members and no handover under way.
pub(crate) fn is_at_rest(leader: &Server) -> bool {
    let Role::Leader(state) = &leader.role else { return false };
    state.transfer.is_none()
        && state.catch_up.is_none()
        && !leader.configuration().is_joint()
        && leader.configuration_index() <= leader.commit_index.max(leader.log.prefix.index)
}

/// Returns whether a log has a change of members that isn't committed. Who can win then depends on who gets that entry.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn has_open_change(cluster: &Cluster) -> bool {
    let is_change = |entry: &Entry| matches!(entry.payload, Payload::Configuration(_));
    let first_open = cluster.committed().last_index().next();
    cluster
        .machines
        .values()
        .map(log_of)
        .any(|log| log.from(first_open.max(log.first_index())).any(is_change))
}

/// Returns whether one of these servers can reach a majority that would vote for it.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn can_elect(cluster: &Cluster, is_among: &dyn Fn(ServerId) -> bool) -> bool {
    running(cluster).any(|it| is_among(it.id) && it.configuration().is_voter(it.id) && would_win(cluster, it))
}

/// Returns whether the only doubt is about slow links, and a leader reaches a majority without them.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn outruns_slow_links(cluster: &Cluster, leader: ServerId) -> bool {
    let is_fast = |from: ServerId, to: ServerId| {
        let own = cluster.network.link_settings(from.into(), to.into());
        own.is_none_or(|link| is_in_time(cluster, link, cluster.settings.fsync.1))
    };
    let answers = |id| cluster.can_talk(leader, id) && is_fast(leader, id) && is_fast(id, leader);
    Doubt::of(cluster) == Some(Doubt::SlowLinks)
        && running(cluster)
            .any(|it| it.id == leader && is_at_rest(it) && are_majority(it.configuration(), answers))
}

/// Returns whether the cuts leave groups within which all running members can talk, and nothing passes between groups.
/// Otherwise a server that hears no leader can depose one through a third server, again and again.
pub(crate) fn are_cuts_clean(cluster: &Cluster) -> bool {
    let takes_part = |server: &&Server| server.is_leader() || words::is_member(cluster, server.id);
    let is_cut = |from: ServerId, to: ServerId| cluster.network.is_cut(from.into(), to.into());
    !cluster.network.any_cut() || {
        let members: Vec<ServerId> = running(cluster).filter(takes_part).map(|server| server.id).collect();
        let group = |id: ServerId| members.iter().position(|other| cluster.can_talk(id, *other));
        let groups: Vec<(ServerId, Option<usize>)> = members.iter().map(|id| (*id, group(*id))).collect();
        groups
            .iter()
            .all(|(a, one)| groups.iter().all(|(b, other)| a == b || is_cut(*a, *b) == (one != other)))
    }
}

/// Returns the leader if it has no entry of its own term, and older entries or a read wait for one (§5.4.2, §8).
pub(crate) fn leader_without_own_entry(cluster: &Cluster) -> Option<&Server> {
    let leader = cluster.leader().filter(|_| !cluster.settings.server.noop)?;
    let server = running(cluster)
        .find(|server| server.id == leader && server.log.last_term() < server.current_term)?;
    let mut calls = cluster.clients.values().filter_map(|client| client.open.as_ref());
    let is_read = |call: &Call| call.asked == leader && call.operation.command.reads_only();
    (server.commit_index < server.log.last_index() || calls.any(is_read)).then_some(server)
}
