//! What clients are promised.

use raftarium_node::live::faults::Fault;
use raftarium_node::live::frame::{Frame, FrameBody};

use super::*;

#[test]
fn a_write_counts_once_whenever_the_leader_dies() {
    for micros in (0..3000).step_by(100) {
        let mut cluster = elected("");
        let [leader, follower, other] = roles(&cluster);
        submit(&mut cluster, follower, "INCR n", None);
        cluster.run(Micros(micros));
        cluster.kill(leader, 1);
        assert_eq!(answer(&mut cluster).as_deref(), Ok("1"), "killed after {micros} us");
        assert_eq!(ask(&mut cluster, other, "GET n").as_deref(), Ok("\"1\""));
    }
}

#[test]
fn a_named_request_counts_once_at_any_server() {
    let mut cluster = elected("");
    for number in [1, 2, 900] {
        let answers = roles(&cluster).map(|id| {
            submit(&mut cluster, id, "INCR n", Some(RequestName::new(7, number).unwrap()));
            answer(&mut cluster).unwrap()
        });
        assert_eq!(answers, [number.min(3); 3].map(|count| count.to_string()));
    }
    cluster.run(SECOND);
    assert_holds(&(script_from(&cluster, Time(0)) + "expect linearizable\nexpect all holds n=3"));
}

#[test]
fn a_restarted_server_does_not_reuse_request_numbers() {
    let mut cluster = elected("");
    let [_, follower, _] = roles(&cluster);
    for count in 1..=3 {
        assert_eq!(ask(&mut cluster, follower, "INCR n"), Ok(count.to_string()));
        cluster.kill(follower, 0);
        cluster.start(follower, Micros(0));
    }
}

#[test]
fn not_done_is_only_said_of_what_cannot_happen() {
    let mut cluster = elected("");
    let [leader, follower, other] = roles(&cluster);
    cluster.kill(follower, 0);
    cluster.kill(other, 0);
    assert_eq!(ask(&mut cluster, leader, "SET appended 1"), Err(Failure::Unknown));
    assert_eq!(ask(&mut cluster, leader, "SET refused 1"), Err(Failure::NoLeader));
    assert_holds(&(script_from(&cluster, Time(0)) + "expect reply error NOTLEADER"));
    cluster.start(follower, Micros(0));
    assert_eq!(ask(&mut cluster, leader, "KEYS").as_deref(), Ok("\"appended\""));
}

#[test]
fn keys_expire_while_nobody_writes() {
    let mut cluster = elected("");
    ask(&mut cluster, ServerId(1), "SET x 1 TTL 500ms").unwrap();
    assert_eq!(ask(&mut cluster, ServerId(2), "GET x").as_deref(), Ok("\"1\""));
    cluster.run(SECOND);
    assert_eq!(ask(&mut cluster, ServerId(2), "GET x").as_deref(), Ok("nil"));
}

#[test]
fn a_cut_holds_for_clients_too_and_outlives_a_restart() {
    let mut cluster = elected("");
    let [leader, follower, other] = roles(&cluster);
    let split = Fault::Partition(vec![vec![leader, follower], vec![other]]);
    cluster.with_node(leader, |node, uptime| node.cause_fault(split, uptime));
    cluster.kill(other, 0);
    cluster.start(other, Micros(0));
    assert_eq!(ask(&mut cluster, other, "SET x 1"), Err(Failure::NoLeader));
    cluster.with_node(other, |node, uptime| node.cause_fault(Fault::HealAll, uptime));
    assert_eq!(ask(&mut cluster, other, "SET x 1").as_deref(), Ok("OK"));
}

#[test]
fn a_clock_that_is_put_forward_does_not_end_the_promise_behind_a_lease() {
    let mut cluster = elected("reads=lease");
    let [_, follower, other] = roles(&cluster);
    let kept = cluster.with_node(follower, |node, uptime| {
        let sent_at = node.time(uptime) + Micros::millis(20_000);
        let body = FrameBody::Gossip { contacts: Default::default(), faults: Default::default() };
        node.receive(Frame { from: other, sent_at, epoch: Time(0), body }, uptime);
        (node.time(uptime) > sent_at, node.host().server.relies_on_timer(node.time(uptime)))
    });
    assert_eq!(kept, Some((true, true)));
}

#[test]
fn settings_that_real_servers_cannot_use_are_refused_by_name() {
    for setting in ["loss=5%", "sessions=off", "snapshot-every=0", "max-batch=999", "lease"] {
        assert!(ClusterInfo::new(1, setting).unwrap_err().contains(setting));
    }
}

#[test]
fn a_command_is_limited_by_its_size_in_the_log() {
    let short_line = format!("HMGET {}{}", "k".repeat(4000), " field".repeat(40));
    assert_eq!(ask(&mut elected(""), ServerId(1), &short_line), Err(Failure::TooLarge));
}
