//! Tests actions in a step: reaching goals, taking over runs and solving challenges.

use super::*;
use crate::lesson::code::Code;
use crate::model::action::ToolAction;

#[test]
fn doing_the_task_reaches_the_goal() {
    let mut model = lesson("make-one-lead");
    learn(&mut model, LessonAction::Skip);
    assert_eq!(model.open_lesson().at().reached, None);
    enter_line(&mut model, "timeout S4");
    assert_eq!(model.open_lesson().at().actions, 1);
    assert!(!model.page().is_away(), "this is what the step asks for");
    enter_line(&mut model, "run until leader S4");
    assert!(matches!(model.open_lesson().at().reached, Some(Ok((grade, None))) if grade.actions == 1));
    assert_eq!(step_outcome(&model, "make-one-lead"), Some(StepOutcome::Right));
    assert!(!model.run().timeline.playback().playing, "play stops where the goal is reached");
}

#[test]
fn the_next_step_continues_from_the_solution() {
    let mut straight = lesson("what-became-of-s1");
    learn(&mut straight, LessonAction::Skip);
    let mut model = lesson("make-one-lead");
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "kill S2");
    learn(&mut model, LessonAction::Next);
    learn(&mut model, LessonAction::Skip);
    assert_eq!(model.run().timeline.now(), straight.run().timeline.now());
    assert_eq!(model.run().timeline.player().recording(), straight.run().timeline.player().recording());
    learn(&mut model, LessonAction::Back);
    assert_eq!(model.open_lesson().at().step, 3);
    learn(&mut model, LessonAction::Skip);
    assert!(model.run().timeline.frame().cluster.machines.values().all(|machine| machine.host.is_some()));
}

#[test]
fn acting_outside_a_task_takes_over_the_run_until_the_learner_returns() {
    let mut model = lesson("a-candidate-asks-for-votes");
    learn(&mut model, LessonAction::Skip);
    let there = model.run().timeline.now();
    enter_line(&mut model, "kill S1");
    assert!(model.page().is_away());
    assert_eq!(model.run().name, "Leader election, step 2");
    assert!(model.effects.contains(&Effect::SaveRun), "the run is the reader's own, and is kept");
    learn(&mut model, LessonAction::ComeBack);
    assert!(!model.page().is_away() && model.open_lesson().at().shown);
    assert_eq!(model.run().timeline.now(), there);
    assert!(model.run().timeline.frame().cluster.machines.values().all(|machine| machine.host.is_some()));
    learn(&mut model, LessonAction::TakeOver);
    assert!(model.page().is_away() && model.run().timeline.now() == there);
}

#[test]
fn a_solved_challenge_gives_a_code_that_can_be_verified() {
    let mut model = open(Link::challenge("elect-s3"));
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "set loss=20%");
    assert!(
        console_lines(&model).iter().any(|line| line.contains("is to be solved without that action")),
        "{:?}",
        console_lines(&model)
    );
    enter_line(&mut model, "timeout S3");
    play_until(&mut model, |model| model.open_lesson().at().reached.is_some());
    let Some(Ok((grade, Some(code)))) = &model.open_lesson().at().reached else {
        panic!("{:?}", model.open_lesson().at())
    };
    assert_eq!(grade.actions, 1);
    let code = Code::read(code).unwrap();
    let challenge = &model.open_lesson().sheet().unwrap().challenge;
    assert!(code.is_for(challenge));
    assert_eq!(challenge.grade(&code.acts, code.end).map(|grade| grade.actions), Ok(1));
    assert!(model.visitor.course.progress().solution("elect-s3").is_some());
}

#[test]
fn too_many_actions_fail_a_goal_until_the_past_is_changed() {
    let mut model = open(Link::challenge("break-the-restriction"));
    learn(&mut model, LessonAction::Skip);
    for _ in 0..6 {
        enter_line(&mut model, "heal");
    }
    let solution = model.open_lesson().sheet().unwrap().task.solution.clone();
    solution.lines().for_each(|line| enter_line(&mut model, line));
    learn(&mut model, LessonAction::Skip);
    assert!(
        matches!(&model.open_lesson().at().reached, Some(Err(why)) if why.contains("are allowed")),
        "{:?}",
        model.open_lesson().at()
    );
    learn(&mut model, LessonAction::Again);
    learn(&mut model, LessonAction::Skip);
    solution.lines().for_each(|line| enter_line(&mut model, line));
    learn(&mut model, LessonAction::Skip);
    assert!(matches!(model.open_lesson().at().reached, Some(Ok(_))), "{:?}", model.open_lesson().at());
}

#[test]
fn a_solved_task_leaves_a_tool_with_fields_open() {
    let mut model = lesson("make-one-lead");
    enter_line(&mut model, "timeout S4");
    update(&mut model, ToolAction::Open(Tool::Events));
    update(&mut model, LessonAction::Skip);
    assert_eq!(
        (model.open_lesson().at().reached.is_some(), model.place.screen.tool()),
        (true, Some(Tool::Events))
    );
}

#[test]
fn a_solved_task_closes_the_tool() {
    let mut model = lesson("make-one-lead");
    update(&mut model, ToolAction::Open(Tool::Inside));
    assert_eq!(model.place.screen.tool(), Some(Tool::Inside));
    enter_line(&mut model, "timeout S4");
    update(&mut model, LessonAction::Skip);
    assert!(model.shows_only_course());
}

#[test]
fn a_challenge_refuses_the_leader_wherever_it_refuses_that_server() {
    let mut model = open(Link::challenge("needs-a-snapshot"));
    learn(&mut model, LessonAction::Skip);
    for line in ["timeout S3", "settle", "beat S3", "settle"] {
        enter_line(&mut model, line);
    }
    assert_eq!(model.run().timeline.frame().cluster.leader(), Some(ServerId(3)));
    enter_line(&mut model, "snapshot leader");
    assert_eq!(model.open_lesson().at().actions, 4);
}

#[test]
fn changing_the_run_of_a_solved_task_begins_a_what_if() {
    let mut model = open(Link::lesson("07-partitions", Some("only-one-of-them-can-do-anything")));
    for line in ["SET x C", "GET x"] {
        enter_line(&mut model, line);
        watch(&mut model);
        assert!(model.open_lesson().is_solved() && !model.page().is_away(), "{line}");
    }
    let solved = statements(&model);
    enter_line(&mut model, "heal");
    assert!(model.page().is_away());
    learn(&mut model, LessonAction::ComeBack);
    assert!(model.open_lesson().is_solved() && !model.page().is_away());
    assert_eq!(statements(&model), solved);
}

#[test]
fn a_task_shows_what_became_of_an_unanswered_request_only_if_its_goal_is_about_that() {
    let model = open(Link::lesson("07-partitions", Some("only-one-of-them-can-do-anything")));
    assert!(model.open_lesson().hides_fates());
    let mut model = open(Link::lesson("12-clients", None));
    let steps = &model.open_lesson().lesson().unwrap().steps;
    let waits = |part: &Part| matches!(part, Part::Do(task) if task.solution.contains("c1 fate"));
    let step = steps.iter().position(|step| waits(&step.part)).unwrap();
    learn(&mut model, LessonAction::Step(step));
    assert!(!model.open_lesson().hides_fates());
}
