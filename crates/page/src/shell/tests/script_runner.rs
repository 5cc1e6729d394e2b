//! Tests of running long scripts in batches.

use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::runs::loading;
use crate::features::script;
use crate::features::script::state::ScriptAction;
use crate::model::action::{OpenAction, TimeAction};
use crate::model::msg::Msg;
use crate::recording::Recording;
use crate::script::Script;

/// Builds a script that sends a request every millisecond, much faster than they are answered.
fn long_script(asks: usize) -> String {
    let ask = |value: usize| format!("SET k{value} {value}\nrun 1ms\n");
    format!("cluster 5\n{}", (0..asks).map(ask).collect::<String>())
}

pub(super) fn opened(text: &str) -> Model {
    let mut model = new_model();
    update(&mut model, OpenAction::Text { name: "long".into(), text: Ok(text.into()) });
    model
}

/// Opens a script, and stops it before the first line after its set-up.
pub(super) fn opened_before_first_line(text: &str) -> Model {
    let mut model = new_model();
    let script = script::read_case(text, 0).unwrap();
    model.with_run(|run, role, cx| loading::begin(run, role, cx, script.setup.clone()).unwrap());
    model.run_mut().timeline.playback_mut().pause(playback::Pause::Waiting);
    model.run_mut().script = Some(std::rc::Rc::new(script));
    model
}

fn progress(model: &Model) -> (usize, bool) {
    (model.run().script.as_ref().unwrap().lines_run, model.run().timeline.runs_script())
}

/// Runs frames until the script ends, and returns their number.
pub(super) fn run_to_end(model: &mut Model) -> usize {
    let frame = |model: &mut Model| model.run().timeline.runs_script() && update(model, Msg::Frame(16_000.0));
    (0..1_000).take_while(|_| frame(model)).count()
}

#[test]
#[ignore = "plays 8,000 lines; `cargo xtask long-runs` runs it"]
fn batched_script_gives_the_same_recording() {
    let text = long_script(4_000);
    let mut model = opened(&text);
    let (lines_run, more) = progress(&model);
    assert!(
        (1..4_000).contains(&lines_run) && more && model.page().needs_frames(),
        "{lines_run} said at once"
    );
    assert!(!model.effects.contains(&Effect::SaveRun), "half of it is not kept");
    assert!(update(&mut model, Msg::Frame(16_000.0)), "how far it is is drawn");
    assert!(progress(&model).0 > lines_run);
    assert!(run_to_end(&mut model) > 1);
    assert_eq!(progress(&model), (8_000, false));
    assert!(model.effects.contains(&Effect::SaveRun) && !model.page().needs_frames());
    let (recording, end) = Recording::of_script(&Script::parse(&text).unwrap()).unwrap();
    assert_eq!((model.run().timeline.player().recording(), model.run().timeline.now()), (&recording, end));
    assert_eq!(
        model.run().timeline.frame().event.as_ref(),
        model.run().timeline.player().events().last(),
        "what it came to is shown"
    );
}

#[test]
#[ignore = "plays 6,000 lines; `cargo xtask long-runs` runs it"]
fn user_action_stops_a_script_and_it_can_resume() {
    let mut model = opened(&long_script(3_000));
    let lines_run = progress(&model).0;
    update(&mut model, TimeAction::PlayOrPause);
    assert_eq!((progress(&model), model.run().timeline.playback().playing), ((lines_run, false), false));
    update(&mut model, ScriptAction::Next);
    assert_eq!(progress(&model), (lines_run + 1, false));
    let before = model.run().timeline.now();
    update(&mut model, ScriptAction::Rest);
    run_to_end(&mut model);
    assert_eq!(progress(&model), (6_000, false));
    // The last lines are undone one by one, and all batches before them in one step.
    let mut undone = 0;
    while model.run().branches.can_undo_and_redo().0 && model.run().timeline.now() > before {
        update(&mut model, BranchAction::Undo);
        undone += 1;
    }
    assert!((2..=100).contains(&undone) && model.run().timeline.now() <= before, "{undone}");
}

#[test]
fn huge_script_needs_confirmation() {
    let mut model = opened(&long_script(6_000));
    assert_eq!(progress(&model), (0, false));
    let notice = model.place.screen.notice.clone().unwrap();
    assert!(notice.text.starts_with("12,000 lines take a while"), "{}", notice.text);
    update(&mut model, notice.offer.unwrap().1);
    assert!(progress(&model).0 > 0 && progress(&model).1);
}

#[test]
fn each_run_of_a_file_can_be_opened() {
    let mut model = opened("cluster 3\ncase \"one\"\nkill S1\ncase \"two\"\nkill S2\nkill S3\n");
    let opened = |model: &Model| {
        let script = model.run().script.as_ref().unwrap();
        let (cases, index) = script.cases.as_ref().unwrap();
        (cases.names[*index].clone(), script.lines_run, model.run().timeline.player().recording().acts.len())
    };
    assert_eq!(opened(&model), ("one".into(), 1, 1));
    update(&mut model, ScriptAction::Case(1));
    assert_eq!(opened(&model), ("two".into(), 2, 2));
}

#[test]
fn next_line_waits_for_a_long_seek() {
    let mut model = opened("cluster 5\nrun 200s\nkill S1\n");
    assert_eq!(progress(&model), (1, true));
    assert!(
        model.run().timeline.now() > Time(0) && model.run().timeline.now() < Time(200_000_000),
        "it is on its way: {:?}",
        model.run().timeline.now()
    );
    assert!(run_to_end(&mut model) > 2, "it goes on from frame to frame");
    let recording = model.run().timeline.player().recording();
    assert_eq!(recording.acts.last().map(|act| act.at), Some(Time(200_000_000)));
}

#[test]
fn action_during_a_long_seek_applies_at_the_time_reached() {
    let (mut model, leader) = with_a_leader();
    run_command_line(&mut model, "run 1000s");
    let reached = model.run().timeline.now();
    update(&mut model, Command::Pressed(Statement::Kill(leader)));
    assert_eq!(
        (model.run().timeline.now(), model.run().timeline.latest(), model.run().timeline.seek_goal()),
        (reached, reached, None),
        "that no future was there is known"
    );
    run_command_line(&mut model, "run 1000s");
    update(&mut model, TimeAction::PlayOrPause);
    assert!(
        model.run().timeline.seek_goal().is_none() && !model.run().timeline.playback().playing,
        "the button is Stop meanwhile"
    );
}
