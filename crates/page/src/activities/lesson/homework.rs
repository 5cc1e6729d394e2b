//! Homework: one link that leads through several challenges.
//!
//! The list of challenges is kept only in the address. The learner's progress says which of them are solved.

use crate::activities::lesson::opening;
use crate::model::course::Course;
use crate::model::lesson::LessonState;
use crate::model::lesson::link::{Link, print_homework};
use crate::shell::model::Model;

/// Returns the link to the whole homework; `None` if the open challenge isn't part of any homework.
pub fn fragment(learning: &LessonState) -> Option<String> {
    learning.homework_position().map(|_| print_homework(&learning.homework))
}

/// Returns the next challenge of the homework. After the last one, that is the first one that was skipped, if any.
pub fn next(learning: &LessonState, course: &Course) -> Option<Link> {
    let position = learning.homework_position()?;
    let skipped = learning.homework[..position].iter().find(|id| course.progress.solution(id).is_none());
    Some(Link::challenge(learning.homework.get(position + 1).or(skipped)?))
}

pub fn previous(learning: &LessonState) -> Option<Link> {
    Some(Link::challenge(&learning.homework[learning.homework_position()?.checked_sub(1)?]))
}

/// Returns the result codes of the homework's solved challenges.
pub fn list_codes<'a>(learning: &LessonState, course: &'a Course) -> Vec<&'a str> {
    learning.homework.iter().filter_map(|id| Some(course.progress.solution(id)?.1.as_str())).collect()
}
