//! The ways in which an invariant can be broken. `words/violation.rs` puts them into words.

use crate::raft::{Index, ServerId, Term};
use crate::sim::statement::ClientId;

/// What the checker has found. `by` is the server that committed an entry, and `commit_term` the term in which it did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    TwoLeaders {
        first: ServerId,
        second: ServerId,
        term: Term,
    },
    LeaderLostEntry {
        leader: ServerId,
        term: Term,
        index: Index,
        entry_term: Term,
    },
    /// `entry_term` is `None` if it isn't known.
    LeaderLacksEntry {
        leader: ServerId,
        term: Term,
        index: Index,
        entry_term: Option<Term>,
        by: ServerId,
        commit_term: Term,
    },
    /// A server committed an entry that isn't on a majority's disks.
    NoMajority {
        server: ServerId,
        index: Index,
        term: Term,
    },
    DiskLostEntry {
        server: ServerId,
        index: Index,
        term: Term,
        by: ServerId,
        commit_term: Term,
    },
    OverwroteEntry {
        server: ServerId,
        index: Index,
        term: Term,
        by: ServerId,
        commit_term: Term,
    },
    DeletedEntry {
        server: ServerId,
        index: Index,
        term: Term,
        by: ServerId,
        commit_term: Term,
    },
    /// The two servers are the same if it has applied its log twice.
    StatesDiffer {
        first: ServerId,
        second: ServerId,
        index: Index,
    },
    AppliedOtherTerm {
        first: ServerId,
        second: ServerId,
        index: Index,
        first_term: Term,
        second_term: Term,
    },
    AppliedOtherEntry {
        first: ServerId,
        second: ServerId,
        index: Index,
        term: Term,
    },
    ResultsDiffer {
        first: ServerId,
        second: ServerId,
        index: Index,
    },
    /// Two logs have an entry with this index and term, but differ. Both may be logs of one server.
    LogsDiffer {
        first: ServerId,
        second: ServerId,
        index: Index,
        term: Term,
        is_same_before: bool,
    },
    TermsFall {
        server: ServerId,
        index: Index,
        term: Term,
    },
    FalseMatch {
        leader: ServerId,
        follower: ServerId,
        index: Index,
    },
    StaleLease {
        server: ServerId,
        term: Term,
        elected: ServerId,
        later_term: Term,
    },
    MajoritiesApart {
        server: ServerId,
        index: Index,
    },
    AppliedRefused {
        client: ClientId,
        sequence: u64,
        server: ServerId,
        index: Index,
    },
    ForgotTerm {
        server: ServerId,
        term: Term,
        sent_term: Term,
    },
    ForgotVote {
        server: ServerId,
        term: Term,
        vote: ServerId,
    },
    TermWentBack {
        server: ServerId,
        old: Term,
        new: Term,
    },
    CommitWentBack {
        server: ServerId,
        old: Index,
        new: Index,
    },
    AppliedWentBack {
        server: ServerId,
        old: Index,
        new: Index,
    },
    /// `second` is `None` if the vote was withdrawn.
    VotedTwice {
        server: ServerId,
        term: Term,
        first: ServerId,
        second: Option<ServerId>,
    },
    SnapshotBeyondApplied {
        server: ServerId,
        index: Index,
        limit: Index,
    },
    AppliedBeyondCommit {
        server: ServerId,
        index: Index,
        limit: Index,
    },
    CommitBeyondLog {
        server: ServerId,
        index: Index,
        limit: Index,
    },
    /// A server doesn't use the last configuration in its log, which is at `index`.
    OldConfiguration {
        server: ServerId,
        index: Index,
    },
    SentLaterTerm {
        server: ServerId,
        own_term: Term,
        to: ServerId,
        kind: &'static str,
        term: Term,
    },
    /// Lists the calls and answers that no single store could give.
    NotLinearizable(String),
    /// A watch or a read at a revision doesn't fit the store's changes. Holds an English sentence.
    WrongRevision(String),
}
