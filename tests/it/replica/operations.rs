//! What an operator sees and does: the status, reports of stalls, transfers, and a new cluster from a survivor.

use raftarium::raft::{Micros, Time};
use raftarium::replica::{Notice, ReceiveError, Record, Refusal, Replica, Role, StartError};

use super::world::{IDS, World, settings};

fn transfer(world: &mut World, at: usize, to: Option<usize>) -> Result<(), Refusal> {
    let ticket =
        world.request(at, |replica, ticket| replica.transfer_leadership(ticket, to.map(|to| IDS[to])));
    world.outcome(ticket)
}

#[test]
fn the_leader_knows_each_lag_and_reports_a_silent_follower_once() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    let before = world.status(leader);
    world.kill(followers[0]);
    (0..4).for_each(|_| _ = world.write(leader));
    world.run(10_000);
    let (status, [down, up]) = (world.status(leader), [0, 1].map(|nth| IDS[followers[nth]]));
    assert_eq!((status.term(), status.commit_index().0), (before.term(), before.commit_index().0 + 4));
    assert_eq!([status.lag(down), status.lag(up)], [Some(4), Some(0)]);
    assert_eq!([down, up].map(|id| world.status(followers[1]).lag(id)), [None, Some(0)]);
    let notices = &world.nodes[leader].notices;
    assert!(matches!(&notices[..], [Notice::FollowerStuck { node, is_silent: true, .. }] if **node == *down));
}

#[test]
fn a_leader_whose_disk_hangs_says_so_and_steps_down() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    world.nodes[leader].is_disk_stuck = true;
    world.write(followers[0]);
    let read = world.read(followers[0]);
    assert_eq!(world.outcome(read), Ok(()));
    assert_eq!(world.nodes[leader].notices, [Notice::WriteOverdue(Micros::millis(3000))]);
    world.nodes[leader].is_disk_stuck = false;
    world.write(leader);
}

#[test]
fn a_command_that_never_gets_through_is_reported_by_its_sender() {
    for is_at_leader in [true, false] {
        let mut world = World::running(3, settings(3));
        let (leader, followers) = world.roles();
        let sender = if is_at_leader { leader } else { followers[0] };
        (world.command_bytes, world.max_packet_bytes) = (5000, 4000);
        world.propose(sender);
        world.run(5000);
        match world.nodes[sender].notices[..] {
            [Notice::FollowerStuck { bytes: 5000.., is_silent: false, .. }, _] => assert!(is_at_leader),
            [Notice::Unanswered { bytes: 5000, .. }] => assert!(!is_at_leader),
            _ => panic!("it isn't reported"),
        }
    }
}

#[test]
fn a_command_above_the_set_limit_is_refused() {
    let mut world = World::running(1, settings(1).max_command_bytes(8));
    world.command_bytes = 9;
    for ticket in [world.propose(0), world.propose_here(0)] {
        assert_eq!(world.outcome(ticket), Err(Refusal::AboveLimit { bytes: 9, limit: 8 }));
    }
}

#[test]
fn a_follower_that_lost_its_last_records_is_reported_and_catches_up() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    let copy = world.nodes[followers[0]].disk.clone();
    world.write(followers[0]);
    world.run(100);
    world.start_from(followers[0], copy);
    world.run_until_all_agree();
    assert!(matches!(world.nodes[leader].notices[..], [Notice::LostEntries { .. }]));
}

#[test]
fn reads_do_not_repeat_a_chunk_for_a_node_that_is_down() {
    let mut world = World::running(3, settings(3).snapshot_every(3));
    let (leader, followers) = world.roles();
    world.kill(followers[0]);
    world.run(1000);
    world.command_bytes = 10_000;
    (0..4).for_each(|_| _ = world.write(leader));
    let since = world.sent.len();
    for _ in 0..100 {
        let read = world.read(leader);
        assert_eq!(world.outcome(read), Ok(()));
    }
    assert!((1..10).contains(&world.sent[since..].iter().filter(|bytes| bytes.len() > 10_000).count()));
}

#[test]
fn leadership_is_transferred_from_any_node_without_losing_a_command() {
    let mut world = World::running(3, settings(3));
    for (at, to) in (0..3).flat_map(|at| (0..3).map(move |to| (at, to))) {
        (0..3).for_each(|node| _ = world.propose(node));
        let began = world.now;
        assert_eq!((transfer(&mut world, at, Some(to)), world.leader()), (Ok(()), to));
        assert!(world.now - began < Micros::millis(150), "it took an election timeout");
        world.run_until_all_agree();
    }
    assert_eq!(transfer(&mut world, 2, None), Ok(()));
    assert_eq!(world.status(2).role(), Role::Follower);
}

#[test]
fn a_transfer_that_cannot_work_says_why() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    world.kill(followers[0]);
    world.run(1000);
    assert_eq!(transfer(&mut world, leader, Some(5)), Err(Refusal::NotVoter));
    assert_eq!(transfer(&mut world, leader, Some(followers[0])), Err(Refusal::NotTransferred));
    assert_eq!((transfer(&mut world, leader, None), world.leader()), (Ok(()), followers[1]));
}

#[test]
fn an_emptied_founder_that_joins_confirms_nothing_alone() {
    let mut world = World::new(2, settings(1), 1);
    (0..2).for_each(|node| world.start(node));
    let added = world.request(0, |replica, ticket| replica.add_node(ticket, "b"));
    let kept = world.write(1);
    assert_eq!(world.outcome(added), Ok(()));
    (world.settings, world.cut) = (settings(1).join(), [0].into());
    world.wipe(0);
    let early = world.propose(0);
    world.run(3000);
    world.cut.clear();
    assert_eq!((world.outcome(early), &world.nodes[0].list), (Ok(()), &vec![kept, early]));
}

#[test]
fn an_edited_list_is_reported_and_a_foreign_node_is_not_added() {
    let mut world = World::new(3, settings(1), 1);
    world.start(0);
    world.write(0);
    world.settings = settings(3);
    (0..3).for_each(|node| world.start(node));
    let added = world.request(0, |replica, ticket| replica.add_node(ticket, "b"));
    assert_eq!(world.outcome(added), Err(Refusal::Foreign));
    world.run(1000);
    assert_eq!(world.nodes[0].notices, [Notice::OtherFounders]);
    assert_eq!(world.status(0).learners(), []);
}

#[test]
fn a_survivor_founds_a_new_cluster_that_refuses_the_old_nodes() {
    let mut world = World::running(3, settings(3));
    let (old, kept) = (world.status(0).cluster(), world.nodes[0].list.clone());
    (0..3).for_each(|node| world.kill(node));
    let records: Vec<Record> = world.nodes[0].disk.iter().map(|it| Record::from_bytes(it).unwrap()).collect();
    let recover = |records| Replica::recover("a", settings(3), records, 7, Time(0));
    assert_eq!(recover(&[]).err(), Some(StartError::NothingToRecover));
    world.start(0);
    *world.replica(0) = recover(&records).unwrap();
    let later = world.write(0);
    world.settings = settings(3).join();
    world.start(0);
    world.wipe(1);
    let added = world.request(0, |replica, ticket| replica.add_node(ticket, "b"));
    assert_eq!(world.outcome(added), Ok(()));
    world.start(2);
    world.run(2000);
    assert_eq!(world.nodes[1].list, [kept, vec![later]].concat());
    assert!(world.status(1).cluster() != old && world.status(2).cluster() == old);
    assert_eq!(world.nodes[0].errors.last(), Some(&ReceiveError::Foreign("c".into())));
}

#[test]
fn a_node_that_repeats_its_seed_stops_instead_of_confirming_another_command() {
    let mut world = World::running(3, settings(3));
    let follower = world.roles().1[0];
    let records: Vec<Record> =
        world.nodes[follower].disk.iter().map(|it| Record::from_bytes(it).unwrap()).collect();
    for expected in [Ok(()), Err(Refusal::Stopped)] {
        world.start(follower);
        *world.replica(follower) = Replica::start(IDS[follower], settings(3), &records, 7, Time(0)).unwrap();
        let ticket = world.propose(follower);
        assert_eq!(world.outcome(ticket), expected);
    }
    assert_eq!(world.nodes[follower].notices, [Notice::SessionReused]);
}
