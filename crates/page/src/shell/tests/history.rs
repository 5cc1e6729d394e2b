//! Tests of the History: what moves and what doesn't, presses, zoom, links and files.

use std::rc::Rc;

use super::{new_model, watch};
use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::diagram::{Entry, Level, Target};
use crate::features::commands::action::Command;
use crate::features::history;
use crate::features::history::highlights::collect;
use crate::features::history::scrubbing::HistoryAction;
use crate::features::search::action::PaletteAction;
use crate::features::share::state::ShareAction;
use crate::features::why::state::ExplainAction;
use crate::model::action::{Action, PageAction, SeekAction, TimeAction, ToolAction};
use crate::model::input::Input;
use crate::model::msg::Msg;
use crate::model::panes::{Pane, Panes};
use crate::model::screen::Dialog;
use crate::page_fixture::{self, run_command_line};
use crate::recording::link::Link;
use crate::shell::model::{Model, StartupInput};
use crate::shell::update::apply as update;

/// Returns a paused model with the History open, after running an election and then the command lines in `lines`.
fn showing(lines: &[&str]) -> Model {
    let mut model = new_model();
    update(&mut model, TimeAction::PlayOrPause);
    update(&mut model, ToolAction::Toggle(Pane::History));
    for line in ["timeout S1", "run 100ms"].iter().chain(lines) {
        assert!(run_command_line(&mut model, line), "{line}");
    }
    update(&mut model, PageAction::Dismiss);
    model
}

fn writes(count: usize) -> Vec<&'static str> {
    ["SET x 1", "run 100ms"].repeat(count)
}

fn in_sight(model: &Model) -> Vec<Entry> {
    let (from, to) = model.run().viewport.visible();
    model.run().viewport.scene().unwrap().figure.entries(from, to)
}

/// Finds a visible message whose description contains `words`. Returns the message, and a point on its arrow to press.
fn find_arrow(model: &Model, words: &str) -> (Target, (f64, f64)) {
    let target = in_sight(model).into_iter().find(|entry| entry.words.contains(words)).unwrap().target;
    let Target::Message { id, .. } = target else { panic!("{words} is no message") };
    let line = model.run().viewport.figure().unwrap().line_of(id).unwrap();
    let near_its_end = |from: i32, to: i32| f64::from(from + 7 * to) / 8.0;
    let x = near_its_end(line.from.0, line.to.0) + model.run().viewport.offsets().shift;
    (target, (x, near_its_end(line.from.1, line.to.1)))
}

fn press(model: &mut Model, (x, y): (f64, f64)) {
    [
        Msg::Input(Input::PointerDown { x, y }),
        Msg::Input(Input::PointerMove(x + 2.0)),
        Msg::Input(Input::PointerUp),
    ]
    .into_iter()
    .for_each(|msg| _ = update(model, msg));
}

#[test]
fn while_the_run_plays_the_picture_only_grows_and_scrolls_onward() {
    let mut model = showing(&writes(3));
    let (_, first) = find_arrow(&model, "S1 → S5: sends data");
    let before = (in_sight(&model), model.run().viewport.visible().0);
    update(&mut model, Command::Scripted("kill S1".into()));
    model.run_mut().timeline.playback_mut().playing = true;
    watch(&mut model, 40);
    let (from, to) = model.run().viewport.visible();
    assert!(
        from > before.1
            && (f64::from(from)..f64::from(to)).contains(&model.run().viewport.offsets().playhead)
    );
    assert!(in_sight(&model).iter().any(|entry| entry.words.ends_with("elected")));
    update(&mut model, HistoryAction::Pan(f64::from(before.1 - from)));
    assert!(in_sight(&model).starts_with(&before.0));
    assert!((find_arrow(&model, "S1 → S5: sends data").1.0 - first.0).abs() <= 1.0);
}

#[test]
fn a_press_on_an_arrow_opens_its_message_and_the_picture_stays() {
    let mut model = showing(&[]);
    let ((target, point), before) = (find_arrow(&model, "S1 → S5: asks for a vote"), in_sight(&model));
    assert!(
        update(&mut model, Input::Hover { x: point.0, y: point.1 })
            && collect(&model.run_page()).lines.len() == 1
    );
    press(&mut model, point);
    let Target::Message { id, .. } = target else { unreachable!() };
    assert_eq!(model.run().selection, Some(Selection::Message(id)));
    assert!(
        model.run().timeline.frame().cluster.network.in_flight.contains_key(&id)
            && model.run().timeline.now() < model.run().timeline.latest()
    );
    assert_eq!(in_sight(&model), before);
}

#[test]
fn a_change_of_the_past_leaves_the_earlier_part_in_its_place() {
    let mut model = showing(&writes(1));
    let (_, vote) = find_arrow(&model, "S1 → S5: asks for a vote");
    let (_, entry) = find_arrow(&model, "c1 → S1");
    press(&mut model, entry);
    update(&mut model, Command::Scripted("kill S1".into()));
    assert_eq!(find_arrow(&model, "S1 → S5: asks for a vote").1, vote);
    let words: Vec<String> = in_sight(&model).into_iter().map(|entry| entry.words).collect();
    assert!(words.contains(&"S1: crashes".into()) && !words.contains(&"c1: OK".into()), "{words:?}");
}

#[test]
fn a_press_on_an_empty_place_goes_there_and_a_drag_or_a_pinch_does_not() {
    let mut model = showing(&writes(6));
    let (end, left) = (model.run().timeline.now(), model.run().viewport.visible().0);
    for gesture in [
        Msg::Input(Input::PointerMove(300.0)),
        Msg::Input(Input::Pinch { apart: 80.0, x: 440.0 }),
        Msg::Input(Input::PointerCancel),
    ] {
        [Msg::Input(Input::PointerDown { x: 200.0, y: 10.0 }), gesture, Msg::Input(Input::PointerUp)]
            .into_iter()
            .for_each(|msg| _ = update(&mut model, msg));
        assert_eq!((model.run().timeline.now(), model.run().selection), (end, None));
    }
    assert_eq!(
        (model.run().viewport.visible().0, model.run().viewport.offscreen_side()),
        (left - 100, Some(Direction::Onward))
    );
    press(&mut model, (200.0, 10.0));
    assert!(
        model.run().timeline.now() < end
            && (model.run().viewport.offsets().playhead - f64::from(left + 100)).abs() < 15.0
    );
}

#[test]
fn dragging_the_playhead_moves_through_the_run() {
    let mut model = showing(&writes(1));
    let x = model.run().viewport.offsets().playhead + model.run().viewport.offsets().shift;
    update(&mut model, Input::PointerDown { x, y: 10.0 });
    update(&mut model, Input::PointerMove(x - 150.0));
    assert!(
        model.run().timeline.now() < model.run().timeline.latest() && model.run().viewport.is_scrubbing()
    );
    update(&mut model, Input::PointerMove(1e9));
    update(&mut model, Input::PointerUp);
    assert!(
        model.run().timeline.now() == model.run().timeline.latest()
            && Rc::ptr_eq(&model.run().timeline.throttled_frame().frame, model.run().timeline.frame())
    );
}

#[test]
fn why_highlights_the_messages_that_led_to_a_leader() {
    let mut model = showing(&[]);
    let leader = model.run().timeline.frame().cluster.leader().map(Selection::Server);
    update(&mut model, Action::Select(leader));
    update(&mut model, ExplainAction::Selected);
    let lines = collect(&model.run_page()).lines;
    assert!(
        lines.len() >= 2 && lines[0].to.1 == lines[1].from.1 && lines[0].from.1 == lines[1].to.1,
        "{lines:?}"
    );
}

#[test]
fn the_whole_run_is_shown_at_the_nearest_level_that_fits() {
    let choose_level = |count| {
        let mut model = showing(&writes(count));
        update(&mut model, HistoryAction::Whole);
        assert!(model.run().viewport.shows_whole_run(model.run().timeline.player()), "{count} writes");
        model.run().viewport.level()
    };
    assert_eq!([1, 4, 30].map(choose_level), [Level::Steps, Level::Outline, Level::Terms]);
}

#[test]
fn scrolling_back_reaches_the_beginning_of_a_run_that_was_laid_out_from_a_keyframe() {
    let mut model = showing(&["load c1 rate=100/s", "run 4s", "load c1 off", "run 1s"]);
    writes(5).into_iter().for_each(|line| assert!(run_command_line(&mut model, line)));
    (0..2).for_each(|_| _ = update(&mut model, ToolAction::Toggle(Pane::History)));
    assert!(model.run().viewport.figure().unwrap().step_before(0).0.0 > 0);
    (0..6).for_each(|_| _ = update(&mut model, HistoryAction::Pan(-2_000.0)));
    assert_eq!(in_sight(&model)[0].words, "S1: vote?");
}

#[test]
fn an_older_link_that_names_a_visible_part_opens_at_its_moment() {
    let mut model = showing(&writes(2));
    update(&mut model, SeekAction::GoToTurningPoint(Direction::Back));
    update(&mut model, ShareAction::Show);
    let mut link = Link::decode(model.place.screen.sharing.fragment()).unwrap();
    link.view.seen = Some((0, 20_000));
    let other = page_fixture::in_new_tab(StartupInput {
        fragment: link.encode(),
        panes: Panes::read("history"),
        ..StartupInput::default()
    });
    assert_eq!(
        (other.run().timeline.moment(), other.run().viewport.offscreen_side()),
        (model.run().timeline.moment(), None)
    );
    assert!(in_sight(&other).iter().any(|entry| entry.words == "c1: OK"));
}

#[test]
fn a_picture_has_the_visible_part_or_the_whole_run() {
    let model = showing(&writes(5));
    let has_election =
        |is_whole| history::draw(&model.run_page(), is_whole).unwrap().marks.contains(">elected<");
    assert_eq!([false, true].map(has_election), [false, true]);
}

#[test]
fn the_palette_finds_the_history_under_its_other_names() {
    for word in ["diagram", "sequence", "timeline"] {
        let mut model = new_model();
        update(&mut model, Action::Show(Dialog::Palette));
        update(&mut model, PaletteAction::Query(word.into()));
        assert_eq!(
            model.place.screen.palette.shown()[0].does,
            Action::Tool(ToolAction::Toggle(Pane::History)),
            "{word}"
        );
    }
}

#[test]
fn a_pressed_event_stays_in_the_middle_when_its_explanation_narrows_the_picture() {
    let mut model = showing(&writes(8));
    let (from, to) = model.run().viewport.visible();
    let mut points = (20..(to - from) / 3)
        .step_by(4)
        .flat_map(|x| (0..400).step_by(4).map(move |y| (f64::from(x), f64::from(y))));
    let is_event = |(x, y): &(f64, f64)| {
        matches!(model.run().viewport.target_at(*x, *y, model.run().timeline.now()), Some(Target::Event(_)))
    };
    let point = points.find(is_event).unwrap();
    press(&mut model, point);
    for width in [1_276.0, 900.0] {
        update(&mut model, Input::Measured { width, height: 520.0 });
        let (from, to) = model.run().viewport.visible();
        assert!(
            (model.run().viewport.offsets().playhead - f64::from(from + to) / 2.0).abs() <= 1.0,
            "{width}"
        );
    }
}

#[test]
fn pressing_the_latest_event_turns_the_clock_back_to_it() {
    let mut model = showing(&["set timers=off", "run 100ms", "kill S3", "run 2s"]);
    let timeline = &model.run().timeline;
    let crash = timeline.player().events().last().unwrap().clone();
    assert!(crash.at < timeline.now());
    let (from, to) = model.run().viewport.visible();
    let mut points = (0..to - from)
        .step_by(4)
        .flat_map(|x| (0..520).step_by(4).map(move |y| (f64::from(x), f64::from(y))));
    let point = points.find(|(x, y)| {
        model.run().viewport.target_at(*x, *y, timeline.now()) == Some(Target::Event(crash.id))
    });
    press(&mut model, point.expect("the crash is in sight"));
    assert_eq!(model.run().timeline.now(), crash.at);
}
