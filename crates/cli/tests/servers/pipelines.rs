//! Clients that send much before they read, or give up after five seconds.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Shutdown, TcpStream};
use std::thread::sleep;
use std::time::Duration;

use nix::sys::signal::Signal;

use crate::harness::{TestEnv, assert_contains, with_env};
use crate::timing::{MAX_CLOSING_SILENCE, MIN_REQUEST_TIME, assume_in_time, eventually, within};

const VALUE_BYTES: usize = 100_000;

fn command(words: &[&str]) -> String {
    let bulks: Vec<_> = words.iter().map(|word| format!("${}\r\n{word}\r\n", word.len())).collect();
    format!("*{}\r\n{}", words.len(), bulks.concat())
}

struct Redis(BufReader<TcpStream>);

impl Redis {
    fn connect(env: &TestEnv) -> Redis {
        Redis(BufReader::new(env.connect(9)))
    }

    fn send(&mut self, requests: &str) -> &mut Redis {
        self.0.get_mut().write_all(requests.as_bytes()).expect("the server to read the requests");
        self
    }

    /// Like `try_reply`, but starts the test over if the server gave up waiting.
    fn reply(&mut self) -> String {
        let reply = self.try_reply();
        assume_in_time(&reply);
        reply
    }

    /// Returns the first line of the next reply.
    fn try_reply(&mut self) -> String {
        let mut line = String::new();
        self.0.read_line(&mut line).expect("a reply");
        if let Some(length) = line.strip_prefix('$').and_then(|it| it.trim().parse::<usize>().ok()) {
            self.0.read_exact(&mut vec![0; length + 2]).expect("the value of a reply");
        }
        line.trim_end().into()
    }
}

#[test]
fn a_pipeline_is_served_up_to_its_limit_and_refused_beyond() {
    with_env(|env| {
        let _server = env.serve(1, &format!("--redis-port {}", env.port(9)));
        env.wait_until_ready(1);
        let (mut redis, echo) = (Redis::connect(env), command(&["ECHO", &"x".repeat(VALUE_BYTES)]));
        // The write shows that all replies before it are waiting.
        redis.send(&(echo.repeat(330) + "SET done 1\r\n"));
        eventually("the write at the end of the pipeline", || env.try_get(1, "/kv/done"));
        (0..330).for_each(|_| assert_eq!(redis.reply(), "$100000"));
        assert_eq!(redis.reply(), "+OK");

        // This can't be sent before the server begins to refuse, and all that follows is refused until the client reads.
        redis.send(&(echo.repeat(800) + "INCR n\r\nMULTI\r\n" + &echo.repeat(600)));
        let replies: Vec<_> = (0..1402).map(|_| redis.reply()).collect();
        let served = replies.iter().take_while(|reply| *reply == "$100000").count();
        assert!((1..800).contains(&served), "{served}");
        replies[served..802]
            .iter()
            .for_each(|reply| assert_contains(reply, "-ERR not done: more than 32 MiB"));
        redis.send("INCR n\r\nEXEC\r\nINCR n\r\n").reply();
        assert_contains(&redis.reply(), "-EXECABORT");
        assert_eq!(redis.reply(), ":1");
    });
}

#[test]
fn a_client_that_cannot_finish_sending_is_refused_instead_of_left_to_time_out() {
    with_env(|env| {
        let _server = env.serve(1, &format!("--redis-port {}", env.port(9)));
        env.run(1, "SET x 1");
        env.run(1, "disk S1 500ms");
        // The echoes fill the system's buffers. Reading the writes as fast as they run would take longer than the client waits.
        let value = "x".repeat(VALUE_BYTES);
        let mut redis = Redis::connect(env);
        redis.send(&(command(&["ECHO", &value]).repeat(200) + &command(&["SET", "k", &value]).repeat(1000)));
        assert!((0..1200).any(|_| redis.reply().starts_with("-ERR not done: more than 32 MiB")));
    });
}

#[test]
fn a_request_that_is_too_large_costs_neither_the_connection_nor_the_other_replies() {
    with_env(|env| {
        let _server = env.serve(1, &format!("--redis-port {} --cache-port {}", env.port(9), env.port(8)));
        let (mut redis, value) = (Redis::connect(env), "x".repeat(10 << 20));
        let large = command(&["SET", "k", &value, "EX", "5"]);
        redis.send(&format!("INCR n\r\n{large}INCR n\r\nMULTI\r\nINCR n\r\n{large}EXEC\r\n"));
        let refusal = "-ERR SET: a request may have at most 128 KiB";
        for expected in [":1", refusal, ":2", "+OK", "+QUEUED", refusal, "-EXECABORT"] {
            assert_contains(&redis.reply(), expected);
        }
        assert_eq!(
            redis.send("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1000000\r\n").reply(),
            refusal,
            "before it has come"
        );
        within(MAX_CLOSING_SILENCE, || {
            let mut broken = Redis::connect(env);
            assert_contains(&broken.send(&format!("*1\r\n:1\r\n{value}")).reply(), "Protocol error");
            assert_eq!(broken.reply(), "");
        });

        let set =
            [b"\x01\x01\0\0\0k", &(value.len() as u32).to_le_bytes()[..], value.as_bytes(), b"\0\0\0\0"];
        let requests = [&set.concat()[..], b"\x02\x01\0\0\0n\x09"].concat();
        within(MIN_REQUEST_TIME, || assert_eq!(env.exchange(8, &requests), "\x02\x01\x01\0\0\x002"));
    });
}

#[test]
fn the_cache_port_reads_on_while_its_answers_wait() {
    with_env(|env| {
        let _server = env.serve(1, &format!("--cache-port {}", env.port(9)));
        assert_eq!(env.http(1, "PUT /kv/k", "", &"x".repeat(VALUE_BYTES)).0, 200);
        let too_large = [b"\x02", &(20_u32 << 20).to_le_bytes()[..], &vec![0; 20 << 20]].concat();
        let (mut stream, mut answers) = (Redis::connect(env).0.into_inner(), Vec::new());
        within(MIN_REQUEST_TIME, || {
            stream
                .write_all(&[b"\x02\x01\0\0\0k".repeat(120), too_large].concat())
                .expect("the server to read on");
            stream.shutdown(Shutdown::Write).unwrap();
            assert_eq!(stream.read_to_end(&mut answers).expect("all answers"), 120 * (5 + VALUE_BYTES) + 5);
        });
        assert!(answers.ends_with(b"x\x02\0\0\0\0"));
    });
}

#[test]
fn a_write_that_takes_too_long_is_unknown_and_those_after_it_are_not_done() {
    with_env(|env| {
        // The server itself would wait for twelve seconds, which is longer than the client does.
        let _server =
            env.serve(1, &format!("--redis-port {} --set election-timeout=150..3000ms", env.port(9)));
        env.run(1, "SET n 0");
        env.run(1, "disk S1 3600s");
        let mut redis = Redis::connect(env);
        within(Duration::from_secs(12), || {
            assert_contains(&redis.send("INCR n\r\nINCR n\r\nPING\r\n").try_reply(), "-ERR outcome unknown");
            assert_contains(&redis.try_reply(), "-ERR not done");
        });
        assert_eq!(redis.reply(), "+PONG");
        env.run(1, "disk S1 usual");
        assert_eq!(env.run(1, "INCR n"), "2");
        assert_eq!(redis.send("INCR n\r\n").reply(), ":3");
    });
}

#[test]
fn a_write_whose_client_left_while_the_server_was_paused_is_dropped() {
    with_env(|env| {
        let server = env.serve(1, &format!("--redis-port {}", env.port(9)));
        env.run(1, "SET n 0");
        let [mut left, mut patient] = [(); 2].map(|()| Redis::connect(env));
        assert_eq!([left.send("PING\r\n").reply(), patient.send("PING\r\n").reply()], ["+PONG"; 2]);
        // An answer on another connection shows that these two wait again.
        env.status(1);
        server.signal(Signal::SIGSTOP);
        sleep(Duration::from_millis(3500));
        left.send("INCR n\r\n").0.get_ref().shutdown(Shutdown::Write).unwrap();
        patient.send("INCR n\r\n");
        server.signal(Signal::SIGCONT);
        assert_contains(&left.reply(), "-ERR not done");
        assert_eq!(patient.reply(), ":1");
    });
}
