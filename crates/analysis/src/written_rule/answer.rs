//! The three answers, and the sentences in which the page and the command line give them.

use super::case::Case;
use super::language::{Crash, Expression, Part};
use super::rule::Rule;
use super::story::Story;
use crate::check::{Invariant, Violation};
use crate::words::language::{Phrase, phrase};

/// What a check has shown about a learner's version of a rule.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    /// It decides like Figure 2 in this number of small cases, and in a sample of larger ones.
    Agrees { cases: usize },
    /// It does harm in this run. The expression may also crash in some cases, but it doesn't in the run.
    Unsafe(Story),
    /// It differs from Figure 2, and no harmful run was found. These are the smallest cases in which it crashes, in
    /// which it wrongly says yes, and in which it wrongly says no, as far as it does each.
    Differs(Vec<Difference>),
}

/// A case in which the learner's expression doesn't answer like Figure 2.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    pub case: Case,
    /// The expression's answer.
    pub theirs: Result<bool, Crash>,
    /// The parts of the expression that led to this answer, with their values.
    pub parts: Vec<Part>,
}

impl Answer {
    pub fn headline(&self) -> Phrase {
        match self {
            Answer::Agrees { cases } => phrase!("written.answer.agrees", n = *cases),
            Answer::Unsafe(_) => phrase!("written.answer.unsafe"),
            Answer::Differs(differences) => phrase!("written.answer.differs", n = differences.len()),
        }
    }

    /// Returns the sentence that follows the run or the cases.
    pub fn conclusion(&self) -> Option<Phrase> {
        match self {
            Answer::Agrees { .. } => None,
            Answer::Unsafe(story) => Some(describe_harm(&story.harm)),
            Answer::Differs(_) => Some(phrase!("written.answer.no_run")),
        }
    }
}

pub(super) fn describe_harm(harm: &Violation) -> Phrase {
    let finding = harm.finding.phrase();
    match harm.invariant {
        Invariant::ElectionSafety => phrase!("written.answer.two_leaders", finding = finding),
        Invariant::LeaderCompleteness => phrase!("written.answer.lost_entry", finding = finding),
        _ => phrase!("written.answer.different_entries", finding = finding),
    }
}

impl Difference {
    pub(super) fn new(case: Case, expression: &Expression) -> Difference {
        Difference { theirs: expression.evaluate(&case), parts: expression.explain(&case), case }
    }

    /// Says what the learner's rule decides, and what Figure 2 decides.
    pub fn sentence(&self) -> Phrase {
        let correct = self.describe_decision(self.case.figure_2());
        match self.theirs {
            Ok(true) => {
                phrase!("written.differs.yes", yours = self.describe_decision(true), correct = correct)
            }
            Ok(false) => {
                phrase!("written.differs.no", yours = self.describe_decision(false), correct = correct)
            }
            Err(crash) => phrase!("written.differs.crash", crash = crash.phrase(), correct = correct),
        }
    }

    /// Returns what a server does after a yes or a no, such as "grants the vote".
    pub(super) fn describe_decision(&self, says_yes: bool) -> Phrase {
        let n = self.case.n as u64;
        match (self.case.rule, says_yes) {
            (Rule::Win, true) => phrase!("written.differs.wins"),
            (Rule::Win, false) => phrase!("written.differs.waits"),
            (Rule::Count, true) => phrase!("written.differs.counts"),
            (Rule::Count, false) => phrase!("written.differs.ignores"),
            (Rule::Vote, true) => phrase!("written.differs.grants"),
            (Rule::Vote, false) => phrase!("written.differs.denies"),
            (Rule::Accept, true) => phrase!("written.differs.accepts"),
            (Rule::Accept, false) => phrase!("written.differs.refuses"),
            (Rule::Delete, true) => phrase!("written.differs.deletes", n = n),
            (Rule::Delete, false) => phrase!("written.differs.keeps", n = n),
            (Rule::Follow | Rule::Commit, true) => phrase!("written.differs.commits", n = n),
            (Rule::Follow | Rule::Commit, false) => phrase!("written.differs.holds_back", n = n),
        }
    }
}
