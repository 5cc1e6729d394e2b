//! Homework: one link that leads through several challenges.
//!
//! The list of challenges is kept only in the address. The learner's progress says which of them are solved.

use crate::activities::lesson::opening;
use crate::model::Model;
use crate::model::lesson::LessonState;
use crate::model::lesson::link::{Link, print_homework};

/// Opens a link, and begins the homework with these challenges. A link to any other lesson or challenge ends the
/// homework.
pub fn open_link(model: &mut Model, link: Link, homework: Vec<String>) {
    let is_homework = !homework.is_empty();
    if opening::open_with_route(model, link, homework) && is_homework {
        model.lecture.cursor = None;
    }
}

/// Returns the link to the whole homework; `None` if the open challenge isn't part of any homework.
pub fn fragment(learning: &LessonState) -> Option<String> {
    learning.homework_position().map(|_| print_homework(&learning.homework))
}

/// Returns the next challenge of the homework. After the last one, that is the first one that was skipped, if any.
pub fn next(learning: &LessonState) -> Option<Link> {
    let position = learning.homework_position()?;
    let skipped = learning.homework[..position].iter().find(|id| learning.progress.solution(id).is_none());
    Some(Link::challenge(learning.homework.get(position + 1).or(skipped)?))
}

pub fn previous(learning: &LessonState) -> Option<Link> {
    Some(Link::challenge(&learning.homework[learning.homework_position()?.checked_sub(1)?]))
}

/// Returns the result codes of the homework's solved challenges.
pub fn list_codes(learning: &LessonState) -> Vec<&str> {
    learning.homework.iter().filter_map(|id| Some(learning.progress.solution(id)?.1.as_str())).collect()
}
