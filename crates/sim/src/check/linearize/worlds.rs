//! The possible states of an object, and how an answer narrows them down.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use super::{CallId, Model};

/// A call that has not ended, or ended without an answer.
#[derive(Clone, Debug)]
pub(super) struct OpenCall<M: Model> {
    pub id: CallId,
    pub call: Arc<M::Call>,
    /// It ended without an answer.
    pub lost: bool,
    /// Its answer, if that is known in advance.
    pub known_answer: Option<M::Answer>,
}

/// One way in which everything may have happened.
#[derive(Clone, Debug)]
pub(super) struct World<M: Model> {
    /// Shared by worlds that differ in the calls only.
    pub state: Arc<M::State>,
    /// The pending calls that have taken effect in this world, with the answers they must get.
    pub done: BTreeMap<CallId, M::Answer>,
    /// The lost calls that have happened in it.
    pub spent: Vec<CallId>,
}

/// A set of worlds without redundant ones.
pub(super) struct WorldSet<M: Model> {
    /// The minimal sets of lost calls that lead to each situation.
    spent_for: BTreeMap<Situation<M>, Vec<Vec<CallId>>>,
    count: usize,
}

/// The key by which worlds are compared: the state, and the open calls that have taken effect.
type Situation<M> = (Arc<<M as Model>::State>, BTreeMap<CallId, <M as Model>::Answer>);

/// Returns the worlds in which the call gets this answer, or `None` if the budget runs out.
pub(super) fn worlds_after_answer<M: Model<Call: Ord>>(
    from: &[World<M>],
    open_calls: &[OpenCall<M>],
    (id, answer): (CallId, &M::Answer),
    budget: usize,
) -> Option<Vec<World<M>>> {
    if from.first().is_some_and(|world| world.min_successors(open_calls, id) > budget) {
        return None;
    }
    let mut explained = WorldSet::new();
    let mut tried = WorldSet::new();
    let mut queue: VecDeque<World<M>> = from.iter().cloned().collect();
    while let Some(mut world) = queue.pop_front() {
        if let Some(given) = world.done.remove(&id) {
            if given == *answer {
                explained.add(&world);
            }
            continue;
        }
        for state in M::by_itself(&world.state) {
            let later = World { state: Arc::new(state), ..world.clone() };
            if tried.add(&later) {
                queue.push_back(later);
            }
        }
        // Equal lost calls are interchangeable, so only the oldest is tried.
        let mut tried_lost = BTreeSet::new();
        for call in open_calls.iter().filter(|call| !world.has(call.id)) {
            if (!call.lost || tried_lost.insert(&call.call))
                && let Some(later) = world.after(call)
                && tried.add(&later)
            {
                queue.push_back(later);
            }
        }
        if tried.count > budget {
            return None;
        }
    }
    Some(explained.into_worlds())
}

impl<M: Model> World<M> {
    fn has(&self, id: CallId) -> bool {
        self.done.contains_key(&id) || self.spent.binary_search(&id).is_ok()
    }

    /// Returns a lower bound on the worlds that must be explored from here to place the call `id`.
    ///
    /// Any subset of the calls whose answers are still unknown may take effect before it.
    fn min_successors(&self, open_calls: &[OpenCall<M>], id: CallId) -> usize {
        let is_free = |call: &&OpenCall<M>| {
            call.id != id && !call.lost && call.known_answer.is_none() && !self.has(call.id)
        };
        if self.has(id) {
            0
        } else {
            2usize.saturating_pow(open_calls.iter().filter(is_free).count() as u32) - 1
        }
    }

    pub fn spend(&mut self, id: CallId) {
        if let Err(place) = self.spent.binary_search(&id) {
            self.spent.insert(place, id);
        }
    }

    /// Returns the world after this call, or `None` if the call is useless or contradicts its known answer.
    fn after(&self, call: &OpenCall<M>) -> Option<World<M>> {
        let mut state = self.state.clone();
        let answer = M::step(Arc::make_mut(&mut state), &call.call);
        if call.known_answer.as_ref().is_some_and(|known_answer| *known_answer != answer) {
            return None;
        }
        if call.lost && state == self.state {
            return None;
        }
        let mut later = World { state, done: self.done.clone(), spent: self.spent.clone() };
        if call.lost {
            later.spend(call.id);
        } else {
            later.done.insert(call.id, answer);
        }
        Some(later)
    }

    pub(crate) fn combined_with(
        &self,
        other: &World<M>,
        join: impl Fn(&M::State, &M::State) -> M::State,
    ) -> World<M> {
        let mut world = self.clone();
        world.state = Arc::new(join(&self.state, &other.state));
        world.done.extend(other.done.iter().map(|(id, answer)| (*id, answer.clone())));
        other.spent.iter().for_each(|id| world.spend(*id));
        world
    }
}

impl<M: Model> WorldSet<M> {
    pub fn new() -> WorldSet<M> {
        WorldSet { spent_for: BTreeMap::new(), count: 0 }
    }

    /// Adds a world unless the same situation is known with a subset of its lost calls. Returns whether it was added.
    pub fn add(&mut self, world: &World<M>) -> bool {
        let place = self.spent_for.entry((world.state.clone(), world.done.clone())).or_default();
        if place.iter().any(|spent| is_subset(spent, &world.spent)) {
            return false;
        }
        place.retain(|spent| !is_subset(&world.spent, spent));
        place.push(world.spent.clone());
        self.count += 1;
        true
    }

    pub(crate) fn into_worlds(self) -> Vec<World<M>> {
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
