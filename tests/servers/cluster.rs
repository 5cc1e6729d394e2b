//! `raftarium cluster`, and the prompt on it.

use std::io::{BufRead, BufReader, Write};

use nix::sys::signal::Signal;

use crate::harness::{Process, TestEnv, assert_contains, eventually};

const PAGE: u16 = 19;

fn start(env: &TestEnv, first: u16, options: &str) -> Process {
    let (port, page) = (env.port(first), env.port(PAGE));
    env.raftarium(&format!("cluster {options} --port {port} --page-port {page} --no-browser"))
        .wait_for("Ctrl-C")
}

#[test]
fn what_is_done_to_the_processes_comes_back_in_the_stream() {
    let env = TestEnv::new();
    let _cluster = start(&env, 1, "3 --dir data");
    let mut stream = env.connect(PAGE);
    stream.write_all(b"GET /run?follow HTTP/1.0\r\nHost: localhost\r\n\r\n").unwrap();
    let mut lines = BufReader::new(stream).lines().map(Result::unwrap).take(100_000);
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
        eventually(|| env.try_run(PAGE, statement).ok());
        assert!(
            lines.by_ref().inspect(|it| assert_ne!(it, "event: differs")).any(|it| it.contains(line)),
            "{line}"
        );
    }
    assert_ne!(env.status(1).pid, pid);
    env.replay(4, "expect S4 holds x=1");
}

#[test]
fn the_servers_end_with_the_cluster_and_their_data_stays() {
    let env = TestEnv::new();
    let cluster = start(&env, 1, "3 --dir data");
    env.run(2, "SET x 1");
    cluster.signal(Signal::SIGINT);
    cluster.ends_with(0);
    assert!(env.get(2, "/status").unwrap_err().is_unreachable());
    let other_size = format!("cluster 5 --dir data --no-browser --port {} --page-port 0", env.port(1));
    assert_contains(&env.raftarium(&other_size).ends_with(2), "holds a cluster of 3");

    let cluster = start(&env, 11, "--dir data");
    assert_eq!(env.run(13, "GET x"), "\"1\"");
    drop(cluster);
    (11..=13).for_each(|n| drop(eventually(|| env.get(n, "/status").err().filter(|it| it.is_unreachable()))));
}

#[test]
fn the_prompt_answers_as_the_simulated_one_and_outlives_its_server() {
    let env = TestEnv::new();
    let _cluster = start(&env, 1, "3 --dir data");
    let prompt = |input| env.raftarium(&format!("repl --connect {}", env.address(1))).with_input(input);
    let commands =
        "SET k v\nGET k\nHSET h f:v\nHGET h f\nSSET s m\nSHAS s m\nSDEL s m\nDEL k\nGET k\nEXIT\nGET k\n";
    assert_eq!(prompt(commands).ends_with(0), "OK\n\"v\"\n1\n\"v\"\n1\nyes\n1\n1\nnil\n");
    assert_contains(&prompt("SSET s a #b\n").ends_with(0), "begins a comment");
    assert_contains(&prompt("resume S2\n").ends_with(2), "S2 isn't paused");
    assert_contains(&prompt("step\n").ends_with(2), "can't be done to real servers");
    let output = prompt("kill S1\nrun until leader\nINCR n\nexpect reply 1\nstatus\nsave out\n").ends_with(0);
    ["was killed", "leader in term", "doesn't answer"].iter().for_each(|part| assert_contains(&output, part));
    assert_contains(&env.raftarium("run out.raft").ends_with(0), "2 passed");
}

#[test]
fn a_leader_that_is_cut_off_takes_a_write_and_never_commits_it() {
    let env = TestEnv::new();
    let _cluster = start(&env, 1, "3 --dir data --set election-timeout=600..900ms");
    env.run(1, "SET x 1");
    let old = env.leader(1);
    let others = [old % 3 + 1, (old + 1) % 3 + 1];
    env.run(old, &format!("partition S{old} | S{} S{}", others[0], others[1]));
    assert_contains(&env.try_run(old, "SET x lost").unwrap_err().1, "outcome unknown");
    assert!(env.status(old).is_leader());
    eventually(|| env.try_run(others[0], "SET y 1").ok());
    env.run(old, "heal");
    assert_eq!(env.run(old, "GET x"), "\"1\"");
}
