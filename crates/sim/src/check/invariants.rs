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
                ("election-safety", "Election Safety", "each term has at most one leader")
            }
            Invariant::LeaderAppendOnly => (
                "leader-append-only",
                "Leader Append-Only",
                "a leader never deletes or changes an entry in its log during its term",
            ),
            Invariant::LogMatching => (
                "log-matching",
                "Log Matching",
                "if two logs have an entry with the same index and term, they are identical up to that entry",
            ),
            Invariant::LeaderCompleteness => (
                "leader-completeness",
                "Leader Completeness",
                "every committed entry is in the log of every leader of a later term",
            ),
            Invariant::StateMachineSafety => (
                "state-machine-safety",
                "State Machine Safety",
                "no two servers apply different entries at the same index, even across restarts and snapshots; servers with the same applied index have the same state",
            ),
            Invariant::CommittedStays => (
                "committed-stays",
                "Committed Stays",
                "an entry is committed only when a majority of the leader's configuration has it on disk (both majorities, if joint); it then stays on those disks, in the log or in a snapshot, unless you `wipe` them",
            ),
            Invariant::Monotonic => (
                "monotonic",
                "Monotonic",
                "a running server's term, commit index and applied index never decrease; a term or vote that it has sent survives a restart; its vote never changes within a term",
            ),
            Invariant::WellFormed => (
                "well-formed",
                "Well-Formed",
                "terms in a log never decrease; snapshot ≤ applied ≤ commit ≤ last index; a server uses the last configuration in its log; no message has a higher term than its sender, except PreVotes, granted PreVote replies and hand-made messages",
            ),
            Invariant::Linearizability => (
                "linearizability",
                "Linearizability",
                "clients get the same answers as from a single store that executes each operation between its call and its answer; no acknowledged write is lost",
            ),
            Invariant::TrueRefusals => (
                "true-refusals",
                "True Refusals",
                "a write is never applied if it was refused with NOTLEADER or BUSY, or if the simulator reported that it can no longer happen",
            ),
            Invariant::TrueMatches => (
                "true-matches",
                "True Matches",
                "when a leader learns that a follower holds an entry, the entry is on that follower's disk (unless the disk was wiped or the follower has reached a later term)",
            ),
            Invariant::LoneLease => (
                "lone-lease",
                "Lone Lease",
                "no leader holds a lease once another server has been elected in a later term",
            ),
            Invariant::SharedMajorities => (
                "shared-majorities",
                "Shared Majorities",
                "every majority of a configuration shares a server with every majority of the next configuration in the log",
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
