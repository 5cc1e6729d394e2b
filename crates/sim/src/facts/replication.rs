//! How far one entry has spread: which voters have stored it, and which of them its leader has heard from.

use super::{Majority, SavedEntries, running_server, running_servers};
use crate::raft::rules::Rule;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;

/// The copies of an entry on the voters' disks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replication {
    pub index: Index,
    /// The voters that have the entry on their disk.
    pub stored: Vec<ServerId>,
    /// The number of voters, including the old voters of a joint change.
    pub voters: usize,
    /// The number of voters, without the old voters of a joint change.
    pub new_voters: usize,
    /// The smallest number of further copies that would complete the majority, or both majorities.
    pub missing: usize,
}

impl Replication {
    /// Counts the copies of the entry with this index and term. The voters are those of the newest leader that has the
    /// entry, which may be an old leader. If no leader has the entry, they are the cluster's.
    pub fn of(cluster: &Cluster, index: Index, term: Term) -> Replication {
        let saved = SavedEntries::of(cluster);
        let leaders =
            running_servers(cluster).filter(|it| it.is_leader() && it.log.term(index) == Some(term));
        let leader = leaders.max_by_key(|leader| leader.current_term);
        let Some(members) = leader.map(Server::configuration).or_else(|| saved.configuration()) else {
            return Replication { index, ..Replication::default() };
        };
        let has_stored = |id: ServerId| {
            let disk = cluster.machines.get(&id).map(|machine| &machine.disk.durable.log);
            disk.is_some_and(|log| {
                log.term(index) == Some(term) || index < log.prefix.index && saved.contains(index, term)
            })
        };
        let voters = members.all_voters();
        Replication {
            index,
            voters: voters.len(),
            new_voters: members.voters.len(),
            stored: voters.into_iter().filter(|id| has_stored(*id)).collect(),
            missing: Majority::count(members, &has_stored).missing(),
        }
    }
}

/// The receipts that a leader has for an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Receipts {
    pub leader: ServerId,
    pub count: usize,
    pub needed: usize,
    /// Whether the configuration is joint, so that the leader needs two majorities. `count` and `needed` then describe
    /// the set of voters from which more receipts are missing.
    pub is_joint: bool,
}

impl Receipts {
    /// Counts a running leader's receipts for its entry at `index`. Returns `None` for any other server, and for an entry
    /// whose receipts the leader doesn't [count](counts_receipts_for).
    pub fn of(cluster: &Cluster, leader: ServerId, index: Index) -> Option<Receipts> {
        let server = running_server(cluster, leader).filter(|server| server.is_leader())?;
        server.log.term(index).filter(|term| counts_receipts_for(server, *term))?;
        let from = list_receipts(&cluster.machines[&leader], server, index);
        let turnout = Majority::count(server.configuration(), &|id| from.contains(&id)).weakest();
        Some(Receipts {
            leader,
            count: turnout.count,
            needed: turnout.needed(),
            is_joint: server.configuration().is_joint(),
        })
    }

    /// Returns whether more are needed. An uncommitted entry can have enough just after the voters have changed,
    /// because the leader counts again only at the next answer.
    pub fn are_too_few(self) -> bool {
        self.count < self.needed
    }
}

/// Returns whether a leader counts the receipts for an entry of this term. It counts only those for its own term
/// (§5.4.2), unless that rule is off.
pub fn counts_receipts_for(leader: &Server, term: Term) -> bool {
    term == leader.current_term || leader.rules.broken().any(|rule| rule == Rule::CommitOwnTerm)
}

/// Returns the servers that the leader knows to have stored the entry at `index`. The leader itself comes first, but is
/// listed only once the entry is on its own disk.
pub fn list_receipts(machine: &Machine, server: &Server, index: Index) -> Vec<ServerId> {
    let Role::Leader(leader) = &server.role else { return Vec::new() };
    let disk = &machine.disk.durable.log;
    let is_stored = index <= disk.prefix.index || disk.term(index) == server.log.term(index);
    let others = leader.progress.iter().filter(|(_, progress)| progress.match_index >= index);
    is_stored.then_some(server.id).into_iter().chain(others.map(|(id, _)| *id)).collect()
}
