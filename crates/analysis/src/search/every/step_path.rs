//! The path to a state, as a linked list that shares its start with other paths.

use std::sync::Arc;

use crate::sim::statement::Statement;

/// One step of a run.
#[derive(Clone, Debug)]
pub(super) enum Step {
    /// An action, followed by any automatic deliveries.
    Do(Statement),
    /// Like `Do`, but also duplicates the n-th message sent to a server, and delays the copy.
    DoAndCopy(Statement, usize),
    /// The delayed copy is delivered.
    CopyArrives,
}

/// A linked list of steps, newest first. `None` is the empty path.
pub(super) type StepPath = Option<Arc<PathNode>>;

#[derive(Debug)]
pub(super) struct PathNode {
    step: Step,
    previous: StepPath,
}

/// Returns the path with one more step.
pub(super) fn extend(before: &StepPath, step: Step) -> StepPath {
    Some(Arc::new(PathNode { step, previous: before.clone() }))
}

/// Returns the steps of a path, oldest first.
pub(super) fn steps(path: &StepPath) -> Vec<&Step> {
    let mut steps: Vec<&Step> =
        std::iter::successors(path.as_ref(), |link| link.previous.as_ref()).map(|link| &link.step).collect();
    steps.reverse();
    steps
}
