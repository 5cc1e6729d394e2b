//! Checks `true-refusals`: a write that was reported as not done is never applied.
//!
//! That covers the answers NOTLEADER and BUSY, and writes that the simulator says can no longer happen.

use rpds::RedBlackTreeSetSync;

use super::finding::Finding;
use super::invariants::Invariant;
use super::report::{Report, ViolationDetails};
use super::sparse_table::SparseTable;
use crate::raft::log::Payload;
use crate::raft::{Index, ServerId};
use crate::sim::statement::ClientId;
use crate::store::wire::client_and_sequence;

/// A client and the number of its request.
type RequestKey = (u32, u64);

/// The refused and the applied writes.
#[derive(Clone, Debug, Default)]
pub(super) struct Refusals {
    /// The writes that were refused or ruled out.
    refused: RedBlackTreeSetSync<RequestKey>,
    /// Each client's last applied request, with its index and first server. Clients have one request open at a time,
    /// so earlier ones can't be refused any more.
    applied: SparseTable<(u64, Index, ServerId), 8>,
    /// The last index that was applied.
    last_applied: Index,
}

impl Refusals {
    /// Records that a write was refused or ruled out.
    pub(crate) fn record_refused(&mut self, client: ClientId, sequence: u64, report: &mut Report) {
        self.refused.insert_mut((client.0, sequence));
        if let Some((_, index, server)) =
            self.applied.get(client.0.into()).filter(|(last, ..)| *last == sequence)
        {
            report_applied_refusal((client.0, sequence), *index, *server, report);
        }
    }

    /// Records an applied entry, if this server is the first to apply it.
    pub(crate) fn record_applied(
        &mut self,
        server: ServerId,
        index: Index,
        payload: &Payload,
        repeated: bool,
        report: &mut Report,
    ) {
        if index <= self.last_applied {
            return;
        }
        self.last_applied = index;
        let Payload::Command(bytes) = payload else { return };
        let Some((client, sequence)) = client_and_sequence(bytes).filter(|_| !repeated) else { return };
        *self.applied.slot(client.into()) = Some((sequence, index, server));
        if self.refused.contains(&(client, sequence)) {
            report_applied_refusal((client, sequence), index, server, report);
        }
    }
}

fn report_applied_refusal(
    (client, sequence): RequestKey,
    index: Index,
    server: ServerId,
    report: &mut Report,
) {
    report.add(Invariant::TrueRefusals, (client.into(), sequence), || ViolationDetails {
        servers: vec![server],
        index: Some(index),
        terms: Vec::new(),
        finding: Finding::AppliedRefused { client: ClientId(client), sequence, server, index },
    });
}
