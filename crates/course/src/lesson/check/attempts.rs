//! Plays each task as learners do: the solution's statements in other orders, from the default client, and the stage's
//! buttons. It warns if a remark is untrue, or if an obvious attempt gets stuck without a remark.

use std::fmt::{self, Display, Formatter};

use super::each_task;
use crate::lesson::attempt::{Assignment, Attempt};
use crate::lesson::course::Course;
use crate::lesson::means::{address, fit_write, needs_action_buttons, parse_lines};
use crate::lesson::read::Task;
use crate::lesson::{Challenge, Fault, Stage};
use crate::raft::Micros;
use crate::script::Line;
use crate::sim::statement::{ClientId, Statement};
use crate::story::offers;

/// The maximum number of orders of one solution.
const MAX_ORDERS: usize = 24;
/// How long a learner watches the effect of an action.
const WATCHING: Micros = Micros::millis(600);

/// The outcomes of all attempts at a course's tasks.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Attempts {
    /// The number of attempts that reached the goal.
    pub accepted: usize,
    /// The number after which the solution still reaches it.
    pub solvable: usize,
    /// The number that get a remark on why it is too late.
    pub too_late: usize,
    /// The number after which the solution no longer works, though another way may exist.
    pub off_the_way: usize,
    /// Untrue remarks, and lessons in which the solution's own statements end without a reason.
    pub warnings: Vec<Fault>,
}

/// One thing that a learner does.
#[derive(Clone, PartialEq)]
enum Move {
    /// Enters a line of the solution as it is.
    Line(Line),
    /// Types a command of the solution without its client and its server.
    Typed(Statement),
    /// Presses one of the stage's three buttons.
    Button(usize),
}

/// Tries every task of a course that has no faults.
pub fn try_attempts(course: &Course) -> Attempts {
    let mut attempts = Attempts::default();
    each_task(course, |start, task, challenge| attempts.try_task(start, task, challenge));
    attempts
}

impl Attempts {
    fn try_task(&mut self, stage: &Stage, task: &Task, challenge: Option<&Challenge>) {
        let assignment = task.assignment(challenge);
        let Some(start) = stage.begin_attempt(assignment) else { return };
        let lines: Vec<Line> = parse_lines(assignment.solution).collect();
        let presses = (0..3).flat_map(|first| {
            let seconds = (0..3).map(move |second| vec![Move::Button(first), Move::Button(second)]);
            seconds.chain([vec![Move::Button(first)]])
        });
        let mut all = orders(&lines);
        let typed: Vec<Move> = lines.iter().map(as_typed).collect();
        all.extend((!all.contains(&typed)).then_some(typed));
        if needs_action_buttons(assignment.solution) {
            all.extend(presses);
        }
        // In a challenge without a clock, the page lets no time pass between two actions.
        let may_watch = challenge.is_none() || start.checked.cluster.settings.timers;
        let mut problem = None;
        for moves in &all {
            for watches in [false].into_iter().chain(may_watch.then_some(true)) {
                let found = self.try_moves(start.clone(), assignment, moves, watches);
                problem = problem.or(found);
            }
        }
        self.warnings.extend(problem.map(|message| task.solution.fault(message)));
    }

    /// Plays and counts one attempt. Returns what is wrong with the task, if the attempt shows anything.
    fn try_moves(
        &mut self,
        mut attempt: Attempt,
        task: Assignment,
        moves: &[Move],
        watches: bool,
    ) -> Option<String> {
        let (mut done, mut remark) = (Vec::new(), None);
        for next in moves {
            for line in lines_of(next, &attempt, task) {
                attempt.play(&line);
                if watches && matches!(line, Line::Act(_)) {
                    attempt.play(&Line::Run(WATCHING));
                }
                done.push(format!("`{line}`"));
            }
            remark = remark.or_else(|| task.why_too_late(&attempt.checked, 0).filter(|_| !attempt.is_solved));
        }
        let done = done.join(", ");
        let missed = if attempt.is_solved { None } else { attempt.find_missed_goal() };
        *match missed {
            _ if attempt.is_solved => &mut self.accepted,
            _ if attempt.is_too_late() => &mut self.too_late,
            None => &mut self.solvable,
            Some(_) => &mut self.off_the_way,
        } += 1;
        // A challenge is about finding the order, and the buttons invite experiments.
        let is_obvious = task.challenge.is_none() && !matches!(moves.first(), Some(Move::Button(_)));
        match (remark, missed) {
            (Some(remark), None) => Some(format!(
                "after {done} the goal can be reached, though the learner is told that {remark}"
            )),
            (_, Some(missed)) if is_obvious && !attempt.is_too_late() => Some(format!(
                "after {done} the solution no longer gets to where {missed}, and the learner isn't told why: expected \
                 a goal that allows this, or that bounds a term or a log"
            )),
            _ => None,
        }
    }
}

/// Returns what reaches the cluster when the learner makes this move.
fn lines_of(next: &Move, attempt: &Attempt, task: Assignment) -> Vec<Line> {
    let (cluster, is_challenge) = (&attempt.checked.cluster, task.challenge.is_some());
    match next {
        Move::Line(line) => vec![line.clone()],
        Move::Typed(statement) => {
            let mut statement = statement.clone();
            address(&mut statement, task.solution, is_challenge, cluster);
            vec![Line::Act(statement)]
        }
        Move::Button(position) => {
            let mut offer = offers(cluster)[*position].clone();
            fit_write(&mut offer, task.solution, is_challenge);
            offer.statements.into_iter().map(Line::Act).collect()
        }
    }
}

fn as_typed(line: &Line) -> Move {
    let Line::Act(Statement::Ask { operation, .. }) = line else { return Move::Line(line.clone()) };
    let mut operation = operation.clone();
    operation.at = None;
    Move::Typed(Statement::Ask { client: ClientId(1), operation })
}

/// Returns the solution with its statements in different orders, its own first. Waits keep their places. If there are
/// too many orders, those in which two nearby statements change places are preferred.
fn orders(lines: &[Line]) -> Vec<Vec<Move>> {
    let places: Vec<usize> = (0..lines.len()).filter(|at| matches!(lines[*at], Line::Act(_))).collect();
    let mut found: Vec<Vec<Move>> = vec![lines.iter().cloned().map(Move::Line).collect()];
    let mut next = 0;
    while let Some(order) = found.get(next).cloned() {
        let swaps = (1..places.len()).flat_map(|gap| places.iter().zip(&places[gap..]));
        for (one, other) in swaps {
            if found.len() == MAX_ORDERS {
                return found;
            }
            let mut swapped = order.clone();
            swapped.swap(*one, *other);
            found.extend((!found.contains(&swapped)).then_some(swapped));
        }
        next += 1;
    }
    found
}

impl Display for Attempts {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Attempts { accepted, solvable, too_late, off_the_way, .. } = self;
        write!(
            f,
            "{} attempts: {accepted} accepted, {solvable} still solvable, {too_late} told that it is too late, \
             {off_the_way} after which the solution no longer works",
            accepted + solvable + too_late + off_the_way
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_order_is_tried_up_to_the_limit() {
        let count = |script: &str| orders(&parse_lines(script).collect::<Vec<_>>()).len();
        assert_eq!(count("run 1s"), 1);
        assert_eq!(count("kill S1\nrun 1s\nkill S2\nkill S3"), 6);
        assert_eq!(count("timeout S1\ntimeout S1\nsettle"), 3);
        assert_eq!(count("kill S1\nkill S2\nkill S3\nkill S4\nkill S5"), 24);
    }
}
