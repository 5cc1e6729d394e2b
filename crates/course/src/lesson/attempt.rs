//! A learner's attempt at a task, and whether it can still succeed.
//!
//! A goal is out of reach for certain if it asks for something that Raft never takes back, such as an earlier term.
//! Only then does the page advise a reset. `lesson check` also plays the stored solution from where the learner is. If
//! that fails, another way may still exist, so only the author is warned.

use super::breach::Breach;
use super::describe::describe;
use super::means::{Means, parse_lines};
use super::too_late::why_too_late;
use super::{Challenge, Goal};
use crate::check::CheckedCluster;
use crate::raft::{Micros, Time};
use crate::script::Line;
use crate::script::condition::{Scene, StatementEffects};
use crate::script::interpreter::{Interruption, Target, Verdict, interpret};
use crate::script::line::Condition;
use crate::sim::event::Event;
use crate::sim::statement::{ClientId, Statement};
use crate::words::language::phrase;

/// How long the goal is awaited after the solution.
pub(crate) const MAX_WAIT: Micros = Micros(6_000_000);
/// The maximum number of events in one line. It bounds the work in a cluster under load.
const MAX_EVENTS: usize = 4_000;
/// The maximum number of the solution's lines from which it is resumed.
const MAX_RESUMPTIONS: usize = 16;

/// What an attempt is judged by.
#[derive(Clone, Copy)]
pub struct Assignment<'a> {
    pub goals: &'a [Goal],
    pub means: &'a Means,
    /// The solution, or its outline if a site withholds it.
    pub solution: &'a str,
    /// `None` for a lesson's task.
    pub challenge: Option<&'a Challenge>,
}

/// The run as the learner has left it.
#[derive(Clone)]
pub struct Attempt<'a> {
    assignment: Assignment<'a>,
    pub checked: CheckedCluster,
    /// The client of the latest request, to which `reply` refers.
    asker: Option<ClientId>,
    actions: usize,
    /// What has happened since the attempt began.
    pub events: Vec<Event>,
    /// Whether all goals have held at one moment.
    pub is_solved: bool,
}

impl Assignment<'_> {
    /// Checks that the task's text and the challenge's limits allow a statement.
    pub fn check_allowed(&self, statement: &Statement) -> Result<(), Breach> {
        self.challenge.map_or(Ok(()), |challenge| challenge.check_allowed(statement))?;
        self.means.check_allowed(statement)
    }

    /// Returns why the goal can no longer be reached; `None` if that isn't certain. It plays nothing, so it is quick.
    pub fn why_too_late(&self, checked: &CheckedCluster, actions: usize) -> Option<String> {
        match self.max_actions().filter(|max| actions > *max) {
            Some(max) => Some(phrase!("late.actions", n = actions, max = max).to_string()),
            None => why_too_late(self, checked),
        }
    }

    fn max_actions(&self) -> Option<usize> {
        self.challenge?.most
    }
}

impl<'a> Attempt<'a> {
    pub fn new(
        assignment: Assignment<'a>,
        checked: CheckedCluster,
        asker: Option<ClientId>,
        actions: usize,
    ) -> Attempt<'a> {
        Attempt { assignment, checked, asker, actions, events: Vec::new(), is_solved: false }
    }

    /// Returns whether the goal can certainly no longer be reached.
    #[cfg(feature = "texts")]
    pub(crate) fn is_too_late(&self) -> bool {
        self.assignment.why_too_late(&self.checked, self.actions).is_some()
    }

    /// Resumes the solution from each of its lines. If none of these runs reaches the goal, describes what is missing
    /// after the whole solution.
    pub fn find_missed_goal(&self) -> Option<String> {
        let lines: Vec<Line> = parse_lines(self.assignment.solution).collect();
        let is_action = |at: &usize| lines.get(*at).is_none_or(|line| matches!(line, Line::Act(_)));
        let mut starts: Vec<usize> = (1..=lines.len()).filter(is_action).collect();
        // Most learners are on the solution's way, so the line that fits their number of actions comes first.
        starts.insert(0, 0);
        starts.sort_by_key(|at| at.abs_diff(self.actions));
        starts.truncate(MAX_RESUMPTIONS);
        let mut missed = phrase!("goal.reached").to_string();
        for start in starts {
            let mut rest = self.clone();
            lines[start..].iter().for_each(|line| rest.play(line));
            rest.play(&Line::Run(MAX_WAIT));
            if rest.is_solved {
                return None;
            }
            if let Some(goal) = rest.unmet_goal().filter(|_| start == 0) {
                missed = describe(&goal.condition);
            }
        }
        Some(missed)
    }

    /// Plays a line as the page does: one that is refused or forbidden changes nothing.
    pub fn play(&mut self, line: &Line) {
        let verdict = interpret(&mut Playing { attempt: self, events_left: MAX_EVENTS }, line);
        if let Ok(Verdict::Due(Line::Act(statement))) = verdict
            && !self.is_solved
        {
            self.act(statement);
        }
    }

    fn act(&mut self, statement: &Statement) {
        if self.assignment.check_allowed(statement).is_err() {
            return;
        }
        let Ok(events) = self.checked.act(statement) else { return };
        self.events.extend(events);
        self.actions += usize::from(!matches!(statement, Statement::Note(_)));
        if let Statement::Ask { client, .. } = statement {
            self.asker = Some(*client);
        }
        self.check_goals();
    }

    fn check_goals(&mut self) {
        let is_within_limit = self.assignment.max_actions().is_none_or(|max| self.actions <= max);
        self.is_solved |= is_within_limit && self.unmet_goal().is_none();
    }

    fn unmet_goal(&self) -> Option<&Goal> {
        self.assignment.goals.iter().find(|goal| !self.holds(&goal.condition))
    }

    fn holds(&self, condition: &Condition) -> bool {
        Scene::new(&self.checked, &StatementEffects::default(), self.asker).holds(condition)
    }

    fn check(&self, condition: &Condition) -> Result<(), String> {
        Scene::new(&self.checked, &StatementEffects::default(), self.asker).check(condition)
    }
}

/// An attempt during one line. Its time stops when the task is solved.
struct Playing<'a, 'b> {
    attempt: &'a mut Attempt<'b>,
    events_left: usize,
}

impl Target for Playing<'_, '_> {
    fn now(&self) -> Time {
        self.attempt.checked.cluster.now
    }

    fn events_now(&self) -> u32 {
        self.attempt.checked.cluster.events_now()
    }

    fn next_at(&self) -> Option<Time> {
        self.attempt.checked.cluster.next_at()
    }

    fn step(&mut self) -> Result<bool, Interruption> {
        if self.attempt.is_solved || self.events_left == 0 {
            return Err(Interruption::Paused);
        }
        self.events_left -= 1;
        let event = self.attempt.checked.step();
        let has_played = event.is_some();
        self.attempt.events.extend(event);
        self.attempt.check_goals();
        Ok(has_played)
    }

    fn pass_to(&mut self, time: Time) {
        if !self.attempt.is_solved {
            self.attempt.checked.cluster.pass_to(time);
        }
    }

    fn find_mismatch(&mut self, condition: &Condition) -> Result<Option<String>, Interruption> {
        Ok(self.attempt.check(condition).err())
    }

    fn holds(&mut self, condition: &Condition) -> Result<bool, Interruption> {
        Ok(self.attempt.holds(condition))
    }
}
