//! The kill test: clients read and write while servers are killed, stopped, cut off and restarted at random.
//!
//! `SEED=7 MINUTES=60 cargo test --release --test servers kill -- --nocapture` runs rounds with that seed and the
//! following ones for an hour.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use nix::sys::signal::Signal;
use rand_core::Rng;
use rand_pcg::Pcg32;

use crate::harness::{Process, TestEnv, assert_contains, eventually};

const SERVERS: u16 = 5;
const CLIENTS: u64 = 8;
const OPERATIONS: u64 = 10_000;
/// Clients and faults wait for each other, so that every machine sees the same number of faults.
const OPERATIONS_PER_FAULT: u64 = 250;

#[test]
fn nothing_is_lost_or_stale() {
    run_rounds("", "");
}

#[test]
fn nothing_is_lost_or_stale_with_leases_and_clocks_20_seconds_apart() {
    run_rounds("--set reads=lease", "--clock-ahead 20");
}

fn run_rounds(settings: &str, clock_skew_flags: &str) {
    let number = |name| std::env::var(name).ok().map(|text| text.parse::<u64>().unwrap());
    let end = Instant::now() + Duration::from_secs(60 * number("MINUTES").unwrap_or(0));
    for seed in number("SEED").unwrap_or(1)..u64::MAX {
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
}

/// Returns how often each fault happened.
fn run_round(seed: u64, settings: &str, clock_skew_flags: &str) -> BTreeMap<&'static str, u32> {
    let round =
        Round { env: TestEnv::new(), history: Mutex::default(), answered: 0.into(), allowed: 0.into() };
    let (round, env) = (&round, &round.env);
    let servers =
        env.servers(SERVERS, &format!("{settings} --set snapshot-every=300 --set snapshot-chunk=500"));
    let mut nemesis =
        Nemesis { env, servers, clock_skew_flags, random: Pcg32::new(seed, 0), counts: BTreeMap::new() };
    let counters: Vec<u64> = thread::scope(|scope| {
        let clients: Vec<_> =
            (1..=CLIENTS).map(|id| scope.spawn(move || round.run_client(seed, id))).collect();
        while !clients.iter().any(|client| client.is_finished()) {
            let due = round.allowed.fetch_add(OPERATIONS_PER_FAULT, Ordering::Relaxed).min(OPERATIONS);
            eventually(|| (round.answered.load(Ordering::Relaxed) >= due).then_some(()));
            nemesis.cause_fault();
        }
        clients.into_iter().map(|client| client.join().unwrap()).collect()
    });

    // Only the disks may be what remembers.
    nemesis.servers.fill_with(|| None);
    nemesis.repair();
    for (id, count) in (1..).zip(counters) {
        assert_eq!(eventually(|| env.try_run(1, &format!("GET n{id}")).ok()), format!("\"{count}\""));
    }
    std::fs::write(env.path("history.edn"), round.history.lock().unwrap().join("\n")).unwrap();
    assert_contains(&env.raftarium("linearize history.edn").ends_with(0), "linearizable");
    let run = env.replay(1, "");
    assert!(run.matches(" real request ").count() as u64 >= OPERATIONS);
    assert_eq!(run.matches(" kill S").count(), run.matches(" real start ").count() - usize::from(SERVERS));
    nemesis.counts
}

impl Round {
    /// Reads and writes shared keys, and counts in a key of its own. Returns how far it counted.
    fn run_client(&self, seed: u64, id: u64) -> u64 {
        let (mut random, mut count, mut process) = (Pcg32::new(seed, id), 0, id);
        let has_turn = || self.answered.load(Ordering::Relaxed) < self.allowed.load(Ordering::Relaxed);
        while self.answered.load(Ordering::Relaxed) < OPERATIONS {
            eventually(|| (has_turn() || self.answered.load(Ordering::Relaxed) >= OPERATIONS).then_some(()));
            thread::sleep(Duration::from_micros(random.next_u64() % 8000));
            let (kind, key, value) =
                (random.next_u32() % 5, format!("k{}", random.next_u32() % 8), random.next_u32());
            let mut server = || 1 + (random.next_u32() % u32::from(SERVERS)) as u16;
            let is_answered = if kind == 0 {
                count += 1;
                let (path, line) = (format!("/do?client={id}&number={count}"), format!("INCR n{id}"));
                let answer = eventually(|| {
                    self.env.client.post(&self.env.address(server()), &path, line.as_bytes()).ok()
                });
                assert_eq!(answer, count.to_string(), "a confirmed write was lost or applied twice");
                true
            } else {
                self.call(process, server(), &key, (kind > 2).then_some(value))
            };
            self.answered.fetch_add(is_answered.into(), Ordering::Relaxed);
            // A process whose call is unanswered may not make another.
            process += if is_answered { 0 } else { CLIENTS };
        }
        count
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

/// Causes the faults.
struct Nemesis<'a> {
    env: &'a TestEnv,
    servers: Vec<Option<Process>>,
    clock_skew_flags: &'a str,
    random: Pcg32,
    counts: BTreeMap<&'static str, u32>,
}

impl Nemesis<'_> {
    fn below(&mut self, limit: u16) -> u16 {
        (self.random.next_u32() % u32::from(limit)) as u16
    }

    fn sleep_up_to(&mut self, millis: u16) {
        thread::sleep(Duration::from_millis(self.below(millis).into()));
    }

    /// Causes one fault, mostly at the leader, and repairs it after a while.
    fn cause_fault(&mut self) {
        self.sleep_up_to(40);
        let (any, other) = (1 + self.below(SERVERS), 1 + self.below(SERVERS));
        let victim = if self.below(3) == 0 { any } else { self.env.leader(any) };
        let index = usize::from(victim) - 1;
        let fault = [
            "kill",
            "kill",
            "kill two",
            "kill all",
            "stop",
            "stop",
            "cut off",
            "cut off",
            "slow disk and kill",
        ];
        let fault = fault[usize::from(self.below(9))];
        *self.counts.entry(fault).or_default() += 1;
        match fault {
            "kill" => self.servers[index] = None,
            "kill two" => (self.servers[index], self.servers[usize::from(other) - 1]) = (None, None),
            "kill all" => self.servers.fill_with(|| None),
            "stop" => self.servers[index].iter().for_each(|process| process.signal(Signal::SIGSTOP)),
            "cut off" => {
                let rest =
                    (1..=SERVERS).filter(|n| *n != victim).map(|n| format!(" S{n}")).collect::<String>();
                self.run(any, &format!("partition S{victim} |{rest}"));
                // Restart a server while the old leader may still hold its lease.
                self.servers[usize::from(victim % SERVERS)] = None;
                self.repair();
            }
            _ => {
                self.run(any, &format!("disk S{victim} 40ms"));
                self.sleep_up_to(100);
                self.servers[index] = None;
            }
        }
        self.sleep_up_to(800);
        self.repair();
        self.run(any, "heal");
        self.run(any, &format!("disk S{victim} usual"));
    }

    fn run(&self, server: u16, line: &str) {
        eventually(|| self.env.try_run(server, line).ok());
    }

    /// Resumes and restarts all servers.
    fn repair(&mut self) {
        for n in 1..=SERVERS {
            let options = if self.below(2) == 0 { self.clock_skew_flags } else { "" };
            let process = self.servers[usize::from(n) - 1].get_or_insert_with(|| self.env.serve(n, options));
            assert!(!process.has_ended(), "S{n} ended by itself");
            assert!(!process.output().contains("replay differs"));
            process.signal(Signal::SIGCONT);
        }
    }
}
