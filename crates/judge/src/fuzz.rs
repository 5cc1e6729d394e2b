//! Random testing of whole clusters.
//!
//! A run has two phases. The first injects random faults and checks every invariant after every event. In the second
//! the faults stop for a majority, which must then make progress. All statements are recorded, so a failing run can
//! be replayed as a script.

mod guarantees;
mod health;
mod progress;

pub mod counts;
pub mod coverage;

use crate::check::{CheckedCluster, Verdict, Violation};
use crate::raft::Time;
use crate::raft::rules::Rule;
use crate::recording::{Recording, Timed};
use crate::sim::event::Event;
use crate::sim::settings::Setting;
use crate::sim::statement::{Refused, Statement};
use crate::world::World;

use counts::Counts;
use coverage::Coverage;
use guarantees::WaivedGuarantees;

/// The parameters that all runs of a campaign share.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The minimum number of events in the first phase.
    pub events: u64,
    /// Settings that are fixed instead of random. They must be valid together.
    pub settings: Vec<Setting>,
    /// Rules that are off.
    pub broken: Vec<Rule>,
}

/// Why a run failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// An invariant is broken.
    Violation(Violation),
    /// A healthy majority made no progress.
    Stuck {
        /// What failed to happen.
        text: String,
        /// An `expect` line that fails for the same reason.
        expectation: String,
    },
}

/// One random run.
#[derive(Debug)]
pub struct FuzzRun {
    checked: CheckedCluster,
    world: World,
    recording: Recording,
    counts: Counts,
    coverage: Coverage,
    waived: WaivedGuarantees,
    /// Whether the second phase also requires a fully healthy cluster (`health.rs`).
    requires_full_health: bool,
}

impl Fault {
    /// Describes the fault.
    pub fn text(&self) -> String {
        match self {
            Fault::Violation(violation) => format!("{}: {}", violation.invariant.id(), violation.text()),
            Fault::Stuck { text, .. } => format!("stuck: {text}"),
        }
    }
}

impl FuzzRun {
    /// Sets up the run of a seed.
    ///
    /// # Errors
    /// If the setup is invalid.
    pub fn new(plan: &Plan, seed: u64) -> Result<FuzzRun, Refused> {
        FuzzRun::from_world(World::with(seed, &plan.settings), plan, false)
    }

    /// Sets up a run that may use every statement and setting.
    ///
    /// # Errors
    /// If the setup is invalid.
    pub fn unrestricted(plan: &Plan, seed: u64) -> Result<FuzzRun, Refused> {
        let mut run = FuzzRun::from_world(World::unrestricted(seed, &plan.settings), plan, true)?;
        run.waived.waive_for_settings(&run.world.setup.settings);
        Ok(run)
    }

    fn from_world(mut world: World, plan: &Plan, requires_full_health: bool) -> Result<FuzzRun, Refused> {
        plan.broken.iter().for_each(|rule| world.setup.rules.break_rule(*rule));
        let checked = CheckedCluster::new(&world.setup)?;
        let recording = Recording { setup: world.setup.clone(), ..Recording::default() };
        let mut counts = Counts::default();
        counts.record_setup(&world.setup);
        let (coverage, waived) = (Coverage::default(), WaivedGuarantees::default());
        Ok(FuzzRun { checked, world, recording, counts, coverage, waived, requires_full_health })
    }

    /// Plays both phases and returns the first fault.
    pub fn run(&mut self, plan: &Plan) -> Option<Fault> {
        self.inject_faults(plan.events);
        self.checked.witness.check_snapshots(&self.checked.cluster);
        let stuck = if self.is_safe() { progress::check(self) } else { None };
        self.counts.not_decided =
            u64::from(self.checked.witness.history().verdict_now() == Verdict::NotDecided);
        let violation = self.waived.first_unwaived_violation(self.checked.witness.violations()).cloned();
        violation.map(Fault::Violation).or(stuck)
    }

    /// Returns the run's statistics.
    pub fn counts(&self) -> &Counts {
        &self.counts
    }

    /// Returns the run's coverage.
    pub fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    /// Returns the run as a script. If the run got stuck, the script ends with the failing expectation.
    pub fn to_script(&self, fault: Option<&Fault>) -> String {
        let script = self.recording.to_script(self.now());
        match fault {
            Some(Fault::Stuck { expectation, .. }) => format!("{script}{expectation}\n"),
            _ => script,
        }
    }

    /// Phase 1: injects random faults until `events` events have happened.
    fn inject_faults(&mut self, events: u64) {
        let mut calm = 0;
        while self.counts.events + calm < events && self.is_safe() {
            match self.world.statement(&self.checked.cluster) {
                Some(statement) => self.execute(statement),
                None if self.step() => {}
                None => calm += 1,
            }
        }
    }

    fn is_safe(&self) -> bool {
        self.waived.first_unwaived_violation(self.checked.witness.violations()).is_none()
    }

    fn now(&self) -> Time {
        self.checked.cluster.now
    }

    /// Runs the next event. Returns false if nothing is scheduled.
    fn step(&mut self) -> bool {
        let event = self.checked.step();
        event.iter().for_each(|event| self.record_event(event));
        event.is_some()
    }

    fn record_event(&mut self, event: &Event) {
        self.counts.record_event(event);
        self.coverage.record_event(event, &self.checked.cluster.settings);
    }

    /// Runs a statement and records it, unless it is refused.
    fn execute(&mut self, statement: Statement) {
        let (at, nth) = (self.now(), self.checked.cluster.events_now());
        let done = self.checked.act(&statement);
        let is_settle = matches!(statement, Statement::Settle(_));
        if done.is_err() && !is_settle {
            self.checked.cluster.refusal_details().iter().for_each(|news| self.counts.record_detail(news));
            return;
        }
        self.counts.record_statement(&statement, &self.checked.cluster.settings);
        self.coverage.record_statement(&statement, &self.checked.cluster);
        self.waived.record_statement(&statement, &self.checked.cluster);
        done.iter().flatten().for_each(|event: &Event| self.record_event(event));
        self.recording.acts.push(Timed::new(at, nth, statement));
    }
}
