//! The short sentences by which the page names Raft's rules. A rule's id is only for typing.

use super::{Slot, TableText};
use crate::raft::rules::Rule;

/// Returns a rule's name in the current language, in quotation marks.
pub fn name_rule(rule: Rule) -> String {
    let translated = TableText::RuleName(rule).text();
    if translated == rule.id() { format!("“{}”", name_in_english(rule)) } else { translated.into() }
}

impl Slot {
    /// Creates a list of the names of rules, in the current language.
    pub fn rule_names(rules: &[Rule]) -> Slot {
        Slot::list(rules.iter().copied().map(name_rule))
    }
}

fn name_in_english(rule: Rule) -> &'static str {
    match rule {
        Rule::AdoptHigherTerm => "adopt a higher term",
        Rule::StepDown => "step down for a higher term",
        Rule::RefuseStaleTerm => "refuse older terms",
        Rule::PersistTerm => "write the term to disk",
        Rule::PersistVote => "write the vote to disk",
        Rule::OneVoteATerm => "vote once a term",
        Rule::KeepVote => "keep your vote",
        Rule::VoteForFreshLog => "vote only for up-to-date logs",
        Rule::FreshByTerm => "the higher last term wins",
        Rule::FreshByLength => "on a tie, the longer log wins",
        Rule::MajorityElects => "a majority elects",
        Rule::CountAVoteOnce => "count each vote once",
        Rule::CountOwnTermVotes => "count only this term's votes",
        Rule::RandomTimeout => "time out at random",
        Rule::ResetTimerWhenDue => "reset the timer only when due",
        Rule::CandidateYields => "a candidate yields to a leader",
        Rule::PreVote => "ask before an election",
        Rule::RefusalCarriesTerm => "a refusal carries the term",
        Rule::LeaderStickiness => "stay with a live leader",
        Rule::CheckQuorum => "step down without a majority",
        Rule::NewDiskNewServer => "a new disk is a new server",
        Rule::LeaderAppendOnly => "a leader only appends",
        Rule::LogMatchingCheck => "check the previous entry",
        Rule::DeleteConflicts => "delete conflicting entries",
        Rule::DeleteTheWholeTail => "delete all after a conflict",
        Rule::KeepMatching => "keep matching entries",
        Rule::PersistEntries => "write entries to disk",
        Rule::AcknowledgeWhatWasChecked => "confirm only what was checked",
        Rule::BackUpNextIndex => "go back after a refusal",
        Rule::MatchWhatWasAcknowledged => "count only confirmed copies",
        Rule::MatchNeverGoesBack => "matchIndex never goes back",
        Rule::MajorityCommits => "a majority commits",
        Rule::CommitOwnTerm => "count only this term's entries",
        Rule::CommitUpToNew => "commit only what matches",
        Rule::ApplyInOrder => "apply entries in order",
        Rule::NoOpFirst => "begin a term with an entry",
        Rule::NewestConfiguration => "use the newest member list",
        Rule::ConfigurationGoesBack => "undo a deleted member list",
        Rule::OneServerAtATime => "change one voter at a time",
        Rule::OneChangeAtATime => "make one change at a time",
        Rule::ChangeAfterOwnCommit => "commit before changing members",
        Rule::JointMajorities => "both majorities must agree",
        Rule::CatchUpFirst => "catch up before voting",
        Rule::LearnersDoNotCount => "learners don't count",
        Rule::RemovedLeaderDoesNotCount => "a removed leader doesn't count",
        Rule::RemovedLeaderLeaves => "a removed leader steps down",
        Rule::CompactAppliedOnly => "compact only applied entries",
        Rule::StateWithItsIndex => "store state and index together",
        Rule::KeepLogBehindSnapshot => "keep the log after a snapshot",
        Rule::DropLogAgainstSnapshot => "drop a log that a snapshot refutes",
        Rule::IgnoreOldSnapshot => "ignore old snapshots",
        Rule::SnapshotCoversItsPrefix => "a snapshot's entries match",
        Rule::SnapshotCarriesSessions => "snapshots include sessions",
        Rule::ReadConfirmsLeadership => "confirm the lead before a read",
        Rule::ReadAcksTheirOwnRound => "a read needs fresh replies",
        Rule::ReadAfterOwnCommit => "commit before serving reads",
        Rule::ReadAfterApply => "apply before answering a read",
        Rule::LeaseWithinTimeout => "a lease ends in time",
        Rule::TransferEndsLease => "a handover ends the lease",
        Rule::SessionOnce => "apply each request once",
        Rule::UnknownIsNotFailed => "no answer doesn't mean failure",
        Rule::LogTime => "take the time from the log",
        Rule::TransferWhenCaughtUp => "hand over to an up-to-date server",
        Rule::TransferStopsProposals => "take no writes in a handover",
    }
}
