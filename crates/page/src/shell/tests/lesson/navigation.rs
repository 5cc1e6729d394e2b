//! Tests opening, navigating and leaving lessons.

use super::*;
use crate::features::runs::autosave::needs_saving;
use crate::model::action::{Action, OpenAction, PageAction};
use crate::model::msg::Msg;
use crate::model::reply::Reply;
use crate::page_fixture;

#[test]
fn leaving_a_lesson_restores_the_previous_run() {
    let (mut model, leader) = with_a_leader();
    enter_line(&mut model, &format!("kill {leader}"));
    let (name, now) = (model.run().name.clone(), model.run().timeline.now());
    model.effects.clear();
    update(&mut model, LessonAction::Open(Link::lesson("05-replication", None)));
    assert!(
        model
            .effects
            .iter()
            .any(|effect| matches!(effect, Effect::SaveClosedRun { name: kept, .. } if *kept == name))
    );
    serve_requested_files(&mut model);
    assert_ne!(model.run().name, name);
    assert!(!needs_saving(&model.page()), "a lesson's run is not kept as anybody's");
    learn(&mut model, LessonAction::Leave);
    assert_eq!((model.run().name.clone(), model.run().timeline.now()), (name, now));
    assert!(model.run().timeline.frame().cluster.machines[&leader].host.is_none());
}

#[test]
fn a_failed_load_can_be_retried() {
    let mut model = new_model();
    update(&mut model, LessonAction::Open(Link::lesson("05-replication", None)));
    let file = "05-replication".to_string();
    for text in [Err("the network does not answer".into()), Ok("<!doctype html>".into()), Ok("{}".into())] {
        update(&mut model, Reply::CourseFile { file: file.clone(), text });
        assert!(model.open_lesson().error().is_some() && model.open_lesson().lesson().is_none());
        model.effects.clear();
        update(&mut model, LessonAction::Retry);
        assert!(model.effects.contains(&Effect::Learn(LessonEffect::Fetch(file.clone()))));
    }
    serve_requested_files(&mut model);
    assert!(model.open_lesson().lesson().is_some());
    learn(&mut model, LessonAction::Leave);
    assert!(model.page().lesson().is_none());
}

#[test]
fn lesson_keys_open_the_list_if_no_lesson_is_open() {
    let (mut model, _) = with_a_leader();
    let run = model.run().timeline.player().recording().clone();
    for learn in [LessonAction::Next, LessonAction::Back] {
        update(&mut model, Action::Escape);
        update(&mut model, Action::Lesson(learn));
        assert_eq!((model.shows_only_course(), model.run().timeline.player().recording()), (true, &run));
    }
}

#[test]
fn page_keys_move_by_lesson_step_or_else_by_event() {
    let (mut model, _) = with_a_leader();
    model.run_mut().timeline.playback_mut().reduced_motion = true;
    let before = model.run().timeline.frame().event.clone();
    update(&mut model, Action::GoToStop(Direction::Onward));
    assert_ne!(model.run().timeline.frame().event, before);
    let mut model = lesson("nobody-leads-yet");
    update(&mut model, Action::GoToStop(Direction::Onward));
    assert_eq!(model.open_lesson().at().step, 1);
    update(&mut model, Action::GoToStop(Direction::Back));
    assert_eq!(model.open_lesson().at().step, 0);
}

#[test]
fn one_key_presents_a_whole_step() {
    let mut model = lesson("nobody-leads-yet");
    update(&mut model, PageAction::Present);
    let mut turns = 0;
    while model.open_lesson().at().step == 0 {
        update(&mut model, Action::GoToStop(Direction::Onward));
        turns += 1;
    }
    assert_eq!(turns, 5, "the end of what is shown, the answer, its end, its reason, the next step");
}

#[test]
fn a_link_opens_its_step_and_an_empty_one_leaves() {
    let fragment = "#lesson=02-leader-election&step=why-a-majority".to_string();
    let mut model = open_address(&fragment);
    assert_eq!(model.open_lesson().at().step, 2);
    assert!(model.shows_only_course());
    update(&mut model, Msg::linked("#lesson=02-leader-election&step=question-1".into()));
    assert_eq!(model.open_lesson().at().step, 5);
    update(&mut model, Msg::linked(String::new()));
    assert!(model.page().lesson().is_none());
}

#[test]
fn locks_stay_in_force_in_the_list() {
    let fragment = "#challenge=elect-s3&locks=solutions".to_string();
    let mut model = open_address(&fragment);
    update(&mut model, LessonAction::Leave);
    let list = "#lessons&locks=solutions".to_string();
    assert!(model.has_pushed(&list));
    let again = page_fixture::at_address(&list);
    assert_eq!((again.visitor.locks, again.shows_only_course()), (model.visitor.locks, true));
}

#[test]
fn a_progress_file_is_imported_wherever_it_is_opened() {
    let mut other = Progress::default();
    other.note("02-leader-election", "why-a-majority", StepOutcome::Right);
    let mut model = new_model();
    let run = model.run().name.clone();
    let (name, text) = ("raftarium progress.txt".into(), Ok(other.write()));
    update(&mut model, OpenAction::Text { name, text });
    assert_eq!(step_outcome(&model, "why-a-majority"), Some(StepOutcome::Right));
    assert_eq!(model.run().name, run, "the run that is open stays");
    assert!(model.place.screen.notice.is_some_and(|notice| notice.text.starts_with("Imported")));
}

#[test]
fn only_a_link_that_is_not_in_the_list_counts_as_unknown() {
    for (link, is_unknown) in [
        (Link::lesson("02-leader", None), true),
        (Link::challenge("02-leader-election"), true),
        (Link::lesson("02-leader-election", None), false),
    ] {
        let mut model = new_model();
        learn(&mut model, LessonAction::Show);
        update(&mut model, LessonAction::Open(link.clone()));
        update(&mut model, Reply::CourseFile { file: link.file, text: Err("it failed".into()) });
        assert_eq!(lessons::steps::is_unknown_link(model.open_lesson(), &model.visitor.course), is_unknown);
    }
}
