//! A cluster is available if it has a leader that can reach a majority.

use std::collections::BTreeSet;

use crate::facts;
use crate::raft::ServerId;
use crate::raft::quorum::majority;
use crate::sim::cluster::Cluster;

/// Whether a cluster can commit, and if not, why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Availability {
    /// The leader can exchange messages with a majority.
    Available,
    /// The leader cannot reach a majority.
    NoQuorum,
    NoLeader,
}

impl Availability {
    /// All states, best first.
    pub const ALL: [Availability; 3] =
        [Availability::Available, Availability::NoQuorum, Availability::NoLeader];

    /// Returns the label that users see.
    pub fn name(self) -> &'static str {
        match self {
            Availability::Available => "leader and quorum",
            Availability::NoQuorum => "leader, no quorum",
            Availability::NoLeader => "no leader",
        }
    }

    /// Returns a cluster's current availability. If there are several leaders, the one with the highest term
    /// counts.
    pub fn of(cluster: &Cluster) -> Availability {
        let leader = cluster.leader();
        let server = leader.and_then(|id| Some(&cluster.machines.get(&id)?.host.as_ref()?.server));
        let Some(server) = server else { return Availability::NoLeader };
        let configuration = server.configuration();
        let reaches_majority = |voters: &BTreeSet<ServerId>| {
            let reached =
                voters.iter().filter(|voter| facts::are_in_touch(cluster, server.id, **voter)).count();
            reached >= majority(voters.len())
        };
        match reaches_majority(&configuration.voters)
            && configuration.outgoing.as_ref().is_none_or(reaches_majority)
        {
            true => Availability::Available,
            false => Availability::NoQuorum,
        }
    }
}
