//! What a server does with data from a later release.

use raftarium::raft::log::{Entry, Payload};
use raftarium::raft::message::{AppendEntries, InstallSnapshot, Message};
use raftarium::raft::server::Server;
use raftarium_node::live::frame::{Frame, FrameBody};
use raftarium_sim::store::{Command, Request, Store, encode_request};

use super::*;

/// Gives a follower a message from its leader and finishes its write. Returns why it must stop, if it must.
fn failure_after(message: impl FnOnce(&Server) -> Message) -> Option<String> {
    let mut cluster = elected("");
    let [from, follower, _] = roles(&cluster);
    let message = message(&cluster.server(from).process.as_ref().unwrap().0.host().server);
    let (mut node, _) = cluster.server(follower).process.take().unwrap();
    let (epoch, body) = (node.current().epoch, FrameBody::Raft { nth: 0, message });
    node.receive(Frame { from, sent_at: Time(0), epoch, body }, SECOND);
    node.write_finished(SECOND);
    node.poll(SECOND).failure
}

fn with_version_raised(mut bytes: Vec<u8>, by: u8) -> Vec<u8> {
    bytes[0] += by;
    bytes
}

#[test]
fn a_server_stops_at_an_entry_that_it_cannot_read() {
    let failure = |versions_ahead| {
        let command = encode_request(&Request::without_session(operation("SET x 1").command));
        let payload = Payload::Command(with_version_raised(command, versions_ahead).into());
        failure_after(|leader| {
            Message::AppendEntries(AppendEntries {
                term: leader.current_term,
                leader_id: leader.id,
                prev_log_index: leader.log.last_index(),
                prev_log_term: leader.log.last_term(),
                entries: vec![Entry { term: leader.current_term, stamp: Time(0), payload }],
                leader_commit: leader.log.last_index().next(),
                round: 0,
                number: 0,
            })
        })
    };
    assert_eq!(failure(0), None);
    assert!(failure(1).unwrap().contains("entry 2 was written by a later release"));
}

#[test]
fn a_server_stops_at_a_snapshot_that_it_cannot_read() {
    let failure = |versions_ahead| {
        failure_after(|leader| {
            let (mut store, index) = (Store::new(), leader.log.last_index().next());
            store.apply_nothing(index.0, 0);
            Message::InstallSnapshot(InstallSnapshot {
                term: leader.current_term,
                leader_id: leader.id,
                last_included_index: index,
                last_included_term: leader.current_term,
                configuration: None,
                offset: 0,
                data: with_version_raised(store.to_snapshot(), versions_ahead).into(),
                done: true,
                round: 0,
            })
        })
    };
    assert_eq!(failure(0), None);
    assert!(failure(1).unwrap().contains("snapshot was written by a later release"));
}

#[test]
fn no_client_can_put_an_unreadable_entry_into_the_log() {
    let mut cluster = elected("");
    let invalid = Operation { command: Command::Del { keys: Vec::new() }, ..operation("DEL x") };
    cluster.with_node(roles(&cluster)[0], |node, uptime| node.submit(0, invalid, None, uptime));
    assert_eq!(answer(&mut cluster), Err(Failure::Invalid));
}
