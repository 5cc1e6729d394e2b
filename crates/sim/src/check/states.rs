//! Checks `state-machine-safety`: the entry applied at each index, and the resulting state.
//!
//! At every index, every server is compared with the first one that got there: the entry, its result, and a digest of
//! the whole store. Hosts update that digest entry by entry. To check them in turn, the checker computes it from
//! scratch at the first indexes, after a restart and at every snapshot.

use super::finding::Finding;
use super::invariants::Invariant;
use super::mirror::same_payload;
use super::observation::Observation;
use super::records::{Applied, Records};
use super::report::{Report, ViolationDetails, pair_key};
use crate::raft::log::Payload;
use crate::raft::server::{Effect, Snapshot};
use crate::raft::{Index, ServerId, Term};
use crate::store::{Response, Store, quick_hash};

/// Up to this index the checker takes the digest itself after every event, and doesn't rely on the host's report.
const MAX_INSPECTED_INDEX: Index = Index(64);

/// What is known of an entry that was applied.
#[derive(Clone, Copy, Default)]
pub(super) struct AppliedEntry<'a> {
    /// `None` if only the term is known, because the entry is the end of a snapshot.
    pub payload: Option<&'a Payload>,
    /// The hash of its result from [`hash_outcome`], or `None` if that wasn't seen.
    pub outcome_hash: Option<u64>,
}

/// Hashes the result of an entry: its answer, whether it was a duplicate, and the keys that expired first.
pub(super) fn hash_outcome(response: Option<&Response>, repeated: bool, expired: Option<u64>) -> u64 {
    quick_hash::short(&(response, repeated, expired))
}

/// Compares an applied entry with the first one applied at its index.
pub(super) fn check_applied(
    id: ServerId,
    index: Index,
    term: Term,
    what: AppliedEntry,
    records: &mut Records,
    report: &mut Report,
) {
    let AppliedEntry { payload, outcome_hash: outcome } = what;
    let known =
        records.seen_at(index).and_then(|record| record.applied.as_ref()).filter(|first| first.term == term);
    let payloads = known.and_then(|first| first.payload.as_ref()).zip(payload);
    let outcomes = known.and_then(|first| first.outcome_hash).zip(outcome);
    if payloads.is_some_and(|(first, second)| same_payload(first, second))
        && outcomes.is_some_and(|(first, second)| first == second)
    {
        return;
    }
    let known = &mut records.at(index).applied;
    let Some(first) = known else {
        *known = Some(Applied { term, payload: payload.cloned(), outcome_hash: outcome, by: id });
        return;
    };
    let differs = first.payload.as_ref().zip(payload).is_some_and(|(first, second)| first != second);
    let came_apart = first.outcome_hash.zip(outcome).is_some_and(|(first, second)| first != second);
    if first.term != term || differs || came_apart {
        let (other, other_term) = (first.by, first.term);
        report.add(Invariant::StateMachineSafety, pair_key(id, other), || ViolationDetails {
            servers: vec![other, id],
            index: Some(index),
            terms: vec![other_term, term],
            finding: if other_term != term {
                Finding::AppliedOtherTerm {
                    first: other,
                    second: id,
                    index,
                    first_term: other_term,
                    second_term: term,
                }
            } else if differs {
                Finding::AppliedOtherEntry { first: other, second: id, index, term }
            } else {
                Finding::ResultsDiffer { first: other, second: id, index }
            },
        });
    }
    first.payload = first.payload.take().or(payload.cloned());
    first.outcome_hash = first.outcome_hash.or(outcome);
}

/// Treats the last entry of a new snapshot as applied.
pub(super) fn check_snapshot_end(observed: &Observation, records: &mut Records, report: &mut Report) {
    let (index, term) = observed.log.prefix;
    if index > Index(0) && (observed.change.prefix_moved || observed.before.is_none()) {
        check_applied(observed.id, index, term, AppliedEntry::default(), records, report);
    }
}

/// Takes and compares the store's digest if that is due. Returns the applied index, or `None` if the comparison
/// has to wait.
pub(super) fn check_store(
    observed: &Observation,
    records: &mut Records,
    report: &mut Report,
) -> Option<Index> {
    let (index, store) = (observed.server.last_applied, &observed.host.store);
    let before = observed.before.and_then(|before| before.store_checked_at);
    let has_digests = observed.cluster.store_digests.is_some();
    if has_digests && index > MAX_INSPECTED_INDEX && before.is_some() && !observed.change.prefix_moved {
        return Some(index);
    }
    if before == Some(index) && !observed.change.prefix_moved {
        return before;
    }
    if store_lags_behind(observed) {
        return None;
    }
    compare_digest(observed.id, index, store.fingerprint(), records, report);
    Some(index)
}

/// Decodes a snapshot and compares it with the stores that were seen at its index.
pub(super) fn compare_snapshot(
    id: ServerId,
    snapshot: &Snapshot,
    records: &mut Records,
    report: &mut Report,
) {
    let store = Store::from_snapshot(&snapshot.data).unwrap_or_default();
    compare_digest(id, snapshot.prefix.index, store.fingerprint(), records, report);
}

/// Compares the digest of a server's store with that of the first server that applied `index`.
pub(super) fn compare_digest(
    id: ServerId,
    index: Index,
    digest: u64,
    records: &mut Records,
    report: &mut Report,
) {
    let known = records.seen_at(index).and_then(|record| record.state);
    let (other, first) = known.unwrap_or_else(|| *records.at(index).state.insert((id, digest)));
    if first != digest {
        report.add(Invariant::StateMachineSafety, pair_key(id, other), || ViolationDetails {
            servers: vec![other, id],
            index: Some(index),
            terms: Vec::new(),
            finding: Finding::StatesDiffer { first: other, second: id, index },
        });
    }
}

/// Whether the store lags behind `last_applied`, because effects wait for the disk.
fn store_lags_behind(observed: &Observation) -> bool {
    observed.host.held_back().any(|effect| matches!(effect, Effect::Apply { .. } | Effect::Restore(_)))
}
