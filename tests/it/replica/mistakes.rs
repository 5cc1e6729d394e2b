//! Random runs with an operator's mistakes: emptied founders, old copies of a disk, and disks replaced in a hurry.

use std::collections::BTreeSet;

use raftarium::replica::Notice;

use super::faults::{cause_faults, end_faults, for_each_seed, recover, stormy_world};
use super::world::{Weather, World};

#[test]
fn an_emptied_single_founder_rejoins_or_stops() {
    let mut stops = 0;
    let runs = for_each_seed(|seed| {
        let mut world = grown_world(2 + seed as usize % 3, 1, seed);
        let kept = world.nodes[1].list.clone();
        world.wipe(0);
        let confirmed = run_apart(&mut world, &[0]);
        assert!(confirmed.is_empty() || has_stopped(&world, 0), "the founder goes on with its own history");
        if has_stopped(&world, 0) {
            stops += 1;
            world.wipe(0);
        }
        recover(&mut world);
        assert!(
            world.nodes.iter().all(|node| node.list.starts_with(&kept) && node.list == world.nodes[1].list)
        );
        world
    });
    assert!(runs < 10 || 0 < stops && stops < runs, "{stops} of {runs} founders stopped");
}

#[test]
fn an_old_copy_of_a_single_founder_does_not_merge() {
    for_each_seed(|seed| {
        let mut world = stormy_world(3 + seed as usize % 2, 1, seed);
        world.start(0);
        world.write(0);
        let copy = world.nodes[0].disk.clone();
        recover(&mut world);
        let kept = world.nodes[1].list.clone();
        world.is_judged = false;
        world.start_from(0, copy);
        let confirmed = run_apart(&mut world, &[0]);
        assert!(confirmed.is_empty() || has_stopped(&world, 0));
        assert!((1..world.nodes.len()).all(|node| !has_stopped(&world, node)));
        assert!(common_list(&mut world).starts_with(&kept));
        world
    });
}

#[test]
fn an_emptied_majority_of_the_founders_does_not_merge() {
    for_each_seed(|seed| {
        let size = [3, 5][seed as usize % 2];
        let mut world = grown_world(size, 3, seed);
        let kept = world.nodes[2].list.clone();
        world.is_judged = false;
        (0..2).for_each(|node| world.wipe(node));
        let confirmed = run_apart(&mut world, &[0, 1]);
        let list = common_list(&mut world);
        assert!(list.starts_with(&kept) || size == 3 && has_stopped(&world, 2), "the old data is gone");
        let is_kept = |command| list.contains(command) || has_stopped(&world, 0) || has_stopped(&world, 1);
        assert!(confirmed.iter().all(is_kept), "the new data is gone");
        world
    });
}

#[test]
fn what_a_node_confirms_after_a_start_from_an_old_copy_is_applied() {
    for_each_seed(|seed| {
        let mut world = grown_world(3, 1 + seed as usize % 3, seed);
        let victim = world.below(3) as usize;
        let copy = world.nodes[victim].disk.clone();
        for _ in 0..=world.below(3) {
            world.start(victim);
            (0..=world.below(3)).for_each(|_| _ = world.write(victim));
        }
        world.run(500);
        world.start_from(victim, copy);
        let tickets = [world.propose(victim), world.propose(victim)];
        recover(&mut world);
        assert!(world.nodes.iter().all(|node| tickets.iter().all(|ticket| node.list.contains(ticket))));
        world
    });
}

#[test]
fn the_next_disk_may_go_as_soon_as_a_read_is_answered() {
    for_each_seed(|seed| {
        let size = 2 + seed as usize % 3;
        let mut world = grown_world(size, size, seed);
        world.weather.max_latency = world.below(20);
        for node in (0..2 * size).map(|turn| turn % size) {
            world.wipe(node);
            let read = world.read(node);
            assert_eq!(world.outcome(read), Ok(()));
        }
        recover(&mut world);
        world
    });
}

/// Returns a calm cluster in which all nodes vote, after a storm.
fn grown_world(nodes: usize, founders: usize, seed: u64) -> World {
    let mut world = stormy_world(nodes, founders, seed);
    let storm = world.weather;
    recover(&mut world);
    world.weather = storm;
    cause_faults(&mut world, 60, |_, _| {});
    recover(&mut world);
    world
}

/// Cuts nodes off for a random time, in which they may get commands. Returns those that they confirmed meanwhile.
fn run_apart(world: &mut World, nodes: &[usize]) -> Vec<u64> {
    world.cut = BTreeSet::from_iter(nodes.iter().copied());
    let mut tickets: Vec<u64> = (0..world.below(3) * 20).map(|_| world.propose(nodes[0])).collect();
    for _ in 0..world.below(4) {
        let pause = world.below(700);
        world.run(pause);
        // This raises their term above that of the others.
        if let Some(node) = nodes.get(world.below(4) as usize) {
            world.replica(*node).step_down();
        }
    }
    tickets.retain(|ticket| world.outcomes.get(ticket) == Some(&Ok(())));
    world.cut.clear();
    world.weather = Weather { loss: 10, copies: 10, max_latency: 20, ..Weather::default() };
    world.run(2000);
    end_faults(world);
    world.run(4000);
    tickets
}

fn has_stopped(world: &World, node: usize) -> bool {
    world.nodes[node].notices.iter().any(Notice::is_fatal)
}

/// Reads at all nodes that haven't stopped, and returns their list, which must be the same.
fn common_list(world: &mut World) -> Vec<u64> {
    let nodes: Vec<usize> = (0..world.nodes.len()).filter(|node| !has_stopped(world, *node)).collect();
    world.write(nodes[0]);
    for node in &nodes {
        let read = world.read(*node);
        assert_eq!(world.outcome(read), Ok(()));
        assert_eq!(world.nodes[*node].list, world.nodes[nodes[0]].list, "two histories have merged");
    }
    world.nodes[nodes[0]].list.clone()
}
