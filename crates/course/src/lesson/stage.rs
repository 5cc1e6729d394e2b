//! Runs the script blocks of a lesson, one after another, in one run.
//!
//! A block that starts with `case` starts a new run. Statements are recorded with their times, so the run can be
//! replayed.

use std::sync::Arc;

#[cfg(feature = "texts")]
use super::attempt::{Assignment, Attempt};
use super::means::parse_lines;
use super::{Fault, Goal, Passage};
use crate::check::CheckedCluster;
use crate::check::invariants::Invariant;
use crate::raft::Time;
use crate::recording::{CORE, DigestTrail, Origin, Recording, Timed};
use crate::script::condition::describe_violation;
use crate::script::file::Source;
use crate::script::{Line, LineResult, Script, Session};
use crate::sim::event::{Event, EventId};
use crate::slices::{SLICE_STEPS, pause};

/// The number of events that the scripts of a lesson may cause together, and those of all lessons in one link.
pub(super) const MAX_EVENTS: u64 = 100_000;
/// Each block is parsed with those before it. This many bytes of that count as one event.
const BYTES_PER_EVENT: usize = 400;

/// The state of a lesson's run after the script blocks played so far.
#[derive(Clone, Debug, Default)]
pub struct Stage {
    /// The script so far. Later blocks are parsed with it, because they may name servers and clients that it creates.
    text: String,
    /// The file and line number of each line of `text`.
    line_origins: Vec<(Arc<str>, usize)>,
    session: Session,
    /// The statements executed so far.
    statements: Vec<Timed>,
    /// When each event happened.
    event_times: Vec<Time>,
    /// Digests of what happened.
    trail: DigestTrail,
    /// How much of [`MAX_EVENTS`] the blocks have used, those of earlier runs included.
    pub(super) spent: u64,
    /// The number of events at which replayed actions and waits fail; `None` for no limit.
    pub(super) max_events: Option<u64>,
}

impl Stage {
    /// Creates an empty stage, of whose events this many are used.
    pub(super) fn after(spent: u64) -> Stage {
        Stage { spent, ..Stage::default() }
    }

    pub(super) fn is_spent(&self) -> bool {
        self.spent >= MAX_EVENTS
    }

    /// Runs a script block. Returns its faults: invalid or refused lines, failed expectations, and unexpected
    /// violations.
    pub fn play(&mut self, piece: &Passage) -> Vec<Fault> {
        if begins_new_run(&piece.text) {
            *self = Stage::after(self.spent);
        }
        self.spent += (self.text.len() / BYTES_PER_EVENT) as u64;
        if self.is_spent() {
            return vec![piece.fault(describe_limit())];
        }
        let known = self.line_origins.len();
        for (number, line) in piece.text.lines().enumerate() {
            self.text += line;
            self.text.push('\n');
            self.line_origins.push((piece.file.clone(), piece.line + number));
        }
        let script = match Script::parse_lesson(&self.text) {
            Ok(script) => script,
            Err(unreadable) => {
                let fault = |error: &crate::script::Error| self.fault(error.line, error.message());
                return unreadable.errors.iter().map(|(error, _)| fault(error)).collect();
            }
        };
        let lines: Vec<&Source> =
            script.lines.iter().filter(|source| source.number > known && !is_case(source)).collect();
        let mut faults = Vec::new();
        for index in 0..lines.len() {
            faults.extend(self.run_source(index, &lines).err());
            if self.is_spent() {
                return vec![self.fault(lines[index].number, describe_limit())];
            }
        }
        // Start the run now, so that a later `set` is recorded instead of changing the set-up.
        faults.extend(self.ensure_started().err().map(|why| piece.fault(why)));
        faults.extend(self.unexpected_violation().map(|message| piece.fault(message)));
        faults
    }

    /// Allows violations from now on, for tasks that ask the learner to cause one.
    pub fn allow_violations(&mut self) {
        self.session.violations_expected += 1;
    }

    /// Checks a goal. The error says what was found instead.
    pub fn check(&mut self, goal: &Goal) -> Result<(), String> {
        self.ensure_started()?;
        self.session.scene().check(&goal.condition)
    }

    /// Checks that the servers and clients that a goal names exist.
    pub fn check_names(&self, goal: &Goal) -> Result<(), Fault> {
        let line = Line::Expect(goal.condition.clone());
        self.session.names().check(&line, &goal.said.text).map_err(|error| goal.said.fault(error.message()))
    }

    /// Returns the time, and the number of events so far at that time.
    pub fn now(&self) -> (Time, u32) {
        let cluster = self.session.watched.as_ref().map(|watched| &watched.cluster);
        cluster.map_or((Time(0), 0), |cluster| (cluster.now, cluster.events_now()))
    }

    /// Returns the statements executed since the run began.
    pub fn acts(&self) -> &[Timed] {
        &self.statements
    }

    pub fn recording(&self) -> Recording {
        Recording { setup: self.session.setup.clone(), acts: self.statements.iter().cloned().collect() }
    }

    /// Returns the current core version and the digests taken during this run.
    pub fn origin(&self) -> Origin {
        let mut trail = self.trail.clone();
        if let Some(watched) = &self.session.watched {
            trail.finish_at(EventId(self.event_times.len() as u64), &watched.cluster);
        }
        Origin { core_version: CORE, trail }
    }

    /// Returns the time of each event since the run began.
    pub fn events(&self) -> &[Time] {
        &self.event_times
    }

    /// Advances to a statement's time and executes it.
    ///
    /// # Errors
    /// If it is refused, names an unknown server or client, or its moment is never reached.
    pub async fn act(&mut self, act: &Timed) -> Result<(), String> {
        self.ensure_started()?;
        let line = Line::Act(act.statement.clone());
        self.session.names().check(&line, &line.to_string()).map_err(|error| error.message())?;
        self.advance_to(act.at, act.nth).await?;
        pause().await;
        into_result(self.record_line(&line, &mut self.count_events_left()))
    }

    /// Advances to just after the `nth` event at time `at`, in [slices](crate::slices).
    ///
    /// # Errors
    /// If that moment is past, or never comes.
    pub async fn advance_to(&mut self, at: Time, nth: u32) -> Result<(), String> {
        self.ensure_started()?;
        loop {
            let mut left = self.count_events_left().min(SLICE_STEPS as u64);
            let result = self.record_line(&Line::At { time: at, nth: Some(nth), line: None }, &mut left);
            let is_only_slice_spent = left == 0 && self.count_events_left() > 0;
            if result == LineResult::Done || !is_only_slice_spent {
                return into_result(result);
            }
            pause().await;
        }
    }

    fn count_events_left(&self) -> u64 {
        self.max_events.map_or(u64::MAX, |max| max.saturating_sub(self.event_times.len() as u64))
    }

    /// Returns an attempt that begins here; `None` if the run hasn't begun.
    #[cfg(feature = "texts")]
    pub fn begin_attempt<'a>(&self, assignment: Assignment<'a>) -> Option<Attempt<'a>> {
        Some(Attempt::new(assignment, self.session.watched.clone()?, self.session.asker, 0))
    }

    /// Runs a line, records its events, and subtracts them from a budget.
    fn record_line(&mut self, line: &Line, budget: &mut u64) -> LineResult {
        let mut record = |event: &Event, watched: &CheckedCluster| {
            self.event_times.push(event.at);
            self.trail.record(event.id, &watched.cluster);
        };
        self.session.record_within(line, &mut self.statements, &mut record, budget)
    }

    /// Runs the line at `index` in a block.
    fn run_source(&mut self, index: usize, lines: &[&Source]) -> Result<(), Fault> {
        let source = lines[index];
        let is_expected = lines.get(index + 1).is_some_and(|next| next.expects_refusal());
        let result = match &source.line {
            Ok(line) => self.run_line(line, &source.text, is_expected),
            Err(error) => self.session.refuse(error.clone()),
        };
        match result {
            LineResult::Refused(_) if is_expected => Ok(()),
            result => into_result(result).map_err(|why| self.fault(source.number, why)),
        }
    }

    fn run_line(&mut self, line: &Line, text: &str, may_be_refused: bool) -> LineResult {
        if self.session.needs_cluster(line)
            && let Err(why) = self.ensure_started()
        {
            return LineResult::Failed(why);
        }
        if (may_be_refused || self.session.has_begun())
            && let Err(error) = self.session.names().check(line, text)
        {
            return self.session.refuse(error);
        }
        let mut left = MAX_EVENTS - self.spent;
        let result = self.record_line(line, &mut left);
        self.spent = MAX_EVENTS - left;
        result
    }

    fn ensure_started(&mut self) -> Result<(), String> {
        match self.session.begin().into_iter().next() {
            Some((given, refused)) => Err(format!("refused: {given}: {refused}")),
            None => Ok(()),
        }
    }

    /// Describes the first unexpected violation, if any.
    fn unexpected_violation(&self) -> Option<String> {
        let watched = self.session.watched.as_ref().filter(|_| self.session.violations_expected == 0)?;
        let first = watched.witness.violations().iter().find(|found| must_be_expected(found.invariant))?;
        Some(format!("{}, and no `expect violated …` says so", describe_violation(first)))
    }

    /// Creates a fault for a line number of `text`.
    fn fault(&self, line: usize, message: impl Into<String>) -> Fault {
        let (file, line) = self.line_origins[line.clamp(1, self.line_origins.len()) - 1].clone();
        Fault { file, line, message: message.into() }
    }
}

pub(super) fn describe_limit() -> String {
    format!(
        "the scripts take more than {MAX_EVENTS} events together; let less time pass, or use fewer servers"
    )
}

/// Returns whether a lesson that breaks this invariant must say so with `expect violated …`.
fn must_be_expected(invariant: Invariant) -> bool {
    match invariant {
        Invariant::ElectionSafety
        | Invariant::LeaderAppendOnly
        | Invariant::LogMatching
        | Invariant::LeaderCompleteness
        | Invariant::StateMachineSafety
        | Invariant::CommittedStays
        | Invariant::Monotonic
        | Invariant::WellFormed
        | Invariant::Linearizability => true,
        // These invariants are newer than release 0.1.0, whose lessons may violate them while setting up a question.
        Invariant::TrueRefusals
        | Invariant::TrueMatches
        | Invariant::LoneLease
        | Invariant::SharedMajorities => false,
    }
}

fn is_case(source: &Source) -> bool {
    matches!(source.line, Ok(Line::Case(_)))
}

/// Returns whether a script begins a new run: its first statement is `case`.
pub fn begins_new_run(text: &str) -> bool {
    matches!(parse_lines(text).next(), Some(Line::Case(_)))
}

fn into_result(result: LineResult) -> Result<(), String> {
    match result {
        LineResult::Done | LineResult::Held => Ok(()),
        LineResult::Refused(why) => Err(format!("refused: {why}")),
        LineResult::Failed(found) => Err(found),
    }
}
