//! Executes a run line by line.
//!
//! The cluster is built when the first line needs it. The caller sees each event through a callback.

mod refusal;
mod time;

use super::command_line::CommandLine;
use super::condition::{Scene, StatementEffects};
use super::line::{Condition, Line};
use super::names::Names;
use crate::check::{CheckedCluster, MAX_SETTLE_STEPS};
use crate::raft::rules::Rules;
use crate::raft::{Micros, Time};
use crate::sim::event::Event;
use crate::sim::real::RealEvent;
use crate::sim::statement::{ClientId, Given, Party, Refused, Setup, Statement};

pub use refusal::LineRefusal;
pub use time::LineProgress;

/// A run in progress.
#[derive(Clone, Debug, Default)]
pub struct Session {
    /// The initial configuration of the run.
    pub setup: Setup,
    /// The cluster and its checker, or `None` during the set-up.
    pub watched: Option<CheckedCluster>,
    /// The effects of the latest statement other than `expect`.
    pub deeds: StatementEffects,
    /// The client of the latest operation.
    pub asker: Option<ClientId>,
    /// How many `expect violated …` held.
    pub violations_expected: usize,
    /// How long the statement of the next line has waited for its turn, as the line's comment says.
    pub waited: Micros,
}

/// A statement and the moment at which it ran. Two are equal if they play alike, whatever their lines.
#[derive(Clone, Debug, Eq)]
pub struct Timed {
    pub at: Time,
    /// Number of events at that time that came before it.
    pub nth: u32,
    pub statement: Statement,
    pub line: CommandLine,
}

impl Timed {
    /// Creates a statement with the default line.
    pub fn new(at: Time, nth: u32, statement: Statement) -> Timed {
        Timed { at, nth, statement, line: CommandLine::default() }
    }
}

impl PartialEq for Timed {
    fn eq(&self, other: &Timed) -> bool {
        (self.at, self.nth, &self.statement) == (other.at, other.nth, &other.statement)
    }
}

/// The result of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LineResult {
    /// The line was executed.
    Done,
    /// The line was refused for this reason, and changed nothing.
    Refused(LineRefusal),
    /// The expectation holds.
    Held,
    /// The expectation failed. Holds what was found instead.
    Failed(String),
}

/// A callback for each event, with the cluster after it.
pub type EventCallback<'a> = dyn FnMut(&Event, &CheckedCluster) + 'a;

impl Session {
    /// Returns whether anything has happened yet.
    pub fn has_begun(&self) -> bool {
        self.watched.is_some()
    }

    /// Returns whether a line needs the cluster to be built.
    pub fn needs_cluster(&self, line: &Line) -> bool {
        !line.is_set_up() && (self.has_begun() || !line.sets())
    }

    /// Reports the first unknown name in a line. `source` is the line's text.
    pub fn check_names(&self, line: &Line, source: &str) -> Result<(), super::error::Error> {
        match &self.watched {
            Some(watched) if Names::are_all_in(&watched.cluster, line) => Ok(()),
            Some(watched) => self.names().check_in(&watched.cluster, line, source),
            None => self.names().check(line, source),
        }
    }

    /// Returns the servers and clients that exist.
    pub fn names(&self) -> Names {
        let built = self.watched.as_ref().map(|watched| Names::of(&watched.cluster));
        built.unwrap_or_else(|| Names::of_cluster(self.setup.servers))
    }

    /// Builds the cluster if there is none yet. Returns the invalid `given` lines, which are left out.
    pub fn begin(&mut self) -> Vec<(Given, Refused)> {
        let mut left_out = Vec::new();
        while self.watched.is_none() {
            match CheckedCluster::new(&self.setup) {
                Ok(watched) => self.watched = Some(watched),
                Err(refused) => left_out.push((self.remove_invalid_given(), refused)),
            }
        }
        left_out
    }

    /// Removes the last `given` whose removal makes the set-up valid.
    fn remove_invalid_given(&mut self) -> Given {
        let possible_without = |index: &usize| {
            let mut setup = self.setup.clone();
            setup.given.remove(*index);
            CheckedCluster::new(&setup).is_ok()
        };
        let last = self.setup.given.len().checked_sub(1).expect("a cluster without givens can be built");
        let index = (0..=last).rev().find(possible_without).unwrap_or(last);
        self.setup.given.remove(index)
    }

    /// Runs a line.
    ///
    /// # Panics
    /// If the line needs a cluster and [`begin`](Session::begin) was not called.
    pub fn run_line(&mut self, line: &Line, observer: &mut EventCallback) -> LineResult {
        self.record(line, &mut Vec::new(), observer)
    }

    /// Runs a line like [`run_line`](Session::run_line), and appends its statement to `acts` if it caused an event.
    pub fn record(&mut self, line: &Line, acts: &mut Vec<Timed>, observer: &mut EventCallback) -> LineResult {
        self.start_line(line);
        let result = self.finish_line(line, acts, observer);
        // A fault that a statement starts or stops acts before the next line, unless the lines count their events.
        let is_statement = matches!(line, Line::Act(_) | Line::At { nth: None, line: Some(_), .. });
        while is_statement && self.watched.as_ref().is_some_and(|it| it.cluster.is_schedule_due()) {
            if let Err(why) = self.step_once(observer) {
                return LineResult::Failed(why);
            }
        }
        result
    }

    /// Forgets the effects of the previous statement, unless the line asks about them.
    fn start_line(&mut self, line: &Line) {
        if !matches!(line, Line::Expect(_)) {
            self.deeds = StatementEffects::default();
        }
    }

    /// Like [`Session::record`], and subtracts the line's events from a budget. The line fails once that is used up.
    pub fn record_within(
        &mut self,
        line: &Line,
        acts: &mut Vec<Timed>,
        observer: &mut EventCallback,
        budget: &mut u64,
    ) -> LineResult {
        let Some(watched) = &mut self.watched else { return self.record(line, acts, observer) };
        watched.cluster.events_left = *budget;
        let result = self.record(line, acts, observer);
        *budget = std::mem::replace(&mut self.checked_mut().cluster.events_left, u64::MAX);
        result
    }

    fn check_budget(&self) -> Result<(), String> {
        if self.checked().cluster.events_left == 0 { Err("it takes too many events".into()) } else { Ok(()) }
    }

    /// Runs a line that the interpreter leaves to its caller.
    fn execute(&mut self, line: &Line, acts: &mut Vec<Timed>, observer: &mut EventCallback) -> LineResult {
        match line {
            Line::Act(statement) if !self.has_begun() => self.set_up(statement),
            Line::Act(statement) => self.act_and_record(statement, acts, observer),
            _ if self.has_begun() => LineResult::Refused(LineRefusal::LateSetUp),
            Line::Cluster(servers) => {
                self.setup.servers = *servers;
                LineResult::Done
            }
            Line::Seed(seed) => {
                self.setup.seed = *seed;
                LineResult::Done
            }
            Line::Given(given) => {
                self.setup.given.retain(|other| other.server != given.server);
                self.setup.given.push(given.clone());
                LineResult::Done
            }
            Line::Saved(saved) => {
                self.setup.saved.push(saved.clone());
                LineResult::Done
            }
            Line::Case(_) | Line::Help(_) => LineResult::Done,
            Line::Run(_) | Line::RunUntil { .. } | Line::Step(_) | Line::At { .. } | Line::Expect(_) => {
                unreachable!("the interpreter runs {line}")
            }
        }
    }

    /// Records that a line was refused for a mistake, before it reached the cluster.
    pub fn refuse(&mut self, error: super::error::Error) -> LineResult {
        let why = LineRefusal::Mistake(error.problem);
        self.deeds = StatementEffects::new(Some(why.to_string()));
        LineResult::Refused(why)
    }

    /// Returns why a script fails at the line `text`, which has just had this result; `None` if it doesn't fail.
    pub fn find_failure(&self, text: &str, result: LineResult, is_refusal_expected: bool) -> Option<String> {
        match result {
            LineResult::Done | LineResult::Held => None,
            LineResult::Refused(_) if is_refusal_expected => None,
            LineResult::Refused(why) => {
                let meant =
                    self.watched.as_ref().and_then(|it| super::synonyms::spell_restart(&it.cluster, text));
                let advice = meant.map(|line| format!("; did you mean `{line}`?")).unwrap_or_default();
                Some(format!("refused: {why}{advice}"))
            }
            LineResult::Failed(found) => Some(found),
        }
    }

    /// Lets time pass until a condition holds, as part of the latest statement.
    pub fn wait(
        &mut self,
        condition: &Condition,
        within: Micros,
        observer: &mut EventCallback,
    ) -> LineResult {
        let line = Line::RunUntil { condition: condition.clone(), within: Some(within) };
        self.finish_line(&line, &mut Vec::new(), observer)
    }

    /// Returns the state on which conditions are evaluated.
    pub fn scene(&self) -> Scene<'_> {
        Scene::new(self.checked(), &self.deeds, self.asker)
    }

    pub fn now(&self) -> Time {
        self.watched.as_ref().map_or(Time(0), |watched| watched.cluster.now)
    }

    /// Returns the rules in force.
    pub fn rules(&self) -> Rules {
        self.watched.as_ref().map_or(self.setup.rules, |watched| watched.cluster.rules)
    }

    fn checked(&self) -> &CheckedCluster {
        self.watched.as_ref().expect("the session has begun")
    }

    fn checked_mut(&mut self) -> &mut CheckedCluster {
        self.watched.as_mut().expect("the session has begun")
    }
}

// Set-up and statements.
impl Session {
    /// Applies settings or rules to the set-up.
    fn set_up(&mut self, statement: &Statement) -> LineResult {
        match statement {
            Statement::Set(settings) => {
                if let Err(why) = self.setup.settings.set_all(settings) {
                    return LineResult::Refused(why.into());
                }
            }
            Statement::Break(rules) => rules.iter().for_each(|rule| self.setup.rules.break_rule(*rule)),
            Statement::Mend(rules) => rules.iter().for_each(|rule| self.setup.rules.mend(*rule)),
            other => unreachable!("{other} needs a cluster"),
        }
        LineResult::Done
    }

    fn act_and_record(
        &mut self,
        statement: &Statement,
        acts: &mut Vec<Timed>,
        observer: &mut EventCallback,
    ) -> LineResult {
        let cluster = &self.checked().cluster;
        let (at, nth) = (cluster.now, cluster.events_now());
        // Resolve `leader` first, because another server may lead afterwards.
        let statement = match cluster.resolve_leader(statement) {
            Ok(statement) => statement.into_owned(),
            Err(why) => return LineResult::Refused(why.into()),
        };
        let result = self.act(&statement, observer);
        let is_replayed = matches!(statement, Statement::Real(_)) && result == LineResult::Done;
        if is_replayed || (self.now(), self.checked().cluster.events_now()) != (at, nth) {
            let line = CommandLine { waited: self.waited, ..CommandLine::default() };
            acts.push(Timed { at, nth, statement, line });
        }
        result
    }

    fn act(&mut self, statement: &Statement, observer: &mut EventCallback) -> LineResult {
        if let Statement::Settle(among) = statement {
            return self.settle(among, observer);
        }
        let waited = self.waited;
        match self.checked_mut().act_after(statement, waited) {
            Err(why) => {
                let cluster = &self.watched.as_ref().expect("the session has begun").cluster;
                cluster
                    .refusal_details()
                    .iter()
                    .for_each(|news| self.deeds.record_detail(news, cluster.rules));
                LineResult::Refused(why.into())
            }
            Ok(events) => {
                if let Statement::Ask { client, .. } = statement {
                    self.asker = Some(*client);
                } else if let Statement::Real(event) = statement
                    && let RealEvent::Request { client, .. } = **event
                {
                    self.asker = Some(client);
                }
                events.iter().for_each(|event| self.observe(event, observer));
                LineResult::Done
            }
        }
    }

    fn settle(&mut self, among: &[Party], observer: &mut EventCallback) -> LineResult {
        let mut messages = 0;
        while let Some(event) = self.checked_mut().settle_once(among) {
            messages += usize::from(event.arrival().is_some());
            self.observe(&event, observer);
            if let Err(why) = self.check_budget() {
                return LineResult::Failed(why);
            }
            if messages > MAX_SETTLE_STEPS {
                return LineResult::Failed(Refused::NotSettled.to_string());
            }
        }
        LineResult::Done
    }

    fn observe(&mut self, event: &Event, observer: &mut EventCallback) {
        let left = &mut self.checked_mut().cluster.events_left;
        *left = left.saturating_sub(1);
        self.deeds.record_event(event, self.checked().cluster.rules);
        observer(event, self.checked());
    }
}
