//! The possible states of an object, and how an answer narrows them down.
//!
//! A *lost* call, one that ended without an answer, stays open forever. Four rules keep the worlds few:
//!
//! - If two worlds have the same state and one used only a subset of the other's lost calls, the other is dropped.
//! - A read whose answer is known takes effect as soon as that answer fits.
//! - Calls that are equal, with equal outcomes, take effect in the order of their ends.
//! - A lost call is tried only if another open call could notice it.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use super::{CallId, Model};
use crate::check::recorded::{Lookahead, keep_noticeable};

/// The number of open calls that one step pays for going through.
const OPEN_CALLS_PER_STEP: usize = 16;

/// All ways in which the processed events may have happened. If there is none, they aren't linearizable.
#[derive(Clone, Debug)]
pub(super) struct Worlds<M: Model> {
    /// The calls that may still take effect, sorted by rank.
    open_calls: Vec<OpenCall<M>>,
    worlds: Vec<World<M>>,
}

/// A call that has begun.
#[derive(Clone, Debug)]
pub(super) struct OpenCall<M: Model> {
    pub id: CallId,
    pub call: Arc<M::Call>,
    /// `None` while the call is pending.
    pub outcome: Option<Outcome<M>>,
}

/// How a call has ended.
#[derive(Clone, Debug)]
pub(super) enum Outcome<M: Model> {
    /// An earlier answer of the same object has a lower rank.
    Answered {
        rank: u64,
        answer: Arc<M::Answer>,
    },
    Withdrawn,
    Lost,
}

/// One way in which everything may have happened.
#[derive(Clone, Debug)]
struct World<M: Model> {
    /// Shared by worlds that differ in the calls only.
    state: Arc<M::State>,
    done: Done<M>,
    /// The lost calls that have happened in it, sorted.
    spent: Vec<CallId>,
}

/// The open calls that have taken effect in a world, sorted. A pending call has the answer that it must get.
type Done<M> = Vec<(CallId, Option<Arc<<M as Model>::Answer>>)>;

/// A set of worlds without redundant ones.
struct WorldSet<M: Model> {
    /// The minimal sets of lost calls that lead to each situation.
    spent_for: BTreeMap<Situation<M>, Vec<Vec<CallId>>>,
    count: usize,
}

/// The key by which worlds are compared: the state, and the open calls that have taken effect.
type Situation<M> = (Arc<<M as Model>::State>, Done<M>);

/// Subtracts a cost from the steps. Returns `None`, and leaves no steps, if they don't suffice.
pub(super) fn spend(steps: &mut usize, cost: usize) -> Option<()> {
    let suffices = cost <= *steps;
    *steps = steps.saturating_sub(cost);
    suffices.then_some(())
}

impl<M: Model> OpenCall<M> {
    /// Returns the answer; `None` if there is none, or none yet.
    pub fn answer(&self) -> Option<&M::Answer> {
        if let Some(Outcome::Answered { answer, .. }) = &self.outcome { Some(answer) } else { None }
    }

    fn rank(&self) -> u64 {
        if let Some(Outcome::Answered { rank, .. }) = self.outcome { rank } else { u64::MAX }
    }

    fn is_lost(&self) -> bool {
        matches!(self.outcome, Some(Outcome::Lost))
    }

    fn is_answered_read(&self) -> bool {
        self.answer().is_some() && M::reads_only(&self.call)
    }
}

impl<M: Lookahead> Worlds<M> {
    pub fn new(state: Arc<M::State>) -> Worlds<M> {
        Worlds { open_calls: Vec::new(), worlds: vec![World { state, done: Vec::new(), spent: Vec::new() }] }
    }

    pub fn count(&self) -> usize {
        self.worlds.len()
    }

    pub fn open_calls(&self) -> &[OpenCall<M>] {
        &self.open_calls
    }

    /// Returns the state if there is only one world, and no open call has taken effect in it.
    pub fn only_state(&self) -> Option<&Arc<M::State>> {
        let [world] = &self.worlds[..] else { return None };
        (world.done.is_empty() && world.spent.is_empty()).then_some(&world.state)
    }

    pub fn shrink_to_fit(&mut self) {
        self.open_calls.shrink_to_fit();
        self.worlds.shrink_to_fit();
    }

    /// Processes the start of a call. No answer can depend on a withdrawn call or on a lost read.
    pub fn open(&mut self, call: OpenCall<M>) {
        let is_withdrawn = matches!(call.outcome, Some(Outcome::Withdrawn));
        if is_withdrawn || call.is_lost() && M::reads_only(&call.call) {
            return;
        }
        let index = self.open_calls.partition_point(|other| other.rank() <= call.rank());
        self.open_calls.insert(index, call);
    }

    /// Removes the worlds that contradict the outcome of a pending call. Does nothing unless its start was processed.
    pub fn learn(&mut self, id: CallId, outcome: Outcome<M>) {
        let is_meant = |call: &OpenCall<M>| call.id == id && call.outcome.is_none();
        let Some(index) = self.open_calls.iter().position(is_meant) else { return };
        let call = OpenCall { outcome: Some(outcome), ..self.open_calls.remove(index) };
        self.open(call.clone());
        if !self.worlds.iter().any(|world| world.has(id)) {
            return;
        }
        let mut kept = WorldSet::new();
        for mut world in std::mem::take(&mut self.worlds) {
            if world.learn(&call) {
                kept.add(&world);
            }
        }
        self.set_worlds(kept);
    }

    /// Processes the end of an answered call. Returns `None`, and changes no world, if that takes more than the steps, or
    /// more than `max_worlds`.
    pub fn close(&mut self, id: CallId, max_worlds: usize, steps: &mut usize) -> Option<()> {
        spend(steps, 1 + self.open_calls.len() / OPEN_CALLS_PER_STEP)?;
        match (&mut self.worlds[..], &self.open_calls[..]) {
            // A call that overlaps no other one happens now: there is nothing to search.
            ([world], [only]) if world.done.is_empty() && M::by_itself(&world.state).next().is_none() => {
                if only.answer() != Some(&M::step(Arc::make_mut(&mut world.state), &only.call)) {
                    self.worlds.clear();
                }
            }
            _ => self.set_worlds(self.explore(id, max_worlds, steps)?),
        }
        self.open_calls.retain(|call| call.id != id);
        Some(())
    }

    /// Combines each world with each world of another object.
    pub fn join(&mut self, other: &Worlds<M>, join: impl Fn(&M::State, &M::State) -> M::State) {
        other.open_calls.iter().for_each(|call| self.open(call.clone()));
        for left in std::mem::take(&mut self.worlds) {
            for right in &other.worlds {
                let mut both = World { state: Arc::new(join(&left.state, &right.state)), ..left.clone() };
                right.done.iter().for_each(|(id, answer)| both.mark_done(*id, answer.clone()));
                right.spent.iter().for_each(|id| both.mark_spent(*id));
                self.worlds.push(both);
            }
        }
    }

    /// Returns the worlds in which the call `id` has taken effect.
    fn explore(&self, id: CallId, max_worlds: usize, steps: &mut usize) -> Option<WorldSet<M>> {
        let reads: Vec<&OpenCall<M>> =
            self.open_calls.iter().filter(|call| call.is_answered_read()).collect();
        let choices = self.list_choices();
        let mut explained = WorldSet::new();
        let mut tried = WorldSet::new();
        let mut queue: VecDeque<World<M>> = self.worlds.iter().cloned().collect();
        while let Some(mut world) = queue.pop_front() {
            spend(steps, 1 + choices.len() / OPEN_CALLS_PER_STEP)?;
            for read in &reads {
                if !world.has(id) && !world.has(read.id) {
                    spend(steps, 1)?;
                    world = world.after(read).unwrap_or(world);
                }
            }
            if let Ok(index) = world.find_done(id) {
                world.done.remove(index);
                explained.add(&world);
                continue;
            }
            let mut successors: Vec<World<M>> = Vec::new();
            for state in M::by_itself(&world.state) {
                spend(steps, 1)?;
                successors.push(World { state: Arc::new(state), ..world.clone() });
            }
            for (call, predecessor) in &choices {
                if !world.has(call.id) && predecessor.is_none_or(|predecessor| world.has(predecessor)) {
                    spend(steps, 1)?;
                    successors.extend(world.after(call));
                }
            }
            queue.extend(successors.into_iter().filter(|later| tried.add(later)));
            if tried.count > max_worlds {
                return None;
            }
        }
        Some(explained)
    }

    /// Returns the calls that are tried in any order, each with the equal call that must take effect before it, if any.
    fn list_choices(&self) -> Vec<(&OpenCall<M>, Option<CallId>)> {
        let mut next = Vec::new();
        let mut lost = Vec::new();
        let mut indexes: Vec<usize> = Vec::new();
        for (index, open) in self.open_calls.iter().enumerate() {
            if open.is_lost() {
                lost.push((index, &*open.call));
            } else {
                next.push((&*open.call, open.answer()));
                indexes.extend((!open.is_answered_read()).then_some(index));
            }
        }
        indexes.extend(keep_noticeable::<M>(next, lost));
        let mut latest = BTreeMap::new();
        let mut choices = Vec::new();
        for open in indexes.into_iter().map(|index| &self.open_calls[index]) {
            let has_ended = open.outcome.is_some();
            let predecessor =
                if has_ended { latest.insert((&*open.call, open.answer()), open.id) } else { None };
            choices.push((open, predecessor));
        }
        choices
    }

    fn set_worlds(&mut self, worlds: WorldSet<M>) {
        self.worlds = worlds.into_worlds();
        // A lost call that took effect in every world needs no more tracking.
        let first = self.worlds.first().map(|world| world.spent.clone()).unwrap_or_default();
        for id in first {
            if self.worlds.iter().all(|world| world.spent.binary_search(&id).is_ok()) {
                self.worlds.iter_mut().for_each(|world| world.spent.retain(|spent| *spent != id));
                self.open_calls.retain(|call| call.id != id);
            }
        }
    }
}

impl<M: Model> World<M> {
    fn has(&self, id: CallId) -> bool {
        self.find_done(id).is_ok() || self.spent.binary_search(&id).is_ok()
    }

    /// Returns the index of a call in `done`, or where to insert it.
    fn find_done(&self, id: CallId) -> Result<usize, usize> {
        self.done.binary_search_by_key(&id, |(done, _)| *done)
    }

    fn mark_done(&mut self, id: CallId, answer: Option<Arc<M::Answer>>) {
        if let Err(index) = self.find_done(id) {
            self.done.insert(index, (id, answer));
        }
    }

    fn mark_spent(&mut self, id: CallId) {
        if let Err(index) = self.spent.binary_search(&id) {
            self.spent.insert(index, id);
        }
    }

    /// Takes note of the outcome of a call that was pending. Returns whether this world is still possible.
    fn learn(&mut self, call: &OpenCall<M>) -> bool {
        let Ok(index) = self.find_done(call.id) else { return true };
        if !call.is_lost() {
            return self.done[index].1.take().is_some_and(|given| call.answer() == Some(&*given));
        }
        self.done.remove(index);
        if !M::reads_only(&call.call) {
            self.mark_spent(call.id);
        }
        true
    }

    /// Returns the world after this call, or `None` if the call is useless or contradicts its answer.
    fn after(&self, call: &OpenCall<M>) -> Option<World<M>> {
        let mut state = (*self.state).clone();
        let answer = M::step(&mut state, &call.call);
        if call.answer().is_some_and(|known| *known != answer) || call.is_lost() && state == *self.state {
            return None;
        }
        let mut later = self.clone();
        if !M::reads_only(&call.call) {
            later.state = Arc::new(state);
        }
        if call.is_lost() {
            later.mark_spent(call.id);
        } else {
            later.mark_done(call.id, call.outcome.is_none().then(|| Arc::new(answer)));
        }
        Some(later)
    }
}

impl<M: Model> WorldSet<M> {
    fn new() -> WorldSet<M> {
        WorldSet { spent_for: BTreeMap::new(), count: 0 }
    }

    /// Adds a world unless the same situation is known with a subset of its lost calls. Returns whether it was added.
    fn add(&mut self, world: &World<M>) -> bool {
        let place = self.spent_for.entry((world.state.clone(), world.done.clone())).or_default();
        if place.iter().any(|spent| is_subset(spent, &world.spent)) {
            return false;
        }
        place.retain(|spent| !is_subset(&world.spent, spent));
        place.push(world.spent.clone());
        self.count += 1;
        true
    }

    fn into_worlds(self) -> Vec<World<M>> {
        let worlds = self.spent_for.into_iter().flat_map(|((state, done), spent)| {
            spent.into_iter().map(move |spent| World { state: state.clone(), done: done.clone(), spent })
        });
        worlds.collect()
    }
}

/// Returns whether one sorted list is a subset of another.
fn is_subset(few: &[CallId], many: &[CallId]) -> bool {
    few.iter().all(|id| many.binary_search(id).is_ok())
}
