//! Collects violations, each fault once.
//!
//! One fault is often seen many times: a corrupt store differs at every later index. So each violation has a key, and
//! only the first with that key is kept.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::finding::Finding;
use super::invariants::{Invariant, Violation};
use crate::raft::{Index, ServerId, Term, Time};
use crate::sim::event::{Event, EventId};

/// The key that identifies a fault, such as two servers, or a server and a term.
pub(super) type FaultKey = (u64, u64);

#[derive(Clone, Debug, Default)]
pub(super) struct Report {
    event: EventId,
    at: Time,
    faults: BTreeSet<(Invariant, FaultKey)>,
    violations: Arc<Vec<Violation>>,
}

/// The details of a violation.
pub(super) struct ViolationDetails {
    pub servers: Vec<ServerId>,
    pub index: Option<Index>,
    pub terms: Vec<Term>,
    pub finding: Finding,
}

impl Report {
    /// Attributes the following violations to this event.
    pub fn begin(&mut self, event: &Event) {
        (self.event, self.at) = (event.id, event.at);
    }

    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Adds a violation unless its fault is already known.
    #[cold]
    #[inline(never)]
    pub fn add(&mut self, invariant: Invariant, fault: FaultKey, found: impl FnOnce() -> ViolationDetails) {
        if self.faults.insert((invariant, fault)) {
            let ViolationDetails { servers, index, terms, finding } = found();
            let (event, at) = (self.event, self.at);
            let violation = Violation { invariant, event, at, servers, index, terms, finding };
            Arc::make_mut(&mut self.violations).push(violation);
        }
    }
}

/// Returns the key for a fault between two servers, in either order.
pub(super) fn pair_key(one: ServerId, other: ServerId) -> FaultKey {
    (one.min(other).0.into(), one.max(other).0.into())
}

/// Returns the key for a fault of a server in a term.
pub(super) fn in_term(server: ServerId, term: Term) -> FaultKey {
    (server.0.into(), term.0)
}
