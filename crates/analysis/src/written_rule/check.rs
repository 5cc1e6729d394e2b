//! The whole check of an expression, in slices that are short enough for a page to stay responsive.

use super::answer::Answer;
use super::comparison::Comparison;
use super::language::Expression;
use super::rule::Rule;
use super::search::Search;
use super::story::Story;
use super::trial::Trial;

/// The number of steps that the search plays in one slice.
const SLICE_STEPS: usize = 500;

/// Finds the answer to a learner's version of a rule. The same version always gets the same answer.
#[derive(Clone, Debug)]
pub struct Check {
    rule: Rule,
    expression: Expression,
    comparison: Comparison,
    /// `None` until the comparison has ended, and if that shows that no run can do harm.
    search: Option<Search>,
}

impl Check {
    /// Begins the check of an expression that [`Rule::parse`] has read for this rule.
    pub fn new(rule: Rule, expression: Expression) -> Check {
        Check { rule, expression, comparison: Comparison::new(rule), search: None }
    }

    /// Does one slice of the work, and returns the answer after the last one.
    pub fn advance(&mut self) -> Option<Answer> {
        if self.comparison.advance(&self.expression) {
            return None;
        }
        if self.search.is_none() {
            self.search = Search::new(self.rule, self.comparison.risky_sizes());
        }
        let is_searching = self.search.as_mut().is_some_and(|it| it.advance(&self.expression, SLICE_STEPS));
        (!is_searching).then(|| self.answer())
    }

    /// Does all the remaining work.
    pub fn finish(mut self) -> Answer {
        loop {
            if let Some(answer) = self.advance() {
                return answer;
            }
        }
    }

    fn answer(&self) -> Answer {
        let schedule = self.search.as_ref().and_then(Search::found);
        let trial = schedule.map(|schedule| Trial::replay(self.rule, &self.expression, schedule));
        if let Some(story) = trial.and_then(|trial| Story::record(self.rule, &self.expression, &trial)) {
            return Answer::Unsafe(story);
        }
        let differences = self.comparison.differences(&self.expression);
        if differences.is_empty() {
            return Answer::Agrees { cases: self.comparison.small_case_count() };
        }
        Answer::Differs(differences)
    }
}
