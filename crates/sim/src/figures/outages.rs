//! Measures for how long a cluster couldn't save writes.

use crate::raft::quorum::Quorum;
use crate::raft::server::Role;
use crate::raft::{Micros, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::settings::Share;
use crate::sim::statement::DiskFault;

const TOTAL_LOSS: Share = Share(1_000_000);

/// The periods in which no write could be saved. The time before the cluster first works isn't one of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outages {
    /// When writes first became possible; `None` if they never have.
    pub ready_at: Option<Time>,
    /// When the present outage began; `None` if there is none.
    pub open_since: Option<Time>,
    /// The number of outages that have ended. `total` and `longest` are their durations.
    pub count: u32,
    pub total: Micros,
    pub longest: Micros,
}

impl Outages {
    /// Begins or ends an outage, according to the cluster's state at `now`.
    pub(super) fn update(&mut self, cluster: &Cluster, now: Time) {
        if !can_save(cluster) {
            self.open_since = self.open_since.or(self.ready_at.map(|_| now));
            return;
        }
        self.ready_at.get_or_insert(now);
        if let Some(since) = self.open_since.take().filter(|since| *since < now) {
            self.count += 1;
            self.total.0 += (now - since).0;
            self.longest = self.longest.max(now - since);
        }
    }
}

/// Returns whether a leader accepts writes, and reaches a majority whose disks work. Slow links, held messages and
/// partial loss only delay a write.
fn can_save(cluster: &Cluster) -> bool {
    let host = cluster.leader().and_then(|id| cluster.machines.get(&id)?.host.as_ref());
    let Some(leader) = host.map(|host| &host.server) else { return false };
    let is_transferring = matches!(&leader.role, Role::Leader(state) if state.transfer.is_some());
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
    can_send
        && !is_transferring
        && Quorum::new(leader.configuration(), leader.id, cluster.rules).is_won_by(&reached)
}
