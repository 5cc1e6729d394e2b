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
mod past;
mod run;
pub mod scope;
mod trail;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::check::invariants::Invariant;
pub use job::{Job, Outcome};
use job::{Results, Setting, Task};
use run::Run;
use scope::{Counts, Scope};
use trail::{Step, Trail};

/// The maximum number of jobs that are handed out at once.
const MAX_JOBS: usize = 2048;

/// An exploration under way.
#[derive(Debug)]
pub struct Exploration {
    setting: Arc<Setting>,
    /// The number of each state that was reached, by its fingerprint.
    known: BTreeMap<u64, u32>,
    states: Vec<State>,
    /// The current and the next level of the breadth-first search.
    level: Level,
    next_level: Level,
    /// How many tasks of this step were handed out.
    handed_out: usize,
    /// The pairs of state and late message that were reached.
    pairs: BTreeSet<(u32, u64)>,
    steps: usize,
    broken: Option<Trail>,
}

/// A state that was reached.
#[derive(Debug)]
struct State {
    trail: Trail,
    used: Counts,
    /// Whether a late copy has arrived.
    had_late: bool,
    /// Where each step leads.
    next: Vec<(Step, u32)>,
}

/// All that is reached after the same number of steps.
#[derive(Debug, Default)]
struct Level {
    states: Vec<u32>,
    pairs: Vec<Pair>,
}

/// A state with a late copy on its way.
#[derive(Clone, Debug)]
struct Pair {
    state: u32,
    /// The fingerprint of the message.
    message: u64,
    trail: Trail,
}

/// How far an exploration is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The length of the runs that are looked at now, in steps.
    pub steps: usize,
    /// How many states and late messages of that length were looked at.
    pub done: usize,
    /// The total number of those.
    pub total: usize,
    /// How many states were found in all.
    pub states: usize,
}

/// The shortest run that breaks an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The run as a script that passes `raftarium run`.
    pub script: String,
    /// What it breaks.
    pub broken: BTreeSet<Invariant>,
    /// How many steps it has after the beginning.
    pub steps: usize,
}

impl Exploration {
    /// Returns an exploration before its first step.
    ///
    /// # Errors
    /// If the beginning can't be played.
    pub fn new(scope: Scope) -> Result<Exploration, String> {
        let first = Run::begin(&scope)?;
        let begin = State { trail: None, used: Counts::default(), had_late: false, next: Vec::new() };
        let known = BTreeMap::from([(first.fingerprint(&begin.used, false, &scope), 0)]);
        let broken = first.is_broken().then_some(None);
        Ok(Exploration {
            setting: Arc::new(Setting { first, scope }),
            known,
            states: vec![begin],
            level: Level { states: vec![0], pairs: Vec::new() },
            next_level: Level::default(),
            handed_out: 0,
            pairs: BTreeSet::new(),
            steps: 1,
            broken,
        })
    }

    /// Returns the next jobs. Empty if the exploration is over.
    pub fn jobs(&mut self) -> Vec<Job> {
        if self.broken.is_some() {
            return Vec::new();
        }
        if self.handed_out == self.level.len() {
            self.begin_next_level();
        }
        let end = self.level.len().min(self.handed_out + MAX_JOBS);
        let jobs = (self.handed_out..end).map(|place| self.job(place)).collect();
        self.handed_out = end;
        jobs
    }

    /// Takes the outcomes of the jobs that were handed out last, in their order.
    pub fn learn(&mut self, outcomes: Vec<Outcome>) {
        for outcome in outcomes {
            if self.broken.is_some() {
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

    /// Does some jobs, one after the other. False when the exploration is over.
    pub fn step(&mut self) -> bool {
        let outcomes: Vec<Outcome> = self.jobs().iter().map(Job::work).collect();
        let goes_on = !outcomes.is_empty();
        self.learn(outcomes);
        goes_on
    }

    /// Returns how far it is.
    pub fn progress(&self) -> Progress {
        let (done, total) = (self.handed_out, self.level.len());
        Progress { steps: self.steps, done, total, states: self.states.len() }
    }

    /// Returns the shortest run that breaks an invariant, if one was found.
    pub fn counterexample(&self) -> Option<Counterexample> {
        let trail = self.broken.as_ref()?;
        let Setting { first, scope } = &*self.setting;
        let run = first.replay(trail, scope);
        Some(Counterexample {
            script: run.to_script(scope),
            broken: run.broken_invariants(),
            steps: trail::steps(trail).len(),
        })
    }

    fn job(&self, place: usize) -> Job {
        let task = match self.level.states.get(place) {
            Some(id) => {
                let State { trail, used, had_late, .. } = &self.states[*id as usize];
                Task::Expand { state: *id, trail: trail.clone(), used: *used, had_late: *had_late }
            }
            None => {
                let Pair { state, trail, .. } = &self.level.pairs[place - self.level.states.len()];
                Task::Arrive { trail: trail.clone(), used: self.states[*state as usize].used }
            }
        };
        Job { setting: self.setting.clone(), task }
    }

    fn add_successor(&mut self, from: u32, successor: job::Successor) {
        if self.broken.is_some() {
            return;
        }
        let State { trail: before, had_late, .. } = &self.states[from as usize];
        let (before, had_late) = (before.clone(), *had_late);
        let trail = trail::extend(&before, successor.step.clone());
        if successor.is_broken {
            self.broken = Some(trail);
            return;
        }
        let to = self.add_state(
            successor.fingerprint,
            State { trail, used: successor.used, had_late, next: Vec::new() },
        );
        if had_late || self.setting.scope.late.is_none() {
            return;
        }
        if let Step::Do(action) = &successor.step {
            for (place, message) in successor.copyable {
                let trail = trail::extend(&before, Step::DoAndCopy(action.clone(), place));
                self.add_pair(Pair { state: to, message, trail });
            }
        }
        self.states[from as usize].next.push((successor.step, to));
    }

    fn add_arrival(&mut self, arrival: job::Arrival) {
        let job::Arrival { trail, used, fingerprint, without_copy, is_broken } = arrival;
        if is_broken {
            self.broken = Some(trail);
        } else if !self.known.contains_key(&without_copy) {
            // Only a state that can't be reached without the copy is new.
            self.add_state(fingerprint, State { trail, used, had_late: true, next: Vec::new() });
        }
    }

    /// Adds a state unless it is known, and returns its number.
    fn add_state(&mut self, fingerprint: u64, state: State) -> u32 {
        let next = self.states.len() as u32;
        let number = *self.known.entry(fingerprint).or_insert(next);
        if number == next {
            self.states.push(state);
            self.next_level.states.push(next);
        }
        number
    }

    fn add_pair(&mut self, pair: Pair) {
        if self.pairs.insert((pair.state, pair.message)) {
            self.next_level.pairs.push(pair);
        }
    }

    /// Carries the late copies along all known transitions and starts the next level.
    fn begin_next_level(&mut self) {
        for pair in std::mem::take(&mut self.level).pairs {
            for (step, to) in self.states[pair.state as usize].next.clone() {
                let trail = trail::extend(&pair.trail, step);
                self.add_pair(Pair { state: to, message: pair.message, trail });
            }
        }
        self.handed_out = 0;
        if self.steps < self.setting.scope.max_steps() {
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
