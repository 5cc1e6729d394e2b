//! The ports for programs that exist.

use crate::harness::{SAME_LEADER, with_env};
use crate::timing::{MIN_REQUEST_TIME, eventually, within};

#[test]
fn the_cache_port_answers_byte_for_byte_at_a_follower() {
    with_env(|env| {
        let _first = env.serve(1, SAME_LEADER);
        let options = format!("--join {} --cache-port {}", env.address(1), env.port(9));
        let _second = env.serve(2, &options).wait_for("has joined");
        // An unknown code at the end closes the connection.
        let answer = |request: &[u8]| env.exchange(9, &[request, b"\x09"].concat());
        let get = b"\x02\x01\0\0\0k";
        within(MIN_REQUEST_TIME, || {
            assert_eq!(answer(get), "\x03\0\0\0\0");
            assert_eq!(answer(b"\x01\x01\0\0\0k\x01\0\0\0v\0\0\0\0"), "\x01");
            assert_eq!(answer(get), "\x01\x01\0\0\0v");
            assert_eq!(answer(b"\x01\x01\0\0\0k\x01\0\0\0v\xff\xff\xff\x7f"), "\x01", "24 days to live");
            assert_eq!(answer(b"\x04\x01\0\0\0n\x01\0\0\0a"), "\x02");
            assert_eq!(answer(b"\x03\x01\0\0\0n\x01\0\0\0a"), "\x02", "the other code of JOIN");
            assert_eq!(answer(b"\x01\0\0\0\0\x01\0\0\0v\0\0\0\0"), "\x02", "an empty key");
            assert_eq!(answer(b"\x02\xff\xff\xff\x7f"), "", "a length beyond the limit");
            assert_eq!(answer(b"\x01\x01\0\0\0k\x01\0\0\0w\x05\0\0\0"), "\x01");
        });
        eventually("the key to expire", || answer(get) == "\x03\0\0\0\0");
    });
}

#[test]
fn the_redis_port_answers_as_redis_does() {
    with_env(|env| {
        let _server = env.serve(1, &format!("--redis-port {}", env.port(9)));
        for (requests, replies) in [
            ("ping", "+PONG"),
            ("SET a 1;GET a;GET b", "+OK $1 1 $-1"),
            ("SETNX a 2;SET a 3 xx get;SET b 1 XX", ":0 $1 1 $-1"),
            ("MSET b 1 b 2;MGET b c;MGET b", "+OK *2 $1 2 $-1 *1 $1 2"),
            ("INCR n;INCRBY n 5;DECR n;DECRBY n -2", ":1 :6 :5 :7"),
            ("HSET h a:b c:d;HGETALL h;HEXISTS h a;HVALS h", ":1 *2 $3 a:b $3 c:d :0 *1 $3 c:d"),
            ("SADD s x y;SREM s y;SISMEMBER s x;TYPE s;TYPE z", ":2 :1 :1 +set +none"),
            ("MULTI;SET t 1 NX EX 100;TTL t;EXEC", "+OK +QUEUED +QUEUED *2 +OK :100"),
            ("TTL a;TTL z;EXPIRE t 0;EXISTS t", ":-1 :-2 :1 :0"),
            ("KEYS h*;DBSIZE;SCAN 0 MATCH s*", "*1 $1 h :5 *2 $1 0 *1 $1 s"),
            ("MULTI;DEL a;NOPE;EXEC;EXISTS a", "+OK +QUEUED -ERR -EXECABORT :1"),
            ("SET l Me NX EX 5;SET l x IFEQ me;SET l Me ifeq Me EX 100;TTL l", "+OK $-1 +OK :100"),
            (
                "SET l b IFNE x KEEPTTL GET;SET l c GET IFNE b;TTL l;SET l c IFEQ b;TTL l",
                "$2 Me $1 b :100 +OK :-1",
            ),
            ("DELEX l IFEQ b;DELEX l IFNE c;DELEX l ifeq c;DELEX l IFNE c;SET l d IFEQ c", ":0 :0 :1 :0 $-1"),
            (
                "MULTI;SET l d IFNE c;DELEX l IFEQ c;SETNX l e;DELEX l;EXEC",
                "+OK +QUEUED +QUEUED +QUEUED +QUEUED *4 +OK :0 :0 :1",
            ),
            (
                "SET a 1 NX IFEQ 3;SET a 1 IFEQ;DELEX a IFEQ;DELEX a IFDEQ 3;DELEX h IFNE 1",
                "-ERR -ERR -ERR -ERR -WRONGTYPE",
            ),
            ("GET h;MSET a;SET a 1 KEEPTTL;KEYS a*b;SELECT 1", "-WRONGTYPE -ERR -ERR -ERR -ERR"),
        ] {
            let answer = env.exchange(9, format!("{requests};QUIT;").replace(';', "\r\n").as_bytes());
            let words: Vec<_> = answer.lines().filter_map(|line| line.split(' ').next()).collect();
            assert_eq!(words.join(" "), format!("{replies} +OK"), "{requests}");
        }
        let answer = env.exchange(9, b"HELLO 3\nGET z\nHGETALL h\nQUIT\n");
        assert!(answer.ends_with("_\r\n%1\r\n$3\r\na:b\r\n$3\r\nc:d\r\n+OK\r\n"), "{answer}");
        env.replay(1, "expect linearizable");
    });
}

#[test]
fn large_values_and_long_lives_pass_every_port_and_the_replay() {
    with_env(|env| {
        let _first = env.serve(1, SAME_LEADER);
        let ports = format!("--redis-port {} --cache-port {}", env.port(8), env.port(9));
        let _second = env.serve(2, &format!("--join {} {ports}", env.address(1))).wait_for("has joined");
        let value = "\x01 \"é".repeat(20_480);
        let (length, month) = (value.len(), 30 * 86_400);
        assert_eq!(length, 100 << 10);

        assert_eq!(env.http(2, &format!("PUT /kv/a?ttl={month}s"), "", &value), (200, "OK\n".into()));
        let setex =
            format!("*4\r\n$5\r\nSETEX\r\n$1\r\nb\r\n$7\r\n{month}\r\n${length}\r\n{value}\r\nQUIT\r\n");
        assert_eq!(env.exchange(8, setex.as_bytes()), "+OK\r\n+OK\r\n");
        let set = [
            b"\x01\x01\0\0\0c",
            &(length as u32).to_le_bytes()[..],
            value.as_bytes(),
            b"\xff\xff\xff\x7f\x09",
        ];
        within(MIN_REQUEST_TIME, || assert_eq!(env.exchange(9, &set.concat()), "\x01"));

        for (key, days) in [("a", 29), ("b", 29), ("c", 24)] {
            assert!(env.get(1, &format!("/kv/{key}")) == value, "{key}");
            let answer = env.exchange(8, format!("TTL {key}\nQUIT\n").as_bytes());
            let seconds: u64 = answer.lines().next().unwrap()[1..].parse().unwrap();
            assert_eq!((seconds - 1) / 86_400, days, "{key}");
        }
        env.replay(1, "expect linearizable");
    });
}
