//! An incremental linearizability checker (Herlihy and Wing 1990).
//!
//! It follows Wing and Gong with Lowe's improvements ("Testing for linearizability", 2017): states are cached, and a
//! call is ordered only when an answer requires it. A [`Line`] keeps every possible *world*: a state of the object,
//! and the open calls that have already taken effect in it. Each answer removes the worlds in which it is wrong. If
//! none is left, the history isn't linearizable.
//!
//! A *lost* call, one that ended without an answer, stays open forever. If two worlds have the same state and one
//! used only a subset of the other's lost calls, the other is dropped. Otherwise every lost call would double the
//! worlds.
//!
//! The problem is NP-complete, so the number of worlds is limited. A line that exceeds the limit falls *behind*: it
//! only records events, and retries later when known answers let it prune. If that fails too, it searches for a
//! single order ([`recorded`](super::recorded)), and finally reports *not decided*.

mod catch_up;
mod worlds;

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::sync::Arc;

use super::recorded::Lookahead;
use super::sparse_table::SparseTable;
use catch_up::CatchUp;
use worlds::{OpenCall, World, WorldSet, worlds_after_answer};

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
    /// The open and the lost calls.
    open_calls: Vec<OpenCall<M>>,
    worlds: Vec<World<M>>,
    budget: usize,
    /// An additional limit on the steps of each search for an order.
    steps: usize,
    /// The latest state that was the only one possible.
    certain: Arc<M::State>,
    /// The events since `certain`, including the start of each call that was open then.
    events: SparseTable<CallEvent<M>, EVENT_CHUNK>,
    count: u64,
    /// `None` if the line isn't behind.
    behind: Option<CatchUp<M>>,
}

/// A recorded event of a call.
#[derive(Clone, Debug)]
enum CallEvent<M: Model> {
    Begins(CallId, Arc<M::Call>),
    Answered(CallId, M::Answer),
    Withdrawn(CallId),
    Lost(CallId),
}

/// The budget for finding one order: a fixed number of steps, and a number per event.
const SEARCH_STEPS: (usize, usize) = (20_000, 20);

/// The chunk size for recorded events. It is small because there are many lines with few events each.
const EVENT_CHUNK: usize = 8;

/// The maximum number of events that a line records while it is behind.
const MAX_EVENTS: u64 = 100_000;

impl<M: Lookahead> Line<M> {
    /// Creates a line for an object in `state`. `budget` limits the worlds explored for one answer.
    pub fn new(state: M::State, budget: usize) -> Line<M> {
        let state = Arc::new(state);
        let world = World { state: state.clone(), done: BTreeMap::new(), spent: Vec::new() };
        Line {
            verdict: Verdict::Linearizable,
            open_calls: Vec::new(),
            worlds: vec![world],
            budget,
            steps: usize::MAX,
            certain: state,
            events: SparseTable::default(),
            count: 0,
            behind: None,
        }
    }

    /// Limits each search to `steps`.
    pub fn within(self, steps: usize) -> Line<M> {
        Line { budget: self.budget.min(steps), steps, ..self }
    }

    /// Returns the latest verdict. If the line is behind, it is that of the last attempt.
    pub fn verdict(&self) -> Verdict {
        self.verdict
    }

    /// Returns whether any verdict on this line may be another than *linearizable*.
    pub(super) fn is_doubtful(&self) -> bool {
        self.verdict != Verdict::Linearizable || self.behind.is_some()
    }

    /// Returns an up-to-date verdict, searching if the line is behind.
    pub fn verdict_now(&self) -> Verdict {
        self.verdict_after(self.usual_steps())
    }

    /// Returns the verdict after searching at most `steps` steps.
    pub fn verdict_after(&self, steps: usize) -> Verdict {
        match self.behind {
            Some(_) if self.verdict != Verdict::NotLinearizable => {
                self.search_order(steps).err().unwrap_or(Verdict::Linearizable)
            }
            _ => self.verdict,
        }
    }

    fn usual_steps(&self) -> usize {
        (SEARCH_STEPS.0 + SEARCH_STEPS.1 * self.count as usize).min(self.steps)
    }

    /// Returns the state, if only one is possible, and the calls that may still happen in it.
    pub fn certain(&self) -> Option<(&M::State, impl Iterator<Item = CallId>)> {
        let calls = || self.open_calls.iter().map(|call| call.id);
        self.is_certain().then(|| (&*self.worlds[0].state, calls()))
    }

    /// Records the start of a call.
    pub fn begin(&mut self, id: CallId, call: Arc<M::Call>) {
        self.begin_with_answer(id, call, None);
    }

    fn begin_with_answer(&mut self, id: CallId, call: Arc<M::Call>, known_answer: Option<M::Answer>) {
        self.record_event(CallEvent::Begins(id, call.clone()));
        self.open_calls.push(OpenCall { id, call, lost: false, known_answer });
    }

    /// Records the answer to a call.
    pub fn answer(&mut self, id: CallId, answer: &M::Answer) {
        self.process_answer(id, answer);
        self.retry_if_due();
    }

    /// Removes the worlds in which an answer is wrong, or falls behind.
    fn process_answer(&mut self, id: CallId, answer: &M::Answer) {
        self.record_event(CallEvent::Answered(id, answer.clone()));
        let alone = self.open_calls.len() == 1;
        let call = self.open_calls.iter().find(|call| call.id == id);
        let keeps_up = self.behind.is_none() && self.verdict == Verdict::Linearizable;
        if let Some(call) = call.filter(|_| keeps_up) {
            match &mut self.worlds[..] {
                // A call that overlaps no other one happens now: there is nothing to search.
                [world] if alone && world.done.is_empty() && M::by_itself(&world.state).next().is_none() => {
                    if M::step(Arc::make_mut(&mut world.state), &call.call) != *answer {
                        self.set_worlds(Vec::new());
                    }
                }
                _ => match worlds_after_answer(&self.worlds, &self.open_calls, (id, answer), self.budget) {
                    Some(worlds) => self.set_worlds(worlds),
                    None => {
                        self.verdict = Verdict::NotDecided;
                        self.behind = Some(CatchUp::new());
                    }
                },
            }
        }
        self.forget(id);
        self.drop_old_events();
    }

    /// Ends a call that is known not to have happened.
    pub(crate) fn withdraw(&mut self, id: CallId) {
        self.record_event(CallEvent::Withdrawn(id));
        self.forget(id);
        if self.verdict == Verdict::Linearizable && self.behind.is_none() {
            let worlds = std::mem::take(&mut self.worlds);
            self.set_worlds(worlds.into_iter().filter(|world| !world.done.contains_key(&id)).collect());
        }
    }

    /// Ends a call without an answer. It may take effect at any time, or never.
    pub fn lose(&mut self, id: CallId) {
        self.record_event(CallEvent::Lost(id));
        let Some(call) = self.open_calls.iter_mut().find(|call| call.id == id) else { return };
        call.lost = true;
        let read = M::reads_only(&call.call);
        if read {
            self.forget(id); // No answer can depend on whether it happened.
        }
        let mut reached = WorldSet::new();
        for mut world in std::mem::take(&mut self.worlds) {
            if world.done.remove(&id).is_some() && !read {
                world.spend(id);
            }
            reached.add(&world);
        }
        self.worlds = reached.into_worlds();
    }

    /// Merges another line into this one, because a call uses both objects.
    pub fn join(&mut self, other: Line<M>, join: impl Fn(&M::State, &M::State) -> M::State) {
        self.verdict = self.verdict.max(other.verdict);
        self.open_calls.extend(other.open_calls);
        // The two lines were independent, so their events can simply be concatenated.
        self.certain = Arc::new(join(&self.certain, &other.certain));
        other.events.iter().for_each(|(_, event)| self.record_event(event.clone()));
        if self.behind.is_some()
            || other.behind.is_some()
            || self.worlds.len() * other.worlds.len() > self.budget
        {
            self.verdict = self.verdict.max(Verdict::NotDecided);
            self.behind = Some(CatchUp::new());
            return;
        }
        let left = std::mem::take(&mut self.worlds);
        let pairs = left.iter().flat_map(|left| other.worlds.iter().map(move |right| (left, right)));
        self.worlds = pairs.map(|(left, right)| left.combined_with(right, &join)).collect();
    }

    fn forget(&mut self, id: CallId) {
        self.open_calls.retain(|call| call.id != id);
    }

    fn set_worlds(&mut self, worlds: Vec<World<M>>) {
        self.worlds = worlds;
        if self.worlds.is_empty() {
            self.verdict = Verdict::NotLinearizable;
        }
        // A lost call that took effect in every world needs no more tracking.
        let first = self.worlds.first().map(|world| world.spent.clone()).unwrap_or_default();
        for id in first {
            if self.worlds.iter().all(|world| world.spent.binary_search(&id).is_ok()) {
                self.worlds.iter_mut().for_each(|world| world.spent.retain(|spent| *spent != id));
                self.forget(id);
            }
        }
    }

    fn is_certain(&self) -> bool {
        let certain = |world: &World<M>| world.done.is_empty() && world.spent.is_empty();
        self.behind.is_none()
            && self.verdict == Verdict::Linearizable
            && matches!(&self.worlds[..], [world] if certain(world))
    }

    fn record_event(&mut self, event: CallEvent<M>) {
        if self.count <= MAX_EVENTS {
            *self.events.slot(self.count) = Some(event);
            self.count += 1;
        }
    }

    /// Drops the recorded events once only one state is possible. An idle line keeps none, because each keyframe of a
    /// recording holds every line.
    fn drop_old_events(&mut self) {
        let is_due = self.open_calls.is_empty() || self.count > 2 * self.open_calls.len() as u64 + 4;
        if is_due && self.is_certain() {
            self.open_calls.shrink_to_fit();
            self.certain = self.worlds[0].state.clone();
            (self.events, self.count) = (SparseTable::default(), 0);
            for OpenCall { id, call, .. } in self.open_calls.clone() {
                self.record_event(CallEvent::Begins(id, call));
            }
        }
    }
}

#[cfg(test)]
mod tests;
