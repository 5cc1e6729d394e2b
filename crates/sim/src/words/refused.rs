//! Says why a cluster has refused a statement.

use std::fmt;

use super::language::{Phrase, phrase, verbatim};
use crate::check::MAX_SETTLE_STEPS;
use crate::raft::ServerId;
use crate::raft::note::ChangeRefusal;
use crate::sim::impossible::{MessageProblem, SetupProblem};
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::Refused;

impl Refused {
    /// Returns the reason as a clause.
    pub fn phrase(&self) -> Phrase {
        match *self {
            Self::NoSuchServer(id) => phrase!("message.there_no", s = id),
            Self::Down(id) => phrase!("message.down", s = id),
            Self::RunsAlready(id) => phrase!("message.runs_already", s = id),
            Self::Paused(id) => phrase!("message.is_paused", s = id),
            Self::NotPaused(id) => phrase!("message.not_paused", s = id),
            Self::WipeWhileRunning(id) => phrase!("message.runs_kill", s = id),
            Self::NoPendingWrite(id) => phrase!("message.waits_no_write", s = id),
            Self::DiskFull(id) => phrase!("message.disk_full", s = id, a = id),
            Self::DiskBusy(id) => phrase!("message.disk_busy", s = id, a = id),
            Self::NoElectionTimer(id) => phrase!("message.leads_leader", s = id),
            Self::NoHeartbeatTimer(id) => phrase!("message.does_not_lead", s = id),
            Self::LeaseNeedsTimer(id) => phrase!("message.lease_timer", s = id),
            Self::NoOpenRequest(id) => phrase!("message.waits_no", c = id),
            Self::NoLoad(id) => phrase!("message.no_load", c = id),
            Self::NoFlap => phrase!("refusal.no_flap"),
            Self::NoRandomFaults => phrase!("refusal.no_random_faults"),
            Self::NoRollingRestart => phrase!("refusal.no_rolling_restart"),
            Self::RollingRestartUnderWay => phrase!("refusal.rolling_restart"),
            Self::NoLeaderToAsk => phrase!("message.there_no_leader"),
            Self::NoLeaderToName => phrase!("message.no_server"),
            Self::LeaderIsBothEnds(id) => phrase!("message.leader_is_both", s = id),
            Self::NoSuchMessage => phrase!("message.no_such"),
            Self::ImpossibleServer(id) => {
                phrase!("refusal.impossible_server", s = id, n = u32::from(MAX_SERVERS))
            }
            Self::FixedRule(rule) => phrase!("refusal.fixed_rule", rule = rule.id()),
            Self::LeaseNeedsStickiness => phrase!("refusal.lease_needs_stickiness"),
            Self::EndlessMessages => phrase!("refusal.endless"),
            Self::NotSettled => phrase!("refusal.not_settled", n = MAX_SETTLE_STEPS),
            Self::UnknownDisk(id) => phrase!("refusal.unknown_disk", s = id),
            Self::ByServer { server, ref why } => describe_by_server(server, why),
            Self::BadSetup(ref problem) => describe_setup(problem),
            Self::BadMessage(ref problem) => describe_message(problem),
            Self::BadReplay(ref english) => verbatim(english),
        }
    }
}

fn describe_setup(problem: &SetupProblem) -> Phrase {
    match *problem {
        SetupProblem::ServerCount(count) => {
            phrase!("bad_setup.count", max = u32::from(MAX_SERVERS), n = u32::from(count))
        }
        SetupProblem::GivenTwice(s) => phrase!("bad_setup.twice", s = s),
        SetupProblem::UnknownServer { server, count } => {
            phrase!("bad_setup.unknown", s = server, n = u32::from(count))
        }
        SetupProblem::FallingTerms { server, before, after } => {
            phrase!("bad_setup.falling", s = server, after = after, before = before)
        }
        SetupProblem::EntryAboveTerm { server, current, entry } => {
            phrase!("bad_setup.above", s = server, current = current, entry = entry)
        }
        SetupProblem::UnknownVote { server, vote } => phrase!("bad_setup.vote", s = server, vote = vote),
        SetupProblem::CommitBeyondLog { server, commit, last } => {
            phrase!("bad_setup.commit", s = server, commit = commit, last = last)
        }
        SetupProblem::GivenAndSaved => phrase!("bad_setup.both"),
        SetupProblem::BrokenInvariant { id, ref finding } => {
            phrase!("bad_setup.broken", id = id, finding = finding)
        }
    }
}

fn describe_message(problem: &MessageProblem) -> Phrase {
    match *problem {
        MessageProblem::ToItself(s) => phrase!("bad_message.itself", s = s),
        MessageProblem::SecondLeader { receiver, term } => {
            phrase!("bad_message.leader", s = receiver, term = term)
        }
        MessageProblem::EntryAboveTerm => phrase!("bad_message.above"),
        MessageProblem::MatchBeyondLog { receiver, match_index, last } => {
            phrase!("bad_message.match", index = match_index, s = receiver, last = last)
        }
        MessageProblem::UnsupportedKind(kind) => phrase!("bad_message.kind", kind = kind),
        MessageProblem::SnapshotWithData => phrase!("bad_message.data"),
    }
}

fn describe_by_server(s: ServerId, why: &ChangeRefusal) -> Phrase {
    match *why {
        ChangeRefusal::NotLeader => phrase!("message.does_not", s = s),
        ChangeRefusal::ChangePending => phrase!("message.has_change", s = s),
        ChangeRefusal::NothingCommitted => phrase!("message.has_committed", s = s),
        ChangeRefusal::MoreThanOne => phrase!("message.one_voter"),
        ChangeRefusal::NothingChanges => phrase!("message.changes_nothing"),
        ChangeRefusal::NoVoterLeft => phrase!("message.no_voter"),
        ChangeRefusal::Transferring => phrase!("message.handing_leadership", s = s),
        ChangeRefusal::NotCaughtUp { server } => phrase!("message.lacks_committed", s = server),
        ChangeRefusal::NoTarget { server } if server == s => phrase!("message.leads_already", s = s),
        ChangeRefusal::NoTarget { server } => phrase!("message.not_fit", s = server),
        ChangeRefusal::DiskLost => phrase!("message.lost_disk", s = s),
        ChangeRefusal::NothingToCompact => phrase!("message.nothing_applied", s = s),
    }
}

/// Prints the reason in the current language.
impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.phrase().fmt(f)
    }
}

impl std::error::Error for Refused {}
