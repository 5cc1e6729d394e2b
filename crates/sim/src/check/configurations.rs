//! Checks `shared-majorities`: any two majorities of consecutive configurations overlap.
//!
//! Otherwise each configuration could elect its own leader (§6).

use std::collections::BTreeSet;

use super::finding::Finding;
use super::invariants::Invariant;
use super::observation::Observation;
use super::report::{Report, ViolationDetails};
use crate::raft::configuration::Configuration;
use crate::raft::log::Payload;
use crate::raft::{Index, ServerId};

/// Checks a new configuration entry against the previous configuration in the same log.
pub(super) fn check_overlap(observed: &Observation, index: Index, new: &Configuration, report: &mut Report) {
    let log = &observed.server.log;
    let earlier = (log.first_index().0..index.0).rev().map(Index);
    let earlier = earlier.filter_map(|index| match &log.get(index)?.payload {
        Payload::Configuration(configuration) => Some(configuration),
        Payload::Noop | Payload::Command(_) => None,
    });
    let old = earlier.into_iter().next().unwrap_or(&log.prefix.configuration);
    // A new server has an empty configuration until it receives its first one.
    if old.voters.is_empty()
        || voter_sets(old).any(|old| voter_sets(new).any(|new| majorities_overlap(old, new)))
    {
        return;
    }
    let id = observed.id;
    report.add(Invariant::SharedMajorities, (index.0, 0), || ViolationDetails {
        servers: vec![id],
        index: Some(index),
        terms: Vec::new(),
        finding: Finding::MajoritiesApart { server: id, index },
    });
}

/// Returns the sets of voters that need a majority each.
fn voter_sets(configuration: &Configuration) -> impl Iterator<Item = &BTreeSet<ServerId>> {
    std::iter::once(&configuration.voters).chain(&configuration.outgoing)
}

/// Whether every majority of one set has a server in common with every majority of the other.
fn majorities_overlap(one: &BTreeSet<ServerId>, other: &BTreeSet<ServerId>) -> bool {
    let majority = |voters: &BTreeSet<ServerId>| voters.len() / 2 + 1;
    majority(one) + majority(other) > one.union(other).count()
}
