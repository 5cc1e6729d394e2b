//! Records which entries are committed and checks `committed-stays`.
//!
//! An entry counts as committed once any server marks it so. At that moment it must be on the disks of a majority.
//! From then on, no disk that has reached the term of the commit may lose it.
//!
//! A server in an earlier term is exempt. It may still get an old message from a leader that never had the entry, and
//! Raft lets it delete the entry and fetch it again later.
//!
//! A wiped disk counts with its former contents: losing a disk is allowed, rejoining without it is not.

use super::elections;
use super::finding::Finding;
use super::invariants::Invariant;
use super::mirror::{Change, LogCopy};
use super::records::{Committed, Records};
use super::report::{Report, ViolationDetails, in_term};
use crate::raft::configuration::Configuration;
use crate::raft::log::Log;
use crate::raft::note::Note;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId};

/// A server whose commit index may have advanced.
pub(super) struct CommitAdvance<'a> {
    pub cluster: &'a Cluster,
    pub event: &'a Event,
    pub id: ServerId,
    /// Its current term.
    pub term: Term,
    /// Its log before the event.
    pub log_before: &'a LogCopy,
    /// Its commit index before the event.
    pub from: Index,
    /// Its configuration before and after the event; `None` if it was down.
    pub configurations: [Option<&'a Configuration>; 2],
}

/// Records the entries that a server has just marked as committed.
pub(super) fn advance(
    advance: &CommitAdvance,
    log: &Log,
    commit: Index,
    records: &mut Records,
    report: &mut Report,
) {
    let CommitAdvance { log_before, from, .. } = advance;
    if commit <= records.committed_up_to.max(*from) {
        return;
    }
    // Entries that were compacted in this event are only in the earlier log.
    let known = from.next().max(log_before.prefix.0);
    let compacted = known.0..log.prefix.index.0.min(log_before.last_index.next().0);
    for index in compacted.map(Index) {
        if let Some(term) = log_before.term(index) {
            commit_entry(advance, index, term, records, report);
        }
    }
    let rest = from.next().max(log.prefix.index).0..=commit.min(log.last_index()).0;
    for index in rest.map(Index).filter(|index| index.0 > 0) {
        if let Some(term) = log.term(index) {
            commit_entry(advance, index, term, records, report);
        }
    }
}

/// Records what a leader committed in the event in which it crashed. Its memory is gone, so its notes are used.
pub(super) fn advance_before_crash(advance: &CommitAdvance, records: &mut Records, report: &mut Report) {
    let mut commit = advance.from;
    for news in &advance.event.news {
        match news {
            EventDetail::Server(id, Note::SteppedDown { .. }) if *id == advance.id => break,
            EventDetail::Server(id, Note::Committed { index, .. }) if *id == advance.id => commit = *index,
            _ => {}
        }
    }
    for index in (advance.from.next().0..=commit.0).map(Index) {
        if let Some(term) = advance.log_before.term(index) {
            commit_entry(advance, index, term, records, report);
        }
    }
}

fn commit_entry(
    advance: &CommitAdvance,
    index: Index,
    term: Term,
    records: &mut Records,
    report: &mut Report,
) {
    let id = advance.id;
    if index == records.committed_up_to.next() {
        records.committed_up_to = index;
    }
    if records.committed_at(index).is_some_and(|known| known.term.is_some()) {
        return;
    }
    let slot = &mut records.at(index).committed;
    if let Some(known) = slot {
        known.term = known.term.or(Some(term));
        return;
    }
    // An entry committed by the setup was committed in its own term at the earliest.
    let given = advance.event.id == EventId(0);
    // In a replay, the entry may have been committed by servers that have since left the cluster.
    let saved = given && advance.cluster.is_replay();
    let commit_term = if given && !saved { term } else { advance.term };
    let committed = Committed { term: Some(term), by: id, in_term: commit_term };
    *slot = Some(committed);
    if !saved && !is_on_majority_of_disks(advance, index, term, records) {
        report.add(Invariant::CommittedStays, in_term(id, commit_term), || ViolationDetails {
            servers: vec![id],
            index: Some(index),
            terms: vec![term, commit_term],
            finding: Finding::NoMajority { server: id, index, term },
        });
    }
    elections::check_later_leaders(advance.cluster, index, &committed, records, report);
}

/// Whether the entry is on the disks of a majority, in a configuration that the server used in this event.
fn is_on_majority_of_disks(advance: &CommitAdvance, index: Index, term: Term, records: &Records) -> bool {
    let holds = |id: ServerId| is_on_disk(advance.cluster, records, id, index, term);
    let id = advance.id;
    let named = advance.event.news.iter().filter_map(|news| match news {
        EventDetail::Server(at, Note::Configured { configuration, .. }) if *at == id => {
            Some(&**configuration)
        }
        EventDetail::Server(at, Note::ConfigurationBack { configuration, .. }) if *at == id => {
            Some(&**configuration)
        }
        _ => None,
    });
    let used = advance.configurations.into_iter().flatten().chain(named);
    used.into_iter().any(|configuration| is_majority(configuration, holds))
}

fn is_on_disk(cluster: &Cluster, records: &Records, id: ServerId, index: Index, term: Term) -> bool {
    let Some(machine) = cluster.machines.get(&id) else { return false };
    let log = &machine.disk.durable.log;
    let wiped = records.wiped.get(&id).filter(|_| machine.disk.wiped);
    index < log.prefix.index
        || log.term(index) == Some(term)
        || wiped.is_some_and(|disk| disk.holds(index, Some(term)))
}

/// Whether a majority of the voters holds the entry; in a joint configuration, a majority of both sets.
fn is_majority(configuration: &Configuration, holds: impl Fn(ServerId) -> bool) -> bool {
    let mut sets = std::iter::once(&configuration.voters).chain(&configuration.outgoing);
    sets.all(|voters| 2 * voters.iter().filter(|id| holds(**id)).count() > voters.len())
}

/// Checks that a disk, which was in `term` before it changed, has lost no committed entry. `has_forgotten` is true if
/// a fault of the disk made the change, and false if the server did.
pub(super) fn check_disk_change(
    id: ServerId,
    term: Term,
    disk: &LogCopy,
    change: &Change,
    has_forgotten: bool,
    records: &Records,
    report: &mut Report,
) {
    let committed = change.deleted_entries.iter().filter_map(|(index, of)| {
        let committed = records.committed_at(*index).filter(|committed| committed.in_term <= term)?;
        let lost = committed.term == Some(*of) && !disk.holds(*index, committed.term);
        lost.then_some((*index, committed, *of))
    });
    let uncovered = change.uncovered.clone().map(Index).filter_map(|index| {
        let committed = records.committed_at(index).filter(|committed| committed.in_term <= term)?;
        Some((index, committed, committed.term?))
    });
    for (index, Committed { by, in_term, .. }, term) in committed.chain(uncovered) {
        report.add(Invariant::CommittedStays, (id.0.into(), u64::MAX), || ViolationDetails {
            servers: vec![id, *by],
            index: Some(index),
            terms: vec![term, *in_term],
            finding: match (has_forgotten, index <= disk.last_index) {
                (true, _) => {
                    Finding::DiskLostEntry { server: id, index, term, by: *by, commit_term: *in_term }
                }
                (false, true) => {
                    Finding::OverwroteEntry { server: id, index, term, by: *by, commit_term: *in_term }
                }
                (false, false) => {
                    Finding::DeletedEntry { server: id, index, term, by: *by, commit_term: *in_term }
                }
            },
        });
    }
}
