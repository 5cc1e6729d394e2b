//! A guided random search for a short run that breaks an invariant.
//!
//! It knows what can be done to a cluster, but nothing about particular bugs. It plays random schedules message by
//! message, shrinks what it finds, and then looks for shorter variants.
//!
//! Two signals guide it. Each run has a twin with all rules on: where they diverge, the broken rule mattered, so that
//! is a good starting point for more runs. A run that breaks another invariant is an even better one. Some jobs
//! search breadth first instead.
//!
//! The caller drives the search in steps. Each step yields independent jobs that may run in parallel. The result
//! depends only on the task.

mod milestones;
mod run;

mod execution;
mod moves;
mod scenario;
mod workload;

mod message_pattern;
mod rename;
mod shrink;

mod starting_points;

mod breadth;
mod job;

mod found;
mod playback;

pub mod every;

use std::sync::Arc;

use crate::check::invariants::Invariant;
use crate::raft::rules::{Rule, Rules};
use job::SearchState;
use shrink::FailingRun;
use starting_points::StartingPoints;

pub use found::ShrunkCounterexample;
pub use job::{Job, Outcome};
use run::Target;
pub use run::{Length, SearchStep};

/// The goal and the limits of a search.
#[derive(Clone, Debug)]
pub struct Task {
    /// The rule that the search is about.
    pub rule: Option<Rule>,
    /// Whether the rule stays on, as a control experiment.
    pub kept: bool,
    /// The invariant to break, or `None` for any.
    pub target: Option<Invariant>,
    /// The initial number of servers, or `None` for a random one.
    pub servers: Option<u16>,
    /// The maximum number of events per run.
    pub actions: usize,
    /// The maximum number of runs.
    pub budget: u64,
    /// The random seed.
    pub seed: u64,
}

impl Task {
    fn rules(&self) -> Rules {
        let mut rules = Rules::default();
        self.rule.filter(|_| !self.kept).into_iter().for_each(|rule| rules.break_rule(rule));
        rules
    }

    fn target(&self) -> Target {
        Target::Broken(self.target)
    }

    /// Whether the search is about linearizability.
    fn clients_matter(&self) -> bool {
        let guarded = self.rule.and_then(|rule| Invariant::named(rule.info().breaks?));
        guarded.or(self.target) == Some(Invariant::Linearizability)
    }

    /// Whether the rule only matters for a snapshot that arrives after later entries.
    fn needs_late_snapshot(&self) -> bool {
        matches!(self.rule, Some(Rule::KeepLogBehindSnapshot | Rule::IgnoreOldSnapshot))
    }

    /// Whether the log should hold only writes. Without this rule an entry lands at the wrong index, which shows in the data
    /// only if that entry is a write.
    fn needs_only_writes(&self) -> bool {
        self.rule == Some(Rule::LogMatchingCheck)
    }

    /// Whether the rule only matters with leases.
    fn needs_lease(&self) -> bool {
        matches!(self.rule, Some(Rule::LeaseWithinTimeout | Rule::TransferEndsLease))
    }
}

/// A search under way.
#[derive(Clone, Debug)]
pub struct Search {
    task: Task,
    runs: u64,
    next_job: u64,
    best: Option<FailingRun>,
    starting_points: StartingPoints,
    /// The number of consecutive jobs that found no shorter run.
    jobs_without_improvement: u64,
}

/// Jobs per step, and runs per job.
const JOBS_PER_STEP: u64 = 16;
const RUNS_PER_JOB: u64 = 64;
/// The number of jobs without improvement after which the search ends.
const MAX_IDLE_JOBS: u64 = 160;

impl Search {
    /// Returns a search before its first step.
    pub fn new(task: Task) -> Search {
        Search {
            task,
            runs: 0,
            next_job: 0,
            best: None,
            starting_points: StartingPoints::default(),
            jobs_without_improvement: 0,
        }
    }

    /// Returns the jobs of the next step; empty when the search is over.
    pub fn jobs(&mut self) -> Vec<Job> {
        if self.runs >= self.task.budget
            || self.best_within_limit().is_some() && self.jobs_without_improvement >= MAX_IDLE_JOBS
        {
            return Vec::new();
        }
        let first = self.next_job;
        let left = self.task.budget - self.runs;
        self.next_job += JOBS_PER_STEP.min(left.div_ceil(RUNS_PER_JOB));
        let now = Arc::new(SearchState {
            task: self.task.clone(),
            best: self.best.clone(),
            points: self.starting_points.clone(),
        });
        let job = |number| Job {
            state: now.clone(),
            runs: RUNS_PER_JOB.min(left - (number - first) * RUNS_PER_JOB),
            seed: self.task.seed.wrapping_mul(0x9e37_79b9_7f4a_7c15).wrapping_add(number),
        };
        (first..self.next_job).map(job).collect()
    }

    /// Takes the outcomes of a step's jobs, in their order.
    pub fn record_outcomes(&mut self, outcomes: Vec<Outcome>) {
        for outcome in outcomes {
            self.runs += outcome.runs;
            self.jobs_without_improvement += 1;
            outcome.points.into_iter().for_each(|point| self.starting_points.add(point));
            if let Some(found) = outcome.found
                && self.best.as_ref().is_none_or(|best| found.cost() < best.cost())
            {
                self.best = Some(found);
                self.jobs_without_improvement = 0;
            }
        }
    }

    /// Runs one step on this thread. Returns false when the search is over.
    pub fn step(&mut self) -> bool {
        let jobs = self.jobs();
        let more = !jobs.is_empty();
        let outcomes = jobs.iter().map(Job::work).collect();
        self.record_outcomes(outcomes);
        more
    }

    /// Returns how many runs there were so far.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Returns the shortest counterexample found so far.
    pub fn found(&self) -> Option<ShrunkCounterexample> {
        ShrunkCounterexample::of(self.best_within_limit()?, self.task.target())
    }

    /// Returns the number of events in the best run so far.
    pub fn events(&self) -> Option<usize> {
        self.best_within_limit().map(|best| best.length.events)
    }

    /// Returns the best run if it is within the length limit. A run that extends a starting point may be too long until
    /// it is shrunk.
    fn best_within_limit(&self) -> Option<&FailingRun> {
        self.best.as_ref().filter(|best| best.length.events <= self.task.actions)
    }
}
