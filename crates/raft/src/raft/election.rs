//! Elections: RequestVote and pre-vote, both sides (§5.2, §5.4.1, D 4.2.3, 9.6).
//!
//! A server that hears no leader for an election timeout becomes a candidate: it enters a new term,
//! votes for itself and asks the others. A majority of votes makes it leader of that term, and there
//! is at most one, since each server votes once a term and any two majorities share a server.

use super::message::{Message, RequestVote, TimeoutNow, VoteReply};
use super::note::{Denial, Ignored, Note, Withheld};
use super::observation::{Check, number};
use super::progress::Leader;
use super::quorum::{self, Quorum};
use super::rules::Rule;
use super::server::{Role, Server};
use super::step_context::StepContext;
use super::{Index, ServerId, Term, Time};

impl Server {
    /// The election timer fired (Figure 2, followers and candidates).
    pub(super) fn on_election_timeout(&mut self, context: &mut StepContext) {
        if self.is_leader() {
            return;
        }
        if let Some(why) = self.check_candidacy(context) {
            context.note(Note::ElectionWithheld { why });
            self.restart_election_timer(context);
        } else if self.options.prevote && self.rules.keep(Rule::PreVote) {
            self.ask_for_pre_votes(context);
        } else {
            self.start_election(false, context);
        }
    }

    /// A leader that hands over tells this server to begin an election at once (D 3.10).
    pub(super) fn on_timeout_now(&mut self, from: ServerId, order: TimeoutNow, context: &mut StepContext) {
        if self.is_outdated(order.term, context) {
            context.note(Note::StaleIgnored { from, term: order.term });
        } else if let Some(why) = self.check_candidacy(context) {
            context.note(Note::ElectionWithheld { why });
        } else if !self.is_leader() {
            self.start_election(true, context);
        }
    }

    fn check_candidacy(&self, context: &mut StepContext) -> Option<Withheld> {
        let reason = self.reason_to_skip_election();
        context.check(Check::MayStand, reason.is_none(), []);
        reason
    }

    /// Returns why this server may not start an election: it is a learner, or it knows that its removal is committed.
    /// A server whose removal is uncommitted may still be needed as leader (D 4.2.2). So may one whose demotion is: the
    /// others may need its vote, and it refuses them if they lack that entry.
    pub(super) fn reason_to_skip_election(&self) -> Option<Withheld> {
        let index = self.configuration_index();
        let is_committed = index <= self.commit_index;
        if self.configuration().is_voter(self.id) {
            None
        } else if self.is_learner() {
            let was_voter = || self.log.configuration_at(index.previous()).1.is_voter(self.id);
            (is_committed || !was_voter()).then_some(Withheld::Learner)
        } else {
            is_committed.then_some(Withheld::Removed)
        }
    }

    /// On conversion to candidate, start election: increment currentTerm, vote for self, reset
    /// election timer, send RequestVote RPCs to all other servers (Figure 2).
    ///
    /// `ordered` is set if the leader asked for this election with TimeoutNow.
    fn start_election(&mut self, ordered: bool, context: &mut StepContext) {
        self.enter_term(self.current_term.next(), Some(self.id), context);
        // The server's own vote is counted only when it is on the disk, in `synced` (disk.rs). Until then, a crash
        // could make the server forget that vote, and vote for another candidate in the same term.
        self.role = Role::Candidate { votes: Vec::new() };
        self.restart_election_timer(context);
        context.note(Note::ElectionStarted { term: self.current_term, ordered });
        let request = self.vote_request(self.current_term, ordered, 0);
        self.ask_voters(&Message::RequestVote(request), context);
    }

    fn ask_for_pre_votes(&mut self, context: &mut StepContext) {
        let term = self.current_term.next();
        self.role = Role::PreCandidate { votes: Vec::new() };
        self.restart_election_timer(context);
        context.note(Note::PreVoteStarted { term });
        self.pre_vote = self.next_request_number();
        let request = self.vote_request(term, false, self.pre_vote);
        self.ask_voters(&Message::PreVote(request), context);
        self.count_vote(self.id, context);
    }

    fn vote_request(&self, term: Term, transfer: bool, number: u64) -> RequestVote {
        RequestVote {
            term,
            candidate_id: self.id,
            last_log_index: self.log.last_index(),
            last_log_term: self.log.last_term(),
            transfer,
            number,
        }
    }

    fn ask_voters(&self, question: &Message, context: &mut StepContext) {
        for to in self.configuration().all_voters().into_iter().filter(|to| *to != self.id) {
            context.send(to, question.clone());
        }
    }

    /// RequestVote, receiver implementation (Figure 2).
    ///
    /// Figure 2's conditions are in `vote_denial` (the term and `votedFor`) and `log_denial` (the candidate's log).
    pub(super) fn on_request_vote(&mut self, request: RequestVote, context: &mut StepContext) {
        let to = request.candidate_id;
        // With stickiness, a server that has just heard from a leader neither votes nor adopts the candidate's term
        // (D 4.2.3). A refusal can delay an election, but can't produce a second leader.
        let near = !request.transfer && self.leader_is_near(context);
        self.observe_handover(request.transfer, context);
        if !near {
            // Not in Figure 2, and without effect unless this server is a leader that is removing the candidate. If
            // that removal can't be committed, the leader undoes it now, before the higher term makes it a follower.
            self.take_back_removal(to, request.term, context);
            // Figure 2, all servers: adopt a higher term. That clears `votedFor`, so it comes before the decision.
            self.see_term(request.term, to, false, context);
        }
        let denial = if near { Some(Denial::LeaderNear) } else { self.vote_denial(&request, context) };
        match denial {
            Some(why) => {
                context.note(Note::VoteDenied { to, term: request.term, pre: false, why });
            }
            None => {
                // `step` puts the write of this vote before the reply, so the candidate never counts a vote that
                // this server could forget in a crash.
                self.vote(Some(to), context);
                self.restart_election_timer(context);
                context.note(Note::VoteGranted { to, term: self.current_term, pre: false });
            }
        }
        let (vote_granted, number) = (denial.is_none(), request.number);
        let reply = VoteReply { term: self.current_term, vote_granted, number };
        context.send(to, Message::RequestVoteReply(reply));
    }

    /// Answers a PreVote like a RequestVote, but changes nothing, not even the term (D 9.6).
    pub(super) fn on_pre_vote(&mut self, request: RequestVote, context: &mut StepContext) {
        let to = request.candidate_id;
        let near = self.leader_is_near(context);
        let denial = if near { Some(Denial::LeaderNear) } else { self.vote_denial(&request, context) };
        let note = match denial {
            Some(why) => Note::VoteDenied { to, term: request.term, pre: true, why },
            None => Note::VoteGranted { to, term: request.term, pre: true },
        };
        context.note(note);
        let (vote_granted, number) = (denial.is_none(), request.number);
        let term = if vote_granted { request.term } else { self.current_term };
        context.send(to, Message::PreVoteReply(VoteReply { term, vote_granted, number }));
    }

    /// Whether this server believes that a leader is alive. If so, it grants no vote (D 4.2.3).
    fn leader_is_near(&self, context: &mut StepContext) -> bool {
        if !self.options.stickiness {
            return false;
        }
        let shortest = self.options.election_timeout.0;
        let is_near =
            self.is_leader() || self.heard_leader_at.is_some_and(|heard| context.now < heard + shortest);
        self.observe_stickiness(is_near, context);
        is_near && self.rules.keep(Rule::LeaderStickiness)
    }

    /// Whether a leader's lease may rely on this server's election timer not firing yet (D 6.4.1).
    pub fn relies_on_timer(&self, now: Time) -> bool {
        let shortest = self.options.election_timeout.0;
        self.options.lease && self.heard_leader_at.is_some_and(|heard| now < heard + shortest)
    }

    /// Returns why this server must refuse its vote, or `None` if it may grant the vote.
    ///
    /// A server votes for one candidate in a term, and any two majorities share a server, so two candidates can't both
    /// win that term. The same candidate gets the vote again if it asks again, because the first reply may be lost.
    fn vote_denial(&self, request: &RequestVote, context: &mut StepContext) -> Option<Denial> {
        if self.is_stale(request.term, context) {
            return Some(Denial::StaleTerm);
        }
        // The server hasn't voted in a later term yet, so its current vote doesn't block a PreVote for one.
        let voted_for = self.voted_for.filter(|_| request.term <= self.current_term);
        let rival = voted_for.filter(|other| *other != request.candidate_id);
        context.check(Check::VoteIsFree, rival.is_none(), [number(voted_for)]);
        match rival {
            Some(other) if self.rules.keep(Rule::OneVoteATerm) => Some(Denial::AlreadyVoted(other)),
            _ => self.log_denial(request, context),
        }
    }

    /// Returns why the candidate's log is less up to date than this server's log, or `None` if it isn't (§5.4.1).
    ///
    /// A committed entry is on a majority, and a winner needs the votes of a majority, so at least one of its voters
    /// has that entry. This check makes that voter refuse a candidate without the entry. So every leader begins its
    /// term with all committed entries.
    fn log_denial(&self, request: &RequestVote, context: &mut StepContext) -> Option<Denial> {
        let compares = self.rules.keep(Rule::VoteForFreshLog);
        let (own_term, own_index) = (self.log.last_term(), self.log.last_index());
        let (term, index) = (request.last_log_term, request.last_log_index);
        // The last term counts before the length: a deposed leader may have a long log of uncommitted entries.
        let by_term = self.rules.keep(Rule::FreshByTerm);
        let is_older = term < own_term;
        context.check(Check::LastTermIsFresh, !is_older, [term.0, own_term.0]);
        if by_term && term != own_term {
            let older = Denial::OlderLastTerm { own: own_term, theirs: term };
            return (compares && is_older).then_some(older);
        }
        let by_length = self.rules.keep(Rule::FreshByLength) || !by_term;
        let shorter = Denial::ShorterLog { own: own_index, theirs: index };
        let is_shorter = index < own_index;
        context.check(Check::LogIsLongEnough, !is_shorter, [index.0, own_index.0]);
        (compares && by_length && is_shorter).then_some(shorter)
    }

    /// If votes received from majority of servers: become leader (Figure 2, candidates).
    pub(super) fn on_vote_reply(&mut self, from: ServerId, reply: VoteReply, context: &mut StepContext) {
        let is_candidate = matches!(self.role, Role::Candidate { .. });
        context.check(Check::IsCandidate, is_candidate, []);
        if !is_candidate {
            return;
        }
        context.check(Check::VoteIsGranted, reply.vote_granted, []);
        if !reply.vote_granted {
            return;
        }
        let is_of_this_term = reply.term == self.current_term;
        context.check(Check::VoteIsOfThisTerm, is_of_this_term, [reply.term.0, self.current_term.0]);
        if !is_of_this_term && self.rules.keep(Rule::CountOwnTermVotes) {
            context.note(Note::VoteIgnored { from, why: Ignored::OlderTerm });
        } else {
            self.count_vote(from, context);
        }
    }

    pub(super) fn on_pre_vote_reply(&mut self, from: ServerId, reply: VoteReply, context: &mut StepContext) {
        let is_candidate = matches!(self.role, Role::PreCandidate { .. });
        context.check(Check::IsCandidate, is_candidate, []);
        if !is_candidate {
            return;
        }
        context.check(Check::VoteIsGranted, reply.vote_granted, []);
        if !reply.vote_granted {
            return;
        }
        // A granted reply echoes the proposed term. An injected reply has request number 0, which matches any round.
        let is_of_next_term = reply.term == self.current_term.next();
        let is_of_this_round = reply.number == self.pre_vote || reply.number == 0;
        context.check(Check::PreVoteIsOfThisRound, is_of_next_term && is_of_this_round, []);
        if !is_of_next_term {
            context.note(Note::VoteIgnored { from, why: Ignored::OlderTerm });
        } else if !is_of_this_round {
            context.note(Note::VoteIgnored { from, why: Ignored::OlderQuestion });
        } else {
            self.count_vote(from, context);
        }
    }

    pub(super) fn count_vote(&mut self, from: ServerId, context: &mut StepContext) {
        let once = self.rules.keep(Rule::CountAVoteOnce);
        let (votes, pre) = match &mut self.role {
            Role::Candidate { votes } => (votes, false),
            Role::PreCandidate { votes } => (votes, true),
            _ => return,
        };
        let is_counted = votes.contains(&from);
        context.check(Check::VoteIsNew, !is_counted, [from.0.into()]);
        if once && is_counted {
            context.note(Note::VoteIgnored { from, why: Ignored::CountedAlready });
            return;
        }
        votes.push(from);
        let votes = votes.clone();
        let (got, needed) = Quorum::new(self.configuration(), self.id, self.rules).votes(&votes);
        context.note(Note::VoteCounted { from, votes: got, needed, pre });
        let has_majority = got >= needed;
        context.check(Check::HasMajorityOfVotes, has_majority, [got as u64, needed as u64]);
        if has_majority || !self.rules.keep(Rule::MajorityElects) {
            return if pre { self.start_election(false, context) } else { self.become_leader(context) };
        }
        let configuration = self.configuration();
        let enough = |without| Quorum::new(configuration, self.id, without).is_won_by(&votes);
        if let Some(why) =
            quorum::counting_rules(configuration, self.id).find(|r| enough(self.rules.without(*r)))
        {
            context.note(Note::ElectionHeldBack { why });
        }
    }

    /// Returns how many votes a candidate has and how many it needs, for display.
    pub fn votes(&self) -> Option<(usize, usize)> {
        let (Role::Candidate { votes } | Role::PreCandidate { votes }) = &self.role else { return None };
        Some(Quorum::new(self.configuration(), self.id, self.rules).votes(votes))
    }

    /// Upon election: send initial empty AppendEntries RPCs to each server (Figure 2, leaders); here
    /// they carry the no-op with which a leader begins its term (§8).
    fn become_leader(&mut self, context: &mut StepContext) {
        context.note(Note::Elected { term: self.current_term });
        self.keep_own_entries(context);
        let leader = Leader::new(context.now, self.options.heartbeat, self.log.last_index());
        let before = std::mem::replace(&mut self.role, Role::Leader(Box::new(leader)));
        self.refresh_progress(self.log.last_index().next(), context);
        self.count_votes_as_answers(&before);
        self.note_learners(context);
        if self.options.noop && self.rules.keep(Rule::NoOpFirst) {
            let index = self.append(super::log::Payload::Noop, context);
            context.note(Note::TermBegun { index });
        }
        self.send_first_appends(context);
        self.check_quorum(context);
    }

    fn count_votes_as_answers(&mut self, before: &Role) {
        let (Role::Candidate { votes }, Role::Leader(leader)) = (before, &mut self.role) else { return };
        for (id, progress) in &mut leader.progress {
            progress.has_answered = votes.contains(id);
        }
    }

    /// A leader never overwrites or deletes entries in its log, committed or not (Figure 3).
    fn keep_own_entries(&mut self, context: &mut StepContext) {
        let (from, to) = (self.commit_index.next(), self.log.last_index());
        if !self.rules.keep(Rule::LeaderAppendOnly) {
            self.cut_log(from, context);
        } else if from <= to {
            context.note(Note::OwnEntriesKept { from, to });
        }
    }

    /// Deletes the entry at `index` and all after it, and the configurations with them.
    pub(super) fn cut_log(&mut self, index: Index, context: &mut StepContext) {
        if index > self.log.last_index() {
            return;
        }
        context.note(Note::Deleted { from: index, to: self.log.last_index() });
        self.log.truncate(index);
        context.log_changed(index);
        self.configuration_goes_back(index, context);
    }
}
