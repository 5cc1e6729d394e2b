//! Compares an expression with Figure 2, and keeps the smallest case of each way in which they differ.

use std::collections::BTreeSet;

use super::answer::Difference;
use super::case::Case;
use super::cases::{LARGE, SmallCases, draw_case};
use super::language::Expression;
use super::rule::Rule;
use crate::decide::Dice;

/// The number of questions in one slice of work.
const SLICE_QUESTIONS: usize = 1_000;
/// The number of slices that are drawn for each of the large bounds.
const SLICES_PER_SAMPLE: usize = 2;

#[derive(Clone, Debug)]
pub struct Comparison {
    rule: Rule,
    small_cases: SmallCases,
    small_case_count: usize,
    drawn_slices: usize,
    /// The smallest case in which the expression crashes, in which it wrongly says yes, and in which it wrongly says no.
    smallest: [Option<Case>; 3],
    /// The sizes of the clusters in which a wrong answer might do harm. Zero stands for any size.
    risky_sizes: BTreeSet<i64>,
}

impl Comparison {
    pub fn new(rule: Rule) -> Comparison {
        Comparison {
            rule,
            small_cases: SmallCases::new(rule),
            small_case_count: 0,
            drawn_slices: 0,
            smallest: [None, None, None],
            risky_sizes: BTreeSet::new(),
        }
    }

    /// Compares one slice of the cases. Returns whether any are left.
    pub fn advance(&mut self, expression: &Expression) -> bool {
        let mut questions = 0;
        while let Some(case) = self.small_cases.next() {
            self.small_case_count += 1;
            questions += self.compare(case, expression);
            if questions >= SLICE_QUESTIONS {
                return true;
            }
        }
        let Some(bounds) = LARGE.get(self.drawn_slices / SLICES_PER_SAMPLE) else { return false };
        let mut dice = Dice::new(self.drawn_slices as u64);
        self.drawn_slices += 1;
        while questions < SLICE_QUESTIONS {
            questions +=
                draw_case(self.rule, *bounds, &mut dice).map_or(1, |case| self.compare(case, expression));
        }
        true
    }

    /// Returns the maximum number of questions that the case took.
    fn compare(&mut self, mut case: Case, expression: &Expression) -> usize {
        let questions = case.questions().count();
        let Some(theirs) = case.find_difference(expression) else { return questions };
        // A server that refuses more often only stalls, unless it refuses to delete.
        if theirs == Ok(true) || theirs == Ok(false) && self.rule == Rule::Delete {
            self.risky_sizes.insert(case.servers);
        }
        let smallest = &mut self.smallest[theirs.map_or(0, |says_yes| if says_yes { 1 } else { 2 })];
        if smallest.as_ref().is_none_or(|known| case.size() < known.size()) {
            *smallest = Some(case);
        }
        questions
    }

    pub fn small_case_count(&self) -> usize {
        self.small_case_count
    }

    pub fn risky_sizes(&self) -> &BTreeSet<i64> {
        &self.risky_sizes
    }

    pub fn differences(&self, expression: &Expression) -> Vec<Difference> {
        self.smallest.iter().flatten().map(|case| Difference::new(case.clone(), expression)).collect()
    }
}
