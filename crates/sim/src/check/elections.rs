//! Checks `election-safety`, `leader-completeness` and `leader-append-only`.
//!
//! Completeness is checked in both directions: a new leader against all entries committed in earlier terms, and a
//! late commit against all leaders of later terms.

use super::finding::Finding;
use super::invariants::Invariant;
use super::observation::Observation;
use super::records::{Committed, Leader, Records};
use super::report::{FaultKey, Report, ViolationDetails, in_term, pair_key};
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;

/// Returns the server's term if it is the leader.
pub(super) fn term_as_leader(server: &Server) -> Option<Term> {
    matches!(server.role, Role::Leader(_)).then_some(server.current_term)
}

pub(super) fn check(observed: &Observation, records: &mut Records, report: &mut Report) {
    let Some(term) = term_as_leader(observed.server) else { return };
    check_append_only(observed, term, report);
    if observed.before.and_then(|before| before.leader_term) != Some(term) {
        check_single_leader(observed.id, term, records, report);
        check_completeness(observed, term, records, report);
        record_leader(observed, term, records);
    }
}

/// Records an election, even if the leader stepped down again within the same event.
pub(super) fn record_election(id: ServerId, term: Term, records: &mut Records, report: &mut Report) {
    let known = records.leaders_of(term).iter().any(|leader| leader.server == id);
    if !known {
        check_single_leader(id, term, records, report);
        records.add_leader(term, Leader { server: id, log: None });
    }
}

/// A leader never overwrites or deletes entries in its log; it only appends new entries (§5.3).
fn check_append_only(observed: &Observation, term: Term, report: &mut Report) {
    let Some((index, lost)) = observed.change.deleted_entries.first() else { return };
    let id = observed.id;
    report.add(Invariant::LeaderAppendOnly, in_term(id, term), || ViolationDetails {
        servers: vec![id],
        index: Some(*index),
        terms: vec![term, *lost],
        finding: Finding::LeaderLostEntry { leader: id, term, index: *index, entry_term: *lost },
    });
}

/// At most one leader can be elected in a given term (§5.2).
fn check_single_leader(id: ServerId, term: Term, records: &Records, report: &mut Report) {
    let others = records.leaders_of(term).iter().map(|leader| leader.server);
    for other in others.filter(|other| *other != id) {
        report.add(Invariant::ElectionSafety, (term.0, server_pair_hash(id, other)), || ViolationDetails {
            servers: vec![other, id],
            index: None,
            terms: vec![term],
            finding: Finding::TwoLeaders { first: other, second: id, term },
        });
    }
}

fn server_pair_hash(one: ServerId, other: ServerId) -> u64 {
    let (low, high) = pair_key(one, other);
    (low << 16) | high
}

/// If a log entry is committed in a given term, it is in the logs of the leaders of all later terms (§5.4).
fn check_completeness(observed: &Observation, term: Term, records: &Records, report: &mut Report) {
    // Entries covered by its snapshot count as present.
    let earlier = records.committed_from(observed.log.prefix.0);
    let earlier = earlier.filter(|(_, committed)| committed.in_term < term);
    let mut lacking = earlier.filter(|(index, committed)| !observed.log.holds(*index, committed.term));
    if let Some((index, committed)) = lacking.next() {
        report_missing_entry(observed.id, term, index, committed, report);
    }
}

/// Checks that all leaders of later terms hold a newly committed entry.
pub(super) fn check_later_leaders(
    cluster: &Cluster,
    index: Index,
    committed: &Committed,
    records: &Records,
    report: &mut Report,
) {
    for (term, leaders) in records.leaders_after(committed.in_term) {
        for Leader { server, log } in leaders {
            let now = cluster.machines.get(server).and_then(|machine| machine.host.as_ref());
            let now =
                now.filter(|host| term_as_leader(&host.server) == Some(term)).map(|host| &host.server.log);
            let then = log.as_ref().is_none_or(|log| log.holds(index, committed.term));
            let still = now.is_none_or(|log| index < log.prefix.index || log.term(index) == committed.term);
            if !then || !still {
                report_missing_entry(*server, term, index, committed, report);
            }
        }
    }
}

fn report_missing_entry(id: ServerId, term: Term, index: Index, committed: &Committed, report: &mut Report) {
    let Committed { term: entry, by, in_term } = *committed;
    let fault: FaultKey = (id.0.into(), term.0);
    report.add(Invariant::LeaderCompleteness, fault, || ViolationDetails {
        servers: vec![id, by],
        index: Some(index),
        terms: [Some(term), entry, Some(in_term)].into_iter().flatten().collect(),
        finding: Finding::LeaderLacksEntry {
            leader: id,
            term,
            index,
            entry_term: entry,
            by,
            commit_term: in_term,
        },
    });
}

/// Records a leader. Its log is kept while an earlier leader is running, because that one may still commit.
fn record_leader(observed: &Observation, term: Term, records: &mut Records) {
    let running = observed.cluster.machines.values().filter_map(|machine| machine.host.as_ref());
    let oldest = running.filter_map(|host| term_as_leader(&host.server)).min().unwrap_or(term);
    let log = (oldest < term).then(|| observed.log.clone());
    records.add_leader(term, Leader { server: observed.id, log });
    records.drop_leader_logs(oldest);
}
