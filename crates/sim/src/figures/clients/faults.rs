//! Lists the faults that a cluster has. They are read from its state, so it doesn't matter what caused them.

use crate::facts::{self, ClockState};
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::settings::Share;
use crate::sim::statement::{DiskFault, Party};

/// A fault, and who led when it began.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub kind: FaultKind,
    pub leader: Option<ServerId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FaultKind {
    Crashed(Vec<ServerId>),
    Paused(Vec<ServerId>),
    /// The sides of a split.
    Split(Vec<Vec<ServerId>>),
    /// One party's links to others are cut both ways, apart from any split.
    Cut(Party, Vec<Party>),
    /// One party can't hear others, although they hear it.
    Deaf(Party, Vec<Party>),
    /// `None` for a disk that is only slow.
    Disk(ServerId, Option<DiskFault>),
    Clock(ServerId, ClockState),
    /// The highest share of messages that a link loses.
    Loss(Share),
    /// The longest travel time, if it has risen since the start.
    SlowNetwork(Micros),
    /// The links that are slower than the others, each in one direction.
    SlowLinks(Vec<(Party, Party)>),
    /// The longest time of a write, if it has risen since the start.
    SlowDisks(Micros),
    HeldMessages,
}

impl FaultKind {
    /// Returns whether it makes requests slower without making them fail.
    pub(super) fn is_slowness(&self) -> bool {
        use FaultKind::{Disk, HeldMessages, SlowDisks, SlowLinks, SlowNetwork};
        matches!(self, Disk(..) | SlowNetwork(_) | SlowLinks(_) | SlowDisks(_) | HeldMessages)
    }
}

/// The longest times of a message and of a write to a disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Delays {
    latency: Micros,
    fsync: Micros,
}

impl Delays {
    /// Returns the delays of the common settings.
    pub fn common(cluster: &Cluster) -> Delays {
        Delays { latency: cluster.settings.link.latency.1, fsync: cluster.settings.fsync.1 }
    }

    /// Like `common`, with the median of the links between servers. So distant regions count, and one slow link doesn't.
    pub fn typical(cluster: &Cluster) -> Delays {
        let common = Delays::common(cluster);
        let mut latencies = Vec::new();
        for from in cluster.machines.keys() {
            for to in cluster.machines.keys().filter(|to| *to != from) {
                let own = cluster.network.link_settings((*from).into(), (*to).into());
                latencies.push(own.map_or(common.latency, |link| link.latency.1));
            }
        }
        latencies.sort();
        let median = latencies.get(latencies.len() / 2).copied().unwrap_or_default();
        Delays { latency: median.max(common.latency), ..common }
    }

    /// Returns the longest time that a request needs in a healthy cluster. It may be redirected once, and may have to wait
    /// for one round of replication before its own.
    pub fn usual_time(self) -> Micros {
        Micros(8 * self.latency.0 + 4 * self.fsync.0)
    }
}

/// Lists a cluster's faults. `at_start` are the delays with which its run began.
pub(super) fn list(cluster: &Cluster, at_start: Delays) -> Vec<FaultKind> {
    let mut faults = list_server_faults(cluster);
    if cluster.network.any_cut() {
        faults.extend(list_cuts(cluster));
    }
    let common = Delays::common(cluster);
    let has_risen = |now: Micros, before: Micros| 2 * now.0 > 3 * before.0;
    let own_links = || cluster.network.own_settings();
    let loss = own_links().map(|(_, link)| link.loss).fold(cluster.settings.link.loss, Share::max);
    let mut slow_links = Vec::new();
    for (ends, _) in own_links().filter(|(_, link)| has_risen(link.latency.1, common.latency)) {
        if !slow_links.contains(&(ends.to, ends.from)) {
            slow_links.push((ends.from, ends.to));
        }
    }
    faults.extend((loss > Share(0)).then_some(FaultKind::Loss(loss)));
    faults.extend((!slow_links.is_empty()).then_some(FaultKind::SlowLinks(slow_links)));
    faults.extend(
        has_risen(common.latency, at_start.latency).then_some(FaultKind::SlowNetwork(common.latency)),
    );
    faults.extend(has_risen(common.fsync, at_start.fsync).then_some(FaultKind::SlowDisks(common.fsync)));
    faults.extend(cluster.network.holds_any().then_some(FaultKind::HeldMessages));
    faults
}

/// Lists the faults of single servers. A server that was removed and switched off has none.
fn list_server_faults(cluster: &Cluster) -> Vec<FaultKind> {
    let mut faults = Vec::new();
    for (&id, machine) in cluster.machines.iter().filter(|(id, _)| !facts::has_left(cluster, **id)) {
        if machine.host.is_none() {
            faults.push(FaultKind::Crashed(vec![id]));
        } else if machine.paused {
            faults.push(FaultKind::Paused(vec![id]));
        }
        if machine.disk.fault.is_some() || facts::has_slow_disk(cluster, machine) {
            faults.push(FaultKind::Disk(id, machine.disk.fault));
        }
        let clock = ClockState::of(cluster, machine);
        faults.extend((clock != ClockState::Normal).then_some(FaultKind::Clock(id, clock)));
    }
    faults
}

fn list_cuts(cluster: &Cluster) -> Vec<FaultKind> {
    let mut sides = facts::connected_groups(cluster);
    sides.iter_mut().for_each(|side| side.retain(|id| !facts::is_gone(cluster, *id)));
    let side_of = |party: Party| sides.iter().position(|side| side.iter().any(|id| party == (*id).into()));
    let mut faults: Vec<FaultKind> = Vec::new();
    for (from, to) in facts::list_cuts(cluster) {
        let is_mutual = cluster.network.is_cut(to, from);
        // A cut in both directions is listed once, under its client or its lower server.
        let is_listed_here = if matches!(from, Party::Client(_)) || matches!(to, Party::Client(_)) {
            from > to
        } else {
            from < to
        };
        let is_between_sides = side_of(from).zip(side_of(to)).is_some_and(|(one, other)| one != other);
        if is_between_sides || is_mutual && !is_listed_here {
            continue;
        }
        let known = faults.iter_mut().find_map(|fault| match fault {
            FaultKind::Cut(party, others) if is_mutual && *party == from => Some((others, to)),
            FaultKind::Deaf(party, others) if !is_mutual && *party == to => Some((others, from)),
            _ => None,
        });
        match known {
            Some((others, other)) => others.push(other),
            None if is_mutual => faults.push(FaultKind::Cut(from, vec![to])),
            None => faults.push(FaultKind::Deaf(to, vec![from])),
        }
    }
    faults.extend((sides.len() > 1).then_some(FaultKind::Split(sides)));
    faults
}
