//! What is wrong with a server or a link.

use super::{has_left, is_member};
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::settings::Share;
use crate::sim::statement::Party;

pub const NORMAL_CLOCK_RATE: Share = Share(1_000_000);

/// Returns whether a rule is switched off.
pub fn is_rule_off(cluster: &Cluster, rule: Rule) -> bool {
    cluster.rules.broken().any(|broken| broken == rule)
}

/// Whether a server handles messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessState {
    Running,
    /// It does nothing until its disk has finished.
    Blocked,
    Paused,
    Crashed,
}

/// The speed of a server's clock. With `clock-drift`, every rate within that drift is normal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClockState {
    Normal,
    Slow,
    Fast,
}

/// Whether a disk differs from the common setting `fsync`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskState {
    Usual,
    /// It has a fault or its own write times, but holds nothing up for long right now.
    Changed,
    /// Like `Changed`, and its oldest pending write takes at least the shortest election timeout.
    Stuck,
}

/// Which directions of a link work, as seen from one end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Connection {
    Open,
    OnlySends,
    OnlyReceives,
    Cut,
}

impl ProcessState {
    pub fn of(machine: &Machine) -> ProcessState {
        match machine.host {
            None => ProcessState::Crashed,
            Some(_) if machine.paused => ProcessState::Paused,
            Some(_) if machine.disk.is_blocking() => ProcessState::Blocked,
            Some(_) => ProcessState::Running,
        }
    }
}

impl ClockState {
    pub fn of(cluster: &Cluster, machine: &Machine) -> ClockState {
        ClockState::within(machine, Share(cluster.settings.server.clock_drift))
    }

    /// Like [`ClockState::of`], for a given drift.
    pub fn within(machine: &Machine, drift: Share) -> ClockState {
        match machine.clock.rate {
            rate if rate.0.abs_diff(NORMAL_CLOCK_RATE.0) <= drift.0 => ClockState::Normal,
            rate if rate < NORMAL_CLOCK_RATE => ClockState::Slow,
            _ => ClockState::Fast,
        }
    }
}

impl DiskState {
    pub fn of(cluster: &Cluster, Machine { disk, .. }: &Machine) -> DiskState {
        let timeout = cluster.settings.server.election_timeout.0;
        if disk.own.is_none() && disk.fault.is_none() {
            DiskState::Usual
        } else if disk.pending.front().is_some_and(|write| write.done.0 - write.began.0 >= timeout.0) {
            DiskState::Stuck
        } else {
            DiskState::Changed
        }
    }
}

impl Connection {
    /// Returns the state of the link between two parties, as seen from `own`.
    pub fn between(cluster: &Cluster, own: Party, other: Party) -> Connection {
        match (cluster.network.is_cut(own, other), cluster.network.is_cut(other, own)) {
            (false, false) => Connection::Open,
            (false, true) => Connection::OnlySends,
            (true, false) => Connection::OnlyReceives,
            (true, true) => Connection::Cut,
        }
    }
}

/// Returns whether no message crosses a link in this direction, because the link is cut or loses every message.
pub fn is_severed(cluster: &Cluster, from: Party, to: Party) -> bool {
    let link = cluster.network.link_settings(from, to).unwrap_or(&cluster.settings.link);
    link.loses_everything() || cluster.network.is_cut(from, to)
}

/// Returns whether two servers run, and messages can cross their link both ways.
pub fn are_in_touch(cluster: &Cluster, one: ServerId, other: ServerId) -> bool {
    let runs = |id| cluster.machines.get(&id).is_some_and(Machine::is_running);
    let passes = |from: ServerId, to: ServerId| !is_severed(cluster, from.into(), to.into());
    runs(one) && runs(other) && (one == other || passes(one, other) && passes(other, one))
}

/// Returns whether a server's disk was made slower than the others.
pub fn has_slow_disk(cluster: &Cluster, machine: &Machine) -> bool {
    machine.disk.own.is_some_and(|(_, longest)| longest > cluster.settings.fsync.1)
}

/// Returns whether either direction of a link is slower than the rest of the network.
pub fn is_slow_link(cluster: &Cluster, one: Party, other: Party) -> bool {
    let is_slow = |from, to| {
        cluster
            .network
            .link_settings(from, to)
            .is_some_and(|own| own.latency.1 > cluster.settings.link.latency.1)
    };
    is_slow(one, other) || is_slow(other, one)
}

/// Returns whether a server can never start again, because its disk was wiped.
pub fn is_lost_for_good(cluster: &Cluster, id: ServerId) -> bool {
    cluster.machines[&id].disk.wiped && cluster.rules.broken().all(|rule| rule != Rule::NewDiskNewServer)
}

/// Returns whether a server is off, and removed or being removed. It neither joins two sides nor is one.
pub fn is_gone(cluster: &Cluster, id: ServerId) -> bool {
    cluster.machines.get(&id).is_some_and(|machine| machine.host.is_none())
        && (!is_member(cluster, id) || has_left(cluster, id))
}

/// Returns the groups of servers between which all links are cut both ways, in order.
pub fn connected_groups(cluster: &Cluster) -> Vec<Vec<ServerId>> {
    let is_cut = |from: ServerId, to: ServerId| cluster.network.is_cut(from.into(), to.into());
    let mut groups: Vec<Vec<ServerId>> = Vec::new();
    let (gone, present): (Vec<ServerId>, Vec<ServerId>) =
        cluster.machines.keys().partition(|id| is_gone(cluster, **id));
    for id in present {
        let is_linked =
            |group: &mut Vec<ServerId>| group.iter().any(|to| !is_cut(id, *to) || !is_cut(*to, id));
        let mut merged: Vec<ServerId> = groups.extract_if(.., is_linked).flatten().chain([id]).collect();
        merged.sort();
        groups.insert(groups.partition_point(|group| group[0] < merged[0]), merged);
    }
    for id in gone {
        let nearest = |group: &&mut Vec<ServerId>| group.iter().map(|other| other.0.abs_diff(id.0)).min();
        if let Some(group) = groups.iter_mut().min_by_key(nearest) {
            group.insert(group.partition_point(|other| *other < id), id);
        }
    }
    groups.sort();
    groups
}
