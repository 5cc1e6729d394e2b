//! Tests playback after a learner's action, animated manual deliveries, and answering questions in the ring.

use super::*;
use crate::features::commands::action::Command;
use crate::long_runs;
use crate::model::action::Action;
use crate::model::msg::Msg;
use crate::shell::update::{PageTurn, find_page_turn};

/// Runs frames until playback pauses, and returns the time that took.
fn watch_answer(model: &mut Model) -> f64 {
    assert!(model.run().timeline.playback().playing, "time runs by itself");
    play_until(model, |model| !model.run().timeline.playback().playing)
}

#[test]
fn a_request_is_answered_without_play() {
    let mut model = open(Link::lesson("01-one-server", Some("one-server-one-store")));
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "SET x 1");
    assert_eq!(model.open_lesson().at().reached, None);
    let wall = watch_answer(&mut model);
    assert!((300_000.0..8_000_000.0).contains(&wall), "{wall} µs");
    assert!(matches!(model.open_lesson().at().reached, Some(Ok(_))), "{:?}", model.open_lesson().at());
    assert!(model.open_lesson().task().unwrap().then.as_ref().unwrap().contains("S1 did what you asked"));
}

#[test]
fn playback_pauses_after_the_reply_even_if_the_goal_is_unmet() {
    let mut model = open(Link::lesson("01-one-server", Some("lose-one")));
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "GET x");
    watch_answer(&mut model);
    assert!(model.run().timeline.frame().cluster.clients.values().all(|client| client.open.is_none()));
    assert_eq!(model.open_lesson().at().reached, None);
    let leader = model.run().timeline.frame().cluster.leader().unwrap();
    enter_line(&mut model, &format!("kill {leader}"));
    watch_answer(&mut model);
    assert!(
        model.run().timeline.frame().cluster.leader().is_some_and(|next| next != leader),
        "another one leads"
    );
}

#[test]
fn an_action_during_playback_applies_at_the_displayed_time() {
    let mut model = lesson("make-one-lead");
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "timeout S4");
    let begin = model.run().timeline.now();
    update(&mut model, Msg::Frame(50_000.0));
    let there = model.run().timeline.now();
    enter_line(&mut model, "timeout S5");
    assert_eq!(model.run().timeline.now(), there, "nothing is skipped");
    assert!(there.0 < begin.0 + 10_000, "{there:?}");
    assert_eq!(model.place.screen.notice, None, "no other future was seen, so none is left behind");
    assert_eq!(model.open_lesson().at().actions, 2);
}

#[test]
fn a_manual_delivery_is_animated() {
    let mut model = lesson("why-a-majority");
    learn(&mut model, LessonAction::Skip);
    learn(&mut model, LessonAction::Answer(Some(0)));
    let mut shares = Vec::new();
    while model.run().timeline.playback().playing {
        update(&mut model, Msg::Frame(50_000.0));
        let travelling = model
            .run()
            .timeline
            .segment()
            .and_then(|segment| segment.travelling(model.run().timeline.player()));
        shares.extend(travelling.map(|(id, share)| {
            assert!(
                model.run().timeline.frame().cluster.network.in_flight.contains_key(&id),
                "it is on its way"
            );
            share
        }));
    }
    assert!(shares.len() > 8 && shares.is_sorted(), "{shares:?}");
    assert!(shares[0] < 0.2 && shares.last().is_some_and(|last| *last > 0.8), "{shares:?}");
}

#[test]
fn manual_deliveries_animate_in_turn_and_finish_before_the_next_line() {
    let mut model = open(Link::lesson("08-repairing-logs", Some("until-they-agree")));
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "settle");
    assert_eq!(model.open_lesson().at().reached, None, "the messages are still on their way");
    let wall = watch_answer(&mut model);
    assert!(wall > 1_000_000.0, "{wall} µs");
    assert!(matches!(model.open_lesson().at().reached, Some(Ok(_))), "{:?}", model.open_lesson().at());

    learn(&mut model, LessonAction::Again);
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "settle");
    enter_line(&mut model, "expect all log=1*3,4,4,5,5,6*3,8");
    assert!(list_errors(&model, 0).is_empty(), "{:?}", console_lines(&model));
}

#[test]
fn a_challenge_stays_paused_between_simultaneous_actions() {
    let mut model = open(Link::challenge("outlive-two"));
    learn(&mut model, LessonAction::Skip);
    enter_line(&mut model, "kill S1");
    assert!(!model.run().timeline.playback().playing);
    enter_line(&mut model, "kill S2");
    assert!(!model.run().timeline.playback().playing);
    enter_line(&mut model, "SET x 2");
    assert!(model.run().timeline.playback().playing);
}

#[test]
fn a_press_waits_only_for_text_that_can_be_read() {
    let presses = [
        Msg::from(Action::Select(Some(Selection::Server(ServerId(1))))),
        Action::GoToStop(Direction::Onward).into(),
    ];
    let turns = |model: &Model| presses.each_ref().map(|msg| find_page_turn(&model.page(), msg));
    let mut model = lesson("nobody-leads-yet");
    learn(&mut model, LessonAction::Skip);
    assert_eq!(turns(&model), [Some(PageTurn::ToQuestion), Some(PageTurn::ToEnd)]);
    update(&mut model, presses[0].clone());
    model.place.screen.is_blank = true;
    assert_eq!(turns(&model), [None, None]);
}

#[test]
fn a_server_pressed_in_the_ring_is_the_answer_and_a_double_click_does_not_crash_it() {
    let press = |model: &mut Model, id| update(model, Action::Select(Some(Selection::Server(ServerId(id)))));
    let mut model = lesson("nobody-leads-yet");
    learn(&mut model, LessonAction::Skip);
    press(&mut model, 1);
    press(&mut model, 1);
    update(&mut model, Command::Pressed(Statement::Kill(ServerId(1))));
    assert_eq!(model.open_lesson().at().answer, AnswerState::Given(Some(1)));
    assert!(!model.page().is_away());
    watch(&mut model);
    assert_eq!(model.open_lesson().at().answer, AnswerState::Told(Some(1), vec![true, false, false]));

    let mut model = lesson("nobody-leads-yet");
    learn(&mut model, LessonAction::Skip);
    press(&mut model, 5);
    assert!(model.page().is_asking());
    assert_eq!(
        model.run().timeline.caption().told.text,
        "S5 isn't one of the options. Choose one of the answers under the question."
    );
}

#[test]
fn a_typed_number_is_wrong_unless_it_matches_a_choice() {
    let question = |model: &Model| match model.open_lesson().step().map(|step| &step.part) {
        Some(Part::Ask(ask)) if ask.by == AnswerMethod::Number => Some(ask.clone()),
        _ => None,
    };
    let mut model = open(Link::lesson("14-snapshots", None));
    let steps = model.open_lesson().lesson().unwrap().steps.len();
    let ask = (0..steps).find_map(|step| {
        learn(&mut model, LessonAction::Step(step));
        question(&model)
    });
    let ask = ask.unwrap();
    let id = model.open_lesson().step().unwrap().id.clone();
    let step_outcome = |model: &Model| model.visitor.course.progress().of("14-snapshots", &id);

    learn(&mut model, LessonAction::Number("two".into()));
    assert_eq!(
        (&model.open_lesson().at().answer, step_outcome(&model)),
        (&AnswerState::Open, Some(StepOutcome::Seen))
    );
    learn(&mut model, LessonAction::Number("977".into()));
    watch(&mut model);
    let AnswerState::Told(None, happened) = model.open_lesson().at().answer.clone() else {
        panic!("{:?}", model.open_lesson().at())
    };
    assert_eq!(step_outcome(&model), Some(StepOutcome::Wrong));

    let right = happened.iter().position(|happened| *happened).unwrap();
    let number = ask.choices[right].number().unwrap();
    learn(&mut model, LessonAction::Again);
    learn(&mut model, LessonAction::Number(format!(" {number} ")));
    watch(&mut model);
    assert_eq!(model.open_lesson().at().answer, AnswerState::Told(Some(right), happened));
}

#[test]
fn requests_are_answered_after_taking_over_a_run() {
    let mut model = lesson("a-candidate-asks-for-votes");
    learn(&mut model, LessonAction::Skip);
    for line in ["SET x 1", "GET x"] {
        enter_line(&mut model, line);
        assert!(model.page().is_away());
        watch_answer(&mut model);
        assert!(model.run().timeline.frame().cluster.clients.values().all(|client| client.open.is_none()));
        assert_eq!(model.run().timeline.segment(), None);
    }
    assert_eq!(super::super::stage::replies(&model)[0], "GET x → 1");
}

#[test]
fn every_task_can_be_solved_without_pressing_play() {
    let mut model = new_model();
    learn(&mut model, LessonAction::Show);
    let LoadState::Here(index) = model.visitor.course.index().clone() else {
        panic!("the list did not come")
    };
    let mut tasks = 0;
    for listed in index.lessons.iter().step_by(long_runs::sized(5, 1)) {
        let mut model = open(Link::lesson(&listed.id, None));
        for step in 0..listed.steps.len() {
            learn(&mut model, LessonAction::Step(step));
            let Some(Part::Do(task)) = model.open_lesson().step().map(|step| step.part.clone()) else {
                continue;
            };
            let acts: Vec<&str> = task
                .solution
                .lines()
                .filter(|line| !line.starts_with("run") && !line.starts_with("expect"))
                .collect();
            learn(&mut model, LessonAction::Skip);
            if acts.is_empty() {
                learn(&mut model, LessonAction::Wait);
                watch_answer(&mut model);
            }
            for line in &acts {
                enter_line(&mut model, line);
                play_until(&mut model, |model| !model.run().timeline.playback().playing);
            }
            let context = format!("{}, {}: {acts:?}", listed.id, listed.steps[step]);
            assert!(
                matches!(model.open_lesson().at().reached, Some(Ok(_))),
                "{context}: {:?}",
                model.open_lesson().at()
            );
            tasks += 1;
        }
    }
    assert!(tasks > long_runs::sized(1, 15), "{tasks} tasks");
}

#[test]
fn picked_servers_are_right_only_if_they_are_exactly_the_answer() {
    for (presses, expected) in [
        (&[5, 2, 4, 2][..], StepOutcome::Right),
        (&[4], StepOutcome::Wrong),
        (&[3, 4, 5], StepOutcome::Wrong),
        (&[], StepOutcome::Wrong),
    ] {
        let mut model = lesson("question-1");
        for id in presses {
            update(&mut model, Action::Select(Some(Selection::Server(ServerId(*id)))));
        }
        assert!(model.page().is_asking());
        learn(&mut model, LessonAction::AnswerPicked);
        watch(&mut model);
        assert_eq!(step_outcome(&model, "question-1"), Some(expected), "{presses:?}");
    }
}

#[test]
fn a_dial_that_is_turned_too_little_leaves_its_goal_unmet() {
    let mut model = open(Link::lesson("03-split-votes", Some("turn-the-dial")));
    let dial = model.open_lesson().task().unwrap().dial.clone().unwrap();
    assert!(model.open_lesson().at().unmet_goals.is_empty(), "nothing was tried yet");
    enter_line(&mut model, &dial.line(&dial.values[1]));
    watch_answer(&mut model);
    assert_eq!(model.open_lesson().at().unmet_goals, [0]);
    enter_line(&mut model, &dial.line(dial.values.last().unwrap()));
    assert_eq!(model.open_lesson().at().unmet_goals, [0], "it stays while the next attempt plays");
    watch_answer(&mut model);
    assert!(matches!(model.open_lesson().at().reached, Some(Ok(_))), "{:?}", model.open_lesson().at());
}

#[test]
fn the_picture_matches_the_text_without_a_wait_for_the_setup() {
    let mut model = open(Link::lesson("01-one-server", Some("question-1")));
    assert_eq!(model.run().timeline.frame().cluster.leader(), Some(ServerId(1)));
    assert!(watch_answer(&mut model) < 1_000_000.0);
    assert_eq!(
        model.run().timeline.frame().cluster.machines.values().filter(|machine| machine.is_running()).count(),
        1
    );
}

#[test]
fn a_request_in_a_challenge_is_answered_even_if_it_comes_too_early() {
    let mut model = open(Link::challenge("stop-the-service"));
    enter_line(&mut model, "kill S1");
    enter_line(&mut model, "SET x 2");
    watch_answer(&mut model);
    assert!(model.run().timeline.frame().cluster.clients.values().all(|client| client.open.is_none()));
    assert_eq!(model.open_lesson().at().reached, None);
}

#[test]
fn only_the_servers_that_answer_a_question_are_its_options() {
    let list =
        |model: &Model| Vec::from_iter(lessons::answers::list_options(&model.page()).iter().map(|id| id.0));
    assert_eq!(list(&lesson("question-1")), [1, 2, 3, 4, 5]);
    let mut model = open(Link::lesson("03-split-votes", None));
    assert_eq!(list(&model), [1, 5]);
    learn(&mut model, LessonAction::Answer(None));
    assert_eq!(list(&model), [0; 0]);
}
