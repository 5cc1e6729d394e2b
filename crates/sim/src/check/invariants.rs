//! The invariants and their violations.

use super::finding::Finding;
use crate::raft::{Index, ServerId, Term, Time};
use crate::sim::event::EventId;

/// A safety property. The first five are those of Figure 3.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Invariant {
    /// Each term has at most one leader.
    ElectionSafety,
    /// No leader's log lost or changed an entry during its term.
    LeaderAppendOnly,
    /// If two logs have an entry with the same index and term, they are identical up to that entry.
    LogMatching,
    /// Every committed entry is in the log of every leader of a later term.
    LeaderCompleteness,
    /// No two servers ever applied different entries at one index, and equal applied indexes mean equal states.
    StateMachineSafety,
    /// A committed entry is on a majority's disks, and is never removed from a disk.
    CommittedStays,
    /// Terms, votes, commit and applied indexes never go back.
    Monotonic,
    /// A server's state and messages are internally consistent.
    WellFormed,
    /// The clients' calls were answered as one single store would have answered them.
    Linearizability,
    /// A write that was reported as not done is never applied.
    TrueRefusals,
    /// A leader's `matchIndex` never exceeds what is on the follower's disk.
    TrueMatches,
    /// No leader holds a lease once another server leads a later term.
    LoneLease,
    /// Any two majorities of consecutive configurations overlap.
    SharedMajorities,
}

/// An invariant that does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub invariant: Invariant,
    /// The event that broke it.
    pub event: EventId,
    pub at: Time,
    /// The servers it is about.
    pub servers: Vec<ServerId>,
    /// The index it is about.
    pub index: Option<Index>,
    /// The terms it is about.
    pub terms: Vec<Term>,
    pub finding: Finding,
}

impl Invariant {
    /// All invariants, in the order of `docs/script.md`.
    pub const ALL: [Invariant; 13] = [
        Invariant::ElectionSafety,
        Invariant::LeaderAppendOnly,
        Invariant::LogMatching,
        Invariant::LeaderCompleteness,
        Invariant::StateMachineSafety,
        Invariant::CommittedStays,
        Invariant::Monotonic,
        Invariant::WellFormed,
        Invariant::Linearizability,
        Invariant::TrueRefusals,
        Invariant::TrueMatches,
        Invariant::LoneLease,
        Invariant::SharedMajorities,
    ];

    /// Returns its name in scripts.
    pub fn id(self) -> &'static str {
        match self {
            Invariant::ElectionSafety => "election-safety",
            Invariant::LeaderAppendOnly => "leader-append-only",
            Invariant::LogMatching => "log-matching",
            Invariant::LeaderCompleteness => "leader-completeness",
            Invariant::StateMachineSafety => "state-machine-safety",
            Invariant::CommittedStays => "committed-stays",
            Invariant::Monotonic => "monotonic",
            Invariant::WellFormed => "well-formed",
            Invariant::Linearizability => "linearizability",
            Invariant::TrueRefusals => "true-refusals",
            Invariant::TrueMatches => "true-matches",
            Invariant::LoneLease => "lone-lease",
            Invariant::SharedMajorities => "shared-majorities",
        }
    }

    /// Returns the invariant with this id.
    pub fn named(id: &str) -> Option<Invariant> {
        Invariant::ALL.into_iter().find(|invariant| invariant.id() == id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invariants_are_found_by_id() {
        for invariant in Invariant::ALL {
            assert_eq!(Invariant::named(invariant.id()), Some(invariant));
        }
        assert_eq!(Invariant::named("progress"), None);
    }
}
