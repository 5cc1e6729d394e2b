//! Says why a cluster has refused a statement.

use std::fmt;

use super::language::{Phrase, phrase, verbatim};
use crate::check::MAX_SETTLE_STEPS;
use crate::raft::ServerId;
use crate::raft::note::ChangeRefusal;
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::Refused;

impl Refused {
    /// Returns the reason as a clause.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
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
            Self::BadSetup(ref english) | Self::BadMessage(ref english) | Self::BadReplay(ref english) => {
                verbatim(english)
            }
        }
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
