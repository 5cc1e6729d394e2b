//! A challenge's start, goals and limits, and how an attempt is graded.

use super::breach::Breach;
use super::view::ViewBlock;
use super::{Goal, Passage, Stage};
use crate::raft::{Micros, Time};
use crate::recording::Timed;
use crate::sim::statement::Statement;
use crate::slices::finish;

/// Statements that would alter the challenge itself. They are forbidden unless `only` lists them.
const FORBIDDEN_STATEMENTS: [&str; 5] = ["set", "break", "mend", "send", "load"];
/// The default time limit. It bounds the work of verifying a code.
const MAX_TIME: Micros = Micros::millis(600_000);
/// The maximum number of events in an attempt. A fast clock or a duplicating network would otherwise multiply that work.
pub(super) const MAX_ATTEMPT_EVENTS: u64 = 500_000;

/// A goal to reach from a fixed start, within limits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Challenge {
    /// The name of its file, without the extension.
    pub id: String,
    pub title: String,
    /// How hard it is, from 1 to 5.
    pub level: u8,
    /// The number of actions in a good solution.
    pub par: usize,
    /// The maximum number of actions, or `None` for no limit.
    pub most: Option<usize>,
    /// The time limit, or `None` for ten simulated minutes.
    pub within: Option<Micros>,
    /// The allowed statements, by their first words. `None` allows all but those that alter the challenge itself, such
    /// as `set`.
    pub only: Option<Vec<String>>,
    /// The forbidden statements, by their first words.
    pub without: Vec<String>,
    /// The script that sets up the cluster.
    pub start: Passage,
    /// That script as its author wrote it; `None` unless `start` was converted from the old meanings.
    pub written_start: Option<String>,
    /// `None` for the ring.
    pub view: Option<ViewBlock>,
    /// Conditions that must all hold at the same moment.
    pub goals: Vec<Goal>,
}

/// The cost of a successful attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grade {
    pub actions: usize,
    /// Simulated time from the start to the goal.
    pub took: Micros,
}

impl Challenge {
    /// Replays an attempt and checks that the goal holds at `end`: a time, and the number of events at that time.
    ///
    /// # Errors
    /// If the attempt exceeds a limit, uses a forbidden statement, can't be replayed or misses the goal.
    pub fn grade(&self, acts: &[Timed], end: (Time, u32)) -> Result<Grade, String> {
        let (mut stage, grade) = self.play(acts, end)?;
        self.check_goals(&mut stage)?;
        Ok(grade)
    }

    /// Counts the actions, and checks that they may be used.
    ///
    /// # Errors
    /// If there are too many, or one may not be used.
    pub fn count_actions(&self, acts: &[Timed]) -> Result<usize, Breach> {
        let counts = |act: &&Timed| !matches!(act.statement, Statement::Note(_));
        let actions = acts.iter().filter(counts).count();
        if let Some(max) = self.most.filter(|max| actions > *max) {
            return Err(Breach::TooManyActions { actions, max });
        }
        acts.iter().try_for_each(|act| self.check_allowed(&act.statement))?;
        Ok(actions)
    }

    /// Replays an attempt. Returns the resulting run, and the grade that applies if the goal holds.
    ///
    /// # Errors
    /// If the attempt exceeds a limit, uses a forbidden statement or can't be replayed.
    pub fn play(&self, acts: &[Timed], end: (Time, u32)) -> Result<(Stage, Grade), String> {
        finish(self.play_in_slices(acts, end))
    }

    /// Works like [`Challenge::play`], but pauses often.
    pub(super) async fn play_in_slices(
        &self,
        acts: &[Timed],
        (end, nth): (Time, u32),
    ) -> Result<(Stage, Grade), String> {
        let actions = self.count_actions(acts).map_err(|breach| breach.to_string())?;
        let mut stage = Stage::default();
        if let Some(fault) = stage.play(&self.start).first() {
            return Err(format!("the challenge itself does not begin: {fault}"));
        }
        stage.max_events = Some(MAX_ATTEMPT_EVENTS);
        let (begin, _) = stage.now();
        let took = Micros(end.0.saturating_sub(begin.0));
        let max = self.within.unwrap_or(MAX_TIME);
        if took > max {
            return Err(Breach::TooSlow { took, max }.to_string());
        }
        for act in acts {
            if act.at > end {
                return Err(format!("`{}` is later than the end", act.statement));
            }
            stage.act(act).await.map_err(|why| format!("`{}` cannot be done: {why}", act.statement))?;
        }
        stage.advance_to(end, nth).await?;
        Ok((stage, Grade { actions, took }))
    }

    /// Checks that the goal holds now.
    ///
    /// # Errors
    /// Names the first condition that fails, and what was found instead.
    pub(crate) fn check_goals(&self, stage: &mut Stage) -> Result<(), String> {
        for goal in &self.goals {
            let not = |found| format!("the goal is not reached: {found} (expected: {})", goal.said.text);
            stage.check(goal).map_err(not)?;
        }
        Ok(())
    }

    /// Checks that a statement is allowed.
    ///
    /// # Errors
    /// If the challenge forbids it.
    pub fn check_allowed(&self, statement: &Statement) -> Result<(), Breach> {
        if matches!(statement, Statement::Note(_)) {
            return Ok(());
        }
        let text = statement_text(statement);
        let among = |list: &[String]| list.iter().any(|word| starts_with_words(&text, word));
        let is_allowed = match &self.only {
            Some(only) => among(only),
            // A fault that comes and goes would be many actions for the price of one.
            None => {
                !FORBIDDEN_STATEMENTS.iter().any(|word| starts_with_words(&text, word))
                    && !statement.starts_schedule()
            }
        };
        if is_allowed && !among(&self.without) && !schedules_any(statement, &self.without) {
            Ok(())
        } else {
            Err(Breach::ForbiddenByChallenge(statement.clone().into()))
        }
    }
}

/// Returns a statement as lists of allowed statements name it. A store command is `command read` or `command write`.
pub(super) fn statement_text(statement: &Statement) -> String {
    let Statement::Ask { operation, .. } = statement else { return statement.to_string() };
    if operation.command.reads_only() { "command read" } else { "command write" }.into()
}

/// Returns whether a statement may make the cluster run one from this list later, as `rolling-restart` does with `kill S1`.
pub(super) fn schedules_any(statement: &Statement, list: &[String]) -> bool {
    let verbs = statement.list_scheduled_verbs();
    list.iter().any(|words| verbs.iter().any(|verb| starts_with_words(words, verb)))
}

/// Returns whether a statement begins with these whole words.
pub(super) fn starts_with_words(text: &str, words: &str) -> bool {
    text.strip_prefix(words).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
}
