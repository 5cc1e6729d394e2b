//! Commands, reads, snapshots and their limits.

use raftarium::raft::{Micros, Time};
use raftarium::replica::{Event, MAX_COMMAND_BYTES, MAX_OPEN_REQUESTS, Refusal, Replica, StartError};

use super::world::{World, settings};

#[test]
fn a_follower_hears_of_its_commit_before_the_next_heartbeat() {
    let mut world = World::running(5, settings(5).heartbeat(Micros::millis(140)));
    world.weather.max_latency = 2;
    let follower = world.roles().1[0];
    for _ in 0..20 {
        let began = world.now;
        world.write(follower);
        assert!(world.now - began < Micros::millis(20));
    }
}

#[test]
fn a_leader_that_is_cut_off_serves_no_read_and_gives_up_direct_commands() {
    let mut world = World::running(3, settings(3));
    let (leader, followers) = world.roles();
    world.cut.insert(leader);
    let (read, direct, repeated) = (world.read(leader), world.propose_here(leader), world.propose(leader));
    world.write(followers[0]);
    assert_eq!(world.outcome(direct), Err(Refusal::LeadershipLost));
    assert!(!world.outcomes.contains_key(&read) && !world.outcomes.contains_key(&repeated));
    world.cut.clear();
    assert_eq!((world.outcome(read), world.outcome(repeated)), (Ok(()), Ok(())));
}

#[test]
fn a_direct_command_at_a_follower_changes_nothing() {
    let mut world = World::running(3, settings(3));
    let follower = world.roles().1[0];
    let ticket = world.propose_here(follower);
    assert_eq!(world.outcome(ticket), Err(Refusal::NotLeader));
    world.run(1000);
    assert!(world.nodes.iter().all(|node| node.list.len() == 1));
}

#[test]
fn a_cancelled_command_is_not_sent_again_and_holds_up_no_other() {
    let mut world = World::running(3, settings(3));
    let follower = world.roles().1[0];
    world.cut.insert(follower);
    let sent = world.propose(follower);
    world.run(10);
    let (unsent, kept) = (world.propose(follower), world.propose(follower));
    world.cancel(follower, sent);
    world.cancel(follower, unsent);
    world.cut.clear();
    world.run_until_all_agree();
    assert_eq!(world.nodes[follower].list[1..], [kept]);
}

#[test]
fn a_slow_commit_does_not_fill_the_log_with_retries() {
    let mut world = World::running(2, settings(2));
    let (leader, followers) = world.roles();
    world.command_bytes = 10_000;
    let stored = |world: &World| world.nodes[leader].disk.iter().map(Vec::len).sum::<usize>();
    let before = stored(&world);
    world.nodes[leader].is_disk_stuck = true;
    let ticket = world.propose(followers[0]);
    world.run(2000);
    world.nodes[leader].is_disk_stuck = false;
    assert_eq!(world.outcome(ticket), Ok(()));
    world.run(100);
    assert!((10_000..11_000).contains(&(stored(&world) - before)));
}

#[test]
fn a_lagging_node_gets_a_snapshot_in_small_packets() {
    let mut world = World::new(3, settings(3).snapshot_every(20), 1);
    world.command_bytes = 3000;
    (0..3).for_each(|node| world.start(node));
    let (leader, followers) = world.roles();
    world.write(leader);
    world.kill(followers[0]);
    world.run(1000);
    (0..200).for_each(|_| _ = world.propose(followers[1]));
    world.run_until_all_agree();
    world.start(followers[0]);
    world.run_until_all_agree();
    assert_eq!((world.nodes[followers[0]].list.len(), world.nodes[followers[0]].restores), (201, 1));
    assert!((45_000..50_000).contains(&world.sent.iter().map(Vec::len).max().unwrap()));
}

#[test]
fn a_command_inside_a_snapshot_is_done_without_a_result() {
    let mut world = World::running(3, settings(3).snapshot_every(5));
    let (leader, followers) = world.roles();
    world.nodes[followers[0]].is_deaf = true;
    let covered = world.propose(followers[0]);
    world.run(1000);
    (0..20).for_each(|_| _ = world.write(leader));
    world.nodes[followers[0]].is_deaf = false;
    assert_eq!(world.outcome(covered), Err(Refusal::ResultLost));
    world.write(followers[0]);
}

#[test]
fn snapshots_of_a_growing_state_become_rare() {
    let mut world = World::new(1, settings(1).snapshot_every(1), 1);
    world.command_bytes = 1000;
    world.start(0);
    (0..500).for_each(|_| _ = world.write(0));
    assert!((8..12).contains(&world.nodes[0].snapshots), "{}", world.nodes[0].snapshots);
}

#[test]
#[ignore = "passes 16 MiB around; `cargo xtask long-runs` runs it"]
fn a_command_may_have_the_maximum_size_and_no_more() {
    let mut world = World::running(2, settings(2));
    let (leader, followers) = world.roles();
    world.command_bytes = MAX_COMMAND_BYTES + 1;
    for ticket in [world.propose(leader), world.propose_here(leader)] {
        assert_eq!(world.outcome(ticket), Err(Refusal::TooLarge));
    }
    world.command_bytes = MAX_COMMAND_BYTES;
    world.write(followers[0]);
    assert_eq!(world.nodes[leader].snapshots, 1);
}

#[test]
fn open_requests_are_limited() {
    let mut replica = Replica::start("a", settings(3), &[], 1, Time(0)).unwrap();
    for ticket in 0..=MAX_OPEN_REQUESTS as u64 {
        replica.propose(ticket, b"");
        replica.read(ticket);
    }
    let refused = replica.poll(Time(0)).into_iter().filter_map(|event| match event {
        Event::Refused { ticket, reason } => Some((ticket, reason)),
        _ => None,
    });
    assert_eq!(refused.collect::<Vec<_>>(), [(MAX_OPEN_REQUESTS as u64, Refusal::Busy); 2]);
}

#[test]
fn impossible_times_are_refused() {
    for (heartbeat, min, max) in [(0, 150, 300), (50, 0, 300), (50, 301, 300), (300, 150, 300)] {
        let settings = settings(1).heartbeat(Micros(heartbeat)).election_timeout(Micros(min), Micros(max));
        assert_eq!(Replica::start("a", settings, &[], 1, Time(0)).err(), Some(StartError::Timing));
    }
}
