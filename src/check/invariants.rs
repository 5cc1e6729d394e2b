//! The invariants and their violations.

use std::fmt;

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
    /// What is wrong, in a sentence without its full stop.
    pub text: String,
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
        self.id_name_and_text().0
    }

    /// Returns the display name, as in Figure 3.
    pub fn name(self) -> &'static str {
        self.id_name_and_text().1
    }

    /// Returns a description of the invariant.
    pub fn text(self) -> &'static str {
        self.id_name_and_text().2
    }

    /// Returns the invariant with this id.
    pub fn named(id: &str) -> Option<Invariant> {
        Invariant::ALL.into_iter().find(|invariant| invariant.id() == id)
    }

    fn id_name_and_text(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Invariant::ElectionSafety => {
                ("election-safety", "Election Safety", "at most one leader ever in a term")
            }
            Invariant::LeaderAppendOnly => (
                "leader-append-only",
                "Leader Append-Only",
                "no leader's log lost or changed an entry during its term",
            ),
            Invariant::LogMatching => (
                "log-matching",
                "Log Matching",
                "two logs with an entry of one index and term are the same up to there",
            ),
            Invariant::LeaderCompleteness => (
                "leader-completeness",
                "Leader Completeness",
                "every committed entry is in the log of every leader of a later term",
            ),
            Invariant::StateMachineSafety => (
                "state-machine-safety",
                "State Machine Safety",
                "no two servers ever applied different entries at one index, restarts and snapshots counted, and equal applied indexes mean equal states",
            ),
            Invariant::CommittedStays => (
                "committed-stays",
                "Committed Stays",
                "when an entry is committed it is on the disks of a majority of the configuration that its leader uses (of both when joint); from then on only `wipe` removes it from a disk; a snapshot that covers it counts",
            ),
            Invariant::Monotonic => (
                "monotonic",
                "Monotonic",
                "current term, commit index, applied index never go back while a server runs; a term or vote that it has sent survives a restart; a vote is set once a term",
            ),
            Invariant::WellFormed => (
                "well-formed",
                "Well-Formed",
                "log terms never fall; snapshot ≤ applied ≤ commit ≤ last; the configuration in use is the last in the log; a message's term is never above its sender's (a PreVote's, its granted answer's and a hand-made message's aside)",
            ),
            Invariant::Linearizability => (
                "linearizability",
                "Linearizability",
                "a single store would give the same answers for some order of the clients' operations, each within its call; no answered write is lost",
            ),
            Invariant::TrueRefusals => (
                "true-refusals",
                "True Refusals",
                "a write that was refused with NOTLEADER or BUSY, or of which the run said that it can no longer happen, is never applied",
            ),
            Invariant::TrueMatches => (
                "true-matches",
                "True Matches",
                "when a leader learns that a follower holds an entry, it is on the follower's disk (unless that was wiped, or is in a later term)",
            ),
            Invariant::LoneLease => (
                "lone-lease",
                "Lone Lease",
                "no leader holds a lease once another server has been elected in a later term",
            ),
            Invariant::SharedMajorities => (
                "shared-majorities",
                "Shared Majorities",
                "of two configurations that follow each other in a log, every two majorities share a server",
            ),
        }
    }
}

impl fmt::Display for Invariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.invariant, self.text)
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
