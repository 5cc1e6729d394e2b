//! Exhaustive search: every run of a small cluster.
//!
//! It goes breadth first and visits each state once, so the first counterexample is a shortest one. Time doesn't
//! pass: timers fire only by hand. After each action everything settles, unless the scope allows other orders.
//!
//! A late copy of a message has no effect until it arrives. So a state with a late copy isn't explored again. It is
//! stored as a pair of state and message that reuses the state's known transitions, and only the arrival is played.
//!
//! Like [`Search`](super::Search), it hands out independent jobs and takes their outcomes in order, so the result
//! doesn't depend on the number of cores.

mod choices;
mod fingerprint;
mod job;
mod run;
pub mod scope;
mod step_path;
mod summary;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::check::invariants::Invariant;
pub use job::{Job, Outcome};
use job::{JobContext, Results, Task};
use run::Run;
use scope::{Counts, Scope};
use step_path::{Step, StepPath};

/// The maximum number of jobs that are handed out at once.
const MAX_JOBS: usize = 2048;

/// An exploration under way.
#[derive(Debug)]
pub struct Exploration {
    context: Arc<JobContext>,
    /// Maps the fingerprint of each visited state to its index in `states`.
    state_ids: BTreeMap<u64, u32>,
    states: Vec<State>,
    /// The current and the next level of the breadth-first search.
    level: Level,
    next_level: Level,
    /// The number of jobs already dispatched for the current level.
    dispatched_jobs: usize,
    /// The pairs of state and late message that were reached.
    pairs: BTreeSet<(u32, u64)>,
    steps: usize,
    failing_path: Option<StepPath>,
}

/// A state that was reached.
#[derive(Debug)]
struct State {
    path: StepPath,
    used: Counts,
    /// Whether a late copy has arrived.
    had_late: bool,
    /// Each possible step, with the index of the resulting state.
    transitions: Vec<(Step, u32)>,
}

/// The states at one depth of the breadth-first search.
#[derive(Debug, Default)]
struct Level {
    states: Vec<u32>,
    pairs: Vec<StateWithLateCopy>,
}

/// A state together with a delayed duplicate message that is still in flight.
#[derive(Clone, Debug)]
struct StateWithLateCopy {
    state: u32,
    /// The fingerprint of the message.
    message: u64,
    path: StepPath,
}

/// How far an exploration is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The current search depth, in steps.
    pub steps: usize,
    /// The number of states and late messages processed at this depth.
    pub done: usize,
    /// The total number of states and late messages at this depth.
    pub total: usize,
    /// How many states were found in all.
    pub states: usize,
}

/// The shortest run that breaks an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The run as a script that passes `raftarium run`.
    pub script: String,
    /// The invariants that the run violates.
    pub violated: BTreeSet<Invariant>,
    /// The number of steps after the setup script.
    pub steps: usize,
}

impl Exploration {
    /// Returns an exploration before its first step.
    ///
    /// # Errors
    /// If the setup script fails.
    pub fn new(scope: Scope) -> Result<Exploration, String> {
        let first = Run::begin(&scope)?;
        let begin = State { path: None, used: Counts::default(), had_late: false, transitions: Vec::new() };
        let state_ids = BTreeMap::from([(first.fingerprint(&begin.used, false, &scope), 0)]);
        let broken = first.is_broken().then_some(None);
        Ok(Exploration {
            context: Arc::new(JobContext { initial_run: first, scope }),
            state_ids,
            states: vec![begin],
            level: Level { states: vec![0], pairs: Vec::new() },
            next_level: Level::default(),
            dispatched_jobs: 0,
            pairs: BTreeSet::new(),
            steps: 1,
            failing_path: broken,
        })
    }

    /// Returns the next jobs. Empty if the exploration is over.
    pub fn jobs(&mut self) -> Vec<Job> {
        if self.failing_path.is_some() {
            return Vec::new();
        }
        if self.dispatched_jobs == self.level.len() {
            self.begin_next_level();
        }
        let end = self.level.len().min(self.dispatched_jobs + MAX_JOBS);
        let jobs = (self.dispatched_jobs..end).map(|index| self.job(index)).collect();
        self.dispatched_jobs = end;
        jobs
    }

    /// Takes the outcomes of the jobs that were handed out last, in their order.
    pub fn record_outcomes(&mut self, outcomes: Vec<Outcome>) {
        for outcome in outcomes {
            if self.failing_path.is_some() {
                return;
            }
            match outcome.0 {
                Results::Expanded { state, successors } => {
                    successors.into_iter().for_each(|successor| self.add_successor(state, successor));
                }
                Results::Arrived(arrival) => self.add_arrival(arrival),
            }
        }
    }

    /// Runs one batch of jobs on this thread. Returns false when the exploration is over.
    pub fn step(&mut self) -> bool {
        let outcomes: Vec<Outcome> = self.jobs().iter().map(Job::run).collect();
        let goes_on = !outcomes.is_empty();
        self.record_outcomes(outcomes);
        goes_on
    }

    /// Returns the progress so far.
    pub fn progress(&self) -> Progress {
        let (done, total) = (self.dispatched_jobs, self.level.len());
        Progress { steps: self.steps, done, total, states: self.states.len() }
    }

    /// Returns the shortest run that breaks an invariant, if one was found.
    pub fn counterexample(&self) -> Option<Counterexample> {
        let path = self.failing_path.as_ref()?;
        let JobContext { initial_run: first, scope } = &*self.context;
        let run = first.replay(path, scope);
        Some(Counterexample {
            script: run.to_script(scope),
            violated: run.broken_invariants(),
            steps: step_path::steps(path).len(),
        })
    }

    fn job(&self, index: usize) -> Job {
        let task = match self.level.states.get(index) {
            Some(id) => {
                let State { path, used, had_late, .. } = &self.states[*id as usize];
                Task::Expand { state: *id, path: path.clone(), used: *used, had_late: *had_late }
            }
            None => {
                let StateWithLateCopy { state, path, .. } =
                    &self.level.pairs[index - self.level.states.len()];
                Task::DeliverLateCopy { path: path.clone(), used: self.states[*state as usize].used }
            }
        };
        Job { context: self.context.clone(), task }
    }

    fn add_successor(&mut self, from: u32, successor: job::Successor) {
        if self.failing_path.is_some() {
            return;
        }
        let State { path: before, had_late, .. } = &self.states[from as usize];
        let (before, had_late) = (before.clone(), *had_late);
        let path = step_path::extend(&before, successor.step.clone());
        if successor.is_broken {
            self.failing_path = Some(path);
            return;
        }
        let to = self.add_state(
            successor.fingerprint,
            State { path, used: successor.used, had_late, transitions: Vec::new() },
        );
        if had_late || self.context.scope.late_messages.is_none() {
            return;
        }
        if let Step::Do(action) = &successor.step {
            for (index, message) in successor.copyable {
                let path = step_path::extend(&before, Step::DoAndCopy(action.clone(), index));
                self.add_pair(StateWithLateCopy { state: to, message, path });
            }
        }
        self.states[from as usize].transitions.push((successor.step, to));
    }

    fn add_arrival(&mut self, arrival: job::Arrival) {
        let job::Arrival { path, used, fingerprint, fingerprint_without_copy, is_broken } = arrival;
        if is_broken {
            self.failing_path = Some(path);
        } else if !self.state_ids.contains_key(&fingerprint_without_copy) {
            // The state only counts as new if it wasn't also reached without the duplicate message.
            self.add_state(fingerprint, State { path, used, had_late: true, transitions: Vec::new() });
        }
    }

    /// Adds a state unless it is known, and returns its number.
    fn add_state(&mut self, fingerprint: u64, state: State) -> u32 {
        let next = self.states.len() as u32;
        let number = *self.state_ids.entry(fingerprint).or_insert(next);
        if number == next {
            self.states.push(state);
            self.next_level.states.push(next);
        }
        number
    }

    fn add_pair(&mut self, pair: StateWithLateCopy) {
        if self.pairs.insert((pair.state, pair.message)) {
            self.next_level.pairs.push(pair);
        }
    }

    /// Carries the late copies along all known transitions and starts the next level.
    fn begin_next_level(&mut self) {
        for pair in std::mem::take(&mut self.level).pairs {
            for (step, to) in self.states[pair.state as usize].transitions.clone() {
                let path = step_path::extend(&pair.path, step);
                self.add_pair(StateWithLateCopy { state: to, message: pair.message, path });
            }
        }
        self.dispatched_jobs = 0;
        if self.steps < self.context.scope.max_steps() {
            self.level = std::mem::take(&mut self.next_level);
            self.steps += usize::from(self.level.len() > 0);
        }
    }
}

impl Level {
    fn len(&self) -> usize {
        self.states.len() + self.pairs.len()
    }
}

#[cfg(test)]
mod tests;
