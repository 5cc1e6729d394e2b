//! Homework: one link that leads through several challenges.
//!
//! The list of challenges is kept only in the address. The learner's progress says which of them are solved.

use crate::features::lessons::course::Course;
use crate::features::lessons::link::{Homework, Link};
use crate::features::lessons::state::LessonState;
use crate::lesson::hand_in::{HandIn, Sender};

/// Returns the link to the whole homework; `None` if the open challenge isn't part of any homework.
pub fn fragment(lesson: &LessonState) -> Option<String> {
    lesson.homework_position().map(|_| lesson.homework.fragment())
}

/// Returns the next challenge of the homework. After the last one, that is the first one that was skipped, if any.
pub fn next(lesson: &LessonState, course: &Course) -> Option<Link> {
    let position = lesson.homework_position()?;
    let skipped =
        lesson.homework.challenges[..position].iter().find(|id| course.progress.solution(id).is_none());
    Some(Link::challenge(lesson.homework.challenges.get(position + 1).or(skipped)?))
}

pub fn previous(lesson: &LessonState) -> Option<Link> {
    Some(Link::challenge(&lesson.homework.challenges[lesson.homework_position()?.checked_sub(1)?]))
}

pub fn count_solved(homework: &Homework, course: &Course) -> usize {
    homework.challenges.iter().filter(|id| course.progress.solution(id).is_some()).count()
}

/// Returns what the student has typed for this homework's label; empty if they haven't yet.
pub fn get_identity<'a>(homework: &Homework, course: &'a Course) -> &'a str {
    course
        .student
        .as_ref()
        .and_then(|student| student.identities.get(&homework.label))
        .map_or("", String::as_str)
}

/// Returns the hand-in with the best solutions so far; `None` until the student has said who they are, and solved something.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn make_hand_in(homework: &Homework, course: &Course) -> Option<HandIn> {
    let identity = get_identity(homework, course).trim();
    if identity.is_empty() || count_solved(homework, course) == 0 {
        return None;
    }
    let sender = Sender { identity: identity.into(), browser_mark: course.student.as_ref()?.browser_mark };
    let mut challenges = Vec::new();
    for id in &homework.challenges {
        challenges.push((id.clone(), course.progress.solution(id).map(|(_, code)| code.clone())));
    }
    Some(HandIn { sender, challenges })
}
