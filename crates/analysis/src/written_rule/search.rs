//! Looks for a schedule that leads the learner's rule to harm, and shortens it.
//!
//! The stored schedules come first, and then random runs. Work is counted in steps, so the result is the same on
//! every machine.

use std::collections::BTreeSet;

use super::language::Expression;
use super::random_run::RandomRun;
use super::rule::Rule;
use super::schedule::Schedule;
use super::trial::Trial;
use crate::decide::Dice;
use crate::sim::setup::MAX_SERVERS;

/// The number of steps after which the search gives up, or stops shortening what it has found.
const MAX_STEPS: usize = 12_000;
/// The number of neighbouring steps that are removed together at first.
const MAX_REMOVED_STEPS: usize = 8;

#[derive(Clone, Debug)]
pub struct Search {
    rule: Rule,
    /// The stored schedules that are yet to be tried, with the next one last.
    stored: Vec<Schedule>,
    /// The numbers of servers in random runs.
    sizes: Vec<u16>,
    random_runs: usize,
    steps: usize,
    found: Option<Found>,
}

/// A schedule that leads to harm, and the steps that the search tries to remove from it next.
#[derive(Clone, Debug)]
struct Found {
    schedule: Schedule,
    /// The position after the last of those steps.
    end: usize,
    /// Their number; zero once no more can be removed.
    width: usize,
    /// Whether any steps were removed since `width` was at its maximum.
    has_shrunk: bool,
}

impl Search {
    /// Returns `None` if a run can't do harm, because no cluster with several servers is among the `risky_sizes`.
    pub fn new(rule: Rule, risky_sizes: &BTreeSet<i64>) -> Option<Search> {
        let sizes = match rule {
            _ if risky_sizes.is_empty() => return None,
            Rule::Win | Rule::Commit => {
                let sizes = risky_sizes.range(2..=i64::from(MAX_SERVERS)).map(|size| *size as u16);
                sizes.take(4).collect()
            }
            Rule::Count => vec![3, 5],
            Rule::Vote | Rule::Accept | Rule::Delete | Rule::Follow => vec![3],
        };
        let stored = Schedule::stored(rule).rev().collect();
        (!sizes.is_empty()).then_some(Search { rule, stored, sizes, random_runs: 0, steps: 0, found: None })
    }

    /// Works for about this number of steps. Returns whether work is left.
    pub fn advance(&mut self, expression: &Expression, steps: usize) -> bool {
        let mut done = 0;
        while done < steps {
            if self.steps >= MAX_STEPS || self.found.as_ref().is_some_and(|found| found.width == 0) {
                return false;
            }
            let attempted = match &mut self.found {
                Some(found) => found.try_removal(self.rule, expression),
                None => self.try_next_run(expression),
            };
            done += attempted;
            self.steps += attempted;
        }
        true
    }

    pub fn found(&self) -> Option<&Schedule> {
        self.found.as_ref().map(|found| &found.schedule)
    }

    /// Returns the number of attempted steps.
    fn try_next_run(&mut self, expression: &Expression) -> usize {
        let (trial, steps) = if let Some(schedule) = self.stored.pop() {
            (Trial::replay(self.rule, expression, &schedule), schedule.steps.len())
        } else {
            self.random_runs += 1;
            let mut dice = Dice::new(self.random_runs as u64);
            let servers = self.sizes[dice.below(self.sizes.len())];
            let max_batch = [1, 16][dice.below(2)];
            RandomRun::play(Trial::new(self.rule, expression, servers, max_batch), dice)
        };
        if trial.is_harmed() {
            let schedule = trial.schedule();
            self.found = Some(Found {
                end: schedule.steps.len(),
                schedule,
                width: MAX_REMOVED_STEPS,
                has_shrunk: false,
            });
            self.steps = 0;
        }
        steps
    }
}

impl Found {
    /// Plays the schedule without some steps, and keeps it so if it still does harm. Returns the number of attempted steps.
    fn try_removal(&mut self, rule: Rule, expression: &Expression) -> usize {
        let mut shorter = self.schedule.clone();
        shorter.steps.drain(self.end.saturating_sub(self.width)..self.end);
        let trial = Trial::replay(rule, expression, &shorter);
        if trial.is_harmed() {
            self.schedule = trial.schedule();
            self.has_shrunk = true;
        }
        self.end = (self.end - 1).min(self.schedule.steps.len());
        if self.end < self.width {
            self.end = self.schedule.steps.len();
            self.width /= 2;
        }
        if self.width == 0 && std::mem::take(&mut self.has_shrunk) {
            self.width = MAX_REMOVED_STEPS;
        }
        shorter.steps.len()
    }
}
