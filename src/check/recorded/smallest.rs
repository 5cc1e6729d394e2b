//! Finds a smallest set of calls that can't be ordered.
//!
//! First the history is cut after the first answer that makes it impossible. Then answers are removed as long as it
//! stays impossible. The calls themselves remain as lost calls, because other answers may depend on their writes.
//! Finally all smaller sets are tried. The effort is limited, so in a long history the result may not be the
//! smallest.

use super::{Call, Calls, Lookahead, order};
use crate::check::linearize::Verdict;

/// The base budget of one attempt, in steps.
const ATTEMPT_BUDGET: usize = 200_000;

/// Returns the indexes of a small set of calls that makes the history non-linearizable. `effort` limits the steps.
pub fn smallest<M: Lookahead>(calls: &Calls<M>, effort: usize) -> Vec<usize> {
    let mut effort = Budget { left: effort };
    let cut = effort.shortest_failing_prefix(calls);
    let claimed = |index: &usize| cut.calls[*index].end.is_some();
    let mut blamed: Vec<usize> = (0..cut.calls.len()).filter(claimed).collect();
    let mut width = blamed.len();
    while width > 0 {
        let mut begin = 0;
        while begin < blamed.len() {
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

    /// Finds the smallest non-linearizable set of fewer than `count` calls that includes the last answered call.
    fn find_smaller_conflict<M: Lookahead>(&mut self, count: usize, cut: &Calls<M>) -> Option<Vec<usize>> {
        let ends =
            cut.calls.iter().enumerate().filter_map(|(index, call)| Some((call.end.as_ref()?.0, index)));
        let mut latest: Vec<(usize, usize)> = ends.collect();
        latest.sort_unstable_by(|one, other| other.cmp(one));
        let (last, others) = latest.split_first()?;
        let others: Vec<usize> = others.iter().map(|(_, index)| *index).collect();
        (0..count.saturating_sub(1))
            .find_map(|more| self.extend_to_conflict(vec![last.1], more, &others, cut))
    }

    /// Tries to make `these` non-linearizable by adding `more` calls from `others`.
    fn extend_to_conflict<M: Lookahead>(
        &mut self,
        these: Vec<usize>,
        more: usize,
        others: &[usize],
        cut: &Calls<M>,
    ) -> Option<Vec<usize>> {
        if self.left == 0 {
            return None;
        }
        if more > 0 {
            let choices =
                (1..=others.len()).map(|from| ([&these[..], &others[from - 1..from]].concat(), from));
            return choices
                .into_iter()
                .find_map(|(these, from)| self.extend_to_conflict(these, more - 1, &others[from..], cut));
        }
        self.left = self.left.saturating_sub(cut.calls.len());
        let mut these = these;
        these.sort_unstable();
        self.is_non_linearizable(&with_answers_of(cut, &these)).then_some(these)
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

/// Returns the history with all answers removed, except those of the calls at the given indexes.
fn with_answers_of<M: Lookahead>(calls: &Calls<M>, some: &[usize]) -> Calls<M> {
    let claimed = |(index, call): (usize, &Call<M>)| Call {
        end: call.end.clone().filter(|_| some.binary_search(&index).is_ok()),
        ..call.clone()
    };
    Calls { state: calls.state.clone(), calls: calls.calls.iter().enumerate().map(claimed).collect() }
}
