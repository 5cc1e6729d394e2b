//! The independent jobs of a search.

use std::sync::Arc;

use super::Task;
use super::breadth::explore;
use super::milestones::MilestoneCounts;
use super::run::{SearchRun, SearchStep, Target};
use super::scenario::Scenario;
use super::shrink::FailingRun;
use super::starting_points::{AllRulesRun, StartingPoint, StartingPoints};
use crate::raft::rules::Rules;
use crate::world::Dice;

/// A batch of runs.
#[derive(Clone, Debug)]
pub struct Job {
    pub(super) state: Arc<SearchState>,
    pub(super) seed: u64,
    pub(super) runs: u64,
}

/// The state of the search when the job was created.
#[derive(Clone, Debug)]
pub(super) struct SearchState {
    pub task: Task,
    pub best: Option<FailingRun>,
    pub points: StartingPoints,
}

/// The result of a job.
#[derive(Clone, Debug)]
pub struct Outcome {
    pub(super) runs: u64,
    pub(super) found: Option<FailingRun>,
    pub(super) points: Vec<StartingPoint>,
}

impl Outcome {
    /// Returns how many runs there were.
    pub fn runs(&self) -> u64 {
        self.runs
    }
}

/// The maximum number of starting points of each kind from one job.
const MAX_POINTS_PER_JOB: usize = 1;

impl Job {
    pub fn work(&self) -> Outcome {
        let mut dice = Dice::new(self.seed);
        let mut outcome = Outcome { runs: 0, found: None, points: Vec::new() };
        let broken = if dice.one_in(8) {
            outcome.runs = self.runs;
            self.search_breadth_first(&mut dice)
        } else {
            self.random_walk(&mut dice, &mut outcome)
        };
        outcome.found = broken.map(|broken| self.shrink(broken, self.target()));
        outcome
    }

    /// Plays random runs until one reaches the target.
    fn random_walk(&self, dice: &mut Dice, outcome: &mut Outcome) -> Option<FailingRun> {
        (0..self.runs).find_map(|_| {
            outcome.runs += 1;
            let SearchState { best, points, .. } = &*self.state;
            match best {
                Some(best) if !dice.one_in(4) => self.find_shorter(best, dice),
                _ => match points.pick(dice) {
                    Some(point) if dice.one_in(4) => self.run_from_scratch(
                        &point.scenario.mutate(&self.state.task, dice),
                        dice,
                        &mut outcome.points,
                    ),
                    Some(point) => self.run_from_point(&point, dice, &mut outcome.points),
                    None => self.run_from_scratch(
                        &Scenario::random(&self.state.task, dice),
                        dice,
                        &mut outcome.points,
                    ),
                },
            }
        })
    }

    /// Searches breadth first from a prefix of the best run, a starting point, or a new cluster.
    fn search_breadth_first(&self, dice: &mut Dice) -> Option<FailingRun> {
        let SearchState { task, best, points } = &*self.state;
        let point = points.pick(dice);
        let (mut scenario, steps, max) = match (best, point) {
            (Some(best), _) => {
                let kept = dice.throw(best.steps.len() as u64) as usize;
                (
                    Scenario::random(task, dice).with_setup(&best.setup),
                    best.steps[..kept].to_vec(),
                    best.length.events - 1,
                )
            }
            (None, Some(point)) => (point.scenario.clone(), point.steps.clone(), task.actions),
            (None, None) => (Scenario::random(task, dice), Vec::new(), task.actions),
        };
        if dice.one_in(2) {
            scenario = scenario.mutate(task, dice);
        }
        let start = SearchRun::replay(&scenario.initial_cluster()?, &steps);
        let play = explore(start, &scenario, self.target(), max, self.runs as usize)?;
        self.to_counterexample(&scenario, &play)
    }

    /// Plays a random run on a new cluster.
    fn run_from_scratch(
        &self,
        scenario: &Scenario,
        dice: &mut Dice,
        points: &mut Vec<StartingPoint>,
    ) -> Option<FailingRun> {
        let mut play = SearchRun::new(&scenario.initial_cluster()?);
        let twin = AllRulesRun::new(&scenario.setup).filter(|_| self.has_broken_rule());
        self.continue_run(scenario, &mut play, dice, points, twin)
    }

    /// Continues from a starting point, or inserts a detour into it.
    fn run_from_point(
        &self,
        point: &StartingPoint,
        dice: &mut Dice,
        points: &mut Vec<StartingPoint>,
    ) -> Option<FailingRun> {
        let task = &self.state.task;
        let scenario = match dice.throw(3) {
            0 => point.scenario.clone(),
            1 => point.scenario.mutate(task, dice),
            _ => Scenario::random(task, dice).with_setup(&point.scenario.setup),
        };
        if dice.one_in(2) {
            let mut play = SearchRun::replay(&scenario.initial_cluster()?, &point.steps);
            return self.continue_run(&scenario, &mut play, dice, points, None);
        }
        let (play, found) = self.try_detour(&scenario, &point.steps, dice, task.actions)?;
        self.keep_if_advanced(points, &scenario, &play);
        found
    }

    /// Replaces a random part of a run with random steps. Returns the new run, and the counterexample if it is one.
    fn try_detour(
        &self,
        scenario: &Scenario,
        steps: &[SearchStep],
        dice: &mut Dice,
        max: usize,
    ) -> Option<(SearchRun, Option<FailingRun>)> {
        let leaves = dice.throw(steps.len() as u64) as usize;
        let returns =
            if dice.one_in(2) { leaves } else { leaves + dice.throw((steps.len() - leaves) as u64) as usize };
        let mut play = SearchRun::replay(&scenario.initial_cluster()?, &steps[..leaves]);
        let detour_end = play.length.events + 1 + dice.throw(12) as usize;
        let broken = |play: &SearchRun| play.violation(self.target()).is_some();
        if !scenario.random_walk(&mut play, dice, detour_end.min(max), broken) {
            play.apply_steps(&steps[returns..]);
        }
        let found = if play.length.events <= max && broken(&play) {
            self.to_counterexample(scenario, &play)
        } else {
            None
        };
        Some((play, found))
    }

    /// Continues at random. If the run diverges from its twin, that becomes a starting point.
    fn continue_run(
        &self,
        scenario: &Scenario,
        play: &mut SearchRun,
        dice: &mut Dice,
        points: &mut Vec<StartingPoint>,
        mut twin: Option<AllRulesRun>,
    ) -> Option<FailingRun> {
        let mut was_safe = play.checked.witness.violations().is_empty();
        let max = play.length.events / 2 + self.state.task.actions;
        let found = scenario.random_walk(play, dice, max, |play| {
            if twin.as_mut().is_some_and(|twin| twin.has_diverged(play)) {
                twin = None;
                self.keep_point(points, scenario, play, Target::Diverged(self.milestone_counts(play)));
            }
            if let Some(violation) = play.checked.witness.violations().first().filter(|_| was_safe) {
                was_safe = false;
                self.keep_point(points, scenario, play, Target::Broken(Some(violation.invariant)));
            }
            play.violation(self.target()).is_some()
        });
        if found {
            return self.to_counterexample(scenario, play);
        }
        if twin.is_none() {
            self.keep_if_advanced(points, scenario, play);
        }
        None
    }

    /// Tries to find a shorter variant of the best run.
    fn find_shorter(&self, best: &FailingRun, dice: &mut Dice) -> Option<FailingRun> {
        let scenario = Scenario::random(&self.state.task, dice).with_setup(&best.setup);
        let max = best.length.events - 1;
        if dice.one_in(3) {
            return self.try_detour(&scenario, &best.steps, dice, max)?.1;
        }
        let kept = dice.throw(best.steps.len() as u64) as usize;
        let mut play = SearchRun::replay(&scenario.initial_cluster()?, &best.steps[..kept]);
        let found =
            scenario.random_walk(&mut play, dice, max, |play| play.violation(self.target()).is_some());
        found.then(|| self.to_counterexample(&scenario, &play))?
    }

    /// Keeps a run as a starting point, unless the pool already has enough runs with the same milestones.
    fn keep_if_advanced(&self, points: &mut Vec<StartingPoint>, scenario: &Scenario, play: &SearchRun) {
        let milestones = self.milestone_counts(play);
        if self.has_broken_rule() && !self.state.points.is_full(milestones) {
            self.keep_point(points, scenario, play, Target::Diverged(milestones));
        }
    }

    /// Keeps a starting point, unless there are enough of its kind.
    fn keep_point(
        &self,
        points: &mut Vec<StartingPoint>,
        scenario: &Scenario,
        play: &SearchRun,
        reached_target: Target,
    ) {
        // Runs that merely diverge are common and expensive to shrink, so most are skipped once their queue is full.
        let weak = match reached_target {
            Target::Diverged(milestones) => {
                !self.seed.is_multiple_of(8) && self.state.points.is_full(milestones)
            }
            Target::Broken(_) => false,
        };
        let kind = std::mem::discriminant(&reached_target);
        let of_this_kind =
            points.iter().filter(|point| std::mem::discriminant(&point.reached_target) == kind).count();
        if weak || of_this_kind >= MAX_POINTS_PER_JOB {
            return;
        }
        let shrunk = FailingRun::from_steps(&scenario.setup, &play.steps, reached_target).map(|broken| {
            match reached_target {
                Target::Broken(_) => self.shrink(broken, reached_target),
                Target::Diverged(_) => broken.shrink_quickly(reached_target),
            }
        });
        let point = |FailingRun { setup, steps, .. }| StartingPoint {
            scenario: scenario.clone().with_setup(&setup),
            steps,
            reached_target,
        };
        points.extend(shrunk.map(point));
    }

    /// Converts the run to a counterexample, if it is one.
    fn to_counterexample(&self, scenario: &Scenario, play: &SearchRun) -> Option<FailingRun> {
        FailingRun::from_steps(&scenario.setup, &play.steps, self.target())
    }

    fn milestone_counts(&self, play: &SearchRun) -> MilestoneCounts {
        play.milestones.counts(self.state.task.clients_matter())
    }

    /// Whether a rule is broken at all.
    fn has_broken_rule(&self) -> bool {
        self.state.task.rules() != Rules::default()
    }

    fn shrink(&self, broken: FailingRun, target: Target) -> FailingRun {
        broken.shrunk(target, self.state.task.servers.is_none())
    }

    fn target(&self) -> Target {
        self.state.task.target()
    }
}
