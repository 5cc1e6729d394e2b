//! An incremental linearizability checker (Herlihy and Wing 1990).
//!
//! It follows Wing and Gong with Lowe's improvements ("Testing for linearizability", 2017): states are cached, and a
//! call is ordered only when an answer requires it. A [`Line`] keeps every possible *world*: a state of the object,
//! and the open calls that have already taken effect in it. Each answer removes the worlds in which it is wrong. If
//! none is left, the history isn't linearizable.
//!
//! A call whose answer is known makes far fewer worlds than one that is still *pending*. So the worlds stay a little
//! behind the history, until the calls that overlap have ended. The events that they haven't processed are the *backlog*.
//!
//! The problem is NP-complete, so the work is limited. `slices.rs` divides it, and counts it in steps, not in time, so
//! a verdict is the same on every machine. If the steps don't suffice, the verdict is *not decided*.

mod slices;
mod worlds;

use std::fmt::Debug;
use std::sync::Arc;

use super::recorded::Lookahead;
use super::sparse_table::SparseTable;
use slices::Progress;
use worlds::{OpenCall, Outcome, Worlds};

/// The sequential specification of an object.
pub trait Model: Clone + Debug {
    /// The object's state.
    type State: Clone + Ord + Debug;
    /// An operation on it.
    type Call: Clone + Debug;
    /// The result of an operation.
    type Answer: Clone + Ord + Debug;

    /// Carries out a call.
    fn step(state: &mut Self::State, call: &Self::Call) -> Self::Answer;

    /// Whether a call leaves every state as it is.
    fn reads_only(call: &Self::Call) -> bool;

    /// Returns the states that can follow without a call, for example by expiry.
    fn by_itself(state: &Self::State) -> impl Iterator<Item = Self::State>;
}

/// Identifies a call within one [`Line`].
pub type CallId = (u32, u64);

/// A call whose answer never came, and that may still happen.
pub type LostCall<'a, M> = (CallId, &'a Arc<<M as Model>::Call>);

/// What is known of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// There is an order.
    Linearizable,
    /// The budget ran out before an order was found or ruled out.
    NotDecided,
    /// There is none.
    NotLinearizable,
}

/// The growing history of one object, with all worlds that are consistent with it.
#[derive(Clone, Debug)]
pub struct Line<M: Lookahead> {
    verdict: Verdict,
    /// Whether `verdict` is a decision about all events so far.
    is_decided: bool,
    /// The latest state that was the only one possible.
    certain: Arc<M::State>,
    /// The events since `certain`, including the start of each call that was open then.
    events: SparseTable<CallEvent<M>, EVENT_CHUNK>,
    count: u64,
    /// The pending calls with the positions of their starts, oldest first.
    pending: Vec<(CallId, u64)>,
    worlds: Worlds<M>,
    /// The number of events that `worlds` has processed.
    processed: u64,
    progress: Progress<M>,
    /// The maximum number of worlds that are explored for one answer.
    budget: usize,
    /// An additional limit on the steps of each search for an order.
    steps: usize,
}

/// A recorded event of a call.
#[derive(Clone, Debug)]
enum CallEvent<M: Model> {
    /// The call's outcome is filled in when the call ends.
    Begins(OpenCall<M>),
    Answered(CallId),
}

/// The chunk size for recorded events. It is small because there are many lines with few events each.
const EVENT_CHUNK: usize = 8;

impl<M: Lookahead> Line<M> {
    /// Creates a line for an object in `state`. `budget` limits the worlds explored for one answer.
    pub fn new(state: M::State, budget: usize) -> Line<M> {
        let state = Arc::new(state);
        Line {
            verdict: Verdict::Linearizable,
            is_decided: true,
            worlds: Worlds::new(state.clone()),
            certain: state,
            events: SparseTable::default(),
            count: 0,
            pending: Vec::new(),
            processed: 0,
            progress: Progress::new(),
            budget,
            steps: usize::MAX,
        }
    }

    /// Limits each search to `steps`.
    pub fn within(self, steps: usize) -> Line<M> {
        Line { budget: self.budget.min(steps), steps, ..self }
    }

    /// Returns the latest verdict. If very many calls overlap, it may be about an earlier moment.
    pub fn verdict(&self) -> Verdict {
        self.verdict
    }

    /// Returns whether any verdict on this line may be another than *linearizable*.
    pub(super) fn is_doubtful(&self) -> bool {
        self.verdict != Verdict::Linearizable || !self.is_decided
    }

    /// Returns the state and the lost calls that may still happen in it. Returns `None` if several states are possible, or
    /// if a call is pending.
    pub fn certain(&self) -> Option<(&M::State, impl Iterator<Item = LostCall<'_, M>>)> {
        let state = self.find_certain_state().filter(|_| self.pending.is_empty())?;
        Some((&**state, self.worlds.open_calls().iter().map(|open| (open.id, &open.call))))
    }

    /// Records the start of a call.
    pub fn begin(&mut self, id: CallId, call: Arc<M::Call>) {
        if self.verdict == Verdict::NotLinearizable {
            return;
        }
        let call = OpenCall { id, call, outcome: None };
        if self.processed == self.count {
            self.worlds.open(call.clone());
            self.processed += 1;
        }
        self.record_event(CallEvent::Begins(call));
    }

    /// Records the answer to a call.
    pub fn answer(&mut self, id: CallId, answer: &M::Answer) {
        self.end(id, Outcome::Answered { rank: self.count, answer: Arc::new(answer.clone()) });
    }

    /// Ends a call that is known not to have happened.
    pub(crate) fn withdraw(&mut self, id: CallId) {
        self.end(id, Outcome::Withdrawn);
    }

    /// Ends a call without an answer. It may take effect at any time, or never.
    pub fn lose(&mut self, id: CallId) {
        self.end(id, Outcome::Lost);
    }

    fn end(&mut self, id: CallId, outcome: Outcome<M>) {
        let index = self.pending.iter().position(|(pending, _)| *pending == id);
        let Some(index) = index.filter(|_| self.verdict != Verdict::NotLinearizable) else { return };
        let (_, start) = self.pending.remove(index);
        if let Some(CallEvent::Begins(call)) = self.events.slot(start) {
            call.outcome = Some(outcome.clone());
        }
        if let Outcome::Answered { .. } = outcome {
            self.record_event(CallEvent::Answered(id));
        }
        self.worlds.learn(id, outcome);
        self.run_slice();
        self.drop_old_events();
    }

    /// Merges another line into this one, because a call uses both objects.
    pub fn join(&mut self, other: Line<M>, join: impl Fn(&M::State, &M::State) -> M::State) {
        self.verdict = self.verdict.max(other.verdict);
        self.is_decided = self.is_decided && other.is_decided || self.verdict == Verdict::NotLinearizable;
        self.certain = Arc::new(join(&self.certain, &other.certain));
        self.progress.forget_attempts();
        // The two lines were independent, so their events can be interleaved in any way. The processed ones come first.
        let mut backlog = Vec::new();
        let has_begun_again = self.processed == 0 && self.count > 0;
        if has_begun_again || self.worlds.count() * other.worlds.count() > self.budget {
            // Later answers may rule most combinations out, so the worlds begin again.
            self.worlds = Worlds::new(self.certain.clone());
            self.processed = 0;
        } else {
            self.worlds.join(&other.worlds, join);
            backlog.extend(self.events.from(self.processed).map(|(_, event)| event.clone()));
            self.pending.truncate(self.count_pending_in_worlds());
            self.count = self.processed;
            self.processed += other.processed;
        }
        for event in other.events.iter().map(|(_, event)| event.clone()).chain(backlog) {
            self.record_event(event);
        }
    }

    fn count_pending_in_worlds(&self) -> usize {
        self.pending.partition_point(|(_, start)| *start < self.processed)
    }

    fn find_certain_state(&self) -> Option<&Arc<M::State>> {
        let has_kept_up = self.processed == self.count && self.verdict == Verdict::Linearizable;
        self.worlds.only_state().filter(|_| has_kept_up)
    }

    fn record_event(&mut self, event: CallEvent<M>) {
        if let CallEvent::Begins(OpenCall { id, outcome: None, .. }) = &event {
            self.pending.push((*id, self.count));
        }
        *self.events.slot(self.count) = Some(event);
        self.count += 1;
    }

    /// Drops the recorded events once only one state is possible. An idle line keeps none, because each keyframe of a
    /// recording holds every line.
    fn drop_old_events(&mut self) {
        let open = self.worlds.open_calls().len() as u64;
        let is_due = open == 0 || self.count > 2 * open + 4;
        let Some(state) = self.find_certain_state().filter(|_| is_due) else { return };
        self.certain = state.clone();
        (self.events, self.count, self.processed) = (SparseTable::default(), 0, open);
        self.pending = Vec::new();
        self.progress.forget_attempts();
        self.worlds.shrink_to_fit();
        for call in self.worlds.open_calls().to_vec() {
            self.record_event(CallEvent::Begins(call));
        }
    }
}

#[cfg(test)]
mod tests;
