//! The work of an exploration, in parts that don't depend on each other.

use std::sync::Arc;

use super::choices::choices;
use super::run::Run;
use super::scope::{Counts, Order, Scope};
use super::trail::{self, Step, Trail};
use crate::sim::statement::Statement;

/// What all jobs have in common.
#[derive(Debug)]
pub(super) struct Setting {
    pub first: Run,
    pub scope: Scope,
}

/// A part of the work.
#[derive(Debug)]
pub struct Job {
    pub(super) setting: Arc<Setting>,
    pub(super) task: Task,
}

#[derive(Debug)]
pub(super) enum Task {
    /// Does everything that can be done in a state.
    Expand { state: u32, trail: Trail, used: Counts, had_late: bool },
    /// Lets the late copy arrive.
    Arrive { trail: Trail, used: Counts },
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
    /// The messages sent to servers that may be late: the place of each and its fingerprint.
    pub copyable: Vec<(usize, u64)>,
    pub is_broken: bool,
}

/// A state after a late copy arrived.
#[derive(Debug)]
pub(super) struct Arrival {
    pub trail: Trail,
    pub used: Counts,
    pub fingerprint: u64,
    /// The fingerprint that the same state has where no copy arrived.
    pub without_copy: u64,
    pub is_broken: bool,
}

impl Job {
    pub fn work(&self) -> Outcome {
        Outcome(match &self.task {
            Task::Expand { state, trail, used, had_late } => {
                Results::Expanded { state: *state, successors: self.expand(trail, used, *had_late) }
            }
            Task::Arrive { trail, used } => Results::Arrived(self.arrive(trail, *used)),
        })
    }

    fn expand(&self, trail: &Trail, used: &Counts, had_late: bool) -> Vec<Successor> {
        let Setting { first, scope } = &*self.setting;
        let run = first.replay(trail, scope);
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

    fn arrive(&self, trail: &Trail, used: Counts) -> Arrival {
        let Setting { first, scope } = &*self.setting;
        let trail = trail::extend(trail, Step::CopyArrives);
        let run = first.replay(&trail, scope);
        let fingerprint = run.fingerprint(&used, true, scope);
        let without_copy = run.fingerprint(&used, false, scope);
        Arrival { trail, used, fingerprint, without_copy, is_broken: run.is_broken() }
    }
}
