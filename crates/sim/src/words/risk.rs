//! Names the harm that a cluster risks while rules are switched off.

use super::language::{Phrase, phrase};
use crate::raft::rules::{Rule, Rules};

/// What can go wrong without a rule, worst first. The rule's script in `tests/scripts/rules/` shows it happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Harm {
    TwoLeaders,
    Loss,
    Divergence,
    RepeatedWrite,
    FalseFailure,
    StaleRead,
    NoLeader,
    Delay,
    Lag,
    Disruption,
    FailedTransfer,
}

/// Describes the worst harm that the rules that are off allow; `None` if all rules are on.
pub fn describe_risk(rules: Rules) -> Option<Phrase> {
    rules.broken().map(Harm::without).min().map(Harm::describe)
}

impl Harm {
    fn without(rule: Rule) -> Harm {
        match rule {
            Rule::AdoptHigherTerm
            | Rule::StepDown
            | Rule::PersistTerm
            | Rule::PersistVote
            | Rule::OneVoteATerm
            | Rule::KeepVote
            | Rule::MajorityElects
            | Rule::CountAVoteOnce
            | Rule::CountOwnTermVotes
            | Rule::NewDiskNewServer
            | Rule::ConfigurationGoesBack => Harm::TwoLeaders,
            Rule::RefuseStaleTerm
            | Rule::VoteForFreshLog
            | Rule::FreshByTerm
            | Rule::FreshByLength
            | Rule::LeaderAppendOnly
            | Rule::KeepMatching
            | Rule::PersistEntries
            | Rule::AcknowledgeWhatWasChecked
            | Rule::MatchWhatWasAcknowledged
            | Rule::MajorityCommits
            | Rule::CommitOwnTerm
            | Rule::NewestConfiguration
            | Rule::OneServerAtATime
            | Rule::OneChangeAtATime
            | Rule::ChangeAfterOwnCommit
            | Rule::JointMajorities
            | Rule::LearnersDoNotCount
            | Rule::RemovedLeaderDoesNotCount
            | Rule::KeepLogBehindSnapshot
            | Rule::SnapshotCoversItsPrefix => Harm::Loss,
            Rule::LogMatchingCheck
            | Rule::DeleteConflicts
            | Rule::DeleteTheWholeTail
            | Rule::CommitUpToNew
            | Rule::ApplyInOrder
            | Rule::CompactAppliedOnly
            | Rule::StateWithItsIndex
            | Rule::IgnoreOldSnapshot
            | Rule::LogTime => Harm::Divergence,
            Rule::SnapshotCarriesSessions | Rule::SessionOnce => Harm::RepeatedWrite,
            Rule::UnknownIsNotFailed => Harm::FalseFailure,
            Rule::ReadConfirmsLeadership
            | Rule::ReadAcksTheirOwnRound
            | Rule::ReadAfterOwnCommit
            | Rule::ReadAfterApply
            | Rule::LeaseWithinTimeout
            | Rule::TransferEndsLease => Harm::StaleRead,
            Rule::RandomTimeout | Rule::ResetTimerWhenDue | Rule::RefusalCarriesTerm => Harm::NoLeader,
            Rule::CheckQuorum
            | Rule::MatchNeverGoesBack
            | Rule::NoOpFirst
            | Rule::CatchUpFirst
            | Rule::RemovedLeaderLeaves => Harm::Delay,
            Rule::CandidateYields | Rule::BackUpNextIndex | Rule::DropLogAgainstSnapshot => Harm::Lag,
            Rule::PreVote | Rule::LeaderStickiness => Harm::Disruption,
            Rule::TransferWhenCaughtUp | Rule::TransferStopsProposals => Harm::FailedTransfer,
        }
    }

    fn describe(self) -> Phrase {
        match self {
            Harm::TwoLeaders => phrase!("risk.two_leaders"),
            Harm::Loss => phrase!("story.modified"),
            Harm::Divergence => phrase!("risk.divergence"),
            Harm::RepeatedWrite => phrase!("risk.repeated_write"),
            Harm::FalseFailure => phrase!("risk.false_failure"),
            Harm::StaleRead => phrase!("risk.stale_read"),
            Harm::NoLeader => phrase!("risk.no_leader"),
            Harm::Delay => phrase!("risk.delay"),
            Harm::Lag => phrase!("risk.lag"),
            Harm::Disruption => phrase!("risk.disruption"),
            Harm::FailedTransfer => phrase!("risk.failed_transfer"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::rules::RULES;

    #[test]
    fn the_harm_of_each_rule_fits_the_property_that_it_protects() {
        for info in RULES {
            let properties: &[&str] = match Harm::without(info.rule) {
                Harm::TwoLeaders => &["election-safety"],
                Harm::Loss => &["leader-completeness", "leader-append-only"],
                Harm::Divergence => &["state-machine-safety", "log-matching"],
                Harm::RepeatedWrite | Harm::FalseFailure | Harm::StaleRead => &["linearizability"],
                Harm::NoLeader | Harm::Delay | Harm::Lag | Harm::FailedTransfer => &["stuck"],
                Harm::Disruption => &["disrupted"],
            };
            assert!(
                info.breaks.is_none_or(|breaks| properties.iter().any(|it| breaks.starts_with(it))),
                "{}",
                info.id
            );
        }
    }

    #[test]
    fn the_worst_harm_is_named() {
        let rules = Rules::default().without(Rule::PreVote).without(Rule::ReadConfirmsLeadership);
        assert_eq!(describe_risk(rules).unwrap().to_string(), "A reader may get an old value.");
        assert_eq!(
            describe_risk(rules.without(Rule::CommitOwnTerm)).unwrap().to_string(),
            "What is saved may get lost."
        );
        assert_eq!(describe_risk(Rules::default()), None);
    }
}
