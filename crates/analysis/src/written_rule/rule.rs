//! The seven rules that a learner can write.

use super::language::{Expression, Mistake, Name};

/// A yes-or-no condition of Figure 2. The server has already adopted any higher term when it decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    /// Is a candidate elected? It asks after each vote that it counts, beginning with its own.
    Win,
    /// Does a candidate count this reply as a vote?
    Count,
    /// Does a server grant its vote?
    Vote,
    /// Does a follower accept this AppendEntries?
    Accept,
    /// Does a follower that has accepted delete entry N and all after it? It asks for each of its entries after
    /// prevLogIndex, lowest first, until the answer is yes.
    Delete,
    /// May a follower commit entry N? It stores the new entries first. Then it asks for each of its entries after
    /// commitIndex, highest first, until the answer is yes.
    Follow,
    /// May the leader commit entry N? It asks in the same order as a follower.
    Commit,
}

impl Rule {
    /// All rules, easiest first.
    pub const ALL: [Rule; 7] =
        [Rule::Win, Rule::Count, Rule::Vote, Rule::Accept, Rule::Delete, Rule::Follow, Rule::Commit];

    /// Returns its name in addresses and on the command line.
    pub fn id(self) -> &'static str {
        match self {
            Rule::Win => "win",
            Rule::Count => "count",
            Rule::Vote => "vote",
            Rule::Accept => "accept",
            Rule::Delete => "delete",
            Rule::Follow => "follow",
            Rule::Commit => "commit",
        }
    }

    pub fn named(id: &str) -> Option<Rule> {
        Rule::ALL.into_iter().find(|rule| rule.id() == id)
    }

    /// Returns the names that an expression for this rule may use.
    pub fn names(self) -> &'static [Name] {
        use Name::*;
        match self {
            Rule::Win => &[Votes, Servers],
            Rule::Count => &[Term, VoteGranted, CurrentTerm, AlreadyCounted],
            Rule::Vote => {
                &[Term, CandidateId, LastLogIndex, LastLogTerm, CurrentTerm, VotedFor, Log, CommitIndex]
            }
            Rule::Accept => {
                &[Term, PrevLogIndex, PrevLogTerm, Entries, LeaderCommit, CurrentTerm, Log, CommitIndex]
            }
            Rule::Delete => &[
                N,
                NewTerm,
                Term,
                PrevLogIndex,
                PrevLogTerm,
                Entries,
                LeaderCommit,
                CurrentTerm,
                Log,
                CommitIndex,
            ],
            Rule::Follow => {
                &[N, Term, PrevLogIndex, PrevLogTerm, Entries, LeaderCommit, CurrentTerm, Log, CommitIndex]
            }
            Rule::Commit => &[N, Copies, Servers, CurrentTerm, Log, CommitIndex],
        }
    }

    /// Reads a learner's version of this rule.
    ///
    /// # Errors
    /// If the text is not a yes-or-no expression over this rule's names.
    pub fn parse(self, text: &str) -> Result<Expression, Mistake> {
        Expression::parse(text, self.names())
    }
}
