//! What servers do once their log has format 2, and what a join costs.

use raftarium::raft::membership::Change;
use raftarium_node::live::journal::{Admin, Segment};
use raftarium_sim::store::{Store, duration};

use super::*;

fn upgraded(settings: &str) -> MemoryCluster {
    let mut cluster = elected(settings);
    cluster.record_disks(2);
    cluster.run(SECOND);
    cluster
}

fn store(cluster: &mut MemoryCluster, id: ServerId) -> Store {
    cluster.with_node(id, |node, _| node.host().store.clone()).unwrap()
}

fn add(cluster: &mut MemoryCluster, server: ServerId) -> Result<(), String> {
    let admin = Admin::Change(Change::Add { server, learner: false });
    let added = cluster.with_node(cluster.leader().unwrap(), |node, uptime| node.administer(admin, uptime));
    added.unwrap().map_err(|refused| refused.to_string())
}

#[test]
fn a_server_is_added_only_once_its_disk_is_committed() {
    let mut cluster = upgraded("");
    cluster.start(ServerId(4), Micros(0));
    cluster.run(SECOND);
    cluster.record_disks(2);
    assert!(add(&mut cluster, ServerId(4)).unwrap_err().contains("S4's disk"));
    let leader = roles(&cluster)[0];
    assert_eq!(ask(&mut cluster, leader, "SET x 1").as_deref(), Ok("OK"));
    assert_eq!(add(&mut cluster, ServerId(4)), Ok(()));
    cluster.run(SECOND);
    assert_holds(&(script_from(&cluster, Time(0)) + "expect all voters=S1,S2,S3,S4\nexpect linearizable"));
}

#[test]
fn a_server_whose_disk_is_not_recorded_gets_no_write_into_the_log() {
    let mut cluster = upgraded("");
    let leader = roles(&cluster)[0];
    cluster.start(ServerId(4), Micros(0));
    cluster.run(SECOND);
    assert_eq!(
        ask(&mut cluster, ServerId(4), &format!("SET x 1 @{leader}")),
        Err(Failure::NotLeader(leader))
    );
}

#[test]
fn a_key_expires_on_every_server_while_nobody_asks() {
    let mut cluster = upgraded("");
    ask(&mut cluster, ServerId(1), "SET x 1 TTL 500ms").unwrap();
    let leader = roles(&cluster)[0];
    let applied = store(&mut cluster, leader).applied().max(3);
    cluster.run(Micros::millis(10_000));
    for id in roles(&cluster) {
        assert_eq!(
            (store(&mut cluster, id).key_count(), store(&mut cluster, id).applied()),
            (0, applied + 1)
        );
    }
    assert_holds(&(script_from(&cluster, Time(0)) + "expect linearizable"));
}

#[test]
fn no_read_sees_an_old_time() {
    for setting in ["reads=index", "reads=lease", "reads=log", "reads=local"] {
        let mut cluster = upgraded(setting);
        let [leader, follower, _] = roles(&cluster);
        ask(&mut cluster, leader, "SET x 1 TTL 100s").unwrap();
        for (id, how) in
            [(leader, String::new()), (follower, String::new()), (follower, format!("@{follower} local"))]
        {
            cluster.run(Micros::millis(10_000));
            let answer = ask(&mut cluster, id, &format!("MULTI GET x; TTL x EXEC {how}")).unwrap();
            let left = answer.trim_start_matches("\"1\"; ");
            let left = duration::parse(left).unwrap();
            let expected = 101_000_000 + SECOND.0 - cluster.now.0;
            assert!(left.abs_diff(expected) < 20_000, "{setting} {how}: {answer}, not {expected}");
        }
    }
}

#[test]
fn a_follower_never_answers_with_a_key_that_has_expired() {
    let mut cluster = upgraded("");
    let [leader, follower, _] = roles(&cluster);
    let mut refusals = 0;
    for _ in 0..10 {
        ask(&mut cluster, leader, "SET x 1 TTL 1ms").unwrap();
        match ask(&mut cluster, follower, &format!("GET x @{follower} follower")) {
            Err(Failure::Busy) => refusals += 1,
            answer => assert_eq!(answer.as_deref(), Ok("nil")),
        }
        assert_eq!(ask(&mut cluster, follower, &format!("KEYS @{follower} local")).as_deref(), Ok("none"));
        // The service repeats a refused read in this form.
        let repeated = Operation { at: None, ..operation(&format!("GET x @{follower} follower")) };
        cluster.with_node(follower, |node, uptime| node.submit(0, repeated, None, uptime));
        assert_eq!(answer(&mut cluster).as_deref(), Ok("nil"));
    }
    assert!(refusals > 0);
}

#[test]
fn a_read_in_the_log_leaves_no_answer_behind() {
    let mut cluster = upgraded("reads=log");
    let [leader, follower, _] = roles(&cluster);
    ask(&mut cluster, leader, "SET secret 1").unwrap();
    assert_eq!(ask(&mut cluster, follower, "KEYS").as_deref(), Ok("\"secret\""));
    ask(&mut cluster, leader, "DEL secret").unwrap();
    assert!(!store(&mut cluster, leader).to_snapshot().windows(6).any(|bytes| bytes == b"secret"));
}

#[test]
#[ignore = "needs 4 MB of data; `cargo xtask long-runs` runs it"]
fn a_join_begins_no_epoch_and_a_checkpoint_holds_the_data_once() {
    const DATA_BYTES: usize = 1000 * 4000;
    let mut cluster = upgraded("");
    let leader = roles(&cluster)[0];
    (0..1000)
        .for_each(|n| drop(ask(&mut cluster, leader, &format!("SET k{n} {}", "x".repeat(4000))).unwrap()));
    cluster.with_node(leader, |node, uptime| node.save(uptime));
    cluster.run(SECOND);
    let epoch = cluster.newest_epoch();
    let bytes = cluster.server(leader).journal[&epoch].clone();
    assert!((DATA_BYTES..DATA_BYTES * 11 / 10).contains(&bytes.len()), "{} bytes", bytes.len());
    let saved = Segment::decode(&mut &bytes[..]).unwrap().checkpoint.state.process.unwrap().host.store;
    assert_eq!(saved, store(&mut cluster, leader));

    cluster.start(ServerId(4), Micros(0));
    cluster.run(SECOND);
    cluster.record_disks(2);
    cluster.run(SECOND);
    add(&mut cluster, ServerId(4)).unwrap();
    cluster.run(SECOND);
    assert_eq!((store(&mut cluster, ServerId(4)).key_count(), cluster.newest_epoch()), (1000, epoch));
}
