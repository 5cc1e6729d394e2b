//! Finds a smallest set of calls that can't be ordered.
//!
//! First the history is cut after the first answer that makes it impossible. Then answers are removed as long as it
//! stays impossible. The calls themselves remain as lost calls, because other answers may depend on their writes.
//!
//! A smaller *conflict* may still exist. A *correction* is a set of answers without which the history is linearizable,
//! so every conflict has an answer of every correction (Reiter, "A theory of diagnosis from first principles", 1987).
//! Only sets with that property are tried, and each failed try yields another correction.
//!
//! The effort is limited and recent answers are preferred, so in a long history the result may not be the smallest.

use std::cmp::Reverse;

use super::hitting_set::find_hitting_set;
use super::{Call, Calls, Lookahead, order};
use crate::check::linearize::Verdict;

/// The base budget of one attempt, in steps.
const ATTEMPT_BUDGET: usize = 200_000;

/// The number of latest answers that are tried first. Most conflicts are among them.
const RECENT_ANSWERS: usize = 64;

/// Returns the indexes of a small set of calls that makes the history non-linearizable. `effort` limits the steps.
pub fn smallest<M: Lookahead>(calls: &Calls<M>, effort: usize) -> Vec<usize> {
    let mut effort = Budget { left: effort };
    let cut = effort.shortest_failing_prefix(calls);
    let cut = effort.without_old_answers(cut);
    let mut blamed = answers_latest_first(&cut);
    blamed.sort_unstable();
    let mut width = blamed.len();
    while width > 0 {
        let mut begin = 0;
        while begin < blamed.len() && effort.left > 0 {
            let end = blamed.len().min(begin + width);
            let fewer = [&blamed[..begin], &blamed[end..]].concat();
            if !fewer.is_empty() && effort.is_non_linearizable(&with_answers_of(&cut, &fewer)) {
                blamed = fewer;
            } else {
                begin = end;
            }
        }
        width /= 2;
    }
    effort.find_smaller_conflict(blamed.len(), &cut).unwrap_or(blamed)
}

struct Budget {
    left: usize,
}

impl Budget {
    /// Whether the calls are proven non-linearizable within the budget.
    fn is_non_linearizable<M: Lookahead>(&mut self, calls: &Calls<M>) -> bool {
        let share = self.left.min(ATTEMPT_BUDGET + 20 * calls.calls.len());
        let mut budget = share;
        let verdict = order(calls, &mut budget);
        self.left -= share - budget;
        verdict == Verdict::NotLinearizable
    }

    /// Whether the history is proven non-linearizable by the answers of these calls alone.
    fn is_conflict<M: Lookahead>(&mut self, cut: &Calls<M>, these: &[usize]) -> bool {
        if self.left == 0 {
            return false;
        }
        self.left = self.left.saturating_sub(cut.calls.len());
        self.is_non_linearizable(&with_answers_of(cut, these))
    }

    /// Removes all answers but the latest, if those are a conflict by themselves.
    fn without_old_answers<M: Lookahead>(&mut self, cut: Calls<M>) -> Calls<M> {
        match answers_latest_first(&cut).get(..RECENT_ANSWERS) {
            Some(recent) if self.is_conflict(&cut, recent) => with_answers_of(&cut, recent),
            _ => cut,
        }
    }

    /// Finds a smallest conflict, if one has fewer than `count` answers.
    fn find_smaller_conflict<M: Lookahead>(&mut self, count: usize, cut: &Calls<M>) -> Option<Vec<usize>> {
        let latest_first = answers_latest_first(cut);
        // The history was cut at the first answer that can't be explained.
        let mut corrections = vec![vec![*latest_first.first()?]];
        for size in 1..count {
            while let Some(mut candidate) = find_hitting_set(&corrections, size, &mut self.left) {
                candidate.sort_unstable();
                if self.is_conflict(cut, &candidate) {
                    return Some(candidate);
                }
                let others: Vec<usize> =
                    latest_first.iter().copied().filter(|index| !candidate.contains(index)).collect();
                corrections.push(self.find_correction(cut, &mut candidate, &others));
            }
        }
        None
    }

    /// Adds as many of `others` to `kept` as is possible without a conflict, and returns the rest.
    fn find_correction<M: Lookahead>(
        &mut self,
        cut: &Calls<M>,
        kept: &mut Vec<usize>,
        others: &[usize],
    ) -> Vec<usize> {
        let all = [kept, others].concat();
        if !self.is_conflict(cut, &all) {
            *kept = all;
            return Vec::new();
        }
        if others.len() <= 1 {
            return others.to_vec();
        }
        let (first, second) = others.split_at(others.len() / 2);
        [self.find_correction(cut, kept, first), self.find_correction(cut, kept, second)].concat()
    }

    /// Returns the shortest prefix of the history that is not linearizable.
    fn shortest_failing_prefix<M: Lookahead>(&mut self, calls: &Calls<M>) -> Calls<M> {
        let mut ends: Vec<usize> = calls.calls.iter().filter_map(|call| Some(call.end.as_ref()?.0)).collect();
        ends.sort_unstable();
        let broken = ends.partition_point(|end| !self.is_non_linearizable(&history_until(calls, *end)));
        ends.get(broken).map_or_else(|| calls.clone(), |end| history_until(calls, *end))
    }
}

/// Returns the history as it was known at `moment`.
fn history_until<M: Lookahead>(calls: &Calls<M>, moment: usize) -> Calls<M> {
    let begun = calls.calls.iter().filter(|call| call.begins <= moment);
    let known =
        begun.map(|call| Call { end: call.end.clone().filter(|(at, _)| *at <= moment), ..call.clone() });
    Calls { state: calls.state.clone(), calls: known.collect() }
}

/// Returns the indexes of the calls that have an answer, starting with the one that ended last.
fn answers_latest_first<M: Lookahead>(calls: &Calls<M>) -> Vec<usize> {
    let end = |index: &usize| calls.calls[*index].end.as_ref().map(|(at, _)| *at);
    let mut answered: Vec<usize> = (0..calls.calls.len()).filter(|index| end(index).is_some()).collect();
    answered.sort_unstable_by_key(|index| Reverse(end(index)));
    answered
}

/// Returns the history with all answers removed, except those of the calls at the given indexes.
fn with_answers_of<M: Lookahead>(calls: &Calls<M>, some: &[usize]) -> Calls<M> {
    let lost = |call: &Call<M>| Call { begins: call.begins, deed: call.deed.clone(), end: None };
    let mut known: Vec<Call<M>> = calls.calls.iter().map(lost).collect();
    for index in some {
        known[*index].end.clone_from(&calls.calls[*index].end);
    }
    Calls { state: calls.state.clone(), calls: known }
}
