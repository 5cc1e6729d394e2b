//! Tests presented steps.

use super::*;
use crate::features::inside::state::InsideAction;
use crate::features::lessons::presenter::SpeakerNotes;
use crate::features::lessons::{notes_keys, slide};
use crate::model::action::{Action, PageAction, RingAction};
use crate::model::layout::Tool;
use crate::model::press::{Focus, KeyPress};
use crate::recording::link::locks::Lock;

fn present(link: Link) -> Model {
    let mut model = new_model();
    learn(&mut model, LessonAction::Open(link));
    learn(&mut model, LessonAction::Skip);
    update(&mut model, PageAction::Present);
    model
}

#[test]
fn an_action_that_is_no_attempt_at_the_task_is_a_what_if() {
    let mut model = present(Link::lesson("05-replication", Some("on-its-way")));
    enter_line(&mut model, "kill S1");
    assert!(model.page().is_away() && model.open_lesson().at().reached.is_none());
    assert_eq!(model.run().timeline.frame().cluster.leader(), None);
    assert_eq!(slide::name_what_if(model.open_lesson()).text(), "What if…? (doesn't count for the goal)");
    learn(&mut model, LessonAction::ComeBack);
    assert!(!model.page().is_away() && model.run().timeline.frame().cluster.leader().is_some());

    let mut model = present(Link::challenge("elect-s3"));
    enter_line(&mut model, "timeout S3");
    assert_eq!((model.page().is_away(), model.open_lesson().at().actions), (false, 1));
}

#[test]
fn a_what_if_goes_on_with_the_writes_that_the_question_announced() {
    let mut model = present(Link::lesson("01-one-server", Some("more-than-half")));
    enter_line(&mut model, "kill S2");
    for _ in 0..4 {
        learn(&mut model, Action::GoToStop(crate::base::direction::Direction::Onward));
        learn(&mut model, LessonAction::Skip);
    }
    let acts = &model.run().timeline.player().recording().acts;
    let lines = Vec::from_iter(acts.iter().map(|act| act.statement.to_string()));
    let own = lines.rsplit(|line| line == "kill S2").next().unwrap();
    assert!(model.page().is_away(), "{lines:?}");
    assert!(matches!(own, [ann, bob] if ann.contains("x Ann") && bob.contains("x Bob")), "{own:?}");
}

#[test]
fn the_clicker_says_that_the_solution_replaces_an_attempt() {
    let mut model = present(Link::lesson("01-one-server", None));
    enter_line(&mut model, "SET x 5");
    learn(&mut model, LessonAction::Skip);
    learn(&mut model, LessonAction::Next);
    assert_eq!(model.place.screen.notice.as_ref().unwrap().text, "The task begins again.");
}

#[test]
fn the_clicker_plays_an_attempt_before_the_solution() {
    for (crash, solution) in [("kill S1 S4 S5", SolutionState::Closed), ("kill S4", SolutionState::Played)] {
        let mut model = present(Link::challenge("stop-the-service"));
        model.run_mut().timeline.playback_mut().pause(crate::timeline::playback::Pause::Chosen);
        enter_line(&mut model, crash);
        enter_line(&mut model, "SET x 2");
        let attempt = statements(&model);
        let press_next = |model: &mut Model| {
            learn(model, Action::GoToStop(Direction::Onward));
            learn(model, LessonAction::Skip);
        };
        press_next(&mut model);
        assert_eq!(statements(&model), attempt, "{crash}");
        if !model.open_lesson().is_solved() {
            press_next(&mut model);
        }
        assert_eq!((model.open_lesson().is_solved(), model.open_lesson().at().solution), (true, solution));
    }
}

#[test]
fn the_answers_of_a_class_are_not_the_lecturers() {
    let mut model = present(Link::lesson("01-one-server", Some("it-crashes")));
    learn(&mut model, LessonAction::Answer(Some(0)));
    learn(&mut model, LessonAction::Skip);
    assert_eq!(slide::true_choices(model.open_lesson()).len(), 1);
    assert_eq!(model.visitor.course.progress().of("01-one-server", "it-crashes"), Some(StepOutcome::Seen));
}

#[test]
fn the_clicker_stops_at_an_answers_reason_and_then_at_the_close_up() {
    let mut model = present(Link::lesson("13-reads", Some("whom-to-ask")));
    learn(&mut model, LessonAction::Next);
    learn(&mut model, LessonAction::Skip);
    let mut press = |direction| {
        update(&mut model, Action::GoToStop(direction));
        let lesson = model.open_lesson();
        (
            lesson.at().step,
            slide::true_choices(lesson).len(),
            slide::shows_reason(lesson),
            model.place.screen.tool(),
        )
    };
    assert_eq!(press(Direction::Onward), (0, 1, true, None));
    assert_eq!(press(Direction::Back), (0, 1, false, None));
    assert_eq!(press(Direction::Onward), (0, 1, true, None));
    assert_eq!(press(Direction::Onward), (0, 1, true, Some(Tool::Inside)));
    assert_eq!(press(Direction::Back), (0, 1, true, None));
    assert_eq!(press(Direction::Onward), (0, 1, true, Some(Tool::Inside)));
    assert_eq!(press(Direction::Onward), (1, 0, false, None));
}

/// Presents the step on ReadIndex, up to its close-up of S1.
fn present_close_up() -> Model {
    let mut model = present(Link::lesson("13-reads", Some("readindex")));
    learn(&mut model, LessonAction::Next);
    learn(&mut model, LessonAction::Skip);
    update(&mut model, Action::GoToStop(Direction::Onward));
    update(&mut model, Action::GoToStop(Direction::Onward));
    assert_eq!(model.run().inside.shown().map(|it| it.server.0), Some(1));
    model
}

#[test]
fn the_clicker_goes_on_when_nothing_is_left_to_guess() {
    let mut model = present_close_up();
    let step = model.open_lesson().at().step;
    update(&mut model, InsideAction::SwitchGuessing);
    update(&mut model, Action::GoToStop(Direction::Back));
    update(&mut model, Action::GoToStop(Direction::Onward));
    assert_eq!(
        (model.open_lesson().at().step, model.run().inside.uncovered()),
        (step, Some(0)),
        "the class guesses first"
    );
    let goes_on = (0..20).any(|_| {
        update(&mut model, Action::GoToStop(Direction::Onward));
        model.open_lesson().at().step == step + 1
    });
    assert!(goes_on);
}

#[test]
fn a_slide_has_its_own_close_up_again_after_a_what_if() {
    let describe = |model: &Model| {
        let shown = model.run().inside.shown().unwrap();
        (shown.server.0, shown.event.as_ref().map(|event| event.id))
    };
    let mut model = present_close_up();
    let before = describe(&model);
    enter_line(&mut model, "kill S1");
    update(&mut model, RingAction::SelectNth(1));
    assert_eq!(describe(&model).0, 2);
    learn(&mut model, LessonAction::ComeBack);
    assert_eq!(describe(&model), before);
}

#[test]
fn the_notes_window_has_prose_and_hints_and_its_key_projects_the_prose() {
    let mut model = present(Link::challenge("elect-s3"));
    let sheet = model.open_lesson().sheet().cloned().unwrap();
    let has_texts = |model: &Model| {
        [&sheet.html, &sheet.task.hints[0]].map(|it| SpeakerNotes::of(&model.page()).notes.contains(it))
    };
    assert_eq!(has_texts(&model), [true, true]);
    model.visitor.locks.toggle(Lock::Hints);
    assert_eq!(has_texts(&model), [true, false]);

    let press = KeyPress { key: "o".into(), shift: false, command: false, on: Focus::Page, letters: true };
    assert!(!slide::shows_prose(model.open_lesson()));
    update(&mut model, notes_keys::word_for_key(&press).and_then(notes_keys::message_for_word).unwrap());
    assert!(slide::shows_prose(model.open_lesson()));
}

#[test]
fn a_summary_beside_a_broken_guarantee_says_why_it_is_broken() {
    let explains_picture = |challenge| {
        let points = slide::list_summary(present(Link::challenge(challenge)).open_lesson());
        points.iter().any(|point| point.text().starts_with("The picture shows"))
    };
    assert!(explains_picture("break-the-restriction"));
    assert!(!explains_picture("two-leaders"));
}
