//! The kill test: clients read and write while servers are killed, stopped, cut off, moved and replaced at random.
//!
//! `RAFTARIUM_LONG_RUNS=1 SEED=7 MINUTES=60 cargo test --release --test servers kill -- --nocapture` runs rounds with that seed and the
//! following ones for an hour.
//!
//! The replacements include two mistakes: starting the old name with an empty folder, and joining two machines under one
//! new name. Backups are restored into separate clusters. The history's times come from the test's own clock.

mod nemesis;

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU16, AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use rand_core::Rng;
use rand_pcg::Pcg32;

use crate::harness::{TestEnv, assert_contains};
use crate::long_runs::sized;
use crate::timing::eventually;
use nemesis::{Fault, Nemesis};

const SERVERS: u16 = 5;
const CLIENTS: u64 = 8;
/// A key that lives 50 ms must be gone after this time. The rest allows for the servers' clocks to differ.
const EXPIRED_AFTER: Duration = Duration::from_millis(400);

fn count_operations() -> u64 {
    sized(120, 10_000)
}

/// Clients and faults wait for each other, so that every machine sees the same number of faults.
fn count_operations_per_fault() -> u64 {
    sized(20, 250)
}

#[test]
fn nothing_is_lost_or_stale() {
    run_rounds(1, "", "");
}

#[test]
fn nothing_is_lost_or_stale_with_leases_and_clocks_20_seconds_apart() {
    run_rounds(sized(2, 1), "--set reads=lease", "--clock-ahead 20");
}

/// Runs rounds from `SEED` on, or else from `first_seed`. Two short rounds with different seeds meet more kinds of faults.
fn run_rounds(first_seed: u64, settings: &str, clock_skew_flags: &str) {
    let number = |name| std::env::var(name).ok().map(|text| text.parse::<u64>().unwrap());
    let end = Instant::now() + Duration::from_secs(60 * number("MINUTES").unwrap_or(0));
    for seed in number("SEED").unwrap_or(first_seed)..u64::MAX {
        println!("seed {seed} {settings}");
        println!("seed {seed} {settings} passed: {:?}", run_round(seed, settings, clock_skew_flags));
        if Instant::now() >= end {
            break;
        }
    }
}

struct Round {
    env: TestEnv,
    /// The calls and their ends, in the order in which this process saw them. No server's clock is involved.
    history: Mutex<Vec<String>>,
    /// How many operations were answered, and how many may be.
    answered: AtomicU64,
    allowed: AtomicU64,
    /// The port of each of the five seats.
    ports: [AtomicU16; SERVERS as usize],
    /// How far each client has counted, as far as that is confirmed.
    counts: [AtomicU64; CLIENTS as usize],
    /// How often a key was found to have expired.
    expiries: AtomicU64,
}

/// Returns how often each fault happened.
fn run_round(seed: u64, settings: &str, clock_skew_flags: &str) -> BTreeMap<Fault, u32> {
    let (history, answered, allowed, counts, expiries) = Default::default();
    let ports = std::array::from_fn(|seat| AtomicU16::new(seat as u16 + 1));
    let round = &Round { env: TestEnv::new(), history, answered, allowed, ports, counts, expiries };
    let (env, settings) =
        (&round.env, format!("{settings} --set snapshot-every=300 --set snapshot-chunk=500"));
    let mut nemesis = Nemesis::new(round, &settings, clock_skew_flags, seed);
    thread::scope(|scope| {
        let clients: Vec<_> =
            (1..=CLIENTS).map(|id| scope.spawn(move || round.run_client(seed, id))).collect();
        // Without this, the clients would wait for their turn forever after the nemesis has failed.
        let _release = Release(round);
        while !clients.iter().any(|client| client.is_finished()) {
            let due = round
                .allowed
                .fetch_add(count_operations_per_fault(), Ordering::Relaxed)
                .min(count_operations());
            eventually(&format!("{due} answered operations"), || {
                round.answered.load(Ordering::Relaxed) >= due
            });
            if due == count_operations() / 2 {
                // A replay begins no earlier than the journal of the newest server, so this is the last whole one.
                eventually("a replay with every request, and a kill before every restart", || {
                    let run = env.replay(round.port(0), "");
                    let [requests, starts, kills] = [" real request ", " real start ", " kill S"]
                        .map(|part| run.matches(part).count() as u64);
                    let is_whole = requests >= due && kills + u64::from(SERVERS) == starts;
                    is_whole
                        .then_some(())
                        .ok_or(format!("{requests} requests, {starts} starts and {kills} kills"))
                });
                nemesis.may_change_members = true;
            }
            nemesis.cause_fault();
        }
    });

    // Only the disks may be what remembers.
    nemesis.restart_all();
    for (id, count) in (1..).zip(&round.counts) {
        let expected = format!("\"{}\"", count.load(Ordering::Relaxed));
        assert_eq!(env.run_until_done(round.port(0), &format!("GET n{id}")), expected);
    }
    std::fs::write(env.path("history.edn"), round.history.lock().unwrap().join("\n")).unwrap();
    assert_contains(&env.raftarium("linearize history.edn").ends_with(0), "linearizable");
    env.replay(round.port(0), "");
    // The faults may have spoilt every attempt of the clients.
    let mut lease = None;
    eventually("a key to be found expired", || {
        round.use_lease(0, round.port(0), &mut lease);
        round.expiries.load(Ordering::Relaxed) > 0
    });
    nemesis.counts
}

/// Lets the clients end when it is dropped.
struct Release<'a>(&'a Round);

impl Drop for Release<'_> {
    fn drop(&mut self) {
        self.0.answered.fetch_max(count_operations(), Ordering::Relaxed);
    }
}

impl Round {
    fn port(&self, seat: usize) -> u16 {
        self.ports[seat].load(Ordering::Relaxed)
    }

    /// Reads and writes shared keys, counts in a key of its own, and lets another one expire.
    fn run_client(&self, seed: u64, id: u64) {
        let (mut random, mut count, mut process, mut lease) = (Pcg32::new(seed, id), 0, id, None);
        let has_turn = || self.answered.load(Ordering::Relaxed) < self.allowed.load(Ordering::Relaxed);
        while self.answered.load(Ordering::Relaxed) < count_operations() {
            // The nemesis has time limits of its own, and one of its turns may wait for several things.
            while !has_turn() && self.answered.load(Ordering::Relaxed) < count_operations() {
                thread::sleep(Duration::from_millis(20));
            }
            thread::sleep(Duration::from_micros(random.next_u64() % 8000));
            let (kind, key, value) =
                (random.next_u32() % 6, format!("k{}", random.next_u32() % 8), random.next_u32());
            let mut server = || self.port((random.next_u32() % u32::from(SERVERS)) as usize);
            let is_answered = if kind == 0 {
                count += 1;
                let (path, line) = (format!("/do?client={id}&number={count}"), format!("INCR n{id}"));
                let answer = eventually(&format!("`{line}` to be confirmed"), || {
                    self.env.client.post(&self.env.address(server()), &path, line.as_bytes())
                });
                assert_eq!(answer, count.to_string(), "a confirmed write was lost or applied twice");
                self.counts[id as usize - 1].store(count, Ordering::Relaxed);
                true
            } else if kind == 5 {
                self.use_lease(id, server(), &mut lease);
                continue;
            } else {
                self.call(process, server(), &key, (kind > 2).then_some(value))
            };
            self.answered.fetch_add(is_answered.into(), Ordering::Relaxed);
            // A process whose call is unanswered may not make another.
            process += if is_answered { 0 } else { CLIENTS };
        }
    }

    /// Writes a key that expires, or reads it once it must be gone. `lease` has its name, and when it was confirmed.
    fn use_lease(&self, id: u64, server: u16, lease: &mut Option<(String, Instant)>) {
        if lease.is_none() {
            let key = format!("lease{id}-{}", self.answered.load(Ordering::Relaxed));
            let written = self.env.try_run(server, &format!("SET {key} 1 TTL 50ms"));
            *lease = written.ok().map(|_| (key, Instant::now()));
        } else if let Some((key, _)) = lease.take_if(|(_, at)| at.elapsed() > EXPIRED_AFTER)
            && let Ok(answer) = self.env.try_run(server, &format!("MULTI GET {key}; TTL {key} EXEC"))
        {
            assert_eq!(answer, "nil; nil", "{key} has outlived its time");
            self.expiries.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Writes a value or reads, and records that. Returns whether it was answered.
    fn call(&self, process: u64, server: u16, key: &str, value: Option<u32>) -> bool {
        let (function, line, argument) = match value {
            Some(value) => ("write", format!("SET {key} {value}"), format!("\"{value}\"")),
            None => ("read", format!("GET {key}"), "nil".into()),
        };
        let record = |kind: &str, value: &str| {
            let step = format!(
                "{{:process {process}, :type :{kind}, :f :{function}, :key {key:?}, :value {value}}}"
            );
            self.history.lock().unwrap().push(step);
        };
        record("invoke", &argument);
        let result = self.env.try_run(server, &line);
        match &result {
            Ok(answer) => record("ok", if value.is_some() { &argument } else { answer }),
            Err(error) if value.is_none() || error.is_unreachable() || error.0 == 503 => {
                record("fail", &argument)
            }
            Err(_) => record("info", &argument),
        }
        result.is_ok()
    }
}
