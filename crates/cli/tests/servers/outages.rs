//! Deadlines go on while no server runs.
//!
//! A test can't set the system clock. So it changes the calendar time that a stopped server has stored.

use std::time::{Duration, Instant};
use std::{fs, thread};

use nix::sys::signal::Signal;
use raftarium_node::live::codec;
use raftarium_sim::store::duration;

use crate::harness::{Process, TestEnv, assert_contains, with_env};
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
        // One voter of three can't confirm the outage.
        assert_eq!(env.run(1, "GET token @S1 local"), "\"secret\"");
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

        drop(servers);
        move_calendar(env, 1, 2 * HOUR);
        move_calendar(env, 2, 24 * HOUR);
        let _servers = [1, 2].map(|n| env.serve(n, ""));
        assert_eq!(env.run_until_done(1, "GET lease"), "nil");
        env.replay(1, "expect linearizable");
        eventually("S1 to store the time to which it has skipped", || {
            let bytes = fs::read(env.path("data/s1/disk.clock")).unwrap();
            (2 * HOUR..3 * HOUR)
                .contains(&codec::decode::<(u64, u64)>(&mut &bytes[..]).unwrap().0.cast_signed())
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

/// Starts servers that all hold the key `lease`, which lives for an hour.
fn servers_with_lease(env: &TestEnv, count: u16) -> Vec<Option<Process>> {
    let servers = env.servers(count, "");
    env.run(1, "SET lease 1 TTL 3600s");
    (1..=count).for_each(|n| env.wait_until_ready(n));
    servers
}

#[test]
fn one_wrong_clock_of_three_expires_nothing_even_if_it_starts_first_and_twice() {
    with_env(|env| {
        let servers = servers_with_lease(env, 3);
        // Without a leader, a server applies only its snapshot.
        env.run(3, "snapshot S3");
        env.wait_for_status(3, "a stored snapshot", |it| it.snapshot_index.0 > 0 && it.pending_writes == 0);
        drop(servers);
        move_calendar(env, 3, 48 * HOUR);
        drop(env.serve(3, ""));
        let wrong = env.serve(3, "");
        assert_eq!(env.run(3, "GET lease @S3 local"), "\"1\"");
        let _second = env.serve(1, "");
        assert!(time_left(env, 3) > 3000 * SECOND);
        let _wrong = wrong.wait_for("seconds more than the other servers confirm");
        let _third = env.serve(2, "");
        assert!(time_left(env, 2) > 3000 * SECOND);
        env.replay(1, "expect linearizable");
    });
}

#[test]
fn a_wrong_clock_expires_nothing_while_the_others_are_paused() {
    with_env(|env| {
        let mut servers = servers_with_lease(env, 3);
        servers[2] = None;
        move_calendar(env, 3, 48 * HOUR);
        servers.iter().flatten().for_each(|it| it.signal(Signal::SIGSTOP));
        let _wrong = env.serve(3, "");
        assert!(env.status(3).claimed_time.is_some());
        servers.iter().flatten().for_each(|it| it.signal(Signal::SIGCONT));
        env.wait_until_ready(3);
        assert!(time_left(env, 3) > 3000 * SECOND);
    });
}

#[test]
fn a_server_that_kept_running_outranks_a_majority_of_calendars() {
    with_env(|env| {
        let mut servers = servers_with_lease(env, 3);
        servers.truncate(1);
        (2..=3).for_each(|n| move_calendar(env, n, 48 * HOUR));
        let began = Instant::now();
        let _others = [2, 3].map(|n| env.serve(n, ""));
        assume(began.elapsed() < Duration::from_secs(2), "S1 answers the starting servers in time");
        assert!(time_left(env, 2) > 3000 * SECOND);
    });
}

#[test]
fn five_voters_outvote_a_clock_that_is_ahead_and_one_that_is_behind() {
    with_env(|env| {
        drop(servers_with_lease(env, 5));
        for (n, by) in [(1, 48 * HOUR), (2, -48 * HOUR), (3, HOUR / 2), (4, HOUR / 2), (5, HOUR / 2)] {
            move_calendar(env, n, by);
        }
        let _first = [1, 2].map(|n| env.serve(n, ""));
        let began = Instant::now();
        let _others = [3, 4, 5].map(|n| env.serve(n, ""));
        assume(began.elapsed() < Duration::from_secs(2), "the majority still waits for the last servers");
        assert!((1200 * SECOND..1800 * SECOND).contains(&time_left(env, 2)));
    });
}

#[test]
fn an_outage_is_not_forgotten_by_a_start_without_a_majority() {
    with_env(|env| {
        drop(servers_with_lease(env, 3));
        (1..=3).for_each(|n| move_calendar(env, n, 2 * HOUR));
        (1..=2).for_each(|n| drop(env.serve(n, "")));
        let _servers = [1, 2].map(|n| env.serve(n, ""));
        assert_eq!(env.run_until_done(1, "GET lease"), "nil");
    });
}

#[test]
fn a_reading_that_cannot_be_written_ends_no_server() {
    with_env(|env| {
        drop(servers_with_lease(env, 1));
        let (obstacle, file) = (env.path("data/s1/disk.clock.new"), env.path("data/s1/disk.clock"));
        fs::create_dir(&obstacle).unwrap();
        // It no longer fits, so it must go.
        move_calendar(env, 1, -HOUR);
        let _server = env.serve(1, "").wait_for("goes on and keeps trying");
        assert!(time_left(env, 1) > 3000 * SECOND && !file.exists());
        fs::remove_dir(obstacle).unwrap();
        eventually("the reading to be written", || file.exists());
    });
}
