//! Whose majority a server needs. Every server counts the voters of its own latest configuration, committed or not, so
//! two servers can need different majorities (D 4.1).

use std::collections::BTreeSet;

use super::{configuration, is_rule_off, running_server, running_servers, would_win};
use crate::raft::ServerId;
use crate::raft::configuration::Configuration;
use crate::raft::quorum::majority;
use crate::raft::rules::Rule;
use crate::raft::server::{Role, Server};
use crate::sim::cluster::Cluster;

/// How close some servers are to the majority that a configuration needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Majority<'a> {
    Single(Turnout<'a>),
    /// `spare` is the number of voters that belong to both sets and aren't counted yet.
    Joint {
        old: Turnout<'a>,
        new: Turnout<'a>,
        spare: usize,
    },
}

/// The count within one set of voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Turnout<'a> {
    pub group: VoterSet,
    pub voters: &'a BTreeSet<ServerId>,
    pub count: usize,
}

/// All voters of a configuration, or one of the two sets of a joint configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterSet {
    All,
    Old,
    New,
}

impl Turnout<'_> {
    pub fn needed(self) -> usize {
        majority(self.voters.len())
    }

    /// Returns the number of further voters that a majority takes; zero if it is reached.
    pub fn missing(self) -> usize {
        self.needed().saturating_sub(self.count)
    }
}

impl<'a> Majority<'a> {
    /// Counts the voters that `is_counted` accepts.
    pub fn count(configuration: &'a Configuration, is_counted: &dyn Fn(ServerId) -> bool) -> Majority<'a> {
        let turnout = |group, voters: &'a BTreeSet<ServerId>| Turnout {
            group,
            voters,
            count: voters.iter().filter(|id| is_counted(**id)).count(),
        };
        let new = &configuration.voters;
        match &configuration.outgoing {
            None => Majority::Single(turnout(VoterSet::All, new)),
            Some(old) => Majority::Joint {
                old: turnout(VoterSet::Old, old),
                new: turnout(VoterSet::New, new),
                spare: old.iter().filter(|id| new.contains(id) && !is_counted(**id)).count(),
            },
        }
    }

    /// Counts the voters with which a server can exchange messages, itself included.
    pub fn in_reach(cluster: &Cluster, server: &'a Server) -> Majority<'a> {
        Majority::count(server.configuration(), &|id| cluster.can_talk(server.id, id))
    }

    /// Counts a candidate's votes or pre-votes. Raft counts the candidate's own vote only once it is on the disk, but it
    /// has been cast, so this count includes it at once.
    pub fn of_votes(candidate: &'a Server) -> Majority<'a> {
        let votes = match &candidate.role {
            Role::Candidate { votes } | Role::PreCandidate { votes } => &votes[..],
            Role::Leader(_) | Role::Follower { .. } => &[],
        };
        Majority::count(candidate.configuration(), &|id| id == candidate.id || votes.contains(&id))
    }

    /// Counts the voters that have confirmed a leader for its oldest read; `None` if no read waits for that.
    pub fn of_read(leader: &'a Server) -> Option<Majority<'a>> {
        leader.has_confirmed_read(leader.id)?;
        Some(Majority::count(leader.configuration(), &|id| leader.has_confirmed_read(id) == Some(true)))
    }

    /// Returns the count in each set of voters, the old voters first.
    pub fn turnouts(self) -> Vec<Turnout<'a>> {
        match self {
            Majority::Single(all) => vec![all],
            Majority::Joint { old, new, .. } => vec![old, new],
        }
    }

    /// Returns the count in the set of voters that is furthest from its majority.
    pub fn weakest(self) -> Turnout<'a> {
        match self {
            Majority::Joint { old, new, .. } if old.missing() > new.missing() => old,
            Majority::Single(new) | Majority::Joint { new, .. } => new,
        }
    }

    /// Returns the smallest number of further voters that would complete the majority, or both majorities.
    pub fn missing(self) -> usize {
        match self {
            Majority::Single(all) => all.missing(),
            Majority::Joint { old, new, spare } => {
                (old.missing() + new.missing()).saturating_sub(spare).max(self.weakest().missing())
            }
        }
    }

    pub fn is_reached(self) -> bool {
        self.weakest().missing() == 0
    }
}

/// Returns whether the servers that `is_among` accepts are a majority of the voters, or both majorities.
pub fn are_majority(configuration: &Configuration, is_among: impl Fn(ServerId) -> bool) -> bool {
    Majority::count(configuration, &is_among).is_reached()
}

/// Returns whether a server runs and reaches a majority of its own voters. A server that has missed a change of members
/// may reach a majority that no longer decides anything, so that counts only if those voters would elect it.
pub fn reaches_majority(cluster: &Cluster, id: ServerId) -> bool {
    let Some(server) = running_server(cluster, id) else { return false };
    let reaches_current = |current| are_majority(current, |other| cluster.can_talk(id, other));
    Majority::in_reach(cluster, server).is_reached()
        && (configuration(cluster).is_some_and(reaches_current) || would_win(cluster, server))
}

/// Returns whether a running leader commits without a majority, because the rule that demands one is off.
pub fn commits_alone(cluster: &Cluster) -> bool {
    is_rule_off(cluster, Rule::MajorityCommits) && running_servers(cluster).any(Server::is_leader)
}

/// Returns whether a server is a leader, or has an election timer.
pub fn may_lead(server: &Server) -> bool {
    server.next_deadline().is_some()
}

/// Returns the count of the server that comes closest to its majority; `None` if a server that may lead reaches its
/// majority, or if no such server runs.
pub fn best_minority(cluster: &Cluster) -> Option<Turnout<'_>> {
    let contenders = || running_servers(cluster).filter(|server| may_lead(server));
    if contenders().any(|server| reaches_majority(cluster, server.id)) {
        return None;
    }
    let turnouts = contenders().map(|server| Majority::in_reach(cluster, server).weakest());
    turnouts.filter(|turnout| turnout.missing() > 0).max_by_key(|turnout| turnout.count)
}
