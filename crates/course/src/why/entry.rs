//! The replication status of an entry: which servers have it, and why it is committed or not.

use crate::raft::log::{Entry, Log};
use crate::raft::quorum::majority;
use crate::raft::rules::Rule;
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::words;

/// The status of one entry across the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryStatus {
    /// Each server's copy of the entry, sorted by server.
    pub copies: Vec<(ServerId, Copy)>,
    /// The voters that have the entry on disk.
    pub stored: Vec<ServerId>,
    /// The size of a majority. In a joint configuration, only the new voters are counted.
    pub needed: usize,
    /// Number of voters.
    pub voters: usize,
    /// The leader and its term.
    pub leader: Option<(ServerId, Term)>,
    /// The entry's own term.
    pub term: Term,
    /// Why it is committed, or not.
    pub verdict: Verdict,
}

/// Where a server has an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copy {
    /// The server's log has no entry at this index.
    Missing,
    /// The server has a different entry at this index, from the given term.
    Other(Term),
    /// In memory only; the write has not finished.
    Memory,
    Disk,
    /// The server's snapshot covers this index.
    Snapshot,
}

/// Why an entry is committed, or not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// This server knows that the entry is committed.
    Committed,
    /// A leader has committed it; this server has not been told yet.
    NotToldYet,
    /// The leader has an entry from the given term at this index, which will replace this one.
    Conflicts(Term),
    /// There is no leader to count the copies.
    NobodyLeads,
    /// Too few voters have it on disk.
    TooFew,
    /// A majority has it, but it is from an earlier term, so counting copies cannot commit it (§5.4.2).
    OlderTerm,
    /// A majority has it, but the leader only knows of this many copies, including its own.
    NotHeard(usize),
}

impl Verdict {
    /// Returns the rule that leads to this verdict.
    pub fn rule(self) -> Rule {
        match self {
            Verdict::OlderTerm => Rule::CommitOwnTerm,
            Verdict::NotToldYet => Rule::CommitUpToNew,
            Verdict::Conflicts(_) => Rule::DeleteConflicts,
            Verdict::NotHeard(_) => Rule::MatchWhatWasAcknowledged,
            Verdict::Committed | Verdict::NobodyLeads | Verdict::TooFew => Rule::MajorityCommits,
        }
    }
}

/// Returns the status of a server's entry; `None` if its log has no entry at `index`.
pub fn entry_status(cluster: &Cluster, server: ServerId, index: Index) -> Option<EntryStatus> {
    let machine = cluster.machines.get(&server)?;
    let entry = log(machine).get(index)?;
    let copies: Vec<(ServerId, Copy)> =
        cluster.machines.iter().map(|(id, machine)| (*id, copy_status(machine, index, entry))).collect();
    let configuration = words::configuration(cluster);
    let voters = configuration.map_or_else(Vec::new, |c| c.voters.iter().copied().collect::<Vec<_>>());
    let on_disk = |copy: Copy| matches!(copy, Copy::Disk | Copy::Snapshot);
    let stored: Vec<ServerId> =
        copies.iter().filter(|(id, copy)| on_disk(*copy) && voters.contains(id)).map(|(id, _)| *id).collect();
    let needed = majority(voters.len());
    let leader = cluster.leader().and_then(|id| cluster.machines.get(&id));
    let leads = leader.and_then(|m| m.host.as_ref()).map(|host| (host.server.id, host.server.current_term));
    let verdict = match verdict(machine, leader, index, entry, stored.len() >= needed, &voters) {
        // Every server that knew of the commit may have crashed since, so also ask the record of committed entries.
        verdict if verdict != Verdict::Committed && cluster.committed().term(index) == Some(entry.term) => {
            Verdict::NotToldYet
        }
        verdict => verdict,
    };
    Some(EntryStatus {
        copies,
        stored,
        needed,
        voters: voters.len(),
        leader: leads,
        term: entry.term,
        verdict,
    })
}

fn verdict(
    machine: &Machine,
    leader: Option<&Machine>,
    index: Index,
    entry: &Entry,
    enough: bool,
    voters: &[ServerId],
) -> Verdict {
    if machine.host.as_ref().is_some_and(|host| index <= host.server.commit_index) {
        return Verdict::Committed;
    }
    let Some(host) = leader.and_then(|machine| machine.host.as_ref()) else { return Verdict::NobodyLeads };
    let server = &host.server;
    match server.log.term(index) {
        Some(term) if term != entry.term => Verdict::Conflicts(term),
        Some(_) if index <= server.commit_index => Verdict::NotToldYet,
        _ if !enough => Verdict::TooFew,
        _ if entry.term != server.current_term => Verdict::OlderTerm,
        _ => {
            let Role::Leader(leader) = &server.role else { return Verdict::NobodyLeads };
            let known = |id: &&ServerId| {
                **id == server.id || leader.progress.get(id).is_some_and(|p| p.match_index >= index)
            };
            Verdict::NotHeard(voters.iter().filter(known).count())
        }
    }
}

fn copy_status(machine: &Machine, index: Index, entry: &Entry) -> Copy {
    let disk = &machine.disk.durable.log;
    match log(machine).get(index) {
        _ if disk.get(index) == Some(entry) => Copy::Disk,
        Some(own) if own == entry => Copy::Memory,
        Some(other) => Copy::Other(other.term),
        None if index <= log(machine).prefix.index => Copy::Snapshot,
        None => Copy::Missing,
    }
}

/// Returns a server's log: from memory or, if the server is down, from disk.
fn log(machine: &Machine) -> &Log {
    machine.host.as_ref().map_or(&machine.disk.durable.log, |host| &host.server.log)
}

// The names of release 0.1.0.
#[doc(hidden)]
pub use {EntryStatus as Standing, entry_status as standing};
