//! Validates a course by running it. Every script must pass, exactly the answers marked as right must come true, and
//! each goal must hold after its solution but not before.
//!
//! *What is checked* in `docs/lessons.md` lists the warnings. Each module below explains how it finds its weakness.

mod attempts;
mod guessing;
mod readings;
mod redundancy;
mod wording;

pub use attempts::{Attempts, try_attempts};
pub use guessing::find_guessable_answers;
pub use redundancy::find_redundant_statements;
pub use wording::find_unclear_wording;

use super::course::Course;
use super::read::{Ask, Lesson, Part, Sheet, Task};
use super::stage::describe_limit;
use super::{Challenge, Fault, Goal, Passage, Stage};
use crate::script::line::Claim;
use crate::script::{Line, parse_line};

/// Plays all lessons and challenges, and returns their faults.
pub fn check(course: &Course) -> Vec<Fault> {
    let lessons = course.lessons.iter().flat_map(lesson);
    let challenges = course.challenges.iter().chain(&course.earlier_editions);
    lessons.chain(challenges.flat_map(challenge)).chain(readings::find_two_readings(course)).collect()
}

/// Like [`check`], for a course in a link: it has one budget of events, and its lines keep the reading that they had.
///
/// # Errors
/// With the place at which that is used up.
pub(super) fn check_within_one_budget(course: &Course) -> Result<Vec<Fault>, Fault> {
    let mut player = LessonChecker::default();
    course.lessons.iter().for_each(|lesson| check_lesson(player.begin_next(), lesson));
    let challenges = course.challenges.iter().chain(&course.earlier_editions);
    challenges.for_each(|sheet| check_challenge(player.begin_next(), sheet));
    match player.faults.iter().find(|fault| fault.message == describe_limit()) {
        Some(limit) => Err(limit.clone()),
        None => Ok(player.faults),
    }
}

/// Plays a lesson from its first step to its last.
pub fn lesson(lesson: &Lesson) -> Vec<Fault> {
    let mut player = LessonChecker::default();
    check_lesson(&mut player, lesson);
    player.faults
}

fn check_lesson(player: &mut LessonChecker, lesson: &Lesson) {
    for step in &lesson.steps {
        if let Some(show) = &step.show {
            player.play(show);
        }
        match &step.part {
            Part::Ask(ask) => player.check_question(ask),
            Part::Do(task) => player.check_task(task),
            Part::Read | Part::Challenge(_) => {}
        }
    }
}

/// Plays a challenge's solution, and grades it like a learner's attempt.
pub fn challenge(sheet: &Sheet) -> Vec<Fault> {
    let mut player = LessonChecker::default();
    check_challenge(&mut player, sheet);
    player.faults
}

fn check_challenge(player: &mut LessonChecker, sheet: &Sheet) {
    let known_faults = player.faults.len();
    player.play(&sheet.challenge.start);
    if sheet.task.outline.is_some() {
        return;
    }
    let before = player.stage.acts().len();
    player.check_task(&sheet.task);
    if player.faults.len() == known_faults && !player.stage.is_spent() {
        let solution = &sheet.task.solution;
        let graded = sheet.challenge.grade(&player.stage.acts()[before..], player.stage.now());
        player.faults.extend(match graded {
            Err(why) => Some(solution.fault(format!("the solution does not count: {why}"))),
            Ok(grade) if grade.actions > sheet.challenge.par => Some(solution.fault(format!(
                "the solution takes {} actions, and par is {}",
                grade.actions, sheet.challenge.par
            ))),
            Ok(_) => None,
        });
    }
}

/// Calls `visit` for each task and challenge, with the run as it is when the learner begins.
pub fn each_task(course: &Course, mut visit: impl FnMut(&Stage, &Task, Option<&Challenge>)) {
    for lesson in &course.lessons {
        let mut stage = Stage::default();
        for step in &lesson.steps {
            step.show.iter().for_each(|show| drop(stage.play(show)));
            match &step.part {
                Part::Ask(ask) => drop(stage.play(&ask.reveal)),
                Part::Do(task) => {
                    visit(&stage, task, None);
                    stage.allow_violations();
                    stage.play(&task.solution);
                }
                Part::Read | Part::Challenge(_) => {}
            }
        }
    }
    for sheet in &course.challenges {
        let mut stage = Stage::default();
        stage.play(&sheet.challenge.start);
        visit(&stage, &sheet.task, Some(&sheet.challenge));
    }
}

/// Plays a lesson and collects faults. After a script fails, the rest of its run is skipped to avoid follow-up errors.
#[derive(Default)]
struct LessonChecker {
    stage: Stage,
    has_failed: bool,
    faults: Vec<Fault>,
}

impl LessonChecker {
    /// Begins another lesson or challenge, with what is left of the budget.
    fn begin_next(&mut self) -> &mut LessonChecker {
        self.stage = Stage::after(self.stage.spent);
        self.has_failed &= self.stage.is_spent();
        self
    }

    fn play(&mut self, piece: &Passage) {
        let is_new = piece.text.trim_start().starts_with("case ");
        if self.has_failed && (!is_new || self.stage.is_spent()) {
            return;
        }
        let faults = self.stage.play(piece);
        self.has_failed = !faults.is_empty();
        self.faults.extend(faults);
    }

    fn check_question(&mut self, ask: &Ask) {
        self.play(&ask.reveal);
        if self.has_failed {
            return;
        }
        for choice in &ask.choices {
            if let Some(unknown) = choice.when.iter().find_map(|goal| self.stage.check_names(goal).err()) {
                self.faults.push(unknown);
                continue;
            }
            let fails = choice.when.iter().find_map(|goal| Some((goal, self.stage.check(goal).err()?)));
            match fails {
                Some((goal, found)) if choice.is_right => {
                    self.faults
                        .push(goal.said.fault(format!("the right answer is not what happens: {found}")));
                }
                None if !choice.is_right => {
                    self.faults
                        .push(choice.text.fault("this answer is marked as wrong, and it is what happens"));
                }
                _ => {}
            }
        }
    }

    fn check_task(&mut self, task: &Task) {
        if !self.has_failed && self.all_goals_hold(&task.goals) {
            self.faults.push(task.goals[0].said.fault("the goal is reached before anything was done"));
        }
        if task.goals.iter().any(|goal| matches!(goal.condition.claim, Claim::Violated(_))) {
            self.stage.allow_violations();
        }
        // A line with several statements isn't checked, because a stored link must not gain a fault.
        for line in task.solution.text.lines() {
            if let Ok(Some(Line::Act(statement))) = parse_line(line)
                && let Err(why) = task.means.check_allowed(&statement)
            {
                self.faults.push(task.solution.fault(format!("the solution does not count: {why}")));
            }
        }
        self.play(&task.solution);
        if self.has_failed {
            return;
        }
        for goal in &task.goals {
            let found = match self.stage.check_names(goal) {
                Ok(()) => self.stage.check(goal),
                Err(unknown) => Err(unknown.message),
            };
            if let Err(found) = found {
                self.faults.push(goal.said.fault(format!("the solution does not reach the goal: {found}")));
            }
        }
    }

    fn all_goals_hold(&mut self, goals: &[Goal]) -> bool {
        !goals.is_empty() && goals.iter().all(|goal| self.stage.check(goal).is_ok())
    }
}
