//! Tests lessons in the page: questions, goals, restarting a step, and returning to a lesson after free play.

pub(crate) mod actions;
pub(crate) mod answers;
mod classroom;
mod controls;
mod counting;
mod dead_ends;
mod handout;
mod homework;
mod leaving;
pub(crate) mod navigation;
mod picture;
mod results;
mod review;
mod slide;

use std::collections::BTreeMap;
use std::sync::OnceLock;

use super::*;
use crate::features::lessons;
use crate::features::lessons::effects::LessonEffect;
use crate::features::lessons::link::Link;
use crate::features::lessons::place::{AnswerState, SolutionState};
use crate::features::lessons::progress::{Progress, StepOutcome};
use crate::features::lessons::state::LoadState;
use crate::lesson::course::{Course, Files};
use crate::lesson::data::{AnswerMethod, Part};
use crate::lesson::json;
use crate::long_runs;
use crate::model::action::{Action, PageAction, ToolAction};
use crate::page_fixture::{course, learn};
pub(crate) use crate::page_fixture::{files, open_lesson as open, serve_requested_files};
use crate::story::audit;
use crate::words::{self, Weight};

fn lesson(step: &str) -> Model {
    open(Link::lesson("02-leader-election", Some(step)))
}

/// Plays the step to its end, resuming after each note.
fn watch(model: &mut Model) {
    while lessons::show::is_under_way(model.run()) {
        model.run_mut().timeline.playback_mut().playing = true;
        play_until(model, |model| !model.run().timeline.playback().playing);
    }
}

fn enter_line(model: &mut Model, line: &str) {
    run_command_line(model, line);
    update(model, PageAction::Dismiss);
}

fn step_outcome(model: &Model, step: &str) -> Option<StepOutcome> {
    model.visitor.course.progress().of("02-leader-election", step)
}

#[test]
fn every_lesson_step_loads_and_its_run_decides_the_answer() {
    let LoadState::Here(index) = ({
        let mut model = new_model();
        learn(&mut model, LessonAction::Show);
        model.visitor.course.index().clone()
    }) else {
        panic!("the list did not come")
    };
    let mut asked = 0;
    for listed in index.lessons.iter().step_by(long_runs::sized(5, 1)) {
        let mut model = open(Link::lesson(&listed.id, None));
        for step in 0..listed.steps.len() {
            learn(&mut model, LessonAction::Step(step));
            learn(&mut model, LessonAction::Skip);
            let context = format!("{}, step {}: {:?}", listed.id, step + 1, model.open_lesson().error());
            assert!(model.open_lesson().error().is_none() && model.open_lesson().at().shown, "{context}");
            let notes = model.open_lesson().step().is_some_and(|step| step.show.contains("note \""));
            assert_eq!(
                model.open_lesson().at().remark.is_some(),
                notes,
                "{context}: {:?}",
                model.open_lesson().at().remark
            );
            match model.open_lesson().step().map(|step| step.part.clone()) {
                Some(Part::Ask(ask)) => {
                    learn(&mut model, LessonAction::Answer(None));
                    learn(&mut model, LessonAction::Skip);
                    let AnswerState::Told(None, happened) = &model.open_lesson().at().answer else {
                        panic!("{context}")
                    };
                    assert_eq!(happened.iter().filter(|happened| **happened).count(), 1, "{context}");
                    assert_eq!(happened.len(), ask.choices.len());
                    asked += 1;
                }
                Some(Part::Do(_) | Part::Challenge(_)) => assert_solution_reaches_goal(&mut model, &context),
                _ => {}
            }
            assert_eq!(audit::check_pictures(model.run().timeline.player()), Ok(()), "{context}");
        }
    }
    assert!(asked >= long_runs::sized(10, 60), "{asked} questions");
}

fn assert_solution_reaches_goal(model: &mut Model, context: &str) {
    assert_eq!(model.open_lesson().at().reached, None, "{context}");
    learn(model, LessonAction::Solution);
    learn(model, LessonAction::Solution);
    learn(model, LessonAction::Skip);
    assert!(
        matches!(model.open_lesson().at().reached, Some(Ok((_, None)))),
        "{context}: {:?}",
        model.open_lesson().at()
    );
    assert_eq!(model.open_lesson().at().solution, SolutionState::Played);
}

#[test]
fn a_step_pauses_for_its_question_and_then_reveals_the_answer() {
    let mut model = lesson("nobody-leads-yet");
    assert!(model.run().timeline.playback().playing, "what a step shows is played");
    watch(&mut model);
    assert_eq!(model.run().timeline.now(), Time(100_000));
    assert!(!model.run().timeline.playback().playing && model.open_lesson().at().shown);
    learn(&mut model, LessonAction::Answer(Some(1)));
    assert_eq!(model.open_lesson().at().answer, AnswerState::Given(Some(1)));
    watch(&mut model);
    assert_eq!(model.open_lesson().at().answer, AnswerState::Told(Some(1), vec![true, false, false]));
    assert_eq!(model.open_lesson().at().remark.as_deref(), Some("S3's timer ran out first"));
    assert_eq!(step_outcome(&model, "nobody-leads-yet"), Some(StepOutcome::Wrong));
    learn(&mut model, LessonAction::Answer(Some(0)));
    assert_eq!(
        step_outcome(&model, "nobody-leads-yet"),
        Some(StepOutcome::Wrong),
        "the first prediction counts"
    );
}

#[test]
fn playback_is_neither_too_short_nor_too_long() {
    let (mut long, mut steps) = (0.0_f64, 0);
    for id in ["02-leader-election", "05-replication", "16-pre-vote"] {
        let mut model = open(Link::lesson(id, None));
        for step in 0..model.open_lesson().lesson().unwrap().steps.len() {
            learn(&mut model, LessonAction::Step(step));
            let mut wall = 0.0;
            while lessons::show::is_under_way(model.run()) {
                model.run_mut().timeline.playback_mut().playing = true;
                wall += play_until(&mut model, |model| !model.run().timeline.playback().playing);
            }
            long = long.max(wall);
            steps += 1;
        }
    }
    assert!(steps > 15 && long > 1_000_000.0 && long < 8_000_000.0, "{long} µs");
}

#[test]
fn the_caption_at_the_end_of_a_step_is_not_outdated() {
    let mut outdated = Vec::new();
    for lesson in ["03-split-votes", "06-committed", "07-partitions"] {
        let mut model = open(Link::lesson(lesson, None));
        for step in 0..model.open_lesson().lesson().unwrap().steps.len() - 1 {
            learn(&mut model, LessonAction::Step(step));
            watch(&mut model);
            learn(&mut model, LessonAction::Answer(None));
            watch(&mut model);
            let since = model
                .run()
                .timeline
                .player()
                .events()
                .iter()
                .filter(|event| Some(event.id) >= model.run().timeline.caption().event());
            let weights: Vec<Weight> = since.map(words::weight).collect();
            if weights.iter().skip(1).any(|later| *later >= weights[0] && *later > Weight::Dull) {
                outdated.push(format!("{lesson} {step}: {}", model.run().timeline.caption().told.text));
            }
        }
    }
    assert_eq!(outdated, [""; 0]);
}

#[test]
fn a_note_is_a_cue_at_which_playing_stops() {
    let mut model = open(Link::lesson("05-replication", Some("the-check")));
    play_until(&mut model, |model| !model.run().timeline.playback().playing);
    assert!(model.open_lesson().at().remark.as_deref().is_some_and(|remark| remark.contains("S3 has two")));
}

#[test]
fn reading_and_writing_a_rendered_file_changes_nothing() {
    use crate::features::lessons::data;
    let index = data::index(&files()["index.json"]).unwrap();
    for listed in &index.lessons {
        let text = &files()[&format!("{}.json", listed.id)];
        assert_eq!(serde_json::json!(data::lesson(text).unwrap()).to_string(), *text);
    }
    for listed in &index.challenges {
        let text = &files()[&format!("challenge-{}.json", listed.id)];
        assert_eq!(serde_json::json!(data::sheet(text).unwrap()).to_string(), *text);
    }
}

#[test]
fn only_the_switch_and_a_lesson_choose_the_words() {
    use crate::model::panes::Pane;
    let switch = || PageAction::SwitchWords;
    let mut model = new_model();
    for has_paper_words in [false, true] {
        for msg in [
            Action::Tool(ToolAction::Toggle(Pane::Console)),
            Action::Tool(ToolAction::Toggle(Pane::History)),
            Action::Page(PageAction::Present),
        ] {
            update(&mut model, msg);
            assert_eq!(model.page().has_paper_words(), has_paper_words);
        }
        update(&mut model, switch());
    }
    assert!(!open(Link::lesson("01-one-server", None)).page().has_paper_words());
    let mut model = open(Link::lesson("10-figure-8", None));
    assert!(model.page().has_paper_words());
    update(&mut model, switch());
    assert!(!model.page().has_paper_words());
}
