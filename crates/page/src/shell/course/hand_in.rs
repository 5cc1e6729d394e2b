//! A student says who they are, and saves their hand-in.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::activities::lesson::homework;
use crate::lesson::hand_in::MAX_IDENTITY_CHARS;
use crate::model::lesson::HandInAction;
use crate::model::lesson::effects::LessonEffect;
use crate::model::lesson::student::Student;
use crate::model::msg::Effect;
use crate::shell::model::Model;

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

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn update(model: &mut Model, action: HandInAction) {
    let Some(homework) = model.page().lesson().map(|lesson| lesson.homework.clone()) else { return };
    match action {
        HandInAction::SetIdentity(text) => {
            let Some(student) = &mut Rc::make_mut(&mut model.visitor.course).student else { return };
            let identity: String = text.chars().take(MAX_IDENTITY_CHARS).collect();
            Rc::make_mut(student).identities.insert(homework.label.clone(), identity.clone());
            model
                .effects
                .push(Effect::Learn(LessonEffect::SaveIdentity(Box::new((homework.label, identity)))));
        }
        HandInAction::Save => {
            let Some(hand_in) = homework::make_hand_in(&homework, &model.visitor.course) else { return };
            // A teacher collects many of these files in one folder.
            let who = hand_in.sender.identity.replace(|letter: char| letter.is_ascii_punctuation(), " ");
            let name = format!("raftarium-homework-{}.txt", who.trim());
            model.effects.push(Effect::Download { name, text: hand_in.print() + "\n" });
        }
    }
}
