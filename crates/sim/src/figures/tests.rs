use super::*;
use crate::fixture::run_line;
use crate::recording::Player;
use crate::sim::statement::Setup;

fn execute(player: &mut Player, lines: &[&str]) {
    lines.iter().for_each(|line| run_line(player, line));
}

/// Returns three servers led by S1, with timers off and a latency of 10 ms.
fn player_with_leader() -> Player {
    let mut player = Player::new(Setup::default()).unwrap();
    execute(&mut player, &["set timers=off fsync=0ms latency=10ms", "timeout S1", "run 100ms"]);
    player
}

fn total(player: &Player) -> Bucket {
    player.figures().total()
}

#[test]
fn an_election_is_counted_with_its_term_and_messages() {
    let bucket = total(&player_with_leader());
    assert_eq!((bucket.elections, bucket.won, bucket.term), (1, 1, Term(1)));
    // Two RequestVotes and two AppendEntries, each with a reply.
    assert_eq!(bucket.messages, 8);
    assert_eq!((bucket.commands, bucket.messages_per_command()), (0, None));
}

#[test]
fn latency_is_measured_from_append_to_commit() {
    let mut player = player_with_leader();
    let before = total(&player);
    execute(&mut player, &["SET x 1", "run 100ms"]);
    let bucket = total(&player);
    assert_eq!(bucket.commands, 1);
    // A round trip of 20 ms, rounded down by at most 1/64.
    let p50 = bucket.latency.percentile(50).unwrap();
    assert!((19_687..=20_000).contains(&p50), "{p50}");
    assert_eq!(bucket.messages - before.messages, 4);
    assert_eq!(bucket.messages_per_command(), Some(1_200));
    assert!(bucket.bytes > before.bytes);
}

#[test]
fn bytes_are_counted_as_encoded() {
    let mut player = player_with_leader();
    execute(&mut player, &["SET x 1", "run 100ms"]);
    let sent = player.events().iter().flat_map(|event| event.sent());
    let bytes = sent.filter_map(|packet| match &packet.body {
        Body::Server(message) => Some(wire::encode_message(message).len() as u64),
        _ => None,
    });
    assert_eq!(total(&player).bytes, bytes.sum::<u64>());
}

#[test]
fn availability_is_counted_to_the_microsecond() {
    let mut player = player_with_leader();
    let check = |player: &Player, expected: [u64; 3]| {
        assert_eq!(total(player).time.map(|span| span.0 / 1_000), expected);
    };
    execute(
        &mut player,
        &["kill S2", "run 50ms", "kill S3", "run 30ms", "start S3", "run 5ms", "kill S1", "run 7ms"],
    );
    execute(&mut player, &["note \"the end\""]);
    check(&player, [80 + 50 + 5, 30, 20 + 7]);
    execute(
        &mut player,
        &[
            "start S1",
            "timeout S1",
            "run 40ms",
            "cut S1 -> S3",
            "run 11ms",
            "heal",
            "run 2ms",
            "note \"the end\"",
        ],
    );
    check(&player, [135 + 20 + 2, 30 + 11, 27 + 20]);
}

#[test]
fn seeking_restores_the_figures_of_that_moment() {
    let mut player = Player::new(Setup { servers: 5, ..Setup::default() }).unwrap();
    let mut seen = Vec::new();
    for statement in ["load c1 rate=50/s", "run 400ms", "kill S1", "run 3s", "start S1", "run 2s"] {
        execute(&mut player, &[statement]);
        seen.push((player.now(), player.figures().clone()));
        // Keep the next statement out of the saved moment.
        execute(&mut player, &["run 1ms"]);
    }
    for index in [4, 1, 5, 0, 3] {
        let (moment, figures) = &seen[index];
        player.seek(*moment);
        assert_eq!(player.figures(), figures, "at {moment:?}");
    }
    let there = player.figures().clone();
    player.back();
    assert_ne!(*player.figures(), there);
    player.step();
    assert_eq!(*player.figures(), there);
}

#[test]
fn a_long_run_needs_a_bounded_number_of_buckets() {
    let mut player = player_with_leader();
    execute(&mut player, &["SET x 1", "run 1s"]);
    let short = total(&player);
    execute(&mut player, &["run 3600s", "SET x 2", "run 1s"]);
    let figures = player.figures();
    assert!(
        figures.buckets.len() <= MAX_BUCKETS && figures.buckets.len() > MAX_BUCKETS / 4,
        "{}",
        figures.buckets.len()
    );
    assert!(figures.appended.is_empty());
    let long = figures.total();
    assert_eq!((long.commands, long.elections), (short.commands + 1, short.elections));
    let available = long.time[0].0 / 1_000_000;
    assert!((3_600..3_602).contains(&available), "{available} s");
}

#[test]
fn merging_buckets_keeps_the_totals() {
    let mut player = Player::new(Setup::default()).unwrap();
    execute(&mut player, &["load c1 rate=20/s", "run 5s"]);
    let coarse = player.figures().coarser(24);
    assert!(coarse.buckets.len() <= 24);
    assert_eq!(coarse.total(), total(&player));
}

#[test]
fn the_csv_has_one_row_per_bucket() {
    let mut player = player_with_leader();
    execute(&mut player, &["SET x 1", "run 100ms"]);
    let rows: Vec<String> = rows(player.figures()).collect();
    let columns = |row: &str| row.split(',').count();
    assert!(rows.iter().all(|row| columns(row) == columns(&csv_header())), "{rows:?}");
    assert_eq!(rows[0], "0,0.01,1,0,1,0,,,2,14,,,0,0,0.01,0,0,0,0,0,0,0,0,,,,0");
    assert!(rows.iter().any(|row| row.starts_with("0.13,0.14,0,0,1,1,19.9680,19.9680,")), "{rows:#?}");
}

#[test]
fn manually_set_terms_are_counted() {
    let mut player = player_with_leader();
    execute(&mut player, &["send S2 -> S1 AppendEntries term=7"]);
    assert_eq!(total(&player).term, Term(7));
    assert_eq!(player.figures().availability, Availability::NoLeader);
}
