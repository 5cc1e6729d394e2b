//! Tests of the logic of real servers, with disks and links in memory.

#![cfg(not(target_arch = "wasm32"))]

mod format_2;
mod format_3;
#[path = "../common/long_runs.rs"]
mod long_runs;
mod random;
mod replay;
mod requests;
mod upgrade;

use raftarium::raft::{Micros, ServerId, Time};
use raftarium::script::line::Line;
use raftarium::script::run::NoObserver;
use raftarium::script::{self, Script, parse_line};
use raftarium_node::live::gateway::{Failure, RequestName};
use raftarium_node::live::memory::MemoryCluster;
use raftarium_node::live::settings::ClusterInfo;
use raftarium_sim::sim::statement::{Operation, Statement};

const SECOND: Micros = Micros::millis(1000);

/// Returns three servers that have elected a leader.
fn elected(settings: &str) -> MemoryCluster {
    let mut cluster = MemoryCluster::new(3, ClusterInfo::new(1, settings).unwrap());
    cluster.run(SECOND);
    cluster
}

/// Returns the leader and its two followers.
fn roles(cluster: &MemoryCluster) -> [ServerId; 3] {
    let leader = cluster.leader().expect("there is a leader");
    [0, 1, 2].map(|step| ServerId((leader.0 - 1 + step) % 3 + 1))
}

fn operation(text: &str) -> Operation {
    let Ok(Some(Line::Act(Statement::Ask { operation, .. }))) = parse_line(text) else { panic!("{text}") };
    operation
}

fn submit(cluster: &mut MemoryCluster, id: ServerId, text: &str, name: Option<RequestName>) {
    cluster.with_node(id, |node, uptime| node.submit(0, operation(text), name, uptime));
}

/// Waits for the answer to the latest request.
fn answer(cluster: &mut MemoryCluster) -> Result<String, Failure> {
    for _ in 0..6000 {
        cluster.run(Micros::millis(1));
        if let Some(answer) = cluster.answers.remove(&0) {
            return answer.map(|response| response.to_string());
        }
    }
    panic!("no answer after six seconds");
}

fn ask(cluster: &mut MemoryCluster, id: ServerId, text: &str) -> Result<String, Failure> {
    submit(cluster, id, text, None);
    answer(cluster)
}

/// Returns the run from an epoch on.
fn script_from(cluster: &MemoryCluster, epoch: Time) -> String {
    let mut merger = cluster.merger(epoch);
    merger.advance(Micros(0)).unwrap();
    merger.finish()
}

/// Runs a script and returns everything that went wrong.
fn problems(text: &str) -> Vec<String> {
    let script = Script::parse(text).unwrap_or_else(|errors| panic!("{}", errors.explain("run")));
    let report = script::run(&script, &mut NoObserver);
    let failures = report.failures.iter().map(|failure| failure.explain("run"));
    failures.chain(report.violations.iter().map(|violation| violation.explain("run"))).take(3).collect()
}

#[track_caller]
fn assert_holds(text: &str) {
    let problems = problems(text);
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
