//! Tests the controls of faults that come and go, *Like etcd*, and the loads that the page offers.

use super::*;
use crate::examples::EXAMPLES;
use crate::examples::scenarios::SCENARIOS;
use crate::features::commands::action::Command;
use crate::features::commands::answers;
use crate::features::runs::plan::Plan;
use crate::features::search::state::Palette;
use crate::features::stage::{faults, network, schedule};
use crate::model::action::Action;
use crate::model::panes::Pane;
use crate::page_fixture;
use crate::raft::Micros;
use crate::recording::{Player, Recording};
use crate::script::statements::StatementInfo;
use crate::sim::event::Trigger;
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::{Setup, Statement};

fn find_choice(model: &Model, title: &str, label: &str) -> Option<Action> {
    let rows = [network::rows(&model.run_page()), schedule::rows(&model.run_page())].concat();
    let row = rows.into_iter().find(|row| row.title == title).expect(title);
    row.choices.into_iter().find(|choice| choice.label == label).expect(label).msg
}

fn press(model: &mut Model, title: &str, label: &str) {
    let action = find_choice(model, title, label).expect("it is allowed");
    update(model, action);
}

fn list_chips(model: &Model) -> Vec<String> {
    faults::list(&model.run_page()).into_iter().map(|choice| choice.label).collect()
}

fn is_damaged(model: &Model) -> bool {
    let cluster = &model.run().timeline.frame().cluster;
    cluster.network.any_cut() || cluster.machines.values().any(|machine| machine.host.is_none())
}

#[test]
fn one_press_brings_a_load_and_a_fault_within_seconds_and_another_mends_it() {
    for has_reduced_motion in [false, true] {
        let (mut model, _) = with_a_leader();
        model.with_run(|run, _, _| run.timeline.playback_mut().reduced_motion = has_reduced_motion);
        press(&mut model, "Random faults", "Crashes and splits");
        let load = "c2, c3 and c4 keep sending requests";
        assert_eq!(list_chips(&model), ["Random faults", load]);
        assert!(model.place.screen.open.has(Pane::Chart));
        watch(&mut model, 2);
        assert!(is_damaged(&model) && model.run().timeline.frame().cluster.clients.len() == 3);
        press(&mut model, "Random faults", "Off");
        assert!(!is_damaged(&model) && list_chips(&model) == [load]);
    }
}

#[test]
fn with_a_rule_off_random_faults_stop_at_the_first_harm() {
    let (mut model, _) = with_a_leader();
    update(&mut model, Command::Typed("break majority-elects".into()));
    press(&mut model, "Random faults", "Only splits");
    watch(&mut model, 10);
    assert!(!model.place.screen.open.has(Pane::Chart));
    let run = model.run();
    let harm = run.timeline.frame().violations.first().expect("a minority has elected a leader").event;
    assert!(
        !run.timeline.playback().playing
            && run.timeline.frame().event.as_ref().is_some_and(|event| event.id == harm)
    );
}

#[test]
fn play_stops_once_for_a_harm_that_shows_at_several_servers() {
    let lines = "break majority-commits; timeout S1; run 100ms; partition S1; SET x 1; run 1s; c2: SET x 2 @leader; run 1s";
    let played = crate::fixture::play_lines(5, lines.split("; "));
    let mut player = Player::open(played.recording().clone()).unwrap();
    let mut playback = crate::timeline::playback::Playback::new(&player, false);
    playback.choose_speed(crate::timeline::playback::REAL_TIME);
    let mut stops = 0;
    while player.now() < played.now() {
        playback.play();
        playback.advance(&mut player, 16_000.0);
        stops += usize::from(!playback.playing);
    }
    let violations = player.checked().witness.violations().len();
    assert!(0 < stops && stops < violations, "{stops} stops for {violations} violations");
}

#[test]
fn one_press_compares_the_two_rolling_restarts() {
    let (mut model, _) = with_a_leader();
    assert!(!model.page().offers_chart());
    press(&mut model, "Rolling restart", "Compare both");
    while model.run().timeline.job().is_some() {
        watch(&mut model, 1);
    }
    let both = model.run().compare.shown().unwrap();
    assert_eq!(both.names, ["Rolling restart without handover", "Rolling restart with handover"]);
    let [plain, handover] = both.comparison.counts.each_ref().map(|counts| {
        assert_eq!(counts.crashes, 5);
        let record = &counts.clients[0];
        record.summarize(crate::figures::clients::TimeRange::up_to(record.until()))
    });
    assert!(plain.answered > 0 && 2 * handover.downtime.0 < plain.downtime.0, "{plain:?} {handover:?}");
}

#[test]
fn a_fault_that_begins_a_branch_names_it_and_brings_the_chart_into_the_time_bar() {
    let (mut model, _) = with_a_leader();
    let start = model.run().timeline.now();
    update(&mut model, Command::Typed("SET x 1".into()));
    update(&mut model, Command::Typed("run 1s".into()));
    update(&mut model, Command::Typed("SET x 2".into()));
    update(&mut model, crate::model::action::SeekAction::ToTime(start + Micros::millis(500)));
    press(&mut model, "Rolling restart", "With handover");
    assert_eq!(model.run().branches.name(), "Rolling restart with handover");
    assert!(model.page().offers_chart());
}

#[test]
fn the_locks_disable_the_controls() {
    let model = page_fixture::at_address("#script=run%20400ms&locks=faults");
    assert!(find_choice(&model, "Rolling restart", "With handover").is_none());
    assert!(find_choice(&model, "Rolling restart", "Compare both").is_none());
    assert!(find_choice(&model, "Timeouts and options", "Like etcd").is_some());
    let model = page_fixture::at_address("#script=run%20400ms&locks=settings");
    assert!(find_choice(&model, "Rolling restart", "With handover").is_some());
    assert!(find_choice(&model, "Timeouts and options", "Like etcd").is_none());
}

#[test]
fn like_etcd_is_one_change_that_says_what_differs() {
    let (mut model, _) = with_a_leader();
    press(&mut model, "Timeouts and options", "Like etcd");
    assert_eq!(list_chips(&model), ["Like etcd"]);
    assert!(answers::latest(&model.run_page())[0].detail.contains("sessions stay on"));
    press(&mut model, "Timeouts and options", "Normal");
    assert_eq!(model.run().timeline.frame().cluster.settings, Default::default());
}

#[test]
fn the_search_finds_an_operators_words() {
    let (model, _) = with_a_leader();
    for (query, name) in [
        ("etcd", "Like etcd"),
        ("flap", "Flap the link S1 – S2, under load"),
        ("flapping", "Flap the link S1 – S2, under load"),
        ("rolling restart", "Rolling restart, under load"),
        ("fencing", "Scenario: The lock that expired"),
    ] {
        let palette = Palette::of(&model.page(), query);
        let first: Vec<&str> = palette.shown().iter().take(2).map(|item| item.name.as_str()).collect();
        assert!(first.contains(&name), "{query}: {first:?}");
    }
}

/// Runs only the settings and the loads of a recording, without loss, and counts the turns that the loads skip.
fn count_missed_turns(recording: &Recording) -> usize {
    let mut player = Player::new(Setup { given: Vec::new(), ..recording.setup.clone() }).unwrap();
    player.act(Statement::Set(vec![Setting::Loss(Share(0))])).unwrap();
    while player.checked().cluster.leader().is_none() {
        player.step();
    }
    for act in recording.acts.iter() {
        if matches!(act.statement, Statement::Load { load: Some(_), .. } | Statement::Set(_)) {
            player.act(act.statement.clone()).unwrap();
        }
    }
    player.run_to(player.now() + Micros::millis(2_500));
    let turns = player.events().iter().filter(|event| matches!(event.trigger, Trigger::Load(_)));
    assert!(turns.clone().count() > 1);
    turns.filter(|event| event.news.is_empty()).count()
}

#[test]
fn our_own_loads_miss_nothing_in_a_healthy_cluster() {
    let mut scripts = Vec::from_iter(EXAMPLES.iter().map(|it| it.script.to_string()));
    scripts.extend(SCENARIOS.iter().map(|it| it.script().to_string()));
    scripts.extend(StatementInfo::named("load").unwrap().examples[..2].iter().map(ToString::to_string));
    scripts.push("load c2".into());
    scripts.extend((0..4).map(|preset| Plan { clients: 5, preset, ..Plan::default() }.script()));
    for settings in ["like etcd", "set latency=40..60ms election-timeout=1..2s"] {
        let (mut model, _) = with_a_leader();
        update(&mut model, Command::Typed(settings.into()));
        press(&mut model, "Automatic clients", "On");
        scripts.push(model.run().timeline.player().recording().to_script(model.run().timeline.now()));
    }
    for script in scripts.iter().filter(|script| script.contains("load c")) {
        assert_eq!(count_missed_turns(&Recording::of_text(script).unwrap().0), 0, "{script}");
    }
    assert!(count_missed_turns(&Recording::of_text("load c1 rate=20/s").unwrap().0) > 0);
}
