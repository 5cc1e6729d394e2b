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
    assert_eq!(sum.slowest(), Some(Micros::millis(2_000)));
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
    let mut replayed = Player::open(player.recording().clone()).unwrap();
    replayed.run_to(player.now());
    assert_eq!(list(&replayed), list(&player));
}

/// Checks each outage's start and end in milliseconds, and its main cause.
#[track_caller]
fn check_outages(lines: &str, expected: &[(u64, u64, Obstacle)]) {
    let record = record_of(&play(lines));
    let describe = |it: Outage| (it.time.from.0 / 1_000, it.time.to.0 / 1_000, it.list_causes()[0].0);
    assert_eq!(Vec::from_iter(record.list_outages(whole(&record)).map(describe)), expected, "{lines}");
}

#[test]
fn an_outage_lasts_while_no_write_can_be_saved() {
    use Obstacle::{Disks, Handover, NoLeader, NoMajority};
    check_outages("kill S2; kill S3; run 2s", &[(100, 2_100, NoMajority)]);
    // S2 is elected at 320 ms, and commits its no-op one round trip later.
    check_outages("set timers=off; kill S1; run 200ms; timeout S2; run 1s", &[(100, 340, NoLeader)]);
    check_outages("set timers=off noop=off; kill S1; run 200ms; timeout S2; run 1s", &[(100, 340, NoLeader)]);
    check_outages("set timers=off; partition S1; run 200ms; timeout S2; run 1s", &[(100, 340, NoLeader)]);
    check_outages(
        "set timers=off; cut S2 -> S1; cut S3 -> S1; run 1s; heal; run 1s",
        &[(100, 1_100, NoLeader)],
    );
    check_outages("set timers=off; pause S1; run 300ms; resume S1; run 1s", &[(100, 400, NoLeader)]);
    check_outages("transfer S2; run 1s", &[(100, 150, Handover)]);
    check_outages("set timers=off loss=100%; run 170ms; set loss=10%; run 1s", &[(100, 270, NoMajority)]);
    let lost = "link S1 - S2 loss=100%; link S1 - S3 loss=100%; link S2 - S3 loss=100%; run 1s";
    check_outages(lost, &[(100, 1_100, NoMajority)]);
    let full = "set timers=off; disk S2 full; run 1s; disk S3 full; run 400ms; disk S2 usual";
    check_outages(full, &[(1_100, 1_500, Disks)]);
}

#[test]
fn neither_a_short_lived_leader_nor_a_short_break_ends_an_outage() {
    let falls = "set timers=off; kill S1; run 100ms; start S1; timeout S2; run 25ms; kill S2; run 100ms; timeout S3; run 1s";
    check_outages(falls, &[(100, 365, Obstacle::NoLeader)]);
    let breaks =
        "set timers=off; partition S1; run 100ms; heal; run 5ms; partition S1; run 100ms; heal; run 1s";
    check_outages(breaks, &[(100, 305, Obstacle::NoLeader)]);
}

#[test]
fn slowness_and_stuck_clients_are_no_outages() {
    for lines in [
        "kill S2",
        "partition S1; heal",
        "cut c1 - S1",
        "link c1 - S1 latency=70ms",
        "disk S1 100ms",
        "disk S1 blocks 60ms",
        "break majority-commits; set timers=off; partition S1",
    ] {
        check_outages(&format!("load c1 rate=4/s mix=set; {lines}; run 2s"), &[]);
    }
}

#[test]
fn a_write_that_gets_through_between_two_faults_ends_the_outage() {
    // The entry goes out while only that direction works, and the answer returns while only the other does.
    let lines = "set timers=off; disk S2 10ms; kill S3; cut S2 -> S1; SET x 1; run 25ms; cut S1 -> S2; heal S2 -> S1; run 1s";
    check_outages(lines, &[(100, 140, Obstacle::NoMajority), (140, 1_125, Obstacle::NoMajority)]);
}

#[test]
fn the_wait_for_the_first_leader_is_no_outage_and_a_lone_server_has_its_own() {
    let count = |servers, lines: &str| {
        let record = record_of(&play_lines(servers, lines.split("; ")));
        record.summarize(whole(&record)).outages
    };
    assert_eq!(count(3, "kill S1; kill S2; SET x 1; run 1s; start S1; run 2s"), 0);
    assert_eq!(count(1, "run 1s; set loss=100%; run 1s"), 0);
    assert_eq!(count(1, "run 1s; kill S1; run 1s; start S1; run 1s"), 1);
}

#[test]
fn a_wait_names_what_it_was_for() {
    use WaitCause::{Answer, Link, Outage, Timeout, Turn};
    let check = |lines: &str, expected: &[(WaitCause, u64)]| {
        let record = record_of(&play(lines));
        let request = record.summarize(whole(&record)).longest_wait.unwrap();
        let causes =
            record.list_wait_causes(&request).into_iter().map(|(cause, time)| (cause, time.0 / 1_000));
        assert_eq!(Vec::from_iter(causes), expected, "{lines}");
    };
    check("SET x 1; run 1s", &[(Answer, 40)]);
    check("SET x 1; SET x 2; SET x 3; run 1s", &[(Turn, 80)]);
    check("kill S1; SET x 1; run 60ms; timeout S2; run 1s", &[(Timeout, 400), (Outage, 100)]);
    check("cut c1 - S1; SET x 1 @S1; run 1s", &[(Link, 500)]);
    check("cut c1 - S1; SET x 1; run 300ms", &[(Link, 300)]);
    check("set election-timeout=5..6s; run 100ms; disk S1 700ms; SET x 1; run 650ms", &[(Answer, 650)]);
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
    let lossy = "link S1 - S2 loss=100%; link S1 - S3 loss=100%";
    check(lossy, &[FaultKind::Split(vec![vec![s1], vec![s2, s3]])]);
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
