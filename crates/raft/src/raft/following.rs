//! Replication, the follower's side: what it accepts and what it refuses (§5.3).
//!
//! Entries are accepted only after an entry that agrees with the leader's; what conflicts is deleted. By induction,
//! if two logs have an entry with the same index and term, they are identical up to that entry.

use super::log::Entry;
use super::message::{AppendEntries, AppendEntriesReply, Message};
use super::note::{CommittedBy, Note, Refusal};
use super::observation::{Check, Followup, NONE};
use super::rules::Rule;
use super::server::{Role, Server};
use super::step_context::StepContext;
use super::{Index, ServerId, Term};

impl Server {
    /// AppendEntries, receiver implementation (Figure 2).
    pub(super) fn on_append_entries(&mut self, request: AppendEntries, context: &mut StepContext) {
        let leader = request.leader_id;
        let (prev, prev_term) = (request.prev_log_index, request.prev_log_term);
        if self.is_stale(request.term, context) {
            context.note(Note::Refused { leader, prev, prev_term, why: Refusal::StaleTerm });
            self.refuse_term(leader, context);
            return;
        }
        if !self.yields_to_leader(context) {
            return;
        }
        self.heard_leader(leader, context);
        match self.check_previous(prev, prev_term, context) {
            Err(why) if self.rules.keep(Rule::LogMatchingCheck) => {
                // With a broken rule, entries covered by the snapshot count as a conflict.
                if prev < self.log.prefix.index {
                    self.cut_log(self.log.first_index(), context);
                }
                context.note(Note::Refused { leader, prev, prev_term, why });
                let (term, index) = self.conflict(prev, why);
                self.refuse(&request, term, index, context);
            }
            _ => self.accept(request, context),
        }
    }

    /// Whether this server accepts another as leader of its term. A candidate does (Figure 2, candidates). A leader
    /// only meets a second leader of its term if a rule is off.
    fn yields_to_leader(&self, context: &mut StepContext) -> bool {
        let yields = match self.role {
            Role::Follower { .. } => return true,
            Role::Candidate { .. } | Role::PreCandidate { .. } => self.rules.keep(Rule::CandidateYields),
            Role::Leader(_) => false,
        };
        context.check(Check::YieldsToLeader, yields, []);
        yields
    }

    /// Whether the log contains an entry at prevLogIndex whose term matches prevLogTerm.
    fn check_previous(&self, prev: Index, prev_term: Term, context: &mut StepContext) -> Result<(), Refusal> {
        if prev < self.log.prefix.index && self.rules.keep(Rule::SnapshotCoversItsPrefix) {
            context.check(Check::PreviousIsInSnapshot, true, [prev.0, self.log.prefix.index.0]);
            context.note(Note::PrefixCovered { prev, index: self.log.prefix.index });
            return Ok(());
        }
        let own = self.log.term(prev);
        let last = self.log.last_index();
        let result = match own {
            Some(own) if own == prev_term => Ok(()),
            Some(own) => Err(Refusal::Conflict { own }),
            None => Err(Refusal::Missing { last }),
        };
        context.check(
            Check::PreviousMatches,
            result.is_ok(),
            [prev.0, prev_term.0, last.0, own.map_or(NONE, |it| it.0)],
        );
        result
    }

    /// Returns the term of the conflicting entry and the first index it stores for that term (§5.3).
    fn conflict(&self, prev: Index, why: Refusal) -> (Term, Index) {
        let Refusal::Conflict { own } = why else { return (Term(0), self.log.last_index().next()) };
        let before = self.log.iter().rev().filter(|(index, _)| *index <= prev);
        let first = before.take_while(|(_, e)| e.term == own).map(|(index, _)| index).last();
        (own, first.unwrap_or(prev))
    }

    /// Refuses a request from an older term, replying with only the current term. The sender may have been re-elected
    /// since, and must not mistake the reply for one to a new request.
    fn refuse_term(&self, leader: ServerId, context: &mut StepContext) {
        let reply = AppendEntriesReply {
            term: self.current_term,
            success: false,
            round: 0,
            prev_log_index: Index(0),
            match_index: Index(0),
            conflict_term: Term(0),
            conflict_index: Index(0),
            number: 0,
        };
        context.send(leader, Message::AppendEntriesReply(reply));
    }

    fn refuse(
        &self,
        request: &AppendEntries,
        conflict_term: Term,
        conflict_index: Index,
        context: &mut StepContext,
    ) {
        let reply = AppendEntriesReply {
            term: self.current_term,
            success: false,
            round: request.round,
            prev_log_index: request.prev_log_index,
            match_index: Index(0),
            conflict_term,
            conflict_index,
            number: request.number,
        };
        context.send(request.leader_id, Message::AppendEntriesReply(reply));
    }

    fn accept(&mut self, request: AppendEntries, context: &mut StepContext) {
        let AppendEntries { leader_id: leader, prev_log_index: prev, leader_commit, number, .. } = request;
        let checked = Index(prev.0 + request.entries.len() as u64);
        let stored = self.store(prev, request.entries, context);
        context.check(Check::EntriesAreNew, stored > 0, [stored as u64, checked.0 - prev.0]);
        context.note(Note::Accepted { leader, prev, last: checked, stored, end: self.log.last_index() });
        let acknowledged =
            if self.rules.keep(Rule::AcknowledgeWhatWasChecked) { checked } else { self.log.last_index() };
        let reply = AppendEntriesReply {
            term: self.current_term,
            success: true,
            round: request.round,
            prev_log_index: prev,
            match_index: acknowledged,
            conflict_term: Term(0),
            conflict_index: Index(0),
            number,
        };
        context.send(leader, Message::AppendEntriesReply(reply));
        self.commit_from_leader(leader, leader_commit, checked, context);
    }

    /// If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry): what comes after
    /// the entries that this message checked may be another leader's.
    fn commit_from_leader(
        &mut self,
        leader: ServerId,
        leader_commit: Index,
        checked: Index,
        context: &mut StepContext,
    ) {
        let last = self.log.last_index();
        let beyond = leader_commit > checked && last > checked;
        let limit = if beyond && self.rules.keep(Rule::CommitUpToNew) {
            context.note(Note::CommitCapped { leader_commit, index: checked });
            checked
        } else {
            last
        };
        context.check(
            Check::LeaderCommitIsHigher,
            leader_commit > self.commit_index,
            [leader_commit.0, self.commit_index.0],
        );
        self.commit(leader_commit.min(limit), CommittedBy::Leader(leader), context);
    }

    /// Deletes what conflicts, appends what is not there yet, and returns how many entries were new.
    fn store(&mut self, prev: Index, entries: Vec<Entry>, context: &mut StepContext) -> usize {
        if !self.rules.keep(Rule::KeepMatching) {
            self.cut_log(prev.next().max(self.log.first_index()), context);
        }
        let mut stored = 0;
        for (offset, entry) in entries.into_iter().enumerate() {
            let index = Index(prev.0 + 1 + offset as u64);
            stored += usize::from(index >= self.log.first_index() && self.store_one(index, entry, context));
        }
        stored
    }

    /// If an existing entry conflicts with a new one (same index but different terms), delete the
    /// existing entry and all that follow it; append any new entries not already in the log.
    fn store_one(&mut self, index: Index, entry: Entry, context: &mut StepContext) -> bool {
        let own = self.log.term(index);
        let conflicts = own.is_some_and(|term| term != entry.term);
        context.check(Check::NoConflict, !conflicts, [index.0, entry.term.0, own.map_or(NONE, |it| it.0)]);
        match own {
            Some(_) if !conflicts => return false,
            Some(_) if !self.rules.keep(Rule::DeleteConflicts) => return false,
            Some(_) if !self.rules.keep(Rule::DeleteTheWholeTail) => {
                context.observe(Followup::Replaced(index, entry.term));
                self.log.replace(index, entry);
                context.log_changed(index);
                return true;
            }
            Some(_) => self.cut_log(index, context),
            None => {}
        }
        let term = entry.term;
        let index = self.log.append(entry);
        context.observe(Followup::Stored(index, term));
        context.log_changed(index);
        self.configuration_appended(index, context);
        true
    }
}
