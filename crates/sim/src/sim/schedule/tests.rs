//! Tests the faults that come and go, by the statements that they run.

use crate::fixture::run_line;
use crate::raft::{Micros, Time};
use crate::recording::{Player, Recording};
use crate::sim::event::Trigger;

fn play(script: &str) -> Player {
    let (recording, end) = Recording::of_text(script).unwrap();
    let mut player = Player::open(recording).unwrap();
    player.run_to(end);
    player
}

/// Lists the statements that the schedule has run, each after its time in milliseconds.
fn list_steps(player: &Player) -> Vec<String> {
    let mut steps = Vec::new();
    for event in player.events().iter().filter(|event| event.user_statement().is_none()) {
        if let Trigger::Act(statement) = &event.trigger {
            steps.push(format!("{} {statement}", event.at.0 / 1_000));
        }
    }
    steps
}

fn steps_of(script: &str) -> Vec<String> {
    list_steps(&play(script))
}

/// Lists the servers that are down, and the directions that are cut.
fn list_damage(player: &Player) -> Vec<String> {
    let cluster = &player.checked().cluster;
    let down = cluster.machines.iter().filter(|(_, it)| it.host.is_none()).map(|(id, _)| id.to_string());
    down.chain(cluster.network.cuts().map(|(from, to)| format!("{from}>{to}"))).collect()
}

#[test]
fn a_link_flaps_in_its_rhythm_until_it_is_switched_off_or_healed() {
    let begin = "flap S1 -> S2 down=100ms up=300ms\nrun 450ms";
    let flaps = ["0 cut S1 -> S2", "100 heal S1 -> S2", "400 cut S1 -> S2"];
    assert_eq!(steps_of(&format!("{begin}\nflap off\nrun 1s")), [&flaps[..], &["450 heal"]].concat());
    assert_eq!(steps_of(&format!("{begin}\nheal\nrun 1s")), flaps);
}

#[test]
fn a_rolling_restart_keeps_its_rhythm_in_a_healthy_cluster() {
    assert_eq!(
        steps_of("run 1s\nrolling-restart\nrun 7s"),
        ["1000 kill S1", "2000 start S1", "3000 kill S2", "4000 start S2", "5000 kill S3", "6000 start S3"]
    );
}

#[test]
fn with_handover_no_leader_is_stopped() {
    let steps = steps_of("timeout S1\nrun 1s\nrolling-restart handover down=200ms up=200ms\nrun 5s");
    let expected = [
        "1000 transfer S3 @S1",
        "2000 kill S1",
        "2200 start S1",
        "2400 kill S2",
        "2600 start S2",
        "2800 transfer S2 @S3",
        "3800 kill S3",
        "4000 start S3",
    ];
    assert_eq!(steps, expected);
}

#[test]
fn a_rolling_restart_waits_for_a_spare_voter_and_for_the_previous_server() {
    let steps = steps_of("timeout S2\nrun 100ms\nkill S3\nrolling-restart\nrun 2s\nstart S3\nrun 1ms");
    assert_eq!(steps, ["2100 kill S1"]);
    let slow =
        "cluster 5\ntimeout S2\nrun 100ms\nrolling-restart down=100ms up=100ms\nrun 110ms\npause S1\nrun 1s";
    assert_eq!(steps_of(slow), ["100 kill S1", "200 start S1"]);
    assert_eq!(steps_of(&format!("{slow}\nresume S1\nrun 1ms"))[2], "1210 kill S2");
}

#[test]
fn one_or_two_servers_can_be_restarted_too() {
    assert_eq!(steps_of("cluster 1\nrun 1s\nrolling-restart handover\nrun 3s").len(), 2);
    assert_eq!(steps_of("cluster 2\nrun 1s\nrolling-restart\nrun 6s").len(), 4);
}

#[test]
fn only_the_seed_decides_the_random_faults() {
    let steps = |setup: &str| steps_of(&format!("cluster 5\n{setup}\nrandom-faults every=400ms\nrun 4s"));
    let usual = steps("");
    assert!(
        ["kill", "start", "partition", "heal"].iter().all(|verb| usual.iter().any(|it| it.contains(verb)))
    );
    for other in
        ["like etcd", "set loss=30%", "set timers=off", "timeout S4\nload c2", "break majority-elects"]
    {
        assert_eq!(steps(other), usual, "{other}");
    }
    assert_ne!(steps("seed 2"), usual);
}

#[test]
fn random_faults_keep_to_their_kinds() {
    let has = |kind: &str, verb: &str| {
        let steps = steps_of(&format!("set timers=off\nrandom-faults {kind}\nrun 60s"));
        steps.iter().any(|step| step.contains(verb))
    };
    assert!(has("crash", "kill") && !has("crash", "partition"));
    assert!(has("split", "partition") && !has("split", "kill"));
}

#[test]
fn switching_off_mends_at_once_what_the_faults_broke_and_nothing_else() {
    let by_hand = "cluster 5\ntimeout S1\nsettle\nkill S5\ncut S1 -> S2";
    let faults = "flap S1 - S2 down=30ms up=20ms\nflap S3 - S4 down=70ms up=10ms\nrandom-faults every=100ms";
    let mut player = play(&format!("{by_hand}\n{faults}\nrolling-restart down=50ms up=10ms"));
    for _ in 0..60 {
        player.run_to(player.now() + Micros::millis(17));
        let mut stopped = player.clone();
        for stop in player.checked().cluster.schedule().unwrap().list_stops() {
            stopped.act(stop).unwrap();
        }
        assert_eq!(list_damage(&stopped), ["S5", "S1>S2"], "{:?}", list_steps(&stopped));
    }
}

#[test]
fn a_server_that_was_started_or_wiped_by_hand_is_left_alone() {
    let begin = "timeout S2\nrun 100ms\nrolling-restart\nrun 100ms";
    assert_eq!(steps_of(&format!("{begin}\nstart S1\nrun 100ms\nkill S1\nrun 3s")), ["100 kill S1"]);
    assert_eq!(steps_of(&format!("{begin}\nwipe S1\nrun 3s")), ["100 kill S1"]);
}

#[test]
fn a_stored_run_meets_the_same_faults() {
    let mut player = play("cluster 5\nload c2 rate=5/s\nrandom-faults every=300ms\nrun 1s");
    run_line(&mut player, "flap S1 - S2 down=100ms up=100ms");
    run_line(&mut player, "random-faults off");
    player.run_to(Time(1_500_000));
    let replayed = play(&player.recording().to_script(player.now()));
    assert_eq!(replayed.events(), player.events());
    let (recording, _) = Recording::from_script(&player.recording().to_script(player.now())).unwrap();
    assert_eq!(recording.acts.len(), 4);
}

#[test]
fn random_faults_compact_a_long_log_so_that_restarts_stay_cheap() {
    let logs = "given S1 log=1*600 commit=600\ngiven S2 log=1*600 commit=600\ngiven S3 log=1*600 commit=400";
    let steps = steps_of(&format!("set timers=off\n{logs}\nrandom-faults split\nrun 10s"));
    let snapshots = Vec::from_iter(steps.iter().filter_map(|step| Some(step.split_once(" snapshot ")?.1)));
    assert_eq!(snapshots, ["S1", "S2"]);
}

#[test]
fn the_schedule_does_not_grow_in_an_hour() {
    let player = play("cluster 5\nset timers=off\nrandom-faults\nrun 3600s");
    assert!((1_800..3_600).contains(&player.events().len()), "{}", player.events().len());
    assert!(format!("{:?}", player.checked().cluster.schedule()).len() < 1_000);
}
