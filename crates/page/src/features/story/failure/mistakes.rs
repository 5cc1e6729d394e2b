//! Says what a server or client does wrong at the moment when a missing rule matters.

use crate::raft::rules::Rule;
use crate::sim::statement::Party;
use crate::words::language::{Phrase, phrase};

/// Returns a clause about the mistake that `s` makes without a rule; `None` for a rule that can't be searched for.
pub fn describe_mistake(rule: Rule, s: Party) -> Option<Phrase> {
    Some(match rule {
        Rule::StepDown => phrase!("found.without.step_down", s = s),
        Rule::RefuseStaleTerm => phrase!("found.without.refuse_stale_term", s = s),
        Rule::PersistTerm => phrase!("found.without.persist_term", s = s),
        Rule::PersistVote => phrase!("found.without.persist_vote", s = s),
        Rule::OneVoteATerm => phrase!("found.without.one_vote_a_term", s = s),
        Rule::KeepVote => phrase!("found.without.keep_vote", s = s),
        Rule::VoteForFreshLog => phrase!("found.without.vote_for_fresh_log", s = s),
        Rule::FreshByTerm => phrase!("found.without.fresh_by_term", s = s),
        Rule::FreshByLength => phrase!("found.without.fresh_by_length", s = s),
        Rule::MajorityElects => phrase!("found.without.majority_elects", s = s),
        Rule::CountAVoteOnce => phrase!("found.without.count_a_vote_once", s = s),
        Rule::CountOwnTermVotes => phrase!("found.without.count_own_term_votes", s = s),
        Rule::NewDiskNewServer => phrase!("found.without.new_disk_new_server", s = s),
        Rule::LeaderAppendOnly => phrase!("found.without.leader_append_only", s = s),
        Rule::LogMatchingCheck => phrase!("found.without.log_matching_check", s = s),
        Rule::DeleteConflicts => phrase!("found.without.delete_conflicts", s = s),
        Rule::DeleteTheWholeTail => phrase!("found.without.delete_the_whole_tail", s = s),
        Rule::KeepMatching => phrase!("found.without.keep_matching", s = s),
        Rule::PersistEntries => phrase!("found.without.persist_entries", s = s),
        Rule::AcknowledgeWhatWasChecked => phrase!("found.without.acknowledge_what_was_checked", s = s),
        Rule::MatchWhatWasAcknowledged => phrase!("found.without.match_what_was_acknowledged", s = s),
        Rule::MajorityCommits => phrase!("found.without.majority_commits", s = s),
        Rule::CommitOwnTerm => phrase!("found.without.commit_own_term", s = s),
        Rule::CommitUpToNew => phrase!("found.without.commit_up_to_new", s = s),
        Rule::ApplyInOrder => phrase!("found.without.apply_in_order", s = s),
        Rule::NewestConfiguration => phrase!("found.without.newest_configuration", s = s),
        Rule::ConfigurationGoesBack => phrase!("found.without.configuration_goes_back", s = s),
        Rule::OneServerAtATime => phrase!("found.without.one_server_at_a_time", s = s),
        Rule::OneChangeAtATime => phrase!("found.without.one_change_at_a_time", s = s),
        Rule::ChangeAfterOwnCommit => phrase!("found.without.change_after_own_commit", s = s),
        Rule::JointMajorities => phrase!("found.without.joint_majorities", s = s),
        Rule::LearnersDoNotCount => phrase!("found.without.learners_do_not_count", s = s),
        Rule::RemovedLeaderDoesNotCount => phrase!("found.without.removed_leader_does_not_count", s = s),
        Rule::CompactAppliedOnly => phrase!("found.without.compact_applied_only", s = s),
        Rule::StateWithItsIndex => phrase!("found.without.state_with_its_index", s = s),
        Rule::KeepLogBehindSnapshot => phrase!("found.without.keep_log_behind_snapshot", s = s),
        Rule::IgnoreOldSnapshot => phrase!("found.without.ignore_old_snapshot", s = s),
        Rule::SnapshotCoversItsPrefix => phrase!("found.without.snapshot_covers_its_prefix", s = s),
        Rule::SnapshotCarriesSessions => phrase!("found.without.snapshot_carries_sessions", s = s),
        Rule::ReadConfirmsLeadership => phrase!("found.without.read_confirms_leadership", s = s),
        Rule::ReadAcksTheirOwnRound => phrase!("found.without.read_acks_their_own_round", s = s),
        Rule::ReadAfterOwnCommit => phrase!("found.without.read_after_own_commit", s = s),
        Rule::ReadAfterApply => phrase!("found.without.read_after_apply", s = s),
        Rule::LeaseWithinTimeout => phrase!("found.without.lease_within_timeout", s = s),
        Rule::TransferEndsLease => phrase!("found.without.transfer_ends_lease", s = s),
        Rule::SessionOnce => phrase!("found.without.session_once", s = s),
        Rule::UnknownIsNotFailed => phrase!("found.without.unknown_is_not_failed", s = s),
        Rule::LogTime => phrase!("found.without.log_time", s = s),
        Rule::AdoptHigherTerm
        | Rule::RandomTimeout
        | Rule::ResetTimerWhenDue
        | Rule::CandidateYields
        | Rule::PreVote
        | Rule::RefusalCarriesTerm
        | Rule::LeaderStickiness
        | Rule::CheckQuorum
        | Rule::BackUpNextIndex
        | Rule::MatchNeverGoesBack
        | Rule::NoOpFirst
        | Rule::CatchUpFirst
        | Rule::RemovedLeaderLeaves
        | Rule::DropLogAgainstSnapshot
        | Rule::TransferWhenCaughtUp
        | Rule::TransferStopsProposals => return None,
    })
}
