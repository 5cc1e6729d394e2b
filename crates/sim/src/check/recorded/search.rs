//! A depth-first search for an order (Wing and Gong 1993) that caches dead ends (Lowe 2017).
//!
//! A call may come next if no remaining call ended before it began. Five rules keep the search small:
//!
//! - Dead ends are cached by state and set of ordered calls.
//! - A call that changed nothing and whose answer fits now is taken at once, without alternatives.
//! - A state is dropped if some remaining answer can't be reached from it.
//! - Lost calls are tried last, starting with one that explains an answer. Equal ones are used oldest first, and
//!   none is tried that every possible next call ignores.
//! - If only reads depend on the state, a lost call is used only if a remaining read can see its effect.
//!
//! Thousands of calls may overlap. So the few that end first are tried before the rest is listed, and calls that
//! changed nothing are indexed by their answer.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{Call, Calls, Lookahead, keep_noticeable};
use crate::check::linearize::{Model, Verdict};

/// Searches for an order. Each call tried costs one unit of `budget`; if that runs out, the verdict is *not decided*.
pub fn order<M: Lookahead>(calls: &Calls<M>, budget: &mut usize) -> Verdict {
    final_state(calls, budget).err().unwrap_or(Verdict::Linearizable)
}

/// Like [`order`], but returns the state after the order that it finds.
pub(crate) fn final_state<M: Lookahead>(
    calls: &Calls<M>,
    budget: &mut usize,
) -> Result<Arc<M::State>, Verdict> {
    let mut search = Search::new(&calls.calls);
    if search.remaining_count == 0 {
        return Ok(Arc::new(calls.state.clone()));
    }
    let mut path = vec![search.new_node(Arc::new(calls.state.clone()), true)];
    while let Some(node) = path.last_mut() {
        let Some(step) = node.options.pop() else {
            match std::mem::replace(&mut node.next_group, StepGroup::Nothing) {
                StepGroup::OtherAnswered => {
                    (node.options, node.next_group) = (search.list_other_steps(&node.state), StepGroup::Lost);
                    continue;
                }
                StepGroup::Lost => {
                    node.options = search.list_lost_steps(search.earliest_end(), &node.state);
                    *budget = budget.saturating_sub(search.lost.len());
                    continue;
                }
                StepGroup::Nothing => search.record_dead_end(&node.state),
            }
            path.pop();
            if let Some(step) = path.last().and_then(|node| node.taken) {
                search.undo_step(step);
            }
            continue;
        };
        let Some(left) = budget.checked_sub(1) else { return Err(Verdict::NotDecided) };
        *budget = left;
        let Some(state) = search.state_after(&node.state, step) else { continue };
        let taken = search.take(step);
        if search.remaining_count == 0 {
            return Ok(state);
        }
        let by_answer = matches!(step, Step::Answered(_));
        node.taken = Some(taken);
        if !search.has_unreachable_read(&state)
            && !search.is_dead_end(&state)
            && (by_answer || !was_visited(&path, &state))
        {
            path.push(search.new_node(state, by_answer));
        } else {
            search.undo_step(taken);
        }
    }
    Err(Verdict::NotLinearizable)
}

/// Whether the path already reached this state since its last answered call. Reaching it again only wastes lost
/// calls.
fn was_visited<M: Lookahead>(path: &[Node<M>], state: &Arc<M::State>) -> bool {
    let since = path.iter().rposition(|node| node.by_answer).unwrap_or(0);
    path[since..].iter().any(|node| node.state == *state)
}

/// The number of calls that are tried before all options are listed.
const MAX_FIRST_CALLS: usize = 8;

/// The number of upcoming calls whose answers are checked for being reachable.
const LOOKAHEAD: usize = 64;

/// Marks the end of a linked list.
const END_OF_LIST: usize = usize::MAX;

struct Search<'a, M: Lookahead> {
    answered: Vec<AnsweredCall<'a, M>>,
    /// The heads of the two linked lists of remaining calls: by start and by end.
    list_heads: usize,
    first_end: usize,
    /// The remaining calls that changed nothing, by what their answers reveal.
    reads_by_value: BTreeMap<Option<u64>, BTreeSet<usize>>,
    /// The number of remaining calls.
    remaining_count: usize,
    /// One past the highest position of an ordered call.
    ordered_end: usize,
    lost: Vec<LostCalls<'a, M>>,
    /// Whether the history contains a call that builds on the previous value, such as an append.
    has_cumulative_call: bool,
    only_reads_see_state: bool,
    dead_ends: BTreeMap<CacheKey<M>, Vec<LostCallCounts>>,
}

/// An answered call, as a node of both linked lists.
struct AnsweredCall<'a, M: Lookahead> {
    begins: usize,
    ends: usize,
    operation: &'a M::Call,
    answer: &'a M::Answer,
    /// Whether it may have changed something.
    may_change_state: bool,
    previous: usize,
    next: usize,
    /// The neighbours in the list that is sorted by end time.
    previous_end: usize,
    next_end: usize,
}

/// A group of calls that have the same operation and never got an answer.
struct LostCalls<'a, M: Lookahead> {
    operation: &'a M::Call,
    /// Their start times, in ascending order.
    start_times: Vec<usize>,
    /// How many of them the current order uses.
    used: usize,
}

/// One way to extend the order.
#[derive(Clone, Copy)]
enum Step {
    Answered(usize),
    Lost(usize),
    /// The state changes without a call.
    Spontaneous(usize),
}

/// A step on the path, with the earlier value of `ordered_end` for backtracking.
#[derive(Clone, Copy)]
struct TakenStep {
    step: Step,
    ordered_end: usize,
}

/// A node on the search path.
struct Node<M: Lookahead> {
    state: Arc<M::State>,
    options: Vec<Step>,
    /// The group of steps to try once `options` is empty.
    next_group: StepGroup,
    taken: Option<TakenStep>,
    /// Whether the step to this node was an answered call.
    by_answer: bool,
}

/// The group of steps that a node tries next.
#[derive(Clone, Copy)]
enum StepGroup {
    /// The answered calls that were not among the first options.
    OtherAnswered,
    Lost,
    Nothing,
}

/// A cache key: the state, `ordered_end`, and the earlier calls that aren't ordered yet.
type CacheKey<M> = (Arc<<M as Model>::State>, usize, Vec<usize>);

/// Pairs of a group of lost calls and how many of them are used. Unused groups are left out.
type LostCallCounts = Vec<(usize, usize)>;

impl<'a, M: Lookahead> Search<'a, M> {
    fn new(calls: &'a [Call<M>]) -> Search<'a, M> {
        let ended = calls.iter().filter_map(|call| Some((call, call.end.as_ref()?)));
        let mut answered: Vec<AnsweredCall<M>> = ended
            .zip(0usize..)
            .map(|((Call { begins, deed: operation, .. }, (ends, answer)), index)| AnsweredCall {
                begins: *begins,
                ends: *ends,
                operation: &**operation,
                answer,
                may_change_state: !M::changed_nothing(operation, answer),
                previous: index.checked_sub(1).unwrap_or(END_OF_LIST),
                next: index + 1,
                previous_end: END_OF_LIST,
                next_end: END_OF_LIST,
            })
            .collect();
        if let Some(last) = answered.last_mut() {
            last.next = END_OF_LIST;
        }
        let mut by_end: Vec<usize> = (0..answered.len()).collect();
        by_end.sort_unstable_by_key(|index| answered[*index].ends);
        for pair in by_end.windows(2) {
            (answered[pair[0]].next_end, answered[pair[1]].previous_end) = (pair[1], pair[0]);
        }
        let mut reads_by_value: BTreeMap<Option<u64>, BTreeSet<usize>> = BTreeMap::new();
        for (index, call) in answered.iter().enumerate() {
            if !call.may_change_state {
                reads_by_value
                    .entry(M::sight(call.operation, call.answer).and_then(M::sight_hash))
                    .or_default()
                    .insert(index);
            }
        }
        let grows = calls.iter().any(|call| M::grows(&call.deed));
        let only_reads_see_state = only_reads_see_state(calls);
        let lost = group_lost_calls(calls, only_reads_see_state && answered.len() <= LOOKAHEAD);
        let left = answered.len();
        let first_end = by_end.first().copied().unwrap_or(END_OF_LIST);
        Search {
            answered,
            list_heads: 0,
            first_end,
            reads_by_value,
            remaining_count: left,
            ordered_end: 0,
            lost,
            has_cumulative_call: grows,
            only_reads_see_state,
            dead_ends: BTreeMap::new(),
        }
    }

    /// Creates a node with the first few options, the best one last.
    fn new_node(&self, state: Arc<M::State>, by_answer: bool) -> Node<M> {
        let read = self.find_matching_read(&state);
        let next_group = if read.is_some() { StepGroup::Nothing } else { StepGroup::OtherAnswered };
        let options = match read {
            Some(index) => vec![Step::Answered(index)],
            None => self.list_first_calls().into_iter().rev().map(Step::Answered).collect(),
        };
        Node { state, options, next_group, taken: None, by_answer }
    }

    /// Finds a call that may come next, changes nothing, and whose answer fits this state.
    fn find_matching_read(&self, state: &Arc<M::State>) -> Option<usize> {
        let deadline = self.earliest_end();
        let fits = |index: &&usize| self.state_after(state, Step::Answered(**index)).is_some();
        let find_matching = |hash: Option<u64>| {
            let calls = self.reads_by_value.get(&hash).into_iter().flatten();
            calls.take_while(|index| self.answered[**index].begins <= deadline).find(fits).copied()
        };
        let seen = M::state_hash(state).and_then(|hash| find_matching(Some(hash)));
        seen.or_else(|| find_matching(None))
    }

    /// Returns the earliest end of a remaining call. A call that starts later can't come next.
    fn earliest_end(&self) -> usize {
        self.answered.get(self.first_end).map_or(usize::MAX, |call| call.ends)
    }

    /// Returns the first few calls that may come next, sorted by end time.
    fn list_first_calls(&self) -> Vec<usize> {
        let deadline = self.earliest_end();
        let known = |index: usize| (index != END_OF_LIST).then_some(index);
        let by_end =
            std::iter::successors(known(self.first_end), |index| known(self.answered[*index].next_end));
        by_end.take(MAX_FIRST_CALLS).filter(|index| self.answered[*index].begins <= deadline).collect()
    }

    /// Returns the possible next steps that `list_first_calls` left out. Lost calls aren't included: `list_lost_steps`
    /// returns those. The most promising step is last in the list, because the search takes steps from the end.
    fn list_other_steps(&self, state: &Arc<M::State>) -> Vec<Step> {
        let (deadline, few) = (self.earliest_end(), self.list_first_calls());
        let next = self.remaining().take_while(|index| self.answered[*index].begins <= deadline);
        let mut next: Vec<usize> = next.filter(|index| !few.contains(index)).collect();
        next.sort_unstable_by_key(|index| std::cmp::Reverse(self.answered[*index].ends));
        // Options are taken from the end, so changes without a call are tried last.
        let alone = (0..M::by_itself(state).count()).map(Step::Spontaneous);
        alone.chain(next.into_iter().map(Step::Answered)).collect()
    }

    /// Returns the lost calls that may come next and would change the state. The most promising one is last.
    fn list_lost_steps(&self, deadline: usize, state: &Arc<M::State>) -> Vec<Step> {
        let begun =
            |lost: &LostCalls<M>| lost.start_times.get(lost.used).is_some_and(|begins| *begins < deadline);
        let lost = self.lost.iter().enumerate().filter(|(_, lost)| begun(lost));
        let lost = lost.map(|(kind, lost)| (kind, lost.operation)).collect();
        let next = || self.remaining().take_while(|index| self.answered[*index].begins <= deadline);
        let answered =
            next().map(|index| (self.answered[index].operation, Some(self.answered[index].answer)));
        let kinds = keep_noticeable::<M>(answered.collect(), lost).into_iter().map(Step::Lost);
        let waits = |index: &usize| self.state_after(state, Step::Answered(*index)).is_none();
        let waiting: Vec<usize> = next().filter(waits).collect();
        let later = kinds.filter_map(|step| Some((step, self.state_after(state, step)?)));
        let explains = |state: &Arc<M::State>| {
            waiting.iter().any(|p| self.state_after(state, Step::Answered(*p)).is_some())
        };
        let (good, bad): (Vec<_>, Vec<_>) = later.partition(|(_, state)| explains(state));
        bad.into_iter().chain(good).map(|(step, _)| step).collect()
    }

    /// Returns the remaining calls by start time.
    fn remaining(&self) -> impl Iterator<Item = usize> {
        let known = |index: usize| (index != END_OF_LIST).then_some(index);
        std::iter::successors(known(self.list_heads), move |index| known(self.answered[*index].next))
    }

    /// Returns the state after a step, or `None` if its answer is wrong or it is useless.
    fn state_after(&self, state: &Arc<M::State>, step: Step) -> Option<Arc<M::State>> {
        let mut after = state.clone();
        let fits = match step {
            Step::Answered(index) => {
                let call = &self.answered[index];
                if M::reads_only(call.operation) {
                    // A read runs on a temporary copy, so the next node keeps sharing the state.
                    M::step(&mut (**state).clone(), call.operation) == *call.answer
                } else {
                    M::step(Arc::make_mut(&mut after), call.operation) == *call.answer
                }
            }
            Step::Lost(kind) => {
                M::step(Arc::make_mut(&mut after), self.lost[kind].operation);
                after != *state && self.may_be_seen(&after)
            }
            Step::Spontaneous(nth) => {
                after = Arc::new(M::by_itself(state).nth(nth)?);
                true
            }
        };
        fits.then_some(after)
    }

    /// Whether a remaining answer may depend on this state.
    fn may_be_seen(&self, state: &M::State) -> bool {
        let calls = self.remaining().map(|index| &self.answered[index]);
        let mut sights = calls.filter_map(|call| M::sight(call.operation, call.answer));
        !self.only_reads_see_state
            || self.remaining_count > LOOKAHEAD
            || sights.any(|sight| M::is_in_sight(state, sight, self.has_cumulative_call))
    }

    /// Whether the answer of an upcoming read is unreachable from this state.
    fn has_unreachable_read(&self, state: &M::State) -> bool {
        let next = self.remaining().take(LOOKAHEAD).map(|index| &self.answered[index]);
        let mut seen = next.filter_map(|call| Some((M::sight(call.operation, call.answer)?, call.ends)));
        seen.any(|(sight, ends)| !self.may_become(state, sight, ends))
    }

    /// Whether the observed value `sight` can result from this state, or from a write that starts before `before`.
    fn may_become(&self, state: &M::State, sight: &M::Sight, before: usize) -> bool {
        if M::is_in_sight(state, sight, self.has_cumulative_call) {
            return true;
        }
        for (count, index) in self.remaining().enumerate() {
            let call = &self.answered[index];
            if call.begins > before {
                break;
            }
            if count == LOOKAHEAD || M::leads_to(call.operation, sight, self.has_cumulative_call) {
                return true;
            }
        }
        self.lost.iter().any(|lost| {
            lost.start_times.get(lost.used).is_some_and(|begins| *begins < before)
                && M::leads_to(lost.operation, sight, self.has_cumulative_call)
        })
    }

    fn take(&mut self, step: Step) -> TakenStep {
        let taken = TakenStep { step, ordered_end: self.ordered_end };
        match step {
            Step::Spontaneous(_) => {}
            Step::Lost(kind) => self.lost[kind].used += 1,
            Step::Answered(index) => {
                let AnsweredCall { previous, next, previous_end, next_end, .. } = self.answered[index];
                self.link(previous, next);
                self.link_ends(previous_end, next_end);
                self.set_read_remaining(index, false);
                self.remaining_count -= 1;
                self.ordered_end = self.ordered_end.max(index + 1);
            }
        }
        taken
    }

    fn undo_step(&mut self, TakenStep { step, ordered_end: reached }: TakenStep) {
        match step {
            Step::Spontaneous(_) => {}
            Step::Lost(kind) => self.lost[kind].used -= 1,
            Step::Answered(index) => {
                let AnsweredCall { previous, next, previous_end, next_end, .. } = self.answered[index];
                self.link(previous, index);
                self.link(index, next);
                self.link_ends(previous_end, index);
                self.link_ends(index, next_end);
                self.set_read_remaining(index, true);
                self.remaining_count += 1;
            }
        }
        self.ordered_end = reached;
    }

    fn link(&mut self, previous: usize, next: usize) {
        match self.answered.get_mut(previous) {
            Some(call) => call.next = next,
            None => self.list_heads = next,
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
    fn set_read_remaining(&mut self, index: usize, is_remaining: bool) {
        let AnsweredCall { operation, answer, may_change_state: changes, .. } = self.answered[index];
        if !changes
            && let Some(calls) =
                self.reads_by_value.get_mut(&M::sight(operation, answer).and_then(M::sight_hash))
        {
            if is_remaining {
                calls.insert(index)
            } else {
                calls.remove(&index)
            };
        }
    }

    /// Whether the search already failed from here, with at least as many lost calls left to use.
    fn is_dead_end(&self, state: &Arc<M::State>) -> bool {
        !self.dead_ends.is_empty() && {
            let known = self.dead_ends.get(&self.cache_key(state));
            known.is_some_and(|known| {
                known.iter().any(|fewer| uses_no_more_than(fewer, &self.lost_call_counts()))
            })
        }
    }

    /// Caches this point as a dead end.
    fn record_dead_end(&mut self, state: &Arc<M::State>) {
        let (key, used) = (self.cache_key(state), self.lost_call_counts());
        let known = self.dead_ends.entry(key).or_default();
        known.retain(|more| !uses_no_more_than(&used, more));
        known.push(used);
    }

    fn cache_key(&self, state: &Arc<M::State>) -> CacheKey<M> {
        (
            state.clone(),
            self.ordered_end,
            self.remaining().take_while(|index| *index < self.ordered_end).collect(),
        )
    }

    fn lost_call_counts(&self) -> LostCallCounts {
        self.lost.iter().map(|lost| lost.used).enumerate().filter(|(_, n)| *n > 0).collect()
    }
}

/// Whether every call is a read that reveals the state, or a blind write.
fn only_reads_see_state<M: Lookahead>(calls: &[Call<M>]) -> bool {
    calls.iter().all(|call| match M::reads_only(&call.deed) {
        true => call.end.as_ref().is_none_or(|(_, answer)| M::sight(&call.deed, answer).is_some()),
        false => M::is_blind_write(&call.deed),
    })
}

/// Groups the lost writes by operation. With `only_seen`, leaves out those whose effect is in no answer.
fn group_lost_calls<M: Lookahead>(calls: &[Call<M>], only_seen: bool) -> Vec<LostCalls<'_, M>> {
    let sights: Vec<&M::Sight> =
        calls.iter().filter_map(|call| M::sight(&call.deed, &call.end.as_ref()?.1)).collect();
    let mut lost: BTreeMap<&M::Call, Vec<usize>> = BTreeMap::new();
    for call in calls.iter().filter(|call| call.end.is_none() && !M::reads_only(&call.deed)) {
        if !only_seen || sights.iter().any(|sight| M::may_show_in(&call.deed, sight)) {
            lost.entry(&*call.deed).or_default().push(call.begins);
        }
    }
    lost.into_iter().map(|(operation, start_times)| LostCalls { operation, start_times, used: 0 }).collect()
}

/// Whether `few` uses no more lost calls of any kind than `many`.
fn uses_no_more_than(few: &LostCallCounts, many: &LostCallCounts) -> bool {
    few.iter().all(|(kind, n)| {
        many.binary_search_by_key(kind, |(kind, _)| *kind).is_ok_and(|index| *n <= many[index].1)
    })
}
