//! Tests that the tabs which commit 56727aad left behind open as their visitors saw them.

use serde_json::Value;

use super::specimen;
use crate::base::direction::Direction;
use crate::features::events::kind::note_of;
use crate::features::lessons::place::{AnswerState, SolutionState};
use crate::features::lessons::progress::StepOutcome;
use crate::features::lessons::slide;
use crate::model::action::{Action, OpenAction};
use crate::model::activity::PlaceId;
use crate::model::input::Input;
use crate::page_fixture;
use crate::raft::{ServerId, Time};
use crate::recording::link::locks::Lock;
use crate::shell::model::{Model, StartupInput};
use crate::shell::tests::lesson::serve_requested_files;
use crate::shell::update::apply as update;
use crate::shell::visit::reload::TabMemory;

/// The number of times that *Back* may be pressed to leave a short "what if".
const MAX_PRESSES: usize = 5;

/// Starts the page as a reload of this tab does. The journeys in `earlier_release.rs` test the real browser layer, and
/// with it the playlist and the settings.
pub(super) fn reload(name: &str) -> Model {
    reload_file(&format!("tabs/{name}.json"))
}

/// Like [`reload`], for a tab in any folder of the specimens.
pub(super) fn reload_file(path: &str) -> Model {
    let tab: Value = serde_json::from_str(&specimen(path)).unwrap();
    let local = |key: &str| tab["localStorage"][format!("raftarium:/:{key}")].as_str();
    // Each item of a tab begins with a line that has the tab's fragment.
    let in_tab = |key: &str| tab["sessionStorage"][format!("raftarium:/:{key}")].as_str()?.split_once('\n');
    let open_run =
        in_tab("here").and_then(|(_, name)| Some((name.into(), local(&format!("run.{name}"))?.into())));
    let input = StartupInput {
        fragment: tab["address"].as_str().unwrap().into(),
        progress: local("progress").unwrap_or_default().into(),
        returns: open_run.is_some(),
        left_open: open_run,
        // With reduced motion, Next jumps to its stop.
        reduced_motion: true,
        ..StartupInput::default()
    };
    let entry = tab["state"]["entry"].as_str().map(|text| serde_json::from_str(text).unwrap());
    let items = tab["localStorage"].as_object().into_iter().flatten();
    let runs = items.filter_map(|(key, text)| {
        Some((key.strip_prefix("raftarium:/:run.")?.into(), text.as_str()?.into()))
    });
    let memory = in_tab("stop").map(|(_, text)| TabMemory {
        text: text.into(),
        has_same_address: true,
        entry,
        runs: runs.collect(),
    });
    let mut model = Model::start(input, PlaceId::default(), memory.as_ref());
    serve_requested_files(&mut model);
    model
}

/// Opens the link of this name in `addresses.txt` in a new tab.
fn visit(name: &str) -> Model {
    let addresses = specimen("addresses.txt");
    let fragment = addresses.lines().find_map(|line| line.strip_prefix(name)).unwrap().trim().into();
    let mut model =
        page_fixture::in_new_tab(StartupInput { fragment, reduced_motion: true, ..StartupInput::default() });
    serve_requested_files(&mut model);
    model
}

fn press(model: &mut Model, direction: Direction) {
    update(model, Action::GoToStop(direction));
    serve_requested_files(model);
}

/// Returns the latest caption before the playhead.
pub(super) fn caption(model: &Model) -> &str {
    model.run().timeline.player().events().iter().rev().find_map(note_of).unwrap_or_default()
}

fn open_step(model: &Model) -> String {
    model.page().lesson().map(|lesson| lesson.link()).unwrap().fragment()
}

#[test]
fn a_captioned_run_opens_at_its_first_caption_from_a_link_and_from_a_file() {
    let mut imported =
        page_fixture::in_new_tab(StartupInput { reduced_motion: true, ..StartupInput::default() });
    let text = Ok(specimen("runs/captioned.raft"));
    update(&mut imported, OpenAction::Text { name: "The crash.raft".into(), text });
    for mut model in [visit("captioned"), imported] {
        assert_eq!(model.run().name, "The crash");
        for expected in ["S1 leads", "Everybody has “x”", "Another server leads"] {
            assert_eq!((caption(&model), model.run().timeline.playback().playing), (expected, false));
            press(&mut model, Direction::Onward);
        }
    }
}

#[test]
fn a_story_reopens_at_its_stop() {
    for (tab, is_presenting, now, stop, next_stop) in [
        ("playlist", true, 1_500_000, "Everybody has “x”", "Another server leads"),
        ("scenario", false, 348_351, "There are two leaders", "x = 3 is saved"),
        ("situation", false, 6_000, "S1 asks for votes", "S1 wins"),
    ] {
        let mut model = reload(tab);
        assert_eq!(
            (model.surface.is_presenting, model.run().timeline.playback().playing),
            (is_presenting, false),
            "{tab}"
        );
        assert_eq!(model.run().timeline.now(), Time(now), "{tab}");
        assert!(caption(&model).starts_with(stop), "{tab}: {}", caption(&model));
        press(&mut model, Direction::Onward);
        assert!(caption(&model).starts_with(next_stop), "{tab}: {}", caption(&model));
    }
}

#[test]
fn a_what_if_reopens_with_its_way_back() {
    let mut model = reload("what-if");
    let is_split = |model: &Model| super::statements(model).iter().any(|line| line.starts_with("partition "));
    assert_eq!(
        (model.run().timeline.now(), model.surface.is_presenting, is_split(&model)),
        (Time(1_824_645), true, true)
    );
    for _ in 0..MAX_PRESSES {
        if is_split(&model) {
            press(&mut model, Direction::Back);
        }
    }
    assert_eq!((caption(&model), is_split(&model)), ("Everybody has “x”", false));
}

#[test]
fn a_run_without_captions_reopens_at_its_event() {
    let model = reload("event");
    assert_eq!(
        (model.run().timeline.now(), model.surface.is_presenting, model.run().timeline.playback().playing),
        (Time(382_813), true, false)
    );
    assert_eq!(model.run().timeline.caption().told.text, "S2 counts its own vote: 1 of the 3 it needs.");
}

#[test]
fn a_question_reopens_with_its_answer() {
    let pressed = reload("plan");
    assert_eq!(pressed.open_lesson().at().answer, AnswerState::Told(Some(1), vec![true, false, false]));
    assert_eq!(pressed.open_lesson().at().pressed_server, Some(ServerId(1)));
    let typed = reload("typed-answer");
    assert_eq!(typed.open_lesson().at().answer, AnswerState::Told(Some(2), vec![false, false, true]));
    assert_eq!(typed.open_lesson().at().typed.as_deref(), Some("3"));
    let picked = reload("picked-servers");
    assert_eq!(picked.open_lesson().at().answer, AnswerState::Told(Some(1), vec![false, true]));
    assert_eq!(picked.open_lesson().at().picked, Some([ServerId(4), ServerId(5)].into()));
}

#[test]
fn a_plan_goes_on_from_its_step() {
    let mut model = reload("plan");
    assert!(model.surface.is_presenting);
    press(&mut model, Direction::Onward);
    assert!(slide::shows_reason(model.open_lesson()));
    press(&mut model, Direction::Onward);
    assert_eq!(open_step(&model), "#lesson=02-leader-election&step=a-candidate-asks-for-votes");
}

#[test]
fn a_step_reopens_at_its_cue_point() {
    let model = reload("cue");
    assert_eq!(model.open_lesson().at().remark.as_deref(), Some("No again: from 10 to 9"));
    assert_eq!((model.surface.is_presenting, model.run().timeline.playback().playing), (true, false));
}

#[test]
fn a_challenge_reopens_with_its_hint_and_its_played_solution() {
    let model = reload("solution");
    assert_eq!(
        (model.open_lesson().at().hints, model.open_lesson().at().solution),
        (1, SolutionState::Played)
    );
    assert_eq!(model.run().timeline.frame().cluster.leader(), Some(ServerId(3)));
}

#[test]
fn homework_opens_with_its_order_and_its_locks() {
    let challenges = ["#challenge=elect-s3", "#challenge=two-leaders", "#challenge=outlive-two"];
    for (mut model, solved) in [(visit("homework"), 0), (reload("homework"), 1)] {
        assert!(model.visitor.locks.has(Lock::Hints) && model.visitor.locks.has(Lock::Solutions));
        assert_eq!(model.visitor.course.progress().solution("elect-s3").is_some(), solved == 1);
        for challenge in &challenges[solved..] {
            assert_eq!(open_step(&model), *challenge);
            press(&mut model, Direction::Onward);
        }
    }
}

#[test]
fn a_result_link_opens_with_its_verdict() {
    let mut model = visit("result");
    update(&mut model, Input::JudgeNext);
    let verdicts = &model.visitor.marking.results().unwrap().judgements;
    assert!(matches!(&verdicts[..], [only] if only.verdict.is_ok()), "{verdicts:?}");
}

#[test]
fn progress_keeps_answers_reviews_and_solutions() {
    let model = reload("settings");
    let progress = model.visitor.course.progress();
    for step in ["nobody-leads-yet", "why-a-majority"] {
        assert_eq!(progress.of("02-leader-election", step), Some(StepOutcome::Wrong));
    }
    assert_eq!(Vec::from_iter(progress.missed().map(|(_, step)| step)), ["nobody-leads-yet"]);
    assert_eq!(progress.solution("elect-s3").map(|(actions, _)| *actions), Some(1));
}
