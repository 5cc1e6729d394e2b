//! Tests stops that are further away than one frame searches.

use super::*;
use crate::features::compare::state::CompareAction;
use crate::features::runs::loading;
use crate::model::action::{Action, SeekAction, TimeAction};
use crate::model::input::Input;
use crate::model::msg::Msg;
use crate::recording::{Player, Recording};
use crate::story::turning::stops::Position;

const NEXT: Action = Action::GoToStop(Direction::Onward);
const BACK: Action = Action::GoToStop(Direction::Back);

const CRASH_TIME: Time = Time(70_000_000);

/// Returns a model in a healthy cluster, long before a crash that it hasn't simulated yet.
fn before_a_long_wait() -> Model {
    let mut model = new_model();
    let script = "cluster 5\ntimeout S1\nrun 70s\nkill S1\nrun 1s";
    model.with_run(|run, role, cx| {
        loading::begin_with(run, role, cx, Player::open(Recording::of_text(script).unwrap().0).unwrap())
    });
    update(&mut model, Input::ReducedMotion(true));
    update(&mut model, SeekAction::ToTime(Time(200_000)));
    model
}

/// Lets a search finish, and returns the position.
fn wait(model: &mut Model) -> Position {
    for _ in 0..100 {
        if !model.page().needs_frames() {
            return model.run().timeline.player().time_and_event_count();
        }
        update(model, Msg::Frame(16_000.0));
    }
    panic!("the page never comes to rest");
}

#[test]
fn next_and_back_cross_a_long_wait_over_several_frames() {
    let mut model = before_a_long_wait();
    let mut jumped = model.clone();
    update(&mut jumped, BACK);
    update(&mut model, NEXT);
    assert_eq!(
        (model.run().timeline.now(), &*model.run().timeline.throttled_frame().told.text),
        (Time(200_000), "Looking for the stop…")
    );
    update(&mut model, NEXT);
    assert_eq!(wait(&mut model), (CRASH_TIME, 1));
    assert!(
        model.run().timeline.throttled_frame().told.text.contains("S1 crashes"),
        "{:?}",
        model.run().timeline.throttled_frame().told
    );

    update(&mut model, SeekAction::GoToTurningPoint(Direction::Back));
    assert_eq!(model.run().timeline.now(), CRASH_TIME);
    assert_eq!(wait(&mut model), wait(&mut jumped));
}

#[test]
fn playing_or_seeking_cancels_a_search() {
    let mut searching = before_a_long_wait();
    update(&mut searching, NEXT);
    for presses in [
        vec![Msg::from(SeekAction::Start)],
        vec![TimeAction::PlayOrPause.into(), Msg::Frame(16_000.0), TimeAction::PlayOrPause.into()],
    ] {
        let mut model = searching.clone();
        for msg in presses {
            update(&mut model, msg);
        }
        assert!(wait(&mut model).0 < Time(1_000_000));
    }
}

#[test]
fn a_comparison_crosses_a_long_wait_too() {
    let mut model = before_a_long_wait();
    update(&mut model, CompareAction::With("seed 7".into()));
    wait(&mut model);
    update(&mut model, CompareAction::Seek(Time(40_000_000)));
    update(&mut model, NEXT);
    assert!(model.page().needs_frames());
    wait(&mut model);
    assert_eq!(model.run().compare.shown().unwrap().at, CRASH_TIME);
}
