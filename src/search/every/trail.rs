//! The path to a state, as a linked list that shares its start with other paths.

use std::sync::Arc;

use crate::sim::statement::Statement;

/// One step of a run.
#[derive(Clone, Debug)]
pub(super) enum Step {
    /// An action, followed by the deliveries that happen by themselves.
    Do(Statement),
    /// The same, and the message at this place among those sent to servers is copied. The copy stays on its way.
    DoAndCopy(Statement, usize),
    /// The copy arrives.
    CopyArrives,
}

/// The last step and those before it; `None` at the beginning.
pub(super) type StepPath = Option<Arc<PathNode>>;

#[derive(Debug)]
pub(super) struct PathNode {
    step: Step,
    previous: StepPath,
}

/// Returns the trail with one more step.
pub(super) fn extend(before: &StepPath, step: Step) -> StepPath {
    Some(Arc::new(PathNode { step, previous: before.clone() }))
}

/// Returns the steps of a trail, the first one first.
pub(super) fn steps(path: &StepPath) -> Vec<&Step> {
    let mut steps: Vec<&Step> =
        std::iter::successors(path.as_ref(), |link| link.previous.as_ref()).map(|link| &link.step).collect();
    steps.reverse();
    steps
}
