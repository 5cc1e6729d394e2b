//! Tests seeks that take several frames, on a device so slow that each slice is as short as it can be.

use std::cell::Cell;

use super::{new_model, statements};
use crate::diagram::Level;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::compare::state::CompareAction;
use crate::features::history::scrubbing::HistoryAction;
use crate::model::action::{Action, TimeAction};
use crate::model::msg::Msg;
use crate::raft::Time;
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
