//! Tests the review of missed questions and the daily challenge.

use std::collections::BTreeSet;

use super::*;
use crate::features::be_a_server::state::PracticeAction;
use crate::features::guide::stops;
use crate::features::lessons::data;
use crate::features::lessons::progress::FILE_HEADER;
use crate::features::lessons::renaming::rename_servers;
use crate::long_runs::sized;
use crate::model::action::Action;
use crate::model::input::Input;
use crate::model::layout::LibraryTab;
use crate::page_fixture;

fn visit(progress: String, day: u32) -> Model {
    let mut model = page_fixture::in_new_tab(StartupInput { progress, ..StartupInput::default() });
    learn(&mut model, Input::Today(day));
    model
}

fn press(model: &mut Model, id: u16) {
    update(model, Action::Select(Some(Selection::Server(ServerId(id)))));
    watch(model);
}

#[test]
fn a_missed_question_returns_with_other_names_until_it_is_answered_correctly() {
    let mut first = open(Link::lesson("03-split-votes", Some("question-2")));
    press(&mut first, 1);
    learn(&mut first, Input::Today(1));
    assert!(first.visitor.course.review_state().review.is_none(), "not in the same visit");

    let mut second = visit(first.visitor.course.progress().write(), 1);
    learn(&mut second, LessonAction::OpenReview);
    assert!(second.open_lesson().step().unwrap().html.contains("S4 voted for S3"));
    press(&mut second, 3); // The first visit's wrong answer, under its new name.
    learn(&mut second, LessonAction::Again);
    press(&mut second, 2); // Right, but only at the second attempt.

    let mut third = visit(second.visitor.course.progress().write(), 2);
    learn(&mut third, LessonAction::OpenReview);
    assert!(third.open_lesson().is_asking());
    press(&mut third, 3);
    assert!(visit(third.visitor.course.progress().write(), 3).visitor.course.review_state().review.is_none());

    let step = third.open_lesson().at().step;
    learn(&mut third, LessonAction::Step(step));
    assert!(
        third.open_lesson().step().unwrap().html.contains("S2 voted for S1"),
        "the lesson keeps its names"
    );
}

#[test]
fn all_missed_questions_are_listed_and_asked_in_the_order_of_the_course() {
    let lines = [
        "03-split-votes question-2",
        "02-leader-election question-1",
        "02-leader-election why-a-majority",
        "gone a",
    ];
    let progress = format!("{FILE_HEADER}\n{}", lines.map(|step| format!("step {step} wrong\n")).concat());
    let mut model = page_fixture::in_new_tab(StartupInput { progress, ..StartupInput::default() });
    update(&mut model, PracticeAction::LoadMissed);
    serve_requested_files(&mut model);
    let first = model.visitor.course.list_missed()[0].ask_again();
    update(&mut model, Action::Practice(first));
    let mut asked = Vec::new();
    while model.page().is_asking() {
        asked.push(model.open_lesson().step().unwrap().id.clone());
        if asked.len() == 3 {
            press(&mut model, 1); // Right, under the names that a review has while the date is unknown.
        }
        let next =
            stops::lesson::of(model.open_lesson(), &model.visitor.course, false, false).next.msg.unwrap();
        update(&mut model, next);
    }
    assert_eq!(asked, ["why-a-majority", "question-1", "question-2"]);
    assert_eq!(
        (model.place.screen.library_tab(), model.visitor.course.list_missed().len()),
        (Some(LibraryTab::Practice), 2)
    );
}

/// Returns the address of the step that *Continue the course* opens in a later visit.
fn continuation(progress: String) -> String {
    let model = visit(progress, 1);
    let index = data::index(&files()["index.json"]).unwrap();
    let (lesson, step) = index.step_to_continue(model.visitor.course.progress()).unwrap();
    format!("{} {step}", lesson.id)
}

#[test]
fn the_course_continues_at_the_step_that_was_left() {
    let mut model = lesson("nobody-leads-yet");
    for (step, id) in [(2, "why-a-majority"), (1, "a-candidate-asks-for-votes")] {
        update(&mut model, LessonAction::Step(step));
        let saved = model.effects.iter().rev().find_map(|effect| {
            if let Effect::Learn(LessonEffect::SaveProgress(saved)) = effect {
                Some(saved.1.clone())
            } else {
                None
            }
        });
        assert_eq!(continuation(saved.unwrap()), format!("02-leader-election {id}"));
    }

    let mut later =
        visit(model.visitor.course.progress().write() + "step 03-split-votes question-2 wrong\n", 1);
    learn(&mut later, LessonAction::OpenReview);
    assert!(later.open_lesson().is_asking());
    let after_review = continuation(later.visitor.course.progress().write());
    assert_eq!(after_review, "02-leader-election a-candidate-asks-for-votes");
}

#[test]
fn the_course_continues_after_a_solved_lesson_and_from_older_progress() {
    let index = data::index(&files()["index.json"]).unwrap();
    let name = |lesson: usize, step: usize| {
        format!("{} {}", index.lessons[lesson].id, index.lessons[lesson].steps[step])
    };
    let last = name(1, index.lessons[1].steps.len() - 1);
    for (lines, expected) in [
        (String::new(), name(0, 0)),
        (format!("step {last} seen\nleft {last}"), last.clone()),
        (format!("step {last} right\nleft {last}"), name(2, 0)),
        (format!("step {} seen\nstep {} seen", name(0, 0), name(0, 1)), name(0, 1)),
        (format!("step {} right\nleft gone a", name(0, 0)), name(0, 1)),
    ] {
        assert_eq!(continuation(format!("{FILE_HEADER}\n{lines}")), expected, "{lines}");
    }
}

#[test]
fn questions_that_no_longer_exist_are_passed_over() {
    let steps =
        ["02-leader-election why-a-majority", "02-leader-election make-one-lead", "gone a", "../up a"];
    let progress =
        steps.iter().fold(format!("{FILE_HEADER}\n"), |text, step| text + &format!("step {step} wrong\n"));
    for day in 0..3 {
        let model = visit(progress.clone(), day);
        assert_eq!(model.visitor.course.progress().missed().count(), 3);
        assert_eq!(model.visitor.course.review_state().review.as_ref().map(|review| review.step), Some(2));
    }
}

#[test]
fn a_question_whose_reason_names_a_range_of_servers_keeps_its_names() {
    let mut lesson = data::lesson(&files()["02-leader-election.json"]).unwrap();
    for (why, is_renamed) in
        [("S1 waits 150–300 ms.", true), ("S1–3 wait.", false), ("S1 to S3 wait.", false)]
    {
        let Part::Ask(ask) = &mut lesson.steps[0].part else { panic!() };
        ask.choices[1].why = Some(why.into());
        assert_eq!(rename_servers(&lesson, 0, 0).is_some(), is_renamed, "{why}");
    }
}

#[test]
fn renaming_keeps_the_right_answer_of_every_question() {
    let (mut all, mut renamed) = (0, 0);
    for lesson in files().values().filter_map(|text| data::lesson(text).ok()).step_by(sized(4, 1)) {
        for (step, original) in lesson.steps.iter().enumerate() {
            let Part::Ask(ask) = &original.part else { continue };
            all += 1;
            let Some(lesson) = rename_servers(&lesson, step, all) else { continue };
            renamed += 1;
            let mut model = page_fixture::open_lesson(Link::lesson("01-one-server", None));
            model.open_lesson_mut().set_lesson(lesson);
            [LessonAction::Step(step), LessonAction::Answer(None), LessonAction::Skip]
                .into_iter()
                .for_each(|next| learn(&mut model, next));
            let right = ask.choices.iter().map(|choice| choice.is_right).collect();
            assert_eq!(model.open_lesson().at().answer, AnswerState::Told(None, right), "{}", original.title);
        }
    }
    println!("{renamed} of {all} questions are renamed");
    assert!(renamed * 2 > all);
}

#[test]
fn the_daily_challenge_comes_from_the_finished_lessons() {
    let index = data::index(&files()["index.json"]).unwrap();
    assert_eq!(index.challenges.iter().find(|listed| listed.lesson.is_none()), None);
    let week = |finished: usize| -> Vec<String> {
        let lines = index.lessons[..finished].iter().map(|it| format!("step {} challenge seen\n", it.id));
        let progress = format!("{FILE_HEADER}\n{}", lines.collect::<String>());
        let of_day = |day| {
            let (fragment, progress) = ("#daily".into(), progress.clone());
            let mut model =
                page_fixture::in_new_tab(StartupInput { fragment, progress, ..StartupInput::default() });
            learn(&mut model, Input::Today(day));
            model.open_lesson().sheet().expect("it opens").challenge.id.clone()
        };
        (20_000..20_007).map(of_day).collect::<BTreeSet<_>>().into_iter().collect()
    };
    assert_eq!(week(0), ["outlive-two"]);
    assert_eq!(week(1), ["outlive-two", "stop-the-service"]);
    assert_eq!(week(2), ["everybody-wins", "vote-for-both"]);
    assert_eq!(week(index.lessons.len()).len(), 7);
}

#[test]
fn finishing_lessons_changes_the_daily_challenge_only_on_the_next_day() {
    let daily = |model: &Model| model.visitor.course.daily_challenge().unwrap().id.clone();
    let mut model = visit(String::new(), 20_000);
    for lesson in ["01-one-server", "02-leader-election"] {
        let finished = format!("{FILE_HEADER}\nstep {lesson} challenge seen\n");
        std::rc::Rc::make_mut(&mut model.visitor.course).own_progress_mut().take(&finished).unwrap();
        assert_eq!(daily(&model), "outlive-two");
    }
    learn(&mut model, Input::Today(20_001));
    assert!(["everybody-wins", "vote-for-both"].contains(&daily(&model).as_str()));
}
