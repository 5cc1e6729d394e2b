//! Students share a browser, and none gets or destroys another's work.

use super::attempts::{is_solved, open_and_type};
use super::saving::{drop_file, type_line};
use super::*;
use crate::features::lessons::homework::make_hand_in;
use crate::features::lessons::state::HandInAction;
use crate::features::runs::state::RunsAction;
use crate::model::input::Input;

const HOMEWORK: &str = "#homework=elect-s3,stop-the-service";

/// Opens the homework in a new browser, in which Ann solves the first challenge.
fn solve_as_ann() -> Tab {
    let mut tab = open_and_type(HOMEWORK, &["timeout S3"]);
    tab.send(LessonAction::Skip);
    tab.send(Input::HomeworkShown(7));
    tab.send(HandInAction::SetIdentity("Ann".into()));
    assert!(is_solved(&tab, "elect-s3"));
    tab
}

fn start_afresh(tab: &mut Tab, name: &str) {
    tab.send(HandInAction::SwitchStudent(None));
    tab.send(HandInAction::SetIdentity(name.into()));
}

/// Returns the name and the browser's mark in the hand-in; `None` if there is no hand-in.
fn find_sender(tab: &Tab) -> Option<(String, u64)> {
    let sender = make_hand_in(tab.model.open_lesson().homework(), &tab.model.visitor.course)?.sender;
    Some((sender.identity, sender.browser_mark))
}

fn list_others(tab: &Tab) -> Vec<(&str, usize)> {
    let others = tab.model.visitor.course.other_students().iter();
    others.map(|student| (student.name.as_deref().unwrap_or_default(), student.solved)).collect()
}

#[test]
fn a_second_student_starts_afresh_and_the_first_gets_her_work_back() {
    let mut tab = solve_as_ann();
    tab.send(LessonAction::Next);
    type_line(&mut tab, "kill S1");
    start_afresh(&mut tab, "Carl");
    assert_eq!((tab.model.open_lesson().at().actions, list_others(&tab)), (0, vec![("Ann", 1)]));
    tab.send(LessonAction::Back);
    tab.reload();
    tab.send(Input::HomeworkShown(8));
    assert_eq!((tab.model.open_lesson().at().actions, find_sender(&tab)), (0, None));
    type_line(&mut tab, "timeout S3");
    tab.send(LessonAction::Next);
    assert_eq!(find_sender(&tab), Some(("Carl".into(), 7)));

    tab.send(HandInAction::SwitchStudent(Some(0)));
    assert_eq!((find_sender(&tab), list_others(&tab)), (Some(("Ann".into(), 7)), vec![("Carl", 1)]));
    assert_eq!(tab.model.open_lesson().at().actions, 1, "her attempt is back");
}

#[test]
fn the_first_students_other_tabs_and_places_give_the_second_nothing() {
    let ways: [fn(&mut Tab); 3] =
        [|tab| tab.send(Input::StorageChanged), Tab::reload, |tab| tab.click_link(QUESTION)];
    for (nth, go_on) in ways.iter().enumerate() {
        let mut anns = solve_as_ann();
        let mut carls = Tab::open_with(HOMEWORK, anns.storage.clone());
        start_afresh(&mut carls, "Carl");
        go_on(&mut anns);
        anns.send(LessonAction::Skip);
        carls.reload();
        assert!(!is_solved(&anns, "elect-s3") && !is_solved(&carls, "elect-s3"), "way {nth}");
        assert_eq!(list_others(&carls), [("Ann", 1)], "way {nth}");
    }
    let mut tab = solve_as_ann();
    tab.click_link("#scenario=crash");
    tab.send(HandInAction::SwitchStudent(None));
    tab.go_back();
    assert_eq!((tab.model.open_lesson().at().actions, is_solved(&tab, "elect-s3")), (0, false));
}

#[test]
fn a_backup_keeps_all_students_apart() {
    let mut shared = solve_as_ann();
    start_afresh(&mut shared, "Carl");
    shared.send(RunsAction::SaveBackup);
    let backup = shared.download.clone();
    let mut doras = Tab::open(HOMEWORK);
    doras.send(Input::HomeworkShown(9));
    let mut unused = doras.clone();
    doras.send(HandInAction::SetIdentity("Dora".into()));
    for (tab, name, others) in [
        (&mut shared, "Carl", &[("Ann", 1)][..]),
        (&mut unused, "Carl", &[("Ann", 1)]),
        (&mut doras, "Dora", &[("Carl", 0), ("Ann", 1)]),
    ] {
        for _ in 0..2 {
            drop_file(tab, "backup.txt", &backup);
            assert_eq!(tab.model.visitor.course.student().unwrap().identities[""], name);
            assert_eq!((&list_others(tab)[..], is_solved(tab, "elect-s3")), (others, false));
        }
    }
}

#[test]
fn a_full_storage_refuses_a_second_student_and_loses_nothing() {
    let mut tab = solve_as_ann();
    tab.storage.leave_room(0);
    tab.send(HandInAction::SwitchStudent(None));
    assert!(tab.model.place.screen.notice.as_ref().unwrap().text.contains("private window"));
    assert_eq!(find_sender(&tab), Some(("Ann".into(), 7)));
}
