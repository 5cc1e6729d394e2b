//! Tests scenarios, their URLs and paging through their notes.

use super::*;
use crate::examples::scenarios::SCENARIOS;
use crate::features::commands::action::Command;
use crate::features::guide::stops::{heading, of_notes};
use crate::features::runs::autosave::needs_saving;
use crate::features::share::state::ShareAction;
use crate::features::story::notes::slide;
use crate::model::action::{Action, OpenAction, SeekAction, TimeAction};
use crate::model::msg::Msg;
use crate::page_fixture;
use crate::story::{self, Action as Button};

/// How long a scenario may play from one caption to the next.
const MAX_STEP_SECONDS: u32 = 15;

#[test]
fn every_scenario_opens_from_its_link_and_waits_at_each_caption() {
    for scenario in SCENARIOS {
        let mut model = page_fixture::at_address(&scenario.fragment());
        assert!(of_notes(&model.run_page()).1.starts_with("Coming up: "), "{}", scenario.id);
        watch(&mut model, 3);
        assert_eq!(model.run().timeline.now(), Time(0), "{}: its summary is being read", scenario.id);
        for number in 1..=slide(model.run()).count {
            if number > 1 {
                update(&mut model, TimeAction::PlayOrPause);
            }
            watch(&mut model, MAX_STEP_SECONDS);
            assert_eq!(
                (slide(model.run()).number, model.run().timeline.playback().playing),
                (number, false),
                "{}",
                scenario.id
            );
        }
        assert!(!needs_saving(&model.page()));
        update(&mut model, ShareAction::Show);
        assert_eq!(model.place.screen.sharing.fragment(), scenario.fragment());
    }
}

#[test]
fn the_back_button_returns_to_the_run_before() {
    let (mut model, _) = with_a_leader();
    update(&mut model, Command::Button(Button::Crash));
    update(&mut model, OpenAction::Scenario("slow-disk"));
    assert!(model.has_pushed("#scenario=slow-disk"));
    update(&mut model, Msg::linked("#scenario=crash).".into()));
    assert_eq!(model.page().unmodified_scenario().map(|scenario| scenario.id), Some("crash"));
    update(&mut model, Msg::linked(String::new()));
    assert_eq!((statements(&model), model.run().name.as_str()), (vec!["kill S1".into()], "Run 1"));
    assert_eq!((model.page().unmodified_scenario(), model.run().timeline.playback().slowdown()), (None, 100));
}

#[test]
fn a_changed_scenario_is_the_visitors_own_run() {
    let mut model = page_fixture::at_address("#scenario=crash");
    watch(&mut model, 3);
    update(&mut model, Command::Button(Button::Split));
    assert!(model.page().unmodified_scenario().is_none() && model.effects.contains(&Effect::SaveRun));
}

#[test]
fn an_unknown_scenario_is_named() {
    assert_eq!(
        page_fixture::at_address("#scenario=crush").place.screen.notice.unwrap().text,
        "There is no scenario called `crush`."
    );
    assert_eq!(
        page_fixture::at_address("#scenario=").place.screen.notice.unwrap().text,
        "This link names no scenario."
    );
    let long =
        page_fixture::at_address(&format!("#scenario={}", "w".repeat(500))).place.screen.notice.unwrap().text;
    assert!(long.ends_with("w…`.") && long.len() < 80, "{long}");
}

#[test]
fn without_notes_the_clicker_goes_to_turning_points() {
    let mut model = new_model();
    model.run_mut().timeline.playback_mut().reduced_motion = true;
    // A timeout, the requests in flight, the first vote, and the vote that makes a majority.
    let leaders = [(); 4].map(|()| {
        update(&mut model, Action::GoToStop(Direction::Onward));
        has_leader(&model)
    });
    assert_eq!(leaders, [false, false, false, true]);
}

#[test]
fn a_changed_scenario_has_a_way_back_and_its_script_is_not_the_users_doing() {
    use crate::base::direction::Direction;
    use crate::features::guide;
    let mut model = page_fixture::at_address("#scenario=figure-8");
    model.run_mut().timeline.playback_mut().reduced_motion = true;
    for _ in 0..5 {
        update(&mut model, Action::GoToStop(Direction::Onward));
    }
    let (step, next) =
        (slide(model.run()), story::next(&model.run().timeline.frame().cluster, &model.run().guide.tried));
    update(&mut model, Command::Button(Button::Start));
    assert!(guide::card(&model.run_page(), &next).is_some());
    update(&mut model, SeekAction::Step(Direction::Back));
    assert_eq!(guide::card(&model.run_page(), &next), None);
    let way_back = heading::of(&model.page()).unwrap().stops.leave.msg.unwrap();
    update(&mut model, way_back);
    assert_eq!((slide(model.run()), model.run().timeline.playback().playing), (step, false));
    assert!(model.page().unmodified_scenario().is_some());
}

#[test]
fn the_previous_turning_point_turns_the_clock_back_to_the_latest_event() {
    use crate::base::direction::Direction;
    let mut model = page_fixture::at_address(
        "#script=cluster%203%0Aset%20timers=off%0Arun%2010ms%0Akill%20S1%0Arun%2050ms",
    );
    model.run_mut().timeline.go_to_latest();
    assert_eq!(model.run().timeline.now(), Time(60_000));
    update(&mut model, Action::GoToStop(Direction::Back));
    assert_eq!(model.run().timeline.now(), Time(10_000));
}
