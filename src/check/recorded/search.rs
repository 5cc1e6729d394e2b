//! A depth-first search for an order (Wing and Gong 1993) that caches dead ends (Lowe 2017).
//!
//! A call may come next if no remaining call ended before it began. Four rules keep the search small:
//!
//! - Dead ends are cached by state and set of ordered calls.
//! - A call that changed nothing and whose answer fits now is taken at once, without alternatives.
//! - A state is dropped if some remaining answer can't be reached from it.
//! - Lost calls are tried last, starting with one that explains an answer. Equal ones are used oldest first.
//!
//! Thousands of calls may overlap. So the few that end first are tried before the rest is listed, and calls that
//! changed nothing are indexed by their answer.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{Call, Calls};
use crate::check::linearize::{Model, Verdict};

/// A model in which some answers reveal the state, so that the search can look ahead.
pub trait Foresee: Model<Call: Ord> {
    /// What an answer reveals about the state.
    type Sight: Ord;

    /// Returns what this answer reveals, if anything.
    fn sight<'a>(call: &Self::Call, answer: &'a Self::Answer) -> Option<&'a Self::Sight>;

    /// Returns what an answer would reveal about this state.
    fn seen_in(state: &Self::State) -> Option<&Self::Sight>;

    /// Whether the state matches `sight`. With `grows`, also whether appending could make it match.
    fn is_in_sight(state: &Self::State, sight: &Self::Sight, grows: bool) -> bool;

    /// Whether a call can produce `sight` regardless of the state before.
    fn leads_to(call: &Self::Call, sight: &Self::Sight, grows: bool) -> bool;

    /// Whether the state after a call depends on the state before.
    fn grows(call: &Self::Call) -> bool;

    /// Whether the answer shows that the call changed nothing.
    fn changed_nothing(call: &Self::Call, answer: &Self::Answer) -> bool;
}

/// Searches for an order. Each call tried costs one unit of `budget`; if that runs out, the verdict is *not decided*.
pub fn order<M: Foresee>(calls: &Calls<M>, budget: &mut usize) -> Verdict {
    final_state(calls, budget).err().unwrap_or(Verdict::Linearizable)
}

/// Like [`order`], but returns the state after the order that it finds.
pub(crate) fn final_state<M: Foresee>(
    calls: &Calls<M>,
    budget: &mut usize,
) -> Result<Arc<M::State>, Verdict> {
    let mut search = Search::new(&calls.calls);
    if search.left == 0 {
        return Ok(Arc::new(calls.state.clone()));
    }
    let mut path = vec![search.place(Arc::new(calls.state.clone()), true)];
    while let Some(place) = path.last_mut() {
        let Some(step) = place.options.pop() else {
            match std::mem::replace(&mut place.left, Left::Nothing) {
                Left::Others => {
                    (place.options, place.left) = (search.other_candidates(&place.state), Left::Lost);
                    continue;
                }
                Left::Lost => {
                    place.options = search.lost_before(search.deadline(), &place.state);
                    *budget = budget.saturating_sub(search.lost.len());
                    continue;
                }
                Left::Nothing => search.remember(&place.state),
            }
            path.pop();
            if let Some(step) = path.last().and_then(|place| place.taken) {
                search.take_back(step);
            }
            continue;
        };
        let Some(left) = budget.checked_sub(1) else { return Err(Verdict::NotDecided) };
        *budget = left;
        let Some(state) = search.after(&place.state, step) else { continue };
        let taken = search.take(step);
        if search.left == 0 {
            return Ok(state);
        }
        let by_answer = matches!(step, Step::Answered(_));
        place.taken = Some(taken);
        if !search.is_doomed(&state)
            && !search.is_dead_end(&state)
            && (by_answer || !was_visited(&path, &state))
        {
            path.push(search.place(state, by_answer));
        } else {
            search.take_back(taken);
        }
    }
    Err(Verdict::NotLinearizable)
}

/// Whether the path already reached this state since its last answered call. Reaching it again only wastes lost
/// calls.
fn was_visited<M: Foresee>(path: &[Node<M>], state: &Arc<M::State>) -> bool {
    let since = path.iter().rposition(|place| place.by_answer).unwrap_or(0);
    path[since..].iter().any(|place| place.state == *state)
}

/// The number of calls that are tried before all options are listed.
const FIRST_OPTIONS: usize = 8;

/// The number of upcoming calls whose answers are checked for being reachable.
const LOOKAHEAD: usize = 64;

/// Marks the end of a linked list.
const NONE: usize = usize::MAX;

struct Search<'a, M: Foresee> {
    answered: Vec<Answered<'a, M>>,
    /// The heads of the two linked lists of remaining calls: by start and by end.
    first: usize,
    first_end: usize,
    /// The remaining calls that changed nothing, by what their answers reveal.
    quiet: BTreeMap<Option<&'a M::Sight>, BTreeSet<usize>>,
    /// The number of remaining calls.
    left: usize,
    /// One past the highest position of an ordered call.
    reached: usize,
    lost: Vec<Lost<'a, M>>,
    /// Whether the history contains a call that builds on the previous value, such as an append.
    grows: bool,
    tried: BTreeMap<Point<M>, Vec<Spent>>,
}

/// An answered call, as a node of both linked lists.
struct Answered<'a, M: Foresee> {
    begins: usize,
    ends: usize,
    deed: &'a M::Call,
    said: &'a M::Answer,
    /// Whether it may have changed something.
    changes: bool,
    previous: usize,
    next: usize,
    /// The neighbours in the list that is sorted by end time.
    previous_end: usize,
    next_end: usize,
}

/// A group of calls that have the same operation and never got an answer.
struct Lost<'a, M: Foresee> {
    deed: &'a M::Call,
    /// Their start times, in ascending order.
    begin: Vec<usize>,
    /// How many of them the current order uses.
    spent: usize,
}

/// One way to extend the order.
#[derive(Clone, Copy)]
enum Step {
    Answered(usize),
    Lost(usize),
    /// The state changes without a call.
    ByItself(usize),
}

/// A step on the path, with the earlier value of `reached` for backtracking.
#[derive(Clone, Copy)]
struct Taken {
    step: Step,
    reached: usize,
}

/// A node on the search path.
struct Node<M: Foresee> {
    state: Arc<M::State>,
    options: Vec<Step>,
    /// The group of steps to try once `options` is empty.
    left: Left,
    taken: Option<Taken>,
    /// Whether the step to this node was an answered call.
    by_answer: bool,
}

/// The group of steps that a node tries next.
#[derive(Clone, Copy)]
enum Left {
    /// The answered calls that were not among the first options.
    Others,
    Lost,
    Nothing,
}

/// A cache key: the state, `reached`, and the earlier calls that aren't ordered yet.
type Point<M> = (Arc<<M as Model>::State>, usize, Vec<usize>);

/// Pairs of a group of lost calls and how many of them are used. Unused groups are left out.
type Spent = Vec<(usize, usize)>;

impl<'a, M: Foresee> Search<'a, M> {
    fn new(calls: &'a [Call<M>]) -> Search<'a, M> {
        let ended = calls.iter().filter_map(|call| Some((call, call.end.as_ref()?)));
        let mut answered: Vec<Answered<M>> = ended
            .zip(0usize..)
            .map(|((Call { begins, deed, .. }, (ends, said)), place)| Answered {
                begins: *begins,
                ends: *ends,
                deed: &**deed,
                said,
                changes: !M::changed_nothing(deed, said),
                previous: place.checked_sub(1).unwrap_or(NONE),
                next: place + 1,
                previous_end: NONE,
                next_end: NONE,
            })
            .collect();
        if let Some(last) = answered.last_mut() {
            last.next = NONE;
        }
        let mut by_end: Vec<usize> = (0..answered.len()).collect();
        by_end.sort_unstable_by_key(|place| answered[*place].ends);
        for pair in by_end.windows(2) {
            (answered[pair[0]].next_end, answered[pair[1]].previous_end) = (pair[1], pair[0]);
        }
        let mut quiet: BTreeMap<Option<&M::Sight>, BTreeSet<usize>> = BTreeMap::new();
        for (place, call) in answered.iter().enumerate() {
            if !call.changes {
                quiet.entry(M::sight(call.deed, call.said)).or_default().insert(place);
            }
        }
        let mut lost: BTreeMap<&M::Call, Vec<usize>> = BTreeMap::new();
        for call in calls.iter().filter(|call| call.end.is_none() && !M::reads_only(&call.deed)) {
            lost.entry(&*call.deed).or_default().push(call.begins);
        }
        let lost = lost.into_iter().map(|(deed, begin)| Lost { deed, begin, spent: 0 }).collect();
        let grows = calls.iter().any(|call| M::grows(&call.deed));
        let left = answered.len();
        let first_end = by_end.first().copied().unwrap_or(NONE);
        Search { answered, first: 0, first_end, quiet, left, reached: 0, lost, grows, tried: BTreeMap::new() }
    }

    /// Creates a node with the first few options, the best one last.
    fn place(&self, state: Arc<M::State>, by_answer: bool) -> Node<M> {
        let at_once = self.at_once(&state);
        let left = if at_once.is_some() { Left::Nothing } else { Left::Others };
        let options = match at_once {
            Some(place) => vec![Step::Answered(place)],
            None => self.first_candidates().into_iter().rev().map(Step::Answered).collect(),
        };
        Node { state, options, left, taken: None, by_answer }
    }

    /// Finds a call that may come next, changes nothing, and whose answer fits this state.
    fn at_once(&self, state: &Arc<M::State>) -> Option<usize> {
        let deadline = self.deadline();
        let fits = |place: &&usize| self.after(state, Step::Answered(**place)).is_some();
        let told = |sight: Option<&M::Sight>| {
            let calls = self.quiet.get(&sight).into_iter().flatten();
            calls.take_while(|place| self.answered[**place].begins <= deadline).find(fits).copied()
        };
        let seen = M::seen_in(state).and_then(|sight| told(Some(sight)));
        seen.or_else(|| told(None))
    }

    /// Returns the earliest end of a remaining call. A call that starts later can't come next.
    fn deadline(&self) -> usize {
        self.answered.get(self.first_end).map_or(usize::MAX, |call| call.ends)
    }

    /// Returns the first few calls that may come next, sorted by end time.
    fn first_candidates(&self) -> Vec<usize> {
        let deadline = self.deadline();
        let known = |place: usize| (place != NONE).then_some(place);
        let by_end =
            std::iter::successors(known(self.first_end), |place| known(self.answered[*place].next_end));
        by_end.take(FIRST_OPTIONS).filter(|place| self.answered[*place].begins <= deadline).collect()
    }

    /// Returns the possible steps that `first_candidates` left out, except lost calls. The most promising one is
    /// last.
    fn other_candidates(&self, state: &Arc<M::State>) -> Vec<Step> {
        let (deadline, few) = (self.deadline(), self.first_candidates());
        let next = self.remaining().take_while(|place| self.answered[*place].begins <= deadline);
        let mut next: Vec<usize> = next.filter(|place| !few.contains(place)).collect();
        next.sort_unstable_by_key(|place| std::cmp::Reverse(self.answered[*place].ends));
        // Options are taken from the end, so changes without a call are tried last.
        let alone = (0..M::by_itself(state).count()).map(Step::ByItself);
        alone.chain(next.into_iter().map(Step::Answered)).collect()
    }

    /// Returns the lost calls that may come next and would change the state. The most promising one is last.
    fn lost_before(&self, deadline: usize, state: &Arc<M::State>) -> Vec<Step> {
        let begun = |lost: &Lost<M>| lost.begin.get(lost.spent).is_some_and(|begins| *begins < deadline);
        let kinds = (0..self.lost.len()).filter(|kind| begun(&self.lost[*kind])).map(Step::Lost);
        let waits = |place: &usize| self.after(state, Step::Answered(*place)).is_none();
        let waiting: Vec<usize> = self
            .remaining()
            .take_while(|place| self.answered[*place].begins < deadline)
            .filter(waits)
            .collect();
        let later = kinds.filter_map(|step| Some((step, self.after(state, step)?)));
        let explains =
            |state: &Arc<M::State>| waiting.iter().any(|p| self.after(state, Step::Answered(*p)).is_some());
        let (good, bad): (Vec<_>, Vec<_>) = later.partition(|(_, state)| explains(state));
        bad.into_iter().chain(good).map(|(step, _)| step).collect()
    }

    /// Returns the remaining calls by start time.
    fn remaining(&self) -> impl Iterator<Item = usize> {
        let known = |place: usize| (place != NONE).then_some(place);
        std::iter::successors(known(self.first), move |place| known(self.answered[*place].next))
    }

    /// Returns the state after a step, or `None` if its answer is wrong or it is useless.
    fn after(&self, state: &Arc<M::State>, step: Step) -> Option<Arc<M::State>> {
        let mut after = state.clone();
        let fits = match step {
            Step::Answered(place) => {
                let call = &self.answered[place];
                if M::reads_only(call.deed) {
                    // A read runs on a temporary copy, so the next node keeps sharing the state.
                    M::step(&mut (**state).clone(), call.deed) == *call.said
                } else {
                    M::step(Arc::make_mut(&mut after), call.deed) == *call.said
                }
            }
            Step::Lost(kind) => {
                M::step(Arc::make_mut(&mut after), self.lost[kind].deed);
                after != *state
            }
            Step::ByItself(nth) => {
                after = Arc::new(M::by_itself(state).nth(nth)?);
                true
            }
        };
        fits.then_some(after)
    }

    /// Whether the answer of an upcoming read is unreachable from this state.
    fn is_doomed(&self, state: &M::State) -> bool {
        let next = self.remaining().take(LOOKAHEAD).map(|place| &self.answered[place]);
        let mut seen = next.filter_map(|call| Some((M::sight(call.deed, call.said)?, call.ends)));
        seen.any(|(sight, ends)| !self.may_become(state, sight, ends))
    }

    /// Whether the observed value `sight` can result from this state, or from a write that starts before `before`.
    fn may_become(&self, state: &M::State, sight: &M::Sight, before: usize) -> bool {
        if M::is_in_sight(state, sight, self.grows) {
            return true;
        }
        for (count, place) in self.remaining().enumerate() {
            let call = &self.answered[place];
            if call.begins > before {
                break;
            }
            if count == LOOKAHEAD || M::leads_to(call.deed, sight, self.grows) {
                return true;
            }
        }
        self.lost.iter().any(|lost| {
            lost.begin.get(lost.spent).is_some_and(|begins| *begins < before)
                && M::leads_to(lost.deed, sight, self.grows)
        })
    }

    fn take(&mut self, step: Step) -> Taken {
        let taken = Taken { step, reached: self.reached };
        match step {
            Step::ByItself(_) => {}
            Step::Lost(kind) => self.lost[kind].spent += 1,
            Step::Answered(place) => {
                let Answered { previous, next, previous_end, next_end, .. } = self.answered[place];
                self.link(previous, next);
                self.link_ends(previous_end, next_end);
                self.set_quiet(place, false);
                self.left -= 1;
                self.reached = self.reached.max(place + 1);
            }
        }
        taken
    }

    fn take_back(&mut self, Taken { step, reached }: Taken) {
        match step {
            Step::ByItself(_) => {}
            Step::Lost(kind) => self.lost[kind].spent -= 1,
            Step::Answered(place) => {
                let Answered { previous, next, previous_end, next_end, .. } = self.answered[place];
                self.link(previous, place);
                self.link(place, next);
                self.link_ends(previous_end, place);
                self.link_ends(place, next_end);
                self.set_quiet(place, true);
                self.left += 1;
            }
        }
        self.reached = reached;
    }

    fn link(&mut self, previous: usize, next: usize) {
        match self.answered.get_mut(previous) {
            Some(call) => call.next = next,
            None => self.first = next,
        }
        if let Some(call) = self.answered.get_mut(next) {
            call.previous = previous;
        }
    }

    fn link_ends(&mut self, previous: usize, next: usize) {
        match self.answered.get_mut(previous) {
            Some(call) => call.next_end = next,
            None => self.first_end = next,
        }
        if let Some(call) = self.answered.get_mut(next) {
            call.previous_end = previous;
        }
    }

    /// Adds a call that changed nothing to the index, or removes it.
    fn set_quiet(&mut self, place: usize, is_to_come: bool) {
        let Answered { deed, said, changes, .. } = self.answered[place];
        if !changes && let Some(calls) = self.quiet.get_mut(&M::sight(deed, said)) {
            if is_to_come {
                calls.insert(place)
            } else {
                calls.remove(&place)
            };
        }
    }

    /// Whether the search already failed from here, with at least as many lost calls left to use.
    fn is_dead_end(&self, state: &Arc<M::State>) -> bool {
        !self.tried.is_empty() && {
            let known = self.tried.get(&self.point(state));
            known.is_some_and(|known| known.iter().any(|fewer| is_within(fewer, &self.spent())))
        }
    }

    /// Caches this point as a dead end.
    fn remember(&mut self, state: &Arc<M::State>) {
        let (point, spent) = (self.point(state), self.spent());
        let known = self.tried.entry(point).or_default();
        known.retain(|more| !is_within(&spent, more));
        known.push(spent);
    }

    fn point(&self, state: &Arc<M::State>) -> Point<M> {
        (state.clone(), self.reached, self.remaining().take_while(|place| *place < self.reached).collect())
    }

    fn spent(&self) -> Spent {
        self.lost.iter().map(|lost| lost.spent).enumerate().filter(|(_, n)| *n > 0).collect()
    }
}

/// Whether `few` uses no more lost calls of any kind than `many`.
fn is_within(few: &Spent, many: &Spent) -> bool {
    few.iter().all(|(kind, n)| {
        many.binary_search_by_key(kind, |(kind, _)| *kind).is_ok_and(|place| *n <= many[place].1)
    })
}
