//! Homework: one link that leads through several lessons and challenges.
//!
//! The list of its items is kept only in the address. The learner's progress says which of them are solved.

use crate::features::lessons::course::Course;
use crate::features::lessons::link::{Homework, Link};
use crate::features::lessons::state::{LessonState, LoadState};
use crate::lesson::hand_in::{HandIn, Sender};
use crate::lesson::homework::{Item, Titled};

/// How far a student has come with one item of their homework.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    pub item: Item,
    /// The item's id, if the index hasn't loaded or lacks the item.
    pub title: String,
    pub is_solved: bool,
    /// `None` if it isn't solved, or was solved at another computer.
    pub code: Option<String>,
    /// The steps of an unfinished lesson that count so far.
    pub right_steps: Vec<String>,
}

/// Returns the link to the whole homework; `None` if what is open isn't part of any homework.
pub fn fragment(lesson: &LessonState) -> Option<String> {
    lesson.homework_position().map(|_| lesson.homework.fragment())
}

/// Returns the next item of the homework. After the last one, that is the first earlier one that isn't solved, if any.
pub fn next(lesson: &LessonState, course: &Course) -> Option<Link> {
    let position = lesson.homework_position()?;
    let items = &lesson.homework.items;
    let skipped = items[..position].iter().find(|item| !course.is_solved(item));
    Some(find_place(items.get(position + 1).or(skipped)?, course))
}

pub fn previous(lesson: &LessonState) -> Option<Link> {
    Some(Link::of_item(&lesson.homework.items[lesson.homework_position()?.checked_sub(1)?]))
}

/// Returns where a student goes on with an item. In a lesson that they have begun, that is the first missing step.
pub fn find_place(item: &Item, course: &Course) -> Link {
    match item {
        Item::Lesson(id)
            if let Some(step) = course.list_missing(id).first()
                && course.progress.has_begun(id) =>
        {
            Link::lesson(id, Some(&step.id))
        }
        Item::Lesson(_) | Item::Challenge(_) => Link::of_item(item),
    }
}

pub fn count_solved(homework: &Homework, course: &Course) -> usize {
    homework.items.iter().filter(|item| course.is_solved(item)).count()
}

/// Returns the status of each item, in the homework's order.
pub fn list_statuses(homework: &Homework, course: &Course) -> Vec<Status> {
    let mut statuses = Vec::new();
    for item in &homework.items {
        let is_solved = course.is_solved(item);
        let mut right_steps = Vec::new();
        if let (Item::Lesson(id), false) = (item, is_solved)
            && let Some(checklist) = course.find_checklist(id)
        {
            let missing = course.progress.list_missing(checklist);
            right_steps
                .extend(checklist.steps.iter().filter(|it| !missing.contains(it)).map(|it| it.id.clone()));
        }
        let title = find_title(item, course).unwrap_or_else(|| item.id().into());
        statuses.push(Status {
            item: item.clone(),
            title,
            is_solved,
            code: course.find_code(item),
            right_steps,
        });
    }
    statuses
}

fn find_title(item: &Item, course: &Course) -> Option<String> {
    let LoadState::Here(index) = &course.index else { return None };
    match item {
        Item::Lesson(id) => Some(Titled::of_lesson(course.find_checklist(id)?).title),
        Item::Challenge(id) => Some(index.challenges.iter().find(|listed| listed.id == *id)?.title.clone()),
    }
}

/// Returns the student's name on a learning platform, or else what they have typed for this homework's label. Empty without either.
pub fn get_identity<'a>(homework: &Homework, course: &'a Course) -> &'a str {
    if let Some(sender) = &course.sender {
        return &sender.identity;
    }
    course
        .student
        .as_ref()
        .and_then(|student| student.identities.get(&homework.label))
        .map_or("", String::as_str)
}

/// Returns the hand-in with the best solutions so far; `None` until the student has said who they are, and solved something.
pub fn make_hand_in(homework: &Homework, course: &Course) -> Option<HandIn> {
    let identity = get_identity(homework, course).trim();
    if identity.is_empty() || homework.items.iter().all(|item| course.find_code(item).is_none()) {
        return None;
    }
    let sender = match &course.sender {
        Some(sender) => sender.clone(),
        None => Sender { identity: identity.into(), browser_mark: course.student.as_ref()?.browser_mark },
    };
    let items = homework.items.iter().map(|item| (item.to_string(), course.find_code(item))).collect();
    Some(HandIn { sender, items })
}
