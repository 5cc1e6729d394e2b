//! Finds the first moment at which a set of conditions holds.

use super::player::Player;
use crate::raft::Time;
use crate::script::condition::{Scene, StatementEffects};
use crate::script::line::Condition;
use crate::sim::statement::Statement;

/// Conditions that must all hold at once.
#[derive(Clone, Debug, Default)]
pub(super) struct WaitConditions {
    conditions: Vec<Condition>,
    /// When the waiting began. A seek replays earlier moments too, and those don't count.
    since: (Time, u32),
    met_at: Option<(Time, u32)>,
}

impl Player {
    /// Starts waiting for these conditions. An empty list stops waiting.
    pub fn wait_for(&mut self, conditions: Vec<Condition>) {
        let now = self.time_and_event_count();
        let since = if self.is_waiting() { self.wait_conditions.since.min(now) } else { now };
        self.wait_conditions = WaitConditions { conditions, since, met_at: None };
        self.check_wait_conditions();
    }

    /// Returns whether anything is waited for.
    pub fn is_waiting(&self) -> bool {
        !self.wait_conditions.conditions.is_empty()
    }

    /// Returns the first moment at which all conditions held, as time and number of events at that time.
    pub fn conditions_met_at(&self) -> Option<(Time, u32)> {
        self.wait_conditions.met_at
    }

    /// Returns the time, and the number of events so far at that time.
    pub fn time_and_event_count(&self) -> (Time, u32) {
        (self.now(), self.checked.cluster.events_now())
    }

    /// Returns whether a condition holds now. `reply` refers to the latest recorded operation.
    pub fn holds(&self, condition: &Condition) -> bool {
        let asker = |act: &super::Timed| match act.statement {
            Statement::Ask { client, .. } => Some(client),
            _ => None,
        };
        let asker = (0..self.executed_statements).rev().find_map(|place| asker(&self.recording.acts[place]));
        Scene::new(&self.checked, &StatementEffects::default(), asker).holds(condition)
    }

    /// Checks the conditions again, except during a `settle`, which counts as one step.
    pub(super) fn check_wait_conditions(&mut self) {
        let is_done = self.wait_conditions.met_at.is_some() || self.settling.is_some();
        let has_begun = self.is_waiting() && self.time_and_event_count() >= self.wait_conditions.since;
        if has_begun && !is_done && self.wait_conditions.conditions.iter().all(|one| self.holds(one)) {
            self.wait_conditions.met_at = Some(self.time_and_event_count());
        }
    }
}
