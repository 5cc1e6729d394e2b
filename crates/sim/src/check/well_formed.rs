//! Checks `well-formed`: a server's state and messages are internally consistent.

use std::sync::Arc;

use super::finding::Finding;
use super::invariants::Invariant;
use super::mirror::Change;
use super::observation::Observation;
use super::report::{Report, ViolationDetails};
use crate::raft::configuration::Configuration;
use crate::raft::log::{Log, Payload};
use crate::raft::message::Message;
use crate::raft::{Index, ServerId, Term};

/// The last configuration in a log and its index.
pub(super) type LatestConfiguration = (Index, Arc<Configuration>);

pub(super) fn check(observed: &Observation, latest: Option<&LatestConfiguration>, report: &mut Report) {
    let server = observed.server;
    let (prefix, last) = (server.log.prefix.index, server.log.last_index());
    let (id, applied, commit) = (observed.id, server.last_applied, server.commit_index);
    if prefix > applied {
        report_fault(
            id,
            1,
            Some(prefix),
            report,
            Finding::SnapshotBeyondApplied { server: id, index: prefix, limit: applied },
        );
    }
    if applied > commit {
        report_fault(
            id,
            2,
            Some(applied),
            report,
            Finding::AppliedBeyondCommit { server: id, index: applied, limit: commit },
        );
    }
    if commit > last {
        report_fault(
            id,
            3,
            Some(commit),
            report,
            Finding::CommitBeyondLog { server: id, index: commit, limit: last },
        );
    }
    let used = server.configuration();
    if let Some((index, _)) = latest.filter(|(_, last)| !std::ptr::eq(used, &**last) && *used != **last) {
        let finding = Finding::OldConfiguration { server: id, index: *index };
        report_fault(id, 4, Some(*index), report, finding);
    }
}

/// Checks that a message's term isn't above its sender's. Pre-votes are exempt.
pub(super) fn check_sent(id: ServerId, own: Term, to: ServerId, message: &Message, report: &mut Report) {
    let term = message.term();
    if term > own && carries_own_term(message) {
        let kind = message.kind();
        report_fault(
            id,
            5,
            None,
            report,
            Finding::SentLaterTerm { server: id, own_term: own, to, kind, term },
        );
    }
}

/// Whether a message carries its sender's own term.
pub(super) fn carries_own_term(message: &Message) -> bool {
    match message {
        Message::PreVote(_) => false,
        Message::PreVoteReply(reply) => !reply.vote_granted,
        _ => true,
    }
}

fn report_fault(id: ServerId, number: u64, index: Option<Index>, report: &mut Report, finding: Finding) {
    let found = || ViolationDetails { servers: vec![id], index, terms: Vec::new(), finding };
    report.add(Invariant::WellFormed, (id.0.into(), number), found);
}

/// Updates `latest` after a change of the log.
pub(super) fn update(latest: &mut Option<LatestConfiguration>, log: &Log, change: &Change) {
    if change.prefix_moved || latest.as_ref().is_some_and(|(index, _)| *index >= change.from) {
        *latest = None;
    }
    let first = if latest.is_some() { change.from } else { log.first_index() };
    let configurations =
        (first.0..=log.last_index().0).rev().map(Index).filter_map(|index| match &log.get(index)?.payload {
            Payload::Configuration(configuration) => Some((index, configuration.clone())),
            _ => None,
        });
    let found = configurations.into_iter().next();
    if found.is_some() {
        *latest = found;
    }
    latest.get_or_insert_with(|| (log.prefix.index, log.prefix.configuration.clone()));
}
