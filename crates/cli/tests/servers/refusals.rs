//! What a server can't do is refused, with a reason that reaches the client.

use std::io::{Read, Write};
use std::net::TcpListener;
use std::process::Command;
use std::thread;

use crate::harness::{assert_contains, with_env};
use crate::program::program;
use crate::timing::{MAX_CLOSING_SILENCE, within};

#[test]
fn conditional_headers_are_honoured_or_refused() {
    with_env(|env| {
        let _server = env.serve(1, "");
        let date = "Sat, 01 Jan 2000 00:00:00 GMT";
        for (line, header, status, value) in [
            ("PUT /kv/k", "If-Match: *", 412, "nil"),
            ("DELETE /kv/k", "If-Match: *", 412, "nil"),
            ("PUT /kv/k?ttl=100000s", "If-None-Match: *", 200, "\"If-None-Match: *\""),
            ("PUT /kv/k", "If-Match: *", 200, "\"If-Match: *\""),
            ("PUT /kv/k", "If-None-Match: *", 412, "\"If-Match: *\""),
            ("GET /kv/k", "If-None-Match: \"a\"", 200, "\"If-Match: *\""),
            ("DELETE /kv/k", "If-Match: *", 200, "nil"),
        ] {
            assert_eq!(env.http(1, line, &format!("{header}\r\n"), header).0, status, "{line} {header}");
            assert_eq!(env.run(1, "GET k"), value, "{line} {header}");
        }
        env.run(1, "SET k 1");
        for (line, header, status) in [
            ("PUT /kv/k", "If-Match: \"a\"", 400),
            ("PUT /kv/k", "If-Match: *\r\nIf-None-Match: *", 400),
            ("PUT /kv/k", &format!("If-Unmodified-Since: {date}"), 400),
            ("PUT /kv/k", "Content-Range: bytes 0-4/10", 400),
            ("PUT /kv/k", "Content-Encoding: gzip", 415),
            ("DELETE /kv/k", "If-None-Match: *", 400),
            ("GET /kv/k", "If-Match: \"a\"", 400),
            ("POST /do", "If-Match: *", 400),
        ] {
            let (found, why) = env.http(1, line, &format!("{header}\r\n"), "DEL k");
            assert!(
                found == status && why.starts_with("not done: the header"),
                "{line} {header}: {found} {why}"
            );
        }
        assert_eq!(env.run(1, "GET k"), "\"1\"");
    });
}

#[test]
fn http_errors_say_why_in_the_words_of_the_request() {
    with_env(|env| {
        let _server = env.serve(1, "");
        env.run(1, "HSET h a:1");
        for (line, body, status, why) in [
            ("GET /do", "", 405, "this path doesn't take GET"),
            ("POST /kv/a", "1", 405, "this path doesn't take POST"),
            ("GET /kv/a?%1b[31m=1", "", 400, "\\u{1b}[31m"),
            ("PUT /kv/h", "1", 409, "h holds a HASH, PUT needs a STRING\n"),
            ("PUT /kv/a?ttl=0", "1", 400, "found 0\n"),
            ("POST /do?client=1&number=1", "snapshot S1", 400, "only for store commands"),
            ("GET /run?follow&oldest", "", 400, "not both"),
        ] {
            let answer = env.http(1, line, "", body);
            assert!(answer.0 == status && answer.1.contains(why), "{line}: {answer:?}");
        }
    });
}

#[test]
fn a_refusal_reaches_a_client_that_is_still_sending() {
    with_env(|env| {
        // This allows 100 connections to each port.
        let (address, port) = (env.address(1), env.port(9));
        env.raftarium("init").ends_with(0);
        let limited = format!("ulimit -n 400; exec \"$0\" serve S1 --listen {address} --redis-port {port}");
        let _server = env.spawn(Command::new("sh").args(["-c", &limited, program()])).wait_for("listens");
        let body = "x".repeat(10 << 20);
        let answer = |n, head: &str| {
            let (mut stream, mut answer) = (env.connect(n), String::new());
            let request = format!("{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len());
            within(MAX_CLOSING_SILENCE, || {
                stream.write_all(request.as_bytes()).expect("the server to read the whole request");
                stream.read_to_string(&mut answer).expect("the refusal");
            });
            answer
        };
        assert_contains(&answer(1, "PUT /kv/k HTTP/1.1\r\nHost: localhost"), "at most 128 KiB");
        assert_contains(&answer(1, "PUT /kv/k HTTP/1.1\r\nHost: a.example"), "403");
        assert_contains(&answer(1, &format!("PUT /kv/k HTTP/1.1\r\nLong: {body}")), "431");
        let _idle: Vec<_> = (0..100).map(|_| env.connect(9)).collect();
        assert_contains(&answer(9, "PING"), "max number of clients");
    });
}

#[test]
fn redis_errors_name_the_command_that_was_sent() {
    with_env(|env| {
        let _server = env.serve(1, &format!("--redis-port {}", env.port(9)));
        env.run(1, "MULTI HSET h a:1; SET a 1 EXEC");
        let (keys, gets) = (" k".repeat(101), "GET a;".repeat(101));
        for (requests, last_reply) in [
            ("INCR a 5", "-ERR wrong number of arguments for 'incr' command"),
            ("SADD s", "-ERR wrong number of arguments for 'sadd' command"),
            ("MSET a 1 b", "-ERR wrong number of arguments for 'mset' command"),
            ("MULTI now", "-ERR wrong number of arguments for 'multi' command"),
            ("CLIENT SETNAME a b", "-ERR wrong number of arguments for 'client' command"),
            ("HELLO 3 AUTH x", "-ERR HELLO takes a version"),
            ("HELLO 3 FAST", "-ERR HELLO takes a version"),
            ("SET a 1 NX XX", "-ERR SET: NX and XX exclude each other"),
            ("SET a 1 EX 1 PX 1", "-ERR SET: it takes only one EX or PX"),
            ("SETEX a 0 1", "-ERR SETEX: invalid expire time"),
            ("INCRBY a x", "-ERR INCRBY: expected a whole number of 64 bits, found x"),
            (&format!("MGET{keys}"), "-ERR MGET: it takes at most 100 items"),
            (&format!("MULTI;{gets}EXEC"), "-ERR EXEC: a transaction may have at most 100 parts"),
            ("SADD h x", "-WRONGTYPE h holds a HASH, SADD needs a SET"),
            ("MGET a h", "-WRONGTYPE h holds a HASH, MGET needs a STRING"),
            (
                "MULTI;GET a;HVALS a;EXEC",
                "-WRONGTYPE a holds a STRING, HVALS needs a HASH (in HVALS; nothing of",
            ),
            ("EVALSHA abc 1 lock", "-ERR unknown command EVALSHA: Raftarium runs no scripts"),
            ("WATCH a", "-ERR unknown command WATCH"),
            ("CLIENT KILL a", "-ERR unknown command CLIENT KILL"),
            ("AUTH x", "-ERR AUTH was called without any password configured"),
            ("AUTH default x", "+OK"),
            ("HELLO 2 AUTH default x SETNAME n;GET a", "1"),
            ("MULTI;PING;MULTI;INCR a;SELECT 0;EXEC;INCR a", ":3"),
            ("MULTI;PING;EXEC", "+PONG"),
        ] {
            let answer = env.exchange(9, format!("{requests};QUIT;").replace(';', "\r\n").as_bytes());
            assert!(answer.lines().nth_back(1).unwrap().starts_with(last_reply), "{requests}: {answer}");
        }
    });
}

#[test]
fn another_programs_port_is_named_and_its_answer_is_not_printed() {
    with_env(|env| {
        let page = format!("<html>\x1b[31m{}", "x".repeat(300_000));
        let http = |status, kind, body: &str| {
            format!(
                "HTTP/1.1 {status}\r\ncontent-type: {kind}\r\ncontent-length: {}\r\n\r\n{body}",
                body.len()
            )
        };
        for (answer, expected) in [
            (http("302 Found", "text/plain", ""), "answered 302 and isn't a Raftarium server"),
            (http("404 Not Found", "text/html", &page), "answered 404 and isn't a Raftarium server"),
            (http("200 OK", "text/plain", &page), "answered 200 and isn't a Raftarium server"),
            (
                http("401 No", "text/plain", "\x1b[31mno"),
                "answered 401 and isn't a Raftarium server: \\u{1b}[31mno",
            ),
            ("-ERR this is Redis\r\n".into(), "doesn't speak HTTP"),
        ] {
            let mock = TcpListener::bind("127.0.0.1:0").unwrap();
            let address = mock.local_addr().unwrap();
            thread::spawn(move || {
                for mut stream in mock.incoming().flatten() {
                    let _ = stream.read(&mut [0; 4096]).and_then(|_| stream.write_all(answer.as_bytes()));
                }
            });
            let join = format!("serve S2 --listen {} --join", env.address(2));
            for command in ["backup b --connect", "repl --connect", &join] {
                let output = env.raftarium(&format!("{command} {address}")).wait_for(expected).output();
                assert_contains(&output, &format!("{address} {expected}"));
                assert!(output.len() < 1000 && !output.contains('\x1b'), "{output}");
            }
        }
    });
}

#[test]
fn the_prompt_describes_its_server_although_the_advertised_address_is_out_of_reach() {
    with_env(|env| {
        let _server = env.serve(1, &format!("--advertise {}", env.address(2)));
        env.wait_until_ready(1);
        let prompt = env.raftarium(&format!("repl --connect {}", env.address(1)));
        assert_contains(&prompt.with_input("SET a 1\nstatus\n").ends_with(0), "leader in term");
        assert_contains(&env.get(1, "/metrics"), "# TYPE raftarium_replay_checks counter");
    });
}
