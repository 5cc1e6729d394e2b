//! What hints can be about, the likeliest cause of a red test first: each with its diagnosis, its lesson, its place in
//! the paper and its usual causes.

use super::window::Window;
use super::{Sighting, applies, elections, replication, silence, terms};
use crate::foreign::rules::RuleInfo;

macro_rules! symptoms {
    ($($symptom:ident $id:literal $lesson:literal $paper:literal $mistake:literal $diagnose:path;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Symptom {
            $($symptom,)*
        }

        impl Symptom {
            pub(crate) const ALL: &[Symptom] = &[$(Symptom::$symptom,)*];

            pub fn info(self) -> &'static RuleInfo {
                match self {
                    $(Symptom::$symptom => &RuleInfo { id: $id, paper: $paper, mistake: $mistake, lesson: $lesson },)*
                }
            }

            pub(super) fn diagnose(self, window: &Window) -> Option<Sighting> {
                match self {
                    $(Symptom::$symptom => $diagnose(window),)*
                }
            }
        }
    };
}

symptoms! {
    AppliedOutOfOrder "applied-out-of-order" "06-committed"
    "If commitIndex > lastApplied, increment lastApplied and apply log[lastApplied] (Figure 2, All Servers; §5.3)."
    "Several threads apply, a snapshot sets lastApplied back or is applied between older entries, or the index is a position in the shortened log."
    applies::find_wrong_order;
    AppliedWithoutMajority "applied-without-majority" "06-committed"
    "An entry is committed once a majority has it, and only then applied (Figure 2, Leaders and All Servers; §5.3)."
    "A refusal or a heartbeat is counted as a copy, matchIndex is set from the leader's log, or the majority is one too small."
    applies::find_early_apply;
    AppliedDifferently "applied-differently" "06-committed"
    "A follower takes leaderCommit only from a request that it accepts, and only up to its last new entry (Figure 2, AppendEntries 2 and 5). No two servers apply different entries at one index (Figure 3)."
    "leaderCommit is taken from a heartbeat that is refused or not checked, conflicting entries are kept, or the log isn't persisted."
    applies::find_different_commands;
    DiedInHandler "died-in-handler" "08-repairing-logs"
    "A server answers every request, whatever its role and however short its log is (Figure 2, AppendEntries 1 and 2, RequestVote 1)."
    "An index lies outside the log or before the snapshot, or a pointer or channel isn't set in this role. The panic's stack trace names the line, which may also be in another thread."
    silence::find_interrupted_handler;
    HandlerStuck "handler-stuck" "04-heartbeats"
    "Servers respond to the RPCs of candidates and leaders (Figure 2, Followers)."
    "A path returns without unlocking, the lock is taken twice, or it is held while sending on a channel or waiting for an RPC. If each server is a process, this one may have panicked."
    silence::find_stuck_handler;
    NoStepDown "no-step-down" "07-partitions"
    "If a request or a reply has a term above currentTerm, adopt it and become a follower (Figure 2, All Servers; §5.1)."
    "The reply's term isn't compared, a refusal is always taken for a mismatch, or the heartbeat loop doesn't look at the role again."
    terms::find_stubborn_leader;
    TermNotTold "term-not-told" "07-partitions"
    "A reply carries currentTerm, for the leader to update itself (Figure 2, AppendEntries, Results)."
    "The handler returns before it fills in the reply's term, or copies the request's term into it."
    terms::find_hidden_term;
    NobodyCampaigns "nobody-campaigns" "02-leader-election"
    "A follower or candidate whose election timeout elapses starts an election, and a leader repeats heartbeats (Figure 2, Rules for Servers; §5.2)."
    "The timer isn't started or fires only once, its loop blocks on a lock or a channel, or requests go out one after the other and wait for a server that is cut off."
    silence::find_silent_majority;
    VoterNeverCampaigns "voter-never-campaigns" "09-election-restriction"
    "Only the current leader's AppendEntries and granting a vote put off a follower's election (Figure 2, Followers; §5.2)."
    "A refused RequestVote or a higher term resets the election timer, or the timer isn't restarted when a server steps down."
    elections::find_idle_voter;
    VoteWithheld "vote-withheld" "09-election-restriction"
    "Grant the vote if votedFor is null or the candidate, and the candidate's log is at least as up to date: by last term, and only then by length (Figure 2, RequestVote 2; §5.4.1)."
    "Lengths or commit indexes are compared although the last terms decide, votedFor isn't cleared in a new term, or lastLogIndex or lastLogTerm is filled in wrongly."
    elections::find_withheld_vote;
    NoBackUp "no-back-up" "08-repairing-logs"
    "If AppendEntries fails because the logs differ, decrement nextIndex and retry (Figure 2, Leaders; §5.3)."
    "Refusals of heartbeats are ignored, nextIndex is set back to its old value, the follower's conflict hint doesn't lie before prevLogIndex, or it refuses a request that matches."
    replication::find_repeated_refusals;
    TimerNotReset "timer-not-reset" "04-heartbeats"
    "A follower campaigns only after an election timeout without an AppendEntries from the current leader (Figure 2, Followers; §5.2)."
    "The timer isn't reset when the logs don't match, a timeout that fired earlier is still acted on, or the timeout isn't several times the heartbeat interval."
    elections::find_hasty_candidate;
    CommitStuck "commit-stuck" "06-committed"
    "If a majority has matchIndex ≥ N and log[N].term == currentTerm, set commitIndex = N (Figure 2, Leaders; §5.3)."
    "The leader doesn't count its own copy, waits for all servers, doesn't update matchIndex, or leaves leaderCommit out of its heartbeats."
    replication::find_stuck_commit;
    NeverApplied "never-applied" "06-committed"
    "A follower takes leaderCommit, and every server applies entries while commitIndex > lastApplied (Figure 2, AppendEntries 5 and All Servers)."
    "The applier isn't started or woken, its channel isn't stored, the message isn't marked as a command, or a heartbeat doesn't update commitIndex."
    applies::find_missing_apply;
    SlowCatchUp "slow-catch-up" "08-repairing-logs"
    "Send all entries from nextIndex on, and retry after a refusal (Figure 2, Leaders). A follower can name the conflicting term, so that the leader skips it at once (§5.3)."
    "nextIndex goes back one entry for each refusal, the retry waits for the next heartbeat, or a request carries only one entry."
    replication::find_slow_catch_up;
    HeartbeatFlood "heartbeat-flood" "04-heartbeats"
    "A leader repeats heartbeats in idle periods, often enough to prevent election timeouts (Figure 2, Leaders; §5.6)."
    "The interval has the wrong unit, the loop doesn't sleep, every reply causes a new request, or a loop is started more than once."
    replication::find_flood;
}

impl Symptom {
    pub(super) fn needs_whole_log(self) -> bool {
        !matches!(self, Symptom::AppliedOutOfOrder | Symptom::AppliedDifferently)
    }
}
