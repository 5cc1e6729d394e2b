//! Turns a counterexample into a recording that can be watched.
//!
//! In a search everything happens at one instant. Here pauses are put between the steps. If that changes the outcome,
//! the run is left as it was found.

use super::found::ShrunkCounterexample;
use super::moves::NEVER;
use super::run::{SearchRun, SearchStep, Target};
use crate::check::CheckedCluster;
use crate::raft::Micros;
use crate::recording::Player;
use crate::sim::settings::Setting;

/// The pauses to try, in order.
const PAUSES: [Micros; 2] = [Micros::millis(10), Micros::millis(1)];

impl ShrunkCounterexample {
    /// Returns the run as a recording that ends with the violation, with pauses if possible.
    pub fn recording(&self) -> String {
        let slow = PAUSES.into_iter().find_map(|pause| self.with_pauses(pause));
        let found = slow.as_ref().unwrap_or(self);
        let script = found.timed_script().unwrap_or_else(|| found.script());
        format!("{}{script}", self.header())
    }

    /// Inserts a pause between all steps. Returns `None` unless the same step still breaks the same invariant.
    fn with_pauses(&self, pause: Micros) -> Option<ShrunkCounterexample> {
        let mut setup = self.setup.clone();
        setup.settings.set(Setting::Latency(NEVER, NEVER)).ok()?;
        let paused = self.deeds.iter().flat_map(|step| [step.clone(), SearchStep::Pass(pause)]);
        let deeds: Vec<SearchStep> = paused.take(2 * self.deeds.len() - 1).collect();
        let target = Target::Broken(Some(self.violation.invariant));
        let start = CheckedCluster::new(&setup).ok()?;
        let mut play = SearchRun::replay(&start, &deeds[..deeds.len() - 1]);
        if play.violation(target).is_some() || play.steps.len() != deeds.len() - 1 {
            return None;
        }
        play.apply_step(deeds.last()?.clone()).ok()?;
        let violation = play.violation(target)?.clone();
        Some(ShrunkCounterexample { setup, deeds, violation, ..self.clone() })
    }

    /// Returns the steps with their times, or `None` if one is refused.
    fn timed_script(&self) -> Option<String> {
        let mut player = Player::new(self.setup.clone()).ok()?;
        for step in &self.deeds {
            match step {
                SearchStep::Do(statement) => player.act(statement.clone()).ok()?,
                SearchStep::Pass(span) => player.run_to(player.now() + *span),
            }
        }
        Some(player.recording().to_script(player.now()))
    }
}
