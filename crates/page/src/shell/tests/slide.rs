//! What gets the room of a slide.

use super::*;
use crate::base::emphasis::Emphasis;
use crate::features::lessons::link::Link;
use crate::features::lessons::slide::split_conclusion;
use crate::features::lessons::subject::is_data_empty;
use crate::features::share::state::ShareAction;
use crate::features::slide::SlideSubject::{self, *};
use crate::features::slide::emphasis::find_slide_subject;
use crate::features::slide::log_notes;
use crate::features::story::notes;
use crate::model::action::OpenAction;
use crate::page_fixture::{at_address, learn, open_lesson};

const DEMO: &str = "cluster 3\ntimeout S1\nrun 50ms\nnote \"S1 leads.\"\nSET x 1\nrun 200ms\nnote \"It has copied a write.\"\n\
    run 100ms\nnote \"All have the same data.\"\nrun 100ms\nnote \"Nothing happens.\"";

fn subject(model: &Model) -> Option<SlideSubject> {
    find_slide_subject(&model.page())
}

fn present_step(lesson: &str, step: &str) -> Model {
    let mut model = open_lesson(Link::lesson(lesson, Some(step)));
    update(&mut model, PageAction::Present);
    learn(&mut model, LessonAction::Skip);
    model
}

fn open_demo(script: &str) -> Model {
    let mut model = new_model();
    update(&mut model, OpenAction::File { name: "demo".into(), text: Ok(script.into()) });
    model
}

fn present_stops(mut model: Model) -> [Option<SlideSubject>; 4] {
    update(&mut model, PageAction::Present);
    [1, 2, 3, 4].map(|stop| {
        notes::go_to_number(model.run_mut(), stop);
        subject(&model)
    })
}

#[test]
fn a_demo_gets_its_subjects_from_its_run_and_its_captions() {
    assert_eq!(present_stops(open_demo(DEMO)), [Ring, RingAndLogs, RingAndData, Ring].map(Some));
}

#[test]
fn a_named_subject_wins_and_travels_in_the_link() {
    let mut model = open_demo(&format!("# Subject 2: ring\n# Subject 3: logs\n{DEMO}"));
    update(&mut model, Action::Share(ShareAction::Show));
    let received = at_address(model.place.screen.sharing.fragment());
    assert_eq!(present_stops(received), [Ring, Ring, Logs, Logs].map(Some));
}

#[test]
fn the_ring_joins_the_logs_while_next_plays() {
    let mut model = open_demo(&format!("# Subject: logs\n{DEMO}"));
    update(&mut model, PageAction::Present);
    update(&mut model, Action::GoToStop(Direction::Onward));
    update(&mut model, Msg::Frame(250_000.0));
    assert_eq!(subject(&model), Some(RingAndLogs));
    update(&mut model, Action::GoToStop(Direction::Onward));
    assert_eq!(subject(&model), Some(Logs));
}

#[test]
fn a_step_shows_only_what_it_is_about() {
    for (lesson, step, expected) in [
        ("02-leader-election", "a-candidate-asks-for-votes", Ring),
        ("07-partitions", "only-one-of-them-can-do-anything", RingAndLogs),
    ] {
        assert_eq!(subject(&present_step(lesson, step)), Some(expected), "{step}");
    }
}

#[test]
fn a_what_if_and_a_small_window_have_no_slide() {
    let mut model = present_step("02-leader-election", "a-candidate-asks-for-votes");
    update(&mut model, Input::SmallScreen(true));
    assert_eq!(subject(&model), None);
    update(&mut model, Input::SmallScreen(false));
    update(&mut model, Command::Scripted("kill S1".into()));
    assert!(model.page().is_away());
    assert_eq!(subject(&model), None);
}

#[test]
fn a_question_promises_no_keys_that_its_answer_loses() {
    let mut model = present_step("09-election-restriction", "without-the-rule");
    assert!(is_data_empty(&model.run().timeline.frame().cluster, model.page().is_asking()));
    learn(&mut model, LessonAction::Answer(None));
    learn(&mut model, LessonAction::Skip);
    assert_eq!(subject(&model), Some(Logs));
}

#[test]
fn the_logs_beside_a_harm_repeat_nothing_that_it_says() {
    let list_notes = |lesson, step| {
        let mut model = present_step(lesson, step);
        learn(&mut model, LessonAction::Answer(None));
        learn(&mut model, LessonAction::Skip);
        let page = model.page();
        let page = page.with_run().unwrap();
        Vec::from_iter(log_notes::of(&page, &Emphasis::of(&page)).iter().map(|note| note.describe()))
    };
    assert_eq!(list_notes("09-election-restriction", "without-the-rule"), [""; 0]);
    assert_eq!(list_notes("01-one-server", "a-second-server"), ["Ann got OK", "Bob got OK"]);
}

#[test]
fn beside_an_open_question_the_logs_have_no_earlier_answer() {
    for (step, expected) in [("two-and-three", vec![]), ("the-other-side", vec!["Ann waits"])] {
        let mut model = present_step("07-partitions", step);
        learn(&mut model, LessonAction::Skip);
        let page = model.run_page();
        let notes = log_notes::of(&page, &Emphasis::of(&page));
        assert_eq!(Vec::from_iter(notes.iter().map(|note| note.describe())), expected, "{step}");
    }
}

#[test]
fn a_remark_in_brackets_goes_to_the_footer() {
    let mut model = present_step("07-partitions", "only-one-of-them-can-do-anything");
    update(&mut model, Action::GoToStop(Direction::Onward));
    learn(&mut model, LessonAction::Skip);
    let (sentences, remark) = split_conclusion(model.open_lesson()).unwrap();
    assert!(sentences.ends_with("at the same place."), "{sentences}");
    assert!(remark.unwrap().starts_with("The old one"));
}
