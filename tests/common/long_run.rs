//! A 60-second simulation with faults, whose digest must be the same on every machine.

use std::fmt::Write;

use raftarium::raft::{ServerId, Time};
use raftarium_sim::sim::cluster::Cluster;
use raftarium_sim::sim::settings::{Setting, Share};
use raftarium_sim::sim::statement::{ClientId, Ends, Operation, Party, ReadMode, Setup, Statement};
use raftarium_sim::store::Command;

/// The expected result of [`digest`]. It changes with the cluster's behaviour; a failing test prints the new one.
pub const EXPECTED: u64 = 12_995_945_468_242_554_357;

/// Runs the simulation and returns the FNV-1a hash of its printed events.
pub fn digest() -> u64 {
    let mut cluster =
        Cluster::new(&Setup { servers: 5, seed: 42, ..Setup::default() }).expect("five servers");
    cluster.act(&network_faults()).expect("settings that go together");
    let mut hash = FnvHasher(0xcbf2_9ce4_8422_2325);
    for second in 0..60 {
        for statement in faults(second).into_iter().chain(commands(second)) {
            // Some statements are refused, such as killing a server that is down. That is deterministic too.
            let _ = cluster.act(&statement);
        }
        let end = Time((second + 1) * 1_000_000);
        while cluster.next_at().is_some_and(|at| at <= end) {
            cluster.step();
        }
        cluster.pass_to(end);
        for event in cluster.take_events() {
            write!(hash, "{event:?}").expect("a hash takes everything");
        }
    }
    hash.0
}

fn network_faults() -> Statement {
    Statement::Set(vec![
        Setting::Loss(Share(30_000)),
        Setting::Duplicate(Share(20_000)),
        Setting::ClockDrift(Share(10_000)),
        Setting::MaxInflight(4),
    ])
}

fn faults(second: u64) -> Vec<Statement> {
    let id = |n: u64| ServerId((n % 5) as u16 + 1);
    let one = id(second / 7);
    match second % 7 {
        0 => vec![Statement::Kill(one)],
        1 => vec![Statement::Pause(id(second / 7 + 2))],
        2 => vec![Statement::Start(one), Statement::Resume(id(second / 7 + 2))],
        3 => vec![Statement::Partition(vec![
            vec![id(second), id(second + 1)],
            vec![id(second + 2), id(second + 3), id(second + 4)],
        ])],
        4 => vec![Statement::Cut(Ends {
            from: Party::Server(id(second)),
            to: Party::Server(id(second + 3)),
            both: false,
        })],
        5 => vec![Statement::Heal(None), Statement::Snapshot(one)],
        _ => vec![Statement::Transfer { to: one, at: None }],
    }
}

fn commands(second: u64) -> impl Iterator<Item = Statement> {
    let lines =
        [format!("SET k{} {second}", second % 3), format!("GET k{}", second % 3), format!("SSET s {second}")];
    lines.into_iter().enumerate().map(|(client, line)| {
        let words: Vec<Vec<u8>> = line.split(' ').map(|word| word.as_bytes().to_vec()).collect();
        let command = Command::parse(&words).expect("a command of the store");
        let operation = Operation { command, at: None, how: ReadMode::AsSet, revision: None };
        Statement::Ask { client: ClientId(client as u32 + 1), operation }
    })
}

struct FnvHasher(u64);

impl Write for FnvHasher {
    fn write_str(&mut self, text: &str) -> std::fmt::Result {
        self.0 = text
            .bytes()
            .fold(self.0, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3));
        Ok(())
    }
}
