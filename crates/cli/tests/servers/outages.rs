//! Deadlines go on while no server runs.
//!
//! A test can't set the system clock. So it changes the calendar time that a stopped server has stored.

use std::time::{Duration, Instant};
use std::{fs, thread};

use raftarium_node::live::codec;
use raftarium_sim::store::duration;

use crate::harness::{TestEnv, assert_contains, with_env};
use crate::timing::{assume, eventually};

const SECOND: i64 = 1_000_000;
const HOUR: i64 = 3600 * SECOND;
const BRIEF: Duration = Duration::from_secs(2);

/// Has the same effect on a stopped server as putting its machine's clock forward by some microseconds.
fn move_calendar(env: &TestEnv, n: u16, by: i64) {
    let file = env.path(&format!("data/s{n}/disk.clock"));
    let (time, calendar): (u64, u64) = codec::decode(&mut &fs::read(&file).unwrap()[..]).unwrap();
    fs::write(file, codec::encode(&(time, calendar.strict_add_signed(-by)))).unwrap();
}

/// Returns the microseconds that the key `lease` has left.
fn time_left(env: &TestEnv, n: u16) -> i64 {
    duration::parse(&env.run_until_done(n, "TTL lease")).unwrap().cast_signed()
}

/// Writes a key that lives for an hour, and one that lives [`BRIEF`]ly. Returns a moment before that.
fn write_keys(env: &TestEnv) -> Instant {
    let began = Instant::now();
    env.run(1, "MULTI SET lease 1 TTL 3600s; SET token secret TTL 2s EXEC");
    began
}

/// Checks that `lease` has lost at least the time of an outage, and no more than has really passed.
#[track_caller]
fn assert_lease_ran_on(env: &TestEnv, n: u16, began: Instant) {
    let lost = (HOUR - time_left(env, n)) as u128;
    let passed = (began.elapsed() + Duration::from_millis(100)).as_micros();
    assert!((BRIEF.as_micros()..passed).contains(&lost), "{lost} of {passed}");
}

#[test]
fn a_key_expires_while_all_servers_are_down() {
    with_env(|env| {
        let servers = env.servers(3, "");
        let began = write_keys(env);
        env.run(1, "snapshot S1");
        env.wait_for_status(1, "a stored snapshot", |it| it.snapshot_index.0 > 0 && it.pending_writes == 0);
        drop(servers);
        assume(began.elapsed() < BRIEF / 2, "the servers stop before the key expires");
        thread::sleep(BRIEF);

        let _first = env.serve(1, &format!("--redis-port {}", env.port(8)));
        assert_eq!(env.run(1, "MULTI GET token; GET lease EXEC @S1 local"), "nil; \"1\"");
        let _others = [2, 3].map(|n| env.serve(n, ""));
        assert_eq!(env.exchange(8, b"GET token\nDBSIZE\nQUIT\n"), "$-1\r\n:1\r\n+OK\r\n");
        assert_lease_ran_on(env, 2, began);
        assert_contains(&env.replay(3, "expect linearizable"), "SET token secret");
    });
}

#[test]
fn a_key_expires_between_a_backup_and_the_start_of_its_server() {
    with_env(|env| {
        let server = env.serve(1, "--set reads=local --set election-timeout=1000..1500ms");
        env.wait_until_ready(1);
        let began = write_keys(env);
        env.raftarium(&format!("backup b --connect {}", env.address(1))).ends_with(0);
        drop(server);
        env.raftarium("restore b --dir restored-early").ends_with(0);
        let output = env.raftarium("recover data/s1 --dir recovered-early").ends_with(0);
        assume(output.contains("2 keys"), "the key lives until it is recovered");
        thread::sleep(BRIEF);

        assert_contains(&env.raftarium("restore b --dir restored-late").ends_with(0), "1 key");
        assert_contains(&env.raftarium("recover data/s1 --dir recovered-late").ends_with(0), "1 key");
        for folder in ["restored-early", "recovered-early", "restored-late", "recovered-late"] {
            let _server = env.serve(1, &format!("--dir {folder}"));
            assert_eq!(env.run(1, "KEYS"), "\"lease\"", "{folder}");
            assert_lease_ran_on(env, 1, began);
        }
    });
}

#[test]
fn a_clock_that_was_set_back_revives_nothing_and_measures_the_next_outage() {
    with_env(|env| {
        let server = env.serve(1, "");
        env.run(1, "MULTI SET lease 1 TTL 3600s; SET token secret TTL 100s EXEC");
        drop(server);
        move_calendar(env, 1, 600 * SECOND);
        drop(env.serve(1, ""));
        move_calendar(env, 1, -24 * HOUR);
        assert_contains(&env.raftarium("recover data/s1 --dir new").ends_with(0), "1 key");
        let server = env.serve(1, "");
        assert_eq!(env.run(1, "GET token"), "nil");
        assert!(time_left(env, 1) < 3000 * SECOND);
        drop(server);
        move_calendar(env, 1, 600 * SECOND);
        let _server = env.serve(1, "");
        assert!((1800 * SECOND..2400 * SECOND).contains(&time_left(env, 1)));
    });
}

#[test]
fn the_calendar_counts_only_if_no_server_has_run_on() {
    with_env(|env| {
        let mut servers = env.servers(2, "");
        env.run(1, "SET lease 1 TTL 3600s");
        env.wait_for_status(2, "no pending write", |it| it.pending_writes == 0);
        servers[1] = None;
        env.wait_for_status(1, "no leader", |it| it.leader.is_none());
        move_calendar(env, 2, 24 * HOUR);
        let began = Instant::now();
        servers[1] = Some(env.serve(2, ""));
        assume(began.elapsed() < Duration::from_secs(1), "S1 answers the starting S2 in time");
        assert!(time_left(env, 2) > 3000 * SECOND);

        // The first server to start has a clock that was set back, so only the second one notices the outage.
        drop(servers);
        move_calendar(env, 1, -24 * HOUR);
        move_calendar(env, 2, 2 * HOUR);
        let _servers = [1, 2].map(|n| env.serve(n, ""));
        assert_eq!(env.run_until_done(1, "GET lease"), "nil");
        env.replay(1, "expect linearizable");
        eventually("S1 to store the time to which it has skipped", || {
            let bytes = fs::read(env.path("data/s1/disk.clock")).unwrap();
            codec::decode::<(u64, u64)>(&mut &bytes[..]).unwrap().0.cast_signed() > 2 * HOUR
        });
    });
}

#[test]
fn after_a_long_outage_the_replay_begins_again() {
    with_env(|env| {
        let servers = env.servers(2, "");
        env.run(1, "SET before 1");
        drop(servers);
        // No script can last this long.
        (1..=2).for_each(|n| move_calendar(env, n, 365 * 24 * HOUR));
        let _servers = [1, 2].map(|n| env.serve(n, ""));
        env.run_until_done(1, "SET after 1");
        assert!(!env.replay_path(2, "/run", "expect S2 holds after=1").contains("SET before"));
        let oldest = env.get(2, "/run?oldest");
        assert_contains(&oldest, "a script can't hold more");
        env.raftarium("run -").with_input(&oldest).ends_with(0);
    });
}

#[test]
fn a_damaged_reading_is_reported_and_costs_no_data() {
    with_env(|env| {
        let server = env.serve(1, "");
        env.run(1, "SET lease 1 TTL 3600s");
        drop(server);
        fs::write(env.path("data/s1/disk.clock"), [1; 30]).unwrap();
        let _server = env.serve(1, "").wait_for("keys may expire late");
        assert!(time_left(env, 1) > 3000 * SECOND);
    });
}
