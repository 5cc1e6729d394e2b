//! Lets a viewer watch the checks that a server makes during one `step`, and what the server does after each.
//!
//! A handler works out each condition as usual, and passes the result to `StepContext::check`. That call decides nothing,
//! and does nothing unless somebody watches. The same holds for `StepContext::observe`, which reports a change that has no
//! note. So a reader of the protocol can skip those lines, and this file.

use super::note::Note;
use super::quorum::Quorum;
use super::rules::{Rule, Rules};
use super::server::{Effect, Input, Role, Server};
use super::step_context::StepContext;
use super::{Index, Micros, RandomSource, ServerId, Term, Time};

/// The value of a term or a time that doesn't exist, such as the term of a missing entry.
pub const NONE: u64 = u64::MAX;

/// A question that a server asks itself. Each comment names the values that are recorded with the answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Check {
    /// The message's term and the server's. Recorded only if the message's term is higher.
    TermIsHigher,
    /// The request's term and the server's.
    TermIsCurrent,
    /// The term of a reply or of TimeoutNow, and the server's.
    ReplyIsCurrent,
    MayStand,
    /// The time since a leader was heard, and the minimum election timeout. No values if this server leads, or never heard one.
    NoLeaderNear,
    /// The time since a leader was heard. Recorded only if it passes, and if stickiness would have refused any other candidate.
    IsHandover,
    /// The server that has the vote, or zero.
    VoteIsFree,
    /// The terms of the candidate's last entry and of the server's.
    LastTermIsFresh,
    /// The last indexes of the candidate and of the server.
    LogIsLongEnough,
    VoteIsGranted,
    IsCandidate,
    /// The vote's term and the server's.
    VoteIsOfThisTerm,
    PreVoteIsOfThisRound,
    /// The voter.
    VoteIsNew,
    /// The votes counted and needed.
    HasMajorityOfVotes,
    /// Not recorded at a follower.
    YieldsToLeader,
    /// prevLogIndex and the snapshot's last index. Recorded only if the snapshot covers that entry.
    PreviousIsInSnapshot,
    /// prevLogIndex, prevLogTerm, the server's last index, and its term at prevLogIndex or `NONE`.
    PreviousMatches,
    /// An index, the new entry's term, and the term of the server's entry or `NONE`.
    NoConflict,
    /// The numbers of new entries and of all entries in the message.
    EntriesAreNew,
    /// leaderCommit and commitIndex.
    LeaderCommitIsHigher,
    /// Recorded only if it fails.
    LeadsSender,
    EntriesAreAccepted,
    /// The confirmed index and matchIndex.
    MatchAdvances,
    /// The refused index, matchIndex and nextIndex.
    RefusalIsCurrent,
    /// An index, and the voters that hold it and that are needed.
    MajorityHolds,
    /// An index, its term and the leader's.
    EntryIsOfOwnTerm,
    /// The leader that the server knows, or zero.
    IsLeader,
    NoTransfer,
    /// The number of uncommitted entries, and its limit.
    HasRoom,
    /// An index, the client and its request's number. The host makes this check, when it applies the entry.
    RequestIsNew,
    /// commitIndex, its term and the leader's.
    MayReadInTerm,
    /// Recorded only if it fails.
    NoRoundUnderWay,
    /// The time, and the lease's end or `NONE`.
    LeaseIsValid,
    /// The reply's round and the leader's.
    CountsForRead,
    /// The voters that have confirmed and that are needed.
    LeadershipIsConfirmed,
    /// The leader, or zero.
    KnowsLeader,
    ReadIsOpen,
    /// The read's index and lastApplied.
    ReadIndexIsApplied,
    /// The last indexes of the new snapshot and of the old one.
    HasEntriesToCompact,
    /// The snapshot's last index and commitIndex.
    SnapshotIsAhead,
    /// The chunk's offset and the number of bytes held. No values if a newer snapshot is arriving.
    ChunkIsNext,
    ChunkIsLast,
    /// The snapshot's last index and term, the server's last index, and its term there or `NONE`.
    LogMatchesSnapshot,
    SnapshotIsInstalled,
    /// The numbers of bytes confirmed now and before.
    ChunkIsConfirmed,
    /// The time, and when the leader must step down or `NONE`.
    HearsMajority,
    HeartbeatIsDue,
    /// The target.
    TargetIsVoter,
    /// The target's matchIndex and the leader's last index.
    TargetIsCaughtUp,
    /// The time and the deadline.
    TransferIsInTime,
    /// Recorded only if it passes.
    UndoesChange,
    NoChangeUnderWay,
    /// commitIndex, its term and the leader's.
    MayChangeInTerm,
    /// The server to promote.
    IsLearner,
    /// The lowest matchIndex of the new servers, and the index that they need.
    LearnerIsCaughtUp,
    ChangesSomething,
    /// The number of voters afterwards.
    LeavesAVoter,
    /// The number of voters that come or go.
    ChangesOneVoter,
    /// The time and the deadline.
    ChangeIsInTime,
    /// Recorded only if it passes.
    ChangeIsStuck,
}

/// Something that a server did after a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Followup {
    /// Most changes are reported in a note.
    Noted(Note),
    /// It cast a new vote, or cleared its vote.
    Voted(Option<ServerId>),
    /// It appended a leader's entry.
    Stored(Index, Term),
    /// It replaced one entry and kept the later ones, because a rule is off.
    Replaced(Index, Term),
    /// It put a snapshot in place of the entries up to `index`, or of the whole log.
    PutSnapshot { index: Index, term: Term, keeps_log: bool },
    /// It served a read with this read index.
    ServedRead(Index),
    /// It restarted its election timer with this timeout.
    RestartedTimer(Micros),
}

/// A check as it was made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checked {
    pub check: Check,
    /// The answer to the question, even if the server didn't heed it.
    pub holds: bool,
    pub values: Vec<u64>,
    /// The rule that is off, so that the server didn't heed the answer; `None` if it did.
    pub skipped_by: Option<Rule>,
    /// What the server did between this check and the next, in order.
    pub followups: Vec<Followup>,
}

impl Check {
    /// Returns the rule that is off and so takes this check out, if there is one.
    fn skipped_by(self, rules: Rules) -> Option<Rule> {
        let is_off = |rule| rules.broken().any(|broken| broken == rule);
        // Without `fresh-by-term`, the length decides even if `fresh-by-length` is off as well.
        let is_overridden = |rule| rule == Rule::FreshByLength && is_off(Rule::FreshByTerm);
        let own = RULES_OF_CHECKS.iter().filter(|(check, _)| *check == self);
        own.map(|(_, rule)| *rule).find(|rule| is_off(*rule) && !is_overridden(*rule))
    }
}

const RULES_OF_CHECKS: &[(Check, Rule)] = &[
    (Check::TermIsCurrent, Rule::RefuseStaleTerm),
    (Check::NoLeaderNear, Rule::LeaderStickiness),
    (Check::VoteIsFree, Rule::OneVoteATerm),
    (Check::LastTermIsFresh, Rule::VoteForFreshLog),
    (Check::LastTermIsFresh, Rule::FreshByTerm),
    (Check::LogIsLongEnough, Rule::VoteForFreshLog),
    (Check::LogIsLongEnough, Rule::FreshByLength),
    (Check::VoteIsOfThisTerm, Rule::CountOwnTermVotes),
    (Check::VoteIsNew, Rule::CountAVoteOnce),
    (Check::HasMajorityOfVotes, Rule::MajorityElects),
    (Check::YieldsToLeader, Rule::CandidateYields),
    (Check::PreviousMatches, Rule::LogMatchingCheck),
    (Check::NoConflict, Rule::DeleteConflicts),
    (Check::MatchAdvances, Rule::MatchNeverGoesBack),
    (Check::MajorityHolds, Rule::MajorityCommits),
    (Check::EntryIsOfOwnTerm, Rule::CommitOwnTerm),
    (Check::NoTransfer, Rule::TransferStopsProposals),
    (Check::MayReadInTerm, Rule::ReadAfterOwnCommit),
    (Check::LeaseIsValid, Rule::LeaseWithinTimeout),
    (Check::CountsForRead, Rule::ReadAcksTheirOwnRound),
    (Check::LeadershipIsConfirmed, Rule::ReadConfirmsLeadership),
    (Check::ReadIndexIsApplied, Rule::ReadAfterApply),
    (Check::SnapshotIsAhead, Rule::IgnoreOldSnapshot),
    (Check::HearsMajority, Rule::CheckQuorum),
    (Check::TargetIsCaughtUp, Rule::TransferWhenCaughtUp),
    (Check::NoChangeUnderWay, Rule::OneChangeAtATime),
    (Check::MayChangeInTerm, Rule::ChangeAfterOwnCommit),
    (Check::LearnerIsCaughtUp, Rule::CatchUpFirst),
    (Check::ChangesOneVoter, Rule::OneServerAtATime),
];

/// Collects the checks of one step. It is empty if nobody watches.
#[derive(Default)]
pub(super) struct Observer<'a>(Option<&'a mut Vec<Checked>>);

impl Observer<'_> {
    #[inline(always)]
    pub(super) fn is_watching(&self) -> bool {
        self.0.is_some()
    }

    #[inline(always)]
    pub(super) fn check<const N: usize>(&mut self, check: Check, holds: bool, values: [u64; N]) {
        if let Some(checks) = &mut self.0 {
            // Only this copy needs an address, so the values stay in registers if nobody watches.
            let copy = values;
            record(checks, check, holds, &copy);
        }
    }

    /// Adds a follow-up to the latest check. The follow-up is made only if somebody watches.
    #[inline(always)]
    pub(super) fn follow_up(&mut self, make: impl FnOnce() -> Followup) {
        if let Some(checks) = &mut self.0 {
            record_followup(checks, make());
        }
    }

    /// Adds the note with which these effects end to the latest check, if somebody watches.
    #[inline(always)]
    pub(super) fn follow_last_note(&mut self, effects: &[Effect]) {
        if let Some(checks) = &mut self.0 {
            record_last_note(checks, effects);
        }
    }
}

#[cold]
#[inline(never)]
fn record_last_note(checks: &mut [Checked], effects: &[Effect]) {
    if let Some(Effect::Note(note)) = effects.last() {
        record_followup(checks, Followup::Noted(note.clone()));
    }
}

#[cold]
#[inline(never)]
fn record(checks: &mut Vec<Checked>, check: Check, holds: bool, values: &[u64]) {
    checks.push(Checked { check, holds, values: values.into(), skipped_by: None, followups: Vec::new() });
}

#[cold]
#[inline(never)]
fn record_followup(checks: &mut [Checked], followup: Followup) {
    if let Some(latest) = checks.last_mut() {
        latest.followups.push(followup);
    }
}

impl Server {
    /// Like [`Server::step`], and returns the checks that the server made.
    pub fn step_observed(
        &mut self,
        now: Time,
        chance: &mut dyn RandomSource,
        input: Input,
        effects: &mut Vec<Effect>,
    ) -> Vec<Checked> {
        let mut checks = Vec::new();
        let mut context = StepContext::new(now, chance, effects);
        context.observer = Observer(Some(&mut checks));
        self.handle(input, context);
        for made in &mut checks {
            made.skipped_by = made.check.skipped_by(self.rules);
        }
        checks
    }
}

/// Returns a server's number, or zero.
pub(super) fn number(id: Option<ServerId>) -> u64 {
    id.map_or(0, |id| id.0.into())
}

// The checks whose values take work that the protocol itself doesn't need.
impl Server {
    /// Records whether a majority holds a further entry. `held` is the highest index that the leader found on a majority.
    #[inline(always)]
    pub(super) fn observe_majority(&self, held: Index, context: &mut StepContext) {
        if context.observer.is_watching()
            && self.commit_index < self.log.last_index()
            && let Role::Leader(leader) = &self.role
        {
            let index = held.max(self.commit_index.next());
            let [got, needed] = self.count_voters(&|id| self.held_by(leader, id) >= index);
            context.check(
                Check::MajorityHolds,
                held > self.commit_index && got >= needed,
                [index.0, got, needed],
            );
        }
    }

    /// Records whether a majority has confirmed the leader for a read that waits for `round`.
    pub(super) fn observe_confirmation(
        &self,
        round: Option<u64>,
        is_confirmed: bool,
        context: &mut StepContext,
    ) {
        let has_answered =
            |id| self.progress(id).zip(round).is_some_and(|(it, round)| it.round_acknowledged >= round);
        context.check(
            Check::LeadershipIsConfirmed,
            is_confirmed,
            self.count_voters(&|id| id == self.id || has_answered(id)),
        );
    }

    /// Records whether the server leads.
    #[inline(always)]
    pub(super) fn observe_leadership(&self, observer: &mut Observer) {
        if observer.is_watching() {
            observer.check(Check::IsLeader, self.is_leader(), [number(self.leader())]);
        }
    }

    /// Records whether the server is free of a leader, for stickiness.
    pub(super) fn observe_stickiness(&self, is_near: bool, context: &mut StepContext) {
        match self.heard_leader_at.filter(|_| !self.is_leader()) {
            Some(heard) => context.check(
                Check::NoLeaderNear,
                !is_near,
                [(context.now - heard).0, self.options.election_timeout.0.0],
            ),
            None => context.check(Check::NoLeaderNear, !is_near, []),
        }
    }

    /// Records that only a handover gets a candidate past stickiness, if that is so.
    pub(super) fn observe_handover(&self, is_handover: bool, context: &mut StepContext) {
        if is_handover
            && context.observer.is_watching()
            && self.refuses_votes_until().is_some_and(|until| context.now < until)
            && let Some(heard) = self.heard_leader_at
        {
            context.check(Check::IsHandover, true, [(context.now - heard).0]);
        }
    }

    /// Returns the numbers of voters that are counted and needed.
    #[inline(never)]
    fn count_voters(&self, is_counted: &dyn Fn(ServerId) -> bool) -> [u64; 2] {
        let mut servers = self.followers();
        servers.push(self.id);
        servers.retain(|id| is_counted(*id));
        let (got, needed) = Quorum::new(self.configuration(), self.id, self.rules).votes(&servers);
        [got as u64, needed as u64]
    }

    /// Returns until when stickiness makes this server refuse its vote, on its own clock; `None` if it has heard no leader.
    pub fn refuses_votes_until(&self) -> Option<Time> {
        let is_sticky = self.options.stickiness && Check::NoLeaderNear.skipped_by(self.rules).is_none();
        Some(
            self.heard_leader_at.filter(|_| is_sticky && !self.is_leader())?
                + self.options.election_timeout.0,
        )
    }
}
