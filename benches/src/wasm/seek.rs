//! Records a long run, to measure memory use and seeking.
//!
//! Five servers serve either one client (20 operations a second) or two (25 together). The log is compacted every
//! 1,000 entries, or never.

use raftarium_raft::raft::Time;
use raftarium_sim::check::CheckedCluster;
use raftarium_sim::recording::{Bound, Player};
use raftarium_sim::script::{self, Line};
use raftarium_sim::sim::statement::{Setup, Statement};

/// The light and the heavy load.
const LOADS: [&[&str]; 2] = [
    &["load c1 rate=20/s mix=get:1,set:1 keys=3"],
    &["load c1 rate=20/s mix=get:3,set:2,incr:1 keys=10", "load c2 rate=5/s mix=get:1,set:1 keys=10"],
];

const SECOND: u64 = 1_000_000;

fn setup(compacted: bool) -> Setup {
    let mut setup = Setup { servers: 5, seed: 7, ..Setup::default() };
    if let Ok(Some(Line::Act(Statement::Set(settings)))) = script::parse_line("set snapshot-every=1000")
        && compacted
    {
        setup.settings.set_all(&settings).expect("a good setting");
    }
    setup
}

fn loads(heavy: bool) -> Vec<Statement> {
    let parsed = LOADS[usize::from(heavy)].iter().map(|line| script::parse_line(line).expect("a statement"));
    parsed
        .map(|line| if let Some(Line::Act(act)) = line { act } else { panic!("a statement acts") })
        .collect()
}

/// Records a run within a memory limit, as the page does.
pub fn record(seconds: u64, compacted: bool, heavy: bool, bound: Bound) -> Player {
    let mut player = Player::new(setup(compacted)).expect("a good set-up");
    player.set_memory_limit(bound);
    player.run_to(Time(SECOND));
    loads(heavy).into_iter().for_each(|load| player.act(load).expect("it can be done"));
    player.run_to(Time(seconds * SECOND));
    player
}

/// Plays the same run without recording it.
pub fn alone(seconds: u64, compacted: bool, heavy: bool) -> CheckedCluster {
    let mut run = CheckedCluster::new(&setup(compacted)).expect("a good set-up");
    while run.cluster.next_at().is_some_and(|at| at <= Time(SECOND)) && run.step().is_some() {}
    loads(heavy).iter().for_each(|load| drop(run.act(load).expect("it can be done")));
    while run.cluster.next_at().is_some_and(|at| at <= Time(seconds * SECOND)) && run.step().is_some() {}
    run
}
