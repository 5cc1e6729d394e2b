//! Persistence: what must be on the disk before a server sends anything (Figure 2, persistent state).
//!
//! All changes caused by one input form one write, which comes before every effect that depends on it. Several writes
//! may be in progress; they finish in order.

use serde::{Deserialize, Serialize};

use super::rules::Rule;
use super::server::{Effect, Server, Write, WriteId};
use super::step_context::StepContext;
use super::{Index, Term};

/// What a pending write makes durable when it finishes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Writing {
    id: WriteId,
    own_vote_in: Option<Term>,
    entries: Option<(Index, Index)>,
}

impl Server {
    /// Puts this step's changes into one write, ahead of all other effects. A part whose rule is switched off goes into
    /// a second write that nothing waits for.
    pub(super) fn persist(&mut self, context: &mut StepContext) {
        if context.changed_nothing() {
            return;
        }
        let mut awaited = Write { awaited: true, ..Write::default() };
        let mut loose = Write::default();
        let rules = self.rules;
        awaited.snapshot = context.snapshot.take();
        if let Some(snapshot) = awaited.snapshot.as_mut().filter(|_| !rules.keep(Rule::StateWithItsIndex)) {
            snapshot.with_state = false;
            loose.state = Some(snapshot.snapshot.clone());
        }
        if context.term_changed {
            let write = if rules.keep(Rule::PersistTerm) { &mut awaited } else { &mut loose };
            write.term = Some(self.current_term);
        }
        if context.vote_changed {
            let write = if rules.keep(Rule::PersistVote) { &mut awaited } else { &mut loose };
            write.vote = Some(self.voted_for);
        }
        if let Some(from) = context.changed_from.take() {
            let write = if rules.keep(Rule::PersistEntries) { &mut awaited } else { &mut loose };
            write.entries = Some((from, self.log.copy(from, usize::MAX)));
            self.stable = self.stable.min(from.previous());
        }
        if !loose.is_empty() {
            self.begin_write(loose, context);
        }
        if !awaited.is_empty() {
            self.begin_write(awaited, context);
        }
    }

    #[inline(always)]
    fn begin_write(&mut self, write: Write, context: &mut StepContext) {
        let id = self.next_write;
        self.next_write = WriteId(id.0 + 1);
        let own_vote = write.vote == Some(Some(self.id));
        self.writing.push_back(Writing {
            id,
            own_vote_in: own_vote.then_some(self.current_term),
            entries: write.entries.as_ref().map(|(from, _)| (*from, self.log.last_index())),
        });
        context.effects.insert(context.first_effect_index, Effect::Persist(id, write));
    }

    /// Handles a finished write: only now do its vote and its entries count. An old write never counts for a newer
    /// entry at the same index.
    pub(super) fn synced(&mut self, id: WriteId, context: &mut StepContext) {
        let Some(offset) = self.writing.iter().position(|w| w.id == id) else { return };
        let Some(done) = self.writing.remove(offset) else { return };
        if let Some((_, last)) = done.entries {
            let later = self.writing.iter().skip(offset).filter_map(|w| w.entries);
            let rewritten = later.map(|(from, _)| from.previous()).min();
            let proved = rewritten.map_or(last, |index| index.min(last)).min(self.log.last_index());
            self.stable = self.stable.max(proved);
            if self.is_leader() {
                self.advance_commit(context);
            }
        }
        // A candidate's vote for itself is now durable. It counts only if the election is still the current one.
        if done.own_vote_in == Some(self.current_term) {
            self.count_vote(self.id, context);
        }
    }
}
