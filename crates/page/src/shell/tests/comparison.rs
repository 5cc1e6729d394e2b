//! Tests that a comparison has the stops of the single run, takes a "what if", and is kept over a reload.

use super::*;
use crate::examples::scenarios::SCENARIOS;
use crate::facts;
use crate::features::compare::bookmark;
use crate::features::compare::state::{CompareAction, RunComparison, WhatIfAction};
use crate::features::guide::stops::offer_figure_8;
use crate::features::story::action::StoryAction;
use crate::features::story::notes;
use crate::model::action::{Action, OpenAction, TimeAction, ToolAction};
use crate::model::input::Input;
use crate::model::msg::Msg;
use crate::model::panes::Pane;
use crate::recording::Player;
use crate::recording::link::locks::Locks;
use crate::sim::event::Trigger;

const NEXT: Action = Action::GoToStop(Direction::Onward);
const BACK: Action = Action::GoToStop(Direction::Back);

/// Captions share their time with each other, with faults, and with a `settle` whose length depends on the settings.
const CROWDED: &str = "cluster 3\nset timers=off\nnote \"a\"\ntimeout S1\nsettle\nnote \"b\"\nnote \"c\"\nkill S3\n\
                       run 50ms\nSET x 1\nrun 100ms\nnote \"d\"\nkill S2\nnote \"e\"\nkill S1";

fn open_scenario(id: &'static str) -> Model {
    let mut model = new_model();
    update(&mut model, OpenAction::Scenario(id));
    model
}

fn open_script(script: &str) -> Model {
    let mut model = new_model();
    update(&mut model, OpenAction::Begin { name: None, script: script.into(), play: false });
    model
}

fn compare(model: &mut Model, change: &str) {
    update(model, CompareAction::With(change.into()));
    assert_eq!(model.run().compare.error(), "");
}

fn shown(model: &Model) -> &RunComparison {
    model.page().comparison_shown().expect("the comparison is open")
}

/// Returns the text of the caption that is the player's latest event.
fn latest_caption(player: &Player) -> Option<String> {
    let Trigger::Act(statement) = &player.events().last()?.trigger else { return None };
    if let Statement::Note(text) = &**statement { Some(text.clone()) } else { None }
}

/// Goes through all captions in both directions, and checks each against the single run.
fn check_captions(mut model: Model, change: &str) {
    let mut single = model.clone();
    let count = notes::in_run(model.run().timeline.player()).count();
    update(&mut model, Input::ReducedMotion(true));
    compare(&mut model, change);
    update(&mut model, CompareAction::Seek(Time(0)));
    for _ in 0..=count {
        update(&mut model, BACK);
    }
    let forwards = (1..=count).map(|number| (NEXT, Some(number)));
    let backwards = (1..=count).rev().map(|number| (BACK, Some(number)));
    for (press, number) in forwards.chain([(NEXT, None)]).chain(backwards) {
        update(&mut model, press);
        let both = shown(&model);
        let Some(number) = number else {
            assert_eq!(both.at, both.end);
            continue;
        };
        notes::go_to_number(single.run_mut(), number);
        let context = format!("{}, caption {number}", single.run().name);
        assert_eq!(Some(&both.told[0]), notes::slide(single.run()).text.as_ref(), "{context}");
        assert_eq!(
            both.players[0].events().last(),
            single.run().timeline.player().events().last(),
            "{context}"
        );
        assert_eq!(
            latest_caption(&both.players[1]),
            latest_caption(single.run().timeline.player()),
            "{context}"
        );
        assert_eq!(both.players.each_ref().map(Player::now), [single.run().timeline.now(); 2], "{context}");
    }
}

#[test]
fn a_comparison_visits_every_caption_of_every_scenario() {
    for scenario in SCENARIOS {
        check_captions(open_scenario(scenario.id), "break commit-own-term");
    }
}

#[test]
fn a_caption_is_found_in_a_run_that_has_more_or_fewer_events_at_its_time() {
    for change in ["prevote=on", "noop=off"] {
        check_captions(open_script(CROWDED), change);
    }
}

#[test]
fn neither_playing_nor_pausing_takes_a_run_past_its_next_caption() {
    let mut model = open_script(CROWDED);
    compare(&mut model, "prevote=on");
    assert_eq!(shown(&model).told[0], "a", "the runs differ from that time on");
    for caption in ["b", "c", "d", "e"] {
        for msg in [NEXT, Action::Time(TimeAction::PlayOrPause), NEXT] {
            update(&mut model, msg);
        }
        let mut furthest = 0;
        while shown(&model).is_moving() {
            furthest = furthest.max(shown(&model).players[1].executed_statement_count());
            update(&mut model, Msg::Frame(100_000.0));
        }
        assert_eq!(shown(&model).told[0], caption);
        assert!(furthest <= shown(&model).players[1].executed_statement_count(), "{caption}");
    }
}

#[test]
fn a_reload_keeps_the_comparison_at_its_stop_and_view() {
    let (branched, _) = branches::model_with_two_branches();
    for (mut model, request) in [
        (open_script(CROWDED), CompareAction::With("prevote=on".into())),
        (open_script("cluster 3\nrun 1s"), CompareAction::With("seed 7".into())),
        (branched, CompareAction::Branch(0)),
    ] {
        let mut reloaded = model.clone();
        for msg in
            [Action::Compare(request), Action::Tool(ToolAction::Toggle(Pane::History)), NEXT, NEXT, NEXT]
        {
            update(&mut model, msg);
        }
        // The reload comes while the runs are on their way.
        let text = serde_json::to_string(&bookmark::write(shown(&model))).unwrap();
        update(&mut model, NEXT);
        reloaded.with_run(|run, role, cx| {
            bookmark::restore(run, role, cx, &serde_json::from_str(&text).unwrap())
        });
        let [before, after] = [&model, &reloaded].map(shown).map(|both| {
            (&both.names, &both.told, both.view, both.players.each_ref().map(Player::time_and_event_count))
        });
        assert_eq!(after, before);
    }
}

#[test]
fn a_damaged_bookmark_opens_what_it_can() {
    let seed = r#"{"Changed":"seed 7"}"#;
    let end_of_time = format!(r#"{{"Time":{{"at":{},"sentences":[null,null]}}}}"#, u64::MAX);
    for (other, stop, opens) in [
        (r#"{"Branch":9}"#, r#""Beginning""#, false),
        (r#"{"Changed":"kill S1"}"#, r#""Beginning""#, false),
        (seed, r#"{"Caption":99}"#, true),
        (seed, &end_of_time, true),
    ] {
        let mut model = open_script(CROWDED);
        let text = format!(r#"{{"other":{other},"stop":{stop},"view":"Rings"}}"#);
        model.with_run(|run, role, cx| {
            bookmark::restore(run, role, cx, &serde_json::from_str(&text).unwrap())
        });
        assert_eq!(
            model.page().comparison_shown().map(|both| both.at <= both.end),
            opens.then_some(true),
            "{text}"
        );
        assert_eq!(model.run().compare.error(), "");
    }
}

#[test]
fn figure_8_loses_a_saved_write_only_without_the_rule() {
    let mut model = open_scenario("figure-8");
    let labels =
        |model: &Model| Vec::from_iter(offer_figure_8(&model.page()).iter().map(|offer| offer.label));
    assert_eq!(labels(&model), ["Compare with and without the rule", "Ending (e): kept"]);
    assert_eq!(labels(&open_scenario("figure-8-e")), ["Ending (d): lost"]);
    assert!(labels(&open_scenario("crash")).is_empty());
    let last = notes::slide(model.run()).count;
    notes::go_to_number(model.run_mut(), last);
    let press = offer_figure_8(&model.page()).remove(0).msg.unwrap();
    update(&mut model, press);
    update(&mut model, Input::ReducedMotion(true));
    for _ in 0..=last {
        update(&mut model, NEXT);
    }
    let both = shown(&model);
    assert!(both.at == both.end && both.told[0].starts_with("(d)"), "{:?}", both.told);
    assert_eq!(both.names, ["With the rule", "Without the rule"]);
    assert_eq!(
        both.harms,
        [None, Some("x = 2 was saved, and then lost. Skipping a rule allowed this.".into())]
    );
    assert_eq!(both.players.each_ref().map(|it| facts::lost_entries(&it.checked().cluster).len()), [0, 1]);
}

#[test]
fn each_side_is_titled_by_its_own_setting_or_rule() {
    let mut model = open_script("cluster 3\nseed 3\nrun 1s\nset prevote=on\nbreak keep-vote");
    for (change, titles) in [
        ("prevote=off", ["With prevote=on", "With prevote=off"]),
        ("seed 7", ["With seed 3", "With seed 7"]),
        ("mend keep-vote", ["Without the rule", "With the rule"]),
    ] {
        compare(&mut model, change);
        assert_eq!(shown(&model).names, titles);
    }
}

/// Compares two runs that elect different leaders, at the first of two captions. Their recording later crashes S5.
fn compare_different_leaders() -> Model {
    let mut model = open_script("cluster 5\nrun 1s\nnote \"a\"\nrun 10ms\nkill S5\nnote \"b\"");
    update(&mut model, Input::ReducedMotion(true));
    compare(&mut model, "seed 7");
    update(&mut model, NEXT);
    let [one, other] = list_leaders(&model);
    assert!(one != other && shown(&model).told[0] == "a");
    model
}

fn list_leaders(model: &Model) -> [Option<ServerId>; 2] {
    shown(model).players.each_ref().map(|player| player.checked().cluster.leader())
}

fn list_last_statements(model: &Model) -> [String; 2] {
    shown(model)
        .players
        .each_ref()
        .map(|player| player.recording().acts.last().unwrap().statement.to_string())
}

fn submit(model: &mut Model, line: &str) {
    update(model, WhatIfAction::Submit(line.into()));
}

/// Presses *Next* until the "what if" is over, and returns the model at its last stop.
fn play_what_if(model: &mut Model) -> Model {
    for _ in 0..80 {
        let before = model.clone();
        update(model, NEXT);
        if shown(model).what_if.is_none() {
            return before;
        }
    }
    panic!("the clicker never returns");
}

#[test]
fn a_presented_what_if_without_a_leader_starts_the_timers_of_both_runs() {
    let mut model = open_script("cluster 3\nset timers=off\ntimeout S1\nrun 100ms\nnote \"a\"");
    model.surface.is_presenting = true;
    compare(&mut model, "prevote=on");
    update(&mut model, Input::ReducedMotion(true));
    update(&mut model, NEXT);
    assert_eq!(list_leaders(&model), [Some(ServerId(1)); 2]);
    submit(&mut model, "kill S1");
    update(&mut model, NEXT);
    assert!(shown(&model).describe_what_if().unwrap().contains("`set timers=on`"));
    assert!(list_leaders(&play_what_if(&mut model)).iter().all(Option::is_some));
}

#[test]
fn a_what_if_plays_in_both_runs_and_returns_to_its_stop() {
    let mut model = compare_different_leaders();
    let recording = model.run().timeline.player().recording().clone();
    let leaders = list_leaders(&model);
    let results = shown(&model).comparison.table();
    submit(&mut model, "kill leader");
    assert_eq!(list_last_statements(&model), leaders.map(|id| format!("kill {}", id.unwrap())));
    assert_ne!(shown(&model).comparison.table(), results);
    let successors = list_leaders(&play_what_if(&mut model));
    assert!((0..2).all(|side| successors[side].is_some() && successors[side] != leaders[side]));
    assert_eq!((shown(&model).told[0].as_str(), list_leaders(&model)), ("a", leaders));
    assert!(
        shown(&model).comparison.table() == results
            && *model.run().timeline.player().recording() == recording
    );

    // Without a majority, the clusters never settle.
    submit(&mut model, "partition S1 | S2 | S3 | S4 | S5");
    assert!(shown(&play_what_if(&mut model)).at > shown(&model).at);
    for way_back in [BACK, Action::Story(StoryAction::Resume), WhatIfAction::Escape.into()] {
        submit(&mut model, "kill leader");
        update(&mut model, way_back);
        assert_eq!((shown(&model).told[0].as_str(), list_leaders(&model)), ("a", leaders));
    }
}

#[test]
fn a_request_goes_to_each_runs_own_leader_and_a_message_is_dropped_in_its_own_run() {
    let mut model = compare_different_leaders();
    submit(&mut model, "SET x 1");
    let requests = list_last_statements(&model);
    for (request, leader) in requests.iter().zip(list_leaders(&model)) {
        assert!(request.contains(&leader.unwrap().to_string()), "{request}");
        assert!(shown(&model).describe_what_if().unwrap().contains(request.as_str()), "{request}");
    }

    let mut model = open_script("cluster 3\nset timers=off\ntimeout S1\nnote \"a\"\nrun 1ms\nkill S3");
    compare(&mut model, "prevote=on");
    update(&mut model, WhatIfAction::Run(1, "drop m1".into()));
    assert_eq!(list_last_statements(&model), [Statement::Note("a".into()).to_string(), "drop m1".into()]);
    assert!(shown(&model).told[0].contains("belongs to the other run"));
    assert_eq!(
        shown(&model).describe_what_if().unwrap(),
        "`drop m1` replaces the later actions of both runs. "
    );
    let ending = shown(&play_what_if(&mut model)).describe_what_if().unwrap();
    assert!(ending.ends_with("`set timers=on`. Next returns to your stop. "), "{ending}");
}

#[test]
fn an_action_that_both_runs_refuse_changes_nothing() {
    let mut model = compare_different_leaders();
    model.visitor.locks = Locks::read("settings");
    for (line, reason) in [
        ("start S1", "Nothing changed: S1"),
        ("kil S1", "kill"),
        ("frobnicate", "`frobnicate` isn't known here."),
        ("break frobnicate", "`frobnicate` isn't known here."),
        ("run 1s", "only commands that change"),
        ("# kill S1", "only commands that change"),
        ("set prevote=on", "Locked"),
    ] {
        submit(&mut model, line);
        let both = shown(&model);
        assert!(both.what_if.is_none() && both.refusal.contains(reason), "{line}: {}", both.refusal);
        assert!(!both.refusal.contains("help"), "this field refuses `help`: {}", both.refusal);
    }
    update(&mut model, NEXT);
    assert_eq!((shown(&model).told[0].as_str(), shown(&model).refusal.as_str()), ("b", ""));
}

#[test]
fn a_reload_keeps_a_what_if_and_its_way_back() {
    let mut model = compare_different_leaders();
    let mut reloaded = model.clone();
    // Only the first run has crashed the server that is started.
    for line in ["kill leader", &format!("start {}", list_leaders(&model)[0].unwrap()), "SET x \"a b\""] {
        submit(&mut model, line);
        update(&mut model, NEXT);
    }
    let text = serde_json::to_string(&bookmark::write(shown(&model))).unwrap();
    reloaded
        .with_run(|run, role, cx| bookmark::restore(run, role, cx, &serde_json::from_str(&text).unwrap()));
    let [before, after] = [&model, &reloaded]
        .map(shown)
        .map(|both| (both.at, both.end, &both.told, both.players.each_ref().map(Player::recording)));
    assert_eq!(after, before);
    play_what_if(&mut reloaded);
    assert_eq!(shown(&reloaded).told[0], "a");
}
