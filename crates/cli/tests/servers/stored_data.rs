//! What backups hold, and how much data is listed and passed on.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;
use std::time::Duration;

use raftarium_sim::store::duration;

use crate::harness::{SAME_LEADER, TestEnv, assert_contains, with_env};
use crate::long_runs::{is_long_run, sized};
use crate::timing::{assume, assume_in_time, eventually};

/// Waits until the cluster's time has passed a span in microseconds, without a request.
fn let_time_pass(env: &TestEnv, n: u16, micros: u64) {
    let end = env.status(n).time.0 + micros;
    std::thread::sleep(Duration::from_micros(micros));
    env.wait_for_status(n, "a later time", |it| it.time.0 > end);
}

#[test]
fn a_key_that_expired_before_a_backup_stays_gone_and_the_others_keep_the_time_that_was_left() {
    with_env(|env| {
        let _server = env.serve(1, "");
        env.run(1, "MULTI SET user ada; SET lease 1 TTL 1000s; SET token secret TTL 1s EXEC");
        let_time_pass(env, 1, 3_000_000);
        assert_contains(
            &env.raftarium(&format!("backup b --connect {}", env.address(1))).ends_with(0),
            "2 keys",
        );
        assert!(!std::fs::read(env.path("b")).unwrap().windows(6).any(|bytes| bytes == b"secret"));
        env.raftarium("restore b --dir new").ends_with(0);
        let _restored = env.try_serve_at(1, 5, "--dir new").wait_for("listens");
        let left = duration::parse(&env.run(5, "TTL lease")).unwrap();
        assert!(left < 997_000_000, "{left}");
    });
}

#[test]
fn a_key_that_expired_without_a_majority_is_not_recovered() {
    with_env(|env| {
        let mut servers = env.servers(2, "");
        env.run(1, "MULTI SET user ada; SET lease 1 TTL 1000s; SET token secret TTL 2s EXEC");
        servers[1] = None;
        let_time_pass(env, 1, 2_200_000);
        drop(servers);
        assert_contains(&env.raftarium("recover data/s1 --dir new").ends_with(0), "2 keys");
        let _recovered = env.serve(1, "--dir new");
        assert_eq!(env.run(1, "KEYS"), "\"lease\" \"user\"");
    });
}

#[test]
fn a_follower_read_sees_the_present_time() {
    with_env(|env| {
        let _servers = env.servers(2, SAME_LEADER);
        env.run(1, "SET lease 1 TTL 1000s");
        let_time_pass(env, 1, 1_000_000);
        let left = duration::parse(&env.run(2, "TTL lease @S2 follower")).unwrap();
        assert!(left < 999_000_000, "{left}");
        for _ in 0..10 {
            env.run(1, "SET brief 1 TTL 1us");
            assert_eq!(env.run(2, "GET brief @S2 follower"), "nil");
        }
    });
}

/// Sends a Redis command, and returns the lines of its reply that aren't lengths.
fn redis(stream: &mut BufReader<TcpStream>, line: &str) -> Vec<String> {
    let words: Vec<String> = line.split(' ').map(|word| format!("${}\r\n{word}\r\n", word.len())).collect();
    stream.get_mut().write_all(format!("*{}\r\n{}", words.len(), words.concat()).as_bytes()).unwrap();
    let (mut lines, mut expected) = (Vec::new(), 1);
    while lines.len() < expected {
        let line = stream.lines().next().expect("an open connection").expect("a reply");
        if line.starts_with('-') {
            assume_in_time(&line);
        }
        match line.strip_prefix('*') {
            Some(count) => expected = expected + count.parse::<usize>().unwrap() - 1,
            None if line.starts_with('$') => {}
            None => lines.push(line),
        }
    }
    lines
}

fn servers_with_redis(env: &TestEnv) -> (impl Sized, [BufReader<TcpStream>; 2]) {
    let first =
        env.serve(1, &format!("{SAME_LEADER} --set election-timeout=5s..6s --redis-port {}", env.port(11)));
    let second =
        env.serve(2, &format!("{} --redis-port {}", env.join(1), env.port(12))).wait_for("has joined");
    ((first, second), [11, 12].map(|port| BufReader::new(env.connect(port))))
}

#[test]
fn a_scan_goes_in_steps_that_any_server_can_continue_and_misses_no_key() {
    with_env(|env| {
        let (_servers, mut ports) = servers_with_redis(env);
        let keys: BTreeSet<String> = (0..95).map(|n| format!("k{n}")).collect();
        let pairs: String = keys.iter().map(|key| format!(" {key} 1")).collect();
        redis(&mut ports[0], &format!("MSET a 1 z 1{pairs}"));
        redis(&mut ports[0], "SET k-brief 1 PX 1");
        let_time_pass(env, 1, 1000);
        assert_eq!(redis(&mut ports[1], "DBSIZE"), [":97"]);

        let (mut cursor, mut seen) = ("0".to_string(), Vec::new());
        for step in 0..10 {
            let mut page = redis(&mut ports[step / 2 % 2], &format!("SCAN {cursor} MATCH k*"));
            cursor = page.remove(0);
            assert_eq!((page.len(), cursor == "0"), if step < 9 { (10, false) } else { (5, true) });
            redis(&mut ports[0], &format!("DEL {}", page.join(" ")));
            seen.extend(page);
        }
        assert_eq!(seen, Vec::from_iter(keys));
        assert_eq!(redis(&mut ports[1], "SCAN 12345 COUNT 2"), ["0", "a", "z"]);
        for (line, reason) in [("SCAN x", "invalid cursor"), ("SCAN 0 COUNT 0", "COUNT")] {
            assert_contains(&redis(&mut ports[1], line)[0], reason);
        }
        for (other, replies) in [("GET a", ["1", ":2"]), ("INCR b", [":1", ":3"])] {
            ["MULTI", other, "DBSIZE"].iter().for_each(|line| drop(redis(&mut ports[1], line)));
            assert_eq!(redis(&mut ports[1], "EXEC"), replies);
        }
        // Only the transaction that writes has fetched the keys. A request that was sent again differs in its time and server.
        let run = env.replay(1, "expect S1 holds b=1");
        let requests =
            run.lines().filter(|line| line.contains("KEYS")).map(|line| line.splitn(6, ' ').last());
        assert_eq!(requests.collect::<BTreeSet<_>>().len(), 1);
    });
}

#[test]
fn local_reads_list_no_expired_key_even_without_a_majority() {
    with_env(|env| {
        let _first = env.serve(1, &format!("--set reads=local --redis-port {}", env.port(11)));
        let second = env.serve(2, &env.join(1)).wait_for("has joined");
        env.run(1, "MULTI SET user ada; SET lock me TTL 2s EXEC");
        eventually("S1 to apply the write", || env.run(1, "GET user") != "nil");
        drop(second);
        let_time_pass(env, 1, 2_200_000);
        let mut port = BufReader::new(env.connect(11));
        assert_eq!([redis(&mut port, "DBSIZE"), redis(&mut port, "SCAN 0")].concat(), [":1", "0", "user"]);
    });
}

#[test]
fn a_follower_gives_a_large_answer_or_names_its_size() {
    with_env(|env| {
        let (_servers, [mut leader, mut follower]) = servers_with_redis(env);
        let value = "x".repeat(100_000);
        (0..4).for_each(|n| drop(redis(&mut leader, &format!("HSET h {n} {value}"))));
        let mut transaction = |first: &str, reads| {
            let lines = ["MULTI", first].into_iter().chain(std::iter::repeat_n("HGETALL h", reads));
            lines.for_each(|line| drop(redis(&mut follower, line)));
            redis(&mut follower, "EXEC")
        };
        // The follower reads its own store if the answer has more than 1 MiB.
        let reads = sized(3, 85);
        assert_eq!(transaction("HLEN h", reads).iter().filter(|line| **line == value).count(), 4 * reads);
        // Unoptimised servers on a slow machine need longer for this than a Redis command may take.
        if is_long_run() {
            let refusal = transaction("INCR n", reads).remove(0);
            assume(!refusal.contains("is forgotten"), "the leader's first answer reaches the follower");
            assert_contains(&refusal, "the transaction was done, but its answer of 32 MiB");
            assert_eq!(env.run(1, "GET n"), "\"1\"");
        }
    });
}
