//! Replication, the leader's side: AppendEntries and its answers, and advancing the commit index
//! (§5.3, §5.4.2).
//!
//! The leader never changes its own log but at the end. It finds where a follower's log agrees with
//! its own and sends what follows. An entry of its own term that a majority holds is committed, and
//! all before it with it.

use std::sync::Arc;

use super::log::{Entry, Payload};
use super::message::{AppendEntries, AppendEntriesReply, Message};
use super::note::{CommittedBy, Note, Rejection};
use super::observation::Check;
use super::options::BackUp;
use super::progress::{Leader, Progress};
use super::quorum::{self, Quorum};
use super::rules::{Rule, Rules};
use super::server::{Effect, RequestId, Role, Server};
use super::step_context::StepContext;
use super::{Index, ServerId, Term, Time};

impl Server {
    /// If command received from client: append entry to local log (Figure 2, leaders). Returns `false` if the command
    /// is rejected.
    pub(super) fn propose(
        &mut self,
        request: RequestId,
        command: Arc<[u8]>,
        context: &mut StepContext,
    ) -> bool {
        if let Some(why) = self.rejection(context) {
            context.reject(request, why);
            return false;
        }
        let index = self.append(Payload::Command(command), context);
        if let Role::Leader(leader) = &mut self.role {
            leader.requests.push_back((index, request));
        }
        true
    }

    fn rejection(&self, context: &mut StepContext) -> Option<Rejection> {
        self.observe_leadership(&mut context.observer);
        let Role::Leader(leader) = &self.role else {
            return Some(Rejection::NotLeader { leader: self.leader() });
        };
        context.check(Check::NoTransfer, leader.transfer.is_none(), []);
        if self.takes_nothing_new(leader) {
            return Some(Rejection::Transferring);
        }
        // Entries of earlier terms don't count towards the limit, because committing them needs a new entry (§5.4.2).
        let known = self.commit_index.max(leader.inherited);
        let uncommitted = self.log.last_index().0.saturating_sub(known.0);
        let is_full = uncommitted >= self.options.max_uncommitted;
        context.check(Check::HasRoom, !is_full, [uncommitted, self.options.max_uncommitted]);
        is_full.then_some(Rejection::Busy)
    }

    /// Puts an entry at the end of the leader's log, stamped with its clock.
    #[inline]
    pub(super) fn append(&mut self, payload: Payload, context: &mut StepContext) -> Index {
        let last_stamp = self.log.get(self.log.last_index()).map_or(Time(0), |e| e.stamp);
        let stamp = context.now.max(last_stamp);
        let index = self.log.append(Entry { term: self.current_term, stamp, payload });
        context.log_changed(index);
        context.note(Note::Appended { index, term: self.current_term });
        self.configuration_appended(index, context);
        index
    }

    /// Sends pending entries to every follower that can take more now.
    pub(super) fn replicate_to_all(&mut self, context: &mut StepContext) {
        let Role::Leader(leader) = &self.role else { return };
        // Under load all followers are usually busy.
        if leader.progress.values().all(|p| !self.may_send_entries(p) && p.next_index > self.log.prefix.index)
        {
            return;
        }
        for to in self.followers() {
            self.replicate(to, context);
        }
    }

    /// Sends a new leader's first AppendEntries to all followers: the no-op, or an empty message.
    pub(super) fn send_first_appends(&mut self, context: &mut StepContext) {
        for to in self.followers() {
            if self.progress(to).is_some_and(|p| p.next_index <= self.log.last_index()) {
                self.replicate(to, context);
            } else {
                self.send_append(to, false, 0, context);
            }
        }
    }

    /// Repeat during idle periods to prevent election timeouts (Figure 2, leaders).
    pub(super) fn send_heartbeats(&mut self, context: &mut StepContext) {
        let round = self.heartbeat_round(context.now);
        let Role::Leader(leader) = &mut self.role else { return };
        leader.heartbeat_deadline = context.now + self.options.heartbeat;
        self.send_round(round, context);
    }

    /// Sends an empty AppendEntries to all. Followers that need a snapshot get its next chunk again instead.
    pub(super) fn send_round(&mut self, round: u64, context: &mut StepContext) {
        for to in self.followers() {
            if self.needs_snapshot(to) {
                self.send_chunk(to, context);
            } else {
                self.send_append(to, false, round, context);
            }
        }
    }

    /// If last log index >= nextIndex for a follower: send AppendEntries with log entries starting at nextIndex
    /// (Figure 2, leaders). At most `max_inflight` messages may be unanswered.
    pub(super) fn replicate(&mut self, to: ServerId, context: &mut StepContext) {
        if self.needs_snapshot(to) {
            self.begin_snapshot(to, context);
            return;
        }
        while self.progress(to).is_some_and(|progress| self.may_send_entries(progress)) {
            self.send_append(to, true, 0, context);
        }
    }

    fn may_send_entries(&self, progress: &Progress) -> bool {
        let max_inflight = if progress.probing { 1 } else { self.options.max_inflight.max(1) };
        progress.next_index <= self.log.last_index() && progress.inflight() < max_inflight
    }

    /// Sends one AppendEntries that continues from the follower's nextIndex.
    ///
    /// Without `with_entries` it is a heartbeat, whose consistency check still shows whether the logs match. `round`
    /// numbers the heartbeats that confirm leadership for reads (D 6.4), and is zero if the message confirms nothing.
    fn send_append(&mut self, to: ServerId, with_entries: bool, round: u64, context: &mut StepContext) {
        let pipelining = self.options.max_inflight > 1;
        let max = if with_entries { self.options.max_batch.max(1) as usize } else { 0 };
        // Heartbeats overtake entries that wait for the leader's disk.
        let on_the_way =
            if with_entries || self.options.early_send { self.log.last_index() } else { self.stable };
        let Some(prev) = self.progress(to).map(|p| p.next_index.previous().min(on_the_way)) else { return };
        let log = self.log_after(prev);
        let prev_log_term = log.term(prev).unwrap_or_default();
        let entries = log.copy(prev.next(), max);
        let last = Index(prev.0 + entries.len() as u64);
        let keeps_match = self.rules.keep(Rule::MatchWhatWasAcknowledged);
        let Some(progress) = self.progress_mut(to) else { return };
        let number = progress.record_sent(prev, last, on_the_way);
        // Don't pipeline while probing: each message would be refused, and each refusal would cause another.
        if pipelining && !progress.probing {
            progress.next_index = progress.next_index.max(last.next());
        }
        if last > prev && !keeps_match {
            progress.match_index = progress.match_index.max(last);
        }
        let early = self.options.early_send && with_entries;
        let message = Message::AppendEntries(AppendEntries {
            term: self.current_term,
            leader_id: self.id,
            prev_log_index: prev,
            prev_log_term,
            entries,
            leader_commit: self.commit_index,
            round,
            number,
        });
        context.effects.push(Effect::Send { to, message, early });
    }

    /// The answer to AppendEntries (Figure 2, leaders).
    pub(super) fn on_append_entries_reply(
        &mut self,
        from: ServerId,
        reply: AppendEntriesReply,
        context: &mut StepContext,
    ) {
        if self.is_outdated(reply.term, context) {
            context.note(Note::StaleIgnored { from, term: reply.term });
            return;
        }
        if self.progress(from).is_none() {
            context.check(Check::LeadsSender, false, []);
            return;
        }
        self.heard_follower(from, reply.round, context);
        context.check(Check::EntriesAreAccepted, reply.success, []);
        if reply.success {
            self.on_success(from, reply, context);
        } else {
            self.on_refusal(from, reply, context);
            self.continue_change(context);
        }
        self.confirm_reads(context);
    }

    /// If successful: update nextIndex and matchIndex for follower.
    fn on_success(&mut self, from: ServerId, reply: AppendEntriesReply, context: &mut StepContext) {
        let backwards = !self.rules.keep(Rule::MatchNeverGoesBack);
        let index = reply.match_index.min(self.log.last_index());
        let Some(progress) = self.progress_mut(from) else { return };
        progress.record_answer(reply.number, reply.prev_log_index, reply.match_index);
        progress.probing = false;
        let advances = index > progress.match_index;
        context.check(Check::MatchAdvances, advances, [index.0, progress.match_index.0]);
        if advances || backwards {
            progress.advance_to(index, context.now);
            context.note(Note::Matched { follower: from, index });
        } else if index < progress.match_index {
            context.note(Note::AnswerIgnored { from, why: Rule::MatchNeverGoesBack });
        }
        progress.next_index = if backwards { index.next() } else { progress.next_index.max(index.next()) };
        self.advance_commit(context);
        self.follower_advanced(context);
        self.replicate(from, context);
    }

    /// If AppendEntries fails because of log inconsistency: decrement nextIndex and retry (Figure 2, leaders). By
    /// default, nextIndex moves back past a whole conflicting term at once (§5.3).
    fn on_refusal(&mut self, from: ServerId, reply: AppendEntriesReply, context: &mut StepContext) {
        let Some(progress) = self.progress(from) else { return };
        let (next, matched) = (progress.next_index, progress.match_index);
        let refused = reply.prev_log_index;
        let is_late = refused <= matched || refused >= next;
        context.check(Check::RefusalIsCurrent, !is_late, [refused.0, matched.0, next.0]);
        if is_late {
            context.note(Note::AnswerIgnored { from, why: Rule::MatchNeverGoesBack });
            return;
        }
        let to = match self.options.back_up {
            BackUp::Entry => refused,
            BackUp::Term => self.next_index_after_refusal(&reply).clamp(matched.next(), refused),
        };
        let back_up = self.rules.keep(Rule::BackUpNextIndex);
        let Some(progress) = self.progress_mut(from) else { return };
        progress.forget_unanswered();
        progress.probing = back_up;
        if back_up {
            progress.next_index = to;
            context.note(Note::BackedUp { follower: from, from: next, to });
        }
        if self.needs_snapshot(from)
            || self.progress(from).is_some_and(|p| p.next_index <= self.log.last_index())
        {
            self.replicate(from, context);
        } else {
            self.send_append(from, false, 0, context);
        }
    }

    /// Returns where to try next: after the leader's last entry of the conflicting term, or where the follower's
    /// entries of that term begin.
    fn next_index_after_refusal(&self, refusal: &AppendEntriesReply) -> Index {
        if refusal.conflict_term == Term(0) {
            return refusal.conflict_index;
        }
        let own = self.log.iter().rev().filter(|(index, _)| *index <= refusal.prev_log_index);
        let own = own.take_while(|(_, e)| e.term >= refusal.conflict_term);
        let same = own.filter(|(_, e)| e.term == refusal.conflict_term).map(|(index, _)| index.next());
        // For compacted entries, only the last term is known.
        let prefix = (self.log.prefix.term == refusal.conflict_term).then_some(self.log.prefix.index.next());
        same.max().or(prefix).unwrap_or(refusal.conflict_index)
    }

    /// If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and
    /// log[N].term == currentTerm: set commitIndex = N (Figure 2, leaders).
    pub(super) fn advance_commit(&mut self, context: &mut StepContext) {
        let Role::Leader(leader) = &self.role else { return };
        let is_alone_ahead = leader.progress.values().all(|p| p.match_index <= self.commit_index);
        let index = if !self.rules.keep(Rule::MajorityCommits) {
            self.log.last_index()
        } else if is_alone_ahead && self.configuration().voters.len() > 1 {
            self.observe_majority(self.commit_index, context);
            return;
        } else {
            self.held_by_majority(leader, self.rules)
        };
        self.observe_majority(index, context);
        if index <= self.commit_index {
            self.note_commit_held_back(leader, context);
            return;
        }
        let term = self.log.term(index).unwrap_or_default();
        // A majority doesn't make an entry of an earlier term safe: a server whose last entry has a later term can
        // still be elected and overwrite it (Figure 8). Once a majority has an entry of the current term, no such
        // server can win, so that entry commits all entries before it.
        let is_of_own_term = term == self.current_term;
        context.check(Check::EntryIsOfOwnTerm, is_of_own_term, [index.0, term.0, self.current_term.0]);
        if !is_of_own_term && self.rules.keep(Rule::CommitOwnTerm) {
            context.note(Note::CommitHeldBack { index, term, why: Rule::CommitOwnTerm });
            return;
        }
        self.commit(index, CommittedBy::Majority, context);
        self.configuration_committed(context);
        self.process_reads(context);
    }

    fn held_by_majority(&self, leader: &Leader, rules: Rules) -> Index {
        Quorum::new(self.configuration(), self.id, rules).index(|id| self.held_by(leader, id))
    }

    /// Adds a note if an entry is uncommitted only because of a rule about which servers count towards the majority.
    fn note_commit_held_back(&self, leader: &Leader, context: &mut StepContext) {
        for why in quorum::counting_rules(self.configuration(), self.id) {
            let index = self.held_by_majority(leader, self.rules.without(why));
            if let Some(term) = self.log.term(index).filter(|_| index > self.commit_index) {
                context.note(Note::CommitHeldBack { index, term, why });
            }
        }
    }

    /// Returns the highest index that a server holds on its disk, as the leader knows it.
    pub(super) fn held_by(&self, leader: &Leader, id: ServerId) -> Index {
        if id == self.id { self.stable } else { leader.progress.get(&id).map_or(Index(0), |p| p.match_index) }
    }

    pub(super) fn followers(&self) -> Vec<ServerId> {
        let Role::Leader(leader) = &self.role else { return Vec::new() };
        leader.progress.keys().copied().collect()
    }

    pub(crate) fn progress(&self, id: ServerId) -> Option<&super::progress::Progress> {
        let Role::Leader(leader) = &self.role else { return None };
        leader.progress.get(&id)
    }

    pub(super) fn progress_mut(&mut self, id: ServerId) -> Option<&mut super::progress::Progress> {
        let Role::Leader(leader) = &mut self.role else { return None };
        leader.progress.get_mut(&id)
    }
}
