//! Finds what keeps a cluster from saving writes.

use crate::facts;
use crate::figures::Availability;
use crate::raft::ServerId;
use crate::raft::quorum::Quorum;
use crate::raft::server::{Role, Server};
use crate::sim::cluster::Cluster;
use crate::sim::settings::Share;
use crate::sim::statement::DiskFault;

const TOTAL_LOSS: Share = Share(1_000_000);

/// Why no write can be saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// No server reaches a majority, so no election can help.
    NoMajority,
    /// A majority could work together, but has no leader yet.
    NoLeader,
    Handover,
    /// The leader has its majority, but their disks are stuck, or all their messages are lost.
    StuckLeader,
}

impl Obstacle {
    pub const ALL: [Obstacle; 4] =
        [Obstacle::NoMajority, Obstacle::NoLeader, Obstacle::Handover, Obstacle::StuckLeader];

    /// Returns what keeps a cluster from saving a write now; `None` if nothing does.
    pub(super) fn of(cluster: &Cluster) -> Option<Obstacle> {
        let leader = cluster.leader().and_then(|id| facts::running_server(cluster, id));
        if let Some(leader) = leader.filter(|leader| can_save(cluster, leader)) {
            let is_transferring = matches!(&leader.role, Role::Leader(state) if state.transfer.is_some());
            return is_transferring.then_some(Obstacle::Handover);
        }
        let is_whole = !cluster.network.any_cut() && cluster.machines.values().all(|it| it.is_running());
        Some(match Availability::of(cluster) {
            Availability::Available => Obstacle::StuckLeader,
            Availability::NoQuorum | Availability::NoLeader if !is_whole && lacks_majority(cluster) => {
                Obstacle::NoMajority
            }
            Availability::NoQuorum | Availability::NoLeader => Obstacle::NoLeader,
        })
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn lacks_majority(cluster: &Cluster) -> bool {
    facts::running_servers(cluster).all(|server| !facts::reaches_majority(cluster, server.id))
}

/// Returns whether a leader reaches a majority whose disks work. Slow links, held messages and
/// partial loss only delay a write.
fn can_save(cluster: &Cluster, leader: &Server) -> bool {
    let can_write = |id| {
        cluster
            .machines
            .get(&id)
            .is_some_and(|machine| machine.is_responsive() && machine.disk.fault != Some(DiskFault::Full))
    };
    let delivers = |from: ServerId, to: ServerId| {
        let link = cluster.network.link_settings(from.into(), to.into()).unwrap_or(&cluster.settings.link);
        from == to || link.loss < TOTAL_LOSS
    };
    let mut reached = Vec::new();
    for &id in cluster.machines.keys() {
        if can_write(id)
            && cluster.can_talk(leader.id, id)
            && delivers(leader.id, id)
            && delivers(id, leader.id)
        {
            reached.push(id);
        }
    }
    // Without early-send, a leader sends an entry only after it has written the entry itself.
    let can_send = can_write(leader.id)
        || cluster.settings.server.early_send && cluster.machines[&leader.id].is_responsive();
    can_send && Quorum::new(leader.configuration(), leader.id, cluster.rules).is_won_by(&reached)
}
