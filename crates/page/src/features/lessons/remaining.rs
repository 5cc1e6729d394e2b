//! Says what the open lesson still needs to count.

use crate::features::lessons::course::Course;
use crate::features::lessons::place::AnswerState;
use crate::features::lessons::state::LessonState;
use crate::lesson::data::StepSummary;

/// What the guide says below a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remaining<'a> {
    Nothing,
    /// The open step of a homework's lesson is over, and hasn't counted.
    ThisStep,
    /// The learner has come to the lesson's end, and these steps are missing.
    Steps(Vec<&'a StepSummary>),
}

pub fn find<'a>(open: &LessonState, course: &'a Course) -> Remaining<'a> {
    let (Some(lesson), Some(step)) = (&open.lesson, open.step()) else { return Remaining::Nothing };
    if open.is_review || open.is_in_lecture || open.at.away {
        return Remaining::Nothing;
    }
    let is_homework = open.homework_position().is_some();
    let is_over = matches!(open.at.answer, AnswerState::Told(..)) || open.is_solved();
    let is_last = open.at.step + 1 == lesson.steps.len();
    let mut missing = course.list_missing(&lesson.id);
    // The learner may yet get the open step right.
    missing.retain(|it| it.id != step.id || is_over);
    if is_last && (open.is_done() || is_homework) && !missing.is_empty() {
        Remaining::Steps(missing)
    } else if is_homework && missing.iter().any(|it| it.id == step.id) {
        Remaining::ThisStep
    } else {
        Remaining::Nothing
    }
}
