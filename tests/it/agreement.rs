//! Clients get the same answers regardless of batching, pipelining, snapshots and restarts of idle servers.

#[path = "../common/random_runs.rs"]
mod random_runs;

use raftarium::check::CheckedCluster;
use raftarium_sim::sim::event::{EventDetail, Outcome};
use raftarium_sim::sim::statement::{ClientId, Setup, Statement};
use raftarium_sim::world::Dice;

use crate::fixture::parse_statement;
use crate::long_runs::sized;

const COMMANDS: [&str; 10] = [
    "SET x 1",
    "SET x 2",
    "APPEND x a",
    "GET x",
    "INCR n",
    "GET n",
    "DEL x",
    "SSET s a b",
    "SDEL s a",
    "SMEMBERS s",
];

/// The answers that clients got, in order.
type Answers = Vec<(ClientId, u64, Outcome)>;

/// A cluster in which everything settles after each line.
struct Run {
    checked: CheckedCluster,
    answers: Answers,
}

impl Run {
    fn begin(settings: &str) -> Run {
        let mut run = Run { checked: CheckedCluster::new(&Setup::default()).unwrap(), answers: Vec::new() };
        run.execute("set timers=off fsync=0ms");
        if !settings.is_empty() {
            run.execute(&format!("set {settings}"));
        }
        run.execute("timeout S1");
        run
    }

    fn execute(&mut self, line: &str) {
        for statement in [parse_statement(line), Statement::Settle(Vec::new())] {
            for event in self.checked.act(&statement).unwrap_or_else(|why| panic!("{line}: {why}")) {
                let answers = event.news.into_iter().filter_map(|news| match news {
                    EventDetail::Closed { client, sequence, outcome, .. } => {
                        Some((client, sequence, outcome))
                    }
                    _ => None,
                });
                self.answers.extend(answers);
            }
        }
    }
}

/// Plays the commands of a seed. S3 misses some of them, catches up, and leads in the end.
fn collect_answers(seed: u64, settings: &str, at_quiet_moment: &[&str]) -> Answers {
    let (mut dice, mut run) = (Dice::new(seed), Run::begin(settings));
    for number in 0..30 {
        match number {
            8 => run.execute("kill S3"),
            15 => at_quiet_moment.iter().for_each(|line| run.execute(line)),
            20 => ["start S3", "beat S1"].into_iter().for_each(|line| run.execute(line)),
            25 => ["beat S1", "transfer S3"].into_iter().for_each(|line| run.execute(line)),
            _ => {}
        }
        run.execute(&format!("c{}: {}", 1 + dice.throw(3), dice.pick(&COMMANDS)));
    }
    assert_eq!(run.checked.witness.violations(), []);
    assert!(run.checked.cluster.machines.values().all(|machine| machine.is_running()));
    run.answers
}

#[test]
fn replication_settings_do_not_change_answers() {
    let variants = [
        "max-inflight=4",
        "max-batch=1 max-inflight=4 early-send=on",
        "snapshot-every=3",
        "snapshot-every=3 snapshot-chunk=5",
        "snapshot-every=3 snapshot-chunk=5 max-inflight=4",
    ];
    for seed in 0..sized(2, 10) {
        let baseline = collect_answers(seed, "", &[]);
        assert!(baseline.len() >= 30, "{baseline:?}");
        for settings in variants {
            assert_eq!(collect_answers(seed, settings, &[]), baseline, "seed {seed} with {settings}");
        }
    }
}

#[test]
fn a_restart_at_a_quiet_moment_changes_nothing() {
    for seed in 0..sized(2, 10) {
        let baseline = collect_answers(seed, "", &[]);
        let follower = ["kill S2", "start S2", "beat S1"];
        let leader = ["kill S1", "start S1", "timeout S1"];
        for restart in [follower, leader] {
            assert_eq!(collect_answers(seed, "", &restart), baseline, "seed {seed} with {restart:?}");
        }
    }
}

#[test]
#[ignore = "needs 100 runs; `cargo xtask long-runs` runs it"]
fn random_runs_play_as_they_do_in_a_browser() {
    assert_eq!(random_runs::digest(), random_runs::EXPECTED);
}
