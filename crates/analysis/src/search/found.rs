//! What a search found, as a script.

use super::run::{Length, SearchRun, SearchStep, Target};
use super::shrink::FailingRun;
use crate::check::CheckedCluster;
use crate::check::invariants::{Invariant, Violation};
use crate::recording::setup_lines;
use crate::script::line::{Claim, Condition, Line};
use crate::sim::statement::Setup;
use crate::words::modified;

/// A run that breaks an invariant, shrunk.
#[derive(Clone, Debug)]
pub struct ShrunkCounterexample {
    /// The initial state.
    pub setup: Setup,
    /// The steps. The last one breaks the invariant.
    pub deeds: Vec<SearchStep>,
    pub length: Length,
    pub violation: Violation,
}

impl ShrunkCounterexample {
    pub(super) fn of(broken: &FailingRun, target: Target) -> Option<ShrunkCounterexample> {
        let broken = broken.clone().renumber(target);
        let start = CheckedCluster::new(&broken.setup).ok()?;
        let play = SearchRun::replay(&start, &broken.steps);
        let violation = play.violation(target)?.clone();
        Some(ShrunkCounterexample { setup: broken.setup, deeds: play.steps, length: play.length, violation })
    }

    /// Returns the run as a script that passes `raftarium run`.
    pub fn script(&self) -> String {
        let lines: Vec<String> = self.lines().iter().map(Line::to_string).collect();
        self.header() + &lines.join("\n") + "\n"
    }

    /// Returns the comment lines that describe the violation.
    pub(super) fn header(&self) -> String {
        let switched = modified(self.setup.rules).map_or_else(String::new, |mark| format!("{mark}: "));
        let (invariant, text) = (self.violation.invariant, &self.violation.text());
        format!("# {switched}{text}.\n# Found by search: {} breaks after {}.\n", invariant.id(), self.length)
    }

    /// Returns the script's lines.
    pub fn lines(&self) -> Vec<Line> {
        let mut lines = setup_lines(&self.setup);
        let (last, before) =
            self.deeds.split_last().map_or((None, &[][..]), |(last, before)| (Some(last), before));
        lines.extend(before.iter().cloned().map(Line::from));
        let violated = Condition::that(Claim::Violated(self.violation.invariant));
        lines.push(Line::Expect(Condition { negated: true, ..violated.clone() }));
        lines.extend(last.cloned().map(Line::from));
        lines.push(Line::Expect(violated));
        lines
    }

    pub fn invariant(&self) -> Invariant {
        self.violation.invariant
    }
}

impl std::fmt::Display for Length {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Length { events, messages } = self;
        write!(f, "{events} events ({messages} with each message counted)")
    }
}
