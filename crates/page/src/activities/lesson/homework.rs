//! Homework: one link that leads through several challenges.
//!
//! The list of challenges is kept only in the address. The learner's progress says which of them are solved.

use crate::model::course::Course;
use crate::model::lesson::LessonState;
use crate::model::lesson::link::{Link, print_homework};

/// Returns the link to the whole homework; `None` if the open challenge isn't part of any homework.
pub fn fragment(lesson: &LessonState) -> Option<String> {
    lesson.homework_position().map(|_| print_homework(&lesson.homework))
}

/// Returns the next challenge of the homework. After the last one, that is the first one that was skipped, if any.
pub fn next(lesson: &LessonState, course: &Course) -> Option<Link> {
    let position = lesson.homework_position()?;
    let skipped = lesson.homework[..position].iter().find(|id| course.progress.solution(id).is_none());
    Some(Link::challenge(lesson.homework.get(position + 1).or(skipped)?))
}

pub fn previous(lesson: &LessonState) -> Option<Link> {
    Some(Link::challenge(&lesson.homework[lesson.homework_position()?.checked_sub(1)?]))
}

/// Returns the result codes of the homework's solved challenges.
pub fn list_codes<'a>(lesson: &LessonState, course: &'a Course) -> Vec<&'a str> {
    lesson.homework.iter().filter_map(|id| Some(course.progress.solution(id)?.1.as_str())).collect()
}
