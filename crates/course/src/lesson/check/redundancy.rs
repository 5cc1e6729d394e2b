//! Finds goals that are too easy to reach, by replaying each solution with one statement left out.

use super::each_task;
use crate::lesson::course::Course;
use crate::lesson::means::parse_lines;
use crate::lesson::read::Task;
use crate::lesson::{Fault, Passage, Stage};
use crate::script::Line;
use crate::sim::statement::Statement;

/// Returns a warning for each solution statement that isn't needed to reach the goal.
pub fn find_redundant_statements(course: &Course) -> Vec<Fault> {
    let mut warnings = Vec::new();
    each_task(course, |start, task, _| warnings.extend(redundant_statements_of_task(start, task)));
    warnings
}

/// Replays a task's solution from `start`, leaving out each statement in turn.
fn redundant_statements_of_task(start: &Stage, task: &Task) -> Vec<Fault> {
    let lines: Vec<&str> = task.solution.text.lines().collect();
    let mut warnings = Vec::new();
    for (left_out, line) in lines.iter().enumerate().filter(|(_, line)| affects_cluster(line)) {
        if is_reached_without(start, task, &lines, left_out) {
            let message = format!(
                "the goal is also reached without `{}`: expected a goal that needs it, or a solution without it",
                line.trim()
            );
            warnings.push(task.solution.fault_at(left_out, message));
        }
    }
    warnings
}

/// Returns whether a line is an action on the cluster. `settle` is not, because it only completes earlier actions.
fn affects_cluster(line: &str) -> bool {
    parse_lines(line).any(|line| match line {
        Line::Act(statement) => !matches!(statement, Statement::Settle(_) | Statement::Note(_)),
        Line::At { line: Some(inner), .. } => matches!(*inner, Line::Act(_)),
        _ => false,
    })
}

/// Runs all lines except `left_out`, and checks the goal after each. Refused lines are skipped.
fn is_reached_without(start: &Stage, task: &Task, lines: &[&str], left_out: usize) -> bool {
    let mut stage = start.clone();
    stage.allow_violations();
    lines.iter().enumerate().filter(|(at, _)| *at != left_out).any(|(at, line)| {
        let solution = &task.solution;
        stage.play(&Passage { file: solution.file.clone(), line: solution.line + at, text: (*line).into() });
        task.goals.iter().all(|goal| stage.check(goal).is_ok())
    })
}
