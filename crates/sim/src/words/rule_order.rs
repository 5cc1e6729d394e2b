//! The order in which lists show the rules: first those that a course teaches, then the others.

use crate::raft::rules::{RULES, Rule};

/// The rules with which a list of rules begins.
pub const TAUGHT_RULES: [Rule; 6] = [
    Rule::OneVoteATerm,
    Rule::VoteForFreshLog,
    Rule::LogMatchingCheck,
    Rule::MajorityCommits,
    Rule::CommitOwnTerm,
    Rule::PersistVote,
];

/// Returns the rules that aren't among [`TAUGHT_RULES`], in reading order.
pub fn list_others() -> impl Iterator<Item = Rule> {
    RULES.iter().map(|info| info.rule).filter(|rule| !TAUGHT_RULES.contains(rule))
}

pub fn list_all() -> impl Iterator<Item = Rule> {
    TAUGHT_RULES.into_iter().chain(list_others())
}
