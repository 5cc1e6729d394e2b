//! Tests *Next* and *Back* in every kind of story, with a clicker's keys, a playlist and a reload.

use super::clicker::key;
use super::*;
use crate::examples::EXAMPLES;
use crate::examples::scenarios::SCENARIOS;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::compare::state::CompareAction;
use crate::features::events::state::EventListAction;
use crate::features::guide::stops::{self, heading};
use crate::features::lecture::item::Item;
use crate::features::lecture::state::LectureAction;
use crate::features::runs::saved_run;
use crate::features::runs::state::{RunsAction, SavedRunInfo};
use crate::features::share::state::ShareAction;
use crate::features::story::action::StoryAction;
use crate::features::story::notes::slide;
use crate::model::action::{Action, OpenAction, PageAction, SeekAction};
use crate::model::input::Input;
use crate::model::keys::message_while_presenting;
use crate::model::msg::Msg;
use crate::model::press::{Focus, KeyPress};
use crate::page_fixture;

const NEXT: Action = Action::GoToStop(Direction::Onward);
const BACK: Action = Action::GoToStop(Direction::Back);
const FRAME_MICROS: f64 = 100_000.0;
const MAX_FRAMES_TO_A_STOP: usize = 41;

/// Presses *Next* and waits. Returns the kinds of the messages that were in flight in each frame.
fn play_to_stop(model: &mut Model) -> Vec<Vec<&'static str>> {
    update(model, NEXT);
    let mut frames = Vec::new();
    while model.run().timeline.playback().playing {
        update(model, Msg::Frame(FRAME_MICROS));
        frames.push(
            model
                .run()
                .timeline
                .frame()
                .cluster
                .network
                .in_flight
                .values()
                .map(|it| it.packet.kind())
                .collect(),
        );
        assert!(frames.len() <= MAX_FRAMES_TO_A_STOP, "{}: {:?}", model.run().name, slide(model.run()));
    }
    frames
}

/// Returns a saved run with two captions, after which the leader crashes.
pub(super) fn demo() -> String {
    let mut model = new_model();
    for line in ["run 1s", "note \"one\"", "SET x 1", "run 1s", "note \"two\"", "kill S1"] {
        run_command_line(&mut model, line);
    }
    saved_run::write(model.run())
}

fn open_demo() -> Action {
    Action::Open(OpenAction::Text { name: "<b>Crash ü".into(), text: Ok(demo()) })
}

fn opened(msg: impl Into<Msg>) -> Model {
    let mut model = new_model();
    update(&mut model, msg);
    model
}

fn place(model: &Model) -> String {
    let (stops, sentence) = stops::of_notes(&model.run_page());
    format!("{} {:?} {sentence}", stops.title, stops.position.unwrap())
}

#[test]
fn next_plays_to_each_caption_within_four_seconds_and_back_returns() {
    let scenarios = SCENARIOS.iter().map(|scenario| Action::Open(OpenAction::Scenario(scenario.id)));
    for open in scenarios.chain(EXAMPLES.iter().map(stops::open_situation)).chain([open_demo()]) {
        let mut model = opened(open);
        let mut visited = Vec::new();
        for number in slide(model.run()).number..slide(model.run()).count {
            visited.push(model.run().timeline.player().time_and_event_count());
            assert!(!play_to_stop(&mut model).is_empty());
            assert_eq!(slide(model.run()).number, number + 1, "{}", model.run().name);
        }
        assert!(visited.len() >= 2, "{}", model.run().name);
        while let Some(position) = visited.pop() {
            update(&mut model, BACK);
            assert_eq!(
                model.run().timeline.player().time_and_event_count(),
                position,
                "{}",
                model.run().name
            );
        }
    }
}

#[test]
fn a_second_press_and_reduced_motion_arrive_where_playing_does() {
    for mut played in [new_model(), opened(open_demo())] {
        let mut pressed = played.clone();
        let mut reduced_motion = played.clone();
        update(&mut reduced_motion, Input::ReducedMotion(true));
        for _ in 0..7 {
            play_to_stop(&mut played);
            update(&mut pressed, NEXT);
            update(&mut pressed, NEXT);
            update(&mut reduced_motion, NEXT);
            let stop = |it: &Model| {
                (it.run().timeline.player().time_and_event_count(), it.run().timeline.playback().playing)
            };
            assert_eq!([stop(&pressed), stop(&reduced_motion)], [stop(&played); 2]);
        }
    }
}

#[test]
fn a_demo_ends_with_the_settled_cluster_and_shows_the_election_on_the_way() {
    let mut model = opened(open_demo());
    play_to_stop(&mut model);
    let frames = play_to_stop(&mut model);
    assert!(frames.iter().filter(|kinds| kinds.contains(&"RequestVote")).count() >= 3, "{frames:?}");
    assert_eq!(place(&model), "<b>Crash ü (3, 3) This is how the run ends.");
    assert!(has_leader(&model));
}

#[test]
fn a_saved_run_opens_as_its_link_does() {
    let mut saved = opened(open_demo());
    assert_eq!(place(&saved), "<b>Crash ü (1, 3) one");
    let layout = saved.page().layout();
    update(&mut saved, ShareAction::Show);
    let linked = opened(Msg::linked(saved.place.screen.sharing.fragment().to_string()));
    assert_eq!(
        (place(&linked), linked.run().timeline.now(), linked.page().layout()),
        (place(&saved), saved.run().timeline.now(), layout)
    );
}

#[test]
fn the_clicker_goes_through_the_playlist_in_both_directions() {
    let runs = ["A", "B"].map(|name| SavedRunInfo { name: name.into(), size: 1, modified: false });
    let mut model = page_fixture::in_new_tab(StartupInput {
        runs: runs.into(),
        reduced_motion: true,
        ..StartupInput::default()
    });
    let mut send = |msg| {
        update(&mut model, msg);
        for effect in std::mem::take(&mut model.effects) {
            if let Effect::FetchRun(name) = effect {
                update(&mut model, OpenAction::Text { name, text: Ok(demo()) });
            }
        }
        format!("{}{}", model.run().name, slide(model.run()).number)
    };
    let edit = Action::from;
    send(edit(LectureAction::Add(Item::of_run("A"))));
    send(edit(LectureAction::Add(Item::of_run("B"))));
    send(edit(LectureAction::Move(Item::of_run("B"), Direction::Back)));
    let presses = [edit(LectureAction::Present(0)), BACK, NEXT, NEXT, NEXT, BACK, NEXT, NEXT, NEXT, NEXT];
    assert_eq!(presses.map(send).join(" "), "B1 B1 B2 B3 A1 B3 A1 A2 A3 A3");
    update(&mut model, RunsAction::Name("C".into()));
    update(&mut model, RunsAction::Delete("B".into()));
    assert!(model.visitor.lecture.items() == [Item::of_run("C")] && model.surface.is_presenting);
}

#[test]
fn while_presenting_the_arrows_are_the_clickers_unless_a_text_needs_them() {
    for on in [Focus::Page, Focus::Button, Focus::Slider, Focus::Wide, Focus::Text] {
        assert_eq!(message_while_presenting(&key("ArrowRight", on), false), Some(NEXT));
        assert_eq!(message_while_presenting(&key("ArrowLeft", on), false), Some(BACK));
    }
    assert_eq!(message_while_presenting(&key("ArrowLeft", Focus::Text), true), None);
    let shifted = KeyPress { shift: true, ..key("ArrowLeft", Focus::Page) };
    assert_eq!(
        message_while_presenting(&shifted, false),
        Some(Action::Seek(SeekAction::Step(Direction::Back)))
    );
}

#[test]
fn blanking_and_escape_keep_the_stop() {
    let scenario = Action::Open(OpenAction::Scenario("crash"));
    for open in [scenario, stops::open_situation(&EXAMPLES[0]), open_demo()] {
        let mut model = opened(open);
        update(&mut model, PageAction::Present);
        play_to_stop(&mut model);
        play_to_stop(&mut model);
        let state = |it: &Model| {
            (
                slide(it.run()),
                it.run().timeline.now(),
                it.run().timeline.playback().playing,
                it.page().layout().narrator,
            )
        };
        let stop = state(&model);

        for (name, is_blank) in [("b", true), ("b", false), (".", true), (".", false), ("Escape", false)] {
            update(&mut model, Input::Key { press: key(name, Focus::Page), at: 0.0 });
            assert_eq!((state(&model), model.place.screen.is_blank), (stop.clone(), is_blank), "{name}");
        }
        assert!(!model.surface.is_presenting);
    }
}

#[test]
fn compared_runs_play_on_one_clock_and_stop_for_either() {
    let mut model = new_model();
    update(&mut model, CompareAction::With("prevote=on".into()));
    let mut visited = Vec::new();
    let mut told = Vec::new();
    for _ in 0..10 {
        visited.push(model.run().compare.shown().unwrap().at);
        update(&mut model, NEXT);
        for _ in 0..MAX_FRAMES_TO_A_STOP {
            update(&mut model, Msg::Frame(FRAME_MICROS));
            let both = model.run().compare.shown().unwrap();
            assert_eq!(both.players.each_ref().map(|player| player.now()), [both.at; 2]);
        }
        told.push(model.run().compare.shown().unwrap().told.clone());
    }
    for (side, words) in [(0, "RequestVote"), (1, "PreVote"), (0, "leads term 1")] {
        assert!(told.iter().any(|both| both[side].contains(words)), "{words}: {told:#?}");
    }
    while let Some(at) = visited.pop() {
        update(&mut model, BACK);
        assert_eq!(model.run().compare.shown().unwrap().at, at);
    }
    assert_eq!(model.run().timeline.now(), Time(0), "the open run stays where it was");
}

#[test]
fn a_comparison_stops_at_the_captions_if_there_are_any() {
    let mut model = opened(open_demo());
    update(&mut model, Input::ReducedMotion(true));
    update(&mut model, CompareAction::With("prevote=on".into()));
    for (press, at, caption) in [(NEXT, 1_000_000, "one"), (NEXT, 2_000_000, "two"), (BACK, 1_000_000, "one")]
    {
        update(&mut model, press);
        let both = model.run().compare.shown().unwrap();
        assert_eq!((both.at.0, &*both.told[0]), (at, caption));
        assert_ne!(both.told[1], caption, "it may not hold for the other run");
    }
}

#[test]
fn a_what_if_leaves_the_demo_as_it_was_and_has_ways_back() {
    let mut model = opened(open_demo());
    for msg in [Msg::Input(Input::ReducedMotion(true)), PageAction::Present.into()] {
        update(&mut model, msg);
    }
    let prepared = (place(&model), statements(&model));
    update(&mut model, Command::Offered("kill S1\nSET y 2".into()));
    assert!(model.page().layout().narrator.is_none() && !model.run().commands.queue().is_empty());
    model.visitor.saved_runs.all.push(SavedRunInfo {
        name: model.run().name.clone(),
        size: 1,
        modified: false,
    });
    let reopen = Action::Open(OpenAction::Text {
        name: model.run().name.clone(),
        text: Ok(saved_run::write(model.run())),
    });
    for way_back in [
        heading::of(&model.page()).unwrap().stops.leave.msg.unwrap(),
        BACK,
        NEXT,
        Action::Branch(BranchAction::Undo),
        reopen,
    ] {
        let mut model = model.clone();
        let presses = if way_back == NEXT { 40 } else { 1 };
        let has_returned = (0..presses).any(|_| {
            update(&mut model, way_back.clone());
            model.page().layout().narrator.is_some()
        });
        assert!(has_returned && model.run().commands.queue().is_empty(), "{way_back:?}");
        assert_eq!((place(&model), statements(&model)), prepared, "{way_back:?}");
    }
}

#[test]
fn the_clicker_returns_from_a_what_if_that_never_settles() {
    let mut model = opened(open_demo());
    for msg in [Msg::Input(Input::ReducedMotion(true)), PageAction::Present.into()] {
        update(&mut model, msg);
    }
    let prepared = place(&model);
    update(&mut model, Command::Offered("kill S1\nkill S2\nkill S3".into()));
    let presses = (1..=16).find(|_| {
        update(&mut model, NEXT);
        model.page().layout().narrator.is_some()
    });
    assert!(presses.is_some_and(|presses| presses > 3), "a failed election comes first: {presses:?}");
    assert_eq!(place(&model), prepared);
}

#[test]
fn a_replaced_caption_stays_before_the_statement_of_the_same_moment() {
    let mut model = opened(open_demo());
    update(&mut model, StoryAction::GoTo(2));
    update(&mut model, EventListAction::Note("new".into()));
    assert_eq!(statements(&model)[2..], ["note \"new\"", "kill S1"]);
    assert!(has_leader(&model));
}
