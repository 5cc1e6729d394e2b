//! Random runs with loss, copies, partitions, kills and failed writes. The judge watches them, and when the faults end,
//! the cluster must finish every request.
//!
//! `REPLICA_SEEDS=5000..6000 cargo it replica::faults` runs other seeds.

use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

use raftarium::replica::{ReceiveError, Replica};

use super::world::{IDS, Weather, World, settings};
use crate::long_runs::sized;

#[test]
fn a_listed_cluster_is_linearizable() {
    for_each_seed(|seed| {
        let size = 1 + seed as usize % 5;
        let mut world = stormy_world(size, size, seed);
        (0..size).for_each(|node| world.start(node));
        cause_faults(&mut world, 300, |_, _| {});
        recover(&mut world);
        world
    });
}

#[test]
fn members_come_and_go() {
    for_each_seed(|seed| {
        let mut world = stormy_world(5, 1 + seed as usize % 3, seed);
        (0..5).for_each(|node| world.start(node));
        cause_faults(&mut world, 400, change_a_member);
        recover(&mut world);
        world
    });
}

#[test]
fn nodes_found_a_cluster_by_greeting_each_other() {
    let mut conflicts = 0;
    let runs = for_each_seed(|seed| {
        let mut world = stormy_world(2 + seed as usize % 5, 0, seed);
        cause_faults(&mut world, 150, |world, node| world.greet_all(node));
        end_faults(&mut world);
        world.running_nodes().into_iter().for_each(|node| world.greet_all(node));
        world.run(5000);
        let clusters: BTreeSet<_> = (0..world.nodes.len()).map(|node| world.status(node).cluster()).collect();
        if clusters.len() == 1 {
            recover(&mut world);
        } else {
            let mut errors = world.nodes.iter().flat_map(|node| &node.errors);
            assert!(
                errors.any(|error| matches!(error, ReceiveError::Foreign(_))),
                "a conflict isn't reported"
            );
            conflicts += 1;
        }
        world
    });
    assert!(conflicts * 10 <= runs, "{conflicts} of {runs} runs end with two clusters");
}

#[test]
fn one_node_at_a_time_may_lose_its_state() {
    for_each_seed(|seed| {
        let size = 2 + seed as usize % 4;
        // A cluster that has grown has old configurations in its log.
        let mut world = stormy_world(size, if seed % 8 < 4 { size } else { size.min(3) }, seed);
        let storm = world.weather;
        for _ in 0..3 {
            recover(&mut world);
            world.weather = storm;
            let (before, victim) = (world.below(40), world.below(size as u64));
            cause_faults(&mut world, before, |_, _| {});
            world.wipe(victim as usize);
            cause_faults(&mut world, 60, |_, _| {});
        }
        recover(&mut world);
        world
    });
}

/// Runs a scenario with each seed, and returns their number. The runs must have done some work.
pub fn for_each_seed(mut run: impl FnMut(u64) -> World) -> usize {
    let range = std::env::var("REPLICA_SEEDS").unwrap_or_else(|_| sized("0..2", "0..100").into());
    let (first, end) = range.split_once("..").expect("REPLICA_SEEDS has the form 0..100");
    let (mut runs, mut successes) = (0, 0);
    for seed in first.parse().unwrap()..end.parse().unwrap() {
        let world =
            catch_unwind(AssertUnwindSafe(|| run(seed))).unwrap_or_else(|_| panic!("seed {seed} fails"));
        successes += world.outcomes.values().filter(|outcome| outcome.is_ok()).count();
        runs += 1;
    }
    assert!(runs < 10 || successes > 20 * runs, "only {successes} requests succeeded in {runs} runs");
    runs
}

pub fn stormy_world(nodes: usize, founders: usize, seed: u64) -> World {
    let mut world = World::new(nodes, settings(founders).snapshot_every(1 + seed % 23), seed);
    world.weather = Weather {
        loss: world.below(25),
        copies: world.below(25),
        max_latency: world.below(40),
        max_write_time: world.below(30),
        failed_writes: world.below(3),
    };
    world
}

/// Mixes requests and faults. `also` is called for a node at its start, and now and then.
pub fn cause_faults(world: &mut World, steps: u64, also: impl Fn(&mut World, usize)) {
    for _ in 0..steps {
        let pause = world.below(40);
        world.run(pause);
        let any = world.below(world.nodes.len() as u64) as usize;
        let node = if world.happens(30) { world.find_leader().unwrap_or(any) } else { any };
        if world.nodes[node].replica.is_some() {
            act(world, node, &also);
        } else if world.happens(40) {
            world.start(node);
            also(world, node);
        }
    }
}

fn act(world: &mut World, node: usize, also: impl Fn(&mut World, usize)) {
    match world.below(100) {
        0..2 => world.kill(node),
        2..4 => world.cut = BTreeSet::from([node, world.below(2 * world.nodes.len() as u64) as usize]),
        4..8 => world.cut.clear(),
        8 => world.replica(node).step_down(),
        9..15 => also(world, node),
        15..20 => {
            let ticket = world.propose(node);
            let patience = world.below(10);
            world.run(patience);
            world.cancel(node, ticket);
        }
        20..30 => _ = world.propose_here(node),
        30..60 => _ = world.read(node),
        _ => (0..=world.below(3)).for_each(|_| _ = world.propose(node)),
    }
}

fn change_a_member(world: &mut World, node: usize) {
    let id = IDS[world.below(world.nodes.len() as u64) as usize];
    let call = if world.happens(60) { Replica::add_node } else { Replica::remove_node };
    world.request(node, |replica, ticket| call(replica, ticket, id));
}

pub fn end_faults(world: &mut World) {
    (world.weather, world.cut) = Default::default();
    for node in 0..world.nodes.len() {
        if world.nodes[node].replica.is_none() {
            world.start(node);
        }
    }
}

/// Ends the faults, waits for late copies and removals to expire, and makes all nodes voters. All requests must finish.
pub fn recover(world: &mut World) {
    end_faults(world);
    world.run(4000);
    for node in world.running_nodes() {
        world.greet_all(node);
        world.propose(node);
        world.read(node);
    }
    world.run_until_all_agree();
    let size = world.nodes.len();
    world.run_until("all to vote", |world| (0..size).all(|node| world.status(node).voters().len() == size));
    world.run(200);
}
