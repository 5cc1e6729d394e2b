//! What a newcomer sees of a cluster: who leads, who is down, and which servers can work together.

use std::collections::BTreeSet;

use super::standing;
use crate::raft::ServerId;
use crate::raft::quorum::majority;
use crate::raft::server::Server;
use crate::sim::cluster::Cluster;
use crate::why::prospects::{self, Doubt};
use crate::words;
use crate::words::language::{Phrase, Slot, phrase};

/// Maximum number of servers that a sentence names. More are counted.
const MAX_NAMED_SERVERS: usize = 3;

/// The voters of a cluster at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    /// All voters, in order.
    pub voters: Vec<ServerId>,
    /// The leader of the highest term.
    pub leader: Option<ServerId>,
    /// A server that still believes it is the leader, but cannot commit because it is cut off or was replaced.
    pub old_leader: Option<ServerId>,
    /// The crashed voters.
    pub down: Vec<ServerId>,
    /// The crashed voters that can restart, because their disk was not wiped.
    pub startable: Vec<ServerId>,
    /// The paused voters.
    pub paused: Vec<ServerId>,
    /// The voters in each network partition, largest first. There is one group if the network is connected.
    pub sides: Vec<Vec<ServerId>>,
    /// The group that has a majority of running servers; `None` if no group has.
    pub majority_side: Option<Vec<ServerId>>,
    /// Number of voters that exchange messages with the leader, itself included. It is 0 without a leader, or
    /// if that lacks the old majority of a joint change.
    reachable_voters: usize,
    /// The old voters of a joint change; empty if there is no such change.
    old_voters: Vec<ServerId>,
}

impl Scene {
    /// Summarizes a cluster.
    pub fn of(cluster: &Cluster) -> Scene {
        let configured = words::configuration(cluster).map(|configuration| &configuration.voters);
        let voters: Vec<ServerId> = configured
            .map_or_else(|| cluster.machines.keys().copied().collect(), |all| all.iter().copied().collect());
        let are = |wanted: &str| {
            let is = |id: &&ServerId| {
                cluster.machines.get(id).is_some_and(|machine| words::role(machine) == wanted)
            };
            voters.iter().filter(is).copied().collect::<Vec<_>>()
        };
        // A joint change needs a majority of the old voters too.
        let outgoing = words::configuration(cluster).and_then(|it| it.outgoing.as_ref());
        let old: Vec<ServerId> = outgoing.into_iter().flatten().copied().collect();
        let sides = connected_components(cluster, &[&voters[..], &old].concat());
        let reach = |id, set: &[ServerId]| set.iter().filter(|other| cluster.can_talk(id, **other)).count();
        let has_old_majority = |id| old.is_empty() || reach(id, &old) >= majority(old.len());
        let has_majority = |side: &&Vec<ServerId>| {
            side.iter().any(|id| reach(*id, &voters) >= majority(voters.len()) && has_old_majority(*id))
        };
        let majority_side = sides.iter().find(has_majority).cloned();
        let leader = cluster.leader();
        let is_old =
            |server: &&Server| Some(server.id) != leader || !is_among(majority_side.as_deref(), server.id);
        let old_leader =
            running_servers(cluster).filter(|server| server.is_leader()).find(is_old).map(|server| server.id);
        let down = are("crashed");
        let starts = |id: &ServerId| !cluster.machines[id].disk.wiped;
        let startable = down.iter().copied().filter(starts).collect();
        Scene {
            reachable_voters: leader.filter(|id| has_old_majority(*id)).map_or(0, |id| reach(id, &voters)),
            old_voters: old,
            leader,
            old_leader,
            down,
            startable,
            paused: are("paused"),
            sides,
            majority_side,
            voters,
        }
    }

    /// Returns the size of a majority.
    pub fn majority_size(&self) -> usize {
        majority(self.voters.len())
    }

    /// Returns whether a joint change is under way.
    pub(super) fn is_joint(&self) -> bool {
        !self.old_voters.is_empty()
    }

    /// Returns the voters, with the old ones of a joint change.
    pub(super) fn all_voters(&self) -> BTreeSet<ServerId> {
        self.voters.iter().chain(&self.old_voters).copied().collect()
    }

    /// Returns the old and new voters that have this `role`, such as `"crashed"` or `"paused"`.
    pub(super) fn voters_that_are(&self, cluster: &Cluster, role: &str) -> Vec<ServerId> {
        let is = |id: &ServerId| cluster.machines.get(id).is_some_and(|machine| words::role(machine) == role);
        self.all_voters().into_iter().filter(is).collect()
    }

    /// Returns whether a new write is sure to be saved, if the user changes nothing and the timers run.
    pub(super) fn will_save(&self, cluster: &Cluster) -> bool {
        let is_heard_by_all = |leader: ServerId| {
            let hears = |id: ServerId| id == leader || !cluster.network.is_cut(leader.into(), id.into());
            running_servers(cluster).all(|server| hears(server.id))
                && standing::running_server(cluster, leader).is_some_and(prospects::is_at_rest)
                && standing::rival(cluster, leader).is_none()
        };
        let outruns = |leader| prospects::outruns_slow_links(cluster, leader);
        (Doubt::of(cluster).is_none() || self.working_leader().is_some_and(outruns))
            && standing::disturber(cluster).is_none()
            && match self.working_leader() {
                Some(leader) => prospects::are_cuts_clean(cluster) || is_heard_by_all(leader),
                None => {
                    prospects::are_cuts_clean(cluster)
                        && !prospects::has_open_change(cluster)
                        && prospects::can_elect(cluster, &|_| true)
                }
            }
    }

    /// Returns whether a new write is sure not to be saved until the user changes something.
    pub(super) fn is_stuck(&self, cluster: &Cluster) -> bool {
        let is_blocked =
            self.stuck_leader().is_some_and(|leader| prospects::blocks_elections(cluster, leader));
        is_blocked || self.majority_side.is_none() && prospects::is_hopeless(cluster, &|_| true)
    }

    /// Returns `usual`, a sentence that assumes a single majority. During a joint change that would be wrong, so it
    /// returns a sentence that names both majorities instead: that of the old voters, and that of the new voters.
    pub(super) fn unless_joint(&self, usual: Phrase) -> Phrase {
        if !self.is_joint() {
            return usual;
        }
        let (old, new) = (self.old_voters.len(), self.voters.len());
        phrase!("story.joint", of_old = majority(old), old = old, of_new = majority(new), new = new)
    }

    /// Returns whether cut links divide the voters.
    pub fn is_split(&self) -> bool {
        self.sides.len() > 1
    }

    /// Returns the leader if it can reach a majority.
    pub fn working_leader(&self) -> Option<ServerId> {
        self.leader.filter(|_| self.reachable_voters >= self.majority_size())
    }

    /// Returns the old leader, unless it is a working leader that has removed itself from the voters.
    pub(super) fn stale_leader(&self) -> Option<ServerId> {
        self.old_leader.filter(|old| Some(*old) != self.working_leader())
    }

    /// Returns the number of voters that are neither crashed nor paused.
    pub(super) fn running_voters(&self) -> usize {
        self.voters.len() - self.down.len() - self.paused.len()
    }

    /// Returns the leader if it is on the majority side, but cut links keep it from reaching a majority directly.
    pub(super) fn stuck_leader(&self) -> Option<ServerId> {
        let is_stuck = (1..self.majority_size()).contains(&self.reachable_voters);
        self.leader.filter(|leader| is_stuck && is_among(self.majority_side.as_deref(), *leader))
    }
}

fn is_among(side: Option<&[ServerId]>, id: ServerId) -> bool {
    side.is_some_and(|side| side.contains(&id))
}

/// Names a few servers, or counts many: `S1 and S2`, `7 servers`.
pub(super) fn name_servers(servers: &[ServerId]) -> Slot {
    match servers.len() {
        0..=MAX_NAMED_SERVERS => Slot::list(servers),
        n => phrase!("count.servers", n = n).into(),
    }
}

/// Returns the running servers.
pub(super) fn running_servers(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    let running = cluster.machines.values().filter(|machine| machine.is_running());
    running.filter_map(|machine| Some(&machine.host.as_ref()?.server))
}

/// Groups the voters into connected components, largest first.
fn connected_components(cluster: &Cluster, voters: &[ServerId]) -> Vec<Vec<ServerId>> {
    let cut = |a: ServerId, b: ServerId| cluster.network.is_cut(a.into(), b.into());
    let mut left: BTreeSet<ServerId> = voters.iter().copied().collect();
    let mut sides: Vec<Vec<ServerId>> = Vec::new();
    while let Some(first) = left.pop_first() {
        let mut side = vec![first];
        let mut next = 0;
        while let Some(from) = side.get(next).copied() {
            let reachable: Vec<ServerId> =
                left.iter().copied().filter(|to| !cut(from, *to) || !cut(*to, from)).collect();
            left.retain(|id| !reachable.contains(id));
            side.extend(reachable);
            next += 1;
        }
        side.sort();
        sides.push(side);
    }
    sides.sort_by_key(|side| std::cmp::Reverse(side.len()));
    sides
}
