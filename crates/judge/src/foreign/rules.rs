//! The rules that messages can prove broken: each with its place in the paper, its usual cause and its lesson.
//!
//! # Innocent explanations
//!
//! A fault isn't reported in these cases. A *ghost* is a thread of a crashed server that is still sending, which
//! happens in the labs' tester.
//!
//! - `two-votes`, `vote-forgotten`: One of the two votes is a pre-vote. Or a vote goes to a candidate that already
//!   leads that term, so the vote can't change the result.
//! - `two-leaders`: One sender is a ghost.
//! - `term-went-back`, `term-forgotten`: The reply's term field may not hold the server's term: it is 0, or it echoes
//!   the request's term, or the reply refuses an AppendEntries (some solutions then put the conflicting entry's term
//!   into that field).
//! - `stale-term-accepted`: The server's term rose while the handler ran.
//! - `vote-for-stale-log`: The voter got the entry from the leader of the election's own term, so the election was
//!   already decided. Or another handler of the voter is still running, and may have removed the entry.
//! - `false-last-entry`: The entry may be in a snapshot.
//! - `accepted-mismatch`: The previous entry may be in a snapshot, or the request is marked as a heartbeat by its own
//!   RPC or flag.
//! - `entry-dropped`, `log-forgotten`: A refusal of an AppendEntries may have another cause: a second handler of that
//!   server was running at the same time, a later AppendEntries had arrived first, the server's term differs from the
//!   request's term, or the server may have compacted the entry.
//! - `commit-without-majority`: An earlier leader may have committed the entry.
//! - `commit-of-old-term`: All servers have the entry.
//! - `leader-log-changed`: The sender is a ghost.
//! - `log-matching`: One of the commands is empty.
//!
//! Some faults rest on an assumption, which the report names: a server refuses only for the reasons in Figure 2, it
//! doesn't store entries that it refuses, and a candidate votes for itself.

/// The description of a rule.
#[derive(Debug)]
pub struct RuleInfo {
    pub id: &'static str,
    /// What the paper says, and where.
    pub paper: &'static str,
    /// The mistake that usually causes it.
    pub mistake: &'static str,
    /// The folder of its lesson.
    pub lesson: &'static str,
}

macro_rules! rules {
    ($($rule:ident $id:literal $lesson:literal $paper:literal $mistake:literal;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Rule {
            $($rule,)*
        }

        /// All rules; a rule is at its own number.
        pub(super) const RULES: &[RuleInfo] =
            &[$(RuleInfo { id: $id, paper: $paper, mistake: $mistake, lesson: $lesson },)*];
    };
}

rules! {
    TwoVotes "two-votes" "02-leader-election"
    "A server votes for at most one candidate in a term, and a candidate votes for itself (Figure 2, RequestVote 2; §5.2)."
    "votedFor is cleared although the term stays the same, or a voter doesn't adopt the candidate's term.";
    VoteForgotten "vote-forgotten" "11-crash-and-disk"
    "votedFor is saved before a server answers (Figure 2, Persistent state)."
    "Granting a vote or starting an election isn't persisted, or the start overwrites what it has read.";
    LeaderWithoutMajority "leader-without-majority" "02-leader-election"
    "A candidate becomes leader with the votes of a majority in its term (Figure 2, Candidates; §5.2)."
    "Replies from an earlier election are counted, or a request is built from currentTerm after the leader has stepped down.";
    TwoLeaders "two-leaders" "02-leader-election"
    "At most one leader is elected in a term (Figure 3, Election Safety)."
    "A vote is given twice, or a request is built from currentTerm after the leader has stepped down.";
    TermWentBack "term-went-back" "02-leader-election"
    "currentTerm never decreases, and a server adopts any higher term that it sees (Figure 2, State and All Servers)."
    "The term of an old request or reply is copied without comparing it, or a higher term is accepted but not adopted.";
    TermForgotten "term-forgotten" "11-crash-and-disk"
    "currentTerm is saved before a server answers (Figure 2, Persistent state)."
    "One of the places that change currentTerm doesn't persist it, such as the start of an election.";
    StaleTermAccepted "stale-term-accepted" "07-partitions"
    "Reply false if term < currentTerm (Figure 2, AppendEntries 1 and RequestVote 1; §5.1)."
    "The check is missing or doesn't return, or a higher term was accepted but not adopted.";
    VoteForStaleLog "vote-for-stale-log" "09-election-restriction"
    "A server votes only for a candidate whose log is at least as up to date as its own (Figure 2, RequestVote 2; §5.4.1)."
    "Lengths are compared before last terms, or the voter has lost the entry since it confirmed it.";
    FalseLastEntry "false-last-entry" "09-election-restriction"
    "lastLogIndex and lastLogTerm describe the candidate's last entry (Figure 2, RequestVote; §5.4.1)."
    "lastLogIndex is off by one, lastLogTerm is currentTerm, or a leader keeps appending after it has adopted a higher term.";
    CampaignInUsedTerm "campaign-in-used-term" "02-leader-election"
    "A candidate increments its term before it asks for votes (Figure 2, Candidates; §5.2)."
    "lastLogTerm is filled from currentTerm, or the request is built later, from a log that has changed since the election began.";
    AcceptedMismatch "accepted-mismatch" "08-repairing-logs"
    "Reply false if the log has no entry at prevLogIndex with prevLogTerm (Figure 2, AppendEntries 2; §5.3)."
    "Heartbeats skip the check, or it is skipped when the log is empty or too short.";
    EntryDropped "entry-dropped" "08-repairing-logs"
    "A follower stores what it confirms, and deletes entries only from a conflict on (Figure 2, AppendEntries 3 and 4; §5.3)."
    "The log is cut after prevLogIndex without looking for a conflict, so a late request removes newer entries. If a RequestVote shows it, the log may be fine, and lastLogIndex or lastLogTerm filled in wrongly.";
    LogForgotten "log-forgotten" "11-crash-and-disk"
    "The log is saved before a server answers (Figure 2, Persistent state)."
    "New entries aren't persisted before the reply, or the start doesn't restore all of the log or the snapshot's position. If a RequestVote shows it, lastLogIndex or lastLogTerm may just be filled in wrongly.";
    CommitWithoutMajority "commit-without-majority" "06-committed"
    "An entry is committed once a majority has confirmed it (Figure 2, Leaders; §5.3)."
    "matchIndex is set from the leader's log or nextIndex instead of prevLogIndex + len(entries), or is kept from an earlier term.";
    CommitOfOldTerm "commit-of-old-term" "10-figure-8"
    "A leader commits by counting copies only entries of its own term (Figure 2, Leaders; §5.4.2, Figure 8)."
    "The test log[N].term == currentTerm is missing.";
    LeaderLogChanged "leader-log-changed" "05-replication"
    "A leader only appends to its log, and only entries of its own term (Figure 3, Leader Append-Only)."
    "A request is built after the leader has stepped down, its entries share memory with the log, or prevLogTerm is from another index.";
    LogMatching "log-matching" "05-replication"
    "Entries with the same index and term have the same command, and the same entries before them (Figure 3, Log Matching)."
    "Entries are stored or sent at the wrong index, or the request's entries share memory with the log.";
    CommittedEntryLost "committed-entry-lost" "09-election-restriction"
    "The leaders of later terms have all committed entries (Figure 3, Leader Completeness)."
    "The election restriction is wrong, or a server has lost entries that it confirmed.";
}

impl Rule {
    pub fn info(self) -> &'static RuleInfo {
        &RULES[self as usize]
    }

    /// Whether it is what a wrong reading of the author's indexes would seem to break.
    pub(super) fn is_about_positions(self) -> bool {
        matches!(self, Rule::AcceptedMismatch | Rule::FalseLastEntry | Rule::LogMatching)
    }
}
