//! Upgrades from the last program whose log has only format 1. `log-1.tar.gz` has what a cluster of three of them left
//! behind: their folders, a backup, their run and one status.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::{fs, thread};

use nix::sys::signal::Signal;
use raftarium_raft::raft::ServerId;
use raftarium_sim::store::system::LOG_FORMAT;

use crate::harness::{Process, TestEnv, assert_contains, with_env};
use crate::timing::eventually;

const READ: &str = "MULTI GET color; HGET h a; SHAS s m; GET lease; GET brief; GET n EXEC";
const DATA: &str = "\"blue\"; \"1\"; yes; \"1\"; nil; \"1\"";

#[test]
fn its_backup_its_run_and_each_of_its_disks_open() {
    assert_opens("log-1.tar.gz");
}

#[test]
fn the_same_files_of_log_format_2_open() {
    assert_opens("log-2.tar.gz");
}

/// What the commands of `1884b4c1.tar.gz` left behind. Its `MULTI` went on after a failed `CAS`, `DEL d IFEQ w` deleted
/// two keys, and `CAS c v nil` stored a text.
const READ_OLD_MEANINGS: &str =
    "MULTI GET k; GET after; EXISTS d w; GET c; HGET login TTL; HGET rooms 09 EXEC";
const OLD_MEANINGS: &str = "nil; \"1\"; 0; \"nil\"; \"30s\"; \"00\"";

#[test]
fn the_same_files_of_1884b4c1_open() {
    assert_opens("1884b4c1.tar.gz");
}

#[test]
fn the_servers_of_1884b4c1_replay_their_log_and_know_its_request_numbers() {
    with_env(|env| {
        env.unpack("1884b4c1.tar.gz");
        assert_contains(&env.raftarium("digest run.raft").ends_with(0), "f8b255071a370db9");
        let first = env.serve(1, "");
        let _servers = [first, env.serve(2, &env.join(1)), env.serve(3, &env.join(1))];
        for n in 1..=3 {
            env.wait_until_ready(n);
            assert_eq!(env.run_until_done(n, READ_OLD_MEANINGS), OLD_MEANINGS);
        }
        // The answer is the saved one, or says that the session has expired. Either way the write isn't repeated.
        env.http(1, "POST /do?client=9&number=5", "", "INCR numbered");
        assert_eq!(env.run(1, "GET numbered"), "\"1\"");
    });
}

fn assert_opens(specimen: &str) {
    with_env(|env| {
        env.unpack(specimen);
        env.raftarium("run run.raft").ends_with(0);
        env.raftarium("restore backup --name S4 --dir new4").ends_with(0);
        (1..=3).for_each(|n| drop(env.raftarium(&format!("recover data/s{n} --dir new{n}")).ends_with(0)));
        for n in 1..=4 {
            let _server = env.serve(n, &format!("--dir new{n}"));
            assert_eq!(env.run(n, READ), DATA);
        }
    });
}

fn assert_needs_upgrade(env: &TestEnv, server: u16) {
    for line in ["DELEX color IFEQ blue", "SET color red IFNE red", "MULTI CAS color red red; DEL color EXEC"]
    {
        let (status, why) = env.http(server, "POST /do", "", line);
        assert_contains(&why, "once every server is upgraded");
        assert_eq!(status, 409);
    }
}

#[test]
fn the_log_keeps_its_format_until_the_last_member_is_upgraded() {
    with_env(|env| {
        env.unpack("log-1.tar.gz");
        // S3 still runs the old program, at a new address. Here it only says so, after one start to count.
        drop(env.serve(3, ""));
        let mut status: serde_json::Value =
            serde_json::from_slice(&fs::read(env.path("status.json")).unwrap()).unwrap();
        status["contacts"]["3"]["address"] = env.address(3).into();
        status["contacts"]["3"]["starts"] = 2.into();
        status["contacts"]["3"]["folder"] = env.path("data/s3").canonicalize().unwrap().to_str().into();
        let old = TcpListener::bind(env.address(3)).unwrap();
        let (has_leader, body) = (Arc::new(AtomicBool::new(false)), status.to_string());
        let counts = has_leader.clone();
        let mock = thread::spawn(move || {
            let mut asked = 0;
            while asked < 5 {
                let mut stream = old.accept().unwrap().0;
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let head: Vec<_> = lines.take_while(|it| !it.is_empty()).collect();
                if head.first().is_some_and(|line| line.starts_with("GET /status")) {
                    asked += u32::from(counts.load(Ordering::Relaxed));
                    let ours =
                        "x-frame-options: DENY\r\nx-content-type-options: nosniff\r\nconnection: close";
                    let _ = write!(
                        stream,
                        "HTTP/1.1 200 OK\r\n{ours}\r\ncontent-length: {}\r\n\r\n{body}",
                        body.len()
                    );
                }
            }
        });
        let _servers = [env.serve(1, &env.join(3)), env.serve(2, &env.join(1))];
        env.wait_until_ready(2);
        has_leader.store(true, Ordering::Relaxed);
        eventually("the leader to ask the old server five times", || mock.is_finished());
        assert_eq!(env.run(2, READ), DATA);
        env.wait_for_status(env.leader(1), "the new address of S3", |it| {
            it.contacts[&ServerId(3)].address == env.address(3)
        });
        assert_eq!([1, 2].map(|n| env.status(n).log_format), [1, 1]);
        assert_needs_upgrade(env, 2);

        let _last = env.serve(3, &env.join(1));
        (1..=3).for_each(|n| drop(env.wait_for_status(n, "three disks", |it| it.disks.len() == 3)));
        assert_eq!(env.run(3, READ), DATA);
        assert_eq!(env.http(3, "POST /do?client=7&number=1", "", "INCR n"), (200, "1\n".into()));
        assert_eq!(env.run(3, "DELEX color IFEQ red"), "0");
        // The replay begins in the old journals.
        assert_contains(&env.replay(1, "expect linearizable"), "SET color blue");
    });
}

/// `cargo xtask upgrade` runs this, with the latest release's program in `RAFTARIUM_OLD`.
#[test]
#[ignore = "needs an older program"]
fn a_running_cluster_is_upgraded_one_server_at_a_time() {
    with_env(|env| {
        let program = std::env::var("RAFTARIUM_OLD").unwrap();
        let serve_old = |n: u16, options: &str| {
            let arguments = format!("serve S{n} --listen {} {options}", env.address(n));
            env.spawn(Command::new(&program).args(arguments.split_whitespace())).wait_for("listens")
        };
        // A release without `init` refuses it, and founds the cluster in `serve`.
        let mut init = Command::new(&program);
        init.args(["init", "--set", "snapshot-every=40"]).current_dir(env.path("")).output().unwrap();
        let mut servers = vec![serve_old(1, "--set snapshot-every=40")];
        servers.extend([2, 3].map(|n| serve_old(n, &env.join(1)).wait_for("has joined")));
        let mut count = 0;
        let mut use_every_server = || {
            for (leader, n) in (1..=3).flat_map(|leader| (1..=3).map(move |n| (leader, n))) {
                env.transfer(n, leader);
                count += 1;
                let path = format!("/do?client=1&number={count}");
                assert_eq!(
                    eventually("a confirmed INCR", || env.client.post(&env.address(n), &path, b"INCR n")),
                    count.to_string()
                );
                env.run(n, "SET brief 1 TTL 1us");
                assert_eq!(env.run(n, "MULTI GET brief; TTL n EXEC"), "nil; none");
            }
        };
        let stop = |server: Process| {
            server.signal(Signal::SIGTERM);
            assert!(!server.ends_with(0).contains("differs"));
        };
        use_every_server();
        let old_format = env.status(1).log_format;
        for n in 1..=3 {
            use_every_server();
            assert!((1..=3).all(|n| env.status(n).log_format == old_format));
            (1..=3).for_each(|n| drop(env.replay(n, "expect linearizable")));
            if old_format < LOG_FORMAT {
                (1..n).for_each(|upgraded| assert_needs_upgrade(env, upgraded));
            }
            stop(servers.remove(0));
            servers.push(env.serve(n, ""));
            env.wait_until_ready(n);
        }
        (1..=3).for_each(|n| {
            drop(env.wait_for_status(n, "the newest format", |it| it.log_format == LOG_FORMAT))
        });
        assert_eq!(env.run(1, "DELEX n IFEQ 0"), "0");
        use_every_server();
        env.replay(1, "expect linearizable");
        // An old server can join only if it reads the log's format.
        let late = serve_old(4, &env.join(1));
        match old_format {
            LOG_FORMAT => drop(late.wait_for("has joined")),
            _ => assert_contains(&late.ends_with(2), "later release"),
        }
    });
}

/// In `log-3.tar.gz`, the key `brief` had an hour left when the servers stopped, by a clock that showed the year 2020.
#[test]
fn the_files_of_log_format_3_open_with_their_date_and_their_request_numbers() {
    assert_opens("log-3.tar.gz");
    with_env(|env| {
        env.unpack("log-3.tar.gz");
        env.raftarium("restore backup --name S4").ends_with(0);
        let _moved = [1, 2, 3].map(|n| env.serve(n, &env.join(1)));
        let _restored = env.serve(4, "");
        for n in [1, 4] {
            assert_eq!(env.http(n, "POST /do?client=7&number=1", "", "INCR n"), (200, "1\n".into()));
            assert_contains(&env.http(n, "POST /do?client=7&number=1", "", "INCR m").1, "NUMBERREUSED");
            assert_eq!(env.run(n, READ), DATA);
        }
    });
}
