//! Random faults. The replay must agree and pass the judge, from whichever saved disks it begins.

use std::collections::BTreeSet;

use raftarium::raft::membership::Change;
use raftarium_node::live::faults::Fault;
use raftarium_node::live::journal::Admin;
use rand_core::Rng;
use rand_pcg::Pcg32;

use super::*;
use crate::long_runs::{is_long_run, sized};

const SETTINGS: [&str; 4] = [
    "",
    "reads=lease snapshot-every=7 snapshot-chunk=40",
    "early-send=off max-inflight=4 max-batch=2 membership=joint snapshot-every=20",
    "prevote=off stickiness=off checkquorum=off reads=log",
];

fn random_run(seed: u64) -> MemoryCluster {
    let mut random = Pcg32::new(seed, 0);
    let mut below = |limit: u64| random.next_u64() % limit;
    let mut cluster = MemoryCluster::new(3, ClusterInfo::new(seed, SETTINGS[seed as usize % 4]).unwrap());
    for step in 0..300 {
        let id = ServerId(1 + below(cluster.servers.len() as u64) as u16);
        let key = below(4);
        let admin = |cluster: &mut MemoryCluster, admin| {
            cluster.with_node(cluster.leader().unwrap_or(id), |node, uptime| node.administer(admin, uptime));
        };
        let cause = |cluster: &mut MemoryCluster, fault| {
            cluster.with_node(id, |node, uptime| node.cause_fault(fault, uptime));
        };
        match below(40) {
            _ if step == 150 => cluster.start(ServerId(4), Micros(0)),
            // Most runs change to log format 2 on the way.
            _ if step % 30 == 10 && step >= seed % 5 * 80 => cluster.record_disks(2 + seed as u8 % 2),
            _ if step % 40 == 39 => drop(cluster.with_node(id, |node, uptime| node.save(uptime))),
            0 => cluster.kill(id, below(3) as usize),
            1 if cluster.server(id).process.is_some() => cluster.server(id).is_paused = true,
            2..=9 if cluster.server(id).process.is_none() => {
                cluster.start(id, Micros(below(5) / 4 * 20_000_000))
            }
            2..=9 => cluster.server(id).is_paused = false,
            10 => cause(
                &mut cluster,
                Fault::Link { from: id, to: ServerId(id.0 % 3 + 1), both: key > 1, cut: true },
            ),
            11 | 12 => cause(&mut cluster, Fault::HealAll),
            13 => admin(&mut cluster, Admin::Transfer(id)),
            14 | 15 => admin(&mut cluster, Admin::Change(Change::Add { server: id, learner: false })),
            16 if key == 0 => admin(&mut cluster, Admin::Change(Change::Remove(id))),
            17 => admin(&mut cluster, Admin::Snapshot),
            18..=22 => submit(&mut cluster, id, "INCR named", RequestName::new(1, step / 20 + 1).ok()),
            23 => submit(&mut cluster, id, &format!("SET k{key} {step} TTL 300ms"), None),
            24 => submit(&mut cluster, id, &format!("GET k{key} @{id} follower"), None),
            25 if key > 1 => submit(&mut cluster, id, &format!("MULTI GET k{key}; TTL k0 EXEC"), None),
            25 => submit(&mut cluster, id, &format!("INCR k{key} @S1"), None),
            26..=32 => submit(&mut cluster, id, &format!("SET k{key} {step}"), None),
            _ => submit(&mut cluster, id, &format!("GET k{key}"), None),
        }
        let longest = if below(4) == 0 { 300_000 } else { 1500 };
        cluster.run(Micros(below(longest)));
    }
    cluster
}

/// `SEEDS=5000 cargo test --test driver random` runs more.
#[test]
fn random_runs_replay_from_every_epoch() {
    let (mut kinds, mut failures) = (BTreeSet::new(), Vec::new());
    for seed in 0..std::env::var("SEEDS").map_or(sized(1, 60), |seeds| seeds.parse().unwrap()) {
        let cluster = random_run(seed);
        let epochs: BTreeSet<_> = cluster.servers.values().flat_map(|server| server.journal.keys()).collect();
        for epoch in epochs {
            let mut merger = cluster.merger(*epoch);
            let merged = merger.advance(Micros(0)).err().map(|error| format!("{error:?}"));
            let script = merger.finish();
            kinds.extend(
                script
                    .split(" real ")
                    .skip(1)
                    .filter_map(|rest| rest.split_whitespace().next())
                    .map(String::from),
            );
            let problem = merged.or_else(|| problems(&(script + "run 1s")).into_iter().next());
            failures.extend(problem.map(|problem| format!("seed {seed}, epoch {}: {problem}", epoch.0)));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    for rare in ["late", "lost", "skip", "propose"].into_iter().filter(|_| is_long_run()) {
        assert!(kinds.contains(rare), "no run has `real {rare}`");
    }
}
