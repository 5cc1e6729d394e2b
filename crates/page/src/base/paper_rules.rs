//! Our rules as a reader of the paper looks for them: by the paper's names.

use crate::raft::rules::Rule;
use crate::words::language::{name_rule, phrase};

/// Returns the paper's name for a rule with its section, such as `Election restriction (§5.4.1)`; `None` if it has none.
pub fn cite_name(rule: Rule) -> Option<String> {
    let (name, section) = match rule {
        Rule::RefuseStaleTerm => (phrase!("named.stale_term"), "5.1"),
        Rule::OneVoteATerm => (phrase!("named.first_come"), "5.2"),
        Rule::MajorityElects => (phrase!("named.majority"), "5.2"),
        Rule::RandomTimeout => (phrase!("named.timeouts"), "5.2"),
        Rule::LogMatchingCheck => (phrase!("named.consistency"), "5.3"),
        Rule::MajorityCommits => (phrase!("named.commitment"), "5.3"),
        Rule::LeaderAppendOnly => (phrase!("named.append_only"), "5.3"),
        Rule::VoteForFreshLog => (phrase!("named.restriction"), "5.4.1"),
        Rule::FreshByTerm | Rule::FreshByLength => (phrase!("named.up_to_date"), "5.4.1"),
        Rule::CommitOwnTerm => (phrase!("named.previous_terms"), "5.4.2"),
        Rule::JointMajorities => (phrase!("named.joint"), "6"),
        Rule::CatchUpFirst | Rule::LearnersDoNotCount => (phrase!("named.non_voting"), "6"),
        Rule::CompactAppliedOnly => (phrase!("named.compaction"), "7"),
        Rule::NoOpFirst => (phrase!("named.no_op"), "8"),
        Rule::SessionOnce => (phrase!("named.serial_numbers"), "8"),
        Rule::ReadConfirmsLeadership => (phrase!("named.read_only"), "8"),
        Rule::PersistTerm | Rule::PersistVote | Rule::PersistEntries => {
            return Some(phrase!("named.persistent").to_string());
        }
        // The paper describes the other rules without a name, or doesn't have them.
        _ => return None,
    };
    Some(format!("{name} (§{section})"))
}

/// Returns our name for a rule, after the paper's name if it has one.
pub fn name_in_list(rule: Rule) -> String {
    match cite_name(rule) {
        Some(name) => format!("{name} · {}", name_rule(rule)),
        None => name_rule(rule),
    }
}

/// The names of Figure 2, each with the row of our page *Figure 2* that explains it, and the rules that are about it.
pub(crate) const VARIABLES: [(&str, &str, &[Rule]); 14] = [
    (
        "currentTerm",
        "persistent-term",
        &[
            Rule::PersistTerm,
            Rule::AdoptHigherTerm,
            Rule::RefuseStaleTerm,
            Rule::StepDown,
            Rule::CommitOwnTerm,
        ],
    ),
    ("votedFor", "persistent-vote", &[Rule::PersistVote, Rule::OneVoteATerm]),
    ("commitIndex", "volatile-commit", &[Rule::MajorityCommits, Rule::CommitOwnTerm, Rule::CommitUpToNew]),
    ("lastApplied", "volatile-applied", &[Rule::ApplyInOrder]),
    ("nextIndex", "volatile-next", &[Rule::BackUpNextIndex]),
    (
        "matchIndex",
        "volatile-match",
        &[Rule::MatchNeverGoesBack, Rule::MatchWhatWasAcknowledged, Rule::MajorityCommits],
    ),
    ("leaderId", "append-1", &[]),
    ("prevLogIndex", "append-2", &[Rule::LogMatchingCheck]),
    ("prevLogTerm", "append-2", &[Rule::LogMatchingCheck]),
    ("leaderCommit", "append-5", &[Rule::CommitUpToNew]),
    ("candidateId", "vote-2", &[Rule::OneVoteATerm]),
    ("voteGranted", "vote-2", &[Rule::MajorityElects]),
    ("lastLogIndex", "vote-2-log", &[Rule::VoteForFreshLog, Rule::FreshByLength]),
    ("lastLogTerm", "vote-2-log", &[Rule::VoteForFreshLog, Rule::FreshByTerm]),
];

/// Returns the names of Figure 2 that a rule is about, separated by commas.
pub fn list_variables(rule: Rule) -> String {
    Vec::from_iter(VARIABLES.iter().filter(|(.., rules)| rules.contains(&rule)).map(|(name, ..)| *name))
        .join(", ")
}
