//! Collects violations, each fault once.
//!
//! One fault is often seen many times: a corrupt store differs at every later index. So each violation has a key, and
//! only the first with that key is kept.

use std::sync::Arc;

use rpds::RedBlackTreeMapSync;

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
    /// Each violation with its index in the list. Clones share all that they have in common.
    by_fault: RedBlackTreeMapSync<(Invariant, FaultKey), (usize, Violation)>,
    /// Clones share the list only until one of them adds to it, so a keyframe keeps none.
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

    pub fn violations(&self) -> &Arc<Vec<Violation>> {
        &self.violations
    }

    pub fn is_violated(&self, invariant: Invariant) -> bool {
        let first = self.by_fault.range((invariant, (0, 0))..).next();
        first.is_some_and(|((found, _), _)| *found == invariant)
    }

    /// Drops the list of violations. Call [`Report::restore_list`] before anything else.
    pub fn drop_list(&mut self) {
        if !self.violations.is_empty() {
            self.violations = Arc::default();
        }
    }

    pub fn restore_list(&mut self) {
        let mut list = vec![None; self.by_fault.size()];
        for (index, violation) in self.by_fault.values() {
            list[*index] = Some(violation);
        }
        self.violations = Arc::new(list.into_iter().flatten().cloned().collect());
    }

    /// Adds a violation unless its fault is already known.
    #[cold]
    #[inline(never)]
    pub fn add(&mut self, invariant: Invariant, fault: FaultKey, found: impl FnOnce() -> ViolationDetails) {
        if !self.by_fault.contains_key(&(invariant, fault)) {
            let ViolationDetails { servers, index, terms, finding } = found();
            let (event, at) = (self.event, self.at);
            let violation = Violation { invariant, event, at, servers, index, terms, finding };
            self.by_fault.insert_mut((invariant, fault), (self.violations.len(), violation.clone()));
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
