//! The replication status of an entry: which servers have it, and why it is committed or not.

use crate::facts::{Receipts, Replication, SavedEntries, running_server};
use crate::raft::log::Entry;
use crate::raft::quorum::majority;
use crate::raft::rules::Rule;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;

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
    let entry = machine.log().get(index)?;
    let copies: Vec<(ServerId, Copy)> =
        cluster.machines.iter().map(|(id, machine)| (*id, copy_status(machine, index, entry))).collect();
    let replication = Replication::of(cluster, index, entry.term);
    let leader = cluster.leader().and_then(|id| running_server(cluster, id));
    let is_known = machine.host.as_ref().is_some_and(|host| index <= host.server.commit_index);
    let is_saved = SavedEntries::of(cluster).is_saved_in(machine.log(), index);
    let verdict = match leader {
        _ if is_saved && is_known => Verdict::Committed,
        _ if is_saved => Verdict::NotToldYet,
        None => Verdict::NobodyLeads,
        Some(leader) => match leader.log.term(index) {
            Some(term) if term != entry.term => Verdict::Conflicts(term),
            _ if replication.missing > 0 => Verdict::TooFew,
            _ => Receipts::of(cluster, leader.id, index)
                .map_or(Verdict::OlderTerm, |got| Verdict::NotHeard(got.count)),
        },
    };
    Some(EntryStatus {
        copies,
        needed: majority(replication.new_voters),
        voters: replication.new_voters,
        stored: replication.stored,
        leader: leader.map(|leader| (leader.id, leader.current_term)),
        term: entry.term,
        verdict,
    })
}

fn copy_status(machine: &Machine, index: Index, entry: &Entry) -> Copy {
    let disk = &machine.disk.durable.log;
    match machine.log().get(index) {
        _ if disk.get(index) == Some(entry) => Copy::Disk,
        Some(own) if own == entry => Copy::Memory,
        Some(other) => Copy::Other(other.term),
        None if index <= machine.log().prefix.index => Copy::Snapshot,
        None => Copy::Missing,
    }
}
