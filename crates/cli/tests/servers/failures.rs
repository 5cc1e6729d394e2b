//! A server that can't run says why, and loses nothing.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;

use raftarium_node::live::codec;
use raftarium_node::live::journal::{JournalEvent, Record, Segment};
use raftarium_raft::raft::Micros;

use crate::harness::{TestEnv, assert_contains, with_env};
use crate::listing::list_folder;
use crate::program::program;
use crate::timing::{assume, eventually};

#[test]
fn a_folder_or_port_that_cannot_be_used_is_named() {
    with_env(|env| {
        let first = env.serve(1, "");
        env.run(1, "SET x 1");
        assert_eq!(fs::metadata(env.path("data/s1")).unwrap().permissions().mode() & 0o777, 0o700);
        assert_contains(&env.try_serve(2, "--dir data/s1").ends_with(2), "in use by another server");
        assert_contains(&env.try_serve(2, "--dir data/s1/lock/below").ends_with(2), "can't be written to");
        let _taken = TcpListener::bind(env.address(3)).unwrap();
        assert_contains(&env.try_serve(3, &env.join(1)).ends_with(2), "is taken");
        assert_contains(
            &env.try_serve(2, &format!("{} --redis-port {}", env.join(1), env.port(3))).ends_with(2),
            "--redis-port",
        );
        drop(first);
        assert_contains(&env.try_serve(2, "--dir data/s1").ends_with(2), "holds S1, not S2");
        assert_contains(&env.try_serve(1, "--set reads=log").ends_with(2), "other settings");
        let _first = env.serve(1, "");
        assert_eq!(env.run(1, "GET x"), "\"1\"");
    });
}

#[test]
fn a_full_disk_stops_the_server_and_keeps_what_it_confirmed() {
    with_env(|env| {
        env.raftarium("init").ends_with(0);
        // A limit on the size of files makes writes fail as a full disk does.
        let limited = format!("ulimit -f 6000; exec \"$0\" serve S1 --listen {}", env.address(1));
        let mut server = env.spawn(Command::new("sh").args(["-c", &limited, program()])).wait_for("listens");
        let write = |n: &usize| {
            eventually("a write to be confirmed, or the server to end", || {
                match env.try_run(1, &format!("SET k{n} {}", "x".repeat(4000))) {
                    Err(_) if server.has_ended() => Ok(false),
                    answer => answer.map(|_| true),
                }
            })
        };
        let confirmed = (0..5000).take_while(write).count();
        assert!(confirmed > 10);
        assert_contains(&server.ends_with(2), "can't be written");
        let _server = env.serve(1, "");
        (0..confirmed).for_each(|n| assert_eq!(env.run(1, &format!("STRLEN k{n}")), "4000"));
    });
}

#[test]
fn a_damaged_outdated_or_missing_disk_is_refused() {
    with_env(|env| {
        let files = ["data/s1/disk.redb", "data/s1/disk.wal"].map(|name| env.path(name));
        let [old, good] = ["first-value", "second-value"].map(|value| {
            let server = env.serve(1, "");
            env.run(1, &format!("SET x {value}"));
            // A running server may write again, which would outdate the copies.
            drop(server);
            files.each_ref().map(|file| fs::read(file).unwrap())
        });
        // A power cut may leave zeros at the end of the journal. What comes before them still counts.
        fs::File::options().append(true).open(newest_segment(env, 1)).unwrap().write_all(&[0; 99]).unwrap();
        fs::write(&files[1], &old[1]).unwrap();
        assert_contains(&env.raftarium("recover data/s1 --dir new").ends_with(0), "lacks writes");
        fs::write(&files[1], &good[1]).unwrap();
        // The restart moved the first value into redb. The second is only in the write-ahead log.
        for ((file, old), good) in files.iter().zip(old).zip(good) {
            let mut flipped = good.clone();
            (0..good.len()).filter(|at| good[*at..].starts_with(b"-value")).for_each(|at| flipped[at] ^= 1);
            for bad in [flipped, good[..5000].into(), Vec::new(), vec![7; good.len()], old] {
                fs::write(file, bad).unwrap();
                assert_contains(&env.try_serve(1, "").ends_with(2), "s1 is damaged");
            }
            fs::remove_file(file).unwrap();
            assert_contains(&env.try_serve(1, "").ends_with(2), file.file_name().unwrap().to_str().unwrap());
            fs::write(file, good).unwrap();
        }
        let _server = env.serve(1, "");
        assert_eq!(env.run(1, "GET x"), "\"second-value\"");
    });
}

#[test]
fn a_damaged_journal_costs_only_the_old_replay() {
    with_env(|env| {
        let damages: [fn(&mut Vec<u8>); 3] =
            [|bytes| bytes[30] ^= 1, |bytes| bytes.truncate(bytes.len() * 3 / 4), Vec::clear];
        let mut server = env.serve(1, "");
        for (damage, round) in damages.into_iter().zip(1..) {
            (0..50).for_each(|_| drop(env.run(1, "INCR n")));
            drop(server);
            let segment = newest_segment(env, 1);
            let mut bytes = fs::read(&segment).unwrap();
            damage(&mut bytes);
            fs::write(segment, bytes).unwrap();
            server = env.serve(1, "").wait_for("No data is lost");
            assert_eq!(env.run(1, "GET n"), format!("\"{}\"", round * 50));
            env.replay_path(1, "/run", "expect linearizable");
        }
    });
}

#[test]
fn a_server_that_lost_its_folder_cannot_return_under_its_name() {
    with_env(|env| {
        let mut servers = env.servers(3, "");
        servers[2] = None;
        fs::remove_dir_all(env.path("data/s3")).unwrap();
        assert_contains(&env.try_serve(3, &format!("--join {}", env.address(1))).ends_with(2), "new name");
        assert_contains(&env.try_get(1, "/run").unwrap_err().1, "Waiting for S3");
        env.remove(2, 3);
        env.wait_until_ready(1);
        env.replay_path(1, "/run", "expect S1 voters=S1,S2");
    });
}

#[test]
fn the_others_go_on_when_a_second_cluster_is_founded_at_the_address_of_a_lost_server() {
    with_env(|env| {
        let mut servers = env.servers(3, "");
        env.run(1, "SET x 1");
        (2..=3).for_each(|n| env.wait_until_ready(n));
        (servers[0], servers[1]) = (None, None);
        fs::remove_dir_all(env.path("data/s1")).unwrap();
        let stranger = env.serve(1, "").wait_for("it is now a second cluster");
        let second = env.serve(2, &env.join(1));
        assume(
            second.output().contains("ignores --join"),
            "S2 hears from S1 in time, and says that it ignores --join",
        );
        assert_eq!(env.run(2, "GET x"), "\"1\"");
        assert_contains(&env.try_get(2, "/run").unwrap_err().1, "Waiting for S1");
        env.remove(2, 1);
        env.replay(2, "expect S2 holds x=1");
        drop(stranger);
        assert_contains(&env.try_serve(1, &env.join(2)).ends_refused_by_others(), "Leave --join out");
    });
}

#[test]
fn a_disk_that_hangs_is_reported() {
    with_env(|env| {
        let mut servers = env.servers(3, "");
        let follower = env.leader(1) % 3 + 1;
        env.run(follower, &format!("disk S{follower} 3600s"));
        env.wait_for_status(follower, "its slow disk", |it| !it.faults.slow_disks.is_empty());
        env.run(env.leader(1), "SET x 1");
        servers[usize::from(follower) - 1].take().unwrap().wait_for("disk has finished no write for 5 s");
    });
}

#[test]
fn a_replay_that_differs_is_noticed_while_nobody_watches() {
    with_env(|env| {
        let mut servers = env.servers(3, "");
        eventually("a check of the replay", || (1..=3).any(|n| env.status(n).replay_checks > 0));
        assert_contains(&env.get(2, "/metrics"), "\nraftarium_replay_differs 0");
        servers[2] = None;
        let file = newest_segment(env, 3);
        let bytes = fs::read(&file).unwrap();
        let mut torn = &bytes[..];
        let at = Segment::decode(&mut torn).unwrap().end() + Micros(1);
        let wrong = codec::encode(&vec![Record { at, event: JournalEvent::Digest(1) }]);
        let mut file = fs::File::options().append(true).open(file).unwrap();
        file.set_len((bytes.len() - torn.len()) as u64).and_then(|()| file.write_all(&wrong)).unwrap();
        for n in [1, 2] {
            let status =
                env.wait_for_status(n, "that the replay differs", |it| it.replay_difference.is_some());
            assert_contains(&status.replay_difference.unwrap(), "S3");
        }
        assert_contains(&env.get(2, "/metrics"), "\nraftarium_replay_differs 1");
        let mut page = env.connect(2);
        page.write_all(b"GET /run?follow HTTP/1.1\r\nHost: localhost\r\n\r\n").unwrap();
        let first = BufReader::new(page)
            .lines()
            .map(|line| line.expect("an event of the stream"))
            .find(|line| line.starts_with("event:"));
        assert_eq!(first.unwrap(), "event: differs");
    });
}

fn newest_segment(env: &TestEnv, n: u16) -> PathBuf {
    let journal = list_folder(env.path(&format!("data/s{n}"))).find(|path| path.is_dir());
    list_folder(journal.unwrap()).max().unwrap()
}
