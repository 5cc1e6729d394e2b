//! Founding, joining, leaving, and members that lose their state.

use raftarium::raft::Time;
use raftarium::replica::{
    IdError, MAX_ID_BYTES, MAX_IDS, Notice, ReceiveError, Refusal, Replica, Settings, StartError,
};

use super::world::{IDS, World, settings};

fn add(world: &mut World, at: usize, node: usize) -> u64 {
    world.request(at, |replica, ticket| replica.add_node(ticket, IDS[node]))
}

fn remove(world: &mut World, at: usize, node: usize) -> u64 {
    world.request(at, |replica, ticket| replica.remove_node(ticket, IDS[node]))
}

/// Starts two nodes that each found a cluster alone. Those in `with_data` apply a command.
fn two_alone(with_data: &[usize]) -> World {
    let mut world = World::new(2, settings(0), 1);
    (0..2).for_each(|node| world.start(node));
    with_data.iter().for_each(|node| _ = world.write(*node));
    world.run(1000);
    (0..2).for_each(|node| world.greet_all(node));
    world.run(2000);
    world
}

#[test]
fn greeted_nodes_have_a_leader_soon_after_one_election_timeout() {
    let mut world = World::new(4, settings(0), 1);
    for node in 0..4 {
        world.start(node);
        world.greet_all(node);
    }
    world.run(170);
    assert_eq!((world.find_leader(), world.status(3).voters().len()), (Some(0), 4));
}

#[test]
fn a_minority_of_the_greeted_nodes_founds_nothing() {
    let mut world = World::new(4, settings(0), 1);
    for node in 0..2 {
        world.start(node);
        world.greet_all(node);
    }
    world.run(5000);
    assert_eq!(world.status(0).cluster(), None);
    assert_eq!(world.nodes[0].notices, [Notice::WaitsForFounding]);
}

#[test]
fn of_two_clusters_the_one_without_data_yields() {
    for (with_data, leader) in [(&[][..], 0), (&[0], 0), (&[1], 1)] {
        let world = two_alone(with_data);
        assert_eq!((world.find_leader(), world.status(1 - leader).voters().len()), (Some(leader), 2));
        assert_eq!(world.nodes[1 - leader].list.len(), with_data.len());
    }
}

#[test]
fn two_clusters_with_data_stay_apart() {
    let world = two_alone(&[0, 1]);
    assert_ne!(world.nodes[0].list, world.nodes[1].list);
    assert_eq!(world.nodes[0].errors.last(), Some(&ReceiveError::Foreign("b".into())));
}

#[test]
fn the_founders_identify_a_cluster_in_any_order() {
    let cluster = |ids: &[&str]| {
        let settings = Settings::default().founders(ids.iter().copied());
        let mut replica = Replica::start("a", settings, &[], ids.len() as u64, Time(0)).unwrap();
        replica.initialize().ok().and(replica.status().cluster())
    };
    assert_eq!(cluster(&["a", "b", "c"]), cluster(&["c", "a", "b", "a"]));
    assert_ne!(cluster(&["a", "b", "e"]), cluster(&["a", "c", "d"]));
    assert_eq!(cluster(&["b", "c"]), None);
}

#[test]
fn an_unlisted_node_waits_until_it_is_added() {
    let mut world = World::new(4, settings(3), 1);
    (0..4).for_each(|node| world.start(node));
    let early = world.propose(3);
    world.run(2000);
    assert_eq!(world.nodes[3].notices, [Notice::WaitsToBeAdded]);
    let follower = world.roles().1[0];
    let added = add(&mut world, follower, 3);
    assert_eq!((world.outcome(added), world.outcome(early)), (Ok(()), Ok(())));
    assert_eq!(world.status(follower).voters().len(), 4);
}

#[test]
fn a_new_node_that_is_down_blocks_nothing() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    let (added, began) = (add(&mut world, leader, 5), world.now);
    let removed = remove(&mut world, leader, followers[0]);
    assert_eq!(world.outcome(removed), Ok(()));
    world.write(leader);
    assert!(world.now.0 - began.0 < 100_000 && !world.outcomes.contains_key(&added));
    assert_eq!(world.status(leader).learners(), ["f".into()]);
    remove(&mut world, leader, 5);
    assert_eq!(world.outcome(added), Err(Refusal::Replaced));
}

#[test]
fn any_node_can_remove_itself_except_the_last() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    for (node, expected) in
        [(followers[0], Ok(())), (leader, Ok(())), (followers[1], Err(Refusal::LastVoter))]
    {
        let removed = remove(&mut world, node, node);
        assert_eq!(world.outcome(removed), expected);
    }
    world.write(followers[1]);
}

#[test]
fn a_removal_asked_for_behind_a_partition_expires() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    world.cut.insert(followers[0]);
    let removed = remove(&mut world, followers[0], followers[1]);
    assert_eq!(world.outcome(removed), Err(Refusal::Expired));
    world.cut.clear();
    world.run(2000);
    assert_eq!(world.status(leader).voters().len(), 3);
}

#[test]
fn a_node_without_a_majority_says_once_who_is_missing() {
    let mut world = World::running(4, settings(4));
    (2..4).for_each(|node| world.kill(node));
    world.run(10_000);
    let missing = vec!["c".into(), "d".into()];
    assert_eq!(world.nodes[0].notices, [Notice::WaitsForMajority { needed: 3, missing }]);
}

#[test]
fn a_member_that_lost_its_state_catches_up_and_votes_again() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    world.wipe(followers[0]);
    world.write(followers[0]);
    world.run(1000);
    assert_eq!(world.nodes[leader].notices, [Notice::LostState(IDS[followers[0]].into())]);
    world.kill(leader);
    world.write(followers[1]);
}

#[test]
fn a_member_that_lost_its_state_does_not_elect_a_node_that_lacks_its_entries() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    world.kill(followers[1]);
    let committed = world.write(leader);
    world.kill(leader);
    world.wipe(followers[0]);
    world.start(followers[1]);
    world.run(5000);
    assert_eq!(world.find_leader(), None);
    world.start(leader);
    world.write(followers[1]);
    world.run_until_all_agree();
    assert!(world.nodes.iter().all(|node| node.list.contains(&committed)));
}

#[test]
fn a_member_that_lost_its_state_does_not_elect_itself_in_an_old_configuration() {
    let mut world = World::new(3, settings(0), 1);
    world.command_bytes = 30_000;
    world.start(0);
    (0..10).for_each(|_| _ = world.write(0));
    for node in 1..3 {
        world.start(node);
        world.greet_all(node);
        let added = add(&mut world, 0, node);
        assert_eq!(world.outcome(added), Ok(()));
    }
    world.run(200);
    world.kill(0);
    world.leader();
    world.weather.max_latency = 20;
    world.wipe(0);
    world.greet_all(0);
    world.run_until("the configuration in which it was alone", |world| !world.nodes[0].list.is_empty());
    world.cut.insert(0);
    world.run(10);
    for _ in 0..2 {
        world.run(3000);
        assert_eq!((world.status(0).voters().len(), world.status(0).leader()), (1, None));
        assert!(matches!(world.nodes[0].notices[..], [Notice::WaitsForEntries(_)]));
        world.start(0);
    }
}

#[test]
fn a_follower_gets_a_configuration_only_when_the_leader_has_stored_it() {
    let mut world = World::running(2, settings(2));
    let (leader, followers) = world.roles();
    world.nodes[leader].is_disk_stuck = true;
    world.wipe(followers[0]);
    world.run(1000);
    assert_eq!([leader, followers[0]].map(|node| world.status(node).voters().len()), [1, 2]);
    world.start(leader);
    world.write(followers[0]);
}

#[test]
fn the_last_intact_voter_brings_the_others_back() {
    let mut world = World::running(3, settings(3));
    let committed = world.nodes[0].list[0];
    (1..3).for_each(|node| world.kill(node));
    world.run(2000);
    world.wipe(1);
    world.run(2000);
    assert_eq!(world.find_leader(), None);
    world.wipe(2);
    world.write(2);
    world.run(3000);
    assert!(world.nodes.iter().all(|node| node.list[0] == committed));
    assert_eq!(world.status(0).voters().len(), 3);
}

#[test]
fn ids_are_limited_in_length_and_number() {
    let start = |id: &str| Replica::start(id, Settings::default(), &[], 1, Time(0));
    assert_eq!(start(&"x".repeat(MAX_ID_BYTES + 1)).err(), Some(StartError::Id(IdError::TooLong)));
    let mut replica = start(&"x".repeat(MAX_ID_BYTES)).unwrap();
    (1..MAX_IDS).for_each(|number| replica.greet(&format!("{number:05}")).unwrap());
    assert_eq!((replica.greet("one more"), replica.greet("00001")), (Err(IdError::TooMany), Ok(())));
}
