//! The names that rules may use.

use super::tree::Type;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Name {
    Votes,
    Servers,
    Term,
    CurrentTerm,
    VoteGranted,
    AlreadyCounted,
    CandidateId,
    LastLogIndex,
    LastLogTerm,
    VotedFor,
    PrevLogIndex,
    PrevLogTerm,
    /// The message's entries. Its value is their number.
    Entries,
    LeaderCommit,
    N,
    NewTerm,
    Copies,
    Log,
    CommitIndex,
}

impl Name {
    /// Returns the name as lists show it.
    pub fn text(self) -> &'static str {
        match self {
            Name::Votes => "votes",
            Name::Servers => "servers",
            Name::Term => "term",
            Name::CurrentTerm => "currentTerm",
            Name::VoteGranted => "voteGranted",
            Name::AlreadyCounted => "alreadyCounted",
            Name::CandidateId => "candidateId",
            Name::LastLogIndex => "lastLogIndex",
            Name::LastLogTerm => "lastLogTerm",
            Name::VotedFor => "votedFor",
            Name::PrevLogIndex => "prevLogIndex",
            Name::PrevLogTerm => "prevLogTerm",
            Name::Entries => "len(entries)",
            Name::LeaderCommit => "leaderCommit",
            Name::N => "N",
            Name::NewTerm => "newTerm",
            Name::Copies => "copies",
            Name::Log => "log",
            Name::CommitIndex => "commitIndex",
        }
    }

    /// Returns whether the name is about the message, and not about the server that decides.
    pub fn is_of_message(self) -> bool {
        use Name::*;
        matches!(
            self,
            Term | VoteGranted
                | CandidateId
                | LastLogIndex
                | LastLogTerm
                | PrevLogIndex
                | PrevLogTerm
                | Entries
                | LeaderCommit
                | NewTerm
        )
    }

    /// Returns the word that stands for the name in a rule.
    pub(super) fn word(self) -> &'static str {
        if self == Name::Entries { "entries" } else { self.text() }
    }

    pub(super) fn value_type(self) -> Type {
        match self {
            Name::VoteGranted | Name::AlreadyCounted => Type::Bool,
            Name::CandidateId => Type::Server,
            Name::VotedFor => Type::ServerOrNull,
            Name::NewTerm => Type::NumberOrNull,
            Name::Entries | Name::Log => Type::Entries,
            _ => Type::Number,
        }
    }
}

/// Returns the spelling by which words are compared. It is the same for `LastLogTerm` and `last_log_term`.
pub(super) fn fold(word: &str) -> String {
    word.replace('_', "").to_lowercase()
}
