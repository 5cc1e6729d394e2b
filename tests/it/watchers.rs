//! A watching client receives every change exactly once and in order.
//!
//! Its changes are compared with the store's own history, after crashes, restarts, snapshots, lost and
//! duplicated messages, and changes of leader.

use raftarium::check::CheckedCluster;
use raftarium::raft::{Micros, Time};
use raftarium_sim::sim::client::Client;
use raftarium_sim::sim::event::Outcome;
use raftarium_sim::sim::statement::{ClientId, Setup};
use raftarium_sim::sim::watch::WatchEvent;
use raftarium_sim::store::{Bytes, Command, Record, Response, Value};

use crate::fixture::parse_statement;
use crate::long_runs::sized;

/// A revision, a key and the key's new value.
type Change = (u64, Bytes, Option<Value>);

struct Run(CheckedCluster);

impl Run {
    /// Runs a statement, ignoring a refusal.
    fn act(&mut self, line: &str) {
        let _ = self.0.act(&parse_statement(line));
    }

    fn run_for(&mut self, span: Micros) {
        let end = self.0.cluster.now + span;
        while self.0.cluster.next_at().is_some_and(|at: Time| at <= end) && self.0.step().is_some() {}
    }

    fn client(&self, id: u32) -> &Client {
        &self.0.cluster.clients[&ClientId(id)]
    }
}

/// Returns the revision at which the client's watch began.
fn watch_start(client: &Client) -> Option<u64> {
    let call = client.closed.iter().find(|call| matches!(call.operation.command, Command::Watch { .. }))?;
    match call.end.as_ref().map(|end| &end.outcome) {
        Some(Outcome::Answered(Response::Count(from))) => Some(*from as u64),
        _ => None,
    }
}

/// Runs a cluster with faults. Returns the changes that c2 received and those that it should have received.
fn run_with_faults(seed: u64) -> (Vec<Change>, Vec<Change>) {
    let setup = Setup { servers: 5, seed, ..Setup::default() };
    let mut run = Run(CheckedCluster::new(&setup).unwrap());
    run.act("set loss=10% duplicate=20% client-timeout=200ms snapshot-every=40");
    run.act("load c1 rate=50/s mix=set:3,del,multi keys=2");
    run.act("c2: WATCH PREFIX k");
    run.run_for(Micros::millis(1500));
    for round in 0..8 {
        let server = 1 + (seed + round) % 5;
        run.act(&format!("kill S{server}"));
        run.run_for(Micros::millis(400));
        run.act(&format!("cut c2 - S{}", 1 + (seed + 2 * round) % 5));
        run.act(&format!("start S{server}"));
        run.run_for(Micros::millis(400));
        run.act("heal");
    }
    run.act("load c1 off");
    run.act("set loss=0% duplicate=0%");
    run.run_for(Micros::millis(5000));
    assert!(run.0.witness.violations().is_empty());
    let client = run.client(2);
    let from = watch_start(client).expect("it was answered");
    let received = client.heard.iter().map(|received| match &**received {
        WatchEvent::Change(change) => (change.revision, change.key.clone(), change.value.clone()),
        WatchEvent::Missed { .. } => panic!("nothing was compacted"),
    });
    let leader = run.0.cluster.leader().expect("a leader");
    let store = &run.0.cluster.machines[&leader].host.as_ref().unwrap().store;
    assert_eq!(store.oldest_revision(), 0);
    let changes_of = |key: &str| {
        let since = |(revision, held): (u64, Option<&Record>)| {
            (revision, Bytes::from(key), held.map(|record| record.value.to_value()))
        };
        store.history(key.as_bytes()).into_iter().map(since).collect::<Vec<Change>>()
    };
    let mut all: Vec<Change> = [changes_of("k1"), changes_of("k2")].concat();
    all.retain(|(revision, ..)| *revision > from);
    all.sort_by(|one, other| (one.0, &one.1).cmp(&(other.0, &other.1)));
    (received.collect(), all)
}

#[test]
fn every_change_arrives_once_and_in_order() {
    for seed in 1..=sized(2, 12) {
        let (change, all) = run_with_faults(seed);
        assert!(all.len() > 20, "seed {seed}: {} changes", all.len());
        assert_eq!(change, all, "seed {seed}");
    }
}

#[test]
fn a_run_with_loads_is_the_same_each_time() {
    assert_eq!(run_with_faults(3), run_with_faults(3));
}
