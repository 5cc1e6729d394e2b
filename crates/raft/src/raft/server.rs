//! A server: its state as in Figure 2, and `step`, which has the rules for all servers.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::configuration::Configuration;
use super::disk::Writing;
pub use super::effect::{Durable, Effect, Input, RequestId, Snapshot, SnapshotWrite, Write, WriteId};
use super::log::Log;
use super::message::Message;
use super::note::{CommittedBy, GivenUp, Note, Rejection, SteppedDown};
use super::observation::{Check, Followup};
use super::options::Options;
use super::progress::Leader;
use super::rules::{Rule, Rules};
use super::snapshot::Incoming;
use super::step_context::StepContext;
use super::{Index, Micros, RandomSource, ServerId, Term, Time};

/// One server.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Server {
    /// Its id.
    pub id: ServerId,
    /// The latest term it has seen (persistent).
    pub current_term: Term,
    /// The candidate that got its vote in the current term (persistent).
    pub voted_for: Option<ServerId>,
    /// Its log (persistent).
    pub log: Log,
    /// The snapshot before its log (persistent).
    pub snapshot: Option<Arc<Snapshot>>,
    /// The highest index known to be committed.
    pub commit_index: Index,
    /// The highest index handed to the state machine.
    pub last_applied: Index,
    /// Follower, candidate or leader, with the state that only this role has.
    pub role: Role,
    /// Its settings.
    pub options: Options,
    /// The rules it obeys.
    pub rules: Rules,
    /// When its election timer fires, on its own clock.
    pub election_deadline: Time,
    /// The random duration that the election timer was set to.
    pub election_timeout: Micros,
    /// When it last heard a leader, or was restarted: for stickiness.
    pub(super) heard_leader_at: Option<Time>,
    /// The newest configuration in its log and its index.
    pub(super) configuration: (Index, Arc<Configuration>),
    /// The last index up to which the disk is known to match the log.
    pub(super) stable: Index,
    /// The disk writes that have not finished yet, oldest first.
    pub(super) writing: VecDeque<Writing>,
    pub(super) next_write: WriteId,
    /// The snapshot that is being received, if any.
    pub(super) incoming: Option<Incoming>,
    pub(super) follower_reads: BTreeMap<u64, FollowerRead>,
    /// The number of its next ReadIndex or PreVote, used to recognise late answers.
    pub(super) next_question: u64,
    /// The number of its latest PreVote.
    pub(super) pre_vote: u64,
}

/// A server's role, with the state that exists only in it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Role {
    /// Answers candidates and leaders.
    Follower {
        /// The leader that it follows, once it heard of it.
        leader: Option<ServerId>,
    },
    /// Asks whether an election could be won (D 9.6).
    PreCandidate {
        /// Who would vote for it, itself included.
        votes: Vec<ServerId>,
    },
    /// Asks for votes.
    Candidate {
        /// Who voted for it, in the order in which the votes were counted.
        votes: Vec<ServerId>,
    },
    /// Handles all client requests.
    Leader(Box<Leader>),
}

/// The state of a read that a follower serves.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) enum FollowerRead {
    /// The leader was asked.
    Asked(RequestId),
    /// The leader named the index that must be applied first.
    Waits(RequestId, Index),
}

impl Server {
    /// Creates a server from what its disk holds.
    ///
    /// Set `restarted` if the server has run before. With stickiness, it then refuses votes for the minimum election
    /// timeout, because a leader's lease may rely on a heartbeat that the server acknowledged just before it stopped.
    ///
    /// There is no [`Effect::Restore`] for `durable.snapshot`: the caller loads it into the state machine.
    pub fn new(
        id: ServerId,
        durable: &Durable,
        options: Options,
        rules: Rules,
        restarted: bool,
        now: Time,
        chance: &mut dyn RandomSource,
    ) -> Server {
        let Durable { current_term, voted_for, log, snapshot } = durable.clone();
        let (index, configuration) = log.configuration_at(log.last_index());
        let configuration = (index, configuration.clone());
        let mut server = Server {
            id,
            current_term,
            voted_for,
            commit_index: log.prefix.index,
            last_applied: log.prefix.index,
            stable: log.last_index(),
            log,
            snapshot,
            role: Role::Follower { leader: None },
            options,
            rules,
            election_deadline: now,
            election_timeout: Micros(0),
            heard_leader_at: restarted.then_some(now),
            configuration,
            writing: VecDeque::new(),
            next_write: WriteId(1),
            incoming: None,
            follower_reads: BTreeMap::new(),
            next_question: first_request_number(now, chance),
            pre_vote: 0,
        };
        server.reset_election_timer(now, chance);
        server
    }

    /// Handles an input and appends the resulting effects to `effects`, in order.
    pub fn step(
        &mut self,
        now: Time,
        chance: &mut dyn RandomSource,
        input: Input,
        effects: &mut Vec<Effect>,
    ) {
        self.handle(input, StepContext::new(now, chance, effects));
    }

    /// Handles several commands in one step. Each is appended or rejected like an [`Input::Propose`], but they share
    /// one write, and travel to the followers together (D 10.2.2).
    pub fn propose_all(
        &mut self,
        now: Time,
        chance: &mut dyn RandomSource,
        proposals: impl IntoIterator<Item = (RequestId, Arc<[u8]>)>,
        effects: &mut Vec<Effect>,
    ) {
        let mut context = StepContext::new(now, chance, effects);
        let mut has_appended = false;
        for (request, command) in proposals {
            has_appended |= self.propose(request, command, &mut context);
        }
        if has_appended {
            self.replicate_to_all(&mut context);
        }
        self.finish_step(&mut context);
    }

    #[inline(always)]
    pub(super) fn handle(&mut self, input: Input, mut context: StepContext) {
        match input {
            Input::Due => self.on_deadline(&mut context),
            Input::ElectionTimeout => self.on_election_timeout(&mut context),
            Input::HeartbeatTimeout => self.on_heartbeat_timeout(&mut context),
            Input::Receive { from, message } => self.receive(from, message, &mut context),
            Input::Propose { request, command } => {
                if self.propose(request, command, &mut context) {
                    self.replicate_to_all(&mut context);
                }
            }
            Input::Read { request, as_follower: false } => self.read(request, &mut context),
            Input::Read { request, as_follower: true } => self.read_as_follower(request, &mut context),
            Input::Change(change) => self.change(change, &mut context),
            Input::Transfer { to } => self.transfer(to, &mut context),
            Input::Compact { index, data } => self.compact(index, data, false, &mut context),
            Input::CompactRoutinely { index, data } => self.compact(index, data, true, &mut context),
            Input::Synced(write) => self.synced(write, &mut context),
        }
        self.finish_step(&mut context);
    }

    #[inline]
    fn finish_step(&mut self, context: &mut StepContext) {
        if !self.rules.keep(Rule::ApplyInOrder) {
            self.apply_up_to(self.log.last_index(), context);
        }
        self.persist(context);
    }

    /// Returns when the host must next pass `Input::Due`, on the server's clock; `None` if no timer is set.
    pub fn next_deadline(&self) -> Option<Time> {
        match &self.role {
            Role::Leader(leader) => Some(self.leader_deadline(leader)),
            _ if self.reason_to_skip_election().is_some() => None,
            _ => Some(self.election_deadline),
        }
    }

    /// Returns the configuration in force: the newest in its log, committed or not (D 4.1).
    pub fn configuration(&self) -> &Configuration {
        if self.rules.keep(Rule::NewestConfiguration) {
            &self.configuration.1
        } else {
            self.log.configuration_at(self.commit_index).1
        }
    }

    /// Returns the index of that configuration.
    pub fn configuration_index(&self) -> Index {
        self.configuration.0
    }

    /// Returns the leader that it follows, itself if it leads.
    pub fn leader(&self) -> Option<ServerId> {
        match &self.role {
            Role::Follower { leader } => *leader,
            Role::Leader(_) => Some(self.id),
            _ => None,
        }
    }

    /// Whether it leads.
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Whether it is a learner (D 4.2.1). A new server that has no configuration yet counts as one.
    pub fn is_learner(&self) -> bool {
        let configuration = self.configuration();
        configuration.learners.contains(&self.id) || configuration.voters.is_empty()
    }

    /// Returns what it would find on its disk once all writes are done.
    pub fn durable(&self) -> Durable {
        Durable {
            current_term: self.current_term,
            voted_for: self.voted_for,
            log: self.log.clone(),
            snapshot: self.snapshot.clone(),
        }
    }

    /// Marks the entries up to `index` as committed, and applies them.
    ///
    /// This isn't part of Raft, and checks no majority. The simulator uses it to begin a run in a state that a script
    /// describes with the statement `given`. A real cluster must not call it.
    pub fn given_commit(&mut self, index: Index, chance: &mut dyn RandomSource, effects: &mut Vec<Effect>) {
        let mut context = StepContext::new(Time(0), chance, effects);
        self.commit_index = index.min(self.log.last_index()).max(self.commit_index);
        self.apply_up_to(self.commit_index, &mut context);
    }

    fn on_deadline(&mut self, context: &mut StepContext) {
        if self.is_leader() {
            self.on_leader_deadline(context);
        } else if context.now >= self.election_deadline {
            self.on_election_timeout(context);
        }
    }

    fn receive(&mut self, from: ServerId, message: Message, context: &mut StepContext) {
        // The term of a PreVote or of a granted answer to it is only proposed, so it isn't adopted. Stickiness may
        // refuse a vote request before its term is adopted.
        let brings_term = match &message {
            Message::PreVote(_) | Message::RequestVote(_) => false,
            Message::PreVoteReply(reply) => !reply.vote_granted && self.rules.keep(Rule::RefusalCarriesTerm),
            _ => true,
        };
        if brings_term {
            let refusal = matches!(message, Message::PreVoteReply(_));
            self.see_term(message.term(), from, refusal, context);
        }
        match message {
            Message::RequestVote(request) => self.on_request_vote(request, context),
            Message::PreVote(request) => self.on_pre_vote(request, context),
            Message::RequestVoteReply(reply) => self.on_vote_reply(from, reply, context),
            Message::PreVoteReply(reply) => self.on_pre_vote_reply(from, reply, context),
            Message::AppendEntries(request) => self.on_append_entries(request, context),
            Message::AppendEntriesReply(reply) => self.on_append_entries_reply(from, reply, context),
            Message::InstallSnapshot(request) => self.on_install_snapshot(request, context),
            Message::InstallSnapshotReply(reply) => self.on_install_snapshot_reply(from, reply, context),
            Message::TimeoutNow(order) => self.on_timeout_now(from, order, context),
            Message::ReadIndex(request) => self.on_read_index(from, request, context),
            Message::ReadIndexReply(reply) => self.on_read_index_reply(reply, context),
        }
        if !self.rules.keep(Rule::ResetTimerWhenDue) {
            self.restart_election_timer(context);
        }
    }

    /// Whether a request is of an older term: those are refused (Figure 2).
    pub(super) fn is_stale(&self, term: Term, context: &mut StepContext) -> bool {
        let is_older = term < self.current_term;
        context.check(Check::TermIsCurrent, !is_older, [term.0, self.current_term.0]);
        is_older && self.rules.keep(Rule::RefuseStaleTerm)
    }

    /// Whether a reply or an order is of an older term: those are ignored.
    pub(super) fn is_outdated(&self, term: Term, context: &mut StepContext) -> bool {
        let is_older = term < self.current_term;
        context.check(Check::ReplyIsCurrent, !is_older, [term.0, self.current_term.0]);
        is_older
    }

    /// If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower (Figure 2,
    /// all servers).
    ///
    /// A higher term means that another server may have been elected, so this server must stop leading or campaigning.
    /// `refusal` is set if the term comes from a refused pre-vote. It changes only the note, not what the server does.
    pub(super) fn see_term(&mut self, term: Term, from: ServerId, refusal: bool, context: &mut StepContext) {
        if term <= self.current_term {
            return;
        }
        context.check(Check::TermIsHigher, true, [term.0, self.current_term.0]);
        self.enter_term(term, None, context);
        context.note(Note::TermAdopted { term, from, refusal });
        if self.rules.keep(Rule::StepDown) {
            self.become_follower(None, SteppedDown::HigherTerm, context);
        }
    }

    /// Sets the current term and the vote in that term.
    pub(super) fn enter_term(&mut self, term: Term, vote: Option<ServerId>, context: &mut StepContext) {
        if vote.or(self.voted_for).is_some() {
            context.observe(Followup::Voted(vote));
        }
        self.current_term = term;
        self.voted_for = vote;
        context.term_changed = true;
        context.vote_changed = true;
    }

    pub(super) fn vote(&mut self, vote: Option<ServerId>, context: &mut StepContext) {
        if self.voted_for != vote {
            self.voted_for = vote;
            context.vote_changed = true;
            context.observe(Followup::Voted(vote));
        }
    }

    /// Becomes or stays a follower. A former leader rejects its open requests.
    pub(super) fn become_follower(
        &mut self,
        leader: Option<ServerId>,
        why: SteppedDown,
        context: &mut StepContext,
    ) {
        let was = match &self.role {
            Role::Follower { .. } => None,
            Role::PreCandidate { .. } => Some("precandidate"),
            Role::Candidate { .. } => Some("candidate"),
            Role::Leader(_) => Some("leader"),
        };
        self.end_catch_up(GivenUp::LeadershipLost, context);
        let old = std::mem::replace(&mut self.role, Role::Follower { leader });
        if let Some(was) = was {
            context.note(Note::SteppedDown { was, why });
            self.keep_vote(context);
        }
        if let Role::Leader(old) = old {
            self.restart_election_timer(context);
            for request in old.open_requests() {
                context.reject(request, Rejection::LeadershipLost { leader });
            }
        }
    }

    /// Follows the sender of a leader's message and resets the election timer.
    pub(super) fn heard_leader(&mut self, leader: ServerId, context: &mut StepContext) {
        if self.leader() != Some(leader) || !matches!(self.role, Role::Follower { .. }) {
            self.become_follower(Some(leader), SteppedDown::LeaderHeard, context);
            context.note(Note::Follows { leader, term: self.current_term, vote: self.voted_for });
        }
        self.keep_vote(context);
        self.heard_leader_at = Some(context.now);
        self.restart_election_timer(context);
    }

    /// Clears the vote if `keep-vote` is broken.
    fn keep_vote(&mut self, context: &mut StepContext) {
        if !self.rules.keep(Rule::KeepVote) {
            self.vote(None, context);
        }
    }

    /// Resets the election timer during a step.
    pub(super) fn restart_election_timer(&mut self, context: &mut StepContext) {
        self.reset_election_timer(context.now, context.rng);
        context.observe(Followup::RestartedTimer(self.election_timeout));
    }

    /// Draws a new election timeout from its range (§5.2) and starts the timer.
    pub(super) fn reset_election_timer(&mut self, now: Time, chance: &mut dyn RandomSource) {
        let (low, high) = self.options.election_timeout;
        let drawn = chance.between(low, high);
        self.election_timeout = if self.rules.keep(Rule::RandomTimeout) { drawn } else { low };
        self.election_deadline = now + self.election_timeout;
    }

    /// If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine
    /// (Figure 2, all servers).
    pub(super) fn commit(&mut self, index: Index, by: CommittedBy, context: &mut StepContext) {
        if index <= self.commit_index {
            return;
        }
        self.commit_index = index;
        context.note(Note::Committed { index, by });
        self.apply_up_to(index, context);
    }

    pub(super) fn apply_up_to(&mut self, last: Index, context: &mut StepContext) {
        let first = self.last_applied.next();
        if first <= last && self.log.get(first).is_some() {
            self.last_applied = last.min(self.log.last_index());
            // `extend` builds each effect in its place, which is quicker than pushing it.
            context.effects.extend((first.0..self.last_applied.next().0).map(Index).map(|index| {
                let request = match &mut self.role {
                    Role::Leader(leader) => leader.take_request(index),
                    _ => None,
                };
                let entry = self.log.get(index).expect("the log has no gaps").clone();
                Effect::Apply { index, entry, request }
            }));
        }
        self.serve_follower_reads(context);
    }
}

/// Draws the first number for ReadIndex and PreVote, so that no answer from before a crash matches.
fn first_request_number(now: Time, chance: &mut dyn RandomSource) -> u64 {
    const RANDOM_RANGE: u64 = 1 << 20;
    now.0.wrapping_mul(RANDOM_RANGE).wrapping_add(chance.between(Micros(0), Micros(RANDOM_RANGE - 1)).0)
}
