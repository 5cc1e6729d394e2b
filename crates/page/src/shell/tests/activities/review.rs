//! A review of missed questions goes on after a reload.

use super::*;
use crate::features::be_a_server::state::PracticeAction;
use crate::features::lessons::progress::FILE_HEADER;
use crate::features::runs::storage::Storage;
use crate::model::input::Input;

#[test]
fn a_reload_keeps_the_review_with_its_names_and_its_next_question() {
    let mut tab = Tab::open("");
    let missed = "step 02-leader-election nobody-leads-yet wrong\nstep 03-split-votes question-2 wrong\n";
    tab.storage.set("progress", &format!("{FILE_HEADER}\n{missed}"));
    tab.reload();
    tab.send(Input::Today(2));
    tab.send(PracticeAction::LoadMissed);
    tab.send(tab.model.visitor.course.list_missed()[0].ask_again());
    let question = tab.model.open_lesson().step().cloned();
    assert_ne!(question.as_ref(), tab.model.visitor.course.list_missed()[0].lesson.steps.first());

    tab.reload();
    assert!(tab.model.open_lesson().is_review() && tab.model.open_lesson().is_asking());
    assert_eq!(tab.model.open_lesson().step(), question.as_ref());
    tab.send(LessonAction::Answer(Some(0)));
    tab.send(LessonAction::Skip);
    assert_eq!(tab.model.visitor.course.progress().missed().count(), 1, "the answer counts");
    tab.send(
        stops::lesson::of(tab.model.open_lesson(), &tab.model.visitor.course, false, false).next.msg.unwrap(),
    );
    assert!(tab.model.open_lesson().is_review());
    assert_eq!(tab.model.open_lesson().step().unwrap().id, "question-2");
}
