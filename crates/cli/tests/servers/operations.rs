//! Running servers by hand: requests, stopping, backups.

use std::fs;
use std::time::Duration;

use nix::sys::signal::Signal;

use crate::harness::{TestEnv, assert_contains, with_env};
use crate::timing::{assume, eventually, within};

#[test]
fn any_server_takes_requests_and_the_run_replays() {
    with_env(|env| {
        let _servers = env.servers(3, "");
        let value = "<b>\"blue\" # @S1\r\n\0";
        assert_eq!(env.http(2, "PUT /kv/a%20b/%FF", "", value), (200, "OK\n".into()));
        assert_eq!(env.http(3, "GET /kv/a%20b/%ff", "", ""), (200, value.into()));
        assert_eq!(env.http(1, "DELETE /kv/a%20b/%FF", "", ""), (200, "1\n".into()));
        assert_eq!(env.http(2, "GET /kv/a%20b/%FF", "", "").0, 404);
        for n in 1..=3 {
            assert_eq!(env.http(n, "POST /do?client=7&number=1", "", "INCR n"), (200, "1\n".into()));
        }
        assert_eq!(env.http(1, "PUT /kv/brief?ttl=50ms", "", "x").0, 200);
        eventually("the key to expire", || env.try_get(2, "/kv/brief").is_err_and(|error| error.0 == 404));
        assert_eq!(env.get(3, "/readyz"), "ready\n");
        assert_contains(&env.get(3, "/metrics"), "\nraftarium_voters 3\n");
        env.replay(2, "expect linearizable\nexpect S3 holds n=1");
    });
}

#[test]
fn a_new_cluster_guards_writes_and_request_numbers_from_its_first_answer() {
    with_env(|env| {
        let _server = env.serve(1, "");
        for (line, body, status, answer) in [
            ("POST /do?client=7&number=1", "SET lock other IFNE me", 200, "OK"),
            ("POST /do?client=7&number=1", "SET b second", 409, "error NUMBERREUSED"),
            ("PUT /kv/b?client=7&number=1", "second", 409, "error NUMBERREUSED"),
            ("DELETE /kv/lock?client=7&number=1", "", 409, "error NUMBERREUSED"),
            ("POST /do?client=7&number=1", "SET lock other IFNE me", 200, "OK"),
            ("POST /do", "MULTI CAS lock me me; DEL lock EXEC", 409, "error CASFAILED"),
            ("POST /do", "CAS lock other nil", 400, "`DELEX lock IFEQ other`"),
            ("POST /do", "DELEX lock IFEQ me", 200, "0"),
            ("POST /do", "MGET lock b", 200, "\"other\"; nil"),
            ("POST /do", "DELEX lock IFEQ other", 200, "1"),
        ] {
            let (found, message) = env.http(1, line, "", body);
            assert_contains(&message, answer);
            assert_eq!(found, status, "{line} {body}");
        }
        env.replay(1, "expect linearizable");
    });
}

#[test]
fn bad_requests_get_their_reason() {
    with_env(|env| {
        let _server = env.serve(1, "");
        let (long, huge) = ("x".repeat(102_401), "x".repeat(131_073));
        for (line, body, status, reason) in [
            ("PUT /kv/x", long.as_str(), 400, "100 KiB"),
            ("PUT /kv/x?ttl=315360001s", "1", 400, "315360000s"),
            ("PUT /kv/x", &huge, 413, "128 KiB"),
            ("PUT /kv/x?client=7", "1", 400, "belong together"),
            ("PUT /kv/x?client=5000&number=1", "1", 400, "4999"),
            ("PUT /kv/x?clint=7", "1", 400, "clint"),
            ("POST /do?client=7&number=1", "INCR a; INCR b", 400, "MULTI"),
            ("POST /do", "sadd s", 400, "`SADD` needs"),
            ("POST /do", "INCRBY n", 400, "an amount"),
            ("POST /do", "kil S1", 400, "kill"),
            ("POST /do", "kill S1", 422, "raftarium cluster"),
            ("POST /do", "drop m1", 422, "simulated"),
            ("POST /do", "cut S1 - S9", 409, "no S9"),
            ("GET /nothing", "", 404, "/kv/KEY"),
        ] {
            let (found, message) = env.http(1, line, "", body);
            assert_contains(&message, reason);
            assert_eq!(found, status, "{line}");
        }
        assert_eq!(env.run(1, "KEYS"), "none");
    });
}

#[test]
fn ctrl_c_hands_over_and_the_server_stays_a_member() {
    with_env(|env| {
        let mut servers = env.servers(3, "--set election-timeout=2000..2500ms");
        let first = servers[0].take().unwrap();
        // No election timer fires within this time, so only a handover can begin the next term.
        within(Duration::from_secs(2), || {
            assume(env.status(1).term.0 == 1, "S1 stays the leader until it is stopped");
            first.signal(Signal::SIGINT);
            first.ends_with(0);
            assert_eq!(env.status(2).term.max(env.status(3).term).0, 2);
        });
        assert_eq!(env.status(2).voters.len(), 3);
        env.run(3, "SET x 1");
        let _first = env.serve(1, "");
        assert_eq!(env.run(1, "GET x"), "\"1\"");
        eventually("the transfer in the replay", || env.replay(1, "").contains(" transfer S"));
    });
}

#[test]
fn a_backup_founds_a_new_cluster() {
    with_env(|env| {
        let servers = env.servers(2, "");
        env.run(1, "HSET h a:1");
        let backup = format!("backup b --connect {}", env.address(2));
        assert_contains(&env.raftarium(&backup).ends_with(0), "1 key at revision 1");
        assert_contains(&env.raftarium(&backup).ends_with(2), "exists already");
        drop(servers);

        assert_contains(&env.raftarium("restore b --dir data/s1").ends_with(2), "holds a server");
        fs::write(env.path("cut"), &fs::read(env.path("b")).unwrap()[..60]).unwrap();
        assert_contains(&env.raftarium("restore cut --dir new").ends_with(2), "end is missing");
        env.raftarium("restore b --dir new --set reads=lease").ends_with(0);
        let _first = env.serve(1, "--dir new");
        assert_eq!(env.run(1, "HSET h b:2"), "1");
        assert_eq!(env.run(1, "HLEN h"), "2");
        assert_contains(&env.replay(1, "expect linearizable"), "reads=lease");
    });
}

#[test]
fn one_disk_is_enough_to_recover_and_old_servers_stay_out() {
    with_env(|env| {
        let mut servers = env.servers(2, "--set snapshot-every=5");
        (0..8).for_each(|_| drop(env.run(1, "INCR n")));
        servers[1] = None;
        assert_eq!(env.try_get(1, "/readyz").unwrap_err().0, 503);
        drop(servers);
        env.raftarium("recover data/s1 --dir new").ends_with(0);
        let _first = env.serve(1, "--dir new");
        let _old = env.serve(2, "").wait_for("can't connect to S1: 409");
        let _new = env.serve(3, &format!("--join {}", env.address(1))).wait_for("has joined");
        assert_eq!(env.run(3, "INCR n"), "9");
        env.replay(3, "expect linearizable");
    });
}

#[test]
fn a_server_can_move_to_another_port() {
    with_env(|env| {
        let mut servers = env.servers(2, "");
        servers[1] = None;
        servers[1] =
            Some(env.raftarium(&format!("serve S2 --listen {}", env.address(9))).wait_for("listens"));
        assert_eq!(env.run(9, "INCR n"), "1");
    });
}

#[test]
#[ignore = "needs 2,500 writes; `cargo xtask long-runs` runs it"]
fn the_disk_stays_bounded() {
    with_env(|env| {
        let _server = env.serve(1, "--set snapshot-every=50");
        let write = format!("SET x {}", "x".repeat(4000));
        (0..2500).for_each(|_| drop(env.run(1, &write)));
        let size = fs::metadata(env.path("data/s1/disk.redb")).unwrap().len();
        assert!(size < 5 << 20, "{size} bytes after 10 MB of writes");
    });
}

/// Checks that a server has a specimen's data, and keeps it and a new write when it is killed.
fn assert_serves_specimen(env: &TestEnv, n: u16) {
    for count in ["1", "2"] {
        let server = env.serve(n, "");
        assert_eq!(env.run(n, "MULTI GET color; HGET h a; SHAS s m EXEC"), "\"blue\"; \"1\"; yes");
        assert_eq!(env.run(n, "INCR starts"), count);
        assert!(!server.output().contains("damaged"));
    }
}

#[test]
fn a_folder_and_a_backup_of_format_1_still_open() {
    with_env(|env| {
        env.unpack("format-1.tar.gz");
        env.raftarium("restore backup --name S2 --dir data/s2").ends_with(0);
        assert_serves_specimen(env, 1);
        assert_serves_specimen(env, 2);
    });
}

#[test]
fn a_folder_of_format_2_still_opens() {
    with_env(|env| {
        env.unpack("disk-2.tar.gz");
        assert_serves_specimen(env, 1);
    });
}

#[test]
fn an_interrupted_join_goes_on_and_a_removed_server_says_so() {
    with_env(|env| {
        let first = env.serve(1, "");
        env.run(1, "SET x 1");
        env.run(1, "disk S1 2s");
        let second = env.serve(2, &format!("--join {}", env.address(1)));
        env.wait_for_status(1, "the disk of S2", |it| it.disks.len() == 2);
        env.run(1, "disk S1 60s");
        env.wait_for_status(2, "stored voters", |it| !it.voters.is_empty() && it.pending_writes == 0);
        drop((first, second));
        assume(env.path("data/s2/joining").exists(), "S2 is killed before it has joined");
        let _first = env.serve(1, "");
        let second = env.serve(2, "").wait_for("has joined");
        env.remove(1, 2);
        drop(second);
        env.serve(2, "").wait_for("`add S2`");
    });
}

#[test]
fn restore_and_recover_keep_the_request_numbers_of_clients_but_not_those_of_servers() {
    with_env(|env| {
        let increment =
            |number: u32| env.http(1, &format!("POST /do?client=7&number={number}"), "", "INCR n").1;
        let server = env.serve(1, "");
        assert_eq!([increment(1), increment(2)], ["1\n", "2\n"]);
        (0..3).for_each(|_| drop(env.run(1, "INCR unnumbered")));
        env.raftarium(&format!("backup b --connect {}", env.address(1))).ends_with(0);
        drop(server);
        for (command, folder) in [("restore b", "restored"), ("recover data/s1", "recovered")] {
            env.raftarium(&format!("{command} --dir {folder}")).ends_with(0);
            let _server = env.serve(1, &format!("--dir {folder}"));
            assert_eq!(env.run(1, "INCR unnumbered"), "4");
            assert_contains(&env.http(1, "POST /do?client=7&number=2", "", "INCR m").1, "NUMBERREUSED");
            assert_eq!(increment(2), "2\n");
            assert_contains(&increment(1), "SESSIONEXPIRED");
            assert_eq!(increment(3), "3\n");
            env.replay(1, "expect linearizable\nexpect S1 holds n=3");
        }
    });
}
