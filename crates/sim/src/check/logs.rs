//! Checks `log-matching`, and that the terms in a log never decrease.
//!
//! Each entry is compared with the first one ever seen at its index and term: both need the same payload and the same
//! preceding term. Log Matching follows by induction.

use super::configurations;
use super::finding::Finding;
use super::invariants::Invariant;
use super::mirror::same_payload;
use super::observation::Observation;
use super::records::{Records, SeenEntry};
use super::report::{Report, ViolationDetails, pair_key};
use crate::raft::log::{Entry, Payload};
use crate::raft::{Index, Term};

pub(super) fn check(observed: &Observation, records: &mut Records, report: &mut Report) {
    let (prefix, prefix_term) = observed.log.prefix;
    if let Some(first) = observed.log.term(prefix.next()).filter(|first| *first < prefix_term) {
        report_falling_term(observed, prefix.next(), first, report);
    }
    for index in (observed.change.from.0..=observed.log.last_index.0).map(Index) {
        let Some(entry) = observed.server.log.get(index) else { continue };
        let prev_term = observed.log.term(index.previous());
        check_against_other_logs(observed, index, entry, prev_term, records, report);
        if let Payload::Configuration(new) = &entry.payload {
            configurations::check_overlap(observed, index, new, report);
        }
        if prev_term.is_some_and(|prev_term| prev_term > entry.term) {
            report_falling_term(observed, index, entry.term, report);
        }
    }
}

fn check_against_other_logs(
    observed: &Observation,
    index: Index,
    entry: &Entry,
    prev_term: Option<Term>,
    records: &mut Records,
    report: &mut Report,
) {
    let known = records.seen_at(index).into_iter().flat_map(|record| &record.entries);
    let known =
        known.filter(|seen| seen.term == entry.term && (prev_term.is_none() || seen.prev_term == prev_term));
    if known.into_iter().any(|seen| same_payload(&seen.payload, &entry.payload)) {
        return;
    }
    let record = records.at(index);
    let Some(seen) = record.entries.iter_mut().find(|seen| seen.term == entry.term) else {
        // Most indexes only ever have one entry.
        record.entries.reserve_exact(1);
        record.entries.push(SeenEntry {
            term: entry.term,
            payload: entry.payload.clone(),
            prev_term,
            first_seen_on: observed.id,
        });
        return;
    };
    let same_before = seen.prev_term.is_none() || prev_term.is_none() || seen.prev_term == prev_term;
    if seen.payload == entry.payload && same_before {
        seen.prev_term = seen.prev_term.or(prev_term);
        return;
    }
    let (id, other, term) = (observed.id, seen.first_seen_on, entry.term);
    report.add(Invariant::LogMatching, pair_key(id, other), || ViolationDetails {
        servers: vec![other, id],
        index: Some(index),
        terms: vec![term],
        finding: Finding::LogsDiffer { first: other, second: id, index, term, is_same_before: same_before },
    });
}

fn report_falling_term(observed: &Observation, index: Index, term: Term, report: &mut Report) {
    let id = observed.id;
    report.add(Invariant::WellFormed, (id.0.into(), 0), || ViolationDetails {
        servers: vec![id],
        index: Some(index),
        terms: vec![term],
        finding: Finding::TermsFall { server: id, index, term },
    });
}
