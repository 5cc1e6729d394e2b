//! A student says who they are, saves their hand-in, or takes the browser over from another student.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::features::lessons::course::Course;
use crate::features::lessons::effects::LessonEffect;
use crate::features::lessons::homework;
use crate::features::lessons::link::Homework;
use crate::features::lessons::state::HandInAction;
use crate::features::lessons::student::{Student, StudentId};
use crate::features::runs::pending;
use crate::lesson::hand_in::MAX_IDENTITY_CHARS;
use crate::model::context::{Context, Request};
use crate::model::msg::Effect;

/// Returns the effect that reads the student from the storage, where another tab may have corrected them.
pub(crate) fn load(course: &Course, random: u64) -> Effect {
    let known = course.student.as_deref().cloned();
    let fallback = known.unwrap_or(Student { browser_mark: random, identities: BTreeMap::new() });
    Effect::Learn(LessonEffect::LoadStudent(Box::new(fallback)))
}

/// Like [`load`]; `None` unless a homework's page has needed the student before.
pub(crate) fn reload(course: &Course) -> Option<Effect> {
    Some(load(course, course.student.as_ref()?.browser_mark))
}

pub(crate) fn receive(course: &mut Rc<Course>, student: Student) {
    Rc::make_mut(course).student = Some(Rc::new(student));
}

/// Goes on with the progress of the student whom this or another tab has chosen.
pub(crate) fn switch(course: &mut Rc<Course>, cx: &mut Context, id: StudentId, progress: &str) {
    let Course { progress, review_state, .. } = Course::new(progress);
    let course = Rc::make_mut(course);
    course.student_id = id;
    course.progress = Default::default();
    *course.own_progress_mut() = progress;
    course.review_state.is_returning = review_state.is_returning;
    course.review_state.candidates = review_state.candidates;
    course.review_state.review = None;
    if let Some(student) = &mut course.student {
        Rc::make_mut(student).identities.clear();
    }
    cx.effects.extend(reload(course));
}

/// Applies an action to this homework, which is `None` outside lessons and challenges.
pub(crate) fn update(
    course: &mut Rc<Course>,
    cx: &mut Context,
    homework: Option<&Homework>,
    action: HandInAction,
) {
    match (action, homework) {
        (HandInAction::SwitchStudent(student), _) => {
            cx.request(Request::Storage(pending::Request::SwitchStudent(student)))
        }
        (HandInAction::SetIdentity(text), Some(homework)) => set_identity(course, cx, &homework.label, &text),
        (HandInAction::Save, Some(homework)) => cx.effects.extend(save(course, homework)),
        (HandInAction::SetIdentity(_) | HandInAction::Save, None) => {}
    }
}

fn set_identity(course: &mut Rc<Course>, cx: &mut Context, label: &str, text: &str) {
    let Some(student) = &mut Rc::make_mut(course).student else { return };
    let identity: String = text.chars().take(MAX_IDENTITY_CHARS).collect();
    Rc::make_mut(student).identities.insert(label.into(), identity.clone());
    cx.effects.push(Effect::Learn(LessonEffect::SaveIdentity(Box::new((label.into(), identity)))));
}

fn save(course: &Course, homework: &Homework) -> Option<Effect> {
    let hand_in = homework::make_hand_in(homework, course)?;
    // A teacher collects many of these files in one folder.
    let who = hand_in.sender.identity.replace(|letter: char| letter.is_ascii_punctuation(), " ");
    let name = format!("raftarium-homework-{}.txt", who.trim());
    Some(Effect::Download { name, text: hand_in.print() + "\n" })
}
