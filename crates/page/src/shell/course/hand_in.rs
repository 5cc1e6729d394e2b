//! A student says who they are, saves their hand-in, or takes the browser over from another student.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::features::lessons::course::Course;
use crate::features::lessons::effects::LessonEffect;
use crate::features::lessons::state::HandInAction;
use crate::features::lessons::student::{Student, StudentId};
use crate::features::lessons::{attempt, homework};
use crate::features::runs::pending::Request;
use crate::lesson::hand_in::MAX_IDENTITY_CHARS;
use crate::model::msg::Effect;
use crate::shell::model::Model;
use crate::shell::update::finish;

/// Reads the student from the storage, where another tab may have corrected them.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn load_student(model: &mut Model, random: u64) {
    let known = model.visitor.course.student.as_deref().cloned();
    let fallback = known.unwrap_or(Student { browser_mark: random, identities: BTreeMap::new() });
    model.effects.push(Effect::Learn(LessonEffect::LoadStudent(Box::new(fallback))));
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn set_student(model: &mut Model, student: Student) {
    Rc::make_mut(&mut model.visitor.course).student = Some(Rc::new(student));
}

/// Reads the student again, if a homework's page has needed them before.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn reload_student(model: &mut Model) {
    if let Some(mark) = model.visitor.course.student.as_ref().map(|student| student.browser_mark) {
        load_student(model, mark);
    }
}

/// Goes on as the student whom this or another tab has chosen. Nothing of the earlier student's work stays on screen.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn switch_student(model: &mut Model, id: StudentId, progress: &str) {
    model.with_run(attempt::keep_open);
    let Course { progress, review_state, .. } = Course::new(progress);
    let course = Rc::make_mut(&mut model.visitor.course);
    course.student_id = id;
    course.progress = Default::default();
    *course.course_progress.as_mut().unwrap_or(&mut course.progress) = progress;
    course.review_state.is_returning = review_state.is_returning;
    course.review_state.candidates = review_state.candidates;
    course.review_state.review = None;
    if let Some(student) = &mut course.student {
        Rc::make_mut(student).identities.clear();
    }
    reload_student(model);
    model.visit.forget_steps();
    model.with_run(attempt::hand_over);
    finish(model, None);
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn update(model: &mut Model, action: HandInAction) {
    match action {
        HandInAction::SetIdentity(text) => set_identity(model, &text),
        HandInAction::Save => save(model),
        HandInAction::SwitchStudent(student) => model.request_storage(Request::SwitchStudent(student)),
    }
}

fn set_identity(model: &mut Model, text: &str) {
    let Some(label) = model.page().lesson().map(|lesson| lesson.homework.label.clone()) else { return };
    let Some(student) = &mut Rc::make_mut(&mut model.visitor.course).student else { return };
    let identity: String = text.chars().take(MAX_IDENTITY_CHARS).collect();
    Rc::make_mut(student).identities.insert(label.clone(), identity.clone());
    model.effects.push(Effect::Learn(LessonEffect::SaveIdentity(Box::new((label, identity)))));
}

fn save(model: &mut Model) {
    let Some(lesson) = model.page().lesson().cloned() else { return };
    // A solution that is still playing belongs in the file.
    model.with_run(attempt::keep_open);
    let Some(hand_in) = homework::make_hand_in(&lesson.homework, &model.visitor.course) else { return };
    // A teacher collects many of these files in one folder.
    let who = hand_in.sender.identity.replace(|letter: char| letter.is_ascii_punctuation(), " ");
    let name = format!("raftarium-homework-{}.txt", who.trim());
    model.effects.push(Effect::Download { name, text: hand_in.print() + "\n" });
}
