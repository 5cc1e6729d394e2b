//! What a model can tell the search about its calls, so that fewer orders are tried.

use crate::check::linearize::Model;

/// A model in which some answers reveal the state, so that the search can look ahead.
pub trait Lookahead: Model<Call: Ord> {
    /// What an answer reveals about the state.
    type Sight: PartialEq;

    /// Returns what this answer reveals, if anything.
    fn sight<'a>(call: &Self::Call, answer: &'a Self::Answer) -> Option<&'a Self::Sight>;

    /// Returns a hash by which the search can look up reads. With `None` it tries them all, which is only slower.
    fn sight_hash(_sight: &Self::Sight) -> Option<u64> {
        None
    }

    /// Returns the [`sight_hash`](Lookahead::sight_hash) of what a read of this state would reveal.
    fn state_hash(_state: &Self::State) -> Option<u64> {
        None
    }

    /// Whether the state matches `sight`. With `grows`, also whether appending could make it match.
    fn is_in_sight(state: &Self::State, sight: &Self::Sight, grows: bool) -> bool;

    /// Whether a call can produce `sight` regardless of the state before.
    fn leads_to(call: &Self::Call, sight: &Self::Sight, grows: bool) -> bool;

    /// Whether the state after a call depends on the state before.
    fn grows(call: &Self::Call) -> bool;

    /// Whether the answer shows that the call changed nothing.
    fn changed_nothing(call: &Self::Call, answer: &Self::Answer) -> bool;

    /// Whether a call always overwrites or appends, and always gives the same answer. `false` is only slower.
    fn is_blind_write(_call: &Self::Call) -> bool {
        false
    }

    /// Whether `sight` may contain the effect of a blind write. `true` is only slower.
    fn may_show_in(_call: &Self::Call, _sight: &Self::Sight) -> bool {
        true
    }

    /// Whether it is useless that `earlier` takes effect just before `call`, because `call` either overwrites it or
    /// would get another answer. `answer` is `None` if it is unknown. `false` is only slower.
    fn ignores(_call: &Self::Call, _answer: Option<&Self::Answer>, _earlier: &Self::Call) -> bool {
        false
    }
}

/// Returns the numbers of the `lost` calls that may matter to one of the calls that can come `next`, directly or through
/// other lost calls.
pub(crate) fn keep_noticeable<'a, M: Lookahead>(
    mut next: Vec<(&'a M::Call, Option<&'a M::Answer>)>,
    mut lost: Vec<(usize, &'a M::Call)>,
) -> Vec<usize> {
    let mut noticeable = Vec::new();
    while let Some((call, answer)) = next.pop() {
        for (number, earlier) in lost.extract_if(.., |(_, earlier)| !M::ignores(call, answer, earlier)) {
            noticeable.push(number);
            next.push((earlier, None));
        }
    }
    noticeable
}
