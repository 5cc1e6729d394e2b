//! The rules of the protocol: each with its id, what it says, its source and what breaks without it.
//!
//! Every rule is a guard that is checked at one place in the core. Switching a rule off skips its check, its wait or
//! its action.

use serde::{Deserialize, Serialize};

/// The description of one rule.
#[derive(Debug)]
pub struct RuleInfo {
    /// The rule.
    pub rule: Rule,
    /// Its name in scripts and on the screen.
    pub id: &'static str,
    /// What it says.
    pub text: &'static str,
    /// Where it comes from: F2 is Figure 2, § the paper, D the dissertation; or a file of etcd-io/raft.
    pub source: &'static str,
    /// What goes wrong without it: an invariant, *stuck* or *disrupted*; `None` for a rule that cannot be switched
    /// off.
    pub breaks: Option<&'static str>,
    /// Projects that had this very bug; empty if none is known.
    pub shipped: &'static str,
}

/// Generates the enum and [`RULES`] from a table. Each row has: name, id; text; source, what breaks, who shipped the
/// bug.
macro_rules! rules {
    ($($rule:ident $id:literal $text:literal $source:literal, $breaks:expr, $shipped:literal;)*) => {
        /// A rule of the protocol, named by its id in scripts, notes and on the screen.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Rule {
            $(#[doc = concat!("`", $id, "`: ", $text, " (", $source, ").")] $rule,)*
        }

        /// All rules, in reading order; a rule is at its own number.
        pub const RULES: &[RuleInfo] = &[$(RuleInfo {
            rule: Rule::$rule,
            id: $id,
            text: $text,
            source: $source,
            breaks: $breaks,
            shipped: $shipped,
        },)*];

        /// The rules with their ids. A program that needs no more of them is spared their texts.
        const IDS: &[(Rule, &str)] = &[$((Rule::$rule, $id),)*];
    };
}

rules! {
    // Terms and voting.
    AdoptHigherTerm "adopt-higher-term"
    "a server adopts any higher term that it sees in a request or reply, except in a PreVote, a granted \
     PreVote reply, or a vote request refused by leader-stickiness (which it answers in its own term)"
    "F2, D 4.2.3, 9.6", None, "";
    StepDown "step-down"
    "a leader or candidate that sees a higher term becomes a follower"
    "F2", Some("election-safety"), "";
    RefuseStaleTerm "refuse-stale-term"
    "a request from an older term is refused"
    "F2", Some("leader-completeness"), "";
    PersistTerm "persist-term"
    "a server saves its current term to disk before it sends any message in that term"
    "F2", Some("election-safety"), "";
    PersistVote "persist-vote"
    "a server saves its vote to disk before it tells anyone about it"
    "F2", Some("election-safety"), "PySyncObj 84";
    OneVoteATerm "one-vote-a-term"
    "a server grants at most one vote in a term, first come first served"
    "F2 §5.2", Some("election-safety"), "kerala 18";
    KeepVote "keep-vote"
    "neither stepping down nor a message of the same term clears the vote"
    "F2", Some("election-safety"), "akka-raft 56, xraft 29, camunda 5356";
    VoteForFreshLog "vote-for-fresh-log"
    "a server refuses to vote for a candidate whose log is less up to date than its own"
    "§5.4.1", Some("leader-completeness"), "akka-raft 51";
    FreshByTerm "fresh-by-term"
    "the log whose last entry has the higher term is more up to date, even if it is shorter"
    "§5.4.1", Some("leader-completeness"), "";
    FreshByLength "fresh-by-length"
    "if two logs end in the same term, the longer one is more up to date"
    "§5.4.1", Some("leader-completeness"), "";
    MajorityElects "majority-elects"
    "a candidate becomes leader once a majority (more than half) of the voters has voted for it"
    "§5.2", Some("election-safety"), "";
    CountAVoteOnce "count-a-vote-once"
    "a voter counts once, however often its reply arrives"
    "§5.2", Some("election-safety"), "akka-raft 45, xraft 27";
    CountOwnTermVotes "count-own-term-votes"
    "a vote given in an older term does not count"
    "§5.1", Some("election-safety"), "little-raft 44";
    RandomTimeout "random-timeout"
    "each election timeout is chosen at random from its range"
    "§5.2", Some("stuck"), "openraft 1838";
    ResetTimerWhenDue "reset-timer-when-due"
    "a message restarts a follower's election timer only if it is from the current leader, or is a vote request that \
     the server grants"
    "F2", Some("stuck"), "";
    CandidateYields "candidate-yields"
    "a candidate that hears from a leader of its term follows it"
    "F2", Some("stuck"), "";
    PreVote "pre-vote"
    "before it raises its term, a server asks whether it could win the election"
    "D 9.6", Some("disrupted"), "etcd at Cloudflare, 2020-11-02";
    RefusalCarriesTerm "refusal-carries-term"
    "a server that refuses a pre-vote sends its own term, and the candidate adopts it if it is higher"
    "etcd raft.go", Some("stuck"), "etcd 8243, 8501";
    LeaderStickiness "leader-stickiness"
    "a server refuses a vote request and ignores its term if it is the leader, or has heard from one or \
     restarted within the minimum election timeout; the first start and leadership transfers are exempt"
    "§6, D 4.2.3", Some("disrupted"), "logcabin 56";
    CheckQuorum "check-quorum"
    "a leader steps down if it has not heard from a majority for an election timeout"
    "D 6.2", Some("stuck"), "openraft 2080";
    NewDiskNewServer "new-disk-new-server"
    "a server that lost its disk does not come back under its old id"
    "D 3.8", Some("election-safety"), "rethinkdb 5289 (Jepsen, 2016)";

    // Replication and commitment.
    LeaderAppendOnly "leader-append-only"
    "a leader never overwrites or deletes its own entries"
    "Figure 3", Some("leader-append-only"), "";
    LogMatchingCheck "log-matching-check"
    "a follower accepts entries only if its log has the preceding entry, with the same index and term"
    "F2", Some("state-machine-safety"), "";
    DeleteConflicts "delete-conflicts"
    "a follower deletes an entry that conflicts with a new one"
    "F2", Some("state-machine-safety"), "cockroach 36353";
    DeleteTheWholeTail "delete-the-whole-tail"
    "when a follower deletes a conflicting entry, it also deletes all later entries"
    "F2", Some("log-matching"), "cockroach 63302";
    KeepMatching "keep-matching"
    "a follower keeps entries that do not conflict, even if they come after the new ones"
    "F2", Some("leader-completeness"), "akka-raft 66";
    PersistEntries "persist-entries"
    "a follower saves entries to disk before it acknowledges them"
    "F2", Some("leader-completeness"), "PySyncObj 84, yugabyte-db 32875";
    AcknowledgeWhatWasChecked "acknowledge-what-was-checked"
    "a follower acknowledges only up to the last entry in the message, even if its log is longer"
    "F2", Some("leader-completeness"), "ravendb 9330";
    BackUpNextIndex "back-up-next-index"
    "after a refusal the leader lowers nextIndex, skipping a whole conflicting term at once"
    "§5.3", Some("stuck"), "openraft 6d53aa12";
    MatchWhatWasAcknowledged "match-what-was-acknowledged"
    "matchIndex comes from an acknowledgement, not from what was sent"
    "F2", Some("leader-completeness"), "d-engine 446";
    MatchNeverGoesBack "match-never-goes-back"
    "a late reply does not lower matchIndex"
    "F2", Some("stuck"), "raftos 25";
    MajorityCommits "majority-commits"
    "an entry is committed only when a majority of voters has it; the leader's own copy counts once it is on \
     disk"
    "F2", Some("leader-completeness"), "etcd 14370";
    CommitOwnTerm "commit-own-term"
    "a leader commits an entry by counting replicas only if the entry is from its current term"
    "§5.4.2 Figure 8", Some("leader-completeness"), "PySyncObj 169, canonical/raft 220";
    CommitUpToNew "commit-up-to-new"
    "a follower commits only up to the last entry that the leader's message has shown to match"
    "F2", Some("state-machine-safety"), "copycat 265, rabbitmq/ra 508, scylladb 9965";
    ApplyInOrder "apply-in-order"
    "each entry is applied exactly once, in log order, after it is committed"
    "F2", Some("state-machine-safety"), "";
    NoOpFirst "no-op-first"
    "a new leader begins its term with a no-op"
    "§8, D 6.4", Some("stuck"), "";

    // Membership.
    NewestConfiguration "newest-configuration"
    "a server uses the latest configuration in its log, committed or not"
    "§6, D 4.1", Some("leader-completeness"), "etcd 7280, 11284";
    ConfigurationGoesBack "configuration-goes-back"
    "when a configuration entry is deleted, the previous configuration applies again"
    "D 4.1", Some("election-safety"), "rafter 34";
    OneServerAtATime "one-server-at-a-time"
    "without joint consensus a change adds or removes one voter"
    "D 4.1", Some("leader-completeness"), "";
    OneChangeAtATime "one-change-at-a-time"
    "no change begins before the previous one is committed"
    "D 4.1", Some("leader-completeness"), "valkey 3926";
    ChangeAfterOwnCommit "change-after-own-commit"
    "a leader starts no membership change until it has committed an entry of its own term"
    "raft-dev 2015-07-10", Some("leader-completeness"), "the dissertation itself (2014)";
    JointMajorities "joint-majorities"
    "in a joint configuration, elections and commits need a majority of both the old and the new voters"
    "§6, D 4.3", Some("leader-completeness"), "openraft 6c0ccaf3";
    CatchUpFirst "catch-up-first"
    "a new server becomes a voter once its log has nearly caught up"
    "D 4.2.1", Some("stuck"), "redpanda 5542";
    LearnersDoNotCount "learners-do-not-count"
    "a learner does not count towards a majority and starts no election, unless its demotion may be uncommitted; \
     it still answers vote requests, because it may have been promoted without knowing it"
    "D 4.2.1", Some("leader-completeness"), "openraft beb0302b, etcd 10998";
    RemovedLeaderDoesNotCount "removed-leader-does-not-count"
    "a leader outside the new configuration does not count itself"
    "D 4.2.2", Some("leader-completeness"), "camunda 15232, RedisLabs/raft 13";
    RemovedLeaderLeaves "removed-leader-leaves"
    "a leader steps down once a configuration in which it is not a voter is committed"
    "D 4.2.2", Some("stuck"), "logcabin 205";

    // Snapshots, reads, clients, transfer.
    CompactAppliedOnly "compact-applied-only"
    "a snapshot covers only applied entries, and is labelled with the index of the last one"
    "§7", Some("state-machine-safety"), "d-engine 418";
    StateWithItsIndex "state-with-its-index"
    "a snapshot's state and its last index are saved together"
    "§7", Some("state-machine-safety"), "etcd 13766";
    KeepLogBehindSnapshot "keep-log-behind-snapshot"
    "if a received snapshot's last entry matches the follower's log, the follower keeps the entries after it"
    "Figure 13", Some("leader-completeness"), "";
    DropLogAgainstSnapshot "drop-log-against-snapshot"
    "if a received snapshot's last entry does not match the follower's log, the follower discards its log"
    "Figure 13", Some("stuck (snapshots without end)"), "hashicorp 697, openraft 559";
    IgnoreOldSnapshot "ignore-old-snapshot"
    "a snapshot older than the commit index is not installed"
    "§7", Some("state-machine-safety"), "";
    SnapshotCoversItsPrefix "snapshot-covers-its-prefix"
    "if prevLogIndex is covered by the follower's snapshot, that entry counts as matching"
    "§7", Some("leader-completeness"), "openraft 511";
    SnapshotCarriesSessions "snapshot-carries-sessions"
    "a snapshot includes the client sessions and the configuration"
    "D 5.1, 6.3", Some("linearizability"), "";
    ReadConfirmsLeadership "read-confirms-leadership"
    "a ReadIndex read waits until a majority has answered heartbeats that were sent after the read arrived"
    "D 6.4", Some("linearizability"), "etcd and Consul, 2014 (Jepsen)";
    ReadAcksTheirOwnRound "read-acks-their-own-round"
    "answers to earlier rounds of heartbeats do not confirm a read"
    "D 6.4", Some("linearizability"), "etcd-io/raft 397";
    ReadAfterOwnCommit "read-after-own-commit"
    "reads wait until the leader has committed an entry of its own term"
    "D 6.4", Some("linearizability"), "etcd 7331, redisraft 22";
    ReadAfterApply "read-after-apply"
    "a read waits until its index is applied"
    "D 6.4", Some("linearizability"), "";
    LeaseWithinTimeout "lease-within-timeout"
    "a lease ends before any other server can be elected, allowing for clock drift"
    "D 6.4.1", Some("linearizability"), "etcd 6005, sofa-jraft 34";
    TransferEndsLease "transfer-ends-lease"
    "a leader gives up its lease when it starts a leadership transfer"
    "D 3.10, 6.4.1", Some("linearizability"), "raft-rs 234";
    SessionOnce "session-once"
    "a request is applied only once; a retry gets the saved answer"
    "§8, D 6.3", Some("linearizability"), "khepri 250, etcd 18424";
    UnknownIsNotFailed "unknown-is-not-failed"
    "a client that got no answer must not assume that its request failed"
    "D 6.3", Some("linearizability"), "";
    LogTime "log-time"
    "keys and sessions expire by the timestamps in the log, not by a server's own clock"
    "a state machine is deterministic", Some("state-machine-safety"), "";
    TransferWhenCaughtUp "transfer-when-caught-up"
    "the leader sends TimeoutNow only to a server that has all its entries"
    "D 3.10", Some("stuck"), "";
    TransferStopsProposals "transfer-stops-proposals"
    "during a leadership transfer the leader accepts no new requests, for at most one election timeout"
    "D 3.10", Some("stuck"), "";
}

impl Rule {
    /// Returns what is known of it.
    pub fn info(self) -> &'static RuleInfo {
        &RULES[self as usize]
    }

    /// Returns its name in scripts and on the screen.
    pub fn id(self) -> &'static str {
        IDS[self as usize].1
    }

    /// Returns the rule of that name.
    pub fn named(id: &str) -> Option<Rule> {
        IDS.iter().find(|(_, known)| *known == id).map(|(rule, _)| *rule)
    }
}

/// Which rules are in force. At first all are; a run with one off is *modified Raft*.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Rules {
    /// A bit set with one bit for each rule that is off.
    broken: u128,
}

impl Rules {
    /// Whether the rule is obeyed.
    pub fn keep(self, rule: Rule) -> bool {
        self.broken & (1 << rule as u32) == 0
    }

    /// Whether any is switched off.
    pub fn are_modified(self) -> bool {
        self.broken != 0
    }

    /// Returns the same with this rule switched off.
    pub fn without(mut self, rule: Rule) -> Rules {
        self.break_rule(rule);
        self
    }

    /// Switches a rule off.
    pub fn break_rule(&mut self, rule: Rule) {
        self.broken |= 1 << rule as u32;
    }

    /// Switches it on again.
    pub fn mend(&mut self, rule: Rule) {
        self.broken &= !(1 << rule as u32);
    }

    /// Returns the rules that are off, in reading order.
    pub fn broken(self) -> impl Iterator<Item = Rule> {
        IDS.iter().map(|(rule, _)| *rule).filter(move |rule| !self.keep(*rule))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::options::{BackUp, Changes, Options};

    #[test]
    fn rules_and_options_keep_the_bytes_that_real_servers_have_stored() {
        let options = Options { changes: Changes::Book, back_up: BackUp::Entry, ..Options::default() };
        let stored = [240, 147, 9, 224, 167, 18, 208, 134, 3, 0, 0, 0, 1, 0, 0, 16, 1, 232, 7, 0, 0, 0, 2];
        let rules = Rules::default().without(Rule::StepDown);
        assert_eq!(postcard::to_vec(&(options, rules)).unwrap(), stored);
        assert_eq!(postcard::from_bytes(&stored), Ok((Options::default(), rules)));
    }

    #[test]
    fn rules_are_found_by_number_and_by_id() {
        for (number, info) in RULES.iter().enumerate() {
            assert_eq!(info.rule as usize, number);
            assert_eq!(Rule::named(info.id), Some(info.rule));
        }
    }
}
