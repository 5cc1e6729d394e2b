//! What servers do once their log has format 3, and what they refuse before.

use raftarium_node::live::journal::Admin;

use super::*;

const NEW_COMMANDS: [(&str, &str); 4] = [
    ("SET k a IFNE b", "OK"),
    ("MULTI CAS k a b; INCR n EXEC", "yes; 1"),
    ("MULTI DELEX k IFEQ a; INCR n EXEC", "0; 2"),
    ("DELEX k IFEQ b", "1"),
];

fn with_format(format: u8) -> MemoryCluster {
    let mut cluster = elected("");
    cluster.record_disks(format);
    cluster.run(SECOND);
    cluster
}

fn name(number: u64) -> Option<RequestName> {
    RequestName::new(7, number).ok()
}

fn ask_with_number(cluster: &mut MemoryCluster, id: ServerId, text: &str, number: u64) -> String {
    submit(cluster, id, text, name(number));
    answer(cluster).unwrap()
}

#[track_caller]
fn assert_reused(answer: &str) {
    assert!(answer.starts_with("error NUMBERREUSED"), "{answer}");
}

#[test]
fn the_new_commands_are_refused_until_the_format_begins() {
    let mut cluster = with_format(2);
    let [_, follower, _] = roles(&cluster);
    for (line, _) in NEW_COMMANDS {
        assert_eq!(ask(&mut cluster, follower, line), Err(Failure::NotUpgraded), "{line}");
    }
    assert_eq!(ask(&mut cluster, follower, "MULTI SETNX x 1; DELEX x EXEC").as_deref(), Ok("yes; 1"));

    cluster.record_disks(3);
    cluster.run(SECOND);
    for (line, expected) in NEW_COMMANDS {
        assert_eq!(ask(&mut cluster, follower, line).as_deref(), Ok(expected), "{line}");
    }
    assert_holds(&(script_from(&cluster, Time(0)) + "expect linearizable"));
}

#[test]
fn a_lone_server_begins_the_format_before_its_first_write() {
    let mut cluster = MemoryCluster::new(1, ClusterInfo::new(1, "").unwrap());
    let id = ServerId(1);
    assert_eq!(ask_with_number(&mut cluster, id, "SET a first", 1), "OK");
    cluster.kill(id, 0);
    cluster.start(id, Micros(0));
    assert_reused(&ask_with_number(&mut cluster, id, "SET b second", 1));
    assert_eq!(ask(&mut cluster, id, "DELEX a IFEQ first").as_deref(), Ok("1"));
}

#[test]
fn a_number_with_another_command_is_refused_at_every_server_and_after_a_snapshot() {
    let mut cluster = with_format(3);
    let servers = roles(&cluster);
    assert_eq!(ask_with_number(&mut cluster, servers[1], "INCR a", 1), "1");
    for _ in 0..2 {
        for id in servers {
            assert_reused(&ask_with_number(&mut cluster, id, "INCR b", 1));
            assert_eq!(ask_with_number(&mut cluster, id, "INCR a", 1), "1");
        }
        for id in servers {
            cluster.with_node(id, |node, uptime| node.administer(Admin::Snapshot, uptime).unwrap());
            cluster.run(SECOND);
            cluster.kill(id, 0);
            cluster.start(id, Micros(0));
            cluster.run(SECOND);
        }
    }
    assert_eq!(ask(&mut cluster, servers[0], "MGET a b").as_deref(), Ok("\"1\"; nil"));
    assert_holds(&(script_from(&cluster, Time(0)) + "expect linearizable"));
}

#[test]
fn of_two_commands_that_are_sent_at_once_with_one_number_only_one_is_confirmed() {
    for (first, second) in [(0, 0), (0, 1), (1, 0), (1, 1), (1, 2)] {
        let mut cluster = with_format(3);
        let servers = roles(&cluster);
        for (ticket, at, line) in [(1, first, "SET a 1"), (2, second, "SET b 1")] {
            cluster
                .with_node(servers[at], |node, uptime| node.submit(ticket, operation(line), name(1), uptime));
        }
        cluster.run(SECOND);
        let answers = [1, 2].map(|ticket| cluster.answers[&ticket].as_ref().unwrap().to_string());
        let (refusal, data) =
            if answers[0] == "OK" { (&answers[1], "\"1\"; nil") } else { (&answers[0], "nil; \"1\"") };
        assert_reused(refusal);
        assert!(answers.contains(&"OK".into()));
        assert_eq!(ask(&mut cluster, servers[0], "MGET a b").as_deref(), Ok(data));
        assert_holds(&(script_from(&cluster, Time(0)) + "expect linearizable"));
    }
}
