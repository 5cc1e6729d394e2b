//! Two clients add items to one set or hash at the same time, on three servers.

use raftarium_raft::raft::{Micros, Time};
use raftarium_sim::recording::Player;
use raftarium_sim::script::{self, Line};
use raftarium_sim::sim::statement::{Setup, Statement};

/// `#` stands for a new name. `growth.mjs` has the same order.
const COMMANDS: [&str; 3] = ["SSET s #", "HSET h #:1", "MULTI SSET s #; INCR n EXEC"];

/// The time that two additions get.
const ROUND: Micros = Micros::millis(80);

/// Makes the additions as the page does: recorded, judged, and with a frame after each round.
pub fn run(command: usize, additions: u64) {
    let mut player = Player::new(Setup { servers: 3, ..Setup::default() }).expect("a good set-up");
    for round in 0..additions / 2 {
        player.run_to(Time(1_000_000 + round * ROUND.0));
        player.frame();
        for client in [1, 2] {
            player.act(addition(COMMANDS[command], client, round)).expect("it can be done");
        }
    }
    let cluster = &player.checked().cluster;
    let done: usize = cluster.clients.values().map(|client| client.closed.len()).sum();
    assert!(done as u64 >= additions - 10, "only {done} additions have ended");
}

fn addition(command: &str, client: u32, round: u64) -> Statement {
    let line = format!("c{client}: {}", command.replace('#', &format!("{round}-{client}")));
    let Ok(Some(Line::Act(statement))) = script::parse_line(&line) else { panic!("not a statement: {line}") };
    statement
}
