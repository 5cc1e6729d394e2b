//! Tests of what is drawn how often in real time.

use std::rc::Rc;

use super::{has_leader, new_model, play_until};
use crate::model::action::{TimeAction, ToolAction};
use crate::model::msg::Msg;
use crate::model::panes::Pane;
use crate::page_fixture::run_command_line;
use crate::shell::model::Model;
use crate::shell::update::apply as update;
use crate::timeline::playback::REAL_TIME;
use crate::timeline::ring_frame::RingFrame;

fn under_load() -> Model {
    let mut model = new_model();
    play_until(&mut model, has_leader);
    update(&mut model, TimeAction::Speed(REAL_TIME));
    update(&mut model, ToolAction::Toggle(Pane::History));
    assert!(run_command_line(&mut model, "load c1 rate=100/s"));
    play(&mut model, 60, |_| ());
    model
}

/// Plays one second in this many frames, and returns in how many of them `part` changed.
fn play<T: PartialEq>(model: &mut Model, frames: u32, mut part: impl FnMut(&Model) -> T) -> usize {
    let mut before = part(model);
    let has_changed = |_: &u32| {
        update(model, Msg::Frame(1_000_000.0 / f64::from(frames)));
        std::mem::replace(&mut before, part(model)) != before
    };
    (0..frames).filter(has_changed).count()
}

#[test]
fn texts_change_ten_times_a_second_and_less_often_on_a_slow_device() {
    let mut model = under_load();
    assert!(play(&mut model, 60, |model| model.run().timeline.frame().cluster.now) > 40);
    for (frames, expected) in [(60, 8..=10), (50, 4..=7), (20, 2..=3)] {
        let updates =
            play(&mut model, frames, |model| model.run().timeline.throttled_frame().frame.cluster.now);
        assert!(expected.contains(&updates), "{updates} updates in {frames} frames");
    }
    update(&mut model, TimeAction::PlayOrPause);
    assert!(Rc::ptr_eq(&model.run().timeline.throttled_frame().frame, model.run().timeline.frame()));
}

#[test]
fn the_history_is_drawn_with_the_texts_and_scrolls_between_them_unless_the_device_is_slow() {
    let mut model = under_load();
    let scene = |model: &Model| model.run().viewport.scene().map(|scene| scene.event());
    let playhead = |model: &Model| model.run().viewport.offsets().playhead;
    let counts = [play(&mut model, 60, scene), play(&mut model, 60, playhead)];
    assert!((8..=12).contains(&counts[0]) && counts[1] > 40, "{counts:?} drawings and moves");
    let counts = [play(&mut model, 20, scene), play(&mut model, 20, playhead)];
    assert!(counts.iter().all(|count| (2..=4).contains(count)), "{counts:?} drawings and moves");
}

#[test]
fn the_ring_lags_only_while_nothing_but_its_canvas_changes() {
    let mut model = under_load();
    let count_drawings = |model: &mut Model| {
        let mut ring = RingFrame::of(&model.run().timeline, model.surface.revision);
        play(model, 60, |model| {
            if !ring.may_stay(&model.run().timeline, model.surface.revision) {
                ring = RingFrame::of(&model.run().timeline, model.surface.revision);
            }
            assert_eq!(ring.frame.cluster.leader(), model.run().timeline.frame().cluster.leader());
            assert_eq!(&ring.lost, model.run().timeline.lost());
            ring.now
        })
    };
    assert!((8..=10).contains(&count_drawings(&mut model)));
    let leader = model.run().timeline.frame().cluster.leader().unwrap();
    assert!(run_command_line(&mut model, &format!("crash {leader}")));
    count_drawings(&mut model);
    assert!(model.run().timeline.frame().cluster.leader().is_some_and(|next| next != leader));
    assert!(run_command_line(&mut model, "set latency=60ms"));
    assert!(count_drawings(&mut model) > 50, "slow messages are elements");
    for line in ["load c1 off", "set latency=5ms timers=off", "run 2s"] {
        assert!(run_command_line(&mut model, line));
    }
    assert!((8..=11).contains(&count_drawings(&mut model)), "the clock moves without events");
    update(&mut model, TimeAction::Slower);
    assert!(count_drawings(&mut model) > 50, "at other speeds the ring never lags");
}

#[test]
fn in_slow_motion_a_load_changes_the_texts_at_most_four_times_a_second() {
    let mut model = under_load();
    update(&mut model, TimeAction::Slower);
    play(&mut model, 60, |_| ());
    let updates = play(&mut model, 60, |model| model.run().timeline.throttled_frame().frame.cluster.now);
    assert!((3..=4).contains(&updates), "{updates} updates");
}
