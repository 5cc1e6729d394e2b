//! The RPCs, field for field (Figures 2 and 13, D 3.10, 6.4, 9.6).
//!
//! Requests and replies are messages of their own: the network may lose, copy and reorder them.

use std::fmt::{self, Display, Formatter};

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::configuration::Configuration;
use super::log::Entry;
use super::{Index, ServerId, Term};

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Message {
    /// Invoked by candidates to gather votes (Figure 2).
    RequestVote(RequestVote),
    /// The answer to RequestVote.
    RequestVoteReply(VoteReply),
    /// Asks whether an election of that term could be won; raises nobody's term (D 9.6).
    PreVote(RequestVote),
    /// The answer to PreVote.
    PreVoteReply(VoteReply),
    /// Invoked by the leader to replicate entries, and as heartbeat (Figure 2).
    AppendEntries(AppendEntries),
    /// The answer to AppendEntries.
    AppendEntriesReply(AppendEntriesReply),
    /// Invoked by the leader to send a snapshot's chunk (Figure 13).
    InstallSnapshot(InstallSnapshot),
    /// The answer to InstallSnapshot.
    InstallSnapshotReply(InstallSnapshotReply),
    /// Tells the target of a leadership transfer to begin an election (D 3.10).
    TimeoutNow(TimeoutNow),
    /// A follower asks the leader for the index at which it may read (D 6.4).
    ReadIndex(ReadIndex),
    /// The answer to ReadIndex.
    ReadIndexReply(ReadIndexReply),
}

/// RequestVote and PreVote.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RequestVote {
    /// The candidate's term. In a PreVote, the term of the election that it would start.
    pub term: Term,
    /// The candidate that requests the vote.
    pub candidate_id: ServerId,
    /// The index of its last log entry.
    pub last_log_index: Index,
    /// The term of its last log entry.
    pub last_log_term: Term,
    /// Whether the leader ordered this election (D 3.10): overrides stickiness.
    pub transfer: bool,
    /// Identifies a PreVote, so that its answers count for no other. Zero in a RequestVote and in a hand-made
    /// message.
    pub number: u64,
}

/// The answer to RequestVote and PreVote.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct VoteReply {
    /// The answering server's term. If a PreVote is granted, the term from the request.
    pub term: Term,
    /// True means the candidate received the vote.
    pub vote_granted: bool,
    /// The request's number.
    pub number: u64,
}

/// AppendEntries.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AppendEntries {
    /// The leader's term.
    pub term: Term,
    /// So that followers can redirect clients.
    pub leader_id: ServerId,
    /// The index of the entry before the new ones.
    pub prev_log_index: Index,
    /// Its term.
    pub prev_log_term: Term,
    /// The entries to store; empty for a heartbeat.
    pub entries: Vec<Entry>,
    /// The leader's commit index.
    pub leader_commit: Index,
    /// The round of read confirmation it belongs to; zero for none (D 6.4).
    pub round: u64,
    /// The leader's sequence number for this follower, from 1; zero in a hand-made message.
    pub number: u64,
}

/// The answer to AppendEntries.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AppendEntriesReply {
    /// The follower's term.
    pub term: Term,
    /// Whether it held the entry at prevLogIndex and prevLogTerm.
    pub success: bool,
    /// The request's round.
    pub round: u64,
    /// The request's prevLogIndex.
    pub prev_log_index: Index,
    /// On success, the last index known to match the leader's log.
    pub match_index: Index,
    /// On refusal, the term of the conflicting entry; zero if the log is too short (§5.3).
    pub conflict_term: Term,
    /// On refusal, the follower's first index with `conflict_term`, or its last index + 1 if the log is too short.
    pub conflict_index: Index,
    /// The request's number, so that the leader knows what was sent before it; zero in a message made by hand.
    pub number: u64,
}

/// InstallSnapshot.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: Term,
    /// So that followers can redirect clients.
    pub leader_id: ServerId,
    /// The snapshot replaces all entries up to and including this index.
    pub last_included_index: Index,
    /// The term of that entry.
    pub last_included_term: Term,
    /// The latest configuration up to that entry (D 5.1); `None` in a message made by hand.
    pub configuration: Option<Arc<Configuration>>,
    /// Where in the snapshot this chunk begins, in bytes.
    pub offset: u64,
    /// The chunk's bytes.
    #[serde(with = "super::bulk_bytes")]
    pub data: Arc<[u8]>,
    /// Whether this is the last chunk.
    pub done: bool,
    /// The leader's latest round of read confirmation, as in AppendEntries: this message is a heartbeat too.
    pub round: u64,
}

/// The answer to InstallSnapshot.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InstallSnapshotReply {
    /// The follower's term.
    pub term: Term,
    /// How many bytes of the snapshot the follower has received.
    pub offset: u64,
    /// Identifies the snapshot, so that the leader can ignore replies about an older one. It is `None` in a hand-made
    /// message, and zero if the request had a stale term.
    pub last_included_index: Option<Index>,
    /// Whether the follower holds everything that the snapshot covers.
    pub installed: bool,
    /// The request's round.
    pub round: u64,
}

/// TimeoutNow.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TimeoutNow {
    /// The leader's term.
    pub term: Term,
}

/// ReadIndex.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ReadIndex {
    /// The follower's term.
    pub term: Term,
    /// Identifies the read, so that an old answer can't serve a newer one.
    pub read: u64,
}

/// The answer to ReadIndex.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ReadIndexReply {
    /// The leader's term.
    pub term: Term,
    /// The index that must be applied before the read.
    pub index: Index,
    /// The `read` id from the request.
    pub read: u64,
}

/// The value of a message field, for expectations and for display.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Field {
    /// A term, an index, a round or a number of bytes.
    Number(u64),
    /// A boolean.
    Bool(bool),
    /// A server.
    Server(ServerId),
    /// The terms of entries.
    Terms(Vec<Term>),
}

impl Display for Field {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Field::Number(number) => number.fmt(f),
            Field::Bool(truth) => truth.fmt(f),
            Field::Server(id) => id.fmt(f),
            Field::Terms(terms) => f.write_str(&print_terms(terms)),
        }
    }
}

/// Formats terms, writing three or more equal ones as `2*3`.
pub fn print_terms(terms: &[Term]) -> String {
    let runs = terms.chunk_by(|a, b| a == b).flat_map(|run| match run.len() {
        1 | 2 => run.iter().map(Term::to_string).collect(),
        times => vec![format!("{}*{times}", run[0])],
    });
    if terms.is_empty() { "none".into() } else { runs.collect::<Vec<_>>().join(",") }
}

/// What values a field takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldKind {
    /// A whole number.
    Number,
    /// `true` or `false`.
    Bool,
    /// `S1`.
    Server,
    /// `1,1,2`, `2*3`, `none`.
    Terms,
}

/// The kinds of message with their fields, in the order in which they are printed.
pub const KINDS: &[(&str, &[(&str, FieldKind)])] = {
    use FieldKind::{Bool, Number, Server, Terms};
    const VOTE: &[(&str, FieldKind)] = &[
        ("term", Number),
        ("candidateId", Server),
        ("lastLogIndex", Number),
        ("lastLogTerm", Number),
        ("transfer", Bool),
    ];
    const VOTE_REPLY: &[(&str, FieldKind)] = &[("term", Number), ("voteGranted", Bool)];
    &[
        ("RequestVote", VOTE),
        ("RequestVoteReply", VOTE_REPLY),
        ("PreVote", VOTE),
        ("PreVoteReply", VOTE_REPLY),
        (
            "AppendEntries",
            &[
                ("term", Number),
                ("leaderId", Server),
                ("prevLogIndex", Number),
                ("prevLogTerm", Number),
                ("entries", Terms),
                ("leaderCommit", Number),
                ("round", Number),
            ],
        ),
        (
            "AppendEntriesReply",
            &[
                ("term", Number),
                ("success", Bool),
                ("round", Number),
                ("prevLogIndex", Number),
                ("matchIndex", Number),
                ("conflictTerm", Number),
                ("conflictIndex", Number),
            ],
        ),
        (
            "InstallSnapshot",
            &[
                ("term", Number),
                ("leaderId", Server),
                ("lastIncludedIndex", Number),
                ("lastIncludedTerm", Number),
                ("offset", Number),
                ("data", Number),
                ("done", Bool),
                ("round", Number),
            ],
        ),
        (
            "InstallSnapshotReply",
            &[("term", Number), ("offset", Number), ("installed", Bool), ("round", Number)],
        ),
        ("TimeoutNow", &[("term", Number)]),
        ("ReadIndex", &[("term", Number)]),
        ("ReadIndexReply", &[("term", Number), ("index", Number)]),
    ]
};

impl Message {
    /// Returns the name of its kind, as in [`KINDS`].
    pub fn kind(&self) -> &'static str {
        match self {
            Message::RequestVote(_) => "RequestVote",
            Message::RequestVoteReply(_) => "RequestVoteReply",
            Message::PreVote(_) => "PreVote",
            Message::PreVoteReply(_) => "PreVoteReply",
            Message::AppendEntries(_) => "AppendEntries",
            Message::AppendEntriesReply(_) => "AppendEntriesReply",
            Message::InstallSnapshot(_) => "InstallSnapshot",
            Message::InstallSnapshotReply(_) => "InstallSnapshotReply",
            Message::TimeoutNow(_) => "TimeoutNow",
            Message::ReadIndex(_) => "ReadIndex",
            Message::ReadIndexReply(_) => "ReadIndexReply",
        }
    }

    /// Returns the term it carries.
    pub fn term(&self) -> Term {
        match self {
            Message::RequestVote(m) | Message::PreVote(m) => m.term,
            Message::RequestVoteReply(m) | Message::PreVoteReply(m) => m.term,
            Message::AppendEntries(m) => m.term,
            Message::AppendEntriesReply(m) => m.term,
            Message::InstallSnapshot(m) => m.term,
            Message::InstallSnapshotReply(m) => m.term,
            Message::TimeoutNow(m) => m.term,
            Message::ReadIndex(m) => m.term,
            Message::ReadIndexReply(m) => m.term,
        }
    }

    /// Returns the values of its fields, in the order of [`KINDS`].
    pub fn fields(&self) -> Vec<Field> {
        use Field::{Bool, Number, Server, Terms};
        let term = Number(self.term().0);
        match self {
            Message::RequestVote(m) | Message::PreVote(m) => vec![
                term,
                Server(m.candidate_id),
                Number(m.last_log_index.0),
                Number(m.last_log_term.0),
                Bool(m.transfer),
            ],
            Message::RequestVoteReply(m) | Message::PreVoteReply(m) => {
                vec![term, Bool(m.vote_granted)]
            }
            Message::AppendEntries(m) => vec![
                term,
                Server(m.leader_id),
                Number(m.prev_log_index.0),
                Number(m.prev_log_term.0),
                Terms(m.entries.iter().map(|e| e.term).collect()),
                Number(m.leader_commit.0),
                Number(m.round),
            ],
            Message::AppendEntriesReply(m) => vec![
                term,
                Bool(m.success),
                Number(m.round),
                Number(m.prev_log_index.0),
                Number(m.match_index.0),
                Number(m.conflict_term.0),
                Number(m.conflict_index.0),
            ],
            Message::InstallSnapshot(m) => vec![
                term,
                Server(m.leader_id),
                Number(m.last_included_index.0),
                Number(m.last_included_term.0),
                Number(m.offset),
                Number(m.data.len() as u64),
                Bool(m.done),
                Number(m.round),
            ],
            Message::InstallSnapshotReply(m) => {
                vec![term, Number(m.offset), Bool(m.installed), Number(m.round)]
            }
            Message::ReadIndexReply(m) => vec![term, Number(m.index.0)],
            Message::TimeoutNow(_) | Message::ReadIndex(_) => vec![term],
        }
    }

    /// Returns the value of one field, if this kind has it.
    pub fn field(&self, name: &str) -> Option<Field> {
        let (_, names) = KINDS.iter().find(|(kind, _)| *kind == self.kind())?;
        let offset = names.iter().position(|(n, _)| *n == name)?;
        self.fields().into_iter().nth(offset)
    }
}
