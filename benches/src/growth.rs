//! Two clients add items to one set or hash at the same time, on three servers.

use raftarium::check::CheckedCluster;
use raftarium::raft::{Micros, Time};
use raftarium::script::{self, Line};
use raftarium_sim::recording::Player;
use raftarium_sim::sim::cluster::Cluster;
use raftarium_sim::sim::statement::{Setup, Statement};

/// `#` stands for a new name. `growth.mjs` has the same order.
const COMMANDS: [&str; 3] = ["SSET s #", "HSET h #:1", "MULTI SSET s #; INCR n EXEC"];

/// The time that two additions get.
const ROUND: Micros = Micros::millis(80);

/// Makes the additions in the simulator alone (layer 0), with the judge (1), or recorded and with frames as in the page.
pub fn run(layer: usize, command: usize, additions: u64) {
    let setup = Setup { servers: 3, ..Setup::default() };
    let rounds = (0..additions / 2).map(|round| {
        let both = [1, 2].map(|client| addition(COMMANDS[command], client, round));
        (Time(1_000_000 + round * ROUND.0), both)
    });
    let cluster = match layer {
        0 => rounds.fold(Cluster::new(&setup).expect("a good set-up"), |mut cluster, (at, both)| {
            while cluster.next_at().is_some_and(|next| next <= at) && cluster.step() {}
            both.iter().for_each(|statement| cluster.act(statement).expect("it can be done"));
            cluster.take_events();
            cluster
        }),
        1 => {
            let mut run = CheckedCluster::new(&setup).expect("a good set-up");
            for (at, both) in rounds {
                while run.cluster.next_at().is_some_and(|next| next <= at) && run.step().is_some() {}
                both.iter().for_each(|statement| drop(run.act(statement).expect("it can be done")));
            }
            run.cluster
        }
        _ => {
            let mut player = Player::new(setup).expect("a good set-up");
            for (at, both) in rounds {
                player.run_to(at);
                player.frame();
                both.into_iter().for_each(|statement| player.act(statement).expect("it can be done"));
            }
            player.checked().cluster.clone()
        }
    };
    let done: usize = cluster.clients.values().map(|client| client.closed.len()).sum();
    assert!(done as u64 >= additions - 10, "only {done} additions have ended");
}

fn addition(command: &str, client: u32, round: u64) -> Statement {
    let line = format!("c{client}: {}", command.replace('#', &format!("{round}-{client}")));
    let Ok(Some(Line::Act(statement))) = script::parse_line(&line) else { panic!("not a statement: {line}") };
    statement
}
