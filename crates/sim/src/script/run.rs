//! Runs the cases of a script and reports the results.

use super::command_line::CommandLine;
use super::condition::describe_violation;
use super::error::Error;
use super::file::{Case, Script, Source};
use super::line::Line;
use super::session::{LineResult, Session, Timed};
use crate::check::{CheckedCluster, Violation};
use crate::raft::Micros;
use crate::raft::rules::Rules;
use crate::sim::event::Event;
use crate::words::{format_time, modified};

/// The result of running a script.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// How many expectations held.
    pub passed: usize,
    /// The expectations that did not hold, and the statements that were refused.
    pub failures: Vec<Failure>,
    /// The invariants that broke in runs where that was not expected.
    pub violations: Vec<Unexpected>,
}

/// A failed expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The position of the expectation, and a message with the actual state.
    pub error: Error,
    /// The text of the line.
    pub source: String,
    /// The run in which it failed, if it has a name.
    pub case: Option<String>,
    /// The rules in force at the failure.
    pub rules: Rules,
}

/// A violation that no `expect violated` announced.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unexpected {
    pub violation: Violation,
    /// The run in which it broke, if it has a name.
    pub case: Option<String>,
    /// The rules of that run at its end.
    pub rules: Rules,
}

/// Callbacks for observing a script as it runs.
pub trait Observer {
    /// Called at the start of each case.
    fn case(&mut self, _name: Option<&str>) {}
    /// Called before each line.
    fn line(&mut self, _source: &Source) {}
    /// Called after each event.
    fn event(&mut self, _event: &Event, _watched: &CheckedCluster) {}
    /// Called when an expectation fails.
    fn failure(&mut self, _failure: &Failure) {}
    /// Called once the cluster is built, before its first event.
    fn began(&mut self, _watched: &CheckedCluster) {}
    /// Called at the end of each case.
    fn ended(&mut self, _name: Option<&str>, _watched: &CheckedCluster) {}
    /// Called at the end of a case for each unexpected violation.
    fn violation(&mut self, _unexpected: &Unexpected) {}
}

/// An observer that does nothing.
pub struct NoObserver;

impl Observer for NoObserver {}

impl Report {
    /// Returns whether there are no failures and no unexpected violations.
    pub fn is_fine(&self) -> bool {
        self.failures.is_empty() && self.violations.is_empty()
    }
}

impl Failure {
    /// Formats the failure for a terminal.
    pub fn explain(&self, file: &str) -> String {
        let message = format!("{}{}", self.error.message(), describe_run(self.case.as_deref(), self.rules));
        self.error.clone().with_problem(message).explain(file, &self.source)
    }
}

impl Unexpected {
    /// Formats the violation for a terminal.
    pub fn explain(&self, file: &str) -> String {
        let (at, run) = (format_time(self.violation.at), describe_run(self.case.as_deref(), self.rules));
        format!("{}: at {at} {}{run}", super::error::escaped(file), describe_violation(&self.violation))
    }
}

/// Returns a suffix that identifies the run: ` (in case "x") (Modified Raft without pre-vote)`.
fn describe_run(case: Option<&str>, rules: Rules) -> String {
    let case = case.map(|name| format!("in case {}", crate::store::text::quoted(name.as_bytes())));
    case.into_iter().chain(modified(rules)).map(|result| format!(" ({result})")).collect()
}

/// Runs every case of a script.
pub fn run(script: &Script, observer: &mut dyn Observer) -> Report {
    let mut report = Report::default();
    for case in &script.cases {
        run_case(script, case, &mut report, observer);
    }
    report
}

/// Runs one case. Returns the session at its end, and the statements that it executed.
pub fn run_case(
    script: &Script,
    case: &Case,
    report: &mut Report,
    observer: &mut dyn Observer,
) -> (Session, Vec<Timed>) {
    run_case_within(script, case, report, observer, u64::MAX).expect("there is no limit")
}

/// Like [`run_case`], but stops at the line that takes the run to `max_events`, and returns that line's number.
pub fn run_case_within(
    script: &Script,
    case: &Case,
    report: &mut Report,
    observer: &mut dyn Observer,
    max_events: u64,
) -> Result<(Session, Vec<Timed>), usize> {
    observer.case(case.name.as_deref());
    let lines = case.lines.iter().map(|at| &script.lines[*at]).collect();
    let (session, statements) = (Session::default(), Vec::new());
    let mut runner = Runner { case, lines, session, statements, report, observer, events_left: max_events };
    runner.run()?;
    Ok((runner.session, runner.statements))
}

/// The state of a running case.
struct Runner<'a> {
    case: &'a Case,
    lines: Vec<&'a Source>,
    session: Session,
    statements: Vec<Timed>,
    report: &'a mut Report,
    observer: &'a mut dyn Observer,
    /// The number of events that may still happen.
    events_left: u64,
}

impl Runner<'_> {
    fn run(&mut self) -> Result<(), usize> {
        for index in 0..self.lines.len() {
            let source = self.lines[index];
            if source.line.as_ref().is_ok_and(|line| self.session.needs_cluster(line)) {
                self.begin(index);
            }
            self.observer.line(source);
            let result = self.run_line(index);
            if self.events_left == 0 {
                return Err(source.number);
            }
            self.report_result(index, result);
        }
        self.session.waited = Micros(0);
        self.begin(self.lines.len());
        self.finish_case();
        Ok(())
    }

    fn run_line(&mut self, index: usize) -> LineResult {
        let Source { line, text, .. } = self.lines[index];
        // Names cannot be checked during the set-up, because a later line may add servers.
        let is_known = self.session.has_begun() || self.refusal_is_expected(index);
        let line = match line {
            Ok(line) if is_known => self.session.check_names(line, text).map(|()| line),
            Ok(line) => Ok(line),
            Err(error) => Err(error.clone()),
        };
        self.session.waited = CommandLine::read_comment(text).waited;
        let (observer, left) = (&mut *self.observer, &mut self.events_left);
        match line {
            Ok(line) => self.session.record_within(
                line,
                &mut self.statements,
                &mut |event, watched| observer.event(event, watched),
                left,
            ),
            Err(error) => self.session.refuse(error),
        }
    }

    /// Builds the cluster before the line at `index`. An invalid `given` is reported at its own line.
    fn begin(&mut self, index: usize) {
        let fresh = !self.session.has_begun();
        for (given, refused) in self.session.begin() {
            let at = (0..index).rev().find(|at| self.lines[*at].line == Ok(Line::Given(given.clone())));
            if let Some(at) = at {
                if at + 1 == index {
                    self.session.deeds.refused = Some(refused.to_string());
                }
                self.report_result(at, LineResult::Refused(refused.into()));
            }
        }
        if let Some(watched) = self.session.watched.as_ref().filter(|_| fresh) {
            self.observer.began(watched);
        }
    }

    fn report_result(&mut self, index: usize, result: LineResult) {
        self.report.passed += usize::from(result == LineResult::Held);
        let text = &self.lines[index].text;
        if let Some(message) = self.session.find_failure(text, result, self.refusal_is_expected(index)) {
            self.fail(index, message);
        }
    }

    fn refusal_is_expected(&self, index: usize) -> bool {
        self.lines.get(index + 1).is_some_and(|next| next.expects_refusal())
    }

    fn fail(&mut self, index: usize, message: String) {
        let source = self.lines[index];
        let error = Error::new(source.span(), message).in_line(source.number);
        let case = self.case.name.clone();
        let failure = Failure { error, source: source.text.clone(), case, rules: self.session.rules() };
        self.observer.failure(&failure);
        self.report.failures.push(failure);
    }

    /// Ends the case and reports unexpected violations.
    fn finish_case(&mut self) {
        let rules = self.session.rules();
        let name = self.case.name.as_deref();
        self.session.watched.iter().for_each(|watched| self.observer.ended(name, watched));
        let Some(watched) = self.session.watched.as_ref().filter(|_| self.session.violations_expected == 0)
        else {
            return;
        };
        for violation in watched.witness.violations() {
            let case = self.case.name.clone();
            let unexpected = Unexpected { violation: violation.clone(), case, rules };
            self.observer.violation(&unexpected);
            self.report.violations.push(unexpected);
        }
    }
}
