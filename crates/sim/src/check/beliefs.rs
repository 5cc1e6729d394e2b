//! Checks what a leader relies on: `true-matches` and `lone-lease`.
//!
//! A wrong `matchIndex` or lease rarely does visible harm, so checking them directly finds faults much earlier.

use super::finding::Finding;
use super::invariants::Invariant;
use super::records::Records;
use super::report::{Report, ViolationDetails, in_term, pair_key};
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;

/// Checks a leader's new `matchIndex` against the follower's disk.
pub(super) fn check_match_index(
    cluster: &Cluster,
    leader: ServerId,
    follower: ServerId,
    index: Index,
    records: &Records,
    report: &mut Report,
) {
    let Some(server) = cluster.machines.get(&leader).and_then(|machine| Some(&machine.host.as_ref()?.server))
    else {
        return;
    };
    // A resumed leader may have stepped down later in the same event, so its log may have changed since.
    if !matches!(server.role, Role::Leader(_)) {
        return;
    }
    let Some(disk) = cluster.machines.get(&follower).map(|machine| &machine.disk) else { return };
    let (durable, log) = (&disk.durable, &disk.durable.log);
    // The answer may be old. A later leader may have replaced the entry since, or the disk may have been wiped.
    if durable.current_term > server.current_term || disk.wiped || records.wiped.contains_key(&follower) {
        return;
    }
    let term = server.log.term(index);
    if index > log.last_index() || index > log.prefix.index && term.is_some() && log.term(index) != term {
        report.add(Invariant::TrueMatches, pair_key(leader, follower), || ViolationDetails {
            servers: vec![leader, follower],
            index: Some(index),
            terms: vec![server.current_term],
            finding: Finding::FalseMatch { leader, follower, index },
        });
    }
}

/// Checks that no leader holds a lease after another was elected in a later term.
pub(super) fn check_leases(cluster: &Cluster, records: &Records, report: &mut Report) {
    let latest = records.latest_term;
    let Some(other) = records.leaders_of(latest).first().map(|leader| leader.server) else { return };
    for (id, machine) in &cluster.machines {
        let Some(server) = machine.host.as_ref().map(|host| &host.server) else { continue };
        let Role::Leader(leader) = &server.role else { continue };
        let now = machine.clock.local_time(cluster.now);
        let holds = server.options.lease && leader.lease_until.is_some_and(|until| now < until);
        if holds && latest > server.current_term {
            report_stale_lease(*id, server.current_term, other, latest, report);
        }
    }
}

fn report_stale_lease(id: ServerId, term: Term, other: ServerId, later: Term, report: &mut Report) {
    report.add(Invariant::LoneLease, in_term(id, term), || ViolationDetails {
        servers: vec![id, other],
        index: None,
        terms: vec![term, later],
        finding: Finding::StaleLease { server: id, term, elected: other, later_term: later },
    });
}
