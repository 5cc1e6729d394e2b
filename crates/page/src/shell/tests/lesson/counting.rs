//! Tests when a lesson counts, and how it gets into a hand-in and the marks.

use std::rc::Rc;

use super::*;
use crate::features::commands::action::Command;
use crate::features::guide::stops;
use crate::features::lessons::course::Achievement;
use crate::features::lessons::homework::{count_solved, list_statuses, make_hand_in};
use crate::features::lessons::remaining::{self, Remaining};
use crate::features::lessons::state::HandInAction;
use crate::features::result_codes::state::MarksAction;
use crate::lesson::checklist::Checklist;
use crate::lesson::data::StepSummary;
use crate::lesson::homework::Item;
use crate::lesson::marks::Mark;
use crate::model::action::{SeekAction, TimeAction};
use crate::model::input::Input;

const LESSON: &str = "02-leader-election";
const LINK: &str = "#homework=lesson:02-leader-election,two-leaders";
const STEPS: usize = 8;
/// The position of the step *Make one lead*.
const TASK: usize = 3;

fn open_homework() -> Model {
    let mut model = open_address(LINK);
    serve_requested_files(&mut model);
    model
}

fn list_missing(model: &Model) -> Vec<&str> {
    model.visitor.course.list_missing(LESSON).iter().map(|step| step.id.as_str()).collect()
}

fn counts(model: &Model) -> bool {
    model.visitor.course.is_solved(&Item::Lesson(LESSON.into()))
}

/// Answers the open question rightly or wrongly, or solves the open task.
fn answer(model: &mut Model, is_right: bool) {
    learn(model, LessonAction::Skip);
    match &model.open_lesson().step().unwrap().part {
        Part::Ask(ask) => {
            let choice = ask.choices.iter().position(|choice| choice.is_right == is_right);
            learn(model, LessonAction::Answer(choice));
        }
        Part::Do(_) => enter_line(model, "timeout S4"),
        Part::Challenge(_) => {
            ["timeout S1", "timeout S2"].into_iter().for_each(|line| enter_line(model, line))
        }
        Part::Read => {}
    }
    learn(model, LessonAction::Skip);
}

fn open_first_missing(model: &mut Model) {
    let Remaining::Steps(steps) = remaining::find(model.open_lesson(), &model.visitor.course) else {
        panic!("no missing step is offered")
    };
    let link = Link::lesson(LESSON, Some(&steps[0].id));
    learn(model, LessonAction::Open(link));
}

#[test]
fn nothing_counts_that_was_skipped_or_shown_even_if_it_is_repeated_at_once() {
    let mut model = open_homework();
    for step in 0..STEPS {
        learn(&mut model, LessonAction::Step(step));
        learn(&mut model, LessonAction::Skip);
        if model.open_lesson().is_asking() {
            learn(&mut model, LessonAction::Answer(None));
        } else {
            learn(&mut model, LessonAction::Solution);
            answer(&mut model, true);
            assert!(matches!(model.open_lesson().at().reached, Some(Ok((_, None)))), "step {step}");
            learn(&mut model, LessonAction::Solution);
        }
        learn(&mut model, LessonAction::Again);
        answer(&mut model, true);
        assert_ne!(remaining::find(model.open_lesson(), &model.visitor.course), Remaining::Nothing);
    }
    // Going back brings neither a copied answer nor a copied solution to count.
    for step in [0, TASK, STEPS - 1] {
        learn(&mut model, LessonAction::Step(step));
        learn(&mut model, LessonAction::Skip);
    }
    assert_eq!((list_missing(&model).len(), counts(&model)), (STEPS, false));
}

#[test]
fn nothing_moves_time_past_an_open_question() {
    let moves: [Action; 6] = [
        TimeAction::PlayOrPause.into(),
        SeekAction::Step(Direction::Onward).into(),
        SeekAction::GoToTurningPoint(Direction::Onward).into(),
        SeekAction::ToTime(Time(60_000_000)).into(),
        Command::Typed("run 60s".into()).into(),
        Command::Typed("step 3".into()).into(),
    ];
    // The second step's clock is off.
    for (id, step) in [(LESSON, "nobody-leads-yet"), ("09-election-restriction", "question-2")] {
        let mut model = open(Link::lesson(id, Some(step)));
        learn(&mut model, LessonAction::Skip);
        let locate = |model: &Model| {
            let timeline = &model.run().timeline;
            (timeline.player().time_and_event_count(), timeline.latest(), timeline.playback().playing)
        };
        let question = locate(&model);
        for action in &moves {
            update(&mut model, action.clone());
            for _ in 0..100 {
                update(&mut model, Msg::Frame(50_000.0));
            }
            assert_eq!(locate(&model), question, "{step}: {action:?}");
            let caption = &model.run().timeline.caption().told.text;
            assert_eq!(caption, "Time stands still until the question is answered.", "{step}: {action:?}");
        }
        answer(&mut model, true);
        assert!(model.visitor.course.progress().is_right(id, step), "{step}");
    }
}

#[test]
fn an_answer_counts_after_a_what_if_only_if_that_has_shown_nothing() {
    for (line, expected) in [("help", StepOutcome::Right), ("run 1s", StepOutcome::Seen)] {
        let mut model = lesson("nobody-leads-yet");
        learn(&mut model, LessonAction::Skip);
        learn(&mut model, LessonAction::TakeOver);
        enter_line(&mut model, line);
        learn(&mut model, LessonAction::ComeBack);
        answer(&mut model, true);
        assert_eq!(step_outcome(&model, "nobody-leads-yet"), Some(expected), "{line}");
    }
}

#[test]
fn a_copied_answer_does_not_count_after_a_reload() {
    let mut model = lesson("nobody-leads-yet");
    for is_right in [false, true] {
        learn(&mut model, LessonAction::Again);
        answer(&mut model, is_right);
    }
    let bookmark = lessons::bookmark::write(model.open_lesson(), model.run());
    let mut reloaded = lesson("nobody-leads-yet");
    reloaded.with_lesson(|lesson, run, cx| lessons::bookmark::restore(lesson, run, cx, &bookmark));
    learn(&mut reloaded, LessonAction::Skip);
    assert!(matches!(reloaded.open_lesson().at().answer, AnswerState::Told(Some(0), _)));
    assert_eq!(list_missing(&reloaded).len(), STEPS);
}

#[test]
fn a_missed_question_is_put_right_at_the_end_and_the_lesson_gets_its_mark() {
    let mut model = open_homework();
    for step in 0..STEPS {
        assert_eq!(model.open_lesson().at().step, step);
        answer(&mut model, step != 1);
        if step + 1 < STEPS {
            learn(&mut model, LessonAction::Next);
        }
    }
    assert_eq!((list_missing(&model), counts(&model)), (vec!["a-candidate-asks-for-votes"], false));
    open_first_missing(&mut model);
    assert!(model.open_lesson().is_asking() && model.open_lesson().homework_position() == Some(0));
    answer(&mut model, true);
    assert_eq!(count_solved(model.open_lesson().homework(), &model.visitor.course), 1);
    assert_eq!(model.visitor.course.progress().missed().count(), 0);

    learn(&mut model, LessonAction::Step(STEPS - 1));
    let next = stops::lesson::of(model.open_lesson(), &model.visitor.course, false, false).next;
    assert_eq!(next.label, "Next challenge");
    learn(&mut model, next.msg.unwrap());
    assert_eq!(*model.open_lesson().link(), Link::challenge("two-leaders"));

    let student = lessons::student::Student { browser_mark: 1, identities: BTreeMap::new() };
    lessons::course::students::receive(&mut model.visitor.course, student);
    learn(&mut model, HandInAction::SetIdentity("Ann".into()));
    let hand_in = make_hand_in(model.open_lesson().homework(), &model.visitor.course).unwrap().print();
    let mut teacher = new_model();
    learn(&mut teacher, MarksAction::Show(Some(hand_in)));
    learn(&mut teacher, Input::JudgeNext);
    let marks = teacher.visitor.marking.results().unwrap().marks.clone().unwrap().unwrap();
    assert_eq!(marks.rows[0].marks, [Mark::Finished, Mark::Missing]);
    assert_eq!(marks.rows[0].remarks, "");
}

#[test]
fn only_the_last_step_lists_the_missing_ones() {
    let mut model = lesson("nobody-leads-yet");
    (0..STEPS).for_each(|step| learn(&mut model, LessonAction::Step(step)));
    for (step, expected) in [(0, None), (STEPS - 1, Some(STEPS - 2))] {
        learn(&mut model, LessonAction::Step(step));
        answer(&mut model, true);
        let listed = match remaining::find(model.open_lesson(), &model.visitor.course) {
            Remaining::Steps(steps) => Some(steps.len()),
            Remaining::Nothing | Remaining::ThisStep => None,
        };
        assert_eq!(listed, expected);
    }
}

#[test]
fn going_back_to_an_answered_question_shows_its_answer() {
    let mut model = lesson("nobody-leads-yet");
    answer(&mut model, false);
    let given = model.open_lesson().at().answer.clone();
    learn(&mut model, LessonAction::Next);
    learn(&mut model, LessonAction::Back);
    assert!(matches!(given, AnswerState::Told(Some(_), _)));
    assert_eq!(model.open_lesson().at().answer, given);
    learn(&mut model, LessonAction::Next);
    assert!(model.open_lesson().is_asking(), "this one was skipped");
}

#[test]
fn solved_items_come_back_from_their_codes_or_their_names() {
    let challenge_code = include_str!("../../../../../../tests/specimens/codes.txt")
        .lines()
        .find(|code| code.starts_with("two-leaders."));
    let lesson_code = open_homework().visitor.course.find_checklist(LESSON).unwrap().make_code();
    let whole = [Some(lesson_code.clone()), challenge_code.map(String::from)];
    let derived = [Some(lesson_code), None];
    let damaged = whole.clone().map(|code| code.map(|code| code + "x"));
    for (given, expected) in [(&whole, &whole), (&[None, None], &derived), (&damaged, &derived)] {
        let mut model = open_homework();
        let homework = model.open_lesson().homework().clone();
        let course = Rc::make_mut(&mut model.visitor.course);
        for (item, code) in homework.items.iter().cloned().zip(given.clone()) {
            course.record(Achievement::Restored { item, code });
        }
        assert_eq!(count_solved(&homework, course), 2);
        assert_eq!(Vec::from_iter(list_statuses(&homework, course).into_iter().map(|it| it.code)), expected);
        assert_eq!(Progress::read(&course.progress().write()), *course.progress());
    }
}

#[test]
fn old_progress_counts_by_its_answers_and_a_finished_lesson_survives_an_edit() {
    let step =
        |id: &str, is_reading| StepSummary { id: id.into(), title: id.into(), is_reading, challenge: None };
    let list = |steps| Checklist { id: "a".into(), title: String::new(), steps };
    let read = |lines: &str| Progress::read(&format!("{}\n{lines}", lessons::progress::FILE_HEADER));
    let questions = list(vec![step("one", false), step("two", false)]);
    let skipped = read("step a one seen\nstep a two wrong\n");
    assert_eq!(skipped.list_missing(&questions).len(), 2);
    let texts = list(vec![step("one", true), step("three", true)]);
    assert_eq!(skipped.list_missing(&texts), [&texts.steps[1]], "a text only has to be opened");

    let mut honest = read("step a one right\nstep a two wrong\nreviewed a two\n");
    let edited = list(vec![step("one", false), step("new", false)]);
    assert_eq!(honest.list_missing(&edited).len(), 1);
    honest.finish_lessons(&[questions]);
    assert!(Progress::read(&honest.write()).list_missing(&edited).is_empty());
}
