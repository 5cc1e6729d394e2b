//! A teacher goes from the list of marks to a student's solution, and back.

use std::rc::Rc;

use super::*;
use crate::lesson::Passage;
use crate::lesson::code::Code;
use crate::model::action::{Action, LeaveAction, PageAction, StoryAction};
use crate::model::input::Input;
use crate::model::layout::LibraryTab;
use crate::model::lesson::{LessonAction, LoadState, MarksAction};
use crate::time::notes;

const CODES: &str = include_str!("../../../../../../tests/specimens/codes.txt");

fn send(tab: &mut Tab, msg: MarksAction) {
    // In the page, the open table asks for the verdicts.
    while tab.model.visitor.course.results.as_ref().unwrap().marks.is_none() {
        tab.send(Input::JudgeNext);
    }
    tab.send(Action::Marks(msg));
}

fn paste(text: &str) -> Tab {
    let mut tab = Tab::open("");
    tab.send(LessonAction::ShowResults(Some(text.into())));
    tab
}

#[test]
fn the_marks_are_still_there_after_a_solution() {
    let ways: [fn(&mut Tab); 4] = [
        |tab| tab.send(LeaveAction::Scenario),
        Tab::go_back,
        |tab| tab.click_link("#verify"),
        |tab| {
            tab.click_link(QUESTION);
            tab.send(PageAction::OpenLibrary(LibraryTab::Teaching));
        },
    ];
    let code = CODES.lines().find(|line| line.starts_with("elect-s3.")).unwrap();
    for reloads in [false, true] {
        for come_back in ways {
            let mut tab = paste(&format!("Name,Code\nBo,\nAda,{code}"));
            send(&mut tab, MarksAction::SetHomework("elect-s3, outlive-two".into()));
            send(&mut tab, MarksAction::OpenSolution(1));
            if reloads {
                tab.reload();
            }
            assert_eq!(stops::current(&tab.model.page()).unwrap().title, "Ada · Elect S3");
            assert_eq!(notes::texts(tab.model.run())[1], "Action 1 of 1: timeout S3");
            come_back(&mut tab);
            assert_eq!(tab.model.place.screen.library_tab(), Some(LibraryTab::Teaching));
            send(&mut tab, MarksAction::Save);
            assert!(tab.download.ends_with("\nAda,1,0,1,Outlive two,\r\n"), "{}", tab.download);
            assert!(tab.storage.runs().is_empty());
            assert!(tab.model.visitor.course.progress.solution("elect-s3").is_none());
        }
    }
}

#[test]
fn the_ticked_columns_survive_a_reload_and_further_rows() {
    let code = CODES.lines().next().unwrap();
    let table = format!("Name,Room,Code\nLi,A,{code}\nLi,B,{code}");
    let count_students = |tab: &mut Tab| {
        send(tab, MarksAction::Save);
        tab.download.lines().count() - 1
    };
    let mut tab = paste(&table);
    assert_eq!(count_students(&mut tab), 1);
    send(&mut tab, MarksAction::ToggleColumn("room".into()));
    tab.reload();
    assert_eq!(count_students(&mut tab), 2);
    tab.send(LessonAction::ShowResults(Some(format!("{table}\nLi,C,{code}"))));
    assert_eq!(count_students(&mut tab), 3);
    tab.send(LessonAction::ShowResults(Some(format!("Alumno,Código\nLi,{code}\nli,{code}"))));
    assert_eq!(count_students(&mut tab), 1, "another table gets its usual ticks");
}

#[test]
fn a_code_that_misses_todays_goal_counts_and_is_pointed_out() {
    let code = CODES.lines().find(|line| line.starts_with("elect-s3.")).unwrap();
    let mut tab = paste(&format!("Ann {code}"));
    send(&mut tab, MarksAction::Save);
    assert!(tab.download.ends_with("\nAnn,1,1,,\r\n"), "{}", tab.download);
    let LoadState::Here(sheets) = &mut Rc::make_mut(&mut tab.model.visitor.course).editions else { panic!() };
    let mut today = sheets.iter().find(|sheet| sheet.challenge.id == "elect-s3").unwrap().clone();
    today.challenge.goals = vec![Passage::from("leader S2".to_owned()).try_into().unwrap()];
    Rc::make_mut(sheets).insert(0, today);
    tab.send(LessonAction::ShowResults(Some(format!("Bo {code}"))));
    send(&mut tab, MarksAction::Save);
    assert!(tab.download.contains("\nBo,1,1,,\"A code for “Elect S3” solves an earlier"), "{}", tab.download);
}

#[test]
fn a_solution_with_captions_has_the_events_that_were_graded() {
    let mut tab = paste(CODES);
    send(&mut tab, MarksAction::Save);
    let results = tab.model.visitor.course.results.clone().unwrap();
    for (position, submission) in results.submissions.iter().enumerate() {
        let code = Code::read(&submission.code).unwrap();
        let challenge = &(*results.verdicts[position]).as_ref().unwrap().challenge;
        let (graded, grade) = challenge.play(&code.acts, code.end).unwrap();
        send(&mut tab, MarksAction::OpenSolution(position));
        let captions = grade.actions + 2;
        tab.send(StoryAction::GoTo(captions));
        tab.model.run_mut().finish_seek();
        assert_eq!(
            tab.model.run().player.events().len(),
            graded.events().len() + captions,
            "{}",
            challenge.id
        );
    }
}
