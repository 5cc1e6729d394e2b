//! A hash or set that keeps growing costs work in proportion to its additions, in the stores, the judge and the player.

use crate::check::Verdict;
use crate::fixture::run_line;
use crate::long_runs::sized;
use crate::raft::{Micros, Time};
use crate::recording::Player;
use crate::sim::statement::Setup;
use crate::store::work;
use crate::story::data::{Data, Sight};

/// Has two clients add items at the same time, and reads the data as the page does. `#` in the command is a new name.
fn grow(command: &str, rounds: usize) {
    let mut player = Player::new(Setup { servers: 3, ..Setup::default() }).unwrap();
    player.run_to(Time(1_000_000));
    for round in 0..rounds {
        for client in [1, 2] {
            let line = format!("c{client}: {}", command.replace('#', &format!("{round}-{client}")));
            run_line(&mut player, &line);
        }
        while player.checked().cluster.clients.values().any(|client| client.open.is_some()) {
            player.run_to(player.now() + Micros::millis(5));
        }
        Data::of(&player.frame().cluster, false, &Sight { lines: 5, ..Sight::default() });
    }
    let cluster = &player.checked().cluster;
    let store = &cluster.machines[&cluster.leader().unwrap()].host.as_ref().unwrap().store;
    assert_eq!(store.revision(), 2 * rounds as u64);
    assert_eq!(player.frame().linearizable, Verdict::Linearizable);
}

#[test]
fn three_times_the_additions_touch_at_most_four_times_the_items() {
    let commands = ["SSET s #", "HSET h #:1", "MULTI SSET s #; HSET h #:1; INCR n EXEC"];
    for command in commands.into_iter().skip(sized(2, 0)) {
        let [few, many] = sized([30, 90], [150, 450]).map(|rounds| work::of(|| grow(command, rounds)));
        assert!(many <= 4 * few, "{command}: {few}, then {many}");
    }
}
