//! What a newcomer sees of a cluster: who leads, who is down, and which servers can work together.

use std::collections::BTreeSet;

use crate::facts::prospects::{self, Doubt};
use crate::facts::{self, NextElection, ProcessState, Standing, running_servers};
use crate::raft::ServerId;
use crate::raft::quorum::majority;
use crate::raft::server::Server;
use crate::sim::cluster::Cluster;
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
    /// The crashed voters that can restart, because their disk was not wiped. This includes the voters that are leaving.
    pub startable: Vec<ServerId>,
    /// The paused voters.
    pub paused: Vec<ServerId>,
    /// The voters in each network partition, largest first. There is one group if the network is connected.
    pub sides: Vec<Vec<ServerId>>,
    /// The group that has a majority of running servers; `None` if no group has.
    pub majority_side: Option<Vec<ServerId>>,
    /// Whether `leader` exchanges messages with a majority of its voters.
    leader_has_majority: bool,
    /// The old voters of a joint change; empty if there is no such change.
    old_voters: Vec<ServerId>,
    /// The members without a vote.
    learners: Vec<ServerId>,
    /// Two servers that need different majorities, each with its number of voters. The second has the voters above.
    /// `None` if there are no such servers, or if the first is only a follower that lags behind a working leader.
    disagreement: Option<[(ServerId, usize); 2]>,
}

impl Scene {
    /// Summarizes a cluster.
    pub fn of(cluster: &Cluster) -> Scene {
        let configuration = facts::configuration(cluster);
        let voters: Vec<ServerId> = match configuration {
            Some(configuration) => configuration.voters.iter().copied().collect(),
            None => cluster.machines.keys().copied().collect(),
        };
        let old_voters: Vec<ServerId> =
            configuration.and_then(|it| it.outgoing.as_ref()).into_iter().flatten().copied().collect();
        let leader = cluster.leader();
        // A server whose removal isn't saved may still lead, and the servers that lack the removal still count it.
        let leaving =
            cluster.machines.keys().copied().filter(|id| facts::standing(cluster, *id) == Standing::Leaving);
        let counted: BTreeSet<ServerId> =
            voters.iter().chain(&old_voters).copied().chain(leaving).chain(leader).collect();
        let mut startable =
            servers_that_are(cluster, &Vec::from_iter(counted.clone()), ProcessState::Crashed);
        startable.retain(|id| !cluster.machines[id].disk.wiped && !facts::has_left(cluster, *id));
        let sides = connected_components(cluster, counted);
        let has_majority =
            |side: &&Vec<ServerId>| side.iter().any(|id| facts::reaches_majority(cluster, *id));
        let majority_side = sides.iter().find(has_majority).cloned();
        let is_old =
            |server: &&Server| Some(server.id) != leader || !is_among(majority_side.as_deref(), server.id);
        let old_leader =
            running_servers(cluster).filter(|server| server.is_leader()).find(is_old).map(|server| server.id);
        let leader_has_majority = leader.is_some_and(|id| facts::reaches_majority(cluster, id));
        let down = servers_that_are(cluster, &voters, ProcessState::Crashed);
        Scene {
            leader,
            old_leader,
            startable,
            down,
            paused: servers_that_are(cluster, &voters, ProcessState::Paused),
            sides,
            majority_side,
            leader_has_majority,
            disagreement: find_disagreement(cluster, leader_has_majority),
            old_voters,
            learners: facts::list_learners(cluster),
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

    /// Returns whether some members have no vote, so that a count of voters must not call them servers.
    pub(super) fn has_learners(&self) -> bool {
        !self.learners.is_empty()
    }

    /// Returns whether all servers need the same majority. Otherwise the smaller side of a split may be the one that elects.
    pub(super) fn has_one_majority(&self) -> bool {
        !self.is_joint() && self.disagreement.is_none()
    }

    /// Returns the voters, with the old ones of a joint change.
    pub(super) fn all_voters(&self) -> BTreeSet<ServerId> {
        self.voters.iter().chain(&self.old_voters).copied().collect()
    }

    /// Returns the old and new voters that are in this state.
    pub(super) fn voters_that_are(&self, cluster: &Cluster, state: ProcessState) -> Vec<ServerId> {
        servers_that_are(cluster, &Vec::from_iter(self.all_voters()), state)
    }

    /// Returns the servers that reach a majority, if nobody can be elected because their logs are behind.
    pub(super) fn outdated_hubs(&self, cluster: &Cluster) -> Option<Vec<ServerId>> {
        if self.leader_has_majority || !cluster.network.any_cut() {
            return None;
        }
        match NextElection::of(cluster) {
            NextElection::LogsBehind(hubs) => Some(hubs),
            NextElection::Possible | NextElection::NoMajority => None,
        }
    }

    /// Returns whether a new write is sure to be saved, if the user changes nothing and the timers run.
    pub(super) fn will_save(&self, cluster: &Cluster) -> bool {
        let is_heard_by_all = |leader: ServerId| {
            let hears = |id: ServerId| id == leader || !cluster.network.is_cut(leader.into(), id.into());
            running_servers(cluster).all(|server| hears(server.id))
                && facts::running_server(cluster, leader).is_some_and(prospects::is_at_rest)
                && facts::rival(cluster, leader).is_none()
        };
        let outruns = |leader| prospects::outruns_slow_links(cluster, leader);
        (Doubt::of(cluster).is_none() || self.working_leader().is_some_and(outruns))
            && facts::disturber(cluster).is_none()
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
        is_blocked && !facts::commits_alone(cluster)
            || self.outdated_hubs(cluster).is_some()
            || self.majority_side.is_none() && prospects::is_hopeless(cluster, &|_| true)
    }

    /// Returns `usual`, a sentence that assumes one majority for all servers. During a change of members that may be
    /// wrong, so it then returns a sentence that names both majorities instead. Beside learners, it returns one that
    /// counts voters.
    pub(super) fn unless_changing(&self, usual: Phrase) -> Phrase {
        if !self.is_joint() {
            let Some([(other, voters), (s, own)]) = self.disagreement else {
                return self.describe_learners().unwrap_or(usual);
            };
            return phrase!(
                "story.disagree",
                other = other,
                voters = voters,
                needed = majority(voters),
                s = s,
                own = own
            );
        }
        let (old, new) = (self.old_voters.len(), self.voters.len());
        phrase!("story.joint", of_old = majority(old), old = old, of_new = majority(new), new = new)
    }

    /// Says that the learners don't count; `None` if there are none.
    fn describe_learners(&self) -> Option<Phrase> {
        self.has_learners().then(|| {
            phrase!(
                "story.learners",
                servers = name_servers(&self.learners),
                n = self.learners.len(),
                needed = self.majority_size(),
                voters = self.voters.len()
            )
        })
    }

    /// Returns whether cut links divide the voters.
    pub fn is_split(&self) -> bool {
        self.sides.len() > 1
    }

    /// Returns the leader if it can reach a majority.
    pub fn working_leader(&self) -> Option<ServerId> {
        self.leader.filter(|_| self.leader_has_majority)
    }

    /// Returns the number of voters that are neither crashed nor paused.
    pub(super) fn running_voters(&self) -> usize {
        self.voters.len() - self.down.len() - self.paused.len()
    }

    /// Returns the leader if it is on the majority side, but cut links keep it from reaching a majority directly.
    pub(super) fn stuck_leader(&self) -> Option<ServerId> {
        self.leader
            .filter(|leader| !self.leader_has_majority && is_among(self.majority_side.as_deref(), *leader))
    }
}

fn servers_that_are(cluster: &Cluster, servers: &[ServerId], state: ProcessState) -> Vec<ServerId> {
    servers
        .iter()
        .copied()
        .filter(|id| cluster.machines.get(id).map(ProcessState::of) == Some(state))
        .collect()
}

/// Finds the value of [`Scene::disagreement`].
fn find_disagreement(cluster: &Cluster, has_working_leader: bool) -> Option<[(ServerId, usize); 2]> {
    let shown = facts::configuration(cluster)?;
    let differs = |server: &&Server| {
        let own = server.configuration();
        let matters =
            server.is_leader() || !has_working_leader && own.is_voter(server.id) && shown.contains(server.id);
        matters && !own.is_joint() && own.voters.len() != shown.voters.len()
    };
    let other = running_servers(cluster).find(differs)?;
    let agreeing = cluster
        .leader()
        .or_else(|| running_servers(cluster).find(|it| it.configuration() == shown).map(|it| it.id))?;
    Some([(other.id, other.configuration().voters.len()), (agreeing, shown.voters.len())])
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

/// Groups the voters into connected components, largest first.
fn connected_components(cluster: &Cluster, mut left: BTreeSet<ServerId>) -> Vec<Vec<ServerId>> {
    let cut = |a: ServerId, b: ServerId| cluster.network.is_cut(a.into(), b.into());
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
