//! The independent jobs of an exhaustive search.

use std::sync::Arc;

use super::choices::choices;
use super::run::Run;
use super::scope::{Counts, Order, Scope};
use super::step_path::{self, Step, StepPath};
use crate::sim::statement::Statement;

/// What all jobs have in common.
#[derive(Debug)]
pub(super) struct JobContext {
    pub initial_run: Run,
    pub scope: Scope,
}

/// A unit of work that can run on any thread.
#[derive(Debug)]
pub struct Job {
    pub(super) context: Arc<JobContext>,
    pub(super) task: Task,
}

#[derive(Debug)]
pub(super) enum Task {
    /// Tries every possible action in a state.
    Expand { state: u32, path: StepPath, used: Counts, had_late: bool },
    /// Lets the late copy arrive.
    DeliverLateCopy { path: StepPath, used: Counts },
}

/// The result of a job.
#[derive(Debug)]
pub struct Outcome(pub(super) Results);

#[derive(Debug)]
pub(super) enum Results {
    Expanded { state: u32, successors: Vec<Successor> },
    Arrived(Arrival),
}

/// A state reached by one step.
#[derive(Debug)]
pub(super) struct Successor {
    pub step: Step,
    pub used: Counts,
    pub fingerprint: u64,
    /// The position and fingerprint of each sent message that could be duplicated and delayed.
    pub copyable: Vec<(usize, u64)>,
    pub is_broken: bool,
}

/// A state after a late copy arrived.
#[derive(Debug)]
pub(super) struct Arrival {
    pub path: StepPath,
    pub used: Counts,
    pub fingerprint: u64,
    /// The fingerprint that this state would have if it were reached without a late copy.
    pub fingerprint_without_copy: u64,
    pub is_broken: bool,
}

impl Job {
    pub fn run(&self) -> Outcome {
        Outcome(match &self.task {
            Task::Expand { state, path, used, had_late } => {
                Results::Expanded { state: *state, successors: self.expand(path, used, *had_late) }
            }
            Task::DeliverLateCopy { path, used } => Results::Arrived(self.deliver_late_copy(path, *used)),
        })
    }

    fn expand(&self, path: &StepPath, used: &Counts, had_late: bool) -> Vec<Successor> {
        let JobContext { initial_run: first, scope } = &*self.context;
        let run = first.replay(path, scope);
        let successor = |(kind, action): (_, Statement)| {
            let mut after = run.clone();
            let copyable = after.act(&action, None, scope)?;
            let mut used = *used;
            if scope.order == Order::Settled || !matches!(action, Statement::Deliver(_)) {
                used.add(kind);
            }
            let (fingerprint, is_broken) = (after.fingerprint(&used, had_late, scope), after.is_broken());
            Some(Successor { step: Step::Do(action), used, fingerprint, copyable, is_broken })
        };
        choices(run.cluster(), used, scope).into_iter().filter_map(successor).collect()
    }

    fn deliver_late_copy(&self, path: &StepPath, used: Counts) -> Arrival {
        let JobContext { initial_run: first, scope } = &*self.context;
        let path = step_path::extend(path, Step::CopyArrives);
        let run = first.replay(&path, scope);
        let fingerprint = run.fingerprint(&used, true, scope);
        let fingerprint_without_copy = run.fingerprint(&used, false, scope);
        Arrival { path, used, fingerprint, fingerprint_without_copy, is_broken: run.is_broken() }
    }
}
