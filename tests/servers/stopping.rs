//! A server that is asked to stop answers what it has taken, and refuses the rest.

use std::io::{BufRead, BufReader, Write};
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

use nix::sys::signal::Signal;

use crate::harness::{TestEnv, assert_contains, eventually, is_under_nohup};

const REDIS: u16 = 10;
const INCR: &[u8] = b"*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n";

/// Counts on the Redis port until it is refused.
fn count_until_refused(env: &TestEnv, confirmed: &AtomicU64) {
    let mut stream = BufReader::new(env.connect(REDIS));
    let mut reply = String::new();
    while stream.get_mut().write_all(INCR).is_ok()
        && stream.read_line(&mut reply).is_ok()
        && reply.starts_with(':')
    {
        confirmed.fetch_add(1, Ordering::Relaxed);
        reply.clear();
    }
    assert_contains(&reply, "not done: this server is stopping");
}

fn wait_for_load(confirmed: &AtomicU64) {
    let before = confirmed.load(Ordering::Relaxed);
    eventually(|| (confirmed.load(Ordering::Relaxed) > before + 200).then_some(()));
}

#[test]
fn a_whole_cluster_answers_before_it_ends() {
    let (env, confirmed) = (TestEnv::new(), AtomicU64::new(0));
    let (port, page, redis) = (env.port(1), env.port(9), env.port(REDIS));
    let start = || {
        let cluster = env.raftarium(&format!(
            "cluster 3 --dir data --port {port} --page-port {page} --redis-port {redis} --no-browser"
        ));
        eventually(|| env.get(9, "/status").ok());
        env.wait_until_ready(1);
        cluster
    };
    let cluster = start();
    thread::scope(|scope| {
        (0..16).for_each(|_| drop(scope.spawn(|| count_until_refused(&env, &confirmed))));
        wait_for_load(&confirmed);
        cluster.signal(Signal::SIGINT);
    });
    cluster.ends_with(0);
    let _cluster = start();
    assert_eq!(env.run(1, "GET n"), format!("\"{}\"", confirmed.into_inner()));
}

#[test]
fn every_write_that_counts_is_answered() {
    let env = TestEnv::new();
    let _others = env.servers(2, "--set election-timeout=2000..3000ms");
    let options = format!("{} --redis-port {}", env.join(1), env.port(REDIS));
    let confirmed = AtomicU64::new(0);
    let http_client = || {
        while env.try_run(3, "INCR n").inspect_err(|error| assert_eq!(error.0, 503, "{error:?}")).is_ok() {
            confirmed.fetch_add(1, Ordering::Relaxed);
        }
    };
    let hangup = if is_under_nohup() { Signal::SIGINT } else { Signal::SIGHUP };
    for (leads, signal) in [(false, hangup), (true, Signal::SIGTERM)] {
        let server = env.serve(3, &options);
        eventually(|| {
            Some(env.status(3)).filter(|it| it.voters.len() == 3 && !it.changing && it.leader.is_some())
        });
        if leads {
            eventually(|| env.try_run(3, "transfer S3").ok());
        }
        thread::scope(|scope| {
            (0..8).for_each(|_| {
                drop((scope.spawn(|| count_until_refused(&env, &confirmed)), scope.spawn(http_client)))
            });
            wait_for_load(&confirmed);
            server.signal(signal);
        });
        server.ends_with(0);
        assert_eq!(env.run(1, "GET n"), format!("\"{}\"", confirmed.load(Ordering::Relaxed)));
    }
}

#[test]
fn a_pipeline_gets_a_reply_for_each_command_although_its_client_reads_late() {
    const COMMANDS: usize = 5000;
    let env = TestEnv::new();
    let server = env.serve(1, &format!("--redis-port {}", env.port(REDIS)));
    env.wait_until_ready(1);
    let mut stream = env.connect(REDIS);
    stream.write_all(&INCR.repeat(COMMANDS)).unwrap();
    eventually(|| Some(env.run(1, "GET n")).filter(|count| count != "nil"));
    server.signal(Signal::SIGTERM);
    let replies: Vec<String> = BufReader::new(stream).lines().take(COMMANDS).map(Result::unwrap).collect();
    let confirmed = replies.iter().take_while(|reply| reply.starts_with(':')).count();
    assert_eq!(replies.len(), COMMANDS);
    replies[confirmed..].iter().for_each(|reply| assert_contains(reply, "not done"));
    server.ends_with(0);
    let _server = env.serve(1, "");
    assert_eq!(env.run(1, "GET n"), format!("\"{confirmed}\""));
}

#[test]
fn a_client_that_connects_and_leaves_during_a_pause_changes_nothing() {
    let env = TestEnv::new();
    let server = env.serve(1, &format!("--redis-port {}", env.port(REDIS)));
    env.wait_until_ready(1);
    server.signal(Signal::SIGSTOP);
    let mut stream = env.connect(REDIS);
    stream.write_all(INCR).unwrap();
    stream.shutdown(std::net::Shutdown::Write).unwrap();
    thread::sleep(std::time::Duration::from_millis(3200));
    server.signal(Signal::SIGCONT);
    assert_contains(&std::io::read_to_string(stream).unwrap(), "not done");
    assert_eq!(env.run(1, "GET n"), "nil");
}

#[test]
fn a_write_that_cannot_commit_is_told_that_its_outcome_is_unknown() {
    let env = TestEnv::new();
    let mut servers = env.servers(2, "--set election-timeout=2000..3000ms --set checkquorum=off");
    let before = env.status(1).last_index;
    servers[1] = None;
    thread::scope(|scope| {
        let write = scope.spawn(|| env.try_run(1, "SET x 1"));
        eventually(|| (env.status(1).last_index > before).then_some(()));
        servers[0].as_ref().unwrap().signal(Signal::SIGTERM);
        assert_contains(&write.join().unwrap().unwrap_err().1, "outcome unknown");
    });
    servers[0].take().unwrap().ends_with(0);
}
