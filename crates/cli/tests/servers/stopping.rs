//! A server that is asked to stop answers what it has taken, and refuses the rest.

use std::io::{self, BufRead, BufReader, Write};
use std::net::TcpStream;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use nix::sys::signal::Signal;

use crate::harness::{SAME_LEADER, TestEnv, assert_contains, is_under_nohup, with_env};
use crate::timing::{assume, assume_in_time, eventually, within};

const REDIS: u16 = 10;
const INCR: &[u8] = b"*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n";
/// A stopping server waits this long for a client's next request, and ends after `MAX_STOP_TIME` in any case.
const MIN_SILENCE: Duration = Duration::from_millis(300);
const MAX_STOP_TIME: Duration = Duration::from_secs(9);

/// A kind of client that counts.
struct Counter {
    port: u16,
    request: &'static [u8],
    read_reply: fn(&mut BufReader<TcpStream>) -> io::Result<String>,
    /// The beginning of a reply that confirms the request.
    confirmation: &'static str,
    refusal: &'static str,
}

const BY_REDIS: Counter = Counter {
    port: REDIS,
    request: INCR,
    read_reply: read_line,
    confirmation: ":",
    refusal: "not done: this server is stopping",
};

const BY_HTTP: Counter = Counter {
    port: 3,
    request: b"POST /do HTTP/1.1\r\nHost: localhost\r\nContent-Length: 6\r\n\r\nINCR n",
    read_reply: read_response,
    confirmation: "HTTP/1.1 200",
    refusal: "HTTP/1.1 503",
};

fn read_line(stream: &mut BufReader<TcpStream>) -> io::Result<String> {
    stream.lines().next().unwrap_or(Err(io::ErrorKind::UnexpectedEof.into()))
}

/// Returns the status line of an HTTP response, and its body of one line.
fn read_response(stream: &mut BufReader<TcpStream>) -> io::Result<String> {
    let status = read_line(stream)?;
    while !read_line(stream)?.is_empty() {}
    Ok(format!("{status}: {}", read_line(stream)?))
}

impl Counter {
    /// Counts until a request isn't confirmed, and returns the reply to it. Returns `None` if there was no reply, but
    /// this client or the server was so slow that none is due.
    fn count(
        &self,
        stream: TcpStream,
        mut previous: Instant,
        confirmed: &AtomicU64,
    ) -> Option<io::Result<String>> {
        let mut stream = BufReader::new(stream);
        loop {
            let began = Instant::now();
            let sent = stream.get_mut().write_all(self.request);
            let is_late = std::mem::replace(&mut previous, began).elapsed() >= MIN_SILENCE;
            match sent.and_then(|()| (self.read_reply)(&mut stream)) {
                Ok(reply) if reply.starts_with(self.confirmation) => {
                    _ = confirmed.fetch_add(1, Ordering::Relaxed)
                }
                Err(_) if is_late || began.elapsed() >= MAX_STOP_TIME - MIN_SILENCE => return None,
                reply => return Some(reply),
            }
        }
    }
}

/// Calls `stop` while sixteen clients count, and checks that each is refused. Returns the number of confirmed requests.
fn stop_under_load(env: &TestEnv, kinds: &[Counter], stop: impl FnOnce()) -> u64 {
    let confirmed = &AtomicU64::new(0);
    thread::scope(|scope| {
        let mut clients = Vec::new();
        for kind in kinds.iter().cycle().take(16) {
            let (stream, now) = (env.connect(kind.port), Instant::now());
            clients.push((kind, scope.spawn(move || kind.count(stream, now, confirmed))));
        }
        eventually("200 confirmed writes", || {
            confirmed.load(Ordering::Relaxed) > 200 || clients.iter().any(|(_, client)| client.is_finished())
        });
        stop();
        for (kind, client) in clients {
            let reply = client.join().unwrap();
            assume(reply.is_some(), "every client sends its last request in time");
            let reply = reply.unwrap().expect("a reply before the connection is closed");
            assume_in_time(&reply);
            assert_contains(&reply, kind.refusal);
        }
    });
    let confirmed = confirmed.load(Ordering::Relaxed);
    assert!(confirmed > 200, "a client was refused after only {confirmed} writes");
    confirmed
}

#[test]
fn a_whole_cluster_answers_before_it_ends() {
    with_env(|env| {
        let (port, page, redis) = (env.port(1), env.port(9), env.port(REDIS));
        let start = || {
            let cluster = env.raftarium(&format!(
                "cluster 3 --dir data --port {port} --page-port {page} --redis-port {redis} --no-browser"
            ));
            env.status(9);
            env.wait_until_ready(1);
            cluster
        };
        let cluster = start();
        let confirmed = stop_under_load(env, &[BY_REDIS], || cluster.signal(Signal::SIGINT));
        cluster.ends_with(0);
        let _cluster = start();
        assert_eq!(env.run(1, "GET n"), format!("\"{confirmed}\""));
    });
}

#[test]
fn every_write_that_counts_is_answered() {
    with_env(|env| {
        let _others = env.servers(2, "--set election-timeout=2000..3000ms");
        let options = format!("{} --redis-port {}", env.join(1), env.port(REDIS));
        let mut confirmed = 0;
        let hangup = if is_under_nohup() { Signal::SIGINT } else { Signal::SIGHUP };
        for (leads, signal) in [(false, hangup), (true, Signal::SIGTERM)] {
            let server = env.serve(3, &options);
            env.wait_for_status(3, "three voters and a leader", |it| {
                it.voters.len() == 3 && !it.changing && it.leader.is_some()
            });
            if leads {
                env.transfer(3, 3);
            }
            confirmed += stop_under_load(env, &[BY_REDIS, BY_HTTP], || server.signal(signal));
            server.ends_with(0);
            assert_eq!(env.run(1, "GET n"), format!("\"{confirmed}\""));
        }
    });
}

#[test]
fn a_pipeline_gets_a_reply_for_each_command_although_its_client_reads_late() {
    const COMMANDS: usize = 5000;
    with_env(|env| {
        let server = env.serve(1, &format!("--redis-port {}", env.port(REDIS)));
        env.wait_until_ready(1);
        let mut stream = env.connect(REDIS);
        stream.write_all(&INCR.repeat(COMMANDS)).unwrap();
        eventually("the first write of the pipeline", || env.run(1, "GET n") != "nil");
        let replies = within(MAX_STOP_TIME, || {
            server.signal(Signal::SIGTERM);
            let mut stream = BufReader::new(stream);
            Vec::from_iter((0..COMMANDS).map(|_| read_line(&mut stream).expect("a reply for each command")))
        });
        replies.iter().for_each(|reply| assume_in_time(reply));
        let confirmed = replies.iter().take_while(|reply| reply.starts_with(':')).count();
        replies[confirmed..].iter().for_each(|reply| assert_contains(reply, "not done"));
        server.ends_with(0);
        let _server = env.serve(1, "");
        assert_eq!(env.run(1, "GET n"), format!("\"{confirmed}\""));
    });
}

#[test]
fn a_client_that_connects_and_leaves_during_a_pause_changes_nothing() {
    with_env(|env| {
        let server = env.serve(1, &format!("--redis-port {}", env.port(REDIS)));
        env.wait_until_ready(1);
        server.signal(Signal::SIGSTOP);
        let mut stream = env.connect(REDIS);
        stream.write_all(INCR).unwrap();
        stream.shutdown(std::net::Shutdown::Write).unwrap();
        thread::sleep(Duration::from_millis(3200));
        server.signal(Signal::SIGCONT);
        assert_contains(&io::read_to_string(stream).expect("a refusal"), "not done");
        assert_eq!(env.run(1, "GET n"), "nil");
    });
}

#[test]
fn a_write_that_cannot_commit_is_told_that_its_outcome_is_unknown() {
    with_env(|env| {
        let mut servers = env.servers(2, &format!("--set election-timeout=2000..3000ms {SAME_LEADER}"));
        let before = env.status(1).last_index;
        servers[1] = None;
        thread::scope(|scope| {
            let write = scope.spawn(|| env.try_run(1, "SET x 1"));
            env.wait_for_status(1, "the write's entry", |it| it.last_index > before);
            within(MAX_STOP_TIME, || {
                servers[0].as_ref().unwrap().signal(Signal::SIGTERM);
                assert_contains(&write.join().unwrap().unwrap_err().1, "outcome unknown");
            });
        });
        servers[0].take().unwrap().ends_with(0);
    });
}
