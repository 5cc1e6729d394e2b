//! A run that the search has found, and the experiments that tell where its missing rule matters.

use std::ops::Range;

use crate::check::{CheckedCluster, Invariant, Violation};
use crate::raft::rules::Rule;
use crate::raft::{ServerId, Time};
use crate::recording::Recording;
use crate::sim::event::Event;
use crate::sim::statement::{Setup, Statement};
use crate::store::Command;

/// A run in which nothing happens by itself: every timeout, delivery and slow disk write is a statement.
#[derive(Clone)]
pub(super) struct FoundRun {
    pub setup: Setup,
    /// The statements with their times. The last one does the harm.
    pub steps: Vec<(Time, Statement)>,
    /// The statements that go on until a lost entry is overwritten; empty if the run ends with the harm.
    pub aftermath: Vec<(Time, Statement)>,
    /// The invariant whose violation is the harm.
    pub harm: Invariant,
}

impl FoundRun {
    /// Returns the part of a recording that leads up to the harm; `None` if the recording doesn't violate that invariant.
    pub fn of(recording: &Recording, harm: Invariant) -> Option<FoundRun> {
        let steps = recording.acts.iter().map(|act| (act.at, act.statement.clone())).collect();
        let whole = FoundRun { setup: recording.setup.clone(), steps, aftermath: Vec::new(), harm };
        // The search gives some keys a lifetime. That only distracts, unless the harm depends on it.
        [whole.without_lifetimes(), whole].into_iter().find_map(|mut run| {
            run.steps.truncate(run.replay()?.len());
            Some(run)
        })
    }

    fn without_lifetimes(&self) -> FoundRun {
        let mut run = self.clone();
        for (_, statement) in &mut run.steps {
            if let Statement::Ask { operation, .. } = statement
                && let Command::Set { ttl, .. } = &mut operation.command
            {
                *ttl = None;
            }
        }
        run
    }

    /// Returns each step's event and the state after it, up to the harm; `None` if a step is refused or no harm is done.
    pub fn replay(&self) -> Option<Vec<(Event, CheckedCluster)>> {
        let mut checked = CheckedCluster::new(&self.setup).ok()?;
        let mut played = Vec::new();
        for (at, statement) in &self.steps {
            run_to(&mut checked, *at);
            let event = checked.act(statement).ok()?.into_iter().next()?;
            played.push((event, checked.clone()));
            if checked.witness.violated(self.harm) {
                return Some(played);
            }
        }
        None
    }

    /// Returns the violation that is the harm; `None` if it hasn't happened yet.
    pub(crate) fn find_violation<'a>(&self, checked: &'a CheckedCluster) -> Option<&'a Violation> {
        checked.witness.violations().iter().find(|violation| violation.invariant == self.harm)
    }

    /// Like [`FoundRun::replay`], with the aftermath.
    pub(crate) fn replay_all(&self) -> Option<Vec<(Event, CheckedCluster)>> {
        let mut played = self.replay()?;
        let mut checked = played.last()?.1.clone();
        for (at, statement) in &self.aftermath {
            run_to(&mut checked, *at);
            played.push((checked.act(statement).ok()?.into_iter().next()?, checked.clone()));
        }
        Some(played)
    }

    /// Returns the position of the first breach that the harm needs: the first step such that keeping the rule in that
    /// step alone prevents the harm.
    ///
    /// Not every breach is needed. Without `persist-vote`, for example, no vote reaches a disk in time, but only the vote that
    /// a crash erases matters. If several breaches can each replace the others, the result is the last step from which on the
    /// rule would still prevent the harm.
    pub(crate) fn find_decisive_step(&self, rule: Rule) -> Option<usize> {
        let played = self.replay()?;
        let start = CheckedCluster::new(&self.setup).ok()?;
        let before = |step: usize| step.checked_sub(1).map_or(&start, |previous| &played[previous].1);
        let end = self.steps.len();
        let last =
            (0..end).rev().find(|&step| step == 0 || !self.does_harm_with(rule, before(step), step..end))?;
        let is_needed = |&step: &usize| {
            !before(step).cluster.rules.keep(rule) && !self.does_harm_with(rule, before(step), step..step + 1)
        };
        Some((0..last).find(is_needed).unwrap_or(last))
    }

    /// Plays the steps from the start of `kept` on as far as possible, with the rule switched on for the steps in `kept`.
    /// Returns whether the harm is still done.
    fn does_harm_with(&self, rule: Rule, before: &CheckedCluster, kept: Range<usize>) -> bool {
        let mut checked = before.clone();
        let mut steps = self.steps.clone();
        if let Some((at, _)) = self.steps.get(kept.end) {
            steps.insert(kept.end, (*at, Statement::Break(vec![rule])));
        }
        let mending = (checked.cluster.now, Statement::Mend(vec![rule]));
        for (at, statement) in [&mending].into_iter().chain(&steps[kept.start..]) {
            run_to(&mut checked, *at);
            // With the rule, a message may wait for a disk. That alone only postpones the harm.
            if checked.act(statement).is_err() && matches!(statement, Statement::Deliver(_)) {
                finish_writes(&mut checked);
                // If the delivery is refused again, the rule has kept the message from being sent.
                let _ = checked.act(statement);
            }
        }
        finish_writes(&mut checked);
        checked.witness.violated(self.harm)
    }
}

pub(super) fn run_to(checked: &mut CheckedCluster, end: Time) {
    while checked.cluster.next_at().is_some_and(|at| at <= end) {
        checked.step();
    }
    checked.cluster.pass_to(end);
}

fn finish_writes(checked: &mut CheckedCluster) {
    let servers: Vec<ServerId> = checked.cluster.machines.keys().copied().collect();
    for server in servers {
        while checked.act(&Statement::Sync(server)).is_ok() {}
    }
}
