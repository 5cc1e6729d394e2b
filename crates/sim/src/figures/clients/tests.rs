use super::*;
use crate::fixture::{play_lines, run_line};
use crate::recording::{CommandLine, Player};
use crate::sim::statement::Party;

/// Plays lines, which are separated by semicolons, on three servers that S1 has led since 100 ms.
fn play(lines: &str) -> Player {
    play_lines(
        3,
        ["set fsync=0ms latency=10ms", "timeout S1", "run 100ms"].into_iter().chain(lines.split("; ")),
    )
}

fn record_of(player: &Player) -> ClientRecord {
    player.figures().up_to(player.now()).clients
}

fn whole(record: &ClientRecord) -> TimeRange {
    TimeRange::up_to(record.until())
}

fn summarize(lines: &str) -> Summary {
    let record = record_of(&play(lines));
    record.summarize(whole(&record))
}

fn millis(from: u64, to: u64) -> TimeRange {
    TimeRange { from: Time(from * 1_000), to: Time(to * 1_000) }
}

#[test]
fn each_ending_is_counted() {
    let sum = summarize(
        "SET x 1; c2: SET x 2 @S2; run 100ms; kill S3; c3: SET x 3 @S3; run 1s; kill S2; c4: GET x; c4: GET y; run 2s",
    );
    assert_eq!([sum.answered, sum.refused, sum.unknown, sum.waiting], [1, 1, 1, 2]);
    assert_eq!(sum.slowest, Some(Micros::millis(2_000)));
}

#[test]
fn time_counts_from_entering_a_request() {
    let mut player = play("SET x 1; SET x 2; run 1s");
    let line = CommandLine { waited: Micros::millis(700), ..CommandLine::default() };
    player.act_as(crate::fixture::parse_statement("SET x 3"), line).unwrap();
    run_line(&mut player, "run 100ms");
    let list = |player: &Player| {
        let record = record_of(player);
        Vec::from_iter(record.list_requests(whole(&record)).iter().map(Request::time))
    };
    assert_eq!(list(&player), [millis(100, 140), millis(100, 180), millis(400, 1_140)]);
    assert_eq!(record_of(&player).summarize(millis(0, 1_200)).longest_gap, Some(millis(400, 1_140)));
    let mut replayed = Player::open(player.recording().clone()).unwrap();
    replayed.run_to(player.now());
    assert_eq!(list(&replayed), list(&player));
}

#[test]
fn an_outage_lasts_while_no_write_can_be_saved() {
    let check = |lines: &str, expected: &[(u64, u64, Option<Obstacle>)]| {
        let record = record_of(&play(lines));
        let outages = record.list_outages(whole(&record), Micros(0));
        let found =
            Vec::from_iter(outages.iter().map(|it| {
                (it.from.0 / 1_000, it.to.0 / 1_000, record.find_obstacle(*it).map(|(why, _)| why))
            }));
        assert_eq!(found, expected, "{lines}");
        assert_eq!(record.summarize(whole(&record)).outages, expected.len(), "{lines}");
    };
    check("kill S2; SET x 1; run 1s", &[]);
    // S2 commits the write at 250 ms, but the client learns that only when it asks again.
    check(
        "SET x 1; run 25ms; kill S1; run 75ms; timeout S2; run 2s",
        &[(100, 640, Some(Obstacle::NoLeader))],
    );
    check("partition S1 | S2 S3; heal; run 1s", &[]);
    check("set timers=off; kill S1; run 200ms; timeout S2; run 1s", &[(100, 320, Some(Obstacle::NoLeader))]);
    check("kill S2; kill S3; run 2s", &[(100, 2_100, Some(Obstacle::NoMajority))]);
    check(
        "set timers=off loss=100%; run 170ms; set loss=10%; run 1s",
        &[(100, 270, Some(Obstacle::StuckLeader))],
    );
    check(
        "set timers=off; disk S2 full; run 1s; disk S3 full; run 400ms; disk S2 usual",
        &[(1_100, 1_500, Some(Obstacle::StuckLeader))],
    );
    check("set timers=off; cut c1 - S1; SET x 1; run 1s", &[(100, 1_100, None)]);
}

#[test]
fn a_missed_turn_is_blamed_on_the_rate_only_in_a_healthy_cluster() {
    let count = |lines| Some(summarize(lines)).map(|sum| (sum.missed, sum.missed_by_rate)).unwrap();
    assert_eq!(count("load c1 rate=10/s; run 1s"), (0, 0));
    // A write takes 40 ms, so every second turn is missed.
    assert_eq!(count("load c1 rate=40/s mix=set:1; run 1s"), (20, 20));
    assert_eq!(count("load c1 rate=10/s; kill S2; kill S3; run 1s"), (9, 0));
}

#[test]
fn missed_turns_keep_an_outage_in_the_percentiles() {
    let record = record_of(&play("load c1 rate=20/s; run 10s; kill S2; kill S3; run 1s"));
    assert!(record.measure_latencies(whole(&record)).percentile(99) > Some(800_000));
}

#[test]
fn untrue_answers_are_counted() {
    let count = |lines: &str| Some(summarize(lines)).map(|sum| [sum.old, sum.maybe_old, sum.wrong]).unwrap();
    let behind = "set timers=off; SET x 1; run 100ms; beat S1; run 50ms; partition S3; SET x 2; run 100ms";
    assert_eq!(count(&format!("{behind}; GET x @S3 local; run 50ms")), [1, 0, 0]);
    assert_eq!(count(&format!("{behind}; GET x @S3 local; kill S1; kill S2; run 50ms")), [1, 0, 0]);
    assert_eq!(count(&format!("{behind}; kill S1; kill S2; GET x @S3 local; run 50ms")), [0, 1, 0]);
    // S3 has the latest y when the read begins. The write of y is applied only while the answer travels.
    assert_eq!(count(&format!("{behind}; SET y 1; run 15ms; c2: GET y @S3 local; run 50ms")), [0, 0, 0]);
    let doubled = "set sessions=off; INCR n; run 35ms; drop S1 -> c1; run 2s";
    assert_eq!(count(doubled), [0, 0, 1]);
    let refused = "break unknown-is-not-failed; cut S1 -> c1; SET x 1 @S1; run 1s";
    assert_eq!(count(refused), [0, 0, 1]);
}

#[test]
fn faults_are_read_from_the_cluster() {
    let [s1, s2, s3] = [1, 2, 3].map(ServerId);
    let check = |lines: &str, expected: &[FaultKind]| {
        let record = record_of(&play(lines));
        let kinds = record
            .faults
            .current()
            .into_iter()
            .flat_map(|faults| faults.iter().map(|fault| fault.kind.clone()));
        assert_eq!(Vec::from_iter(kinds), expected, "{lines}");
    };
    check("kill S2; pause S3", &[FaultKind::Crashed(vec![s2]), FaultKind::Paused(vec![s3])]);
    check("kill S2; start S2; partition S1; heal", &[]);
    check("kill S3; remove S3; run 1s", &[]);
    check("partition S1", &[FaultKind::Split(vec![vec![s1], vec![s2, s3]])]);
    check("cut S2 - S1", &[FaultKind::Cut(s1.into(), vec![s2.into()])]);
    check("cut S1 -> S3; cut S2 -> S3", &[FaultKind::Deaf(s3.into(), vec![s1.into(), s2.into()])]);
    check("cut S1 - c1", &[FaultKind::Cut(Party::Client(ClientId(1)), vec![s1.into()])]);
    check("set latency=50ms", &[FaultKind::SlowNetwork(Micros::millis(50))]);
    let failing = FaultKind::Disk(s2, Some(crate::sim::statement::DiskFault::Fails));
    check("disk S2 fails; SET x 1; run 100ms", &[FaultKind::Crashed(vec![s2]), failing]);
}

#[test]
fn the_future_is_known_until_the_past_is_changed() {
    let mut player = play("load c1 rate=10/s; run 1050ms");
    let count = |player: &Player| player.known_clients().summarize(millis(0, 9_000)).answered;
    player.seek(Time(500_000));
    player.note("A caption changes nothing").unwrap();
    assert_eq!(count(&player), 10);
    run_line(&mut player, "kill S2");
    assert_eq!(count(&player), 3);
}

/// Returns a number below `limit`, and advances a simple random number generator.
fn draw(state: &mut u64, limit: u64) -> u64 {
    *state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
    (*state >> 33) % limit
}

#[test]
fn the_tree_counts_any_range_with_little_work() {
    let mut random = 1;
    let mut tree = RequestTree::default();
    let mut times = Vec::new();
    for nth in 0..20_000 {
        // The first hundred are a paste, and the others end a little out of order.
        let entered_at = Time(if nth < 100 { 7 } else { nth * 1_000 + draw(&mut random, 50_000) });
        tree.insert(Request::unsent(entered_at, entered_at + Micros(40_000 + draw(&mut random, 20_000))));
        times.push(entered_at);
    }
    for nth in 0..30 {
        let from = Time(if nth == 0 { 7 } else { times[draw(&mut random, 20_000) as usize].0 });
        let range = TimeRange { from, to: from + Micros(draw(&mut random, 20_000_000)) };
        let (mut requests, mut cells) = (0, 0);
        tree.visit(range, Some(u64::BITS), &mut |cell| {
            (requests, cells) = (requests + cell.count, cells + 1)
        });
        assert_eq!(requests, times.iter().filter(|at| range.contains(**at)).count() as u64, "{range:?}");
        assert!(cells < 200, "{cells} cells for {range:?}");
    }
}

#[test]
fn the_longest_gap_of_any_range_is_found() {
    let mut random = 1;
    let mut gaps = Gaps::default();
    let mut all = Vec::new();
    let mut now = Time(0);
    for _ in 0..1_500 {
        let from = now + Micros(draw(&mut random, 100));
        now = from + Micros(1 + draw(&mut random, 100_000));
        gaps.open(from);
        gaps.close(now, true, Micros(0));
        all.push(TimeRange { from, to: now });
    }
    for _ in 0..100 {
        let from = Time(draw(&mut random, now.0));
        let range = TimeRange { from, to: from + Micros(1_000 + draw(&mut random, now.0)) };
        let expected = all.iter().filter_map(|gap| gap.within(range)).map(TimeRange::length).max();
        assert_eq!(gaps.find_longest(range).map(TimeRange::length), expected, "{range:?}");
    }
}
