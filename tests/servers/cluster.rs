//! `raftarium cluster`, and the prompt on it.

use std::io::{BufRead, BufReader, Write};

use nix::sys::signal::Signal;

use crate::harness::{Place, Process, assert_contains, eventually};

const PAGE: u16 = 19;

fn start(place: &Place, first: u16, options: &str) -> Process {
    let (port, page) = (place.port(first), place.port(PAGE));
    place
        .raftarium(&format!("cluster {options} --port {port} --page-port {page} --no-browser"))
        .wait_for("Ctrl-C")
}

#[test]
fn what_is_done_to_the_processes_comes_back_in_the_stream() {
    let place = Place::new();
    let _cluster = start(&place, 1, "3 --dir data");
    let mut stream = place.connect(PAGE);
    stream.write_all(b"GET /run?follow HTTP/1.0\r\nHost: localhost\r\n\r\n").unwrap();
    let mut lines = BufReader::new(stream).lines().map(Result::unwrap).take(100_000);
    let pid = place.status(1).pid;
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
        eventually(|| place.try_run(PAGE, statement).ok());
        assert!(
            lines.by_ref().inspect(|it| assert_ne!(it, "event: differs")).any(|it| it.contains(line)),
            "{line}"
        );
    }
    assert_ne!(place.status(1).pid, pid);
    place.replay(4, "expect S4 holds x=1");
}

#[test]
fn the_servers_end_with_the_cluster_and_their_data_stays() {
    let place = Place::new();
    let cluster = start(&place, 1, "3 --dir data");
    place.run(2, "SET x 1");
    cluster.signal(Signal::SIGINT);
    cluster.ends_with(0);
    assert!(place.get(2, "/status").unwrap_err().is_unreachable());
    let other_size = format!("cluster 5 --dir data --no-browser --port {} --page-port 0", place.port(1));
    assert_contains(&place.raftarium(&other_size).ends_with(2), "holds a cluster of 3");

    let cluster = start(&place, 11, "--dir data");
    assert_eq!(place.run(13, "GET x"), "\"1\"");
    drop(cluster);
    (11..=13)
        .for_each(|n| drop(eventually(|| place.get(n, "/status").err().filter(|it| it.is_unreachable()))));
}

#[test]
fn the_prompt_answers_as_the_simulated_one_and_outlives_its_server() {
    let place = Place::new();
    let _cluster = start(&place, 1, "3 --dir data");
    let prompt = |input| place.raftarium(&format!("repl --connect {}", place.address(1))).with_input(input);
    let commands =
        "SET k v\nGET k\nHSET h f:v\nHGET h f\nSSET s m\nSHAS s m\nSDEL s m\nDEL k\nGET k\nEXIT\nGET k\n";
    assert_eq!(prompt(commands).ends_with(0), "OK\n\"v\"\n1\n\"v\"\n1\nyes\n1\n1\nnil\n");
    assert_contains(&prompt("SSET s a #b\n").ends_with(0), "begins a comment");
    assert_contains(&prompt("resume S2\n").ends_with(2), "S2 isn't paused");
    assert_contains(&prompt("step\n").ends_with(2), "can't be done to real servers");
    let output = prompt("kill S1\nrun until leader\nINCR n\nexpect reply 1\nstatus\nsave out\n").ends_with(0);
    ["was killed", "leader in term", "doesn't answer"].iter().for_each(|part| assert_contains(&output, part));
    assert_contains(&place.raftarium("run out.raft").ends_with(0), "2 passed");
}
