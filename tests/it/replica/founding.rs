//! An empty node founds a cluster only after `initialize`.

use raftarium::replica::{InitializeError, Notice, Settings};

use super::world::{World, settings};

/// Starts empty nodes, none of which is initialized.
fn empty_nodes(nodes: usize, settings: Settings) -> World {
    let mut world = World::new(nodes, settings, 1);
    world.initializes = false;
    (0..nodes).for_each(|node| world.start(node));
    world
}

#[test]
fn an_empty_node_says_why_it_waits_until_it_is_initialized() {
    for (nodes, founders) in [(1, 0), (1, 1), (3, 0), (2, 2), (3, 3)] {
        let mut world = empty_nodes(nodes, settings(founders));
        (0..nodes).for_each(|node| world.greet_all(node));
        let early = world.propose(0);
        world.run(5000);
        for node in 0..nodes {
            assert_eq!(world.status(node).cluster(), None);
            assert_eq!(world.nodes[node].notices, [Notice::WaitsForInitialize]);
        }
        assert_eq!(world.replica(0).initialize(), Ok(()));
        assert_eq!(world.outcome(early), Ok(()));
        assert_eq!(world.status(0).voters().len(), nodes);
    }
}

#[test]
fn calls_at_any_of_the_greeted_nodes_found_one_cluster() {
    let callers: [&[usize]; 4] = [&[2], &[1, 2], &[2, 0], &[2, 1, 0]];
    for (callers, pause) in callers.into_iter().flat_map(|it| [0, 60, 149, 150, 400].map(|pause| (it, pause)))
    {
        let mut world = empty_nodes(3, settings(0));
        (0..3).for_each(|node| world.greet_all(node));
        world.run(1000);
        for node in callers {
            assert_eq!(world.replica(*node).initialize(), Ok(()));
            world.propose(*node);
            world.run(pause);
        }
        world.run_until_all_agree();
        assert!(world.nodes.iter().all(|node| node.list.len() == callers.len()), "{callers:?}, {pause} ms");
    }
}

#[test]
fn a_founder_that_lost_its_storage_confirms_nothing_until_it_is_back_in_its_cluster() {
    for founders in [0, 1] {
        let mut world = empty_nodes(3, settings(founders));
        world.replica(0).initialize().unwrap();
        let kept = world.write(0);
        world.greet_all(0);
        world.run(1000);
        world.cut.insert(0);
        world.wipe(0);
        let early = world.propose(0);
        world.run(5000);
        assert_eq!((world.status(0).cluster(), world.outcomes.get(&early)), (None, None));
        world.cut.clear();
        assert_eq!(world.outcome(early), Ok(()));
        assert_eq!(world.nodes[0].list, [kept, early]);
    }
}

#[test]
fn a_node_that_hears_of_a_cluster_is_not_advised_to_found_one() {
    let mut world = empty_nodes(2, settings(0));
    world.replica(0).initialize().unwrap();
    world.write(0);
    world.start(1);
    world.greet_all(1);
    world.run(5000);
    assert_eq!(world.nodes[1].notices, [Notice::WaitsToBeAdded]);
}

#[test]
fn a_second_call_changes_nothing_and_is_refused_after_a_restart() {
    for founders in [0, 1] {
        let mut world = empty_nodes(1, settings(founders));
        world.replica(0).initialize().unwrap();
        let first = world.write(0);
        assert_eq!(world.replica(0).initialize(), Ok(()));
        world.start(0);
        assert_eq!(world.replica(0).initialize(), Err(InitializeError::HasCluster));
        let second = world.write(0);
        assert_eq!(world.nodes[0].list, [first, second]);
    }
}

#[test]
fn records_without_a_cluster_are_no_permission_to_found_one() {
    let mut world = empty_nodes(1, settings(1));
    world.replica(0).step_down();
    world.run(10);
    assert!(!world.nodes[0].disk.is_empty());
    world.start(0);
    world.run(5000);
    assert_eq!(world.status(0).cluster(), None);
}

#[test]
fn the_settings_may_forbid_founding() {
    let mut joining = empty_nodes(1, settings(1).join());
    assert_eq!(joining.replica(0).initialize(), Err(InitializeError::Joins));
    let mut unlisted = empty_nodes(2, settings(1));
    assert_eq!(unlisted.replica(1).initialize(), Err(InitializeError::NotListed));
}

#[test]
fn calls_at_any_of_the_listed_founders_found_one_cluster() {
    let callers: [&[usize]; 3] = [&[2], &[1, 2], &[2, 1, 0]];
    for (callers, pause) in
        callers.into_iter().flat_map(|it| [0, 149, 200, 300, 900].map(|pause| (it, pause)))
    {
        let mut world = empty_nodes(3, settings(3));
        for node in callers {
            assert_eq!(world.replica(*node).initialize(), Ok(()));
            world.propose(*node);
            world.run(pause);
        }
        world.run_until_all_agree();
        assert!(world.nodes.iter().all(|node| node.list.len() == callers.len()), "{callers:?}, {pause} ms");
        assert!(world.nodes.iter().all(|node| node.notices.is_empty()), "{callers:?}, {pause} ms");
    }
}

#[test]
fn a_majority_of_the_listed_founders_is_enough_and_needs_no_second_call() {
    let mut world = empty_nodes(3, settings(3));
    (1..3).for_each(|node| world.kill(node));
    world.replica(0).initialize().unwrap();
    world.run(10);
    (0..2).for_each(|node| world.start(node));
    world.write(1);
}

#[test]
fn emptied_founders_elect_nobody_even_after_they_have_heard_of_their_cluster() {
    let mut world = World::running(3, settings(3));
    let kept = world.nodes[0].list.clone();
    world.initializes = false;
    (1..3).for_each(|node| world.kill(node));
    world.run(1000);
    (1..3).for_each(|node| world.wipe(node));
    world.run_until("a call for votes", |world| (1..3).all(|node| world.status(node).cluster().is_some()));
    world.kill(0);
    world.run(5000);
    assert_eq!(world.find_leader(), None);
    world.start(0);
    world.write(1);
    assert!(world.nodes[1].list.starts_with(&kept));
}
