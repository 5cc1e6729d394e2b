//! The reasons why a set-up or a hand-made message is impossible. `words/refused.rs` has the sentences.

use crate::raft::{Index, ServerId, Term};

/// Why `cluster` or `given` describes a state that can't exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetupProblem {
    ServerCount(u16),
    GivenTwice(ServerId),
    UnknownServer {
        server: ServerId,
        count: u16,
    },
    FallingTerms {
        server: ServerId,
        before: Term,
        after: Term,
    },
    EntryAboveTerm {
        server: ServerId,
        current: Term,
        entry: Term,
    },
    UnknownVote {
        server: ServerId,
        vote: ServerId,
    },
    CommitBeyondLog {
        server: ServerId,
        commit: Index,
        last: Index,
    },
    GivenAndSaved,
    /// The state breaks the invariant with this id. `finding` says how, in the current language.
    BrokenInvariant {
        id: &'static str,
        finding: String,
    },
}

/// Why no server could have sent the message that `send` describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageProblem {
    ToItself(ServerId),
    /// The receiver leads the term of the AppendEntries.
    SecondLeader {
        receiver: ServerId,
        term: Term,
    },
    EntryAboveTerm,
    MatchBeyondLog {
        receiver: ServerId,
        match_index: Index,
        last: Index,
    },
    UnsupportedKind(&'static str),
    SnapshotWithData,
}
