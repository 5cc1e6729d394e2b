//! Tests seeks and lines that take several frames, on a device so slow that each slice is as short as it can be.

use std::cell::Cell;

use super::{list_errors, new_model, statements};
use crate::diagram::Level;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::compare::state::CompareAction;
use crate::features::history::scrubbing::HistoryAction;
use crate::model::action::{Action, TimeAction};
use crate::model::msg::Msg;
use crate::raft::Time;
use crate::script::{LineResult, Session, parse_line};
use crate::shell::model::Model;
use crate::shell::update::apply as update;

thread_local! {
    static CLOCK_MILLIS: Cell<f64> = const { Cell::new(0.0) };
}

/// The time that each test runs, in which five idle servers have more events than one slice plays.
const FAR: Time = Time(30_000_000);

fn open_slow_page() -> Model {
    let mut model = new_model();
    model.run_mut().timeline.fit(|| CLOCK_MILLIS.replace(CLOCK_MILLIS.get() + 10.0), None);
    model
}

fn enter(model: &mut Model, text: &str) {
    update(model, Command::Typed(text.into()));
}

fn arrive(model: &mut Model) {
    while model.run().timeline.job().is_some() {
        let before = model.run().timeline.player().timeline().last().0;
        update(model, Msg::Frame(16_000.0));
        assert!(
            model.run().timeline.player().timeline().last().0 - before < 4_000,
            "a frame plays only a slice"
        );
    }
}

fn list_times(model: &Model) -> Vec<Time> {
    model.run().timeline.player().recording().acts.iter().map(|act| act.at).collect()
}

#[test]
fn lines_after_a_far_run_wait_for_its_end() {
    for texts in [&["kill S4; run 30s; kill S5"][..], &["kill S4", "run 30s", "kill S5"]] {
        let mut model = open_slow_page();
        texts.iter().for_each(|text| enter(&mut model, text));
        assert!(model.run().timeline.is_seeking_far());
        assert_eq!(statements(&model), ["kill S4"]);
        arrive(&mut model);
        assert_eq!(list_times(&model), [Time(0), FAR]);
        assert!(model.run().timeline.playback().playing);
        update(&mut model, BranchAction::Undo);
        assert_eq!(statements(&model).len(), usize::from(texts.len() > 1), "each text is one undo step");
    }
}

#[test]
fn stop_puts_the_waiting_lines_back_into_the_field() {
    let mut model = open_slow_page();
    enter(&mut model, "run 30s; kill S5");
    enter(&mut model, "kill S4");
    update(&mut model, TimeAction::PlayOrPause);
    assert!(
        model.run().timeline.job().is_none()
            && !model.run().timeline.playback().playing
            && model.run().timeline.now() < FAR
    );
    assert_eq!(model.place.screen.field.input, "kill S5\nkill S4");
    assert_eq!(statements(&model), [""; 0]);
}

#[test]
fn a_refused_line_after_a_far_run_keeps_the_run_and_the_rest() {
    let mut model = open_slow_page();
    enter(&mut model, "kill S4; run 30s; resume S5; kill S3");
    arrive(&mut model);
    assert_eq!((statements(&model), model.run().timeline.now()), (vec!["kill S4".to_string()], FAR));
    assert_eq!(model.place.screen.field.input, "resume S5\nkill S3");
    assert!(model.run().commands.mistake().unwrap().reason.contains("S5"));
}

#[test]
fn a_long_line_takes_several_frames_and_ends_where_it_ends_in_a_script() {
    let lines = [
        "run until S1 term=999 within 30s",
        "run until sent count>=3500 within 60s",
        "step 5000",
        "at 30s kill S1",
    ];
    for text in lines {
        let mut model = open_slow_page();
        let setup = model.run().timeline.player().recording().setup.clone();
        let mut script = Session { setup, ..Session::default() };
        script.begin();
        let result = script.run_line(&parse_line(text).unwrap().unwrap(), &mut |_, _| {});

        enter(&mut model, text);
        assert!(model.run().timeline.is_seeking_far(), "{text}");
        assert!(model.run().timeline.player().timeline().last().0 < 4_000, "{text}");
        arrive(&mut model);
        let end = (script.now(), script.scene().cluster.events_now());
        assert_eq!(model.run().timeline.player().time_and_event_count(), end, "{text}");
        assert_eq!(list_errors(&model, 0).len(), usize::from(result != LineResult::Done), "{text}");
    }
}

#[test]
fn lines_after_a_long_wait_run_only_if_it_succeeds() {
    for (count, is_stopped, runs) in [(3_500, false, true), (3_500, true, false), (99_999, false, false)] {
        let mut model = open_slow_page();
        enter(&mut model, &format!("run until sent count>={count} within 60s; kill S5"));
        if is_stopped {
            update(&mut model, TimeAction::PlayOrPause);
        }
        arrive(&mut model);
        assert_eq!(list_times(&model), Vec::from_iter(runs.then_some(model.run().timeline.now())));
        assert_eq!(model.place.screen.field.input, if runs { "" } else { "kill S5" });
    }
}

#[test]
fn the_second_half_of_a_wait_for_a_new_leader_waits_for_the_first() {
    let mut model = open_slow_page();
    enter(&mut model, "set heartbeat=5ms; run until leader; run until new leader");
    assert!(model.run().timeline.is_seeking_far());
    arrive(&mut model);
    assert_eq!(model.place.screen.field.input, "run until leader");
}

#[test]
fn a_long_comparison_shows_its_progress_and_can_be_stopped() {
    let mut model = open_slow_page();
    enter(&mut model, "run 30s");
    arrive(&mut model);
    let compare = CompareAction::With("set prevote=on".into());
    update(&mut model, compare.clone());
    let percent = model.run().compare.progress(&model.run().timeline).unwrap();
    update(&mut model, Msg::Frame(16_000.0));
    assert!(percent > 0 && model.run().compare.progress(&model.run().timeline) > Some(percent));
    update(&mut model, Action::Escape);
    assert!(model.run().timeline.job().is_none() && model.place.screen.dialog.is_none());

    update(&mut model, compare);
    arrive(&mut model);
    let both = model.page().comparison_shown().unwrap();
    assert_eq!(both.players.each_ref().map(|player| player.timeline().until()), [FAR; 2]);
}

#[test]
fn the_history_of_a_long_run_can_show_all_of_it() {
    let mut model = open_slow_page();
    enter(&mut model, "run 30s; kill leader; partition S1 S2; run 30s");
    arrive(&mut model);
    update(&mut model, Action::History(HistoryAction::Whole));
    let run = model.run();
    assert!(run.viewport.level() == Level::Terms && run.viewport.shows_whole_run(run.timeline.player()));
    let figure = run.viewport.figure().unwrap();
    let [start, middle, end] =
        [0, 1, 2].map(|nth| figure.position(run.timeline.player().timeline().last(), Time(nth * FAR.0)));
    assert!(
        (end - middle).abs_diff(middle - start) <= 1 && end > run.viewport.scene().unwrap().room.length / 2,
        "time is to scale"
    );
}
