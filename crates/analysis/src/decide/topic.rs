//! What the cases ask: five skills, and the sixteen conditions of Figure 2 that they depend on.

use crate::raft::rules::Rule;

/// One of the five questions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Skill {
    /// Do you vote for the sender?
    Vote,
    /// Are you the leader afterwards?
    Lead,
    /// Do you accept the sender's entries?
    Accept,
    /// Do you keep a certain entry?
    Keep,
    /// Do you commit a certain entry?
    Commit,
}

impl Skill {
    pub const ALL: [Skill; 5] = [Skill::Vote, Skill::Lead, Skill::Accept, Skill::Keep, Skill::Commit];

    pub fn topics(self) -> impl Iterator<Item = Topic> {
        Topic::ALL.into_iter().filter(move |topic| topic.skill() == self)
    }
}

/// The condition that decides a case. It holds in half of a topic's cases, whose answer is yes, and fails in their twins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    CandidateTerm,
    FreeVote,
    LastTerm,
    LogLength,
    VoteTerm,
    RepeatedVote,
    VoteMajority,
    NewerTerm,
    LeaderTerm,
    PreviousTerm,
    PreviousMissing,
    Conflict,
    Tail,
    CopyMajority,
    OwnTerm,
    CheckedPrefix,
}

/// Each topic in the order of its variants, with its id, its skill, and the rule that a wrong yes breaks. The bank and
/// saved progress contain the ids.
const TOPICS: [(Topic, &str, Skill, Rule); 16] = [
    (Topic::CandidateTerm, "candidate-term", Skill::Vote, Rule::RefuseStaleTerm),
    (Topic::FreeVote, "free-vote", Skill::Vote, Rule::OneVoteATerm),
    (Topic::LastTerm, "last-term", Skill::Vote, Rule::FreshByTerm),
    (Topic::LogLength, "log-length", Skill::Vote, Rule::FreshByLength),
    (Topic::VoteTerm, "vote-term", Skill::Lead, Rule::CountOwnTermVotes),
    (Topic::RepeatedVote, "repeated-vote", Skill::Lead, Rule::CountAVoteOnce),
    (Topic::VoteMajority, "vote-majority", Skill::Lead, Rule::MajorityElects),
    (Topic::NewerTerm, "newer-term", Skill::Lead, Rule::StepDown),
    (Topic::LeaderTerm, "leader-term", Skill::Accept, Rule::RefuseStaleTerm),
    (Topic::PreviousTerm, "previous-term", Skill::Accept, Rule::LogMatchingCheck),
    (Topic::PreviousMissing, "previous-missing", Skill::Accept, Rule::LogMatchingCheck),
    (Topic::Conflict, "conflict", Skill::Keep, Rule::DeleteConflicts),
    (Topic::Tail, "tail", Skill::Keep, Rule::DeleteTheWholeTail),
    (Topic::CopyMajority, "copy-majority", Skill::Commit, Rule::MajorityCommits),
    (Topic::OwnTerm, "own-term", Skill::Commit, Rule::CommitOwnTerm),
    (Topic::CheckedPrefix, "checked-prefix", Skill::Commit, Rule::CommitUpToNew),
];

impl Topic {
    pub const ALL: [Topic; TOPICS.len()] = {
        let mut all = [Topic::CandidateTerm; TOPICS.len()];
        let mut position = 0;
        while position < all.len() {
            all[position] = TOPICS[position].0;
            position += 1;
        }
        all
    };

    pub fn id(self) -> &'static str {
        TOPICS[self as usize].1
    }

    pub fn named(id: &str) -> Option<Topic> {
        Topic::ALL.into_iter().find(|topic| topic.id() == id)
    }

    pub fn skill(self) -> Skill {
        TOPICS[self as usize].2
    }

    /// Returns the rule that a wrong answer breaks; `None` if that answer is only too careful.
    pub fn rule_against(self, wrong_answer: bool) -> Option<Rule> {
        match wrong_answer {
            true => Some(TOPICS[self as usize].3),
            false => (self.skill() == Skill::Keep).then_some(Rule::KeepMatching),
        }
    }
}
