//! What waits for a write, failed writes, and records that don't fit together.

use raftarium::raft::Time;
use raftarium::replica::{Packet, Record, Refusal, Replica, Role, StartError};

use super::world::{IDS, World, settings};

fn count_packets(world: &World, since: usize, from: usize) -> usize {
    let packets = world.sent[since..].iter().map(|bytes| Packet::from_bytes(bytes).unwrap());
    packets.filter(|packet| **packet.sender() == *IDS[from]).count()
}

#[test]
fn an_entry_is_committed_only_when_a_majority_has_stored_it() {
    for is_leader_stuck in [false, true] {
        let mut world = World::running(2, settings(2));
        let (leader, followers) = world.roles();
        let stuck = if is_leader_stuck { leader } else { followers[0] };
        world.nodes[stuck].is_disk_stuck = true;
        let ticket = world.propose(leader);
        world.run(200);
        assert!(!world.outcomes.contains_key(&ticket));
        world.nodes[stuck].is_disk_stuck = false;
        assert_eq!(world.outcome(ticket), Ok(()));
    }
}

#[test]
fn a_vote_is_sent_only_when_it_is_stored() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    world.kill(leader);
    world.nodes[followers[0]].is_disk_stuck = true;
    world.run(3000);
    assert_eq!(world.find_leader(), None);
    world.nodes[followers[0]].is_disk_stuck = false;
    world.write(followers[0]);
}

#[test]
fn after_a_failed_write_a_node_is_silent_until_one_succeeds() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    world.nodes[leader].is_disk_full = true;
    let ticket = world.propose_here(leader);
    world.run(5);
    assert!(matches!(world.outcomes[&ticket], Ok(()) | Err(Refusal::LeadershipLost)));
    assert_eq!(world.status(leader).role(), Role::Follower);
    let since = world.sent.len();
    world.write(followers[0]);
    world.run(2000);
    assert_eq!(count_packets(&world, since, leader), 0);
    world.nodes[leader].is_disk_full = false;
    world.kill(followers[0]);
    world.write(leader);
}

#[test]
fn a_leader_that_steps_down_lets_another_win() {
    let mut world = World::running(4, settings(4));
    for _ in 0..20 {
        let leader = world.leader();
        world.replica(leader).step_down();
        assert_ne!(world.leader(), leader);
        world.run(500);
    }
}

#[test]
fn a_start_needs_the_own_records_without_a_gap() {
    let mut world = World::running(1, settings(1));
    (0..3).for_each(|_| _ = world.write(0));
    let records: Vec<Record> =
        world.nodes[0].disk.iter().map(|bytes| Record::from_bytes(bytes).unwrap()).collect();
    let start = |id: &str, positions: &[usize]| {
        let chosen: Vec<Record> = positions.iter().map(|position| records[*position].clone()).collect();
        Replica::start(id, settings(1), &chosen, 1, Time(0)).err()
    };
    assert_eq!(start("a", &[0, 1, 2]), None);
    assert_eq!(start("a", &[2, 0, 1]), None, "records before a whole one don't count");
    assert_eq!(start("a", &[1, 2]), Some(StartError::OutOfOrder(0)));
    assert_eq!(start("a", &[0, 1, 3]), Some(StartError::OutOfOrder(2)));
    assert_eq!(start("a", &[0, 1, 1]), Some(StartError::OutOfOrder(2)));
    assert_eq!(start("b", &[0, 1, 2]), Some(StartError::OtherNode("a".into())));
}
