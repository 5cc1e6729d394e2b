//! What the cases ask: the skills, and the conditions of Figure 2 that they depend on.

use crate::raft::rules::Rule;

/// A kind of question.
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
    /// Do you restart your election timer?
    Timer,
    /// Must you write to your disk before you reply?
    Disk,
    /// Does a reply raise the sender's matchIndex to a certain entry?
    Reply,
}

impl Skill {
    pub const ALL: [Skill; 8] = [
        Skill::Vote,
        Skill::Lead,
        Skill::Accept,
        Skill::Keep,
        Skill::Commit,
        Skill::Timer,
        Skill::Disk,
        Skill::Reply,
    ];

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
    TimerVote,
    TimerLeader,
    DiskTerm,
    DiskVote,
    DiskEntries,
    ReplyRefused,
    ReplyRepeated,
    ReplyReach,
    ReplyLate,
}

/// Each topic in the order of its variants, with its id, its skill, and its rule. The bank and
/// saved progress contain the ids.
const TOPICS: [(Topic, &str, Skill, Rule); 25] = [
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
    (Topic::TimerVote, "timer-vote", Skill::Timer, Rule::ResetTimerWhenDue),
    (Topic::TimerLeader, "timer-leader", Skill::Timer, Rule::ResetTimerWhenDue),
    (Topic::DiskTerm, "disk-term", Skill::Disk, Rule::PersistTerm),
    (Topic::DiskVote, "disk-vote", Skill::Disk, Rule::PersistVote),
    (Topic::DiskEntries, "disk-entries", Skill::Disk, Rule::PersistEntries),
    (Topic::ReplyRefused, "reply-refused", Skill::Reply, Rule::MatchWhatWasAcknowledged),
    (Topic::ReplyRepeated, "reply-repeated", Skill::Reply, Rule::MatchWhatWasAcknowledged),
    (Topic::ReplyReach, "reply-reach", Skill::Reply, Rule::MatchWhatWasAcknowledged),
    (Topic::ReplyLate, "reply-late", Skill::Reply, Rule::MatchNeverGoesBack),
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

    /// The number of topics, at the start of [`Topic::ALL`], that numbered rounds ask. Only their cases have sequels.
    pub(crate) const NUMBERED: usize = 16;

    pub fn is_numbered(self) -> bool {
        (self as usize) < Topic::NUMBERED
    }

    pub fn id(self) -> &'static str {
        TOPICS[self as usize].1
    }

    pub fn named(id: &str) -> Option<Topic> {
        Topic::ALL.into_iter().find(|topic| topic.id() == id)
    }

    pub fn skill(self) -> Skill {
        TOPICS[self as usize].2
    }

    pub fn rule(self) -> Rule {
        TOPICS[self as usize].3
    }

    /// Returns the safety rule that a wrong answer breaks; `None` if that answer only costs time.
    pub fn rule_against(self, wrong_answer: bool) -> Option<Rule> {
        let is_unsafe = match self.skill() {
            Skill::Keep if !wrong_answer => return Some(Rule::KeepMatching),
            Skill::Vote | Skill::Lead | Skill::Accept | Skill::Keep | Skill::Commit => wrong_answer,
            Skill::Timer => false,
            Skill::Disk => !wrong_answer,
            Skill::Reply => wrong_answer && self != Topic::ReplyLate,
        };
        is_unsafe.then(|| self.rule())
    }
}
