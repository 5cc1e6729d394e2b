//! `raftarium cluster`, and the prompt on it.

use std::io::{BufRead, BufReader, Write};
use std::time::Instant;

use nix::sys::signal::Signal;

use crate::harness::{Process, TestEnv, assert_contains, with_env};
use crate::timing::{MAX_WAIT, assume, eventually};

const PAGE: u16 = 19;

fn start(env: &TestEnv, first: u16, options: &str) -> Process {
    let (port, page) = (env.port(first), env.port(PAGE));
    env.raftarium(&format!("cluster {options} --port {port} --page-port {page} --no-browser"))
        .wait_for("Ctrl-C")
}

#[test]
fn what_is_done_to_the_processes_comes_back_in_the_stream() {
    with_env(|env| {
        let _cluster = start(env, 1, "3 --dir data");
        let mut stream = env.connect(PAGE);
        stream.write_all(b"GET /run?follow HTTP/1.0\r\nHost: localhost\r\n\r\n").unwrap();
        let mut lines = BufReader::new(stream).lines().map(|line| line.expect("the next line of the stream"));
        let pid = env.status(1).pid;
        for (statement, line) in [
            ("kill S1", "kill S1"),
            ("SET x 1", "SET x 1"),
            ("start S1", "real start S1"),
            ("pause S2", "pause S2"),
            ("resume S2", "resume S2"),
            ("partition S1 | S2 S3", "partition S1 | S2 S3"),
            ("heal", "heal"),
            ("disk S3 20ms", "disk S3 20ms"),
            ("add S4", "add S4"),
            ("remove S3", "remove S3"),
            ("add S3", "real start S3"),
        ] {
            eventually(&format!("the cluster to do `{statement}`"), || {
                env.try_run(PAGE, statement).inspect_err(|error| {
                    let was_done =
                        ["changes nothing", "runs already"].iter().any(|part| error.1.contains(part));
                    assume(!was_done, "whatever the cluster does is confirmed");
                })
            });
            let began = Instant::now();
            let mut in_time = lines.by_ref().take_while(|_| began.elapsed() < MAX_WAIT);
            let is_found = in_time.any(|it| {
                assert_ne!(it, "event: differs");
                it.contains(line)
            });
            assert!(is_found, "Gave up waiting for {line:?} in the stream");
        }
        assert_ne!(env.status(1).pid, pid);
        env.replay(4, "expect S4 holds x=1");
    });
}

#[test]
fn the_servers_end_with_the_cluster_and_their_data_stays() {
    with_env(|env| {
        let cluster = start(env, 1, "3 --dir data");
        env.run(2, "SET x 1");
        cluster.signal(Signal::SIGINT);
        cluster.ends_with(0);
        assert!(env.try_get(2, "/status").unwrap_err().is_unreachable());
        let other_size = format!("cluster 5 --dir data --no-browser --port {} --page-port 0", env.port(1));
        assert_contains(&env.raftarium(&other_size).ends_with(2), "holds a cluster of 3");

        let cluster = start(env, 11, "--dir data");
        assert_eq!(env.run(13, "GET x"), "\"1\"");
        drop(cluster);
        for n in 11..=13 {
            eventually(&format!("the server on port {n} to end"), || {
                env.try_get(n, "/status").is_err_and(|it| it.is_unreachable())
            });
        }
    });
}

#[test]
fn the_prompt_answers_as_the_simulated_one_and_outlives_its_server() {
    with_env(|env| {
        let _cluster = start(env, 1, "3 --dir data");
        let prompt =
            |input: &str| env.raftarium(&format!("repl --connect {}", env.address(1))).with_input(input);
        let commands =
            "SET k v\nGET k\nHSET h f:v\nHGET h f\nSSET s m\nSHAS s m\nSDEL s m\nDEL k\nGET k\nEXIT\nGET k\n";
        assert_eq!(prompt(commands).ends_with(0), "OK\n\"v\"\n1\n\"v\"\n1\nyes\n1\n1\nnil\n");
        assert_contains(&prompt("SSET s a #b\n").ends_with(2), "`SSET s a \"#b\"` or `SSET s a`");
        let (status, why) = env.http(1, "POST /do", "", "DEL k IFEQ w");
        assert_eq!(status, 400);
        assert_contains(&why, "`DELEX k IFEQ w`");
        assert_contains(&prompt("resume S2\n").ends_with(2), "S2 isn't paused");
        let refused = prompt("SET account 5\nMULTI\nDEL account\nDISCARD\n").ends_with(2);
        assert_contains(&refused, "Stopped at line 2");
        for guard in ["expect not safe", "CAS account 0 1", "MULTI CAS account 0 1; SET copy 1 EXEC"] {
            assert_contains(&prompt(&format!("{guard}\nDEL account\n")).ends_with(2), "Stopped at line 1");
        }
        let stopped = prompt("GET account\nexpect reply \"0\"\nDEL account\n").ends_with(2);
        assert_contains(&stopped, "the answer is \"5\"");
        let expected = "CAS account 0 1\nexpect reply no\nSADD account a\nexpect reply error WRONGTYPE\n\
                        SET account 1 NX\nSETNX account 1\nGET account\nexpect reply \"5\"\n";
        prompt(expected).ends_with(0);
        for line in ["DEL user:*", "SET z me IFEQ nil", "HSET e node:1 10.0.0.1:2379"] {
            assert_eq!(env.http(1, "POST /do", "", line).0, 400, "{line}");
        }
        let quoted = "SET z nil\nSET z a//b IFEQ \"nil\"\nGET z\nHSET e a:1 db.org:\"2\"\nDEL \"z*\"\n";
        assert_eq!(prompt(quoted).ends_with(0), "OK\nOK\n\"a//b\"\n2\n0\n");
        assert_contains(&prompt("step\n").ends_with(2), "can't be done to real servers");
        // `expect` alone would look at a replay that may not have reached the reply yet.
        let lines = "kill S1\nrun until leader within 300s\nINCR n\n\
                     run until reply 1 within 300s\nexpect reply 1\nstatus\nsave out\n";
        let output = prompt(lines).ends_with(0);
        ["was killed", "doesn't answer"].iter().for_each(|part| assert_contains(&output, part));
        assume(output.contains("leader in term"), "a leader answers `status` in time");
        #[cfg(unix)]
        assert_eq!(
            std::os::unix::fs::MetadataExt::mode(&env.path("out.raft").metadata().unwrap()) & 0o777,
            0o600
        );
        assert_contains(&env.raftarium("run out.raft").ends_with(0), "2 passed");
    });
}

#[test]
fn a_leader_that_is_cut_off_takes_a_write_and_never_commits_it() {
    with_env(|env| {
        let _cluster = start(env, 1, "3 --dir data --set election-timeout=600..900ms");
        env.run(1, "SET x 1");
        let old = env.leader(1);
        let others = [old % 3 + 1, (old + 1) % 3 + 1];
        env.run(old, &format!("partition S{old}"));
        let before = env.wait_for_status(old, "the partition", |it| !it.faults.cuts.is_empty());
        assume(before.is_leader(), "the leader stays until the partition begins");
        let refusal = env.try_run(old, "SET x lost").unwrap_err();
        let after = env.status(old);
        assume(after.term == before.term, "no election begins before the partition");
        assert_contains(&refusal.1, "outcome unknown");
        assert!(after.is_leader());
        env.run_until_done(others[0], "SET y 1");
        env.run(old, "heal");
        assert_eq!(env.run(old, "GET x"), "\"1\"");
    });
}
