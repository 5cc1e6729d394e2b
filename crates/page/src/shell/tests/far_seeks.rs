//! Tests seeks that take several frames, on a device so slow that each slice is as short as it can be.

use std::cell::Cell;

use super::{new_model, statements};
use crate::model::action::{Command, TimeAction};
use crate::model::branches::BranchAction;
use crate::model::msg::Msg;
use crate::raft::Time;
use crate::shell::model::Model;
use crate::shell::update::apply as update;

thread_local! {
    static CLOCK_MILLIS: Cell<f64> = const { Cell::new(0.0) };
}

/// The time that each test runs, in which five idle servers have more events than one slice plays.
const FAR: Time = Time(90_000_000);

fn open_slow_page() -> Model {
    let mut model = new_model();
    model.run_mut().stopwatch = || CLOCK_MILLIS.replace(CLOCK_MILLIS.get() + 10.0);
    model
}

fn enter(model: &mut Model, text: &str) {
    update(model, Command::Typed(text.into()));
}

fn arrive(model: &mut Model) {
    while model.run().job.is_some() {
        let before = model.run().player.timeline().last().0;
        update(model, Msg::Frame(16_000.0));
        assert!(model.run().player.timeline().last().0 - before < 4_000, "a frame plays only a slice");
    }
}

fn list_times(model: &Model) -> Vec<Time> {
    model.run().player.recording().acts.iter().map(|act| act.at).collect()
}

#[test]
fn lines_after_a_far_run_wait_for_its_end() {
    for texts in [&["kill S4; run 90s; kill S5"][..], &["kill S4", "run 90s", "kill S5"]] {
        let mut model = open_slow_page();
        texts.iter().for_each(|text| enter(&mut model, text));
        assert!(model.run().is_seeking_far());
        assert_eq!(statements(&model), ["kill S4"]);
        arrive(&mut model);
        assert_eq!(list_times(&model), [Time(0), FAR]);
        assert!(model.run().playback.playing);
        update(&mut model, BranchAction::Undo);
        assert_eq!(statements(&model).len(), usize::from(texts.len() > 1), "each text is one undo step");
    }
}

#[test]
fn stop_puts_the_waiting_lines_back_into_the_field() {
    let mut model = open_slow_page();
    enter(&mut model, "run 90s; kill S5");
    enter(&mut model, "kill S4");
    update(&mut model, TimeAction::PlayOrPause);
    assert!(model.run().job.is_none() && !model.run().playback.playing && model.run().now < FAR);
    assert_eq!(model.place.screen.field.input, "kill S5\nkill S4");
    assert_eq!(statements(&model), [""; 0]);
}

#[test]
fn a_refused_line_after_a_far_run_keeps_the_run_and_the_rest() {
    let mut model = open_slow_page();
    enter(&mut model, "kill S4; run 90s; resume S5; kill S3");
    arrive(&mut model);
    assert_eq!((statements(&model), model.run().now), (vec!["kill S4".to_string()], FAR));
    assert_eq!(model.place.screen.field.input, "resume S5\nkill S3");
    assert!(model.run().stage.mistake.as_ref().unwrap().reason.contains("S5"));
}
