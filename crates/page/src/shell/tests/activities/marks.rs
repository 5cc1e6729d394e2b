//! Students hand in their homework, and a teacher makes the list of marks and looks at their solutions.

use std::rc::Rc;

use super::*;
use crate::features::lessons::course::{Achievement, progress_file};
use crate::features::lessons::state::{HandInAction, LessonAction, LoadState};
use crate::features::result_codes::state::MarksAction;
use crate::features::runs::state::RunsAction;
use crate::features::story::action::StoryAction;
use crate::features::story::notes;
use crate::lesson::Passage;
use crate::lesson::code::Code;
use crate::lesson::pasted::Source;
use crate::lesson::verdict::Accepted;
use crate::model::action::{Action, LeaveAction, OpenAction, PageAction};
use crate::model::activity::PlaceId;
use crate::model::input::Input;
use crate::model::layout::LibraryTab;
use crate::shell::model::StartupInput;
use crate::shell::visit::reload::{self, TabMemory};

const CODES: &str = include_str!("../../../../../../tests/specimens/codes.txt");

fn send(tab: &mut Tab, msg: MarksAction) {
    // In the page, the open table asks for the verdicts.
    while tab.model.visitor.marking.results().unwrap().is_busy() {
        tab.send(Input::JudgeNext);
    }
    tab.send(Action::Marks(msg));
}

fn paste(text: &str) -> Tab {
    let mut tab = Tab::open("");
    tab.send(MarksAction::Show(Some(text.into())));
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
            assert!(tab.download.contains("\nAda,1,0,1,Outlive two,,line 3,"), "{}", tab.download);
            assert!(tab.storage.runs().is_empty());
            assert!(tab.model.visitor.course.progress().solution("elect-s3").is_none());
        }
    }
}

/// Returns the rows that *Save as CSV* writes, without their checksums; empty if there are no marks.
fn save_rows(tab: &mut Tab) -> Vec<String> {
    tab.download.clear();
    send(tab, MarksAction::Save);
    tab.download.lines().skip(1).map(|row| row.rsplit_once(',').unwrap().0.into()).collect()
}

#[test]
fn the_ticked_columns_survive_a_reload_and_further_rows_but_not_another_table() {
    let code = CODES.lines().next().unwrap();
    let table = format!("Name,Room,Code\nLi,A,{code}\nLi,B,{code}");
    let mut tab = paste(&table);
    assert_eq!(save_rows(&mut tab).len(), 0, "there are no marks until the teacher has chosen");
    send(&mut tab, MarksAction::ToggleColumn("name".into()));
    assert_eq!(save_rows(&mut tab).len(), 1);
    send(&mut tab, MarksAction::ToggleColumn("room".into()));
    tab.reload();
    assert_eq!(save_rows(&mut tab).len(), 2);
    tab.send(MarksAction::Show(Some(format!("{table}\nLi,C,{code}"))));
    assert_eq!(save_rows(&mut tab).len(), 3);
    tab.send(MarksAction::Show(Some(format!("Name,Email,Code\nLi,a@x,{code}\nLi,b@x,{code}"))));
    assert_eq!(save_rows(&mut tab).len(), 0);
}

const HOMEWORK: &str = "#homework=elect-s3,outlive-two&ask=Name%20%26%20no%2E&locks=hints";

/// Opens the homework in a new browser with this mark, and solves its first challenge.
fn solve(browser_mark: u64) -> Tab {
    let mut tab = Tab::open(HOMEWORK);
    tab.send(Input::HomeworkShown(browser_mark));
    let code = CODES.lines().find(|line| line.starts_with("elect-s3.")).unwrap().into();
    let course = Rc::make_mut(&mut tab.model.visitor.course);
    course.record(Achievement::Challenge { id: "elect-s3".into(), actions: 1, code });
    progress_file::save(&mut tab.model.effects, course);
    tab
}

fn save_hand_in(tab: &mut Tab, identity: Option<&str>) -> String {
    identity.into_iter().for_each(|text| tab.send(HandInAction::SetIdentity(text.into())));
    tab.send(HandInAction::Save);
    std::mem::take(&mut tab.download)
}

#[test]
fn a_browser_keeps_its_mark_and_its_answer_to_each_label_to_itself() {
    let mut tab = solve(1);
    assert_eq!(tab.model.open_lesson().homework().label, "Name & no.");
    assert_eq!(save_hand_in(&mut tab, Some(" ")), "", "a hand-in needs a name");
    let misspelt = save_hand_in(&mut tab, Some("Wie Wang"));
    let corrected = save_hand_in(&mut tab, Some("Wei Wang"));
    assert_ne!(misspelt, corrected);
    tab.reload();
    tab.send(Input::HomeworkShown(2));
    assert_eq!(save_hand_in(&mut tab, None), corrected);
    tab.send(RunsAction::SaveBackup);
    assert!(
        tab.download.contains("elect-s3")
            && !tab.download.contains("Wang")
            && !tab.address().contains("Wang")
    );
    tab.download.clear();
    tab.click_link("#homework=elect-s3");
    assert_eq!(save_hand_in(&mut tab, None), "", "this homework asks for something else");
}

#[test]
fn dropped_hand_ins_of_namesakes_are_joined_with_one_press() {
    let files = [1, 2].map(|mark| save_hand_in(&mut solve(mark), Some("Wei Wang")));
    let mut tab = Tab::open("");
    tab.send(OpenAction::File { name: "a.txt".into(), text: Ok(files[0].clone()) });
    assert_eq!(save_rows(&mut tab), ["Wei Wang,1,0,1,Outlive two,,a.txt"]);
    send(
        &mut tab,
        MarksAction::AddFiles(files.map(|text| Ok(Source::from_text("a.txt", &text).unwrap())).into()),
    );
    assert_eq!(save_rows(&mut tab).len(), 2);
    send(&mut tab, MarksAction::ToggleJoin("weiwang".into()));
    tab.reload();
    assert_eq!(save_rows(&mut tab), ["Wei Wang,1,0,1,Outlive two,You joined 2 rows with this name.,a.txt"]);
    send(&mut tab, MarksAction::ToggleJoin("weiwang".into()));
    assert_eq!(save_rows(&mut tab).len(), 2);
    send(&mut tab, MarksAction::RemoveFiles);
    assert_eq!(save_rows(&mut tab).len(), 0);
}

const HAND_INS: &str = include_str!("../../../../../../tests/specimens/hand-ins.txt");

#[test]
fn two_names_from_one_browser_are_joined_with_one_press() {
    let mut student = solve(1);
    let mut tab = paste(&["Ann L", "Ann Lee"].map(|name| save_hand_in(&mut student, Some(name))).concat());
    assert!(save_rows(&mut tab)[0].contains("The same browser also handed in as Ann Lee."));
    send(&mut tab, MarksAction::AddAlias { alias: "annl".into(), name: "annlee".into() });
    tab.reload();
    assert_eq!(save_rows(&mut tab).len(), 1);
    send(&mut tab, MarksAction::RemoveAliases("annlee".into()));
    assert_eq!(save_rows(&mut tab).len(), 2);
}

#[test]
fn a_link_adds_its_code_to_the_list_even_if_that_is_closed_or_the_page_loads_again() {
    let mut tab = paste(HAND_INS);
    let mut links = CODES.lines().map(|code| format!("#verify={code}"));
    tab.click_link(&links.next().unwrap());
    assert_eq!(save_rows(&mut tab).len(), 4);
    tab.send(LessonAction::Leave);
    tab.reload();
    tab.click_link(&links.next().unwrap());
    assert_eq!(save_rows(&mut tab).len(), 5);
    let text = reload::write(&tab.model.page()).unwrap();
    let input = StartupInput { fragment: links.next().unwrap(), ..StartupInput::default() };
    let model = Model::start(input, PlaceId::default(), Some(&TabMemory { text, ..TabMemory::default() }));
    assert_eq!(model.visitor.marking.results().unwrap().files.len(), 3);
}

#[test]
fn a_reload_keeps_mails_with_large_attachments() {
    let picture = format!("{}\n", "AQID".repeat(19)).repeat(30_000);
    let mail = format!(
        "From: cy@x\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\n{}\n--b\nContent-Type: image/png\n\
         Content-Transfer-Encoding: base64\n\n{picture}--b--\n",
        &HAND_INS[..90]
    );
    let mut tab = paste(&format!("{mail}{HAND_INS}"));
    let rows = save_rows(&mut tab);
    assert!(
        rows[0].contains("is damaged") && !tab.model.visitor.marking.find_results().unwrap().is_too_large
    );
    assert!(reload::write(&tab.model.page()).unwrap().len() < 100_000);
    tab.reload();
    let after = save_rows(&mut tab);
    assert!(
        after.len() == rows.len() && after[0].contains("is damaged") && after[0].contains("cy@x"),
        "{after:?}"
    );
}

#[test]
fn a_code_that_misses_todays_goal_counts_and_is_pointed_out() {
    let code = CODES.lines().find(|line| line.starts_with("elect-s3.")).unwrap();
    let mut tab = paste(&format!("Ann {code}"));
    send(&mut tab, MarksAction::Save);
    assert!(tab.download.contains("\nAnn,1,1,,,line 1,"), "{}", tab.download);
    let LoadState::Here(sheets) = tab.model.visitor.marking.editions_mut() else { panic!() };
    let mut today = sheets.iter().find(|sheet| sheet.challenge.id == "elect-s3").unwrap().clone();
    today.challenge.goals = vec![Passage::from("leader S2".to_owned()).try_into().unwrap()];
    Rc::make_mut(sheets).insert(0, today);
    tab.send(MarksAction::Show(Some(format!("Bo {code}"))));
    send(&mut tab, MarksAction::Save);
    assert!(tab.download.contains("\nBo,1,1,,\"A code for “Elect S3” solves an earlier"), "{}", tab.download);
}

#[test]
fn a_solution_with_captions_has_the_events_that_were_graded() {
    let mut tab = paste(CODES);
    send(&mut tab, MarksAction::Save);
    let results = tab.model.visitor.marking.results().cloned().unwrap();
    for (position, submission) in results.class.submissions.iter().enumerate() {
        let code = Code::read(submission.code().unwrap()).unwrap();
        let Ok(Accepted::Challenge(confirmed)) = &results.judgements[position].verdict else { panic!() };
        let challenge = &confirmed.challenge;
        let (graded, grade) = challenge.play(&code.acts, code.end).unwrap();
        send(&mut tab, MarksAction::OpenSolution(position));
        let captions = grade.actions + 2;
        tab.send(StoryAction::GoTo(captions));
        tab.model.run_mut().timeline.finish_seek();
        assert_eq!(
            tab.model.run().timeline.player().events().len(),
            graded.events().len() + captions,
            "{}",
            challenge.id
        );
    }
}
