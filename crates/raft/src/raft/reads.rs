//! Reads without a log entry: ReadIndex, leases, and reads at followers (D 6.4).
//!
//! A leader may have been deposed without knowing it. Before it answers a read it makes sure that it
//! still leads: it notes its commit index, waits for a round of heartbeats to be answered by a
//! majority, and reads once that index is applied. Reads that come while a round is under way share
//! the next one.

use serde::{Deserialize, Serialize};

use super::message::{Message, ReadIndex, ReadIndexReply};
use super::note::{Note, Rejection};
use super::observation::{Check, Followup, NONE, number};
use super::options::Options;
use super::quorum::Quorum;
use super::rules::Rule;
use super::server::{Effect, FollowerRead, RequestId, Role, Server};
use super::step_context::StepContext;
use super::{Index, Micros, ServerId, Time};

/// The maximum number of open reads at a follower. Beyond it the oldest is dropped, so that reads whose question or
/// answer was lost can't fill the memory.
const MAX_FOLLOWER_READS: usize = 1 << 16;

/// A read that the leader was asked for.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct PendingRead {
    /// The client or follower that requested the read.
    asker: Asker,
    index: Option<Index>,
    round: Option<u64>,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
enum Asker {
    Client(RequestId),
    Follower(ServerId, u64),
}

impl PendingRead {
    /// Whether its round is among those that a majority has answered.
    fn is_confirmed(&self, confirmed_round: u64) -> bool {
        self.round.is_some_and(|round| round <= confirmed_round)
    }

    pub(super) fn request(&self) -> Option<RequestId> {
        match self.asker {
            Asker::Client(request) => Some(request),
            Asker::Follower(..) => None,
        }
    }
}

// The leader's side.
impl Server {
    /// A client wants to read from the leader.
    pub(super) fn read(&mut self, request: RequestId, context: &mut StepContext) {
        self.observe_leadership(&mut context.observer);
        if self.is_leader() {
            self.begin_read(Asker::Client(request), context);
        } else {
            context.reject(request, Rejection::NotLeader { leader: self.leader() });
        }
    }

    /// A follower asks for the index at which it may read.
    pub(super) fn on_read_index(&mut self, from: ServerId, request: ReadIndex, context: &mut StepContext) {
        self.observe_leadership(&mut context.observer);
        if self.is_leader() {
            self.begin_read(Asker::Follower(from, request.read), context);
        }
    }

    fn begin_read(&mut self, asker: Asker, context: &mut StepContext) {
        let needs_round = !self.reads_need_no_round(context.now)
            && self.log.term(self.commit_index) == Some(self.current_term);
        let Role::Leader(leader) = &mut self.role else { return };
        if needs_round && leader.reads.first().is_some_and(|read| read.round > Some(leader.confirmed_round)) {
            context.check(Check::NoRoundUnderWay, false, []);
            // It waits for the next round, so there is no need to go through all the other reads.
            leader.reads.push(PendingRead { asker, index: Some(self.commit_index), round: None });
        } else {
            leader.reads.push(PendingRead { asker, index: None, round: None });
            self.process_reads(context);
        }
    }

    /// Gives waiting reads their index and begins a round for them, unless one is under way.
    pub(super) fn process_reads(&mut self, context: &mut StepContext) {
        let commit = self.commit_index;
        let term = self.log.term(commit);
        let own_commit = term == Some(self.current_term);
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.reads.is_empty() {
            return;
        }
        context.check(
            Check::MayReadInTerm,
            own_commit,
            [commit.0, term.unwrap_or_default().0, self.current_term.0],
        );
        if !own_commit && self.rules.keep(Rule::ReadAfterOwnCommit) {
            context.note(Note::ReadWaits { why: Rule::ReadAfterOwnCommit, index: commit });
            return;
        }
        for read in &mut leader.reads {
            read.index.get_or_insert(commit);
        }
        let under_way = leader.reads.iter().any(|r| r.round.is_some());
        if self.options.lease {
            let until = leader.lease_until.map_or(NONE, |it| it.0);
            context.check(Check::LeaseIsValid, self.holds_lease(context.now), [context.now.0, until]);
        }
        if !under_way && !self.reads_need_no_round(context.now) {
            context.note(Note::ReadWaits { why: self.rule_requiring_round(), index: commit });
            let round = self.begin_round(context.now);
            self.send_round(round, context);
        }
        self.confirm_reads(context);
    }

    fn reads_need_no_round(&self, now: Time) -> bool {
        !self.rules.keep(Rule::ReadConfirmsLeadership) || self.holds_lease(now)
    }

    /// Returns the rule that makes a read wait for a round of heartbeats.
    fn rule_requiring_round(&self) -> Rule {
        match &self.role {
            Role::Leader(leader) if self.options.lease && self.has_no_lease(leader) => {
                Rule::TransferEndsLease
            }
            Role::Leader(leader) if self.options.lease && leader.lease_until.is_some() => {
                Rule::LeaseWithinTimeout
            }
            _ => Rule::ReadConfirmsLeadership,
        }
    }

    /// Begins a new round for all reads that wait for one.
    fn begin_round(&mut self, now: Time) -> u64 {
        let Role::Leader(leader) = &mut self.role else { return 0 };
        leader.round += 1;
        leader.rounds_began.push_back((leader.round, now));
        for read in leader.reads.iter_mut().filter(|r| r.index.is_some()) {
            read.round.get_or_insert(leader.round);
        }
        leader.round
    }

    /// Returns the round number for the next heartbeats: a new one if reads are waiting or a lease needs renewing, or
    /// else 0.
    pub(super) fn heartbeat_round(&mut self, now: Time) -> u64 {
        let Role::Leader(leader) = &self.role else { return 0 };
        let reads_wait = leader.reads.iter().any(|r| r.index.is_some());
        if reads_wait || self.options.lease { self.begin_round(now) } else { 0 }
    }

    /// Records a follower's answer in this term, which acknowledges `round` and all earlier rounds.
    pub(super) fn heard_follower(&mut self, from: ServerId, round: u64, context: &mut StepContext) {
        let own_round = self.rules.keep(Rule::ReadAcksTheirOwnRound);
        let Role::Leader(leader) = &mut self.role else { return };
        let round = if own_round { round.min(leader.round) } else { leader.round };
        let reads_wait = leader.confirmed_round < leader.round && !leader.reads.is_empty();
        if context.observer.is_watching()
            && let Some(awaited) = leader.reads.first().and_then(|read| read.round)
        {
            context.check(Check::CountsForRead, round >= awaited, [round, awaited]);
        }
        if round < leader.round && reads_wait {
            context.note(Note::AnswerIgnored { from, why: Rule::ReadAcksTheirOwnRound });
        }
        if let Some(progress) = leader.progress.get_mut(&from) {
            progress.heard_at = context.now;
            progress.has_answered = true;
            progress.round_acknowledged = progress.round_acknowledged.max(round);
        }
    }

    /// Returns whether `id` has confirmed this leader for the oldest read that waits; `None` if no read waits for that.
    pub fn has_confirmed_read(&self, id: ServerId) -> Option<bool> {
        let Role::Leader(leader) = &self.role else { return None };
        let round = leader.reads.first()?.round?;
        Some(id == self.id || leader.progress.get(&id).is_some_and(|it| it.round_acknowledged >= round))
    }

    /// Returns the index that the leader's oldest read must see; `None` if no read waits, or if it has no index yet.
    pub fn awaited_read_index(&self) -> Option<Index> {
        let Role::Leader(leader) = &self.role else { return None };
        leader.reads.first()?.index
    }

    /// Serves the reads whose round a majority has answered.
    pub(super) fn confirm_reads(&mut self, context: &mut StepContext) {
        self.confirm_rounds();
        if context.observer.is_watching() {
            self.observe_oldest_read(context);
        }
        let unconfirmed = !self.reads_need_no_round(context.now);
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.reads.is_empty() {
            return;
        }
        let confirmed = leader.confirmed_round;
        let waits = |r: &PendingRead| r.index.is_none() || unconfirmed && !r.is_confirmed(confirmed);

        let ready: Vec<PendingRead> = leader.reads.extract_if(.., |r| !waits(r)).collect();
        let more = leader.reads.iter().any(|r| r.index.is_some());
        for read in &ready {
            self.serve(read, context);
        }
        if !ready.is_empty() && more {
            self.process_reads(context);
        }
    }

    #[cold]
    fn observe_oldest_read(&self, context: &mut StepContext) {
        let Role::Leader(leader) = &self.role else { return };
        let Some(read) = leader.reads.first().filter(|read| read.index.is_some()) else { return };
        if read.round.is_some() || !self.holds_lease(context.now) {
            self.observe_confirmation(read.round, read.is_confirmed(leader.confirmed_round), context);
        }
    }

    /// Finds the latest round that a majority has answered; the lease runs from its beginning.
    fn confirm_rounds(&mut self) {
        let Role::Leader(leader) = &self.role else { return };
        if leader.confirmed_round == leader.round {
            return;
        }
        let acknowledged = |id: ServerId| {
            let of = |p: &super::progress::Progress| p.round_acknowledged;
            if id == self.id { leader.round } else { leader.progress.get(&id).map_or(0, of) }
        };
        let confirmed =
            Quorum::new(self.configuration(), self.id, self.rules).reached(acknowledged).unwrap_or(0);
        let lease = self.lease_length();
        let no_lease = self.has_no_lease(leader);
        let Role::Leader(leader) = &mut self.role else { return };
        leader.confirmed_round = leader.confirmed_round.max(confirmed);
        while let Some((_, began)) = leader.rounds_began.pop_front_if(|(round, _)| *round <= confirmed) {
            if !no_lease {
                leader.lease_until = leader.lease_until.max(Some(began + lease));
            }
        }
    }

    fn serve(&self, read: &PendingRead, context: &mut StepContext) {
        let at_once = self.reads_at_once();
        context.observe(Followup::ServedRead(read.index.unwrap_or_default()));
        match read.asker {
            Asker::Client(request) => context.effects.push(Effect::Read { request, at_once }),
            Asker::Follower(to, id) => {
                let index = read.index.unwrap_or_default();
                let reply = ReadIndexReply { term: self.current_term, index, read: id };
                context.send(to, Message::ReadIndexReply(reply));
            }
        }
    }

    /// Whether reads skip waiting for their index to be applied. That only happens with a rule off.
    fn reads_at_once(&self) -> bool {
        !self.rules.keep(Rule::ReadAfterApply)
    }

    /// Returns how long a lease lasts from the start of a round: the minimum election timeout, minus an allowance for
    /// clock drift (D 6.4.1).
    pub fn lease_length(&self) -> Micros {
        let drift = u64::from(self.options.clock_drift).min(1_000_000);
        Micros(self.options.election_timeout.0.0 * (1_000_000 - drift) / (1_000_000 + drift))
    }

    /// Changes the options. A lease ends if the options that it relies on change; the next heartbeats start a new
    /// one.
    pub fn set_options(&mut self, options: Options) {
        let promise = |o: &Options| (o.lease, o.stickiness, o.election_timeout.0, o.clock_drift);
        if promise(&options) != promise(&self.options)
            && let Role::Leader(leader) = &mut self.role
        {
            leader.lease_until = None;
            leader.rounds_began.clear();
        }
        if let Role::Leader(leader) = &mut self.role {
            leader.timeout_shortened |= options.election_timeout.1 < self.options.election_timeout.1;
        }
        self.options = options;
    }

    /// Whether this server leads, and may answer a read without asking anybody.
    pub fn holds_lease(&self, now: Time) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let endless = !self.rules.keep(Rule::LeaseWithinTimeout);
        self.options.lease && leader.lease_until.is_some_and(|until| endless || now < until)
    }
}

// The follower's side.
impl Server {
    /// A client wants to read from this follower: it asks the leader for the index.
    pub(super) fn read_as_follower(&mut self, request: RequestId, context: &mut StepContext) {
        context.check(Check::KnowsLeader, self.leader().is_some(), [number(self.leader())]);
        let leader = match self.leader() {
            Some(leader) if leader == self.id => return self.read(request, context),
            Some(leader) => leader,
            None => return context.reject(request, Rejection::NotLeader { leader: None }),
        };
        let read = self.next_request_number();
        if self.follower_reads.len() >= MAX_FOLLOWER_READS {
            self.follower_reads.pop_first();
        }
        self.follower_reads.insert(read, FollowerRead::Asked(request));
        context.send(leader, Message::ReadIndex(ReadIndex { term: self.current_term, read }));
    }

    /// Drops a follower's reads that the leader hasn't answered, and returns their number. They get no effect any more.
    ///
    /// A follower doesn't repeat a lost question. Call this when the leader changes or after a timeout, and read again.
    pub fn forget_unanswered_reads(&mut self) -> usize {
        let before = self.follower_reads.len();
        self.follower_reads.retain(|_, read| matches!(read, FollowerRead::Waits(..)));
        before - self.follower_reads.len()
    }

    /// Allocates the number for a new ReadIndex or PreVote request.
    pub(super) fn next_request_number(&mut self) -> u64 {
        let number = self.next_question;
        self.next_question = number.wrapping_add(1);
        number
    }

    pub(super) fn on_read_index_reply(&mut self, reply: ReadIndexReply, context: &mut StepContext) {
        let read = self.follower_reads.get(&reply.read);
        context.check(Check::ReadIsOpen, matches!(read, Some(FollowerRead::Asked(_))), []);
        if let Some(FollowerRead::Asked(request)) = read {
            let waits = FollowerRead::Waits(*request, reply.index);
            self.follower_reads.insert(reply.read, waits);
            if reply.index > self.last_applied {
                context.note(Note::ReadWaits { why: Rule::ReadAfterApply, index: reply.index });
            }
            self.serve_follower_reads(context);
        }
    }

    /// Serves the reads whose index is applied.
    pub(super) fn serve_follower_reads(&mut self, context: &mut StepContext) {
        let (applied, at_once) = (self.last_applied, self.reads_at_once());
        self.follower_reads.retain(|_, read| {
            let FollowerRead::Waits(request, index) = read else { return true };
            let is_applied = *index <= applied;
            context.check(Check::ReadIndexIsApplied, is_applied, [index.0, applied.0]);
            if !is_applied && !at_once {
                return true;
            }
            context.effects.push(Effect::Read { request: *request, at_once });
            false
        });
    }
}
