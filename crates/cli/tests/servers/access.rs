//! Who is let in, and that nobody holds the others up.

use std::io::Write;
use std::process::Command;

use crate::harness::{assert_contains, with_env};
use crate::long_runs::sized;
use crate::program::program;
use crate::timing::{MAX_WAIT, assume_in_time};

#[test]
fn no_other_site_can_command_a_server() {
    with_env(|env| {
        let _server = env.serve(1, &format!("--redis-port {} --cache-port {}", env.port(8), env.port(9)));
        for headers in [
            "Origin: http://a.example\r\n",
            "Origin: null\r\n",
            "Origin: http://127.0.0.1:1\r\n",
            "Host: a.example\r\nOrigin: http://a.example\r\n",
            "Host: 127.0.0.1.a.example\r\n",
            "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: no-cors\r\n",
        ] {
            for line in ["POST /do", "GET /run", "GET /peer", "GET /backup"] {
                assert_eq!(env.http(1, line, headers, "SET x 1").0, 403, "{line} {headers}");
            }
        }
        let post = b"POST / HTTP/1.1\r\nHost: a\r\n\r\nSET x 1\r\n";
        assert_contains(&env.exchange(8, post), "not HTTP");
        assert_eq!(env.exchange(9, post), "");
        let own = format!("Origin: http://{}\r\n", env.address(1));
        assert_eq!(env.http(1, "POST /do", &own, "GET x"), (200, "nil\n".into()));
    });
}

#[test]
fn beyond_loopback_a_secret_is_needed() {
    with_env(|env| {
        // This address is reserved for documentation, so nothing could listen on it even if the check failed.
        assert_contains(&env.raftarium("serve S1 --listen 192.0.2.1:7001").ends_with(2), "needs a secret");
    });
}

#[test]
fn with_a_secret_everybody_needs_it() {
    with_env(|env| {
        std::fs::write(env.path("secret"), b"0123456789abcd\xe9").unwrap();
        assert_contains(&env.try_serve(1, "--secret-file secret").ends_with(2), "secret: is not UTF-8 text");
        // PowerShell's `>` writes UTF-16.
        let secret = "\u{feff}0123456789abcdef\r\n".encode_utf16().flat_map(u16::to_le_bytes);
        std::fs::write(env.path("secret"), secret.collect::<Vec<_>>()).unwrap();
        let _first = env.serve(1, &format!("--secret-file secret --redis-port {}", env.port(8)));
        let join = format!("--join {}", env.address(1));
        assert_contains(&env.try_serve(2, &join).ends_with(2), "secret is missing or wrong");
        let _second = env.serve(2, &format!("{join} --secret-file secret")).wait_for("has joined");
        for (authorization, status) in [
            ("", 401),
            ("Bearer 0123456789abcde", 401),
            ("Bearer 0123456789abcdef", 200),
            ("Basic OjAxMjM0NTY3ODlhYmNkZWY=", 200),
        ] {
            assert_eq!(
                env.http(2, "POST /do", &format!("Authorization: {authorization}\r\n"), "INCR n").0,
                status
            );
        }
        assert_eq!(env.http(1, "GET /peer", "", "").0, 401);
        assert_eq!(env.http(1, "GET /readyz", "", "").0, 200);
        let replies =
            env.exchange(8, b"INCR n\nHELLO 3\nAUTH no\nINCR n\nAUTH 0123456789abcdef\nINCR n\nQUIT\n");
        let codes: Vec<_> = replies.lines().filter_map(|line| line.split(' ').next()).collect();
        assert_eq!(codes, ["-NOAUTH", "-NOAUTH", "-WRONGPASS", "-NOAUTH", "+OK", ":3", "+OK"]);
    });
}

#[test]
fn silent_and_deaf_clients_hold_nobody_up() {
    with_env(|env| {
        let _server = env.serve(1, &format!("--redis-port {}", env.port(8)));
        env.run(1, &format!("SET big {}", "x".repeat(4000)));
        let open = |n, bytes: &[u8]| {
            let mut stream = env.connect(n);
            stream.write_all(bytes).unwrap();
            stream
        };
        let _silent: Vec<_> = (0..100).map(|_| open(1, b"GET /kv/big HTT")).collect();
        let _deaf = [
            open(8, &b"GET big\n".repeat(5000)),
            open(1, b"GET /run?follow HTTP/1.1\r\nHost: localhost\r\n\r\n"),
        ];
        (1..=sized(30, 300)).for_each(|count| assert_eq!(env.run(1, "INCR n"), count.to_string()));
    });
}

#[test]
fn a_server_can_join_although_idle_clients_have_filled_the_port() {
    with_env(|env| {
        env.raftarium("init").ends_with(0);
        // This allows 100 connections.
        let limited = format!("ulimit -n 400; exec \"$0\" serve S1 --listen {}", env.address(1));
        let _first = env.spawn(Command::new("sh").args(["-c", &limited, program()])).wait_for("listens");
        let _idle: Vec<_> = (0..120).map(|_| env.connect(1)).collect();
        let _second = env.serve(2, &format!("--join {}", env.address(1))).wait_for("has joined");
        assert_eq!(env.run(2, "INCR n"), "1");
    });
}

#[test]
fn a_server_works_on_few_large_requests_at_a_time() {
    with_env(|env| {
        // Requests are given up after four election timeouts.
        let _server = env.serve(1, "--set election-timeout=1000..5000ms");
        env.run(1, "SET x 1");
        env.run(1, "disk S1 3600s");
        let (value, (sender, answers)) = ("x".repeat(100 << 10), std::sync::mpsc::channel());
        let next_status = |_| {
            let (status, body): (u16, String) =
                answers.recv_timeout(MAX_WAIT).expect("an answer to a large PUT");
            assume_in_time(&body);
            status
        };
        let next_statuses = |count| (0..count).map(next_status).collect::<Vec<_>>();
        std::thread::scope(|scope| {
            for _ in 0..20 {
                scope.spawn(|| sender.send(env.try_http(1, "PUT /kv/x", "", &value)));
            }
            assert_eq!(next_statuses(11), [503; 11]);
            env.run(1, "disk S1 usual");
            assert_eq!(next_statuses(9), [200; 9]);
        });
    });
}
